"""Track how much is left of a pool's shared counters (KEP-4815).

Devices that overlap, such as the partitions of one card, draw from the same counters. ``CounterLedger``, which is not
related to the agent's ledger, subtracts both the devices that are already allocated and those that the running search
has taken. Amounts are integers in units of 1n, a billionth.
"""

from collections.abc import Iterable, Mapping

from dragoman_allocator.allocation.devices import DeviceRecord
from dragoman_allocator.objects import CounterSet
from dragoman_allocator.quantity import parse

type Charge = tuple[tuple[int, int], ...]
"""What a device consumes: pairs of a counter's index and an amount in units of 1n."""


class CounterLedger:
    """Amounts left of all counters of a pool, in units of 1n.

    A device fits only while no counter of the pool is below zero, whether it uses that counter or not.
    """

    __slots__ = ("_left", "_overdrawn", "charges")

    def __init__(self, sets: Mapping[str, CounterSet], devices: Iterable[DeviceRecord]) -> None:
        """Every counter that a device names must exist in ``sets``. Raises ``InvalidInput`` for an invalid quantity."""
        index: dict[tuple[str, str], int] = {}
        self._left: list[int] = []
        for set_name, counter_set in sets.items():
            for counter_name, counter in (counter_set.counters or {}).items():
                index[set_name, counter_name] = len(self._left)
                self._left.append(parse(counter.value).nanos)
        self._overdrawn = sum(left < 0 for left in self._left)
        """How many counters are below zero."""

        self.charges: dict[DeviceRecord, Charge] = {}
        for device in devices:
            if device.consumes:
                self.charges[device] = tuple(
                    (index[set_name, counter_name], amount) for set_name, counter_name, amount in device.consumption()
                )
                device.ledgers.append(self)  # so that the device calls ``settle`` when it is allocated or released
                if device.use.allocated:
                    self._add(self.charges[device], sign=-1)

    def settle(self, device: DeviceRecord, sign: int) -> None:
        """Record that a claim's allocation began (``sign`` 1) or ceased (-1) to use the device."""
        self._add(self.charges[device], -sign)

    def take(self, device: DeviceRecord) -> bool:
        """Subtract the device's charge. If a counter would be below zero, return False and change nothing."""
        charge = self.charges[device]
        self._add(charge, sign=-1)
        if self._overdrawn:
            self._add(charge, sign=1)
            return False
        return True

    def give(self, device: DeviceRecord) -> None:
        """Undo ``take``."""
        self._add(self.charges[device], sign=1)

    def _add(self, charge: Charge, sign: int) -> None:
        left = self._left
        for index, amount in charge:
            before = left[index]
            after = left[index] = before + sign * amount
            if after < 0 and before >= 0:
                self._overdrawn += 1
            elif before < 0 and after >= 0:
                self._overdrawn -= 1
