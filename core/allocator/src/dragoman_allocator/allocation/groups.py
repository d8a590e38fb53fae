"""Check the compatibility groups of devices that consume from the same counter set (KEP-5963).

Devices that overlap, such as the partitions of one card, draw from a shared *counter set*. With the feature
DRADeviceCompatibilityGroups, such devices can be allocated at the same time only if they all have a group in common, or
if none of them declares any. The search calls ``take`` for each device that it tries, and ``give`` to undo that.
"""

from collections.abc import Sequence

from dragoman_allocator.allocation.devices import DeviceRecord

type Members = frozenset[str] | None
"""What the devices on a counter set have in common; None if they declare no groups at all."""

type Saved = list[tuple[str, Members, bool]]
"""How to undo ``take``: each counter set's name, its previous groups, and whether it had an entry."""


class GroupLedger:
    """The groups that the devices in use have in common, per counter set of a pool. An unused set has no entry."""

    __slots__ = ("_common", "_devices", "_stale")

    def __init__(self, devices: Sequence[DeviceRecord]) -> None:
        self._devices = [device for device in devices if device.consumes]
        self._common: dict[str, Members] = {}
        self._stale = True
        """Whether ``_common`` must be recomputed, because the existing allocations have changed."""
        for device in self._devices:
            device.ledgers.append(self)  # so that the device calls ``settle``

    def settle(self, device: DeviceRecord, sign: int) -> None:
        """Note that a device was allocated or released. ``take`` then recomputes the common groups from scratch."""
        self._stale = True

    def take(self, device: DeviceRecord) -> Saved | None:
        """Add the device to its counter sets. Return the state for ``give``, or None if it is incompatible."""
        if self._stale:
            self._read_stored()

        saved: Saved = []
        for consumption in device.spec.consumes_counters or ():
            groups = frozenset(consumption.compatibility_groups or ()) or None
            name = consumption.counter_set
            present = name in self._common
            common = self._common.get(name)
            if present and not _admits(common, groups):
                self.give(saved)
                return None
            saved.append((name, common, present))
            self._common[name] = _joined(common, groups) if present else groups
        return saved

    def give(self, saved: Saved) -> None:
        """Restore the state before ``take``."""
        for name, common, present in reversed(saved):
            if present:
                self._common[name] = common
            else:
                del self._common[name]

    def _read_stored(self) -> None:
        """Recompute the common groups from the devices that are allocated."""
        self._stale = False
        self._common.clear()
        for device in self._devices:
            if device.use.allocated:
                for consumption in device.spec.consumes_counters or ():
                    groups = frozenset(consumption.compatibility_groups or ()) or None
                    name = consumption.counter_set
                    self._common[name] = _joined(self._common[name], groups) if name in self._common else groups


def _admits(common: Members, groups: Members) -> bool:
    """Return whether a device with ``groups`` may join devices that have ``common`` in common."""
    if common is None or groups is None:
        return common is None and groups is None
    return not common.isdisjoint(groups)


def _joined(common: Members, groups: Members) -> Members:
    # Existing allocations may break the rule, by mixing devices with and without groups. The earlier state then stays.
    if common is None or groups is None:
        return common
    return common & groups
