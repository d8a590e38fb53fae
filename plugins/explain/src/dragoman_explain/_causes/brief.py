"""Turns a report into its brief form, which the text output shows unless ``--details`` is given.

The main cause comes first, and the details that it explains are dropped. An object that a plugin has generated, such as
the class for a Multus network, is called by its *title*, which names what the user wrote.

A report is about one *subject*: a pod, claim or template. The *nearest* node is the one on which it comes closest to
fitting. A *remedy* is a change that would make it fit there. The *guard* is a CDI device that keeps a pod's containers
from starting until its links are attached.

The allocator runs *checks* on each device for each request, such as the class's selector or the taints. A *finding* is
a check that a device fails, and a *foreign* device is one outside the request's class. A request's ``fits`` counts the
devices that pass all checks. Its ``causes`` and ``tally`` both count the other devices by check.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final

from dragoman_allocator.allocation import Check, DeviceId
from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.errors import Reason
from dragoman_allocator.phrases import Mention, Phrase, Titles, with_titles
from dragoman_allocator.reasons import DeviceReasons, Finding, Remedy, RequestReasons
from dragoman_allocator.reasons.survey import parts
from dragoman_allocator.reasons.words import count, shortfall
from dragoman_explain._causes.misspellings import Misspelling
from dragoman_explain._model.phrases import device_mention, mentions_any, of_reason
from dragoman_explain._model.report import AllocatedClaim, NodeOutcome, Report, State
from dragoman_explain._waiting import headlines
from dragoman_explain._waiting.start_failures import NodeFailure
from dragoman_hookspecs import Cause
from dragoman_kit.titles import OF_LIMIT

_WORDS: Final = {
    Check.REQUEST_SELECTOR: "rejected by the request's selector",
    Check.CAPACITY_UNFIT: "too small",
    Check.CAPACITY_USED: "full",
    Check.TAINT: "tainted",
}
"""How the brief form describes a device that fails one of these checks. Other checks keep the allocator's words."""


def class_title(report: Report, name: str) -> str:
    """Return what the user calls a class."""
    return _origins(report, "DeviceClass").get(name) or f"class {name}"


def _main_cause(report: Report) -> Cause | None:
    """Return the cause of the whole subject, or else that of the node that comes nearest to fitting."""
    if report.state not in (State.STUCK, State.UNDECIDED):
        return None
    nearest = report.nodes[0].node if report.nodes and not report.blocked else None
    return next((cause for cause in report.causes if not cause.nodes or nearest in cause.nodes), None)


def with_cause_first(report: Report) -> Report:
    """Return the report with its main cause as its text."""
    if (cause := _main_cause(report)) is None:
        return report
    start = "stuck because" if report.state is State.STUCK else "undecided, but"
    return replace(report, text=f"{start} {cause.text}", main_cause=cause)


def simplified(report: Report, devices: int) -> Report:
    """Leave out the nodes that a cause explains, generated names, and devices of other classes.

    ``devices`` is how many nearly fitting devices are shown for each request and node.
    """
    titles = _titles(report)
    notes = [with_titles(note, titles) for note in report.notes]
    if report.main_cause:
        notes = [*_other_reasons(report, titles), *notes]
    return replace(
        report,
        text=with_titles(_headline(report, titles), titles),
        notes=notes,
        allocated_claims=()
        if report.running
        else [allocated for allocated in report.allocated_claims if _is_of_interest(allocated, titles)],
        nodes=[_node(report, node, devices) for node in _unexplained_nodes(report)],
    )


def _origins(report: Report, kind: str) -> dict[str, str]:
    """Return the titles of the generated objects of one kind, by name."""
    return {origin.name: origin.text for origin in report.origins if origin.kind == kind}


def _titles(report: Report) -> Titles:
    """Return the titles of the generated objects, and of the devices of generated classes."""
    titles = {}
    for origin in report.origins:
        name = f"{report.key.namespace}/{origin.name}" if origin.kind == "ResourceClaim" else origin.name
        titles[origin.kind, name] = origin.text

    for device, device_class in _allocated_devices(report):
        if title := titles.get(("DeviceClass", device_class)):
            titles[device.kind, device.name] = f"the device of {title}"
    return titles


def _allocated_devices(report: Report) -> Iterator[tuple[Mention, str]]:
    """Yield each device with the class of its request."""
    for claim in report.claims:
        if claim.status.allocation is None:
            continue
        requests = dict(part for whole in claim.spec.devices.requests or () for part in parts(whole))
        for result in claim.status.allocation.devices.results or ():
            if request := requests.get(result.request):
                yield device_mention(result.driver, result.pool, result.device), request.device_class_name


