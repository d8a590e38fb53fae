"""Take one link's hops out of the host's multipath routes, and merge them back.

Linux deletes a whole IPv4 multipath route when one of its links leaves the namespace or loses its driver. So
``withdraw`` takes the link's hops out first, and ``rejoin`` adds them again from the link's *snapshot*, the record of
its state before it left. Links leave and return in any order, so only the link's own hops are taken from its snapshot,
and the others are read from the kernel.

The kernel shows a route with one hop as a plain route, without its weight. So if ``withdraw`` leaves only one hop, it
stores that hop's weight in the route's ``cwnd`` metric, which TCP ignores unless it is locked (ip-route(8)). This is
the route's *mark*. Unlike a file, the mark changes atomically with the route, and disappears when an administrator
replaces the route or the node reboots.

A *hop* is one way that a multipath route can take: a link (``oif``) and a gateway. A *dead* hop is one that the kernel
has marked as unusable. Routes and hops are dictionaries with the kernel's netlink fields, of which ``prefsrc`` is the
source address, and a hop's ``hops`` is its weight minus one. Below, ``present`` is a route as the kernel has it now,
``recorded`` the route in the snapshot, and ``known`` the hops of ``recorded``.
"""

import contextlib
import errno
import ipaddress
import socket
import threading
from collections.abc import Collection, Iterable, Sequence

from dragoman_kit.netlink import Entry, Netlink, _configure, _prefilters, gateway_of

__all__ = ["withdraw"]

_MARK = "RTAX_CWND"
"""The metric that holds the mark. Its value is ``_MARK_BASE`` plus the weight, which is from 1 to ``_MAX_WEIGHT``."""
_MARK_BASE = 1_000_000
_MAX_WEIGHT = 256
_ALL_LINKS = 0
_DEAD, _ONLINK = 0x1, 0x4
_TYPE_UNICAST = 1
_HOP_ATTRIBUTES = ("gateway", "via", "flow", "encap_type", "encap")
_KEY = ("family", "dst", "dst_len", "src", "src_len", "tos", "table", "priority")
_UNREACHABLE = (errno.ENETUNREACH, errno.EHOSTUNREACH, errno.ENETDOWN, errno.ENODEV)

_lock = threading.Lock()
"""Managers run on their own threads, and two links of one route can move at the same time."""


def withdraw(netlink: Netlink, index: int) -> None:
    """Remove a host link's hops from multipath routes, so that the other hops survive its move or unbinding.

    Call it once the link's snapshot is stored; ``move_back`` restores the hops. A link that had such hops is left down.
    Idempotent. Raises ``OSError``.
    """
    with _lock:
        routes = netlink.routes(index, where=_prefilters.has_hops_or_metrics)
        # A route with ``nh_id`` takes its hops from a nexthop group, which the kernel updates itself.
        shared = [route for route in routes if "nh_id" not in route and "multipath" in with_weights(route)]
        if not shared:
            return
        leaving = _addresses(netlink, index)
        for route in shared:
            _withdraw(netlink, route, index, leaving)
        # Take the link down. Otherwise another link of the route, if it returns before this one has left, would add
        # this link's hops again.
        netlink.set_link(index, up=False)


def _withdraw(netlink: Netlink, present: Entry, index: int, leaving: Collection[str]) -> None:
    """Replace a route with one that lacks the hops of link ``index``. ``leaving`` are that link's addresses."""
    route = with_weights(_configure.as_request(present))
    # The kernel refuses a dead hop in a new route.
    others = [hop for hop in route["multipath"] if hop["oif"] != index and not hop["flags"] & _DEAD]
    if not others:
        return
    if route["family"] == socket.AF_INET6:
        # Each IPv6 hop is a route of its own, so the others survive. Only a last hop with a weight needs the mark.
        needs_mark = len(others) == 1 and _weight(others[0]) > 1
        if not needs_mark:
            return
    if route.get("prefsrc") in leaving:
        del route["prefsrc"]
    _replace(netlink, present, _with_hops(route, others))


