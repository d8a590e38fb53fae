"""``EntryManager``: base of the managers that create a link for each pod of a Network.

A Network adds one entry to its manager's settings. For example,

    spec: {type: tunnel, parent: eth1, entry: {vni: 7}}

becomes, on each node,

    deviceManagerConfigs: {tunnel: {entries: [{name: network-lan-HASH, parentIfName: eth1, vni: 7}]}}

and the Network's class selects the devices whose attribute ``entry`` is that name.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Protocol

from dragoman_hookspecs import (
    Allocation,
    AttributeValue,
    Device,
    DeviceError,
    InvalidConfig,
    Inventory,
    Problem,
    rules,
)
from dragoman_kit import entries, titles
from dragoman_kit.causes import not_offered
from dragoman_kit.host import created_links, host_links, tags
from dragoman_kit.managers._netdev import NetdevManager
from dragoman_kit.managers._stacked_settings import links_capacity
from dragoman_kit.netlink import LinkInfo, Netlink, step


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """An entry for links without a parent. A subclass adds the fields that a Network can set under ``entry``."""

    name: str
    """Names the devices, and is their attribute `entry`."""
    count: int = 1000
    """How many links a node offers."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ParentEntry(Entry):
    """An entry for links that need a link of the node."""

    parent_if_name: str
    """That link: a Network's `parent`."""
    optional: bool = False
    """A node that lacks the parent reports no problem."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EntrySettings:
    """The settings of an ``EntryManager``. A subclass repeats ``entries`` with its own class of entry."""

    entries: tuple[Entry, ...] = ()
    """The node's own entries. Each Network adds one."""

    def __post_init__(self) -> None:
        # Checked here, so that an entry's own ``__post_init__`` need not call that of its base.
        for index, entry in enumerate(self.entries):
            if not entry.name:
                raise InvalidConfig.at(f"entries[{index}].name", "must not be empty")
            if entry.count < 0:
                raise InvalidConfig.at(f"entries[{index}].count", f"must be 0 or more, not {entry.count}")
            if isinstance(entry, ParentEntry) and (message := rules.interface_name(entry.parent_if_name)):
                raise InvalidConfig.at(f"entries[{index}].parentIfName", message)
        if faults := list(entries.name_faults("entries", [entry.name for entry in self.entries])):
            raise InvalidConfig(faults)


class _Settings[E: Entry](Protocol):
    @property
    def entries(self) -> Sequence[E]: ...


class EntryManager[E: Entry](NetdevManager[_Settings[E]]):
    """Offers the devices of each entry whose parent exists, or that needs none.

    A subclass provides ``make_link``, and ``devices`` if its entries have settings of their own. Its descriptor has
    ``entry_list="entries"``.
    """

    def devices(self, entry: E) -> Iterable[Device]:
        """Return the devices of one entry; by default one ``device``.

        ``inventory`` adds the attribute ``entry``. With a parent, it adds ``parentIfName``, ``parentMtu`` and
        ``depends_on`` too.
        """
        return [self.device(entry)]

    def device(self, entry: E, **attributes: AttributeValue) -> Device:
        """Return a device that ``entry.count`` claims can share, each with a link of its own."""
        name = tags.device_name(entry.name, f"-{self.type}")
        return Device(
            name=name,
            identity=f"tag:{self.type}/{name}",
            attributes=attributes,
            capacity=links_capacity(entry.count),
            allow_multiple_allocations=True,
        )

    def parent(self, netlink: Netlink, allocation: Allocation) -> LinkInfo:
        """Return the parent of an allocation's device, for ``make_link``. Raises ``DeviceError`` if it is gone."""
        name = str(allocation.device.attributes["parentIfName"])
        parent = netlink.link(name)
        if parent is None:
            raise DeviceError(f"{titles.of_allocation(allocation)} cannot be set up: its parent {name} is missing")
        return parent

    def inventory(self) -> Inventory:
        """Return the devices of all entries, and a cause for each parent that is missing and not optional."""
        wanted = [entry for entry in self.settings.entries if entry.count]
        if not wanted:
            return Inventory(devices=())
        with step(f"look for the parents of {self.type} links"), Netlink() as netlink:
            links = created_links.by_name(host_links(netlink))

        devices: list[Device] = []
        causes: list[Problem] = []
        for entry in wanted:
            if not isinstance(entry, ParentEntry):
                devices += self.__named_devices(entry)
            elif parent := links.get(entry.parent_if_name):
                devices += (_on_parent(device, entry, parent) for device in self.__named_devices(entry))
            elif not entry.optional:
                link = entry.parent_if_name
                headline = f"{self.type} devices on {link} are not offered"
                causes.append(
                    not_offered("NoParent", headline, "there is no such link", link=link, entries=[entry.name])
                )
        return Inventory(devices=tuple(devices)).with_causes(causes)

    def __named_devices(self, entry: E) -> Iterator[Device]:
        for device in self.devices(entry):
            yield replace(device, attributes={**device.attributes, entries.ATTRIBUTE: entry.name})


def _on_parent(device: Device, entry: ParentEntry, parent: LinkInfo) -> Device:
    return replace(
        device,
        attributes={"parentIfName": entry.parent_if_name, "parentMtu": parent.mtu, **device.attributes},
        filter_values={"parentIfNames": entry.parent_if_name, **device.filter_values},
        depends_on=tuple(dict.fromkeys((parent.name, *device.depends_on))),
    )