def _headline(report: Report, titles: Titles) -> str:
    if report.is_stuck_on_nodes:
        first, total = report.nodes[0], len(report.nodes)
        where = f"all {total} nodes; on the nearest, {first.node}," if total > 1 else f"node {first.node}"
        return Phrase(f"stuck on {where} because ", _cause_on(report, first))
    if report.blocked and not report.main_cause:
        reasons = [_reason(report, reason, titles) for reason in _without_echoes(report.blocked)]
        return headlines.blocked(reasons, report.bound_to, report.nodes)
    return report.text


def _other_reasons(report: Report, titles: Titles) -> Iterator[str]:
    """Yield the reasons besides the main cause.

    A reason is skipped if it only repeats the main cause: if it quotes that, or names a generated object or a guard.
    """
    main_texts = [report.main_cause.text] if report.main_cause else []
    for reason in _without_echoes(report.blocked):
        if isinstance(reason, NodeFailure) and reason.quotes_any(main_texts):
            continue
        if not _is_guard(reason) and not mentions_any(of_reason(reason, None), titles):
            yield Phrase("also, ", _reason(report, reason, titles))


def _reason(report: Report, reason: Reason, titles: Titles) -> str:
    """Return the brief text of a reason. It names its claim, unless that claim is the subject itself."""
    if isinstance(reason, NodeFailure):
        if reason.prepare_error:
            reason = replace(reason, text=f"its devices cannot be prepared: {reason.prepare_error}")
        if ("ResourceClaim", reason.claim) in titles:
            reason = replace(reason, claim=None)  # the title of its device says more
    subject_claim = None if report.key.kind == "Pod" else claim_name(report.claims[0])
    return of_reason(reason, subject_claim)


def _without_echoes(reasons: Sequence[Reason]) -> Iterator[Reason]:
    """Yield each failure only once.

    A failure on the node shows in the claim's status, in an event, and in the CDI guard that holds back containers.
    """
    claim_messages: list[str] = []
    has_reported_cause = False
    for reason in reasons:
        if isinstance(reason, NodeFailure):
            if (has_reported_cause and _is_guard(reason)) or reason.quotes_any(claim_messages):
                continue
            has_reported_cause |= bool(reason.message) and (bool(reason.claim) or reason.reason == "DeviceNotAttached")
            if reason.claim and reason.message:
                claim_messages.append(reason.message)
        yield reason


def _is_guard(reason: Reason) -> bool:
    """Return whether the runtime misses a *guard*: the CDI device that exists only once a pod's links are attached."""
    return isinstance(reason, NodeFailure) and any("/guard=" in name for name in reason.missing_cdi_devices)


def _is_of_interest(allocated: AllocatedClaim, titles: Titles) -> bool:
    """Return whether to show an allocated claim. A generated one is shown only if it waits or its pods are evicted."""
    return ("ResourceClaim", allocated.claim) not in titles or bool(allocated.waits or allocated.causes)


def _unexplained_nodes(report: Report) -> list[NodeOutcome]:
    """Return the nodes that no cause explains.

    A main cause that names no nodes explains all of them, unless it is only a guess at a misspelling.
    """
    cause = report.main_cause
    if cause and not cause.nodes and not isinstance(cause, Misspelling):
        return []
    explained = {name for other in report.causes for name in other.nodes}
    return [node for node in report.nodes if node.node not in explained]


def _node(report: Report, node: NodeOutcome, devices: int) -> NodeOutcome:
    """Return the brief form of a node's report, without the details of generated classes and claims."""
    generated_classes = _origins(report, "DeviceClass")
    generated_claims = _origins(report, "ResourceClaim")
    allocated_claims = (name.partition("/")[2] for name in node.allocations)  # without their namespace
    if node.state is State.FITS and any(name in generated_claims for name in allocated_claims):
        return replace(node, text="it has all the devices")
    if not node.unsatisfied_requests or node.reasons is None:
        return node

    # The user's own requests are those whose class is not generated.
    own_requests = [request for request in node.unsatisfied_requests if request.device_class not in generated_classes]
    # Show the selectors of a request only if they are the reason: if the class has no device here that fails a later
    # check, or if the request's own selector rejects a device.
    rejected = {
        request.request
        for request in own_requests
        if not _of_class(request) or Check.REQUEST_SELECTOR in request.causes
    }
    remedies = (_remedy(remedy, generated=bool(generated_claims)) for remedy in node.reasons.remedies)
    return replace(
        node,
        cause=_cause_on(report, node),
        rejections=[rejection for rejection in node.rejections if rejection.request in rejected],
        details=[line for request in own_requests for line in _near_misses(request, node, devices)],
        reasons=replace(node.reasons, remedies=list(filter(None, remedies))),
    )


