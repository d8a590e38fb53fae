"""Derives a running pod's default routes from its links, and finds the usual mistakes in its routing.

The pod's routing table is not read. It is worked out from what the claims' status reports. The *cluster link* is the
pod's first interface, from the cluster's own network; the others are *extra* links. A link's ``routes`` are None if
they are unknown, as for another driver's device. A class is *generated* if a plugin has created it.
"""

import contextlib
import itertools
from collections.abc import Collection, Iterator, Sequence
from ipaddress import IPv4Interface, IPv6Interface, ip_address, ip_interface
from typing import Final

from dragoman_explain._model.pod_network import CLUSTER_LINK, DefaultRoute, Link
from dragoman_hookspecs import Cause, Route, rules

_CLUSTER_METRICS: Final = {4: 0, 6: 1024}
"""The metric of the cluster's default route by IP version, which is the kernel's default. An extra link wins a tie."""
_RECREATE: Final = "and recreate the pod"


def default_routes(links: Sequence[Link], pod_ips: Sequence[str]) -> list[DefaultRoute]:
    """Return the default route of each IP version that has one.

    Return an empty list if another driver's link has addresses, because that link may have the default route.
    """
    if any(link.routes is None and link.addresses and link.interface != CLUSTER_LINK for link in links):
        return []

    cluster_versions = {address.version for address in parsed(pod_ips)} or {4}
    on_cluster_link = set() if any(link.removes_default_route for link in links) else cluster_versions

    defaults = []
    for version, cluster_metric in _CLUSTER_METRICS.items():
        # The extra links' default routes, as (link, route), without those that lose against the cluster's.
        rivals = [(link, route) for link in links for route in _defaults(link) if route.network.version == version]
        if version in on_cluster_link:
            rivals = [(link, route) for link, route in rivals if (route.metric or 0) <= cluster_metric]
        # Whether traffic to Services and cluster DNS stays on the cluster link, or the cluster lacks this IP version.
        keeps = any(link.keeps_cluster_routes for link in links) or version not in cluster_versions
        leased = _leased_default(links, has_rival=bool(rivals)) if version == 4 else None
        if leased:
            defaults.append(
                DefaultRoute(version=4, interface=leased.interface, keeps_cluster_routes=keeps, is_leased=True)
            )
        elif rivals:
            link, route = min(rivals, key=lambda rival: rival[1].metric or 0)
            via = route.gateway or ""
            defaults.append(
                DefaultRoute(version=version, interface=link.interface, gateway=via, keeps_cluster_routes=keeps)
            )
        elif version in on_cluster_link:
            defaults.append(DefaultRoute(version=version))
    return defaults


def _leased_default(links: Sequence[Link], *, has_rival: bool) -> Link | None:
    """Return the link whose DHCP lease provides the default route, by the links' parameter ``dhcpDefaultRoute``.

    A ``preferred`` lease always wins. A ``fallback`` loses if a link has a configured default route (``has_rival``).
    """
    by_rank = {link.dhcp_default_route: link for link in links if link.addresses and not link.vrf}
    if "preferred" in by_rank:
        return by_rank["preferred"]
    return None if has_rival else by_rank.get("fallback")


def _defaults(link: Link) -> Iterator[Route]:
    """Yield the link's default routes in the main table."""
    if link.vrf:
        return
    for route in link.routes or ():
        is_default = route.network.prefixlen == 0
        if is_default and not route.table and not _moves_to_own_table(link, route):
            yield route


def _moves_to_own_table(link: Link, route: Route) -> bool:
    """Return whether the agent puts this default route only into the link's own routing table."""
    if route.metric:
        return link.confines_routes
    return link.source_routing and not link.keeps_cluster_routes


def routing_warnings(links: Sequence[Link], pod_ips: Sequence[str], generated: Collection[str]) -> Iterator[Cause]:
    """Yield the mistakes in routing.

    Some are left out for the ``generated`` classes, because the plugin behind such a class words its own fix.
    """
    configured = [link for link in links if link.routes is not None and not link.bond]
    for link in configured:
        yield from _lone_addresses(link)
        yield from _broadcast_addresses(link)
        yield from _isolation(link)
        yield from _cluster_overlap(link, pod_ips)
        if link.device_class not in generated:
            yield from _idle_gateways(link)
    yield from _shared_subnets(configured)

    for route in default_routes(links, pod_ips):
        owner = next((candidate for candidate in configured if candidate.interface == route.interface), None)
        if owner and not route.keeps_cluster_routes and owner.device_class not in generated:
            yield Cause(
                text=f"the default route over {owner.interface} also takes its traffic to Services and cluster DNS",
                advice=f"to keep that on {CLUSTER_LINK}, set keepClusterRoutes: true, {_RECREATE}",
            )


