"""The field ``fixed`` of an AddressPool or a Network: the addresses that only certain pods get.

An item's addresses are divided into *slots*, one for each pod. The n-th slot has the n-th address of each IP family:

    addresses: [192.0.2.10-192.0.2.11, "2001:db8::10"]    slot 0: 192.0.2.10 and 2001:db8::10    slot 1: 192.0.2.11

Two items that give the same pods their IPv4 and their IPv6 addresses are *merged*, and then count as one.
"""

import itertools
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Annotated, Final, NamedTuple

from dragoman_hookspecs import Fault, InvalidConfig, rules, values
from dragoman_kit import schema
from dragoman_kit.labels import LabelSelector
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet

__all__ = [
    "EXEMPT_LABEL",
    "MAX_FAILOVER_SECONDS",
    "MAX_ITEMS",
    "FixedItem",
    "FixedSpec",
    "Slot",
    "first_match",
    "ignored_items",
    "merged_into",
    "read_items",
    "without_repeated_macs",
]

EXEMPT_LABEL: Final = "dragoman.dev/no-fixed-address"
"""A pod with this label matches no item, so that a test pod takes no workload's address."""
MAX_FAILOVER_SECONDS: Final = 3600
MAX_ITEMS: Final = 256
_MAX_ADDRESSES: Final = 1024
"""In all items together. Each node reads all of them for each pod."""
_MAX_LABELS: Final = 16


def _addresses(text: str) -> str:
    """Return an address or ``FIRST-LAST`` in its canonical form. Raises ``ValueError``."""
    return ipset.span_text(ipset.parse(text.replace(" ", "")))


_IP = values.IP_ADDRESS.pattern
_ADDRESSES = values.Format(
    expected="an address, or a range in ascending order such as 192.0.2.10-192.0.2.12",
    pattern=f"{_IP}( ?- ?{_IP})?",
    convert=_addresses,
    advice=lambda value: "leave out the prefix length, which is that of the subnet" if "/" in str(value) else "",
)


@dataclass(frozen=True, slots=True, kw_only=True)
class FixedSpec:
    """Addresses that only certain pods get."""

    namespace: str
    """The namespace of the pods. Whoever can create pods in it can take the addresses."""
    pod_labels: Mapping[str, str] | None = field(default=None, metadata=schema.NOT_NULL)
    """Only the pods that have all these labels. Each gets one of the addresses, and waits if all are in use."""
    stateful_set: str | None = field(default=None, metadata=schema.NOT_NULL)
    """Only the pods of this StatefulSet. Its pod 0 gets the first address, and pods beyond the list use the ranges."""
    addresses: tuple[Annotated[str, _ADDRESSES], ...]
    """Addresses and ranges (`FIRST-LAST`) anywhere in the subnets. A pod gets one of each IP family in this list."""
    mac: values.MacAddress | None = None
    """The MAC of the pod's link, if the addresses are for one pod."""
    forwarding: bool = False
    """`true` lets these pods route the packets that arrive on the link, as a pod with a gateway's address must."""

    def __post_init__(self) -> None:
        if faults := [Fault(path, message) for path, message in self._errors() if message]:
            raise InvalidConfig(faults)

    @property
    def key(self) -> str:
        """What identifies the item in its pool's record."""
        return self.addresses[0]

    def _errors(self) -> Iterator[tuple[str, str | None]]:
        yield "namespace", rules.dns_label(self.namespace)
        if self.stateful_set is not None:
            yield "statefulSet", rules.dns_subdomain(self.stateful_set)
        if self.pod_labels is not None:
            yield "podLabels", _labels_error(self.pod_labels)
        if not self.addresses:
            yield "addresses", "needs at least one address"
        if self.mac:
            yield "mac", rules.mac_address(self.mac)


def _labels_error(labels: Mapping[str, str]) -> str | None:
    if not labels:
        return "is empty, which would match every pod of the namespace; add a label, or remove the key"
    if len(labels) > _MAX_LABELS:
        return f"can have at most {_MAX_LABELS} labels, not {len(labels)}"
    try:
        LabelSelector(match_labels=labels)
    except InvalidConfig as error:
        return error.faults[0].message
    return None


