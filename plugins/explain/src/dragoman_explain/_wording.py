"""Rewrites a report for people: the cause comes first, and nothing that was generated is named."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from typing import Final

from dragoman_allocator.allocation import Check
from dragoman_allocator.reasons import DeviceReasons, Remedy, RequestReasons
from dragoman_allocator.reasons.survey import parts
from dragoman_allocator.reasons.words import count, shortfall
from dragoman_explain.report import NodeReport, Report, State
from dragoman_hookspecs import Cause

_WORDS: Final = {
    Check.REQUEST_SELECTOR: "rejected by the request's selector",
    Check.CAPACITY_UNFIT: "too small",
    Check.CAPACITY_USED: "full",
    Check.TAINT: "tainted",
}
_OF_THE_KUBELET: Final = re.compile(
    r"the node reports a failure \(FailedPrepareDynamicResources\): (Failed to prepare dynamic resources: )?"
    r"(.*?NodePrepareResources (of|failed for) (claim|ResourceClaim) \S+ )?"
)
_OF_THE_GUARD: Final = re.compile(r"unresolvable CDI devices \S+/guard=")


def class_title(report: Report, name: str) -> str:
    """Return what the user calls a class."""
    return _origins(report, "DeviceClass").get(name) or f"class {name}"


def _main_cause(report: Report) -> Cause | None:
    """Return the cause of the whole subject, or else that of the node that comes nearest to fitting."""
    if report.state not in (State.STUCK, State.UNDECIDED):
        return None
    nearest = report.nodes[0].node if report.nodes and not report.blocked else None
    return next((each for each in report.causes if not each.nodes or nearest in each.nodes), None)


def with_cause_first(report: Report) -> Report:
    """Return the report with its main cause as its text."""
    if (cause := _main_cause(report)) is None:
        return report
    start = "stuck because" if report.state is State.STUCK else "undecided, but"
    return replace(report, text=f"{start} {cause.text}", main_cause=cause)


def simplified(report: Report, devices: int) -> Report:
    """Leave out the nodes that a cause explains, generated names, and devices of other classes."""
    rename, cause = _renamer(report), report.main_cause
    explained = {name for each in report.causes for name in each.nodes}
    hidden = cause is not None and not cause.nodes
    nodes = [_node(report, each, devices) for each in report.nodes if not hidden and each.node not in explained]
    # What is said about a generated object or the guard repeats the cause.
    others = [str(each) for each in report.blocked if not _OF_THE_GUARD.search(each.text)]
    also = [f"also, {each}" for each in others if cause and rename(each) == each]
    claims = _origins(report, "ResourceClaim")
    held = [each for each in report.held if each.claim.partition("/")[2] not in claims or each.waits or each.causes]
    text = _without_echoes(report)
    if cause is None and report.state is State.STUCK and not report.blocked and not any(n.fatal for n in report.nodes):
        first = _node(report, report.nodes[0], devices)
        where = (
            f"all {len(report.nodes)} nodes; on the nearest, {first.node},"
            if report.nodes[1:]
            else f"node {first.node}"
        )
        text = f"stuck on {where} because {first.cause or first.text}"
    return replace(
        report,
        text=rename(_OF_THE_KUBELET.sub("its devices cannot be prepared: ", text)),
        notes=[*also, *map(rename, report.notes)],
        held=() if report.running else held,
        nodes=nodes,
    )


def _without_echoes(report: Report) -> str:
    """A failure on the node shows in the claim's status, in an event, and in the guard that holds back containers."""
    text = report.text
    for index, reason in enumerate(report.blocked):
        earlier = {each.text.partition("): ")[2] for each in report.blocked[:index] if each.claim} - {""}
        if earlier and (_OF_THE_GUARD.search(reason.text) or reason.text.endswith(tuple(earlier))):
            text = text.replace(f"; {reason}", "")
    for name in _origins(report, "ResourceClaim"):
        text = text.replace(f"because claim {report.key.namespace}/{name}: device ", "because device ")
    return text


def _origins(report: Report, kind: str) -> dict[str, str]:
    return {each.name: each.text for each in report.origins if each.kind == kind}


def _renamer(report: Report) -> Callable[[str], str]:
    """Return a function that replaces the names of generated objects, and of their devices, in a text."""
    names = {each.name: each.text for each in report.origins} | dict(_devices(report))
    if not names:
        return str
    kinds = r"(?:(?:device class|class|claim|template|device|ResourceClaim|ResourceClaimTemplate) )?(?:[\w.-]+/)*"
    pattern = re.compile(rf"(?<![\w./-]){kinds}({'|'.join(map(re.escape, names))})(?![\w-]|\.\w)")
    return lambda text: pattern.sub(lambda found: names[found[1]], text)


