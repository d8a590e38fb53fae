"""Say in English why claims do not fit on a node. No sentence ends with a full stop, so that they can be joined.

A *finding* is a check that a device fails for a request. The *nearest* device is the rejected one that comes closest to
fitting. A *tally* counts the rejected devices per check. An error with ``everywhere`` set, such as a broken selector,
aborts scheduling on all nodes; it is then the whole explanation.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence

from dragoman_allocator.allocation import Check, DeviceId
from dragoman_allocator.allocation.rules import RESULTS_LIMIT
from dragoman_allocator.phrases import Phrase, claim_name_mention, joined
from dragoman_allocator.reasons.checking import UNWANTED
from dragoman_allocator.reasons.model import (
    ConstraintName,
    NodeReasons,
    RequestName,
    RequestReasons,
)

_SHOWN = 3
"""How many findings or device names a sentence lists."""


def summary(reasons: NodeReasons) -> str:
    """Summarise the outcome on the node in one sentence. If a request lacks devices, name its nearest device."""
    text = gist(reasons)
    lacking = next((request for request in reasons.requests if request.missing), None)
    if reasons.everywhere or lacking is None:
        return text
    nearest_device = nearest(lacking)
    return Phrase(text, f"; nearest: {nearest_device}") if nearest_device else text


def gist(reasons: NodeReasons, describe: Callable[[RequestReasons], str] | None = None) -> str:
    """Return the summary without the nearest device. ``describe`` words the clause for a request that lacks devices."""
    if reasons.results is not None:
        return "the claims fit"
    if reasons.error is not None and reasons.everywhere:
        parts = [reasons.error]
    else:
        parts = _parts(reasons, describe or shortfall)
    if reasons.undecided:
        parts.append(f"the search was given up after {reasons.steps} steps")
    return joined("; ", parts) or "the claims do not fit"


def _parts(reasons: NodeReasons, describe: Callable[[RequestReasons], str]) -> list[str]:
    """Return the clauses about the requests, then those about unusable pools.

    A ``conflict`` is a minimal set of requests and constraints that does not fit. It has ``shortfalls`` if it is only
    that one request lacks devices.
    """
    if reasons.conflict is None:
        parts = [describe(request) for request in reasons.requests if request.missing or request.error]
    elif reasons.conflict.shortfalls:
        parts = [describe(request) for request in reasons.conflict.shortfalls]
    else:
        parts = [reasons.conflict.text]
    return [*parts, *(fault.text for fault in reasons.pools)]


def shortfall(request: RequestReasons, title: str = "", subject: str = "") -> str:
    """Say how many devices a request lacks, and what is wrong with the others.

    ``title`` replaces "class NAME", and ``subject`` replaces "request NAME".
    """
    if request.error is not None:
        return request.error
    wanted = "all devices" if request.wanted is None else count(request.wanted, "device")
    lacks = _lacks_some_of_all(request) if request.wanted is None else _lacks_some(request)
    title = title or f"class {request.device_class}"
    subject = subject or f"request {request.request}"
    return f"{subject} wants {wanted} of {title}, {lacks}"


def _lacks_some_of_all(request: RequestReasons) -> str:
    """Say why a request for all matching devices (``allocationMode: All``) fails."""
    # A device that fails an ``UNWANTED`` check does not match the request, so the request does not need it.
    in_the_way = {check: number for check, number in request.tally.items() if check not in UNWANTED}
    if in_the_way:
        return f"{request.missing} of them cannot be had: {tallied(in_the_way)}"
    if request.tally:
        return f"none of {sum(request.tally.values())} matches: {tallied(request.tally)}"
    return "there are none"


def _lacks_some(request: RequestReasons) -> str:
    """Say why a request for a number of devices fails."""
    offered = sum(request.tally.values()) + request.fits
    if not offered:
        return "the node offers no devices at all"
    fits = f"{request.fits or 'none'} of {offered} {'fit' if request.fits > 1 else 'fits'}"
    # ``causes`` counts each device under a lasting reason if it has one; ``tally`` under the first check that it fails.
    return f"{fits}: {tallied(request.causes or request.tally)}" if request.tally else fits


def tallied(tally: Mapping[Check, int]) -> str:
    """List the number of devices per failed check, the most frequent first, such as ``3 in use, 1 taint``."""
    ordered = sorted(tally.items(), key=lambda item: (-item[1], item[0].value))
    return ", ".join(f"{number} {check.value}" for check, number in ordered)


def nearest(request: RequestReasons) -> str:
    """Name the rejected device that comes nearest to fitting, with its findings. Return "" if there is none."""
    first = next((device for device in request.devices if device.findings), None)
    if first is None:
        return ""
    _, _, name = first.device
    # ``ranked`` starts with the findings that waiting will not resolve.
    return f"{name}: {', and '.join(finding.text for finding in first.ranked[:_SHOWN])}"


def unsatisfied(requests: Sequence[RequestName], constraints: Sequence[ConstraintName]) -> str:
    """Describe constraints that make requests unsatisfiable."""
    broken = listed([_constraint(constraint) for constraint in constraints])
    return Phrase("no choice of devices for ", _named(requests), f" satisfies {broken}")


def over_limit(requests: Sequence[RequestName], least: int) -> str:
    """Describe a claim that exceeds the limit on devices."""
    verb = "take" if len(requests) > 1 else "takes"
    too_many = f"at least {least} devices, more than the {RESULTS_LIMIT} that a claim can hold"
    return Phrase(_named(requests), f" {verb} {too_many}")


def scarce(requests: Sequence[RequestName], wanted: int, fitting: Collection[DeviceId]) -> str:
    """Describe requests that together need more devices than match them."""
    only = f"only {len(fitting)} fit: {_devices(fitting)}"
    return Phrase(_named(requests), f" want {count(wanted, 'device')} together, {only}")


def clash(requests: Sequence[RequestName], refused: Mapping[Check, int]) -> str:
    """Describe requests that fit separately but not together, and why devices were rejected."""
    why = f": {tallied(refused)}" if refused else ""
    if len(requests) == 1:
        return Phrase("the devices of ", _named(requests), f" cannot be had together, though they fit one by one{why}")
    return Phrase(_named(requests), f" cannot be had together, though devices fit one by one{why}")


def count(number: int, what: str) -> str:
    """Return a number with its noun."""
    return f"{number} {what}" if number == 1 else f"{number} {what}s"


def listed(names: Sequence[str]) -> str:
    """Join names as a sentence does."""
    return joined(" and ", filter(None, (joined(", ", names[:-1]), names[-1])))


def _devices(devices: Iterable[DeviceId]) -> str:
    names = sorted(name for _driver, _pool, name in devices)
    return ", ".join(names[:_SHOWN]) + (f" and {len(names) - _SHOWN} more" if len(names) > _SHOWN else "")


def _named(requests: Sequence[RequestName]) -> str:
    noun = "requests" if len(requests) > 1 else "request"
    return Phrase(f"{noun} ", listed([_short(request, requests) for request in requests]))


def _short(request: RequestName, beside: Sequence[RequestName]) -> str:
    """Name a request, with its claim only if the requests in ``beside`` belong to several."""
    several_claims = len({other.claim for other in beside}) > 1
    with_claim = Phrase(f"{request.request} of claim ", claim_name_mention(request.claim))
    return with_claim if several_claims else request.request


def _constraint(constraint: ConstraintName) -> str:
    values = "; ".join(f"{name} has {', '.join(texts) or 'none'}" for name, texts in constraint.values.items())
    text = f"constraint #{constraint.index}, {constraint.kind} {constraint.attribute}"
    return f"{text} ({values})" if values else text
