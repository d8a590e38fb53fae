"""Finds the extra links that divert a pod's replies to the nodes.

A node's request arrives on the cluster's link, eth0. If an extra link has a route that covers the node's address, the
reply leaves by that link instead, and the connection may time out. With Calico that includes the kubelet's probes,
which come from the node's own address.
"""

from collections.abc import Iterator, Mapping, Sequence
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network
from typing import Final

from dragoman_explain._model.pod_network import CLUSTER_LINK, Link
from dragoman_explain._model.pods import PodDetails
from dragoman_explain._running.routing import parsed
from dragoman_hookspecs import Cause, ObjectReader, Origin, Route
from dragoman_kit.commands.kinds import NODES
from dragoman_kit.commands.reader import once_per_reader

_PARAMETER: Final = "keepClusterRoutes"


def diverted_replies(
    objects: ObjectReader, pod: PodDetails, links: Sequence[Link], generated: Mapping[str, Origin]
) -> Iterator[Cause]:
    """Yield a cause for each link that has a route to a node.

    ``generated`` has the classes that a plugin has created, each with its origin, such as a Multus definition.
    """
    if not any(map(_specific_routes, links)):
        return
    if any(link.keeps_cluster_routes for link in links):
        return  # One link with keepClusterRoutes is enough, because it gives the cluster's link source routing.

    versions = {address.version for address in parsed(pod.ips)} or {4}
    # A tenant may not list nodes, but the pod has the addresses of its own node.
    own_node = [address.ip for address in parsed([host_ip.ip for host_ip in pod.status.host_ips])]
    for link in links:
        for route in _specific_routes(link):
            subnet = route.network
            if subnet.version not in versions:
                continue
            if node := _first_node_in(objects, subnet) or next((ip for ip in own_node if ip in subnet), None):
                yield Cause(
                    text=f"its replies to the nodes in {subnet}, such as {node}, leave by {link.interface}, so "
                    "NodePorts, ClusterIPs and the API server's proxy may time out from other nodes, and with Calico "
                    "the kubelet's probes may fail",
                    advice=f"{_remedy(link, generated)}, and recreate the pod",
                )
                break


@once_per_reader
def _first_node_in(objects: ObjectReader, subnet: IPv4Network | IPv6Network) -> IPv4Address | IPv6Address | None:
    return next((ip for ip in _node_addresses(objects) if ip in subnet), None)


@once_per_reader
def _node_addresses(objects: ObjectReader) -> list[IPv4Address | IPv6Address]:
    texts = []
    for node in objects.list(NODES) or ():
        match node:
            case {"status": {"addresses": list(addresses)}}:
                for entry in addresses:
                    match entry:
                        case {"type": "InternalIP", "address": str(address)}:
                            texts.append(address)
    return [address.ip for address in parsed(texts)]


def _specific_routes(link: Link) -> list[Route]:
    """Return the link's routes in the main table, except default routes (/0) and their halves (/1).

    The module ``routing`` reports a default route that takes the cluster's traffic.
    """
    if link.vrf or link.bond or link.confines_routes or link.interface == CLUSTER_LINK:
        return []
    return [route for route in link.routes or () if route.network.prefixlen > 1 and not route.table]


def _remedy(link: Link, generated: Mapping[str, Origin]) -> str:
    if link.source_routing and any(not route.network.prefixlen for route in link.routes or ()):
        # The link has a default route in its own table. keepClusterRoutes would make it the default of the whole pod.
        confine = "" if link.device_class in generated else "set confineRoutes: true, or "
        return f"{confine}keep the nodes out of the subnets and routes of {link.source}"
    origin = generated.get(link.device_class)
    advice = origin.how_to_enable.get(_PARAMETER) if origin else None
    return f"to reply over {CLUSTER_LINK}, {advice or f'set {_PARAMETER}: true'}"
