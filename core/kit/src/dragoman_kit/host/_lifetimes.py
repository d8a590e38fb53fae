"""Handles the addresses and routes of a link's snapshot that expire: from DHCP, DHCPv6 and router advertisements.

A *snapshot* is the record of a link's state on the host, taken before the link moves into a pod. A daemon on the host
renews what expires, and cannot while the link is in a pod. So a pod does not inherit such addresses and routes, and the
host gets back only what is left of their lifetimes.

Addresses and routes are ``Entry`` dictionaries with the kernel's netlink fields. An address has its remaining seconds
in ``cacheinfo``: ``ifa_valid`` until it is removed, and ``ifa_preferred`` until new connections stop using it. A route
has them in ``expires``.
"""

import ipaddress
import math
import socket
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

from dragoman_hookspecs import DeviceError, Parameters
from dragoman_kit.netlink import Entry, _configure, gateway_of
from dragoman_kit.netlink._link_snapshot import LinkSnapshot

_FOREVER = 0xFFFFFFFF
"""The kernel's value for an unlimited lifetime. As the age of a snapshot, it makes every limited lifetime expire."""
_BOOT_ID = Path("/proc/sys/kernel/random/boot_id")
_STAMPS_PER_SECOND, _STAMP_RANGE = 100, 2**32
"""The kernel stamps an address in hundredths of a second, with a 32-bit number that wraps around."""
_STAMP_SKEW = 1.0
"""Seconds by which the kernel's tick counter and ``time.monotonic`` may differ."""
# The kernel's RTPROT_DHCP, RTN_UNICAST, RTNH_F_ONLINK and IFA_F_NOPREFIXROUTE.
_PROTO_DHCP, _TYPE_UNICAST, _ON_LINK, _NO_PREFIX_ROUTE = 16, 1, 0x4, 0x200

_USE_DHCP = "set dhcp: true, so that the pod takes the lease over and Dragoman renews it"
_USE_AUTOCONF = (
    'set interfaceSysctlIPv6: {accept_ra: "1", disable_ipv6: "0"}, so that the pod configures itself from router '
    'advertisements, or accept_ra: "0" to do without; a DHCPv6 address that is reserved for the link can be listed in '
    "addresses"
)

type Network = ipaddress.IPv4Network | ipaddress.IPv6Network
type Inheritable = Literal["addresses", "routes", "neighbours"]


def expires(entry: Entry) -> bool:
    """Return whether an address or a route of a snapshot has a finite lifetime."""
    return "expires" in entry or entry.get("cacheinfo", {}).get("ifa_valid", _FOREVER) != _FOREVER


def ip_of(entry: Entry) -> str:
    """Return the link's own IP in an address entry. For a point-to-point address, the key ``address`` is the peer."""
    return str(entry.get("local", entry["address"]))


def leased_ip(snapshot: LinkSnapshot) -> str | None:
    """Return the IPv4 address that the host had from DHCP, if any."""
    ipv4 = (entry for entry in snapshot["addresses"] if entry["family"] == socket.AF_INET)
    return next((ip_of(entry) for entry in ipv4 if expires(entry)), None)


def inherited(snapshot: LinkSnapshot, parameters: Parameters, what: Inheritable) -> list[Entry]:
    """Return the ``addresses``, ``routes`` or ``neighbours`` of a snapshot that the pod gets."""
    return [entry for entry in snapshot[what] if not expires(entry)] if what in parameters.inherit else []


