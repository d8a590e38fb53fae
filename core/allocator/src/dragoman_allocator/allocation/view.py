"""Find a node's candidate devices for a request: those that match it, regardless of which other devices are chosen.

A ``NodeView`` holds the node's pools. For each kind of request it caches a ``Selection``, which examines devices only
as far as the search for an allocation gets.

``Wanted`` describes a request. Its ``chain`` has the CEL selectors of class and request, and its ``demand`` the
capacity that it asks for. A ``Check`` names the reason for which a device is rejected. ``wanted.report`` passes that
reason to an optional *observer*, which collects explanations.
"""

from dragoman_allocator.allocation.capacity import Amounts, Demand
from dragoman_allocator.allocation.checks import Check
from dragoman_allocator.allocation.devices import DeviceRecord
from dragoman_allocator.allocation.pools import Condition, Pool, device_reaches
from dragoman_allocator.allocation.selectors import Chain, SelectorFailed
from dragoman_allocator.allocation.wanted import Wanted
from dragoman_allocator.errors import AllocationFailed, InvalidInput
from dragoman_allocator.objects import Node
from dragoman_allocator.phrases import Phrase

type Member = tuple[DeviceRecord, Pool, Amounts | None]
"""A candidate: a device, its pool, and what the request takes of it (None if the device is not yet examined)."""


class NodeView:
    """Pools and devices of one node, kept from one search to the next."""

    def __init__(self, node: Node, pools: list[Pool]) -> None:
        self.node = node
        self.pools = pools
        self.candidates = [(device, pool) for pool in pools for device in pool.devices]
        self.has_invalid_pool = any(pool.condition is Condition.INVALID for pool in pools)
        self._reached: dict[DeviceRecord, bool] = {}
        self._selections: dict[tuple[Chain, Demand], Selection] = {}

    def selection(self, wanted: Wanted, *, fresh: bool = False) -> Selection:
        """Return the candidates for a request, cached by its selectors and capacity.

        ``fresh`` discards the cached ones, so that devices are examined again and an observer sees their rejections.
        """
        key = (wanted.chain, wanted.demand)
        selection = None if fresh else self._selections.get(key)
        if selection is None:
            selection = self._selections[key] = Selection(self)
        return selection

    def examine(self, wanted: Wanted, device: DeviceRecord) -> Amounts | Check:
        """Run the checks that do not depend on other devices: selectors, node selection and the requested capacity.

        Return what the request would take of the device, or the check that failed.

        Raises ``AllocationFailed``.
        """
        if device.unbindable:  # it has binding conditions, but that feature is off
            return Check.BINDING_CONDITIONS

        try:
            rejection = wanted.chain.first_false(device)
        except SelectorFailed as problem:
            if problem.of_class:
                raise AllocationFailed(problem.text, part=f"class {wanted.class_name}") from problem
            raise AllocationFailed(problem.text, wanted.claim_name) from problem
        if rejection is not None:
            by_class_selector, _ = rejection
            return Check.CLASS_SELECTOR if by_class_selector else Check.REQUEST_SELECTOR

        # A device whose slice has ``perDeviceNodeSelection`` selects its nodes itself.
        if device.per_device and not self._reaches(device):
            return Check.NODE
        return self._amounts(wanted, device)

    def _reaches(self, device: DeviceRecord) -> bool:
        if device not in self._reached:
            try:
                self._reached[device] = device_reaches(device, self.node)
            except InvalidInput as problem:
                raise AllocationFailed(str(problem)) from problem
        return self._reached[device]

    def _amounts(self, wanted: Wanted, device: DeviceRecord) -> Amounts | Check:
        try:
            amounts = wanted.demand.on(device)
        except InvalidInput as problem:
            name = device.spec.name if wanted.takes_all else device.path
            text = Phrase("checking capacity for device ", name, f": {problem}")
            raise AllocationFailed(text, *wanted.where) from problem
        return Check.CAPACITY_UNFIT if amounts is None else amounts


class Selection:
    """The devices of a node that pass ``NodeView.examine``, in search order, computed lazily.

    A device in use is added unexamined. The scheduler skips such a device before it evaluates selectors, so a selector
    that fails on it must not abort the allocation.
    """

    __slots__ = ("_scanned", "_view", "members")

    def __init__(self, view: NodeView) -> None:
        self._view = view
        self._scanned = 0
        self.members: list[Member | None] = []
        """The candidates found so far. One that fails a later examination is replaced by None."""

    def extend(self, wanted: Wanted) -> bool:
        """Append the next candidate, or return False if the node has no more. Raises ``AllocationFailed``."""
        candidates = self._view.candidates
        while self._scanned < len(candidates):
            device, pool = candidates[self._scanned]
            amounts = None
            if not wanted.blocked(device.use):
                verdict = self._view.examine(wanted, device)
                if isinstance(verdict, Check):
                    wanted.report(device.id, verdict)
                    self._scanned += 1
                    continue
                amounts = verdict

            self._scanned += 1
            self.members.append((device, pool, amounts))
            return True
        return False

    def settle(self, position: int, wanted: Wanted) -> Amounts | None:
        """Examine a candidate that was in use earlier. Return None if it fails. Raises ``AllocationFailed``."""
        member = self.members[position]
        assert member is not None
        device, pool, _ = member
        verdict = self._view.examine(wanted, device)
        if isinstance(verdict, Check):
            wanted.report(device.id, verdict)
            self.members[position] = None
            return None
        self.members[position] = (device, pool, verdict)
        return verdict
