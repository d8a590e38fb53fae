"""Finds the addresses which show that somebody has configured a link for the host's own use."""

from ipaddress import IPv4Interface, IPv6Interface, ip_interface

from dragoman_kit.host import _lifetimes
from dragoman_kit.netlink import Netlink, _configure, _prefilters

_SLAAC_PREFIX_LENGTH = 64
_PERMANENT = 0x80
"""IFA_F_PERMANENT. An address from an advertisement lacks it, even if its lifetime is unlimited."""


def configured_address(netlink: Netlink, index: int) -> str:
    """Return a link's first global address that is not autoconfigured, with its prefix length, or "".

    A DHCP lease counts, because somebody has chosen to run a client on the link. Raises ``OSError``.
    """
    for entry in netlink.addresses(index, where=_prefilters.is_routable_address):
        address = ip_interface((_configure.own_ip(entry), entry["prefixlen"]))
        if not _is_autoconfigured(address, expires=_lifetimes.expires(entry), flags=entry.get("flags", 0)):
            return str(address)
    return ""


def _is_autoconfigured(address: IPv4Interface | IPv6Interface, *, expires: bool, flags: int) -> bool:
    if address.ip.is_link_local:  # Some programs give 169.254.0.0/16 the global scope.
        return True
    # NetworkManager and systemd-networkd form such addresses in place of the kernel, so no flag marks them all.
    # DHCPv6 leases single addresses.
    is_dynamic = expires or not flags & _PERMANENT
    return address.version == 6 and is_dynamic and address.network.prefixlen == _SLAAC_PREFIX_LENGTH
