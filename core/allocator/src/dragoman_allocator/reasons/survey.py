"""Check every device of a node against each request on its own, to explain why claims do not fit.

The scheduler's search skips most of these checks, because it stops as soon as it knows the outcome. A check that a
device fails is a *finding*. The fewer findings a device has, the *nearer* it is to fitting. The checks in ``UNWANTED``
mean that the request does not ask for such a device, for example a false selector. The others mean that the device is
unavailable.
"""

from collections import Counter
from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from dragoman_allocator.allocation import Allocator
from dragoman_allocator.allocation.prepare import Request
from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.errors import AllocationFailed
from dragoman_allocator.objects import ClaimDevices, ClaimSpec, DeviceRequest, ExactRequest, Node, ResourceClaim
from dragoman_allocator.reasons.checking import UNWANTED, Checking
from dragoman_allocator.reasons.facts import Facts
from dragoman_allocator.reasons.model import DeviceReasons, RequestReasons


class Survey:
    """Surveys one node's devices. ``nearest`` limits how many devices that do not fit are kept per request."""

    def __init__(self, allocator: Allocator, facts: Facts, node: Node, nearest: int | None = None) -> None:
        self._allocator = allocator
        self._facts = facts
        self._node = node
        self._nearest = nearest

    def of(self, claims: Iterable[ResourceClaim]) -> list[RequestReasons]:
        """Return the reasons for every request of the claims, or for each subrequest if it has any."""
        return [
            self._request(claim, request, name, part)
            for claim in claims
            for request in claim.spec.devices.requests or ()
            for name, part in parts(request)
        ]

    def _request(self, claim: ResourceClaim, request: DeviceRequest, name: str, part: Request) -> RequestReasons:
        """Survey one ``part`` of a request, that is, a subrequest or the request itself. ``name`` is its full name."""
        takes_all = part.allocation_mode == "All"
        devices: list[DeviceReasons] = []
        error = None
        try:
            devices.extend(self._devices(_alone(claim, request, name), part, takes_all=takes_all))
        except AllocationFailed as failure:
            error = failure.reason.phrase()

        fits = sum(not device.findings for device in devices)
        if takes_all:
            # Such a request lacks each matching device that it cannot get, or one device if none matches.
            missing = _count_unavailable(devices)
            if missing == 0 and fits == 0:
                missing = 1
        else:
            missing = max(0, part.count - fits)
        return RequestReasons(
            claim=claim_name(claim),
            request=name,
            device_class=part.device_class_name,
            wanted=None if takes_all else part.count,
            fits=fits,
            missing=missing,
            devices=self._near(devices, missing),
            # Count the rejected devices twice: by the first finding in the scheduler's order, and by the first finding
            # when those that waiting would resolve come last.
            tally=Counter(device.findings[0].check for device in devices if device.findings),
            causes=Counter(device.ranked[0].check for device in devices if device.findings),
            error=error,
        )

    def _near(self, devices: Iterable[DeviceReasons], missing: int) -> list[DeviceReasons]:
        """Sort the devices by nearness. Keep all that fit, and ``nearest`` or ``missing`` others, whichever is more."""
        near = sorted(devices, key=_nearness)
        if self._nearest is None:
            return near
        others = [device for device in near if device.findings]
        return [*(device for device in near if not device.findings), *others[: max(self._nearest, missing)]]

    def _devices(self, claim: ResourceClaim, request: Request, *, takes_all: bool) -> Iterator[DeviceReasons]:
        """Yield the findings of each of the node's devices. ``claim`` has only the one request."""
        view, plans = self._allocator.plan([claim], self._node)
        (target,) = plans[0].requests[0].targets
        checking = Checking(self._facts, self._allocator.library, view, target, takes_all=takes_all)
        for device, pool in view.candidates:
            yield DeviceReasons(device=device.id, findings=checking.findings(device, pool, request))


def parts(request: DeviceRequest) -> list[tuple[str, Request]]:
    """Return the subrequests as ``request/subrequest``, or the request itself where it has none."""
    if request.first_available:
        return [(f"{request.name}/{sub.name}", sub) for sub in request.first_available]
    return [(request.name, request.exactly or ExactRequest())]


def _alone(claim: ResourceClaim, request: DeviceRequest, name: str) -> ResourceClaim:
    """Return the claim reduced to the request or subrequest ``name``, asking for one device."""
    one_device = {"allocation_mode": "ExactCount", "count": 1}
    if request.first_available:
        subrequests = [sub for sub in request.first_available if f"{request.name}/{sub.name}" == name]
        request = replace(request, first_available=[replace(subrequests[0], **one_device)])
    else:
        request = replace(request, exactly=replace(request.exactly or ExactRequest(), **one_device))

    # Keep all constraints, so that errors name each by its original index. Those of other requests have no effect.
    devices = ClaimDevices(requests=[request], constraints=claim.spec.devices.constraints)
    return replace(claim, spec=ClaimSpec(devices=devices))


def _count_unavailable(devices: Iterable[DeviceReasons]) -> int:
    """Count the devices that match a request for all devices but cannot be allocated."""
    return sum(bool(device.findings) and device.findings[0].check not in UNWANTED for device in devices)


def _nearness(device: DeviceReasons) -> tuple[bool, int, bool, tuple[str, str, str]]:
    """Return a sort key: devices of the request's class first, then those with the fewest failed checks.

    Among equals, a device that is only unavailable comes before one that the request does not ask for.
    """
    unwanted = any(finding.check in UNWANTED for finding in device.findings)
    outside_class = device.foreign
    return outside_class, len(device.findings), unwanted, device.device