def _devices(report: Report) -> Iterator[tuple[str, str]]:
    classes = _origins(report, "DeviceClass")
    for claim in report.claims:
        requests = dict(part for whole in claim.spec.devices.requests or () for part in parts(whole))
        for result in (claim.status.allocation.devices.results if claim.status.allocation else None) or ():
            if result.request in requests and (origin := classes.get(requests[result.request].device_class_name)):
                yield result.device, f"the device of {origin}"


def _node(report: Report, node: NodeReport, devices: int) -> NodeReport:
    classes, claims = _origins(report, "DeviceClass"), _origins(report, "ResourceClaim")
    if node.state is State.FITS and any(name.partition("/")[2] in claims for name in node.allocations):
        return replace(node, text="it has all the devices")
    if not node.short or node.reasons is None:
        return node
    cause, own = node.cause, [each for each in node.short if each.device_class not in classes]
    for request in node.short:
        cause = cause.replace(shortfall(request), _shortfall(request, class_title(report, request.device_class), node))
    # A selector is worth showing if the user wrote it, and it is the reason.
    rejected = {each.request for each in own if not _of_class(each) or Check.REQUEST_SELECTOR in each.causes}
    remedies = (_remedy(each, generated=bool(claims)) for each in node.reasons.remedies)
    return replace(
        node,
        cause=re.sub("^no device matches the selector of the (request|class): ", "", cause),
        rejections=[each for each in node.rejections if each.request in rejected],
        details=[line for request in own for line in _near_misses(request, node, devices)],
        reasons=replace(node.reasons, remedies=list(filter(None, remedies))),
    )


def _of_class(request: RequestReasons) -> Mapping[Check, int]:
    """Count the devices of the request's class that do not fit, by reason."""
    return {check: number for check, number in request.causes.items() if check is not Check.CLASS_SELECTOR}


def _shortfall(request: RequestReasons, title: str, node: NodeReport) -> str:
    counts = _of_class(request)
    if request.error or request.wanted is None or not (request.tally or request.fits):
        return shortfall(request).replace(f"class {request.device_class}", title)
    if not counts and not request.fits:
        return f"{title} has no device there"
    words = dict(_WORDS)
    tainted = [each.device for each in request.devices if not each.foreign and Check.TAINT in _checks(each)]
    if tainted and all(each in node.unhealthy for each in tainted):
        why = "; ".join(dict.fromkeys(filter(None, (node.unhealthy[each] for each in tainted))))
        words[Check.TAINT] = f"unhealthy ({why})" if why else "unhealthy"
    ordered = sorted(counts.items(), key=lambda item: (-item[1], item[0].value))
    tally = ", ".join(f"{number} {words.get(check, check.value)}" for check, number in ordered)
    has = f"which has {sum(counts.values()) + request.fits} there{tally and f': {tally}'}"
    return f"request {request.request} wants {count(request.wanted, 'device')} of {title}, {has}"


def _checks(device: DeviceReasons) -> set[Check]:
    return {each.check for each in device.findings}


def _near_misses(request: RequestReasons, node: NodeReport, devices: int) -> Iterator[str]:
    near = (each for each in request.devices if each.findings and not each.foreign)
    for device in [each for each in near if Check.REQUEST_SELECTOR not in _checks(each)][:devices]:
        texts = [" ".join(each.text.split()) for each in device.ranked]
        if device.device in node.unhealthy:
            health, why = f"taint {device.device[0]}/unhealthy=", node.unhealthy[device.device]
            texts = [f"unhealthy{why and f': {why}'}" if each.startswith(health) else each for each in texts]
        yield f"{device.device[2]}: {'; '.join(texts)}"


def _remedy(remedy: Remedy, *, generated: bool) -> Remedy | None:
    """Nobody can change a generated claim, and the claims of the other pods are generated too."""
    if not generated or remedy.kind == "repair":
        return remedy
    if remedy.kind == "tolerate":
        return replace(remedy, text=f"remove taint {remedy.data['toleration'].get('key')} from the device")
    if remedy.kind != "release":
        return None
    return replace(remedy, text=re.sub(r"^stop what uses claim \S+:", "stop the pod that has it:", remedy.text))
