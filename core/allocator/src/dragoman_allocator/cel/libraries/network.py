"""Kubernetes' CEL libraries for IP addresses (``ip``) and prefixes (``cidr``).

They reject addresses with a zone, and IPv4-mapped IPv6 addresses. ``OVERLOADS``, at the end, declares each signature of
each function, with Kubernetes' ID for it and the Python function that runs it.
"""

import re
from dataclasses import dataclass
from ipaddress import IPv4Address, IPv6Address
from typing import Final

from dragoman_allocator.cel import costs, operators, values
from dragoman_allocator.cel.errors import EvaluationError
from dragoman_allocator.cel.functions import function, method
from dragoman_allocator.cel.types import CIDR, IP

type _Address = IPv4Address | IPv6Address
_BITS: Final = re.compile(r"0|[1-9][0-9]{0,2}")
"""A prefix length, without leading zeros."""
_MAPPED: Final = 0xFFFF
"""The upper 96 bits of an IPv4-mapped IPv6 address (::ffff:0:0/96)."""


@dataclass(frozen=True, slots=True)
class Address:
    """A value of type ``net.IP``."""

    ip: _Address

    def __str__(self) -> str:
        return str(self.ip)


@dataclass(frozen=True, slots=True)
class Prefix:
    """A value of type ``net.CIDR``; bits beyond the length may be set."""

    ip: _Address
    length: int

    def __str__(self) -> str:
        return f"{self.ip}/{self.length}"

    def masked(self) -> Prefix:
        """Clear the bits beyond the length."""
        host_bits = self.ip.max_prefixlen - self.length
        return Prefix(type(self.ip)(int(self.ip) >> host_bits << host_bits), self.length)

    def covers(self, ip: _Address) -> bool:
        """Return whether the address is within the prefix."""
        host_bits = self.ip.max_prefixlen - self.length
        return type(ip) is type(self.ip) and int(ip) >> host_bits == int(self.ip) >> host_bits


# Tell the evaluator each class's CEL type, how to compare it, and its size in bytes, by which calls are priced.
values.register(Address, IP)
values.register(Prefix, CIDR)
operators.register_equality(Address, lambda a, b: a == b)
operators.register_equality(Prefix, lambda a, b: a == b)
costs.register_size(Address, lambda address: address.ip.max_prefixlen // 8)
costs.register_size(Prefix, lambda prefix: (prefix.length + 7) // 8)


def _parse(text: str) -> _Address:
    if ":" not in text:
        return IPv4Address(text)
    if "%" in text:
        raise ValueError("zone")
    ip = IPv6Address(text)
    if int(ip) >> 32 == _MAPPED:
        raise ValueError("IPv4-mapped IPv6 address")
    return ip


def _address(text: str) -> Address:
    try:
        return Address(_parse(text))
    except ValueError as error:
        raise EvaluationError(f'IP Address "{text}" parse error during conversion from string: {error}') from None


def _prefix(text: str) -> Prefix:
    try:
        address, slash, bits = text.rpartition("/")
        if not slash or _BITS.fullmatch(bits) is None:
            raise ValueError("no prefix length")
        ip = _parse(address)
        if int(bits) > ip.max_prefixlen:
            raise ValueError("prefix length out of range")
        return Prefix(ip, int(bits))
    except ValueError as error:
        raise EvaluationError(f"network address parse error during conversion from string: {error}") from None


def _is_address(text: str) -> bool:
    try:
        _parse(text)
    except ValueError:
        return False
    return True


def _is_prefix(text: str) -> bool:
    try:
        _prefix(text)
    except EvaluationError:
        return False
    return True


def _contains(outer: Prefix, inner: Prefix) -> bool:
    return outer.length <= inner.length and outer.covers(inner.ip)


def _global_unicast(address: Address) -> bool:
    ip = address.ip
    if ip.version == 4 and int(ip) in (0, 2**32 - 1):  # 0.0.0.0 and 255.255.255.255
        return False
    return not (ip.is_unspecified or ip.is_loopback or ip.is_multicast or ip.is_link_local)


def _link_local_multicast(address: Address) -> bool:
    """Return whether the address is in 224.0.0.0/24, or is IPv6 multicast with link-local scope."""
    ip = address.ip
    if ip.version == 4:
        return ip.packed[:3] == bytes((224, 0, 0))
    scope = ip.packed[1] & 0x0F
    return ip.is_multicast and scope == 2


OVERLOADS: Final = (
    function("ip", "string -> IP", "string_to_ip", _address),
    function("isIP", "string -> bool", "is_ip", _is_address),
    function("ip.isCanonical", "string -> bool", "ip_is_canonical", lambda text: str(_address(text)) == text),
    function("string", "IP -> string", "ip_to_string", str),
    method("family", "IP -> int", "ip_family", lambda address: address.ip.version),
    method("isUnspecified", "IP -> bool", "ip_is_unspecified", lambda address: int(address.ip) == 0),
    method("isLoopback", "IP -> bool", "ip_is_loopback", lambda address: address.ip.is_loopback),
    method("isLinkLocalMulticast", "IP -> bool", "ip_is_link_local_multicast", _link_local_multicast),
    method("isLinkLocalUnicast", "IP -> bool", "ip_is_link_local_unicast", lambda address: address.ip.is_link_local),
    method("isGlobalUnicast", "IP -> bool", "ip_is_global_unicast", _global_unicast),
    function("cidr", "string -> CIDR", "string_to_cidr", _prefix),
    function("isCIDR", "string -> bool", "is_cidr", _is_prefix),
    function("string", "CIDR -> string", "cidr_to_string", str),
    method("containsIP", "CIDR, string -> bool", "cidr_contains_ip_string", lambda a, b: a.covers(_address(b).ip)),
    method("containsIP", "CIDR, IP -> bool", "cidr_contains_ip_ip", lambda a, b: a.covers(b.ip)),
    method("containsCIDR", "CIDR, string -> bool", "cidr_contains_cidr_string", lambda a, b: _contains(a, _prefix(b))),
    method("containsCIDR", "CIDR, CIDR -> bool", "cidr_contains_cidr", _contains),
    method("ip", "CIDR -> IP", "cidr_ip", lambda prefix: Address(prefix.ip)),
    method("prefixLength", "CIDR -> int", "cidr_prefix_length", lambda prefix: prefix.length),
    method("masked", "CIDR -> CIDR", "cidr_masked", Prefix.masked),
)
IS_MASK: Final = method("isMask", "CIDR -> bool", "cidr_is_mask", lambda prefix: prefix.masked().ip == prefix.ip)
"""Apart from the others, because it exists only from Kubernetes 1.38 on."""
