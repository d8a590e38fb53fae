"""Finds out whether a link's routes take a pod's traffic to Services and DNS away from eth0.

If so, the network gets the parameter ``keepClusterRoutes`` where the user has asked for it, and a note otherwise.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from ipaddress import collapse_addresses, ip_network
from typing import Any

from dragoman_hookspecs import JsonObject
from dragoman_multus._definition import addressing
from dragoman_multus._definition.names import KEEP_ROUTES_ANNOTATION
from dragoman_multus._definition.network import DefaultRouteMoved, Network
from dragoman_multus._json.go_json import Subnet

PARAMETER = "keepClusterRoutes"


def decide(network: Network, path: str, *, annotated: bool | None, default: bool) -> Network:
    """Return the network with the parameter, or with a note at ``path`` if it takes Services and does not keep them.

    ``annotated`` is the definition's own choice, and ``default`` that of the cluster.
    """
    parameters = addressing.parameters(network)
    keeps = (default if annotated is None else annotated) and "vrf" not in network.parameters
    network = replace(network, keeps_cluster_routes=keeps)

    is_routed = network.ipam.plugin and not network.is_vfio
    # If the definition's annotation asks for the parameter, set it even without a default route: a route such as
    # 10.0.0.0/8 may take Services too, and a subnet may contain nodes. Only the author can know that.
    # Also set it with nv-ipam, because the routes in its pools are unknown here.
    may_take = annotated or network.ipam.pools
    is_asked = may_take and keeps and is_routed and not _has_source_routed_default(network, parameters)
    if not (takes_default(network, parameters) or is_asked):
        return network

    if keeps:
        return replace(network, parameters=network.parameters | {PARAMETER: True})
    return replace(network, notes=(note(path, "this link", "the definition"), *network.notes))


def takes_default(network: Network, parameters: JsonObject) -> bool:
    """Return whether a link with these parameters gets the default route of an IP family, or half of it."""
    preferred = list(_preferred(network, parameters))
    families: list[list[Any]] = [
        [subnet for subnet in preferred if subnet.version == version] for version in addressing.METRICS
    ]
    return any(whole.prefixlen <= 1 for family in families for whole in collapse_addresses(family))


def may_have_ipv4_default(network: Network, parameters: JsonObject) -> bool:
    """Return whether the link has an IPv4 default route before that of eth0, or may get one from its server or pool."""
    is_unknown = "dhcpDefaultRoute" in parameters or bool(network.ipam.pools)
    return is_unknown or addressing.DEFAULT[4] in _preferred(network, parameters)


def note(path: str, link: str, definition: str) -> DefaultRouteMoved:
    """Return the note for a link that takes the default route."""
    return DefaultRouteMoved(
        path,
        f"the default route over {link} also takes the pod's traffic to Services and cluster DNS; to keep that on "
        f'eth0, annotate {definition} with {KEEP_ROUTES_ANNOTATION}: "true"',
    )


def _has_source_routed_default(network: Network, parameters: JsonObject) -> bool:
    """Return whether the link may have a default route in its own table, which the parameter would make the pod's."""
    routes = (*parameters.get("routes", ()), *addressing.pool_routes(network))
    has_default = any(not ip_network(route["destination"]).prefixlen for route in routes)
    return "sourceRouting" in parameters and (has_default or bool(network.ipam.pools))


def _preferred(network: Network, parameters: JsonObject) -> Iterator[Subnet]:
    """Yield the destinations for which the pod prefers the link to eth0's default route. The link wins a tie."""
    if "vrf" in network.parameters or "confineRoutes" in parameters:
        return
    for route in (*parameters.get("routes", ()), *addressing.pool_routes(network)):
        destination, metric = ip_network(route["destination"]), route.get("metric", 0)
        is_source_routed = "sourceRouting" in parameters and not metric
        loses = not destination.prefixlen and (is_source_routed or metric > addressing.METRICS[destination.version])
        if route.get("table", addressing.MAIN_TABLE) == addressing.MAIN_TABLE and not loses:
            yield destination
