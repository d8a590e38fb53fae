"""Finds the MACs and addresses that count as a link's own for the source check.

The *source check* drops the frames that a pod sends with any other MAC or address.

``observe`` reads those that the link has in its pod, and ``assigned`` returns those that Dragoman gives it. The
functions raise ``OSError`` or ``DeviceError``.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from ipaddress import IPv6Address, ip_interface
from typing import Final

from dragoman_hookspecs import Attachment, Link
from dragoman_kit import netns
from dragoman_kit.host import identity
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, nlattr, wire
from dragoman_policy._source_check.rules import SourceAddresses

_RTM_GETLINK, _LINK_ATTRIBUTES = 18, 32  # the message type, and the offset of the attributes in its reply
_LINKINFO, _SLAVE_DATA, _BOND_PERMANENT_MAC = 18, 5, 4  # attribute types, each nested in the one before
_DAD_FAILED, _TENTATIVE = 0x08, 0x40  # flags of an address
_SCOPE_GLOBAL: Final = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class ObservedLink:
    """A link in its pod, as the kernel shows it."""

    link: LinkInfo
    members: Sequence[LinkInfo]
    """Its members, if it is a bond."""
    indexes: Mapping[str, int]
    """The indexes of all the pod's links, by name."""
    own: SourceAddresses
    """A bond and its members send each other's frames, so this covers all of them."""
    usable: frozenset[str]
    """The link's global addresses that are past duplicate address detection."""


def observe(attachment: Attachment) -> ObservedLink | None:
    """Read a link, or return None while it is not in the pod. Raises ``FileNotFoundError`` once the pod is gone."""
    with netns.opened(attachment.netns) as handle, Netlink.inside(handle) as netlink:
        links = netlink.links()
        if (link := _find(attachment, links)) is None:
            return None

        bond, members = _bond_of(link, links)
        group = [bond, *members] if bond else [link]
        macs = {info.mac for info in group if info.mac}
        for member in members:
            macs.update(_mac_before_bond(netlink, member))
        addresses = _addresses(netlink, group)

    return ObservedLink(
        link=link,
        members=members if link is bond else (),
        indexes={info.name: info.index for info in links},
        own=SourceAddresses(frozenset(macs), frozenset(addresses)),
        usable=frozenset(ip for ip, entry in addresses.items() if _is_usable(entry, link)),
    )


def assigned(attachment: Attachment, mac: str | None) -> SourceAddresses:
    """Return the MAC and addresses that Dragoman gives the link. ``mac`` is the one that it has on the host."""
    parameters = attachment.record.allocation.parameters
    macs = filter(None, [parameters.mac or mac])
    provided = attachment.record.addresses
    if provided and provided.is_mac_unproven and attachment.record.attached is None:
        macs = filter(None, [parameters.mac, mac])  # The link probes from the MAC that it has on the host.
    addresses = frozenset(str(ip_interface(address).ip) for address in parameters.addresses)
    return SourceAddresses(frozenset(macs), addresses, awaits_lease=bool(parameters.dhcp))


def link_local(mac: str) -> str:
    """Return the IPv6 address that the kernel derives from a MAC (RFC 4291, appendix A)."""
    first, *rest = bytes.fromhex(mac.replace(":", ""))
    # The prefix fe80::/64, and then the MAC with its "local" bit inverted and ff:fe in its middle.
    return str(IPv6Address(bytes([0xFE, 0x80, *bytes(6), first ^ 2, *rest[:2], 0xFF, 0xFE, *rest[2:]])))


def _find(attachment: Attachment, links: Sequence[LinkInfo]) -> LinkInfo | None:
    """Find the attached link. Its name comes first, because a bond can change the MAC that identifies a member."""
    if named := next((link for link in links if link.name == attachment.interface), None):
        return named
    target = attachment.record.prepared.target if attachment.record.prepared else None
    if not attachment.record.attached or not isinstance(target, Link):
        return None
    # The link is attached, but has another name now. Search by identity, and skip bonds unless the link is itself
    # created in the pod, because a bond takes the MAC of a member.
    return identity.find((link for link in links if link.kind != "bond" or target.created_in_pod), target.identity)


def _bond_of(link: LinkInfo, links: Sequence[LinkInfo]) -> tuple[LinkInfo | None, list[LinkInfo]]:
    """Return the bond that the link is or belongs to, and its members."""
    for bond in links:
        if bond.kind == "bond" and bond.index in (link.index, link.master):
            return bond, [member for member in links if member.master == bond.index]
    return None, []


def _addresses(netlink: Netlink, links: Sequence[LinkInfo]) -> dict[str, Entry]:
    """Return the links' addresses by IP, without those that duplicate address detection found on another host."""
    indexes = {link.index for link in links}
    by_ip = {}
    for entry in netlink.addresses(0):  # index 0: of all links
        if entry["index"] in indexes and not entry["flags"] & _DAD_FAILED:
            by_ip[str(entry.get("local", entry["address"]))] = entry
    return by_ip


def _is_usable(address: Entry, link: LinkInfo) -> bool:
    return address["index"] == link.index and address["scope"] == _SCOPE_GLOBAL and not address["flags"] & _TENTATIVE


def _mac_before_bond(netlink: Netlink, member: LinkInfo) -> Iterator[str]:
    """Yield the MAC that a link had before it joined its bond. LACP still sends from that."""
    (message,) = netlink.request(wire.LINK, _RTM_GETLINK, {"index": member.index})
    value = message[_LINK_ATTRIBUTES:]
    for type_ in (_LINKINFO, _SLAVE_DATA, _BOND_PERMANENT_MAC):
        value = dict(nlattr.split(value)).get(type_, b"")
    if value:
        yield value.hex(":")
