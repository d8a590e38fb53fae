"""Device manager for 802.1Q VLAN links on configured parent interfaces."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from dragoman_hookspecs import (
    LINK_PARAMETERS,
    Allocation,
    CheckConfig,
    Device,
    DeviceError,
    DeviceManager,
    Fault,
    InvalidConfig,
    hookimpl,
)
from dragoman_kit import titles
from dragoman_kit.host import created_links, tags
from dragoman_kit.managers import (
    STACKED_ATTRIBUTES,
    NamedParent,
    StackedManager,
    StackedParameters,
    check_distinct,
    vlan_ids,
)
from dragoman_kit.netlink import LinkInfo, Netlink


@dataclass(frozen=True, slots=True, kw_only=True)
class Iface(NamedParent):
    """One parent of VLAN links."""

    @property
    def link_count(self) -> int:
        """One link for each id in ``vlans``."""
        return len(vlan_ids(self.vlans))

    def own_faults(self) -> Iterator[Fault]:
        """Require ``vlans``."""
        if not self.vlans:
            yield Fault("vlans", "must list the VLANs to offer, such as [100, 200-299]")


@dataclass(frozen=True, slots=True, kw_only=True)
class VlanSettings:
    """Settings of the vlan manager."""

    ifaces: tuple[Iface, ...] = ()
    """The parent interfaces. To list one several times, give its entries names."""

    def __post_init__(self) -> None:
        check_distinct(self.ifaces)


class Vlan(StackedManager[Iface]):
    """Offers VLAN links, which the kit's ``StackedManager`` creates, moves and deletes.

    The kernel allows one link for each VLAN of a parent, so a VLAN serves one claim of the node at a time.
    """

    type = "vlan"

    def devices(self, iface: Iface, parent: LinkInfo, links: Sequence[LinkInfo]) -> Iterator[Device]:
        """Yield the shared device, or one for each VLAN. A VLAN that the host uses is unhealthy."""
        # The base class's ``device`` builds one device, whose name ends in the given suffix.
        if iface.shared:
            yield self.device(iface, "-vlan")
            return

        taken = {}
        for link in links:
            if link.lower != parent.index:
                continue
            # A link that this manager is just creating has no mark yet, but a temporary (staging) name.
            is_ours = created_links.is_of(self._owner, link) or tags.is_staging_name(link.name)
            if not is_ours:
                taken[link.vlan_id] = f"VLAN {link.vlan_id} on {parent.name} is in use by the host's link {link.name}"

        for number in vlan_ids(iface.vlans):
            yield replace(self.device(iface, f"-vlan{number}", vlan=number), unhealthy=taken.get(number, ""))

    def link_options(self, allocation: Allocation) -> Mapping[str, object]:
        """Return the device's VLAN id, or the claim's for a shared device."""
        return {"vlan_id": allocation.device.attributes.get("vlan", allocation.parameters.vlan)}

    def lower_vlan(self, allocation: Allocation) -> None:
        """Return None, so that the base class puts no VLAN link below this one: the link is the VLAN itself."""

    @hookimpl
    def check_config(self, request: CheckConfig) -> InvalidConfig | None:
        """Require the parameter ``vlan`` for a shared device, and refuse a different one for any other."""
        device, requested_vlan = request.device, request.allocation.parameters.vlan
        device_vlan = device.attributes.get("vlan")
        network, title = request.allocation.network, titles.of_allocation(request.allocation)
        if device_vlan is None and not requested_vlan:
            return InvalidConfig.at("vlan", f"is required, because {title} is shared")
        if device_vlan is not None and requested_vlan not in (None, device_vlan):
            advice = "use a Network with the other VLAN" if network else "select by the attribute vlan"
            return InvalidConfig.at("vlan", f"{title} is VLAN {device_vlan}; {advice}")
        return super().check_config(request)

    def make_link(self, netlink: Netlink, name: str, allocation: Allocation) -> None:
        """Create the link, or explain why its VLAN is taken."""
        try:
            super().make_link(netlink, name, allocation)
        except FileExistsError:
            vlan, parent = self.link_options(allocation)["vlan_id"], allocation.device.attributes["parentIfName"]
            raise DeviceError(
                f"VLAN {vlan} on {parent} is in use by the host or another pod; for several pods in one VLAN, use "
                f"macvlan or ipvlan with the parameter vlan"
            ) from None


plugin = DeviceManager(
    type=Vlan.type,
    settings_key="vlan",
    settings=VlanSettings,
    create=Vlan,
    applies=LINK_PARAMETERS | {"vlan"},  # the common parameters that these devices accept
    parameters=StackedParameters,
    concurrent=16,  # How many hook calls may overlap. An attach may wait for DHCP.
    attributes=STACKED_ATTRIBUTES | {"vlan"},
    device_nodes=StackedParameters.device_nodes,  # the parent's RDMA devices, with the parameter parentRdma
)
