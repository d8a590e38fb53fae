"""Words the messages of ``status`` and ``explain`` about outdated pods, whose network changed after they started.

A ``Survey`` finds those pods. It returns each outdated link with its changes, such as another VLAN or gateway.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Sequence
from datetime import UTC, datetime
from typing import Final

from dragoman_explain._model.pod_network import Link
from dragoman_explain._outdated.agents import Agents
from dragoman_explain._outdated.obstacles import Destinations, Obstacle
from dragoman_explain._outdated.records import Change, PodLink
from dragoman_explain._outdated.survey import Outdated, Survey
from dragoman_hookspecs import Cause, ExplainStatus, Problem
from dragoman_kit.commands.kinds import NODE_REPORTS, RESOURCE_SLICES
from dragoman_kit.commands.reader import ClusterReader
from dragoman_kit.wording import some

_PODS_SHOWN: Final = 20
_OBSTACLES_SHOWN: Final = 3


def problems(request: ExplainStatus) -> Iterator[Problem | Cause]:
    """Yield a problem for each group of pods that keep a network's old settings."""
    objects, driver = request.objects, request.driver
    now = (objects.server_time if isinstance(objects, ClusterReader) else None) or datetime.now(UTC)
    # The overview has listed the reports, in a large cluster so long ago that a healthy agent would look late.
    fresh_reports = (lambda: objects.require(NODE_REPORTS)) if isinstance(objects, ClusterReader) else None
    agents = Agents(objects, driver, lambda _: objects.list(NODE_REPORTS), now, fresh_reports)
    survey = Survey(objects, driver, lambda *_: request.nearby.list(RESOURCE_SLICES), request.check_parameters, agents)
    for cause in _causes(survey, survey.of_node(request.node)):
        yield Problem(reason="PodsOutdated", message=cause.text, advice=cause.advice)
    yield from (Cause(text=note) for note in malformed(survey))


def of_pod(survey: Survey, pod: str, links: Sequence[Link]) -> list[Cause]:
    """Return a cause for each changed network of the pod ``namespace/name``, even if the pod itself is new."""
    outdated: dict[PodLink, Sequence[Change]] = {}
    for link in links:
        if link.manager:
            outdated |= survey.of_class(link.device_class)
    return list(_causes(survey, outdated, pod))


def is_outdated(survey: Survey, pod: str, links: Sequence[Link]) -> bool:
    """Return whether the pod itself is among those that ``of_pod`` reports."""
    return any(other.pod == pod for link in links if link.manager for other in survey.of_class(link.device_class))


def malformed(survey: Survey) -> list[str]:
    """Return a note if claims had to be skipped."""
    if not survey.malformed:
        return []
    return [f"claim {some(sorted(survey.malformed))}: its status is unreadable, so changes of its network are unknown"]


def unchecked(survey: Survey) -> list[str]:
    """Return a note if the user lacks a right that the comparison needs."""
    denied = ", ".join(kind.plural for kind in survey.unread)
    return [f"changes of its network are unknown: you may not list {denied}"] if denied else []


def hold_back(survey: Survey, pod: str) -> str:
    """Return the advice to keep a pod if a new one could not start, or else ""."""
    obstacles = _obstacles(survey, {pod}).get(pod)
    return _keep_running("the pod", obstacles) if obstacles else ""


def move_away(survey: Survey, pod: str) -> str:
    """Return the advice to delete a pod whose link is dead, if its replacement would run elsewhere, or else ""."""
    promised = survey.promised.copy()
    destinations = survey.destinations({pod}, promised).get(pod, Destinations())
    if not destinations.nodes or not all(obstacle.is_of_node for obstacle in survey.obstacles({pod}).get(pod, ())):
        return ""

    survey.promised = promised
    nodes = f"node {some(destinations.nodes)}"
    if destinations.doubt:
        return f"{nodes} could give it a healthy link, so check {destinations.doubt}, and then delete the pod"
    return f"delete the pod: its controller recreates it, and {nodes} can give it a healthy link"


def _obstacles(survey: Survey, pods: Collection[str]) -> dict[str, list[Obstacle]]:
    """Return the obstacles of the pods, except for those whose replacement would simply run on another node."""
    obstacles = survey.obstacles(pods)
    local = {pod for pod, found in obstacles.items() if all(obstacle.is_of_node for obstacle in found)}
    moving = {pod for pod, destinations in survey.destinations(local, Counter()).items() if not destinations.doubt}
    return {pod: found for pod, found in obstacles.items() if pod not in moving}


def _causes(survey: Survey, outdated: Outdated, subject: str = "") -> Iterator[Cause]:
    """Yield one cause for all pods of a network with the same changes. The pod ``subject`` is named first."""
    obstacles = _obstacles(survey, {link.pod for link in outdated})
    # The inner dictionaries are ordered sets of pod names.
    groups: defaultdict[tuple[str, Sequence[Change], bool], dict[str, None]] = defaultdict(dict)
    for link in sorted(outdated, key=lambda link: (link.pod != subject, link.pod)):
        groups[_what_changed(link, outdated[link]), outdated[link], link.pod in obstacles][link.pod] = None

    for (network, changes, is_blocked), pods in groups.items():
        named = f"{'pod' if len(pods) == 1 else 'the pods'} {some(list(pods), _PODS_SHOWN)}"
        if is_blocked:
            advice = _keep_running(named, [obstacle for pod in pods for obstacle in obstacles[pod]])
        else:
            steps = [*(change.fix_first for change in changes if change.fix_first), f"recreate {named}"]
            advice = f"{', then '.join(steps)}; until then, old and new pods may not reach the same hosts or each other"
        opening = f"{network} has changed, and" if any(change.is_edit for change in changes) else f"in {network},"
        if raised := next((change for change in changes if change.raised_parent), None):
            opening = f"the MTU of parent {raised.raised_parent} has risen; {opening}"
            keep = f"set mtu to {raised.old} in {network}, unless all its hosts take {raised.new}"
            condition = "only if they do" if len(changes) == 1 else "then"
            advice = f"{keep}; {'in any case' if is_blocked else condition}, {advice}"
        text = f"{opening} {_who_keeps(list(pods), subject)} {' and '.join(map(str, changes))}"
        yield Cause(text=text, advice=advice)


def _keep_running(pods: str, obstacles: Sequence[Obstacle]) -> str:
    shown = list(dict.fromkeys(obstacles))[:_OBSTACLES_SHOWN]
    causes = ", and ".join(dict.fromkeys(obstacle.cause for obstacle in shown))
    fixes = "; ".join(dict.fromkeys(obstacle.fix for obstacle in shown))
    return f"keep {pods} running, because a new pod could not start: {causes}; first {fixes}"


def _what_changed(link: PodLink, changes: Sequence[Change]) -> str:
    """Name the pool if nothing else has changed. A Multus definition's pool is generated, and unknown to its user."""
    if link.network == f"class {link.device_class}" and all(change.pool for change in changes):
        return f"AddressPool {changes[0].pool}"
    return link.network


def _who_keeps(pods: Sequence[str], subject: str) -> str:
    if subject in pods:
        return "this pod keeps"
    kind = "other" if subject else "running"
    return f"1 {kind} pod keeps" if len(pods) == 1 else f"{len(pods)} {kind} pods keep"
