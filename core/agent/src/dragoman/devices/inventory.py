"""Merges the managers' device lists with the devices in the ledger, and decides which must be withheld.

A device is *held* while a prepared claim has it. The ledger is needed because a manager may not see a held device while
it is in a pod. A device is withheld if another manager has its name or its hardware, or if it breaks the *host-link
rule*: it would take a link that the node or another device needs (see ``host_links``).

The *topology* is the host's links and their relations.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from dragoman.model.allocations.records import AllocationRow
from dragoman.model.devices.host_links import HostLink, LinkUsage, Topology, dependency_problem, moved_link, taken
from dragoman_hookspecs import CounterSet, Device, Inventory, LinkSource, Problem


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeDevice:
    """A device of this node."""

    device: Device
    manager: str
    withheld: str = ""
    """Why it must not be published, whatever the pools say."""
    seen: bool = True
    """False if only the ledger knows it, because it is in a pod or its manager is not running."""
    link_problem: Problem | None = None
    """What is wrong with a link that it depends on."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MergedInventory:
    """All devices of this node."""

    devices: tuple[NodeDevice, ...] = ()
    """Sorted by name. Names are unique among those that are not withheld."""
    counter_sets: Mapping[str, Sequence[CounterSet]] = field(default_factory=dict)
    """By manager type."""
    partition_types: Mapping[str, str] = field(default_factory=dict)
    """The name of the attribute that holds a device's partition type, by manager type."""
    links: Mapping[str, HostLink] = field(default_factory=dict)
    """The host links that devices move or depend on."""
    held: frozenset[str] = frozenset()
    """The names of the devices that claims hold."""
    shared: frozenset[str] = frozenset()
    """The held devices that further claims could get a share of."""
    moved: frozenset[str] = frozenset()
    """The shared devices that now depend on other links than a claim's share does, as after an edit of the parent."""


def listing_error(listing: Inventory) -> str:
    """Return why a manager's list is unusable as a whole, or "". Any other wrong value affects only its own device."""
    for device in listing.devices:
        if not isinstance(device, Device) or not isinstance(device.name, str) or not _is_text(device.link):
            return f"{device!r} is not a device with a name and a link"
        if not isinstance(device.attributes, Mapping):
            return f"the attributes of device {device.name} are not a mapping"
    for item in listing.counter_sets:
        if not isinstance(item, CounterSet) or not isinstance(item.name, str) or not isinstance(item.counters, Mapping):
            return f"{item!r} is not a counter set with a name and counters"
    return "" if _is_text(listing.partition_type_attribute) else "partition_type_attribute is not a name"


def merge(lists: Mapping[str, Inventory], rows: Sequence[AllocationRow], topology: Topology | None) -> MergedInventory:
    """Merge the managers' lists with the ledger and apply the host-link rule. ``topology`` is None while unknown."""
    held = _held(rows)
    devices = _resolve_owners(lists, held)
    # Count held devices both as recorded and as last scanned: the scan has the new name of a parent that was renamed.
    in_use = [device for listing in lists.values() for device in listing.devices if device.name in held]
    usage = LinkUsage([*in_use, *(row.device for row in held.values())], topology) if topology else None

    def checked(item: NodeDevice) -> NodeDevice:
        """Apply the host-link rule to a device that is not held, and note a problem with a link that it depends on."""
        withheld = item.withheld
        if not withheld and item.device.name not in held:
            withheld = _link_conflict(item.device, usage)
        problem = dependency_problem(item.device, topology) if topology else None
        return replace(item, withheld=withheld, link_problem=problem) if withheld or problem else item

    merged = _assemble(lists, map(checked, devices))
    names = {name for item in merged.devices for name in (item.device.link, *item.device.depends_on) if name}
    links = {name: topology.links[name] for name in names if name in topology.links} if topology else {}
    shared = frozenset(name for name, row in held.items() if row.key.share_id)
    depends_on = {device.name: set(device.depends_on) for device in in_use}
    shares = (row for row in rows if row.key.share_id and row.key.device in depends_on)
    moved = frozenset(row.key.device for row in shares if set(row.device.depends_on) != depends_on[row.key.device])
    return replace(merged, links=links, held=frozenset(held), shared=shared, moved=moved)


def merge_one(name: str, lists: Mapping[str, Inventory], rows: Iterable[AllocationRow]) -> MergedInventory:
    """Merge for one device only, for a prepare. That applies the host-link rule itself, to a fresh topology."""
    # Only the devices with the same name, identity or link can decide who owns this one.
    named = [device for listing in lists.values() for device in listing.devices if device.name == name]
    identities = {device.identity for device in named}
    links = {device.link for device in named} - {None}

    def is_related(device: Device) -> bool:
        return device.name == name or device.identity in identities or device.link in links

    related = {
        manager: replace(listing, devices=tuple(filter(is_related, listing.devices)))
        for manager, listing in lists.items()
    }
    devices = _resolve_owners(related, _held(row for row in rows if is_related(row.device)))
    return _assemble(lists, (item for item in devices if item.device.name == name))


