"""The plans that are built from claims, and on which the search for devices works.

A ``ClaimPlan`` has one ``RequestPlan`` per request. That has one ``Target``, or one per subrequest if the request has
alternatives (``firstAvailable``).
"""

from collections.abc import Callable
from dataclasses import dataclass, field

from dragoman_allocator.allocation.attributes import Value
from dragoman_allocator.allocation.capacity import Amounts
from dragoman_allocator.allocation.constraints import Constraint
from dragoman_allocator.allocation.devices import DeviceRecord
from dragoman_allocator.allocation.pools import Pool
from dragoman_allocator.allocation.view import Selection
from dragoman_allocator.allocation.wanted import Wanted
from dragoman_allocator.objects import ResourceClaim

type AttributeLookup = Callable[[DeviceRecord], Value | None]
"""A function that returns a device's value for a constraint, or None if it has none. May raise ``AllocationFailed``."""


@dataclass(slots=True, eq=False, kw_only=True)
class Target(Wanted):
    """A request or subrequest as the search sees it.

    The base class ``Wanted`` has what the request requires of each single device, such as selectors and capacity. This
    class adds the number of devices, the candidates and the constraints between devices.
    """

    needed: int = 0
    """The number of devices to allocate."""
    all_devices: list[tuple[DeviceRecord, Pool, Amounts]] = field(default_factory=list)
    """For ``allocationMode: All``, every matching device, with its pool and the capacity that would be taken of it."""
    constraints: list[tuple[Constraint, AttributeLookup]] = field(default_factory=list)
    """The constraints that apply, each with the function that looks up its attribute."""
    selection: Selection | None = None
    """For ``allocationMode: ExactCount``, the candidate devices."""


@dataclass(slots=True)
class RequestPlan:
    """The plan for one request of a claim."""

    targets: list[Target]
    """The subrequests in order of preference, or else only the request itself."""
    prioritized: bool
    """Whether the request has subrequests."""


@dataclass(slots=True)
class ClaimPlan:
    """The plan for one claim."""

    claim: ResourceClaim
    requests: list[RequestPlan]


def claim_name(claim: ResourceClaim) -> str:
    """Return the name as errors have it: ``namespace/name``."""
    namespace, name = claim.metadata.namespace, claim.metadata.name
    return f"{namespace}/{name}" if namespace else name
