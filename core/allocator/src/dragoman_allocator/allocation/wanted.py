"""The requirements that a request or subrequest has for each single device.

They decide which devices are candidates for the request. The subclass ``Target`` adds what only the search for an
allocation needs, such as the number of devices.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from dragoman_allocator.allocation.capacity import Demand
from dragoman_allocator.allocation.checks import Check, DeviceId, Observer
from dragoman_allocator.allocation.selectors import Chain
from dragoman_allocator.allocation.use import DeviceUse
from dragoman_allocator.objects import DeviceClass, DeviceToleration


@dataclass(slots=True, eq=False, kw_only=True)
class Wanted:
    """A request or subrequest, with what it requires of each device."""

    claim: int
    """The claim's index among the claims that are allocated together."""
    request: int
    """The request's index in the claim."""
    claim_name: str
    name: str
    """The full name: ``request`` or ``request/subrequest``."""
    of_request: str
    """The first part of the full name: the name of the request."""
    label: str
    """The last part of the full name, which errors use."""
    device_class: DeviceClass
    chain: Chain
    """The selectors of the class and of the request."""
    demand: Demand
    """The requested capacity."""
    tolerations: Sequence[DeviceToleration]
    admin: bool
    """Whether the request is for admin access."""
    takes_all: bool
    """Whether ``allocationMode`` is ``All``."""
    derived: dict[str, str]
    """The CEL expressions of derived attributes, by the attribute's name."""
    observer: Observer | None
    """A callback that is told why each device was rejected."""
    passive: bool = False
    """Whether the request is for admin access in Kubernetes 1.38 or later.

    There, admin access takes no capacity or counters, and does not block other claims.
    """

    @property
    def class_name(self) -> str:
        """Name of the device class."""
        return self.device_class.metadata.name

    @property
    def names(self) -> tuple[str, str]:
        """The names by which constraints and configuration can refer to it: its full name, and the request's."""
        return self.name, self.of_request

    @property
    def where(self) -> tuple[str, str]:
        """The claim and the part of it that errors are about."""
        return self.claim_name, f"request {self.label}"

    def blocked(self, use: DeviceUse) -> bool:
        """Return whether the device is already taken. For admin access, only this claim's own use counts."""
        # ``held`` counts existing allocations. ``marks`` has the indexes of the claims for which the running search has
        # taken the device, and ``admin_marks`` has those of passive requests.
        if self.claim in use.admin_marks:
            return True
        if self.admin:
            return self.claim in use.marks
        return bool(use.held or use.marks)

    def report(self, device: DeviceId, check: Check) -> None:
        """Report a rejected device to the observer, if there is one."""
        if self.observer is not None:
            self.observer(self.claim, self.name, device, check)
