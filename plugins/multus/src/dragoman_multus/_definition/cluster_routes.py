"""Finds out whether a link's routes take a pod's traffic to Services and DNS away from eth0.

A default route over the extra link of a Multus network would do so. The parameter ``keepClusterRoutes`` prevents it, by
routing the cluster's networks over eth0. The network gets that parameter if the user has asked for it, in an annotation
of the definition or in the cluster's settings. Otherwise it gets a note that tells its author of the annotation.

``parameters`` are those of the link's DeviceClass. With ``sourceRouting``, the link has a routing table of its
own, and ``confineRoutes`` keeps all of its routes there. ``network.ipam.pools`` are pools of NVIDIA's IPAM plugin
nv-ipam, whose routes are unknown here.
"""

from collections.abc import Iterator
from dataclasses import replace
from ipaddress import collapse_addresses, ip_network
from typing import Any

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import objects_at, text_at
from dragoman_multus._definition import addressing
from dragoman_multus._definition.names import KEEP_ROUTES_ANNOTATION
from dragoman_multus._definition.network import DefaultRouteMoved, Network
from dragoman_multus._json.go_json import Subnet

PARAMETER = "keepClusterRoutes"


def decide(network: Network, path: str, *, annotated: bool | None, default: bool) -> Network:
    """Return the network with the parameter, or with a note at ``path`` if it takes Services and does not keep them.

    ``annotated`` is the definition's own choice, or None if it makes none. ``default`` is the cluster's choice.
    """
    parameters = addressing.parameters(network)
    is_wanted = default if annotated is None else annotated
    keeps = is_wanted and "vrf" not in network.parameters
    network = replace(network, keeps_cluster_routes=keeps)

    # In two cases, the parameter is set even without a known default route. One is the annotation: a route such as
    # 10.0.0.0/8 may take Services too, and a subnet may contain nodes, which only the author can know. The other is
    # nv-ipam, whose pools may have any routes.
    may_take_services = bool(annotated or network.ipam.pools)
    has_routes = bool(network.ipam.plugin) and not network.is_vfio
    wants_precaution = keeps and may_take_services and has_routes
    is_precaution = wants_precaution and not _has_source_routed_default(network, parameters)
    if not (takes_default(network, parameters) or is_precaution):
        return network

    if keeps:
        return replace(network, parameters=network.parameters | {PARAMETER: True})
    moved = note(path, "this link", "the definition", default_versions(network, parameters))
    return replace(network, notes=(moved, *network.notes))


def takes_default(network: Network, parameters: JsonObject) -> bool:
    """Return whether a link with these parameters gets the default route of an IP family, or half of it."""
    return bool(default_versions(network, parameters))


def default_versions(network: Network, parameters: JsonObject) -> frozenset[int]:
    """Return the IP versions for which ``takes_default`` holds."""
    preferred, versions = list(_preferred(network, parameters)), set()
    for version in (4, 6):
        # Several routes together may cover a half, so merge them first.
        of_family: list[Any] = [subnet for subnet in preferred if subnet.version == version]
        if any(merged.prefixlen <= 1 for merged in collapse_addresses(of_family)):
            versions.add(version)
    return frozenset(versions)


def versions_of(pod: JsonObject) -> frozenset[int]:
    """Return the IP versions of a running pod's eth0, and so of its Services. Without an address, assume IPv4."""
    ips = [text_at(entry, "ip") for entry in objects_at(pod, "status", "podIPs")] or [text_at(pod, "status", "podIP")]
    return frozenset(6 if ":" in ip else 4 for ip in ips)


def may_have_ipv4_default(network: Network, parameters: JsonObject) -> bool:
    """Return whether the link has an IPv4 default route that beats eth0's, or may get one from DHCP or nv-ipam."""
    is_unknown = "dhcpDefaultRoute" in parameters or bool(network.ipam.pools)
    return is_unknown or addressing.DEFAULT[4] in _preferred(network, parameters)


def note(path: str, link: str, definition: str, versions: frozenset[int]) -> DefaultRouteMoved:
    """Return the note for a link that takes the default route."""
    condition = "" if 4 in versions else "in a cluster with IPv6, "
    return DefaultRouteMoved(
        path,
        f"{condition}the default route over {link} also takes the pod's traffic to Services and cluster DNS; to keep "
        f'that on eth0, annotate {definition} with {KEEP_ROUTES_ANNOTATION}: "true"',
        versions=versions,
    )


def _has_source_routed_default(network: Network, parameters: JsonObject) -> bool:
    """Return whether the link may have a default route in its own table.

    ``keepClusterRoutes`` would turn such a route into the default route of the whole pod.
    """
    routes = (*parameters.get("routes", ()), *addressing.pool_routes(network))
    has_default = any(ip_network(route["destination"]).prefixlen == 0 for route in routes)
    return "sourceRouting" in parameters and (has_default or bool(network.ipam.pools))


def _preferred(network: Network, parameters: JsonObject) -> Iterator[Subnet]:
    """Yield the destinations for which the pod prefers the link to eth0's default route. The link wins a tie."""
    if "vrf" in network.parameters or "confineRoutes" in parameters:
        return
    for route in (*parameters.get("routes", ()), *addressing.pool_routes(network)):
        destination, metric = ip_network(route["destination"]), route.get("metric", 0)
        if route.get("table", addressing.MAIN_TABLE) != addressing.MAIN_TABLE:
            continue
        if destination.prefixlen == 0:
            is_only_in_own_table = "sourceRouting" in parameters and not metric
            loses_to_eth0 = metric > addressing.METRICS[destination.version]
            if is_only_in_own_table or loses_to_eth0:
                continue
        yield destination
