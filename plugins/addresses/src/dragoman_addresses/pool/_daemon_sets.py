"""Decides whether a DaemonSet's pod keeps stable addresses on its node.

With ``maxSurge``, the old pod runs until the new one is ready. The new one could never get the old one's addresses, so
the pods of such a DaemonSet get ordinary ones.
"""

from dragoman_addresses._pod import Pod
from dragoman_addresses.pool._reservations import DAEMON_SET, Owner, find
from dragoman_hookspecs import Cluster, JsonObject, api_path
lazy from dragoman_kit.commands.workloads import pod_templates


def member(pod: Pod) -> Owner | None:
    """Return a scheduled pod's DaemonSet and node."""
    for owner in pod.owners:
        if pod.node and (owner.api_version, owner.kind) == ("apps/v1", DAEMON_SET):
            return Owner(kind=DAEMON_SET, name=owner.name, node=pod.node)
    return None


def read(cluster: Cluster, namespace: str, name: str) -> JsonObject | None:
    """Return a DaemonSet, unless it is missing or being deleted. Raises ``DragomanError``."""
    body = find(cluster, api_path("/apis/apps/v1/namespaces", namespace, "daemonsets", name))
    return None if body is None or "deletionTimestamp" in body["metadata"] else body


def surges(daemon_set: JsonObject | None) -> bool:
    """Return whether an update starts a node's new pod before it stops the old one."""
    return any(template.surges for template in pod_templates(daemon_set or {}, include_missing=True))
