"""Adds to the overview of ``dragoman status`` what the plugins know: networks, problems and notes.

A plugin registers a *status explainer*: a function that reads the cluster's objects and yields such records. A
``NetworkSummary`` describes a network, such as a Multus definition, with its devices. A ``Cause`` becomes a note.
"""

import functools
import shlex
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

import msgspec

from dragoman.cli import command_plugins, plugin_commands
from dragoman.cli.cluster_devices import DeviceId
from dragoman.cli.cluster_objects import ClusterObjects, DeviceUsage, list_slices
from dragoman.cli.status.down_nodes import without_failed_prepares
from dragoman.model.claims.claim import Claim
from dragoman.status.usage import link_counts
from dragoman.status.views import DeviceView, NetworkUsage, NodeOverview, Overview
from dragoman_hookspecs import Cause, ExplainStatus, JsonObject, NetworkSummary, ObjectKind, Problem
from dragoman_kit.commands.kinds import EVENTS, PODS, RESOURCE_CLAIMS, RESOURCE_SLICES
from dragoman_kit.commands.reader import CompactReader, Forbidden
from dragoman_kit.commands.terminal import status_line
from dragoman_kit.nodes import NODE_DOWN
from dragoman_kit.redaction import described, redact_text
from dragoman_kit.reports import PREPARE_FAILED, ReportedProblem


@dataclass(frozen=True)
class _Nearby:
    """An ``ObjectReader`` that limits the slices to the overview's driver and node.

    The overview has read exactly that list, so the explainers get it without another request.
    """

    reader: CompactReader
    driver: str
    node: str

    def list(self, kind: ObjectKind, namespace: str = "") -> Sequence[JsonObject] | None:
        if kind == RESOURCE_SLICES:
            return list_slices(self.reader, self.driver, self.node)
        return self.reader.list(kind, namespace)


class StatusPlugins:
    """Runs the plugins' status explainers, which it loads at their first use.

    An explainer that fails, or may not read what it needs, leaves a note.
    """

    def __init__(self) -> None:
        self._load = functools.cache(command_plugins.status_explainers)

    def of_cluster(
        self, overview: Overview, found: ClusterObjects, reader: CompactReader, driver: str, node: str = ""
    ) -> Overview:
        """Extend the overview that was computed from ``found``, which ``reader`` has read."""
        usage = found.usage(driver)
        pod_uids = {pod.uid for claim in usage.claims for pod in claim.reserved_for}
        request = replace(_request(reader, driver, node), pod_events=functools.partial(_pod_events, reader, pod_uids))
        return self._extended(overview, reader, usage, request)

    def of_agent(self, overview: NodeOverview, own: Sequence[DeviceView], reader: CompactReader) -> Overview:
        """Extend the overview of the agent on this machine, which has these devices."""
        devices = {DeviceId(overview.node, device.device): device for device in own if device.published}
        request = replace(_request(reader, overview.driver, overview.node), is_local=True)
        return self._extended(overview, reader, DeviceUsage(devices, claims=()), request)

    def _extended(
        self, overview: Overview, reader: CompactReader, usage: DeviceUsage, request: ExplainStatus
    ) -> Overview:
        """Run the explainers, and return the overview with their records added."""
        # A plugin's problem is dropped if the overview has one with the same reason.
        reported = {problem.reason for problem in overview.problems}
        # The kinds that the user was refused so far, which the overview has mentioned already.
        denied = set(reader.denied)
        counter = _LinkCounter(usage, request.driver, knows_claims=RESOURCE_CLAIMS not in denied)
        networks: list[NetworkUsage] = []
        problems = list(overview.problems)
        notes = list(overview.notes)
        waiting: set[str] = set()  # the UIDs of the pods that wait for a node that is down
        for record in self._records(request):
            if isinstance(record, Problem) and record.reason == NODE_DOWN:
                waiting.update(record.pod_uids)
            match record:
                case NetworkSummary():
                    networks.append(counter.usage(record))
                case Problem() if record.reason == PREPARE_FAILED:
                    problems = _with_cause_of_prepare(problems, record, usage.claims)
                case Problem() if record.reason not in reported:
                    message, advice = redact_text(record.message), redact_text(record.advice)
                    problems.append(ReportedProblem(reason=record.reason, message=message, advice=advice))
                case Cause():
                    notes.append(f"{record.text}; {record.advice}" if record.advice else record.text)

        if waiting:
            notes.append(f"pods that wait for a node that is down: {len(waiting)}; dragoman explain names them")
        if unread := [kind.plural for kind in reader.denied if kind not in denied]:
            note = f"the view of networks is incomplete: you may not list {', '.join(unread)}"
            if request.is_local:
                command = f"dragoman status {shlex.quote(str(request.node))}"
                note += f"; an agent's pod lacks this right, so run {command} on your workstation"
            notes.insert(0, note)

        return msgspec.structs.replace(
            overview,
            networks=tuple(sorted(networks, key=lambda network: network.name)),
            problems=without_failed_prepares(problems, waiting, usage.claims),
            notes=tuple(map(redact_text, notes)),
        )

    def _records(self, request: ExplainStatus) -> Iterator[NetworkSummary | Problem | Cause]:
        explainers, warnings = self._load()
        yield from (Cause(text=warning) for warning in warnings)
        with status_line() as show:
            for owner, explainer in explainers:
                show(f"running the checks of {owner}")
                try:
                    yield from explainer(request)
                except Exception as error:  # noqa: BLE001 - the status is useful without a plugin's part
                    yield Cause(text=f"{owner} could not add what it knows: {described(error)}")