def check_inherit(snapshot: LinkSnapshot, parameters: Parameters) -> None:
    """Raise ``DeviceError`` if something to inherit expires, unless the parameters say what takes its place."""
    listed = {ipaddress.ip_interface(address).ip for address in parameters.addresses}
    expiring: list[tuple[int, str]] = []  # the family and the description of each
    if "addresses" in parameters.inherit:
        for entry in filter(expires, snapshot["addresses"]):
            if ipaddress.ip_address(ip_of(entry)) not in listed:  # The pod gets a listed address for good.
                expiring.append((entry["family"], f"address {ip_of(entry)}/{entry['prefixlen']}"))
    if "routes" in parameters.inherit:
        for entry in filter(expires, snapshot["routes"]):
            expiring.append((entry["family"], f"route {_configure.describe_route(entry)}"))

    problems = []
    for family, replaced, client, advice in (
        (socket.AF_INET, parameters.dhcp, "DHCP client", _USE_DHCP),
        (socket.AF_INET6, "accept_ra" in parameters.interface_sysctl_ipv6, "SLAAC or DHCPv6 client", _USE_AUTOCONF),
    ):
        names = [name for entry_family, name in expiring if entry_family == family]
        if names and not replaced:
            problems.append(
                f"{', '.join(names)} would expire in the pod, where the node's {client} cannot renew it; {advice}"
            )
    if problems:
        raise DeviceError(f"cannot inherit from link {snapshot['name']}: {'. Also, '.join(problems)}")


def stamped(snapshot: LinkSnapshot) -> LinkSnapshot:
    """Add the present time to a new snapshot, if any lifetime in it counts from there."""
    if not _has_lifetimes(snapshot):
        return snapshot
    return snapshot | {"taken": {"boot_id": _BOOT_ID.read_text().strip(), "seconds": _since_boot()}}


def aged(snapshot: LinkSnapshot) -> LinkSnapshot:
    """Return a snapshot with the lifetimes that are left now, and without what has expired or depends on that."""
    if not _has_lifetimes(snapshot):
        return snapshot

    age = _age(snapshot)
    addresses, lost = _age_addresses(snapshot["addresses"], age)
    routes, ended = _age_routes(snapshot["routes"], age, lost, addresses)

    # The kernel would refuse a route or nexthop whose gateway was reachable only through what has expired.
    gone = [*map(_subnet, lost), *_on_link(addresses=(), routes=ended)]
    gateways = _Gateways(gone=gone, reachable=_on_link(addresses, routes))
    lost_ips = set(map(ip_of, lost))
    return {
        **snapshot,
        "addresses": addresses,
        "routes": [kept for entry in routes if (kept := _still_routable(entry, snapshot["ifindex"], gateways))],
        "nexthops": [entry for entry in snapshot.get("nexthops", ()) if gateways.reach(_gateway_of(entry), entry)],
        "rules": [rule for rule in snapshot["rules"] if not _is_for(rule, lost_ips)],
    }


def _age_addresses(addresses: Sequence[Entry], age: int) -> tuple[list[Entry], list[Entry]]:
    """Return the addresses that are still valid after ``age`` seconds, and those that have expired."""
    valid, expired = [], []
    for recorded in addresses:
        address = _aged_address(recorded, age)
        if expires(address) and not address["cacheinfo"]["ifa_valid"]:
            expired.append(address)
        else:
            valid.append(address)
    return valid, expired


def _age_routes(
    routes: Sequence[Entry], age: int, lost_addresses: Sequence[Entry], valid_addresses: Sequence[Entry]
) -> tuple[list[Entry], list[Entry]]:
    """Return the routes that are still valid, and those that have expired or came with a lost address."""
    valid, ended = [], []
    for recorded in routes:
        route = recorded | {"expires": _left(recorded["expires"], age)} if expires(recorded) else recorded
        if route.get("expires") == 0 or _came_with(route, lost_addresses, valid_addresses):
            ended.append(route)
        else:
            valid.append(route)
    return valid, ended


def _has_lifetimes(snapshot: LinkSnapshot) -> bool:
    return any(map(_counts_down, (*snapshot["addresses"], *snapshot["routes"])))


def _counts_down(entry: Entry) -> bool:
    """Return whether either lifetime is running: an address that is valid forever can still cease to be preferred."""
    return expires(entry) or entry.get("cacheinfo", {}).get("ifa_preferred", 0) not in (0, _FOREVER)


def _since_boot() -> float:
    return time.clock_gettime(time.CLOCK_BOOTTIME)


