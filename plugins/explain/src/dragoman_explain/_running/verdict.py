"""Completes the report of a pod that is on a node: its links, its default route, and what may block its traffic.

Two kinds of report appear here. A ``Report`` is the answer of ``dragoman explain`` about the pod. An ``AgentReport`` is
what the agent on the pod's node says about itself and its claims. A *cause* is a problem with advice. A link is
*outdated* if a new pod would get other settings; the ``Survey`` finds those. A class is *generated* if a plugin has
created it, as for a Multus definition.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from functools import cache

from dragoman_explain._causes.device_health import unhealthy_devices
from dragoman_explain._input.nearby import Nearby
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.pod_network import Link, Running
from dragoman_explain._model.pods import PodDetails
from dragoman_explain._model.report import Report, State
from dragoman_explain._outdated import findings as outdated
from dragoman_explain._outdated.survey import Survey
from dragoman_explain._running import load_balancers, routing
from dragoman_explain._running.agent_report import AgentReport, node_findings
from dragoman_explain._running.crash_backoff import with_crash_backoff
from dragoman_explain._running.links import HEALTHY, UNHEALTHY, UNKNOWN, links_of
from dragoman_explain._running.refused_limits import with_refused_limit
from dragoman_explain._running.replies_to_nodes import diverted_replies
from dragoman_explain._running.termination import as_terminating
from dragoman_explain._waiting.start_failures import NodeFailure
from dragoman_hookspecs import Cause, ObjectReader


def extend(cluster: ClusterState, report: Report, objects: Nearby, driver: str, survey: Survey) -> Report:
    """Add what became of a pod on its node, after the explainers. Return any other report as it is."""
    if report.key.kind != "Pod" or not report.bound_to:
        return report

    pod = cluster.details(report.key)
    if pod.metadata.deletion_timestamp:
        return as_terminating(cluster, report, _agent_report(cluster, report, objects, driver))
    if pod.status.phase == "Failed":
        return with_refused_limit(cluster, report, objects)
    if pod.status.phase == "Running":
        return _running(cluster, report, objects, driver, survey)
    if pod.status.phase == "Pending" and report.state is State.ALLOCATED:
        report = _held_back(report, _agent_report(cluster, report, objects, driver))
        return with_crash_backoff(cluster, report, driver) if report.state is State.ALLOCATED else report
    return report


def _agent_report(cluster: ClusterState, report: Report, objects: ObjectReader, driver: str) -> AgentReport:
    """Return the report of the pod's node, or an empty one if the pod has no device of the driver."""
    drivers = {
        result.driver for allocated in report.allocated_claims for result in allocated.allocation.devices.results or ()
    }
    if driver not in drivers:
        return AgentReport()
    if down := cluster.down_node(report.bound_to):
        return AgentReport(why_unknown=f"the node is {down.summary}", has_expired=True)
    return AgentReport.read(cluster, objects, report.bound_to, driver)


def _held_back(report: Report, agent: AgentReport) -> Report:
    """Mark a pod whose containers do not run as stuck, if the agent reports a failure of its claims."""
    if not (failures := agent.failures_of(report.claims)):
        return report
    text = f"stuck on node {report.bound_to} because {failures[0].text}"
    return replace(report, state=State.STUCK, text=text, causes=[*failures, *report.causes], main_cause=failures[0])


def _running(cluster: ClusterState, report: Report, objects: Nearby, driver: str, survey: Survey) -> Report:
    """Return the report of a pod in the phase Running, with its links and its causes, the gravest first."""
    pod = cluster.details(report.key)
    agent = _agent_report(cluster, report, objects, driver)
    # The phase stays Running after a reboot, and while the claims of a finished job cannot be released.
    if pod.has_no_running_container and report.state is State.ALLOCATED and agent.failures_of(report.claims):
        return _held_back(report, agent)

    links = [
        _without_stale_health(link, report, agent, driver) for link in links_of(cluster, pod, report.claims, driver)
    ]
    # Only Dragoman's links have known routes. Without such a link, or if some claims could not be read, the default
    # route is unknown: a link that Multus or another driver has added may have it.
    is_known = any(link.routes is not None for link in links) and report.state is not State.UNDECIDED
    default_routes = routing.default_routes(links, pod.ips) if is_known else ()
    running = Running(links=links, default_routes=default_routes, has_containers=not pod.has_no_running_container)
    from_node = node_findings(cluster, report, links, agent)
    report = replace(report, running=running, notes=[*report.notes, *from_node.notes])
    if report.state is not State.ALLOCATED:
        return replace(report, causes=[*report.causes, *from_node.causes])

    generated = {origin.name: origin for origin in report.origins if origin.kind == "DeviceClass"}
    # Unlike a Multus definition, whose class has another name, a Network has no warnings of its own about routes.
    of_networks = {link.device_class for link in links if link.network == link.device_class}
    of_definitions = {name: origin for name, origin in generated.items() if name not in of_networks}
    name = f"{report.key.namespace}/{report.key.name}"
    hold_back = cache(lambda: outdated.hold_back(survey, name))
    has_dead_link = any(link.manager and link.health == UNHEALTHY for link in links)
    move = outdated.move_away(survey, name) if has_dead_link else ""
    causes = [
        *_in_other_pods(links),
        *_unhealthy(links, report.bound_to, objects, driver, move),
        *from_node.causes,
        *outdated.of_pod(survey, name, links),
        *_changed_classes(links, hold_back),
        *diverted_replies(objects, pod, links, generated),
        *routing.routing_warnings(links, pod.ips, of_definitions),
        *report.causes,
        *(() if pod.is_virtual_machine else _without_address(links, generated)),
    ]

    notes = [*report.notes, *outdated.malformed(survey)]
    # The advice of most causes ends in a new pod. That about a changed network or class has been replaced already.
    is_warned = outdated.is_outdated(survey, name, links) or any(link.changed for link in links)
    if causes and not (is_warned or move) and any(link.manager for link in links):
        notes += filter(None, [hold_back()])
    if not cluster.store.from_files:
        notes += outdated.unchecked(survey)
    # Only Dragoman's own links have a manager. For those, say which distant objects the comparison has left out.
    if any(link.manager for link in links):
        notes += objects.omissions(report.key.namespace)

    is_live = not cluster.store.from_files
    facts = [*load_balancers.unreachable(objects, pod, links, report.bound_to, is_live=is_live), *report.facts]
    distinct = {cause.text: cause for cause in causes}
    report = _with_headline(replace(report, notes=notes, facts=facts, causes=list(distinct.values())), pod)

    # While a link is still missing, neither waiting for the back-off nor a new pod helps.
    own_links = [link for link in links if link.manager]
    if own_links and all(link.health != UNHEALTHY for link in own_links):
        return with_crash_backoff(cluster, report, driver)
    return report


