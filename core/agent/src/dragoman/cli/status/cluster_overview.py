"""What ``dragoman status --cluster`` shows, worked out from the objects in the API server.

Each agent writes its problems into a NodeReport, and the controller writes its own onto its Lease. These objects remain
when their writer has died. So each is trusted only while its *heartbeat*, the time of its last renewal, is recent, and
the writer's pod is still there.

The controller's replicas elect a leader, which holds that Lease. The *active* agent is the one that serves a node.
During an upgrade the node also has a *candidate*: a new agent that is waiting to take over.
"""

import shlex
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

import msgspec

from dragoman.cli import cluster_devices
from dragoman.cli.cluster_objects import ClusterObjects, decode
from dragoman.cli.status.down_nodes import DownNodes
from dragoman.model.claims.claim import Claim
from dragoman.model.problems import UPGRADE_BLOCKED
from dragoman.settings.spelling import suggestion
from dragoman.status.api_objects import Config, Lease, Pod, condition
from dragoman.status.usage import pool_usage
from dragoman.status.views import ClusterOverview, DeviceView, OneNodeOverview
from dragoman_hookspecs import DragomanError, Health
from dragoman_kit._problems import NO_FACTS, OptionalFacts
from dragoman_kit.heartbeats import Heartbeat
from dragoman_kit.reports import NodeReport, ReportedProblem
from dragoman_kit.wording import some

_CONFIG_ADVICE: Final = {
    "Invalid": "correct it; its nodes keep their settings meanwhile",
    "Conflicting": "change a nodeSelector so that no node matches both",
    "Progressing": "if this lasts, check that the agent runs there",
    "Rejected": "each node's answer is in the status of its NodeConfig",
}
"""The advice for a ClusterConfig, by the reason of its condition ``Applied``."""
_RENEW_DEADLINE: Final = 10
"""A leader that could not renew its Lease for this many seconds has stopped its controllers."""
_TAKEOVER: Final = 25
"""Seconds after a Lease's last renewal by which another replica of the controller should have taken it over."""
_COMPARE_CLOCKS: Final = "compare the clocks of its node, the API server and this machine"

type _ByNode = Mapping[str, Sequence[ReportedProblem]]


def overview(found: ClusterObjects, driver: str) -> ClusterOverview:
    """Return counts, pool usage and problems. Raises ``DragomanError`` for a malformed object."""
    usage = found.usage(driver)
    claims, devices = usage.claims, usage.devices
    pods = [pod for pod in decode(found.pods, Pod) if pod.serves(driver)]
    configs = decode(found.cluster_configs, Config)
    nodes = _nodes(found, pods, devices, driver)

    # The objects of a node that is down are stale. Such a node gets one problem, and is left out of the other checks.
    down = DownNodes(found, nodes, pods)
    running = {name: node for name, node in nodes.items() if name not in down}

    of_nodes = _node_problems(running, found, pods)
    problems = [
        *down.problems(),
        *_pod_problems(down.pods_elsewhere(), running),
        *_controller_problems(found, pods, down),
        *_config_problems(configs),
        *_merged(of_nodes),
        *_claim_problems(down.claims_elsewhere(claims, driver), driver, of_nodes),
    ]
    if found.unreadable:
        problems.insert(0, _forbidden(found))
    elif not devices and not any(node.active or node.pods for node in nodes.values()):
        message = f"no node has an agent or a device of {driver}"
        advice = "install Dragoman, or pass --driver if the driver has another name"
        problems.append(ReportedProblem(reason="NoDevices", message=message, advice=advice))

    return ClusterOverview(
        driver=driver,
        nodes=len({device_id.node for device_id in devices}),
        claims=len(claims),
        unreported_nodes=tuple(sorted(name for name, node in running.items() if node.is_unreported)),
        pools=pool_usage((), devices.values()),
        problems=tuple(problems),
        notes=(*down.notes(problems), *_node_notes(running)),
    )