def _with_cause_of_prepare(
    problems: Sequence[ReportedProblem], cause: Problem, claims: Sequence[Claim]
) -> list[ReportedProblem]:
    """Reword the failed prepares that a plugin explains. It knows the present state, and sees all namespaces."""
    uids = {claim.uid for claim in claims if any(pod.uid in cause.pod_uids for pod in claim.reserved_for)}
    reworded = []
    for problem in problems:
        is_of_pod = problem.reason == PREPARE_FAILED and problem.facts and problem.facts.claim_uid in uids
        if is_of_pod and cause.evidence in problem.message:
            message, advice = redact_text(cause.message), redact_text(cause.advice)
            reworded.append(msgspec.structs.replace(problem, message=message, advice=advice))
        else:
            reworded.append(problem)
    return reworded


def _request(reader: CompactReader, driver: str, node: str) -> ExplainStatus:
    return ExplainStatus(
        objects=reader,
        nearby_objects=_Nearby(reader, driver, node),
        driver=driver,
        node=node,
        check_parameters=plugin_commands.check_parameters,
        running_pods=functools.partial(_running_pods, reader, node),
    )


def _pod_events(reader: CompactReader, uids: set[str]) -> list[JsonObject]:
    events = reader.list(EVENTS, fields={"source": "dragoman-controller"}) or ()
    return [event for event in events if event["involvedObject"].get("uid") in uids]


def _running_pods(reader: CompactReader, node: str, labels: str) -> Sequence[JsonObject] | None:
    fields = {"status.phase": "Running"} | ({"spec.nodeName": node} if node else {})
    try:
        return reader.require(PODS, fields=fields, labels=labels)
    except Forbidden:
        return None


class _Links(NamedTuple):
    """The sums over some devices."""

    nodes: int
    total: int
    free: int
    held: int


class _LinkCounter:
    """Counts the links of networks. Thousands of them may have the same devices."""

    def __init__(self, usage: DeviceUsage, driver: str, *, knows_claims: bool) -> None:
        self._devices = usage.devices
        self._knows_claims = knows_claims
        self._sum = functools.lru_cache(maxsize=64)(self._add_up)
        results = (result for claim in usage.claims for result in claim.results_of(driver) if not result.admin_access)
        self._by_class = Counter(each.device_class for each in results if (each.pool, each.device) in usage.devices)

    def usage(self, network: NetworkSummary) -> NetworkUsage:
        links = self._sum(tuple(network.devices))
        # So the difference between all and free links is what the network's own pods have.
        of_others = links.held - self._by_class[network.device_class] if network.device_class else 0
        return NetworkUsage(
            name=network.name,
            nodes=links.nodes if network.nodes is None else network.nodes,
            selected_nodes=network.selected_nodes,
            links=max(links.total - of_others, links.free),
            free_links=links.free if self._knows_claims else None,
            addresses=network.addresses,
            free_addresses=network.free_addresses,
        )

    def _add_up(self, devices: tuple[tuple[str, str], ...]) -> _Links:
        device_ids = {DeviceId(*device) for device in devices} & self._devices.keys()
        views = [self._devices[device_id] for device_id in device_ids]
        counts = list(map(link_counts, views))
        return _Links(
            nodes=len({device_id.node for device_id in device_ids}),
            total=sum(total for _, total in counts),
            free=sum(free for free, _ in counts),
            held=sum(len(view.holders) for view in views),
        )
