"""List every check that one device fails for one request, each as a ``Finding`` with a sentence and data.

The search in ``allocation`` stops at a device's first failed check. This module repeats those checks without stopping,
and adds the details: which selector is false, who holds the device, which counter is short.

Some errors, such as a selector that cannot be evaluated, abort the scheduler's whole attempt. The scheduler never meets
such an error in a check that comes after a failed one, so this module ignores it there too.

- The *target* is the request or subrequest as the search sees it. With ``takes_all``, it has ``allocationMode: All``. A
  ``passive`` target asks for admin access in Kubernetes 1.38 or later, and takes no capacity or counters.
- ``Facts`` looks up details in the cluster, such as a device's *holders*, the claims to which it is allocated. Its
  ``rules`` are the switches that follow from the cluster's release and feature gates. ``rules.fixed`` means 1.37 or
  later.
- A *capacity*, such as bandwidth, belongs to one shared device, and each claim on that device takes a part of it.
- *Counters* are amounts of a pool from which overlapping devices draw, such as the partitions of one card.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from dragoman_allocator._qualified import look_up
from dragoman_allocator.allocation import Check
from dragoman_allocator.allocation.capacity import Amounts
from dragoman_allocator.allocation.devices import DeviceRecord
from dragoman_allocator.allocation.pools import Pool, device_reaches
from dragoman_allocator.allocation.prepare import Library, Request
from dragoman_allocator.allocation.rules import Implementation
from dragoman_allocator.allocation.selectors import SelectorFailed
from dragoman_allocator.allocation.target import Target
from dragoman_allocator.allocation.view import NodeView
from dragoman_allocator.decode import to_json
from dragoman_allocator.errors import AllocationFailed, InvalidInput
from dragoman_allocator.objects import DeviceSelector
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.pool_status import Holder
from dragoman_allocator.quantity import parse
from dragoman_allocator.reasons.facts import Facts
from dragoman_allocator.reasons.model import Finding

UNWANTED: Final = frozenset(
    {Check.BINDING_CONDITIONS, Check.CLASS_SELECTOR, Check.REQUEST_SELECTOR, Check.NODE, Check.CAPACITY_UNFIT}
)
"""The checks that a device fails because it is not what the request asks for, whether the device is free or not."""

_NODE_OPERATIONS: Final = "DRAOptionalNodeOperations"
_NAMED_HOLDERS: Final = 3
"""How many holders a sentence names."""
_ORDER: Final = {check: rank for rank, check in enumerate(Check)}
"""The position of each check in the scheduler's order."""
# A request for all devices checks whether a device matches before whether it is in use, and its free capacity last.
# The 0.5 places ``IN_USE`` directly after ``CAPACITY_UNFIT``.
_ORDER_OF_ALL: Final = _ORDER | {Check.IN_USE: _ORDER[Check.CAPACITY_UNFIT] + 0.5, Check.CAPACITY_USED: len(_ORDER)}


