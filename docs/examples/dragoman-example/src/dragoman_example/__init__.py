"""Device manager for ports of a host bridge: each pod gets a veth link whose other end is plugged into the bridge."""

from dataclasses import dataclass

from dragoman_hookspecs import LINK_PARAMETERS, Allocation, Device, DeviceManager, InvalidConfig
from dragoman_kit.managers import EntryManager, EntrySettings, ParentEntry
from dragoman_kit.netlink import Netlink


@dataclass(frozen=True, slots=True, kw_only=True)
class PortEntry(ParentEntry):
    """What one Network asks for. Its parent is the bridge. ``group``: the link group of the ports on the host."""

    group: int = 0

    def __post_init__(self) -> None:
        if not 0 <= self.group < 2**31:
            raise InvalidConfig.at("group", f"must be from 0 to {2**31 - 1}, not {self.group}")


@dataclass(frozen=True, slots=True, kw_only=True)
class PortSettings(EntrySettings):
    """``entries``: one for each Network."""

    entries: tuple[PortEntry, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class PortParameters:
    """``queue_length``: length of the transmit queue, in packets."""

    queue_length: int = 1000


class Ports(EntryManager[PortEntry]):
    """A link lives from the prepare of a claim until it is freed."""

    type = "bridge-port"

    def devices(self, entry: PortEntry) -> list[Device]:
        """Return one device that the Network's pods share, with the settings that ``make_link`` needs."""
        return [self.device(entry, group=entry.group)]

    def make_link(self, netlink: Netlink, name: str, allocation: Allocation) -> None:
        """Add a veth link called ``name``; its other end, which the kernel names, goes into the bridge."""
        bridge = self.parent(netlink, allocation)
        netlink.add_link(name, "veth", txqlen=allocation.parameters.own.queue_length)
        link = netlink.link(name)
        if link and link.lower:
            netlink.set_link(link.lower, master=bridge.index, group=allocation.device.attributes["group"], up=True)


plugin = DeviceManager(
    type=Ports.type,
    settings_key="bridgePort",
    settings=PortSettings,
    entry_list="entries",
    parameters=PortParameters,
    create=Ports,
    applies=LINK_PARAMETERS,
)