def rejoin(netlink: Netlink, index: int, former_index: int, recorded: Entry) -> None:
    """Merge a link's hops of the ``recorded`` route into the host's route. Idempotent. Raises ``OSError``.

    ``former_index`` is the index that the link had when the route was recorded.
    """
    known = [hop | {"oif": index} if hop["oif"] == former_index else hop for hop in _hops(recorded)]
    own = [hop for hop in known if hop["oif"] == index]
    with _lock:
        present = _find(netlink, recorded, known)
        current = _hops(with_weights(present)) if present else []
        if all(_among(hop, current) for hop in own):
            # The route has this link's hops already.
            _delete_leftovers(netlink, recorded, current)
            return

        # Try to restore the other links' lost hops too. If the kernel refuses one as unreachable, merge without them.
        merged = _hops_of_other_links(present, index, known) + own
        if orphans := _orphaned_hops(netlink, known, merged, route_exists=present is not None):
            try:
                _merge(netlink, present, recorded, _in_order(merged + orphans, known), own)
            except OSError as error:
                if error.errno not in _UNREACHABLE:
                    raise
            else:
                return
        _merge(netlink, present, recorded, _in_order(merged, known), own)


def _hops_of_other_links(present: Entry | None, index: int, known: Sequence[Entry]) -> list[Entry]:
    """Return the live hops that the host's route has over other links than ``index``."""
    if present is None:
        return []
    route = with_weights(present)
    hops = _hops(route)
    if "multipath" not in route:
        # A plain route without a mark has lost its weight, which only the snapshot knows.
        (only,) = hops
        weighted = [only | {"hops": recorded["hops"]} for recorded in known if _among(only, [recorded])]
        if weighted:
            hops = weighted
    return [hop for hop in hops if hop["oif"] != index and not hop["flags"] & _DEAD]


def _orphaned_hops(
    netlink: Netlink, known: Sequence[Entry], merged: Sequence[Entry], *, route_exists: bool
) -> list[Entry]:
    """Return the recorded hops that are missing although their link is up, and that nobody else will restore.

    Either the kernel has deleted their whole route, or ``withdraw`` has dropped them because they were dead.
    """
    orphans = []
    for hop in known:
        was_dropped = not route_exists or hop["flags"] & _DEAD
        if was_dropped and not _among(hop, merged):
            link = netlink.link_at(hop["oif"])
            if link and link.up:
                orphans.append(hop)
    return orphans


def _delete_leftovers(netlink: Netlink, recorded: Entry, hops: Sequence[Entry]) -> None:
    """Delete the marked one-hop route that ``withdraw`` had left, if a daemon has since added the whole route again."""
    if len(hops) <= 1:
        return
    for route in _with_key(netlink, recorded):
        is_left_by_withdraw = _marked_weight(route) and "multipath" not in route
        if is_left_by_withdraw and _among(_hops(route)[0], hops):
            netlink.delete_route(_configure.as_request(route) | {"flags": 0})


def _merge(netlink: Netlink, present: Entry | None, recorded: Entry, hops: list[Entry], own: list[Entry]) -> None:
    """Give the host's route these ``hops``, of which ``own`` are the returning link's. Add the route if it is gone."""
    route = with_weights(_configure.as_request(present)) if present else recorded
    if "prefsrc" in recorded and "prefsrc" not in route:
        route = route | {"prefsrc": recorded["prefsrc"]}
    if _lacks_source(netlink, route):
        # That source address belongs to a link that is still in a pod, and returns with that link's snapshot.
        route = _without_source(route)

    if present is None:
        with contextlib.suppress(FileExistsError):
            netlink.add_route(_with_hops(route, hops), append=True)
        return

    # Each IPv6 hop can have its own source and lifetime, but the kernel shows only those of the first. Replacing the
    # route would lose the others, so the link's hops are appended instead. A marked route has only one hop.
    may_differ_by_hop = route["family"] == socket.AF_INET6 and ("prefsrc" in route or "expires" in route)
    if may_differ_by_hop and not _marked_weight(present):
        own_route = _without_source(recorded) if _lacks_source(netlink, recorded) else recorded
        netlink.add_route(_with_hops(own_route, own, mark=False), append=True)
    else:
        _replace(netlink, present, _with_hops(route, hops))


def _lacks_source(netlink: Netlink, route: Entry) -> bool:
    """Return whether the route names a source address that the host does not have."""
    return "prefsrc" in route and route["prefsrc"] not in _addresses(netlink, _ALL_LINKS)


def _without_source(route: Entry) -> Entry:
    return {key: value for key, value in route.items() if key != "prefsrc"}


def with_weights(route: Entry) -> Entry:
    """Return a route with a mark as a multipath route whose one hop has that weight, and any other route as it is."""
    if "multipath" in route:
        return route
    weight = _marked_weight(route)
    if not weight:
        return route

    plain = {key: value for key, value in route.items() if key != "metrics"}
    result = _with_hops(plain, [_hops(route)[0] | {"hops": weight - 1}], mark=False)
    if other_metrics := [metric for metric in _metrics(route) if metric[0] != _MARK]:
        result["metrics"] = {"attrs": other_metrics}
    return result