def _age(snapshot: LinkSnapshot) -> int:
    """Return the seconds since a snapshot was taken. Where that is not known exactly, return more, never less."""
    if taken := snapshot.get("taken"):
        same_boot = taken["boot_id"] == _BOOT_ID.read_text().strip()
        return math.ceil(_since_boot() - taken["seconds"]) if same_boot else _FOREVER

    # Older snapshots have no time, but cannot be older than the kernel's last update of one of their addresses.
    now = (time.monotonic() + _STAMP_SKEW) * _STAMPS_PER_SECOND
    ages = [
        (now - entry["cacheinfo"]["tstamp"]) % _STAMP_RANGE for entry in snapshot["addresses"] if "cacheinfo" in entry
    ]
    return math.ceil(min(ages) / _STAMPS_PER_SECOND) if ages else _FOREVER


def _left(seconds: int, age: int) -> int:
    return seconds if seconds == _FOREVER else max(seconds - age, 0)


def _aged_address(entry: Entry, age: int) -> Entry:
    if life := entry.get("cacheinfo"):
        return entry | {"cacheinfo": life | {key: _left(life[key], age) for key in ("ifa_preferred", "ifa_valid")}}
    return entry


def _subnet(address: Entry) -> Network:
    return ipaddress.ip_network((address["address"], address["prefixlen"]), strict=False)


def _destination(route: Entry) -> Network | None:
    return ipaddress.ip_network((route["dst"], route["dst_len"]), strict=False) if "dst" in route else None


def _came_with(route: Entry, lost: Sequence[Entry], kept: Sequence[Entry]) -> bool:
    """Return whether a route depends on an expired (``lost``) address.

    It does if that address is its source, if it leads to a subnet in which no ``kept`` address remains, or if it came
    from DHCP and no leased address remains.
    """
    lost = [entry for entry in lost if entry["family"] == route["family"]]
    kept = [entry for entry in kept if entry["family"] == route["family"]]
    if not lost:
        return False
    if route.get("prefsrc") in set(map(ip_of, lost)):
        return True
    abandoned_subnets = set(map(_subnet, lost)) - set(map(_subnet, kept))
    if _destination(route) in abandoned_subnets:
        return True
    return route["proto"] == _PROTO_DHCP and not any(map(expires, kept))


def _on_link(addresses: Sequence[Entry], routes: Sequence[Entry]) -> list[Network]:
    """Return the networks in which these addresses and routes make a gateway reachable."""
    direct = [
        _destination(route)
        for route in routes
        if route["type"] == _TYPE_UNICAST and not route.keys() & {"gateway", "via", "multipath"}
    ]
    subnets = [_subnet(entry) for entry in addresses if not entry["flags"] & _NO_PREFIX_ROUTE]
    return subnets + [network for network in direct if network]


@dataclass(frozen=True, slots=True, kw_only=True)
class _Gateways:
    """The networks that are no longer on a link, and those that still are."""

    gone: Sequence[Network]
    reachable: Sequence[Network]

    def reach(self, gateway: str | bytes | None, hop: Entry) -> bool:
        """Return whether the kernel still accepts a hop with this gateway."""
        if not gateway or hop["flags"] & _ON_LINK:
            return True
        ip = ipaddress.ip_address(gateway)
        return any(ip in network for network in self.reachable) or not any(ip in network for network in self.gone)


def _gateway_of(nexthop: Entry) -> bytes:
    return bytes.fromhex(nexthop.get("gateway", ""))


def _still_routable(route: Entry, index: int, gateways: _Gateways) -> Entry | None:
    """Return a route without this link's hops to gateways that are no longer on it; None if it has no hop left."""

    def works(hop: Entry) -> bool:
        return hop.get("oif", index) != index or gateways.reach(gateway_of(hop), hop)

    if "multipath" not in route:
        return route if works(route) else None
    hops = list(filter(works, route["multipath"]))
    return route | {"multipath": hops} if hops else None


def _is_for(rule: Entry, ips: set[str]) -> bool:
    """Return whether a rule matches only packets from or to one of the addresses."""
    length = 32 if rule["family"] == socket.AF_INET else 128
    return any(rule.get(key) in ips and rule[f"{key}_len"] == length for key in ("src", "dst"))
