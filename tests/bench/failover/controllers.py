"""Two controllers, one on each worker, and which of them leads."""

from tests.cluster.daemonset.release import is_ready
from tests.cluster.fleet.networks import release_pods
from tests.cluster.harness.api import Object
from tests.cluster.harness.nodes.cluster import Cluster
from tests.cluster.harness.nodes.node import Node
from tests.cluster.harness.programs import helm
from tests.cluster.harness.waiting import until

_APART = {
    "topologyKey": "kubernetes.io/hostname",
    "labelSelector": {"matchLabels": {"app.kubernetes.io/component": "controller"}},
}
VALUES = {
    "controller.replicas": 2,
    # The chart only prefers that, and a replacement for a terminating pod could join the other controller.
    "controller.affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [_APART]}},
}


def settle(cluster: Cluster) -> Object:
    """Wait until all agents and controllers are ready, and return the leader's pod."""

    def leader() -> Object | None:
        pods = release_pods(cluster)
        are_ready = [is_ready(pod) and "deletionTimestamp" not in pod["metadata"] for pod in pods]
        if are_ready != [True] * 2 * len(cluster.nodes):
            return None
        lease = cluster.api.within(helm.NAME).get("Lease", "dragoman-controller") or {}
        name = lease.get("spec", {}).get("holderIdentity", "").partition("_")[0]
        return next((pod for pod in pods if pod["metadata"]["name"] == name), None)

    return until(leader, "the release is ready and has a leader")


def lead_from(cluster: Cluster, node: Node) -> None:
    """Make this node's controller the leader."""
    while (leader := settle(cluster))["spec"]["nodeName"] != node.name:
        cluster.api.within(helm.NAME).delete("Pod", leader["metadata"]["name"])