def _cause_on(report: Report, node: NodeOutcome) -> str:
    """Return why the subject does not fit on the node, with classes called by their titles."""
    if node.fit_failure is None:
        return node.text

    def describe(request: RequestReasons) -> str:
        title = class_title(report, request.device_class)
        # The lines about nearly fitting devices are left out for a generated class, so name the amounts here.
        if request.device_class in _origins(report, "DeviceClass"):
            amounts = _lacking_amounts(request)
            if amounts:
                return f"{title} is too low there: {amounts}"
        return _shortfall(request, title, node)

    return node.fit_failure.text(describe)


def _lacking_amounts(request: RequestReasons) -> str:
    """Describe the capacities of which a request needs several units. For a single one, "full" says it all."""
    facts = (finding.data for device in request.devices if not device.foreign for finding in device.findings)
    lacking = (fact for fact in facts if "capacity" in fact and fact["asked"] != "1")
    return ", ".join(
        f"{fact['capacity']} has {fact.get('free', fact['total'])} of the {fact['asked']} needed" for fact in lacking
    )


def _of_class(request: RequestReasons) -> Mapping[Check, int]:
    """Count the devices of the request's class that do not fit, by reason."""
    return {check: number for check, number in request.causes.items() if check is not Check.CLASS_SELECTOR}


def _shortfall(request: RequestReasons, title: str, node: NodeOutcome) -> str:
    """Describe how many devices a request wants, and why those of its class on this node do not fit."""
    counts = _of_class(request)
    subject = "its limit" if OF_LIMIT.fullmatch(request.request) else f"request {request.request}"
    # Use the standard text if there are no counts to compare. ``wanted`` is None for a request of all devices.
    has_no_device = not request.tally and not request.fits
    if request.error or request.wanted is None or has_no_device:
        return shortfall(request, title, subject)
    if not counts and not request.fits:
        return f"{title} has no device there"

    words = dict(_WORDS)
    tainted = [device.device for device in request.devices if not device.foreign and Check.TAINT in _checks(device)]
    if tainted and all(device in node.unhealthy for device in tainted):
        why = "; ".join(dict.fromkeys(filter(None, (node.unhealthy[device] for device in tainted))))
        words[Check.TAINT] = f"unhealthy ({why})" if why else "unhealthy"

    most_common_first = sorted(counts.items(), key=lambda item: (-item[1], item[0].value))
    tally = ", ".join(f"{number} {words.get(check, check.value)}" for check, number in most_common_first)
    has = f"which has {sum(counts.values()) + request.fits} there"
    if tally:
        has += f": {tally}"
    return f"{subject} wants {count(request.wanted, 'device')} of {title}, {has}"


def _checks(device: DeviceReasons) -> set[Check]:
    return {finding.check for finding in device.findings}


def _near_misses(request: RequestReasons, node: NodeOutcome, devices: int) -> Iterator[str]:
    """Yield a line for up to ``devices`` devices that pass all selectors but fail another check."""
    unfit = (candidate for candidate in request.devices if candidate.findings and not candidate.foreign)
    selected = [candidate for candidate in unfit if Check.REQUEST_SELECTOR not in _checks(candidate)]
    for device in selected[:devices]:
        texts = [_finding(finding, device.device, node) for finding in device.ranked]
        _driver, _pool, name = device.device
        yield f"{name}: {'; '.join(texts)}"


def _finding(finding: Finding, device: DeviceId, node: NodeOutcome) -> str:
    """Return the text of a check that a device fails. For its driver's health taint, say why it is unhealthy."""
    driver, _pool, _name = device
    is_health = finding.check is Check.TAINT and finding.data["taint"].get("key") == f"{driver}/unhealthy"
    if is_health and device in node.unhealthy:
        why = node.unhealthy[device]
        return f"unhealthy: {why}" if why else "unhealthy"
    return " ".join(finding.text.split())


def _remedy(remedy: Remedy, *, generated: bool) -> Remedy | None:
    """Adapt a remedy to generated claims, or return None to drop it.

    The user cannot edit a generated claim. The claims of the pods that hold the devices are generated too, so the
    remedy names those pods instead.
    """
    if not generated or remedy.kind == "repair":
        return remedy
    if remedy.kind == "tolerate":
        return replace(remedy, text=f"remove taint {remedy.data['toleration'].get('key')} from the device")
    if "users" in remedy.data:
        return replace(remedy, text=f"stop the pod that has it: {remedy.data['command']}")
    return remedy if remedy.kind == "release" else None
