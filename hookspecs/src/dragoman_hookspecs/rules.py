"""Pure checks of single names and values, by the rules of the kernel and the Kubernetes API.

Each function returns None for a valid value, otherwise a short message to print after the field's path. The functions
accept only a value's normal form, which can go to the kernel as it is. The module ``values`` converts other spellings,
such as a MAC address with hyphens, into that form.
"""

import ipaddress
import re

from dragoman_hookspecs import values

__all__ = [
    "INTERFACE_NAME_BYTES",
    "MTU_MAX",
    "MTU_MIN",
    "MTU_MIN_IPV6",
    "dns_label",
    "dns_subdomain",
    "interface_address",
    "interface_name",
    "ip_address",
    "mac_address",
    "mtu",
    "not_broadcast",
    "route_destination",
    "sysctl_leaf",
    "sysctl_value",
    "vlan_id",
]

INTERFACE_NAME_BYTES = 15
"""IFNAMSIZ of the kernel, without the closing zero byte."""

MTU_MIN = 68
"""Minimum MTU of IPv4 (RFC 791)."""

MTU_MIN_IPV6 = 1280
"""Minimum MTU of IPv6 (RFC 8200); below it the kernel takes IPv6 off the link."""

MTU_MAX = 65536

_RESERVED_INTERFACE_NAMES = frozenset({"lo", "all", "default"})
# Visible ASCII. ``interface_name`` also refuses '/' and '..', which would leave the sysctl folder, ':', which marks an
# alias, and '%', which is a pattern that the kernel fills in.
_INTERFACE_NAME = re.compile(r"[!-~]+", re.ASCII)
_SYSCTL_LEAF = re.compile(r"[a-z0-9_]+", re.ASCII)
_DNS_LABEL_LENGTH = 63
_DNS_SUBDOMAIN_LENGTH = 253
_DNS_PART = re.compile(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?")


def interface_name(name: str) -> str | None:
    """Check a name for a link: the kernel's rule (``dev_valid_name``), and usable as one component of a sysctl path."""
    if not name:
        return "an interface name must not be empty"
    if len(name.encode(errors="surrogatepass")) > INTERFACE_NAME_BYTES:
        return f"an interface name has at most {INTERFACE_NAME_BYTES} bytes, {name!r} has more"
    if name in _RESERVED_INTERFACE_NAMES:
        return f"the interface name {name!r} is reserved"
    if name in (".", "..") or not _INTERFACE_NAME.fullmatch(name) or set(name) & set("/:%"):
        return f"{name!r} is not an interface name: visible ASCII without '/', ':' and '%', and not '.' or '..'"
    return None


def sysctl_leaf(name: str) -> str | None:
    """Check the leaf of an interface sysctl: one path component such as ``arp_filter``."""
    if not _SYSCTL_LEAF.fullmatch(name):
        return f"{name!r} is not the plain name of an interface sysctl, such as 'arp_filter'"
    return None


def sysctl_value(value: str) -> str | None:
    """Check what is written to a sysctl: one line."""
    if not value or not value.isprintable():
        return f"{value!r} is not a sysctl value: one line of text"
    return None


def mac_address(address: str) -> str | None:
    """Check a MAC address for a link: six bytes with colons, unicast, not zero."""
    if message := values.MAC.error(address):
        return message
    normal = values.MAC.parse(address)
    if normal != address.lower():
        return f"{address!r} must be written {normal}"
    if int(address[:2], 16) & 1:  # the lowest bit of the first byte
        return f"{address!r} is a multicast address"
    if int(address.replace(":", ""), 16) == 0:
        return f"{address!r} is the zero address"
    return None


def vlan_id(number: int) -> str | None:
    """Check a VLAN id (802.1Q): 0 to 4094, where 0 means none."""
    return None if 0 <= number <= 4094 else f"a VLAN id is 0–4094, not {number}"


def mtu(size: int) -> str | None:
    """Check an MTU in bytes. Whether the device can do it is for the kernel to say."""
    return None if MTU_MIN <= size <= MTU_MAX else f"an MTU is {MTU_MIN}–{MTU_MAX}, not {size}"


def ip_address(address: str) -> str | None:
    """Check an IPv4 or IPv6 address without prefix or zone."""
    return values.IP_ADDRESS.error(address)


def interface_address(address: str) -> str | None:
    """Check the address of a link: an IPv4 or IPv6 address with its prefix length, such as ``192.0.2.1/24``."""
    return values.INTERFACE_ADDRESS.error(address)


def not_broadcast(address: str) -> str | None:
    """Check that a link's address, such as ``192.0.2.255/24``, is not its subnet's broadcast address.

    The kernel accepts one, so this is only worth a warning. IPv6, a /31 and a /32 have no broadcast address.
    """
    try:
        parsed = ipaddress.IPv4Interface(address)
    except ValueError:
        return None
    if parsed.network.num_addresses <= 2 or parsed.ip != parsed.network.broadcast_address:
        return None
    return f"{parsed.ip} is the broadcast address of {parsed.network}, so other hosts cannot reach it"


def route_destination(text: str) -> str | None:
    """Check the destination of a route: ``default``, or a network whose host bits are zero."""
    if message := values.ROUTE_DESTINATION.error(text):
        return message
    normal = values.ROUTE_DESTINATION.parse(text)
    return None if "/" in text or text == normal else f"{text!r} must be written {normal}"


def dns_label(name: str) -> str | None:
    """Check a DNS label (RFC 1123), which device names and claim names in paths are."""
    if len(name) > _DNS_LABEL_LENGTH or not _DNS_PART.fullmatch(name):
        return (
            f"{name!r} is not a DNS label: at most 63 of a-z, 0-9 and '-', beginning and ending with a letter or digit"
        )
    return None


def dns_subdomain(name: str) -> str | None:
    """Check a DNS subdomain as the API server does for the names of most objects: one part may be longer than 63."""
    if len(name) > _DNS_SUBDOMAIN_LENGTH or not all(map(_DNS_PART.fullmatch, name.split("."))):
        rule = "at most 253 of a-z, 0-9, '-' and '.', with a letter or digit at each end"
        return f"{name!r} is not a DNS subdomain: {rule}"
    return None
