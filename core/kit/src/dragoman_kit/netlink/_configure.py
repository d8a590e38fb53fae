"""Add addresses, routes, rules and neighbours idempotently.

Each is described by an *entry*: a dict with the fields and attributes of its netlink message (``wire``). Entries are
built from a claim's parameters, or come from a link's snapshot, the record of its state on the host.
"""

import contextlib
import errno
import ipaddress
from collections.abc import Iterable, Iterator

from dragoman_hookspecs import DeviceError, Route
from dragoman_kit.netlink._netlink import Netlink
from dragoman_kit.netlink.wire import Entry

_AF_INET, _AF_INET6 = 2, 10
_IFA_F_NODAD, _IFA_F_DEPRECATED = 0x02, 0x20
# Flags that the kernel computes: secondary, DAD failed, deprecated, tentative, permanent, stable privacy.
_IFA_F_COMPUTED = 0x01 | 0x08 | _IFA_F_DEPRECATED | 0x40 | 0x80 | 0x800
_FOREVER = 0xFFFFFFFF
_TABLE_MAIN, _PROTO_STATIC, _TYPE_UNICAST = 254, 4, 1
_SCOPES = {"global": 0, "link": 253, "host": 254}
_RTNH_F_ONLINK = 0x4
_RULE_DETACHED = 0x8 | 0x10
"""Flags that the kernel sets on a rule while its input or output link is missing. A request must not have them."""
_IPV6_METRIC = 1024
"""The metric that the kernel gives an IPv6 route that has none."""
_TICKS_PER_SECOND = 100
"""The unit in which the kernel lists a route's remaining lifetime (USER_HZ)."""
_CAPABILITIES = "this needs the capabilities CAP_NET_ADMIN and CAP_SYS_ADMIN on the host"


@contextlib.contextmanager
def step(what: str) -> Iterator[None]:
    """Convert an ``OSError`` into ``DeviceError("cannot <what>: <reason>")``."""
    try:
        yield
    except OSError as error:
        needed = f" ({_CAPABILITIES})" if error.errno == errno.EPERM else ""
        raise DeviceError(f"cannot {what}: {error.strerror or error}{needed}") from error


@contextlib.contextmanager
def noting(failures: list[str], what: str) -> Iterator[None]:
    """Append a failure of the body to ``failures`` as ``"<what>: <reason>"``, so that later steps still run."""
    try:
        yield
    except (OSError, DeviceError) as error:
        failures.append(f"{what}: {getattr(error, 'strerror', None) or error}")


def is_subnet_route(route: Entry, address: Entry) -> bool:
    """Return whether a route leads directly to the subnet of an address, or to its peer."""
    if route["dst_len"] != address["prefixlen"] or route.keys() & {"gateway", "via", "multipath"}:
        return False
    ips = {address["address"], own_ip(address)}
    return any(str(ipaddress.ip_network((ip, route["dst_len"]), strict=False)[0]) == route.get("dst") for ip in ips)


def own_ip(address: Entry) -> str:
    """Return the link's own IP of an address. ``address`` may be a peer's, and most IPv6 ones have no ``local``."""
    return str(address.get("local") or address["address"])


def address_entry(address: str) -> Entry:
    """Return the entry of an address in CIDR form."""
    interface = ipaddress.ip_interface(address)
    family = _AF_INET if interface.version == 4 else _AF_INET6
    prefix = interface.network.prefixlen
    ip = str(interface.ip)
    entry = {"family": family, "prefixlen": prefix, "local": ip, "address": ip, "flags": 0, "scope": 0}
    # Programs that discover peers by broadcast read it from the address. A /31 has none (RFC 3021).
    has_broadcast = interface.version == 4 and prefix < 31
    return entry | {"broadcast": str(interface.network.broadcast_address)} if has_broadcast else entry


def route_entry(route: Route) -> Entry:
    """Return the entry of a route from the parameters."""
    metric = route.metric  # Normalising would drop an explicit metric of 0.
    route = route.normalised()
    destination = route.network
    is_ipv4_on_link = destination.version == 4 and route.gateway is None
    scope = route.scope or ("link" if is_ipv4_on_link else "global")
    entry: Entry = {
        "family": _AF_INET if destination.version == 4 else _AF_INET6,
        "dst_len": destination.prefixlen,
        "table": route.table or _TABLE_MAIN,
        "proto": _PROTO_STATIC,
        "type": _TYPE_UNICAST,
        "scope": _SCOPES[scope],
    }
    if destination.prefixlen:
        entry["dst"] = str(destination.network_address)

    if metrics := [[key, size] for key, size in (("RTAX_MTU", route.mtu), ("RTAX_ADVMSS", route.advmss)) if size]:
        entry["metrics"] = {"attrs": metrics}
    optional = {"gateway": route.gateway, "prefsrc": route.source, "priority": metric}
    return entry | {key: value for key, value in optional.items() if value is not None}


