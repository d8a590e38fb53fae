"""Finds the load balancers that a pod cannot reach while its own node announces them.

A load balancer in layer 2 mode, such as MetalLB, answers ARP for a Service's address on one node's NIC. A pod whose
macvlan link is in that subnet asks on the link, and so never reaches that NIC if it is the link's parent. The fix is
a more specific route over ``eth0``, where the node's proxy serves the address.

No common API shows which node announces an address, and that may change at any time. So the finding is a note.
"""

from collections.abc import Iterator, Sequence
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network

from dragoman_explain._model.pod_network import CLUSTER_LINK, Link
from dragoman_explain._model.pods import PodDetails
from dragoman_explain._running.routing import parsed
from dragoman_hookspecs import Fact, ObjectReader, Route
from dragoman_kit.commands.kinds import SERVICES
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import objects_at, text_at
from dragoman_kit.wording import some

type _Ip = IPv4Address | IPv6Address
type _Subnet = IPv4Network | IPv6Network


def unreachable(
    objects: ObjectReader, pod: PodDetails, links: Sequence[Link], node: str, *, is_live: bool
) -> Iterator[Fact]:
    """Yield a note for each link on which the pod looks for a load balancer. ``is_live``: the objects are no dump."""
    versions = {address.version for address in parsed(pod.ips)} or {4}
    for link in filter(_bypasses_parent, links):
        announced = _load_balancers(objects)
        if announced is None:
            if is_live and not link.cluster_networks:
                what = "a load balancer in its subnet, if there is one (you may not list services),"
                yield _note(link, what, node, "its addresses")
            continue

        in_effect = (other for other in links if other.keeps_cluster_routes or other.confines_routes)
        kept = tuple(prefix.network for other in in_effect for prefix in parsed(other.cluster_networks))
        hidden = _on_link(objects, tuple(link.routes or ()), kept)
        # The cluster's link cannot carry an IP version that the cluster lacks.
        if hidden := [ip for ip in hidden if ip.version in versions]:
            what = "the load balancer " + some([f"{ip} (Service {announced[ip]})" for ip in hidden])
            yield _note(link, what, node, "that address" if len(hidden) == 1 else "their range")


def _note(link: Link, what: str, node: str, addresses: str) -> Fact:
    advice = f"list {addresses} in the parameter clusterNetworks of {link.source}"
    if not (link.keeps_cluster_routes or link.confines_routes):
        # With source routing, keepClusterRoutes would make the link's default route the pod's.
        advice += f", set {'confineRoutes' if link.source_routing else 'keepClusterRoutes'}: true,"
    text = f"note: it cannot reach {what} while its own node, {node}, announces that on {link.parent}"
    return Fact(interface=link.interface, text=f"{text}; to use {CLUSTER_LINK} instead, {advice} and recreate the pod")


def _bypasses_parent(link: Link) -> bool:
    """Return whether the pod's own connections use the link, and its ARP requests miss the link's parent."""
    is_stacked = link.manager == "macvlan" or (link.manager == "ipvlan" and link.mode == "l2")
    return is_stacked and bool(link.routes) and not (link.vrf or link.bond)


@once_per_reader
def _on_link(objects: ObjectReader, routes: tuple[Route, ...], kept: tuple[_Subnet, ...]) -> list[_Ip]:
    """Return the Services' addresses on a link. ``kept`` stay on ``eth0``. The replicas of a workload share this."""
    return [ip for ip in _load_balancers(objects) or () if _is_on_link(routes, kept, ip)]


def _is_on_link(routes: Sequence[Route], kept: Sequence[_Subnet], ip: _Ip) -> bool:
    """Return whether the pod's best route to an address leads directly over the link, and not through a router."""
    matching = [route for route in routes if ip in route.network and not route.table]
    best = max(matching, key=lambda route: route.network.prefixlen, default=None)
    if best is None or best.gateway:
        return False
    return not any(ip in network and network.prefixlen > best.network.prefixlen for network in kept)


@once_per_reader
def _load_balancers(objects: ObjectReader) -> dict[_Ip, str] | None:
    """Return the Service that has each address in its status, sorted, or None if the Services are unknown."""
    if (services := objects.list(SERVICES)) is None:
        return None
    names = {}
    for service in services:
        written = [text_at(ingress, "ip") for ingress in objects_at(service, "status", "loadBalancer", "ingress")]
        for address in parsed(written):
            names[address.ip] = f"{text_at(service, 'metadata', 'namespace')}/{service['metadata']['name']}"
    return {ip: names[ip] for ip in sorted(names, key=str)}
