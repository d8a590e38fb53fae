"""Track who uses each device: as a whole, or as shares that consume capacity.

A *stored result* is a device's entry in the ``status.allocation`` that a claim already has. An *attempt* is a search
for new allocations, which takes and returns devices as it goes. The two kinds of use are counted separately. Amounts
are integers in units of 1n, a billionth.
"""

from collections.abc import Iterable
from typing import Protocol

from dragoman_allocator._qualified import spellings
from dragoman_allocator.allocation.checks import DeviceId
from dragoman_allocator.objects import DeviceResult
from dragoman_allocator.quantity import parse


class Watcher(Protocol):
    """An object to notify when stored results begin or cease to use a device."""

    def settle(self, sign: int) -> None:
        """Record that the device was allocated (1) or released (-1)."""


class DeviceUse:
    """The use of one device, by stored results and by the running attempt. Amounts are in units of 1n."""

    __slots__ = (
        "admin_marks",
        "attempt_consumed",
        "attempt_shares",
        "consumed",
        "held",
        "marks",
        "recorded",
        "shares",
        "watchers",
    )

    def __init__(self) -> None:
        self.held = 0
        """The number of stored results that hold the whole device."""
        self.shares: dict[str, int] = {}
        """The number of stored results per share ID."""
        self.recorded = 0
        """The number of stored results that record a consumed capacity."""
        self.consumed: dict[str, int] = {}
        """What stored results consume, by capacity."""

        self.marks: list[int] = []
        """The indexes of the attempt's claims that took the whole device."""
        self.admin_marks: list[int] = []
        """The indexes of the attempt's claims that took it for admin access, from Kubernetes 1.38 on.

        Such a mark keeps only the same claim from taking the device again.
        """
        self.attempt_shares = 0
        """The number of shares that the attempt has taken."""
        self.attempt_consumed: dict[str, int] = {}
        """What the attempt's shares consume, by capacity."""

        self.watchers: list[Watcher] = []
        """Notified whenever ``allocated`` changes."""

    @property
    def shared(self) -> bool:
        """Return whether a stored result shares the device."""
        return bool(self.recorded or self.shares)

    @property
    def allocated(self) -> bool:
        """Return whether a stored result uses the device, as a whole or by a share."""
        return bool(self.held or self.recorded or self.shares)

    def share(self, amounts: Iterable[tuple[str, int]], sign: int) -> None:
        """Let the running attempt take (1) or return (-1) a share."""
        self.attempt_shares += sign
        consumed = self.attempt_consumed
        for name, amount in amounts:
            consumed[name] = consumed.get(name, 0) + sign * amount
        if not self.attempt_shares:
            consumed.clear()


class AllocatedState:
    """The ``DeviceUse`` of every device, kept up to date as stored results are added and removed."""

    def __init__(self, *, capacity: bool, full_names: bool = False) -> None:
        """Start with no device in use.

        ``capacity`` says whether the feature DRAConsumableCapacity is on. Without it, a share holds the whole device.
        With ``full_names``, as in Kubernetes 1.38, ``links`` and ``DRIVER/links`` count as the same capacity.
        """
        self._full_names = full_names
        self._capacity = capacity
        self._uses: dict[DeviceId, DeviceUse] = {}

    def of(self, device: DeviceId) -> DeviceUse:
        """Return the use of a device, which need not be in any slice."""
        use = self._uses.get(device)
        if use is None:
            use = self._uses[device] = DeviceUse()
        return use

    def add(self, results: Iterable[DeviceResult]) -> None:
        """Count stored results; admin access uses nothing. Raises ``InvalidInput`` for an invalid quantity."""
        self._apply(results, 1)

    def remove(self, results: Iterable[DeviceResult]) -> None:
        """Take back results that were added. Raises ``InvalidInput`` for an invalid quantity."""
        self._apply(results, -1)

    def _apply(self, results: Iterable[DeviceResult], sign: int) -> None:
        """Add (``sign`` 1) or remove (-1) stored results, and notify the watchers of devices that change state."""
        for result in results:
            if result.admin_access:
                continue
            use = self.of((result.driver, result.pool, result.device))
            was_allocated = use.allocated
            if self._capacity and result.share_id is not None:
                _count_share(use, result.share_id, sign)
                _count_capacity(use, result, sign, full_names=self._full_names)
            else:
                use.held += sign

            if use.allocated is not was_allocated:
                for watcher in use.watchers:
                    watcher.settle(sign)


def _count_share(use: DeviceUse, share: str, sign: int) -> None:
    count = use.shares.get(share, 0) + sign
    if count:
        use.shares[share] = count
    else:
        use.shares.pop(share, None)


def _count_capacity(use: DeviceUse, result: DeviceResult, sign: int, *, full_names: bool) -> None:
    if result.consumed_capacity is None:
        return
    use.recorded += sign
    amounts = result.consumed_capacity
    # From the key under which a capacity is counted to its name as the result spells it.
    names_by_key = spellings(amounts, result.driver) if full_names else {name: name for name in amounts}
    for key, name in names_by_key.items():
        use.consumed[key] = use.consumed.get(key, 0) + sign * parse(amounts[name]).nanos
    if not use.recorded:
        use.consumed.clear()