def _lone_addresses(link: Link) -> Iterator[Cause]:
    """Yield a cause for each /32 or /128 address on a link that has no route of that IP version."""
    versions = {route.network.version for route in link.routes or ()}
    for address in parsed(link.addresses):
        if address.network.num_addresses == 1 and address.version not in versions and not link.learns_routes:
            usual = 24 if address.version == 4 else 64
            yield Cause(
                text=f"{link.interface} reaches nobody: its address {address} has no subnet, and the link has no route",
                advice=f"write the prefix length of the subnet, such as /{usual}, or add a route, {_RECREATE}",
            )


def _broadcast_addresses(link: Link) -> Iterator[Cause]:
    for message in filter(None, map(rules.not_broadcast, link.addresses)):
        yield Cause(text=f"on {link.interface}, {message}", advice="choose another address, and recreate the pod")


def _isolation(link: Link) -> Iterator[Cause]:
    """Yield the causes for which a link cannot reach other nodes, or cannot reach the other pods of its own node."""
    if link.lacks_uplink:
        yield Cause(
            text=f"{link.interface} reaches nobody beyond its node: bridge {link.parent} has no uplink",
            advice=f"if it should, make the node's NIC a port of {link.parent}",
        )
    if link.manager == "macvlan" and link.mode in ("private", "vepa"):
        unless = " unless the switch sends packets back out of their port" if link.mode == "vepa" else ""
        yield Cause(
            text=f"in macvlan mode {link.mode}, {link.interface} reaches no other pod on its node{unless}",
            advice=f"if it should, use the mode bridge for {link.source}, and recreate the pods",
        )


def _cluster_overlap(link: Link, pod_ips: Sequence[str]) -> Iterator[Cause]:
    for address, own in itertools.product(parsed(link.addresses), parsed(pod_ips)):
        if own.ip in address.network and not link.vrf and link.interface != CLUSTER_LINK:
            yield Cause(
                text=f"the subnet {address.network} of {link.interface} overlaps the cluster's pod network, in which "
                f"{CLUSTER_LINK} has {own.ip}",
                advice=f"give {link.source} a subnet that the cluster does not use, {_RECREATE}",
            )


def _idle_gateways(link: Link) -> Iterator[Cause]:
    """Yield a cause for each gateway of the link, if no route of its IP version has a next hop."""
    if link.source_routing or link.learns_routes:
        return  # the link has further routes, which may use the gateway
    used = {route.gateway for route in link.routes or ()}
    own = {address.ip for address in parsed(link.addresses)}  # The pod may be the router itself.
    for gateway in parsed(link.gateways):
        if gateway.ip not in own and not any(hop and ip_address(hop).version == gateway.version for hop in used):
            yield Cause(
                text=f"no route uses the gateway {gateway.ip} of {link.interface}, so the link reaches only its subnet",
                advice=f"add routes to the networks behind the gateway, or set sourceRouting: true, {_RECREATE}",
            )


def takes_first_address(link: Link) -> bool:
    """Return whether a link has the address that routers usually have, and knows of no other gateway."""
    if link.gateways or link.learns_routes or any(route.gateway for route in link.routes or ()):
        return False
    # A subnet of up to 4 addresses is a point-to-point link, where the first address is nothing special.
    return any(
        address.network.num_addresses > 4 and address.ip == address.network[1] for address in parsed(link.addresses)
    )


def _shared_subnets(links: Sequence[Link]) -> Iterator[Cause]:
    """Yield a cause for each subnet that several links of the same VRF are in."""
    # The interfaces by VRF and subnet. The inner dictionaries are ordered sets.
    users: dict[tuple[str, str], dict[str, None]] = {}
    for link in links:
        for address in parsed(link.addresses):
            if address.network.num_addresses > 1 and not address.is_link_local:
                users.setdefault((link.vrf, str(address.network)), {})[link.interface] = None

    for (_vrf, subnet), interfaces in users.items():
        *others, last = interfaces
        if others:
            yield Cause(
                text=f"{', '.join(others)} and {last} are in one subnet, {subnet}, so only one of them carries the "
                "connections that the pod opens there",
                advice="give each network its own subnet, or have the application bind to the link's address",
            )


def parsed(addresses: Sequence[str]) -> Iterator[IPv4Interface | IPv6Interface]:
    """Yield the addresses that are valid."""
    for address in addresses:
        with contextlib.suppress(ValueError):
            yield ip_interface(address)
