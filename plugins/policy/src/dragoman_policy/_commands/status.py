"""Adds to ``dragoman status`` the nodes whose agents are too old to enforce policies.

The controller reports unfiltered pods, but after a rollback it knows as little of policies as the agents. So the
command looks at what the agents have written into the claims.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator

from dragoman_hookspecs import ExplainStatus, JsonObject, Problem
from dragoman_kit.claims import StatusData
from dragoman_kit.commands.kinds import NETWORK_POLICIES, RESOURCE_CLAIMS
from dragoman_kit.json_access import objects_at
from dragoman_kit.wording import some
from dragoman_policy import _findings
from dragoman_policy._names import PLUGIN_TYPE


def explain_status(request: ExplainStatus) -> Iterator[Problem]:
    """Yield one problem for all such nodes that have links in a namespace with policies."""
    if request.is_local:
        return
    unfiltered = _unfiltered_nodes(request)
    if not unfiltered:
        return

    with_policies = {policy["metadata"]["namespace"] for policy in request.objects.list(NETWORK_POLICIES) or ()}
    if namespaces := sorted(with_policies & unfiltered.keys()):
        nodes = sorted({node for namespace in namespaces for node in unfiltered[namespace]})
        yield Problem(
            reason=_findings.OFF,
            message=f"node {some(nodes)}: the agent is an older release, and does not apply or update the "
            f"MultiNetworkPolicies of namespace {some(namespaces)}; a selected pod is open, or keeps old rules",
            advice="upgrade the agents; to do without the policies, delete them and then replace the selected pods",
        )


def _unfiltered_nodes(request: ExplainStatus) -> dict[str, set[str]]:
    """Return, by namespace, the nodes on which an earlier agent has left a link unfiltered."""
    nodes = defaultdict(set)
    for claim in request.objects.list(RESOURCE_CLAIMS) or ():
        for device in objects_at(claim, "status", "devices"):
            # A device's DRA pool is named after its node.
            is_asked_for = device["driver"] == request.driver and request.node in ("", device["pool"])
            if is_asked_for and _is_unfiltered_by_earlier_agent(device):
                nodes[claim["metadata"]["namespace"]].add(device["pool"])
    return nodes


def _is_unfiltered_by_earlier_agent(device: JsonObject) -> bool:
    data = StatusData.decode(device.get("data")) or StatusData()
    # Since 0.1.3, agents report a link's autoconfigured addresses even if there are none.
    return data.is_link and data.autoconfigured is None and PLUGIN_TYPE not in data.link_plugins
