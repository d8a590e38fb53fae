"""Makes a pod send from a link's assigned IPv6 address, and not from one that it autoconfigures in the same subnet.

The two tie in the kernel's choice of a source (RFC 6724, section 5), and then the newer one wins. *Address labels*
break the tie, because the kernel prefers a source that has the destination's label. For the assigned address
2001:db8:1::25 on a link with the MAC 02:00:00:00:00:01, ``ip addrlabel`` shows these entries for the link::

    2001:db8:1::25/128          label 1      that of all other global addresses
    2001:db8:1::ff:fe00:1/128   label 218    the autoconfigured address, which so matches no destination
    fc00::/7, 2002::/16, ...    label 1      instead of their own, which would leave a tie for these destinations

Addresses of other prefixes lose nothing: they tie, and the longest match with the destination decides.
The labels are in place before the first advertisement, so nothing has to follow the routers.

Temporary and stable-privacy addresses cannot be predicted, so there the whole /64 gets the label 218. The neighbours
then have that label too, and the route to their subnet names the assigned address as its source.
"""

import socket
import struct
from collections.abc import Sequence
from ipaddress import IPv6Address, IPv6Interface, IPv6Network
from pathlib import Path

from dragoman_kit import netns
from dragoman_kit.netlink import LinkInfo, Netlink, _rtnl, nlattr
from dragoman_kit.pod._routing import entries, numbers

_GLOBAL_LABEL, _AUTOCONFIGURED_LABEL = 1, 218
_KERNEL_LABELS = {
    IPv6Network("2001::/32"): 6,
    IPv6Network("2002::/16"): 2,
    IPv6Network("3ffe::/16"): 12,
    IPv6Network("fc00::/7"): 5,
}
"""The routable prefixes that have a label of their own in a new network namespace."""
_SLAAC_LENGTH = 64
_EUI64_MODES = (0, 1)
"""The values of ``addr_gen_mode`` with which autoconfigured addresses are derived from the MAC."""
_PREFER_TEMPORARY = 2
"""From this value of ``use_tempaddr`` on, a temporary address wins a tie."""

_RTM_NEWADDRLABEL, _IFAL_ADDRESS, _IFAL_LABEL = 72, 1, 2
_LABEL_HEADER = struct.Struct("=BxBxII")
"""``struct ifaddrlblmsg``: family, prefix length, link index and sequence number."""


def prefer_assigned(inside: Netlink, handle: int, proc: Path, link: LinkInfo, addresses: Sequence[str]) -> None:
    """Prefer the IPv6 ones of ``addresses``, which are on the link. ``handle`` is the pod's. Raises ``OSError``."""
    ipv6 = [IPv6Interface(address) for address in addresses if ":" in address]
    assigned = [address for address in ipv6 if not address.is_link_local]
    if not assigned:
        return

    with netns.entered(handle):
        folder = proc / "sys/net/ipv6/conf" / link.name
        prefers_temporary = int((folder / "use_tempaddr").read_text()) >= _PREFER_TEMPORARY
        is_from_mac = int((folder / "addr_gen_mode").read_text()) in _EUI64_MODES
    identifier = _identifier(link) if is_from_mac and not prefers_temporary else None

    # With one label for all, a temporary address of a private prefix would become the source for the internet.
    labels = {} if prefers_temporary else dict.fromkeys(_KERNEL_LABELS, _GLOBAL_LABEL)
    for address in assigned:
        prefix = IPv6Network((address.ip, _SLAAC_LENGTH), strict=False)
        autoconfigured = prefix if identifier is None else IPv6Network(prefix[identifier])
        labels[autoconfigured] = _AUTOCONFIGURED_LABEL
    for address in assigned:
        labels[IPv6Network(address.ip)] = _kernel_label(address.ip) if prefers_temporary else _GLOBAL_LABEL
    inside.exchange(*(_label_request(link.index, prefix, label) for prefix, label in labels.items()))

    if identifier is None:
        _set_subnet_sources(inside, link.index, assigned)


def _identifier(link: LinkInfo) -> int | None:
    """Return the last 64 bits of the link's autoconfigured addresses (RFC 4291, appendix A), if its MAC shows them."""
    mac = bytes.fromhex((link.mac or "").replace(":", ""))
    if len(mac) != 6 or link.kind == "ipvlan":  # The ipvlan links of a parent share its MAC, and each adds a number.
        return None
    return int.from_bytes(bytes([mac[0] ^ 2, *mac[1:3], 0xFF, 0xFE, *mac[3:]]))


def _kernel_label(address: IPv6Address) -> int:
    return next((label for prefix, label in _KERNEL_LABELS.items() if address in prefix), _GLOBAL_LABEL)


def _label_request(index: int, prefix: IPv6Network, label: int) -> tuple[int, int, bytes]:
    payload = (
        _LABEL_HEADER.pack(socket.AF_INET6, prefix.prefixlen, index, 0)
        + nlattr.pack(_IFAL_ADDRESS, prefix.network_address.packed)
        + nlattr.pack(_IFAL_LABEL, struct.pack("=I", label))
    )
    return _RTM_NEWADDRLABEL, _rtnl.NLM_F_ACK | _rtnl.NLM_F_CREATE | _rtnl.NLM_F_REPLACE, payload


def _set_subnet_sources(inside: Netlink, index: int, assigned: Sequence[IPv6Interface]) -> None:
    """Give the kernel's route to each subnet its first assigned address as the preferred source."""
    sources: dict[entries.Subnet, str] = {address.network: str(address.ip) for address in reversed(assigned)}
    with entries.LOCK:
        for route in entries.routes_of(inside, index):
            source = sources.get(entries.destination(route))
            if source and route["proto"] == numbers.KERNEL and "prefsrc" not in route:
                # A replacement would hit the first route to the subnet, which may be another link's.
                entries.delete_route(inside, route)
                inside.add_route(entries.changed(route, prefsrc=source, flags=0), append=True)
