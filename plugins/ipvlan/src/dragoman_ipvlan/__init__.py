"""Device manager for ipvlan links on configured parent interfaces."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from dragoman_hookspecs import (
    LINK_PARAMETERS,
    Allocation,
    CheckConfig,
    Device,
    DeviceError,
    DeviceManager,
    Fault,
    InvalidConfig,
    JsonObject,
    PlanDevice,
    hookimpl,
)
from dragoman_kit import titles
from dragoman_kit.managers import (
    STACKED_ATTRIBUTES,
    NamedParent,
    StackedManager,
    StackedParameters,
    check_distinct,
    numbered_names,
)
from dragoman_kit.netlink import LinkInfo

_MODES = {"l2": 0, "l3": 1, "l3s": 2}
"""The kernel's number for each mode."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Iface(NamedParent):
    """One parent of ipvlan links."""

    count: int = 1
    """How many links the parent offers."""
    mode: Literal["l2", "l3", "l3s"] = "l2"
    """The kernel's ipvlan mode, which all ipvlan links of a parent share."""

    @property
    def link_count(self) -> int:
        """The setting ``count``."""
        return self.count

    def own_faults(self) -> Iterator[Fault]:
        """Yield the errors in ``count`` and ``mode``."""
        if self.count < 0:
            yield Fault("count", f"must be 0 or more, not {self.count}")
        if self.mode != "l2" and self.vlans:
            advice = "create the VLAN link on the node, with an address, and make it the parent"
            yield Fault("vlans", f"in mode {self.mode} the node routes for its pods; {advice}")


@dataclass(frozen=True, slots=True, kw_only=True)
class IpvlanSettings:
    """Settings of the ipvlan manager."""

    ifaces: tuple[Iface, ...] = ()
    """The parent interfaces. To list one several times, give its entries names."""

    def __post_init__(self) -> None:
        check_distinct(self.ifaces)


class Ipvlan(StackedManager[Iface]):
    """Offers ipvlan links, which all share the parent's MAC. The kernel delivers their packets by IP address.

    The kit's ``StackedManager`` creates, moves and deletes the links. This class adds their devices and mode.
    """

    type = "ipvlan"

    def devices(self, iface: Iface, parent: LinkInfo, links: Sequence[LinkInfo]) -> Iterator[Device]:
        """Yield the devices of a parent, with names such as ``eth1-iv0``."""
        return self.numbered_devices(iface, "-iv", mode=iface.mode)

    def link_options(self, allocation: Allocation) -> Mapping[str, object]:
        """Return the mode that the device had when it was allocated."""
        return {"ipvlan_mode": _MODES[str(allocation.device.attributes["mode"])]}

    @hookimpl
    def check_config(self, request: CheckConfig) -> InvalidConfig | None:
        """Refuse DHCP in the modes that pass no broadcasts."""
        mode = request.device.attributes["mode"]
        if request.allocation.parameters.dhcp and mode != "l2":
            return InvalidConfig.at("dhcp", f"ipvlan mode {mode} passes no broadcasts; use mode l2 or an address pool")
        return super().check_config(request)

    @hookimpl
    def plan_device(self, request: PlanDevice) -> JsonObject:
        """Refuse a link that would change the mode of other claims' links, as the kernel does without an error."""
        new = request.allocation
        new_mode = new.device.attributes["mode"]
        for record in request.others:
            other = record.allocation
            other_mode = other.device.attributes["mode"]
            if _lower_link(other) == _lower_link(new) and other_mode != new_mode:
                raise DeviceError(
                    f"{titles.of_allocation(new)} cannot have mode {new_mode} while "
                    f"{titles.of_allocation(other)} uses its "
                    f"parent in mode {other_mode}; all ipvlan links of a parent share one mode"
                )
        return super().plan_device(request)


def _lower_link(allocation: Allocation) -> tuple[object, int]:
    """Return what the allocation's link is created on: the parent, and the VLAN on it or 0."""
    device = allocation.device
    parent = device.depends_on or device.attributes["parentIfName"]
    return parent, allocation.parameters.vlan or 0


plugin = DeviceManager(
    type=Ipvlan.type,
    settings_key="ipvlan",
    settings=IpvlanSettings,
    create=Ipvlan,
    applies=(LINK_PARAMETERS | {"vlan"}) - {"mac"},  # The common parameters that a claim may set for these devices.
    parameters=StackedParameters,
    concurrent=16,  # An attach may wait for DHCP.
    attributes=STACKED_ATTRIBUTES | {"mode"},
    device_nodes=StackedParameters.device_nodes,
    device_names=lambda settings: numbered_names(settings.ifaces, "-iv"),
)