def add_address(netlink: Netlink, index: int, entry: Entry, *, detect_duplicates: bool) -> None:
    """Add an address unless it exists.

    An IPv6 address is added without duplicate address detection (the flag NODAD). During that detection it would be
    "tentative", and the kernel refuses a route with a tentative source. With ``detect_duplicates`` the flag is then
    removed again, so that detection runs the next time the link comes up.
    """
    flags = entry["flags"] & ~_IFA_F_COMPUTED
    wanted = {key: value for key, value in entry.items() if key not in ("proto", "cacheinfo")} | {"index": index}
    if lifetimes := _lifetimes(entry):
        wanted["cacheinfo"] = lifetimes
    with contextlib.suppress(FileExistsError):
        if entry["family"] != _AF_INET6:
            netlink.add_address(wanted | {"flags": flags})
            return
        netlink.add_address(wanted | {"flags": flags | _IFA_F_NODAD})
        if detect_duplicates and not flags & _IFA_F_NODAD:
            netlink.add_address(wanted | {"flags": flags}, replace=True)


def _lifetimes(entry: Entry) -> Entry | None:
    """Return the lifetimes of an address that expires or is deprecated, else None.

    A deprecated address gets a preferred lifetime of 0, because for IPv4 only a flag shows that state.
    """
    life: Entry | None = entry.get("cacheinfo")
    if life is None:
        return None
    preferred = 0 if entry["flags"] & _IFA_F_DEPRECATED else life["ifa_preferred"]
    if preferred == _FOREVER and life["ifa_valid"] == _FOREVER:
        return None
    return life | {"ifa_preferred": preferred}


def in_order(routes: Iterable[Entry]) -> list[Entry]:
    """Sort routes so that a gateway is reachable when its route is added: on-link ones first, else as given."""
    return sorted(routes, key=lambda entry: any(key in entry for key in ("gateway", "via", "multipath")))


def as_request(route: Entry) -> Entry:
    """Return the entry that adds a listed route again, with its hops spelled out and its remaining lifetime."""
    ticks = route["cacheinfo"]["rta_expires"] if "cacheinfo" in route else 0
    expiry = {"expires": max(1, ticks // _TICKS_PER_SECOND)} if ticks > 0 else {}
    return {key: value for key, value in route.items() if key not in ("cacheinfo", "nh_id")} | expiry


def add_route(
    netlink: Netlink, index: int, entry: Entry, former_index: int | None = None, *, append: bool = False
) -> None:
    """Add a route over the link unless the same route exists.

    Raises ``FileExistsError`` if another route has its destination, table and metric. With ``append``, the route is
    added behind that one instead. ``former_index`` is the index that the link has in the hops of a multipath entry.
    """
    wanted = _over(entry, index, former_index)
    try:
        netlink.add_route(wanted)
    except FileExistsError:
        if any(_same_route(wanted, other) for other in netlink.routes(index)):
            return
        if not append:
            raise
        with contextlib.suppress(FileExistsError):
            netlink.add_route(wanted, append=True)


def add_rule(netlink: Netlink, entry: Entry) -> None:
    """Add a policy rule unless it exists."""
    with contextlib.suppress(FileExistsError):
        netlink.add_rule(entry | {"flags": entry["flags"] & ~_RULE_DETACHED})


def add_neighbour(netlink: Netlink, index: int, entry: Entry) -> None:
    """Add a permanent neighbour."""
    wanted = {key: value for key, value in entry.items() if key not in ("probes", "cacheinfo")}
    netlink.add_neighbour(wanted | {"ifindex": index})


def describe_route(entry: Entry) -> str:
    """Describe a route for an error message."""
    where = f"{entry['dst']}/{entry['dst_len']}" if "dst" in entry else "default"
    gateway = f" via {entry['gateway']}" if "gateway" in entry else ""
    return f"{where}{gateway} (table {entry['table']})"


def _over(entry: Entry, index: int, former_index: int | None) -> Entry:
    """Return the request for a route over the link ``index``, which replaces ``former_index`` in multipath hops."""
    wanted = {key: value for key, value in entry.items() if key != "nexthop"}
    wanted["flags"] = entry.get("flags", 0) & _RTNH_F_ONLINK
    if "multipath" not in entry:
        return wanted | {"oif": index}
    hops = [
        hop | {"oif": index if hop["oif"] == former_index else hop["oif"], "flags": hop["flags"] & _RTNH_F_ONLINK}
        for hop in entry["multipath"]
    ]
    return {key: value for key, value in wanted.items() if key != "oif"} | {"multipath": hops}


def _same_route(wanted: Entry, other: Entry) -> bool:
    keys = ("family", "dst", "dst_len", "table", "tos", "gateway", "via")
    if not all(wanted.get(key, 0) == other.get(key, 0) for key in keys):
        return False
    default_metric = _IPV6_METRIC if wanted["family"] == _AF_INET6 else 0
    metric: int = wanted.get("priority") or default_metric
    return bool(metric == other.get("priority", 0))