def node_overview(found: ClusterObjects, driver: str, name: str) -> OneNodeOverview:
    """Return the overview of one node. ``found`` has the slices and claims of that node.

    Raises ``DragomanError`` if the node is unknown.
    """
    usage = found.usage(driver)
    claims, devices = usage.claims, usage.devices
    pods = [pod for pod in decode(found.pods, Pod) if pod.serves(driver)]
    nodes = _nodes(found, pods, devices, driver)
    if name not in nodes and not found.unreadable:
        raise DragomanError(f"node {name} has no agent or device of {driver}{suggestion(name, sorted(nodes))}")

    node = nodes.get(name, _Node())
    down = DownNodes(found, [name], list(node.pods.values()))
    running = {} if name in down else {name: node}
    own_problems = _node_problems(running, found, pods)
    problems = (
        *([_forbidden(found)] if found.unreadable else []),
        *down.problems(),
        *_pod_problems(down.pods_elsewhere(), running),
        *_merged(own_problems),
        *_claim_problems(down.claims_elsewhere(claims, driver), driver, own_problems),
    )
    return OneNodeOverview(
        node=name,
        driver=driver,
        nodes=1 if devices else 0,
        claims=len(claims),
        unreported_nodes=tuple(running) if node.is_unreported else (),
        notes=(*down.notes(problems), *_node_notes(running)),
        pools=pool_usage((), devices.values()),
        problems=problems,
    )


def _forbidden(objects: ClusterObjects) -> ReportedProblem:
    message = f"this view is incomplete: you may not list {', '.join(objects.unreadable)}"
    return ReportedProblem(reason="Forbidden", message=message, advice="use an account that may")


@dataclass(slots=True)
class _Node:
    """All that the API server has about the agent of one node."""

    report: NodeReport | None = None
    config: Config | None = None
    """Its NodeConfig."""
    pods: dict[str, Pod] = field(default_factory=dict)
    """The agent's pods, by UID."""
    devices: list[DeviceView] = field(default_factory=list)

    @property
    def active(self) -> NodeReport | None:
        """The active agent's report, unless its pod was replaced by one in which the reports are blocked."""
        if self.report is None or not self.report.is_written:
            return None
        has_lost_pod = bool(self.report.pod_uid) and self.report.pod_uid not in self.pods
        if has_lost_pod and any(pod.ready for pod in self.pods.values()):
            return None
        return self.report

    @property
    def is_unreported(self) -> bool:
        """Whether the node publishes devices, but has neither a report nor a NodeConfig that could show problems."""
        return bool(self.devices) and self.active is None and self.config is None


def _nodes(
    objects: ClusterObjects, pods: Sequence[Pod], devices: Mapping[cluster_devices.DeviceId, DeviceView], driver: str
) -> Mapping[str, _Node]:
    """Group the reports, NodeConfigs, agent pods and devices by node."""
    nodes: dict[str, _Node] = defaultdict(_Node)
    for report in NodeReport.all_in(objects.reports, driver):
        nodes[report.node].report = report
    for config in decode(objects.node_configs, Config):
        nodes[config.metadata.name].config = config
    for pod in pods:
        if pod.component == "agent" and pod.spec.node_name:
            nodes[pod.spec.node_name].pods[pod.metadata.uid] = pod
    for key, device in devices.items():
        nodes[key.node].devices.append(device)
    return nodes


def _node_notes(nodes: Mapping[str, _Node]) -> tuple[str, ...]:
    """Return the agents' notes. Equal notes of many nodes become one."""
    names: dict[str, list[str]] = defaultdict(list)
    for name, node in sorted(nodes.items()):
        if report := node.active:
            for note in report.notes:
                names[note].append(name)
    return tuple(f"node {some(affected)}: {note}" for note, affected in names.items())