class Checking:
    """Checks devices of a node for one request on its own, as if no other request had taken a device yet."""

    def __init__(self, facts: Facts, library: Library, view: NodeView, target: Target, *, takes_all: bool) -> None:
        self._facts = facts
        self._library = library
        self._view = view
        self._target = target
        self._takes_all = takes_all
        self._order = _ORDER_OF_ALL if takes_all else _ORDER
        rules = facts.rules
        can_skip = rules.node_operations and _NODE_OPERATIONS in (view.node.status.declared_features or ())
        self._refuse_skips = rules.implementation is Implementation.EXPERIMENTAL and not can_skip
        """Whether to reject devices with ``skipNodeOperations``, because the cluster or node lacks that feature."""

    def findings(self, device: DeviceRecord, pool: Pool, request: Request) -> tuple[Finding, ...]:
        """Return the checks that the device fails, in the scheduler's order.

        Raises ``AllocationFailed`` if the scheduler would reach an error on this device that aborts the attempt.
        """
        held = self._held(device)
        try:
            # ``examine`` returns the capacity that the request would take if the device matches, else the failed check.
            is_candidate = isinstance(self._view.examine(self._target, device), Amounts)
        except AllocationFailed:
            # The scheduler skips a device in use before it examines it, unless the request is for all devices.
            if held and not self._takes_all:
                return tuple(held)
            raise

        held = held or self._shared(device)
        findings = [*held, *self._taints(device), *self._counters(device, pool), *self._capacity(device, request)]
        if device.skips and self._refuse_skips:
            findings.append(
                Finding(check=Check.NODE_OPERATIONS, text="skips node operations, which the node does not support")
            )
        # ``examine`` has checked the selectors and the node, so only a device that it rejected can fail those.
        if is_candidate:
            findings += self._lacking_attributes(device, findings)
        else:
            findings += [*self._selectors(device, request), *self._scope(device)]
        return tuple(sorted(findings, key=lambda finding: self._order[finding.check]))

    def _lacking_attributes(self, device: DeviceRecord, findings: Iterable[Finding]) -> list[Finding]:
        """Return a finding for each attribute that the constraints need and the device lacks.

        An error in reading an attribute is ignored if ``findings`` has a check that the scheduler runs earlier.
        """
        try:
            return list(self._constraints(device))
        except AllocationFailed:
            if any(self._order[finding.check] < self._order[Check.CONSTRAINT] for finding in findings):
                return []  # the scheduler does not get here
            raise

    def _held(self, device: DeviceRecord) -> list[Finding]:
        """Report a device that another claim holds as a whole."""
        if not self._target.blocked(device.use):
            return []
        held = self._facts.holders(device.id)
        return [Finding(check=Check.IN_USE, text=f"held by {_named(held)}", data=_holders(held))]

    def _shared(self, device: DeviceRecord) -> list[Finding]:
        """Report a device that is no longer shareable but still has shares, which blocks it from 1.38 on."""
        takes_whole_device = not (device.shareable or self._target.admin)
        if not (self._facts.rules.since_1_38 and takes_whole_device and device.use.shared):
            return []
        held = self._facts.holders(device.id)
        text = f"no longer shareable, and still shared by {_named(held)}"
        return [Finding(check=Check.IN_USE, text=text, data=_holders(held))]

    def _selectors(self, device: DeviceRecord, request: Request) -> Iterator[Finding]:
        if device.unbindable:
            yield Finding(check=Check.BINDING_CONDITIONS, text="has binding conditions, which are off in this cluster")
        name = self._target.class_name
        of_class = self._target.device_class.spec.selectors
        for index, expression in self._false_selectors(device, of_class):
            yield Finding(
                check=Check.CLASS_SELECTOR,
                text=f"selector #{index} of class {name} is false: {expression}",
                data={"class": name, "selector": index, "expression": expression},
            )
        for index, expression in self._false_selectors(device, request.selectors):
            yield Finding(
                check=Check.REQUEST_SELECTOR,
                text=f"selector #{index} of the request is false: {expression}",
                data={"selector": index, "expression": expression},
            )

    def _false_selectors(
        self, device: DeviceRecord, selectors: Sequence[DeviceSelector] | None
    ) -> Iterator[tuple[int, str]]:
        """Yield the index and expression of each selector that rejects the device."""
        for index, selector in enumerate(selectors or ()):
            expression = selector.cel.expression if selector.cel is not None else ""
            only_this_selector = self._library.selectors.chain(of_class=(expression,), of_request=())
            try:
                if only_this_selector.first_false(device) is not None:
                    yield index, expression
            except SelectorFailed:
                continue  # the scheduler does not get here: an earlier selector is false

    def _scope(self, device: DeviceRecord) -> Iterator[Finding]:
        """Report a device that selects its own nodes, if this node is not among them."""
        try:
            if device.per_device and not device_reaches(device, self._view.node):
                yield Finding(check=Check.NODE, text="is for other nodes")
        except InvalidInput:
            return  # the scheduler does not get here: an earlier check fails

    def _capacity(self, device: DeviceRecord, request: Request) -> Iterator[Finding]:
        try:
            amounts = self._target.demand.on(device)
        except InvalidInput:
            return  # the scheduler does not get here: an earlier check fails
        if amounts is None:
            yield self._unfit(device, request)
        elif not amounts.fit(device.use):
            yield from self._used(device, amounts)

    def _used(self, device: DeviceRecord, amounts: Amounts) -> Iterator[Finding]:
        """Report each capacity of which the device has too little, in total or still free."""
        held = self._facts.holders(device.id)
        # Before 1.37, a request for all devices left out those whose capacity others use.
        check = Check.CAPACITY_UNFIT if self._takes_all and not self._facts.rules.fixed else Check.CAPACITY_USED

        # ``taken`` has each amount in billionths. ``recorded`` has it as text, under the capacity's published name.
        for (key, taken), (name, asked) in zip(amounts.taken, amounts.recorded.items(), strict=True):
            total = parse((device.spec.capacity or {})[name].value)
            free = total - parse(f"{device.use.consumed.get(key, 0)}n")  # amounts are counted in billionths, 1n
            text = f"capacity {name}: {asked} asked for"
            data = {"capacity": name, "asked": asked, "total": total.text}
            if taken > total.nanos:
                yield Finding(check=Check.CAPACITY_UNFIT, text=f"{text}, the device has {total.text}", data=data)
            elif taken > free.nanos:
                text += f", {free.text} of {total.text} free"
                yield Finding(
                    check=check,
                    text=f"{text}, shared by {_named(held)}" if held else text,
                    data={**data, "free": free.text, **_holders(held)},
                )

    def _counters(self, device: DeviceRecord, pool: Pool) -> Iterator[Finding]:
        if not device.consumes:
            return
        rules, use = self._facts.rules, device.use
        if not rules.partitionable:
            yield Finding(check=Check.COUNTERS_OFF, text="consumes counters, which are off in this cluster")
            return
        # A shared device consumes its counters only once, so one that already has shares needs no more. Before 1.37, a
        # share is overlooked unless it records a consumed capacity.
        has_shares = use.shared if rules.fixed else use.recorded
        if self._target.passive or (device.shareable and has_shares):
            return

        # Take the device on trial, and return it at once.
        if pool.groups is not None:
            saved = pool.groups.take(device)
            if saved is None:
                yield Finding(check=Check.GROUPS, text="its compatibility groups do not go with those in use")
            else:
                pool.groups.give(saved)
        if pool.counters is not None:
            if not pool.counters.take(device):
                yield from self._short(device, pool)
            else:
                pool.counters.give(device)

    def _short(self, device: DeviceRecord, pool: Pool) -> Iterator[Finding]:
        """Report each counter of the pool that would fall below zero with this device."""
        assert pool.counters is not None
        users = [other.id for other in pool.counters.charges if other.use.allocated]
        held = [holder for user in users for holder in self._facts.holders(user)]

        for shortage in self._facts.shortages(device, pool.counters):
            text = f"counter {shortage.counter} of {shortage.counter_set}: {shortage.needed} needed"
            data = {
                "counterSet": shortage.counter_set,
                "counter": shortage.counter,
                "needed": shortage.needed,
                "left": shortage.left,
                "total": shortage.total,
            }
            if shortage.for_ever:  # releasing other devices would not help
                yield Finding(check=Check.COUNTERS, text=f"{text}, the pool has {shortage.total}", data=data)
                continue

            text += f", {shortage.left} left"
            yield Finding(
                check=Check.COUNTERS,
                text=f"{text}, devices in use by {_named(held)}" if held else text,
                data={**data, **_holders(held)},
            )

    def _taints(self, device: DeviceRecord) -> Iterator[Finding]:
        if not device.blocking:
            return
        for taint, rule in self._facts.taints(device, self._target.tolerations):
            text = f"taint {taint.key}={taint.value}:{taint.effect}"
            yield Finding(
                check=Check.TAINT,
                text=f"{text} of rule {rule}" if rule else f"{text} of its driver",
                data={"taint": to_json(taint), "rule": rule},
            )

    def _constraints(self, device: DeviceRecord) -> Iterator[Finding]:
        """Report each attribute that a constraint compares and for which the device has no usable value."""
        lacking: dict[str, None] = {}
        for constraint, lookup in self._target.constraints:
            # Add the value on trial. No other device has been added, so only an unusable value is refused.
            value = lookup(device)
            if value is not None and constraint.push(value):
                constraint.pop()
            else:
                lacking[constraint.attribute] = None

        for attribute in lacking:
            yield Finding(
                check=Check.CONSTRAINT,
                text=f"lacks attribute {attribute}, which a constraint compares",
                data={"attribute": attribute},
            )

    def _unfit(self, device: DeviceRecord, request: Request) -> Finding:
        """Say why the device cannot serve the requested capacity even if it is unused."""
        asked = (request.capacity.requests if request.capacity is not None else None) or {}
        published = device.spec.capacity or {}
        missing = [name for name in asked if name not in published]
        if self._facts.rules.since_1_38:
            missing = [name for name in missing if look_up(published, name, device.id[0]) is None]

        if missing:
            text = f"has no capacity {', '.join(missing)}"
            return Finding(check=Check.CAPACITY_UNFIT, text=text, data={"missing": missing})
        if self._target.passive:
            return Finding(check=Check.CAPACITY_UNFIT, text="has less capacity than is asked for")
        return Finding(check=Check.CAPACITY_UNFIT, text="its request policy does not allow the capacity asked for")


def _named(held: Sequence[Holder]) -> str:
    if not held:
        return "a claim that is gone"
    names = list(dict.fromkeys(_holder(holder) for holder in held))
    shown = ", ".join(names[:_NAMED_HOLDERS])
    return f"{shown} and {len(names) - _NAMED_HOLDERS} more" if len(names) > _NAMED_HOLDERS else shown


def _holder(held: Holder) -> str:
    users = ", ".join(held.reserved_for)
    return f"claim {held.claim} ({users})" if users else f"claim {held.claim}"


def _holders(held: Sequence[Holder]) -> JsonObject:
    entries = [
        {"claim": holder.claim, "request": holder.request, "reservedFor": list(holder.reserved_for)} for holder in held
    ]
    return {"holders": entries} if entries else {}
