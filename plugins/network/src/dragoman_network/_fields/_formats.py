"""Reads the items of a Network's ``ranges`` and ``exclude``, and says how to correct a refused one."""

import contextlib
from ipaddress import IPv4Interface, IPv4Network, IPv6Interface, IPv6Network, ip_interface, ip_network
from typing import Final, NamedTuple

from dragoman_hookspecs import values
from dragoman_kit.pools import ipset


class Range(NamedTuple):
    """An item of ``ranges``: a subnet, or the part of one that pods get their addresses from.

    >>> print(Range.of("192.0.2.200-192.0.2.250/24").subnet)
    192.0.2.0/24
    """

    subnet: IPv4Network | IPv6Network
    first: str = ""
    """Empty for the whole subnet, like ``last``."""
    last: str = ""

    @classmethod
    def of(cls, text: str) -> Range:
        """Parse ``CIDR`` or ``FIRST-LAST/LENGTH``. Raises ``ValueError``."""
        first, dash, rest = text.replace(" ", "").partition("-")
        if not dash:
            return cls(ip_network(text))
        start, end = ip_interface(first), ip_interface(rest)
        if start.version != end.version or start.ip not in end.network or int(end) < int(start):
            raise ValueError(text)
        return cls(end.network, str(start.ip), str(end.ip))

    @property
    def span(self) -> range:
        """Its addresses, as the numbers of ``ipset``."""
        return ipset.parse(f"{self.first}-{self.last}" if self.first else str(self.subnet))

    def __str__(self) -> str:
        return f"{self.first}-{self.last}/{self.subnet.prefixlen}" if self.first else str(self.subnet)


def span(exclusion: str) -> range:
    """Return the addresses of an item of ``exclude``. Raises ``ValueError``."""
    return ipset.parse(exclusion.replace(" ", ""))


def _exclusion(text: str) -> str:
    span(text)  # only to check it
    return text


def _with_host_bits(value: object) -> IPv4Interface | IPv6Interface | None:
    """Return a value such as ``10.7.0.128/24``, whose address is not the first of its subnet. Otherwise None."""
    try:
        written = ip_interface(str(value))
    except ValueError:
        return None
    return written if int(written) != int(written.network[0]) else None


def _range_advice(value: object) -> str:
    if isinstance(value, dict):
        return _pool_range_advice(value)
    if isinstance(value, str) and "-" in value:
        if "/" not in value:
            return "add the subnet's prefix length, as in 192.0.2.200-192.0.2.250/24"
        return "write FIRST-LAST/LENGTH, with two addresses of that subnet in ascending order"
    if not (written := _with_host_bits(value)):
        return values.INTERFACE_ADDRESS.advice(value)

    subnet, start = written.network, written.ip
    ways = [f"it has host bits, so write {subnet} for the whole subnet"]
    if subnet[1] != start != subnet[-1]:
        ways.append(f"to start at {start}, write {_part(subnet, start, None)}")
    remaining = int(subnet[-1]) - int(start) + 1
    if remaining > 2 and remaining.bit_count() == 1:  # the addresses from the start on are a subnet themselves
        prefix_length = start.max_prefixlen - (remaining - 1).bit_length()
        ways.append(f"if the subnet itself is smaller, write {start}/{prefix_length}")
    return "; ".join(ways)


def _pool_range_advice(written: dict[object, object]) -> str:
    """Return how a Network spells an AddressPool's ``{cidr, start, end}``."""
    text = "FIRST-LAST/LENGTH, such as 192.0.2.200-192.0.2.250/24"
    with contextlib.suppress(ValueError):
        subnet = ip_network(str(written.get("cidr")), strict=False)
        start, end = written.get("start"), written.get("end")
        text = str(Range.of(_part(subnet, start, end)) if start or end else subnet)
    fields = {"gateway": "gateways", "exclude": "exclude"}
    moved = [f", and its {key} under spec.{field}" for key, field in fields.items() if key in written]
    return f"write {text}{''.join(moved)}"


def _part(subnet: IPv4Network | IPv6Network, start: object, end: object) -> str:
    """Spell a part of a subnet. A missing end is the subnet's first or last host."""
    has_reserved = subnet.num_addresses > 2
    first, last = subnet[1 if has_reserved else 0], subnet[-2 if has_reserved and subnet.version == 4 else -1]
    return f"{start or first}-{end or last}/{subnet.prefixlen}"


def _exclusion_advice(value: object) -> str:
    if not (written := _with_host_bits(value)):
        return ""
    return f"it has host bits, so write {written.network} for that whole network, {written.ip} alone, or FIRST-LAST"


_IP = values.IP_ADDRESS.pattern
RANGE: Final = values.Format(
    expected="a subnet such as 192.0.2.0/24, or a part of one",
    pattern=f"({_IP} ?- ?)?{values.INTERFACE_ADDRESS.pattern}",
    convert=lambda text: str(Range.of(text)),
    advice=_range_advice,
)
EXCLUSION: Final = values.Format(
    expected="an address, a network, or a range in ascending order such as 192.0.2.1-192.0.2.9",
    pattern=f"{_IP}(/[0-9]+| ?- ?{_IP})?",
    convert=_exclusion,
    advice=_exclusion_advice,
)