def _node_problems(nodes: Mapping[str, _Node], objects: ClusterObjects, pods: Sequence[Pod]) -> _ByNode:
    """Return the problems of each node's agents, by node name."""
    problems = {}
    # Agents can also run directly on the hosts. A missing pod is a sign of failure only if some agent has a pod.
    runs_in_pods = any(pod.component == "agent" and pod.spec.node_name for pod in pods)
    for name, node in sorted(nodes.items()):
        if stopped := _stopped_for_uninstall(node):
            problems[name] = [stopped]
            continue
        down = _agent_down(node, objects, runs_in_pods=runs_in_pods)
        of_candidate = _candidate_problems(node, objects, alone=bool(down) or not node.active)
        of_active = list(_of_node(node, down))
        if not down and (blockers := [problem for problem in of_candidate if problem.reason == UPGRADE_BLOCKED]):
            # The active agent repeats these. The candidate's other problems affect no pod while it waits.
            of_candidate = blockers
            of_active = [problem for problem in of_active if problem.reason != UPGRADE_BLOCKED]
        problems[name] = [*of_candidate, *of_active]

    # While a rollout is stopped, restarting an agent would put the refused one in its place, on any node.
    if any(problem.reason == UPGRADE_BLOCKED for found in problems.values() for problem in found):
        return {name: [each for each in found if each.reason != "RestartRequired"] for name, found in problems.items()}
    return problems


def _merged(of_nodes: _ByNode) -> Iterator[ReportedProblem]:
    """Merge the equal problems of many nodes into one, and yield those about agents that are down first.

    A problem's ``facts`` are its details for programs. A merged problem keeps them only if all its nodes have the same.
    """
    groups: dict[ReportedProblem, dict[str, OptionalFacts]] = defaultdict(dict)
    for name, problems in of_nodes.items():
        for problem in problems:
            groups[msgspec.structs.replace(problem, facts=NO_FACTS)][name] = problem.facts

    for problem in sorted(groups, key=lambda group: group.reason != "AgentDown"):
        facts_by_node = groups[problem]
        distinct_facts = set(facts_by_node.values())
        facts = distinct_facts.pop() if len(distinct_facts) == 1 else NO_FACTS
        message = f"node {some(sorted(facts_by_node))}: {problem.message}"
        yield msgspec.structs.replace(problem, message=message, facts=facts)


def _stopped_for_uninstall(node: _Node) -> ReportedProblem | None:
    pods = list(node.pods.values())
    if not pods or not all(pod.uninstalls for pod in pods):
        return None
    options = shlex.join(["--namespace", pods[0].metadata.namespace, "--daemonset", str(pods[0].daemon_set_name)])
    return ReportedProblem(
        reason="AgentDown",
        message="the agent was stopped for an uninstall",
        advice="finish it with helm uninstall or by deleting the manifests, or undo it with: "
        f"dragoman uninstall cluster --undo {options}",
    )


def _agent_down(node: _Node, objects: ClusterObjects, *, runs_in_pods: bool) -> ReportedProblem | None:
    """Return the problem ``AgentDown`` if other objects show that the agent is down, or its heartbeat is too old."""
    message = _why_down(node, objects, runs_in_pods=runs_in_pods)
    advice = "check the agent and its way to the API server; if the node needs none, delete its NodeReport"
    if not message and node.active and node.active.has_expired(objects.read_at):
        message = "the agent has stopped reporting"
        if caveat := node.active.clock_caveat(has_server_time=objects.has_server_time):
            message += caveat
            advice = f"check the agent and its way to the API server, and {_COMPARE_CLOCKS}"
    return ReportedProblem(reason="AgentDown", message=message, advice=advice) if message else None


def _why_down(node: _Node, objects: ClusterObjects, *, runs_in_pods: bool) -> str:
    """Return why the agent is down, or "" if nothing shows that. The age of its heartbeat is not considered."""
    if report := node.active:
        pod = node.pods.get(report.pod_uid)
        if report.pod_uid and pod is None and "pods" not in objects.unreadable:
            return "the agent's pod is gone"
        return "the agent has exited" if pod and pod.exited else ""
    return _why_down_unreported(node, objects, runs_in_pods=runs_in_pods)