def _with_headline(report: Report, pod: PodDetails) -> Report:
    if pod.has_no_running_container:
        return replace(report, text=f"on node {report.bound_to}, but none of its containers is running")
    text = f"running on node {report.bound_to}"
    if report.causes:
        return replace(report, text=f"{text}, but {report.causes[0].text}", main_cause=report.causes[0])
    return replace(report, text=text if report.claims else f"{text}; it has no resource claims")


def _without_stale_health(link: Link, report: Report, agent: AgentReport, driver: str) -> Link:
    """Return the link with an unknown health, if what was last reported says nothing about the present."""
    if link.health != HEALTHY or not link.device.startswith(f"{driver}/"):
        return link
    if agent.has_expired:
        return replace(link, health=UNKNOWN, health_message=agent.why_unknown)
    if any(isinstance(reason, NodeFailure) and reason.concerns_devices for reason in report.blocked):
        return replace(link, health=UNKNOWN, health_message="containers wait for the pod's devices")
    return link


def _in_other_pods(links: Sequence[Link]) -> Iterator[Cause]:
    for link in links:
        if link.is_in_other_pod:
            yield Cause(
                text=f"the link of {link.name} is in another pod that shares claim {link.claim}",
                advice="it follows when that pod ends; a ResourceClaimTemplate gives each pod a link of its own",
            )


def _unhealthy(links: Sequence[Link], node: str, objects: ObjectReader, driver: str, move: str) -> Iterator[Cause]:
    """Yield a cause for each unhealthy link. ``move`` is the advice to delete the pod, if that would help."""
    unhealthy = [link for link in links if link.health == UNHEALTHY]
    reported = {"/".join(device): cause for device, cause in unhealthy_devices(objects, driver)} if unhealthy else {}
    for link in unhealthy:
        cause = reported.get(link.device)
        why = link.health_message or (cause.message if cause else "")
        advice = f"have that repaired on node {node}"
        advice += "" if move else "; a recreated pod would wait unless a healthy device is free"
        if cause and cause.advice:
            advice = cause.advice
        elif not why and link.device.startswith(f"{driver}/"):
            advice += "; 'dragoman status' shows the cause"
        if move:
            advice = f"{move}; or {advice}"
        yield Cause(text=f"{link.name} is unhealthy" + (f": {why}" if why else ""), advice=advice)


def _changed_classes(links: Sequence[Link], hold_back: Callable[[], str]) -> Iterator[Cause]:
    for link in links:
        if link.changed:
            yield Cause(
                text=f"{link.source} has changed since the pod got its device ({', '.join(link.changed)})",
                advice=hold_back() or "recreate the pod: a running pod keeps its settings",
            )


def _without_address(links: Sequence[Link], generated: Collection[str]) -> Iterator[Cause]:
    """Yield a cause for each of Dragoman's links that has no address, unless it is a member of a bond.

    The plugin behind a ``generated`` class reports this in its own words, so such a link is skipped, unless it should
    have learnt its configuration from the network or the node.
    """
    for link in links:
        if link.device_class in generated and not link.learns_routes:
            continue
        is_own_link = link.routes is not None  # only Dragoman's links have known routes
        if not is_own_link or link.addresses or link.bond:
            continue

        if link.learns_routes:
            advice = "check its DHCP server or address provider; a link that inherits needs an address on the node"
        else:
            advice = "unless the application configures the link, give the network addresses, and recreate the pod"
        yield Cause(text=f"{link.interface} has no IP address from {link.source}", advice=advice)
