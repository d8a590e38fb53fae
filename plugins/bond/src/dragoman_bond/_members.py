"""Checks which devices can be members of a bond, and warns of what makes a bond less redundant than it looks.

A plugin cannot import another, so members are known by their attributes and by the names of their parameters.

In most modes a bond gives its own MAC to its members (``sets_macs``), which not every kind of device allows. A member's
*uplink* is the PF or parent that it depends on. A ``Port`` is a member's allocation together with its link in the pod.
"""

from collections.abc import Iterator, Sequence
from ipaddress import ip_interface

from dragoman_bond._parameters import NOT_IN_FORCE, own
from dragoman_hookspecs import Allocation, Fault, Parameters, Problem
from dragoman_kit import titles
from dragoman_kit.managers import Port
from dragoman_kit.netlink import LinkInfo

_KEEP_MACS = "use bondMode: active-backup with failOverMac: active"
"""The advice for members whose MAC must not change."""


def faults(bond: Allocation, members: Sequence[Allocation]) -> Iterator[Fault]:
    """Yield why the bond cannot work with these members."""
    if len(members) < 2:
        yield Fault("members", f"must name requests of this claim with at least two devices, not {len(members)}")
    for member in members:
        if reason := _why_unfit(bond.parameters, member):
            yield Fault("members", f"{_label(member)} {reason}")

    if own(bond.parameters).sets_macs:
        macvlans = [member for member in members if _is_kind(member, "macvlan")]
        for uplink, names in _sharing(macvlans):
            reason = f"{names} would get the same MAC, which {uplink} allows only once"
            yield Fault("members", f"{reason}; use two parents, or {_KEEP_MACS}")


def _why_unfit(bond: Parameters, member: Allocation) -> str:
    """Return why a device cannot be a member, as a clause that follows its name, or ""."""
    parameters = member.parameters
    if _is_kind(member, "ipvlan"):
        return "is an ipvlan link, which receives only for addresses of its own; use macvlan"
    if parameters.vrf:
        return "cannot be in a VRF and a bond; set vrf only for the bond's request"
    if parameters.dhcp or _shares_subnet(bond, parameters):
        return "would have addresses that take traffic past the bond; set them only for the bond's request"
    return _why_mac_is_fixed(member) if own(bond).sets_macs else ""


def _why_mac_is_fixed(member: Allocation) -> str:
    """Return why the bond could not change a member's MAC, or ""."""
    attributes, own_parameters = member.device.attributes, member.parameters.own
    if attributes.get("linkLayer") == "InfiniBand":
        return f"is an InfiniBand link, whose address this mode would have to change; {_KEEP_MACS}"
    # Only a VF of the SR-IOV manager has this attribute, and the parameter trust.
    is_vf = "pfPciBusID" in attributes and hasattr(own_parameters, "trust")
    if is_vf and not own_parameters.trust and own_parameters.spoof_check is not False:
        return f"is a VF without trust, whose MAC this mode changes; set trust: true in its class, or {_KEEP_MACS}"
    return ""


def _shares_subnet(bond: Parameters, member: Parameters) -> bool:
    """Return whether the two have static addresses in one subnet, or take addresses from the same source."""
    bond_subnets = {ip_interface(address).network for address in bond.addresses}
    member_subnets = {ip_interface(address).network for address in member.addresses}
    has_same_source = bool(bond.address_from) and bond.address_from == member.address_from
    return bool(bond_subnets & member_subnets) or has_same_source


def shared_uplinks(members: Sequence[Allocation]) -> Iterator[Problem]:
    """Yield a warning for each PF or parent that several members depend on."""
    for uplink, names in _sharing(members):
        yield Problem(
            reason="BondNotRedundant",
            message=f"{names} share {uplink}, so they fail together",
            advice="offer devices of another port, and demand different ones with distinctAttribute",
        )


def overridden(bond: LinkInfo, ports: Sequence[Port]) -> Iterator[Problem]:
    """Yield a warning for each ``mtu`` and ``mac`` of a member that the bond has replaced."""
    for port in ports:
        if port.link is None or port.link.master != bond.index:
            continue

        wanted, member = port.allocation.parameters, _label(port.allocation)
        if wanted.mtu and wanted.mtu != port.link.mtu:
            yield Problem(
                reason=NOT_IN_FORCE,
                message=f"{member} has the MTU {port.link.mtu} in {bond.name}, not its own mtu {wanted.mtu}",
                advice="set the same mtu for the bond and all its members",
            )
        if wanted.mac and wanted.mac.lower() != port.link.mac:
            yield Problem(
                reason=NOT_IN_FORCE,
                message=f"{member} does not keep its mac {wanted.mac} in {bond.name}",
                advice="remove the member's mac; where a bond changes the MACs of its members, set mac for the bond",
            )


def unusable(bond: LinkInfo, ports: Sequence[Port]) -> Iterator[Problem]:
    """Yield a warning if members carry no traffic."""
    reasons = []
    for port in ports:
        if reason := _why_unusable(bond, port.link):
            reasons.append(f"{_label(port.allocation)} {reason}")

    if reasons:
        working = len(ports) - len(reasons)
        yield Problem(
            reason="BondDegraded",
            message=f"{bond.name} has {working} of {len(ports)} members: {', and '.join(reasons)}",
            advice="check the port and its cable; a member is used again when it returns",
        )


def _why_unusable(bond: LinkInfo, link: LinkInfo | None) -> str:
    if link is None:
        return "is lost"
    if link.master != bond.index:
        return "has left the bond"
    if link.carrier:
        return ""
    return "has no carrier" if link.up else "is down"


def _sharing(members: Sequence[Allocation]) -> Iterator[tuple[str, str]]:
    """Yield each PF or parent of more than one member, with a text that names those members."""
    users: dict[str, list[str]] = {}
    for member in members:
        for uplink in member.device.depends_on:
            users.setdefault(uplink, []).append(_label(member))
    return ((uplink, " and ".join(names)) for uplink, names in users.items() if len(names) > 1)


def _is_kind(member: Allocation, manager: str) -> bool:
    """Return whether that manager created the member's link. The identity of such a device names its manager."""
    return member.device.identity.startswith(f"tag:{manager}/")


def _label(member: Allocation) -> str:
    return f"{titles.of_allocation(member)} of request {member.request}"