def _why_down_unreported(node: _Node, objects: ClusterObjects, *, runs_in_pods: bool) -> str:
    """Return why an agent without a report is down, or "" if nothing shows that.

    A running agent has no report if its release writes none, or if it lacks the permission. The only trace of such an
    agent is the status that it has written into its NodeConfig.
    """
    if node.config is None or not node.config.observed:  # ``observed``: an agent has reported on this spec
        return ""
    if runs_in_pods and not node.pods:
        return "the agent's pod is gone"
    status = node.config.status
    has_no_slices = not node.devices and "resourceslices" not in objects.unreadable
    if status.devices.published and has_no_slices and not status.problems:
        return "the devices that the NodeConfig counts are not published; the kubelet withdraws those of a dead agent"
    return ""


def _of_node(node: _Node, down: ReportedProblem | None) -> Iterator[ReportedProblem]:
    """Yield a node's problems from the best source that it has: its report, its NodeConfig, or its devices' taints."""
    if node.config and not node.config.observed:
        advice = "check the node's name and that its agent runs"
        yield ReportedProblem(reason="NotObserved", message="no agent has read the NodeConfig", advice=advice)
    if down:
        yield down
    elif node.active:
        yield from node.active.problems
    elif node.config and node.config.observed:
        yield from node.config.status.problems
    elif any(device.health is Health.UNHEALTHY for device in node.devices):
        yield ReportedProblem(
            reason="DeviceUnhealthy", message="devices are tainted", advice="run dragoman status on the node"
        )


def _candidate_problems(node: _Node, objects: ClusterObjects, *, alone: bool) -> Sequence[ReportedProblem]:
    """Return the problems of a *candidate*: a new agent that is waiting to take over the node.

    A candidate that has exited cannot withdraw its report. So the report counts only while the candidate's pod exists
    and is not ready. If the pod cannot be checked, the report counts while it is recent, or while the candidate is
    ``alone``, which means that no other agent serves the node.
    """
    candidate = node.report.candidate if node.report else None
    if candidate is None:
        return ()
    if candidate.pod_uid and "pods" not in objects.unreadable:
        pod = node.pods.get(candidate.pod_uid)
        return candidate.problems if pod and not pod.ready else ()
    return candidate.problems if alone or not candidate.has_expired(objects.read_at) else ()


def _pod_problems(pods: Sequence[Pod], nodes: Mapping[str, _Node]) -> Iterator[ReportedProblem]:
    """Yield a problem for the pods that are not ready, except for new agents that report why they wait."""
    candidates = (node.report.candidate for node in nodes.values() if node.report)
    waiting = {
        candidate.pod_uid
        for candidate in candidates
        if candidate and any(problem.reason == UPGRADE_BLOCKED for problem in candidate.problems)
    }
    unready = [
        f"{pod.metadata.path} on {pod.spec.node_name or 'no node'}"
        for pod in pods
        if not (pod.ready or pod.metadata.deletion_timestamp or pod.uninstalls or pod.metadata.uid in waiting)
    ]
    if unready:
        advice = "kubectl describe pod shows the answer of the readiness probe"
        yield ReportedProblem(reason="PodNotReady", message=f"not ready: pod {some(unready)}", advice=advice)


@dataclass(frozen=True, slots=True)
class _Election:
    """What a Lease of the controller shows about its leader election."""

    has_holder: bool
    age: float
    """Seconds since the Lease was renewed."""
    compares_two_clocks: bool
    problems: Sequence[ReportedProblem]


def _controller_problems(objects: ClusterObjects, pods: Sequence[Pod], down: DownNodes) -> Iterator[ReportedProblem]:
    """Yield the problems that the leading controller reports, or that there is no leader.

    Nothing is yielded if there is neither a Lease nor a pod of the controller: then none is installed, or it runs
    outside a pod without election.
    """
    controllers = [pod for pod in pods if pod.component == "controller"]
    leases = list(_controller_leases(objects, controllers))
    if held := [lease for lease in leases if lease.has_holder and lease.age <= _RENEW_DEADLINE]:
        for lease in held:
            yield from lease.problems
    elif (leases or controllers) and not down.have_every_controller:
        yield from _without_leader(objects, controllers, leases)