class Slot(NamedTuple):
    """What one pod gets."""

    addresses: tuple[int, ...]
    """At most one of each IP family. IPv4 is first, unless it is from the second of two merged items."""
    mac: str | None = None
    forwarding: bool = False

    def __str__(self) -> str:
        return " and ".join(str(ipset.ip(address)) for address in self.addresses)

    @property
    def name(self) -> str:
        """What identifies it across edits.

        A MAC goes first, so that two pods never have it at once, also if an edit changes the address beside it.
        """
        return self.mac or str(ipset.ip(self.addresses[0]))


class FixedItem(NamedTuple):
    """A valid item of ``fixed``, or two merged ones."""

    spec: FixedSpec
    slots: tuple[Slot, ...]
    failover_seconds: int = 0
    """Its own ``failoverSeconds``, or else its Network's, or 0. ``PoolRecord.with_failover`` sets it."""

    @property
    def fails_over(self) -> bool:
        """Whether its addresses move from a pod that has failed to a standby."""
        return bool(self.failover_seconds) and self.allows_standby

    @property
    def allows_standby(self) -> bool:
        """Whether several pods can match it for the same addresses, each with a MAC of its own."""
        return len(self.slots) == 1 and not (self.spec.mac or self.spec.stateful_set)

    def slots_of(self, ordinal: int | None) -> tuple[Slot, ...]:
        """Return the slots of which a matching pod gets one. ``ordinal`` is its number in its StatefulSet."""
        return self.slots[ordinal : ordinal + 1] if self.spec.stateful_set and ordinal is not None else self.slots

    @property
    def users(self) -> str:
        """Whom its slots are for, such as ``StatefulSet data/db``."""
        spec = self.spec
        return f"StatefulSet {spec.namespace}/{spec.stateful_set}" if spec.stateful_set else self.user(self.slots[0])

    def user(self, slot: Slot) -> str:
        """Return whom one of its slots is for, such as ``pod data/db-0``."""
        spec = self.spec
        if spec.stateful_set:
            return f"pod {spec.namespace}/{spec.stateful_set}-{self.slots.index(slot)}"
        labels = ",".join(f"{key}={value}" for key, value in (spec.pod_labels or {}).items())
        return f"a pod of namespace {spec.namespace}" + (f" with {labels}" if labels else "")


def first_match(
    items: Sequence[FixedItem], namespace: str, labels: Mapping[str, object], stateful_set: str | None
) -> FixedItem | None:
    """Return the item for a pod with these labels, which belongs to that StatefulSet or to none."""
    if EXEMPT_LABEL in labels:
        return None
    return next((item for item in items if _matches(item.spec, namespace, labels, stateful_set)), None)


def _matches(spec: FixedSpec, namespace: str, labels: Mapping[str, object], stateful_set: str | None) -> bool:
    if spec.namespace != namespace or spec.stateful_set not in (None, stateful_set):
        return False
    return not spec.pod_labels or spec.pod_labels.items() <= labels.items()


def ignored_items(specs: Sequence[FixedSpec]) -> Iterator[tuple[int, str]]:
    """Yield the index of each item whose pods all get an earlier one, with the cause and advice."""
    merged = merged_into(specs)
    for index, spec in enumerate(specs):
        pod = spec.namespace, spec.pod_labels or {}, spec.stateful_set
        first = next(earlier for earlier, other in enumerate(specs) if _matches(other, *pod))
        if first in (index, merged.get(index)):
            continue
        if _selector(specs[first]) != _selector(spec):
            yield index, f"fixed[{first}] matches its pods first; put the narrower item first"
        else:
            obstacle = _merge_obstacle(specs[first], spec) or "another item is merged with it already"
            yield index, f"fixed[{first}] has the same pods, and {obstacle}; list all their addresses in one item"


def without_repeated_macs(specs: Sequence[FixedSpec]) -> list[FixedSpec]:
    """Return the items with the same meaning, in which only the first of two merged items has their MAC."""
    merged = merged_into(specs)
    return [replace(spec, mac=None) if index in merged else spec for index, spec in enumerate(specs)]


def merged_into(specs: Sequence[FixedSpec]) -> dict[int, int]:
    """Return the index of the earlier item for each item that is merged with one."""
    firsts: dict[object, int] = {}
    merged: dict[int, int] = {}
    for index, spec in enumerate(specs):
        first = firsts.setdefault(_selector(spec), index)
        if first != index and first not in merged.values() and not _merge_obstacle(specs[first], spec):
            merged[index] = first
    return merged