def _weight(hop: Entry) -> int:
    return int(hop["hops"]) + 1


def _marked_weight(route: Entry) -> int:
    """Return the weight in a route's mark, or 0."""
    weight = int(dict(_metrics(route)).get(_MARK, 0)) - _MARK_BASE
    return weight if 0 < weight <= _MAX_WEIGHT else 0


def _metrics(route: Entry) -> list[tuple[str, int]]:
    return list(route.get("metrics", {}).get("attrs", ()))


def _hops(route: Entry) -> list[Entry]:
    """Return the hops of any route. ``hops`` in each is the kernel's name for the weight minus one."""
    if "multipath" in route:
        return list(route["multipath"])
    attributes = [[f"RTA_{key.upper()}", route[key]] for key in _HOP_ATTRIBUTES if key in route]
    return [{"oif": route.get("oif"), "hops": 0, "flags": route["flags"] & _ONLINK, "attrs": attributes}]


def _with_hops(route: Entry, hops: Sequence[Entry], *, mark: bool = True) -> Entry:
    """Return the route with these hops. With ``mark``, a single hop's weight is kept in the ``cwnd`` metric."""
    result = {key: value for key, value in route.items() if key not in ("oif", *_HOP_ATTRIBUTES)}
    result |= {"flags": 0, "multipath": [hop | {"flags": hop["flags"] & _ONLINK} for hop in hops]}
    # An IPv6 route needs the mark only for a weight above 1.
    needed = len(hops) == 1 and (route["family"] == socket.AF_INET or _weight(hops[0]) > 1)
    if mark and needed and _MARK not in dict(_metrics(route)):
        result["metrics"] = {"attrs": [*_metrics(route), [_MARK, _MARK_BASE + _weight(hops[0])]]}
    return result


def _among(hop: Entry, hops: Iterable[Entry]) -> bool:
    return any((other["oif"], gateway_of(other)) == (hop["oif"], gateway_of(hop)) for other in hops)


def _in_order(hops: Sequence[Entry], known: Sequence[Entry]) -> list[Entry]:
    """Order hops as the snapshot does. If the snapshot lacks some of them, their order is lost, so sort by gateway."""

    def recorded_position(hop: Entry) -> int:
        return next(position for position, recorded in enumerate(known) if _among(hop, [recorded]))

    if all(_among(hop, known) for hop in hops):
        return sorted(hops, key=recorded_position)
    return sorted(hops, key=lambda hop: (ipaddress.ip_address(gateway_of(hop) or 0).packed, hop["oif"]))


def _with_key(netlink: Netlink, route: Entry) -> list[Entry]:
    """Return the routes with that destination, table and metric. IPv4 allows several, and uses the first."""
    likely = netlink.table(route["table"], family=route["family"], where=_prefilters.may_share_destination(route))
    return [other for other in likely if all(other.get(key) == route.get(key) for key in _KEY)]


def _find(netlink: Netlink, recorded: Entry, known: Sequence[Entry]) -> Entry | None:
    """Find what is left of a recorded route, preferring the one with most of its hops."""

    def likeness(route: Entry) -> tuple[int, bool]:
        """Return how many recorded hops a route has, and whether hops can be merged into it even without any."""
        # IPv6 merges all routes with a gateway by itself.
        merges = route["family"] == socket.AF_INET6 and gateway_of(_hops(route)[0]) is not None
        shared = route["proto"] == recorded["proto"] and "multipath" in with_weights(route)
        return sum(_among(hop, known) for hop in _hops(route)), merges or shared

    candidates = []
    for route in _with_key(netlink, recorded):
        if route["type"] == _TYPE_UNICAST and "nh_id" not in route:
            recorded_hops, accepts_hops = likeness(route)
            if recorded_hops or accepts_hops:
                candidates.append(route)
    return max(candidates, key=likeness, default=None)


def _replace(netlink: Netlink, old: Entry, new: Entry) -> None:
    """Replace exactly the route ``old``, even if other routes have the same destination, table and metric."""
    if old["family"] == socket.AF_INET6 or _hops(_with_key(netlink, old)[0]) == _hops(old):
        netlink.add_route(new, replace=True)
        return
    # A replacement would hit the first route with this key, which is somebody else's.
    with contextlib.suppress(FileExistsError):
        netlink.add_route(new, append=True)
    netlink.delete_route(_configure.as_request(old) | {"flags": 0})


def _addresses(netlink: Netlink, index: int) -> set[str]:
    """Return the addresses of a link, or of ``_ALL_LINKS``."""
    return {_configure.own_ip(entry) for entry in netlink.addresses(index)}