def _controller_leases(objects: ClusterObjects, controllers: Sequence[Pod]) -> Iterator[_Election]:
    """Yield the controller's Leases. If its pods are known, only the Leases in their namespaces count.

    The reason is that anyone may create a Lease of the same name in their own namespace.
    """
    namespaces = {pod.metadata.namespace for pod in controllers}
    for body, lease in zip(objects.leases, decode(objects.leases, Lease), strict=True):
        if not namespaces or lease.metadata.namespace in namespaces:
            heartbeat = Heartbeat.of(body, "spec")
            yield _Election(
                has_holder=bool(lease.spec.holder_identity),
                age=heartbeat.age(objects.read_at),
                compares_two_clocks=not (heartbeat.is_server_time and objects.has_server_time),
                problems=lease.problems,
            )


def _without_leader(
    objects: ClusterObjects, controllers: Sequence[Pod], leases: Sequence[_Election]
) -> Iterator[ReportedProblem]:
    """Yield the problem that no replica of the controller holds a fresh Lease.

    Nothing is yielded if a pod is ready, and either leader election is off or the user may not list the Leases.
    """
    ready = [pod for pod in controllers if pod.ready and not pod.metadata.deletion_timestamp]
    needs_no_lease = all(pod.has_argument("--no-leader-elect") for pod in ready)
    if ready and (needs_no_lease or "leases" in objects.unreadable):
        return

    awaits_takeover = any(lease.age <= _TAKEOVER for lease in leases)
    if ready and not awaits_takeover:
        reason = "NoLeaderElection"
        message = "the controller is running without leader election: it is ready, but does not hold its Lease"
        advice = "allow it to get, create and update leases"
    else:
        reason = "NoController"
        message = "no controller runs, so changes to ClusterConfigs do not reach the nodes and their status is stale"
        advice = "start dragoman controller; if none is wanted, delete the Lease dragoman-controller"

    if any(lease.has_holder and lease.compares_two_clocks for lease in leases):
        message = f"unless a clock is off, {message}"
        advice = f"{_COMPARE_CLOCKS}; if they agree, {advice}"
    yield ReportedProblem(reason=reason, message=message, advice=advice)


def _config_problems(configs: Sequence[Config]) -> Iterator[ReportedProblem]:
    for config in configs:
        title, applied = f"ClusterConfig {config.metadata.name}", condition(config.status.conditions, "Applied")
        if not config.observed:
            advice = "check that dragoman controller runs, with the plugin dragoman-cluster-config"
            yield ReportedProblem(reason="NotObserved", message=f"{title} has not been processed", advice=advice)
        elif applied.message:
            # A condition that is not false has a message only to say that the selector matches no node.
            reason = applied.reason if applied.status == "False" else "NoNodes"
            advice = _CONFIG_ADVICE.get(reason, "compare it with the nodes' labels")
            yield ReportedProblem(reason=reason, message=f"{title}: {applied.message}", advice=advice)


def _claim_problems(claims: Sequence[Claim], driver: str, of_nodes: _ByNode) -> Iterator[ReportedProblem]:
    """Yield the failing claims that no node's report names: a report may be cut short, or an agent may write none."""
    reported = [problem for problems in of_nodes.values() for problem in problems if problem.reason == "ClaimFailing"]
    uids = {problem.facts.claim_uid for problem in reported if problem.facts}
    # A problem without facts has no claim UID, so it is matched to its claim by the exact message.
    shown = {problem.message for problem in reported}

    for claim in claims:
        failure = next((entry.failure for entry in claim.entries_of(driver) if entry.failure), "")
        message = f"{claim.ref}: {failure}"
        if failure and claim.ref.uid not in uids and message not in shown:
            yield ReportedProblem(reason="ClaimFailing", message=message, advice="see the events of its pod")
