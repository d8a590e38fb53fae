"""Notes for a definition's author about traffic that takes another path than under Multus.

The input is a ``Network``, a translated Multus definition. Most differences concern sbr, the CNI plugin for
source-based routing, which moves a link's routes to a table of their own (``has_own_table``). Others last only until
all agents understand the newer parameters (``Routing.UNTIL_UPGRADED``).

``tests/cni`` finds these flows by sending packets.
"""

from __future__ import annotations

from collections.abc import Iterator
from ipaddress import ip_network

from dragoman_multus._definition import addressing
from dragoman_multus._definition.network import FlowChanged, Network, Routing

UNTIL_UPGRADED = "in pods that start before all agents are 0.1.4 or later"


def of_definition(network: Network) -> Iterator[FlowChanged]:
    """Yield a note for each kind of flow that changes for all pods of a network."""
    # With ``LEGACY``, the author has asked for the routes of release 0.1.3. A VRF holds all of its link's routes.
    if network.routing is Routing.LEGACY or "vrf" in network.parameters:
        return
    if network.has_own_table and network.routing is Routing.UNTIL_UPGRADED:
        yield FlowChanged("", f"{UNTIL_UPGRADED}, all traffic to {_destinations(network)} leaves by this link")
    elif network.keeps_subnet and not network.confines_routes:
        # sbr's addSourceHints wants only the subnet in the main table, but no route can name an unknown subnet.
        yield FlowChanged(
            "",
            f"with addSourceHints and a subnet that only the node knows, the routes to {_destinations(network)} all "
            "stay in the main table, where they also win over a VPN's default route",
        )
    elif network.has_own_table:
        yield FlowChanged(
            "",
            "unlike under Multus, a client that binds no source address uses this link for its subnet and specific "
            "routes, except for the cluster's networks; nothing needs doing unless only eth0 reaches a host there; in "
            "that case narrow the route, or bind the client to the address of eth0",
        )
    elif network.has_leased_default and network.routing is Routing.UNTIL_UPGRADED:
        yield FlowChanged("", f"{UNTIL_UPGRADED}, the DHCP server's router does not become the default route")


def _destinations(network: Network) -> str:
    """Return, in words, the destinations that the link has in the main table beside a default route."""
    if network.ipam.is_external:
        return "the link's subnet and specific routes"
    routes = (*addressing.parameters(network).get("routes", ()), *addressing.pool_routes(network))
    in_main = dict.fromkeys(route["destination"] for route in routes if "table" not in route)
    # A prefix length of 1 is half of a default route.
    specific = [destination for destination in in_main if ip_network(destination).prefixlen > 1]
    return " and ".join(["the link's subnet", *specific])
