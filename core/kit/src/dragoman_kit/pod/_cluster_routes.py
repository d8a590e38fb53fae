"""``keepClusterRoutes``: what stays on the cluster's link when another link takes the pod's default route."""

from __future__ import annotations

import ipaddress
import socket
from collections.abc import Iterable

from dragoman_kit.netlink import Entry, Netlink, _configure
from dragoman_kit.pod import _routing, _shared_subnets, source_routing

_LINK_LOCAL = "169.254.0.0/16"
"""Node-local DNS caches listen there."""
_POD_RANGE_LENGTHS = {socket.AF_INET: 16, socket.AF_INET6: 48}
"""No API tells the pod range of every CNI plugin. Their defaults have these sizes, or fill such a part first."""


def keep(inside: Netlink, index: int, networks: Iterable[str]) -> None:
    """Route these networks and the pod range as the cluster's default route does, for as long as a link is there.

    Replies need no list: the cluster's link gets source routing, so probes work from any address. Raises ``OSError``.
    """
    cluster = inside.link(_routing.CLUSTER_LINK)
    if cluster is None or cluster.index == index:
        return
    with _routing.LOCK:
        over = [route for route in inside.routes(cluster.index) if route["table"] == _routing.MAIN_TABLE]
        # The best route of each family comes last.
        defaults = {route["family"]: route for route in reversed(over) if not route["dst_len"]}
        if not defaults:
            return
        own = filter(_shared_subnets.is_routable, inside.addresses(cluster.index))
        pods = [_shared_subnets.subnet(each | {"prefixlen": _POD_RANGE_LENGTHS[each["family"]]}) for each in own]
        for network in dict.fromkeys([*map(ipaddress.ip_network, (*networks, _LINK_LOCAL)), *pods]):
            default = defaults.get(socket.AF_INET if network.version == 4 else socket.AF_INET6)
            if default and network.prefixlen:
                _configure.add_route(inside, cluster.index, _narrowed(default, network, index), append=True)
        source_routing.mirror(inside, cluster.index)


def prune(inside: Netlink) -> None:
    """Undo ``keep`` for the links that have left the pod. Raises ``OSError``."""
    if (cluster := inside.link(_routing.CLUSTER_LINK)) is None:
        return
    with _routing.LOCK:
        needed = False
        for route in inside.routes(cluster.index):
            if (route["table"], route["proto"]) != (_routing.MAIN_TABLE, source_routing.PROTOCOL):
                continue
            if inside.link_at(route["priority"] - _routing.FALLBACK_METRIC):
                needed = True
            else:
                inside.delete_route(route | {"flags": 0})
        if not needed:
            source_routing.remove(inside, cluster.index)


def _narrowed(default: Entry, network: ipaddress.IPv4Network | ipaddress.IPv6Network, index: int) -> Entry:
    """A copy keeps the gateway, its flags and the MTU. The metric names the link that asked, and loses every tie."""
    route = {key: value for key, value in default.items() if key not in ("cacheinfo", "nh_id")}
    return route | {
        "dst": str(network.network_address),
        "dst_len": network.prefixlen,
        "proto": source_routing.PROTOCOL,
        "priority": _routing.FALLBACK_METRIC + index,
    }