def _selector(spec: FixedSpec) -> object:
    return spec.namespace, spec.stateful_set, frozenset((spec.pod_labels or {}).items())


def _merge_obstacle(first: FixedSpec, second: FixedSpec) -> str:
    """Return why two items with the same selector cannot be merged, or ""."""
    ours, theirs = _count_by_family(first), _count_by_family(second)
    if common := ours.keys() & theirs.keys():
        return f"both have IPv{min(common)} addresses"
    if ours.total() != theirs.total():
        return "their numbers of addresses differ"
    if second.mac not in (None, first.mac):
        return "they differ in mac"
    return "they differ in forwarding" if first.forwarding != second.forwarding else ""


def _count_by_family(spec: FixedSpec) -> Counter[int]:
    counts = Counter[int]()
    for span in map(ipset.parse, spec.addresses):
        counts[ipset.family(span.start)] += span.stop - span.start
    return counts


def read_items(specs: Sequence[FixedSpec], hosts: IpSet, network: str) -> tuple[FixedItem, ...]:
    """Divide the items' addresses into slots, and merge items. Raises ``InvalidConfig``.

    ``hosts`` are the addresses of the pool's subnets that a host can have, on the pool's ``network``.
    """
    if len(specs) > MAX_ITEMS:
        raise InvalidConfig.at("spec.fixed", f"can have at most {MAX_ITEMS} items, not {len(specs)}")
    spans = [[ipset.parse(text, network) for text in spec.addresses] for spec in specs]
    if (count := sum(span.stop - span.start for span in itertools.chain(*spans))) > _MAX_ADDRESSES:
        raise InvalidConfig.at("spec.fixed", f"can have at most {_MAX_ADDRESSES} addresses, not {count}")

    items: dict[int, FixedItem] = {}
    merged = merged_into(specs)
    faults: list[Fault] = []
    first_use: dict[int | str, str] = {}  # the path of each address and MAC
    for index, (spec, of_item) in enumerate(zip(without_repeated_macs(specs), spans, strict=True)):
        item = FixedItem(spec, _slots(of_item, spec))
        faults += _errors(item, f"fixed[{index}]", of_item, hosts, first_use)
        first = merged.get(index, index)
        items[first] = item if first == index else _merge(items[first], item)
    if faults:
        raise InvalidConfig(faults)
    return tuple(items.values())


def _merge(first: FixedItem, second: FixedItem) -> FixedItem:
    # A slot's first address names its reservation. In this order, agents that do not merge use the same one.
    pairs = zip(first.slots, second.slots, strict=True)
    slots = tuple(slot._replace(addresses=slot.addresses + other.addresses) for slot, other in pairs)
    spec = replace(first.spec, addresses=first.spec.addresses + second.spec.addresses)
    return first._replace(spec=spec, slots=slots)


def _slots(spans: Sequence[range], spec: FixedSpec) -> tuple[Slot, ...]:
    families = ([each for span in spans if ipset.family(span.start) == family for each in span] for family in (4, 6))
    rows = (tuple(address for address in row if address is not None) for row in itertools.zip_longest(*families))
    return tuple(Slot(row, spec.mac, spec.forwarding) for row in rows)


def _errors(
    item: FixedItem, name: str, spans: Sequence[range], hosts: IpSet, first_use: dict[int | str, str]
) -> Iterator[Fault]:
    for position, span in enumerate(spans):
        path = f"spec.{name}.addresses[{position}]"
        if outside := IpSet([span]) - hosts:
            yield Fault(path, f"{ipset.ip(outside.nth(0))} is not a host's address in the subnet of any range")
        elif repeated := next((address for address in span if address in first_use), None):
            yield Fault(path, f"{ipset.ip(repeated)} is also in {first_use[repeated]}; list each address once")
        first_use.update(dict.fromkeys(span, name))

    if mac := item.spec.mac:
        if len(item.slots) > 1:
            yield Fault(
                f"spec.{name}.mac", f"would be shared by {len(item.slots)} pods; remove it, or list one address"
            )
        elif first_use.setdefault(mac, name) != name:
            yield Fault(f"spec.{name}.mac", f"{mac} is also in {first_use[mac]}; choose another")
