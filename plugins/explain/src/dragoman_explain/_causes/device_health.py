"""Adds to a report why Dragoman's devices are unhealthy, which their taint does not show but the NodeReport does.

It also replaces the advice to tolerate that taint, or that of an unwritable ledger, which would only hide the cause.

A *finding* is one of the allocator's checks that a device fails, and a *remedy* is a change that would make the request
fit.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from dragoman_allocator.allocation import Check, DeviceId
from dragoman_allocator.reasons import Remedy, RequestReasons
from dragoman_allocator.reasons.checking import UNWANTED
from dragoman_explain._causes.brief import class_title
from dragoman_explain._model import node_reports
from dragoman_explain._model.report import NodeOutcome, Report
from dragoman_hookspecs import Cause, DragomanError, ObjectReader, Problem
from dragoman_kit.commands.terminal import node_names


def with_health(report: Report, objects: ObjectReader, driver: str) -> Report:
    """Add why the devices that nearly fit are unhealthy.

    Where nothing but their health keeps a request from a node, also add that as a cause.
    """
    report = replace(report, nodes=[_with_disk_advice(node, driver) for node in report.nodes])
    key = f"{driver}/unhealthy"
    tainted = {
        node.node: [device for request in node.unsatisfied_requests for device in _tainted(request, key)]
        for node in report.nodes
    }
    if not any(tainted.values()):
        return report

    problem_by_device = dict(unhealthy_devices(objects, driver))
    nodes = [_with_repair_advice(node, tainted[node.node], problem_by_device, key) for node in report.nodes]

    # Nodes with the same class, reason and advice share one cause.
    groups: defaultdict[tuple[str, str, str], list[str]] = defaultdict(list)
    for node in nodes:
        for request in node.unsatisfied_requests:
            if _only_unhealthy(request, key):
                problems = [
                    problem_by_device[device] for device in _tainted(request, key) if device in problem_by_device
                ]
                why = "; ".join(dict.fromkeys(problem.message for problem in problems))
                groups[request.device_class, why, _advice(problems)].append(node.node)

    causes = []
    for (device_class, why, advice), names in groups.items():
        text = f"{class_title(report, device_class)} has no healthy device on {node_names(names)}"
        causes.append(Cause(text=f"{text}: {why}" if why else text, advice=advice, nodes=names))
    return replace(report, nodes=nodes, causes=[*report.causes, *causes])


def _tainted(request: RequestReasons, key: str) -> Iterator[DeviceId]:
    """Yield the devices that the request asks for, and that have the taint ``key``."""
    for device in request.devices:
        keys = {finding.data["taint"].get("key") for finding in device.findings if finding.check is Check.TAINT}
        # UNWANTED are the checks, such as the selectors, whose failure means that the request does not want the device.
        if key in keys and UNWANTED.isdisjoint(finding.check for finding in device.findings):
            yield device.device


def _only_unhealthy(request: RequestReasons, key: str) -> bool:
    """Return whether every device that the request asks for has the taint ``key``, and taints are all that stops it."""
    if request.fits or request.causes.keys() - UNWANTED != {Check.TAINT}:
        return False
    wanted = [device for device in request.devices if UNWANTED.isdisjoint(finding.check for finding in device.findings)]
    unhealthy = list(_tainted(request, key))
    return bool(wanted) and len(unhealthy) == len(wanted)


def unhealthy_devices(objects: ObjectReader, driver: str) -> Iterator[tuple[DeviceId, Problem]]:
    """Yield the devices that their nodes report as unhealthy, each with its cause."""
    try:
        reports = node_reports.by_node(objects, driver) or {}
    except DragomanError:
        return  # the answer is useful without them
    for node, report in reports.items():
        for device, cause in report.causes.unhealthy.items():
            yield (driver, node, device), cause


def _with_repair_advice(
    node: NodeOutcome, tainted: Sequence[DeviceId], known: Mapping[DeviceId, Problem], key: str
) -> NodeOutcome:
    """Return the node's report with its devices' problems, and with a repair as the remedy instead of a toleration."""
    if not tainted or node.reasons is None:
        return node

    unhealthy = {device: known[device].message if device in known else "" for device in tainted}
    first = tainted[0]
    advice = _advice([known[first]] if first in known else [])
    repair = Remedy(kind="repair", text=advice, data={"device": "/".join(first)})
    return replace(_without_toleration(node, key, repair), unhealthy=unhealthy)


def _with_disk_advice(node: NodeOutcome, driver: str) -> NodeOutcome:
    advice = "free or repair the node's disk, which its agent cannot write; dragoman status --cluster shows the error"
    repair = Remedy(kind="repair", text=advice, data={"node": node.node})
    return _without_toleration(node, f"{driver}/ledger-unwritable", repair)


def _without_toleration(node: NodeOutcome, key: str, repair: Remedy) -> NodeOutcome:
    """Return the node's report with ``repair`` in place of the remedy to tolerate the taint ``key``."""
    if node.reasons is None or not node.reasons.remedies:
        return node
    remedies = [
        repair if remedy.data.get("toleration", {}).get("key") == key else remedy for remedy in node.reasons.remedies
    ]
    return replace(node, reasons=replace(node.reasons, remedies=remedies))


def _advice(causes: Sequence[Problem]) -> str:
    if not causes:
        return "repair the unhealthy device; dragoman status --cluster shows the cause"
    reported = dict.fromkeys(cause.advice for cause in causes if cause.advice)
    return "; ".join(reported) or "repair that on the node; the device then recovers by itself"
