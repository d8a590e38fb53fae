"""What a claim can ask of its port and of the bridge, and the checks that need no node."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from ipaddress import ip_interface

from dragoman_bridge._settings import vlan_faults
from dragoman_hookspecs import Fault, InvalidConfig, Parameters, json_key
from dragoman_hookspecs.values import InterfaceAddress
from dragoman_kit.parameter_rules import MAX_ADDRESSES, MAX_ENTRIES


@dataclass(frozen=True, slots=True, kw_only=True)
class BridgeParameters:
    """The parameters beside the common ones."""

    # `class_only` lists the values that only a class may set, and no claim; "*" is any. A trunk and the default VLAN
    # are among them, because with those a claim could get round its class's rule for the parameter vlan.
    vlan_trunk: tuple[int | str, ...] = field(default=(), metadata={"class_only": ("*",), "binding": True})
    """VLAN ids, or ranges such as "200-299", that the pod sends and receives with a tag."""
    preserve_default_vlan: bool | None = field(default=None, metadata={"class_only": (True,), "binding": True})
    """Whether a port with VLANs is also in the bridge's default VLAN. Unset, it is unless it has ``vlan``."""
    spoof_check: bool = field(default=False, metadata={"class_only": (False,), "binding": True})
    """Drop frames that the pod sends from another MAC."""
    port_isolation: bool = field(default=False, metadata={"class_only": (False,), "binding": True})
    """Exchange no frames with other isolated ports."""
    hairpin: bool = False
    """Let the bridge send a frame back to the port that it came from."""
    promiscuous_bridge: bool = field(default=False, metadata={"class_only": (True,)})
    """Put the bridge into promiscuous mode."""
    gateway_addresses: tuple[InterfaceAddress, ...] = field(default=(), metadata={"class_only": ("*",)})
    """Addresses that the node gets in the pod's untagged network, such as ``10.1.0.1/24``."""
    leave_down: bool = False
    """Leave the link in the pod down and silent, for a workload that brings it up itself."""

    def __post_init__(self) -> None:
        if faults := tuple(self._faults()):
            raise InvalidConfig(faults)

    def _faults(self) -> Iterator[Fault]:
        for name, limit in (("vlan_trunk", MAX_ENTRIES), ("gateway_addresses", MAX_ADDRESSES)):
            if len(getattr(self, name)) > limit:
                yield Fault(json_key(name), f"may have at most {limit} entries")
                return
        yield from vlan_faults("vlanTrunk", self.vlan_trunk)
        for index, address in enumerate(map(ip_interface, self.gateway_addresses)):
            if address.ip.is_multicast or address.ip.is_unspecified or address.ip.is_loopback:
                yield Fault(f"gatewayAddresses[{index}]", f"{address.ip} is not a unicast address that a link can have")


def own(common: Parameters) -> BridgeParameters:
    """Return the bridge parameters among a device's."""
    return common.own or BridgeParameters()


def check_parameters(common: Parameters) -> Iterator[Fault]:
    """Yield the errors in combinations with the common parameters."""
    ours = own(common)
    if ours.leave_down:
        for name in ("addresses", "address_from", "dhcp", "routes"):
            if getattr(common, name):
                yield Fault("leaveDown", f"cannot be combined with {json_key(name)}, which needs the link up")
    gateways = {ip_interface(address).ip for address in ours.gateway_addresses}
    for index, address in enumerate(common.addresses):
        if ip_interface(address).ip in gateways:
            yield Fault(f"addresses[{index}]", f"{address} is also in gatewayAddresses, which the node gets")
