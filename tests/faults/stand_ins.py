"""All cases in which a signal cannot exist, and what is checked in its place. The page lists the same."""

from tests.faults import signals
from tests.faults.fault import StandIn

_NO_AGENT_TO_SCRAPE = StandIn("no agent serves metrics, so the scrape fails", signals.metrics, ['up{job="agent"} 0'])


async def _agent_log(node):
    return node.agent.log_tail(1)


async def _node_has_no_problem(node):
    return await signals.node_status(node) or ["no problem"]


async def _configs_without_status(node):
    configs = (*node.api.list("clusterconfigs"), *node.api.list("nodeconfigs"))
    return [f"{each['kind']} has no status" for each in configs if not each.get("status")]


async def _links_of_the_pod(node):
    return [f"the pod has {name}" for name in node.pod_links("app")]


_ATTACHED = StandIn(
    "it is over when the agent learns of it: the device is attached", _links_of_the_pod, ["the pod has"]
)
ALREADY_REPAIRED = dict.fromkeys(("metric", "node", "cluster"), _ATTACHED)


async def _readiness_probe(_node):
    return [(await signals.http_get(("127.0.0.1", signals.AGENT_PORT), "/readyz"))[1]]


NO_ACTIVE_AGENT = {"node": StandIn("only an active agent has the commands' socket", _readiness_probe)}
AGENT_EXITS = {
    "metric": _NO_AGENT_TO_SCRAPE,
    "node": StandIn("no agent answers; its last log line has the error", _agent_log),
}
AGENT_DEAD = {
    "metric": _NO_AGENT_TO_SCRAPE,
    "node": StandIn("no agent answers, and the command says so", signals.node_status, ["no agent listens at"]),
    "event": StandIn("a killed process writes none; its pod is not ready", signals.cluster_status, ["PodNotReady"]),
}
NODE_DEAD = {
    **AGENT_DEAD,
    "event": StandIn("a machine that is off writes none; its Node is not ready", signals.cluster_status),
}
CANNOT_REPORT = {"cluster": StandIn("the report is the way there; it expires", signals.cluster_status, ["AgentDown"])}
PORT_TAKEN = {"metric": _NO_AGENT_TO_SCRAPE}


async def _network_conditions(harness):
    return [str(network.get("status")) for network in harness.api.list("networks")]


CLUSTER_WIDE = {"node": StandIn("it is no node's fault, and nodes go on working", _node_has_no_problem, ["no problem"])}
NO_CLAIM_YET = dict.fromkeys(("metric", "node", "cluster"), CLUSTER_WIDE["node"])
NETWORK_CONDITION = {**CLUSTER_WIDE, "event": StandIn("a Network has a condition instead", _network_conditions)}
ONLY_IN_CLUSTER_STATUS = dict.fromkeys(
    ("metric", "event", "node"),
    StandIn("a node cannot know that all others lack the link too", _node_has_no_problem, ["no problem"]),
)
CONTROLLER_DEAD = {**CLUSTER_WIDE, "event": AGENT_DEAD["event"]}
NOBODY_OBSERVES = {
    **CLUSTER_WIDE,
    "event": StandIn("the process that would write one is missing", _configs_without_status, ["has no status"]),
}