def _assemble(lists: Mapping[str, Inventory], devices: Iterable[NodeDevice]) -> MergedInventory:
    return MergedInventory(
        devices=tuple(sorted(devices, key=lambda item: (item.device.name, bool(item.withheld)))),
        counter_sets={manager: listing.counter_sets for manager, listing in lists.items() if listing.counter_sets},
        partition_types={
            manager: name for manager, listing in lists.items() if (name := listing.partition_type_attribute)
        },
    )


def _resolve_owners(lists: Mapping[str, Inventory], held: Mapping[str, AllocationRow]) -> Iterator[NodeDevice]:
    """Give each name and piece of hardware to the manager that holds it, else to the first that lists it."""
    # First the names. A device loses if another manager owns its name, or if its own manager has listed the name twice.
    by_name: dict[str, NodeDevice] = {}
    for manager, listing in lists.items():
        for device in listing.devices:
            owner = by_name.get(device.name) or held.get(device.name)
            is_listed_already = device.name in by_name
            if owner and (is_listed_already or owner.manager != manager):
                yield NodeDevice(device=device, manager=manager, withheld=_name_collision(owner.manager, manager))
            else:
                by_name[device.name] = NodeDevice(device=device, manager=manager)

    # Then the hardware. Held devices come first, so that they keep theirs.
    owners: dict[tuple[str, str], NodeDevice] = {}
    for name, row in held.items():
        listed = by_name.pop(name, None)
        item = _as_held(listed, row, lists.get(row.manager))
        # Reserve the link's name only while the manager still lists the device. Once the link is in a pod, another
        # link may get that name.
        link = moved_link(listed.device) if listed else None
        owners |= dict.fromkeys(_hardware(row.device, link), item)
        yield item

    for item in by_name.values():
        if rival := _claim_hardware(item, owners):
            reason = f"manager {rival.manager} offers the same hardware as {rival.device.name}; select it in only one"
            yield replace(item, withheld=reason)
        else:
            yield item


def _claim_hardware(item: NodeDevice, owners: dict[tuple[str, str], NodeDevice]) -> NodeDevice | None:
    """Enter a device in ``owners`` for its hardware. Stop and return the owner if another manager has some of it."""
    for key in _hardware(item.device, moved_link(item.device)):
        owner = owners.setdefault(key, item)
        if owner.manager != item.manager:
            return owner
    return None


def _hardware(device: Device, link: str | None) -> Iterator[tuple[str, str]]:
    """Yield the keys by which two devices are recognised as the same hardware."""
    if device.effective_link_source is not LinkSource.CREATED and not device.allow_multiple_allocations:
        yield "identity", device.identity
    if link:
        yield "link", link


def _is_text(value: object) -> bool:
    return value is None or isinstance(value, str)


def _held(rows: Iterable[AllocationRow]) -> dict[str, AllocationRow]:
    """Return one row for each allocated device. Admin access holds nothing."""
    held: dict[str, AllocationRow] = {}
    for row in rows:
        if not row.admin_access:
            held.setdefault(row.key.device, row)
    return held


def _as_held(listed: NodeDevice | None, row: AllocationRow, listing: Inventory | None) -> NodeDevice:
    """Return a held device as it was recorded, because its manager sees less of it or nothing while it is in a pod.

    ``listed`` is the device as its manager lists it now, if it does. From that, only health, taints, the links
    that it depends on and its parent's MTU are taken.
    """
    if listed and row.key.share_id:  # A shared device stays on the host, so its manager's list is accurate.
        return listed

    live = listed.device if listed else row.device
    unhealthy = listed.device.unhealthy if listed else ""
    # The API rejects a device that consumes from a counter set which is no longer published.
    published_sets = {counter_set.name for counter_set in listing.counter_sets} if listing else set()
    counters = tuple(consumed for consumed in row.device.counters if consumed.counter_set in published_sets)
    parent_mtu = {name: value for name, value in live.attributes.items() if name == "parentMtu"}
    device = _with(
        row.device,
        attributes={**row.device.attributes, **parent_mtu},
        counters=counters,
        taints=live.taints,
        unhealthy=unhealthy,
        cause=live.cause,
        depends_on=live.depends_on,
    )
    return NodeDevice(device=device, manager=row.manager, seen=listed is not None)


def _with(device: Device, **values: Any) -> Device:
    """Like ``replace``, but an unchanged device stays the same object, which is far cheaper to create and compare."""
    same = all(getattr(device, name) == value for name, value in values.items())
    return device if same else replace(device, **values)


def _name_collision(owner: str, manager: str) -> str:
    if owner == manager:
        return f"manager {manager} lists it twice; the first is used"
    return f"managers {owner} and {manager} both have a device of this name; that of {owner} is used"


def _link_conflict(device: Device, usage: LinkUsage | None) -> str:
    if usage is not None:
        return usage.conflict(device)
    return next((f"whether the host needs link {name} is not known yet" for name in taken(device)), "")
