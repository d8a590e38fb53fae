"""The two rules, and their exceptions.

1. A flow that works under the CNI plugins works here, unless a note names it. So does one that works in 0.1.3, unless
   it conflicts with those or with the second rule. The changelog lists these conflicts.
2. With ``default-route``, nothing takes the default route of ``eth0``, unless a note names it.
"""

from __future__ import annotations

from ipaddress import ip_address, ip_network

from tests.cni.flows.probe import Flow
from tests.cni.flows.scenarios import Link, Scenario
from tests.cni.flows.topology import LANS

_CLUSTER = ("node", "service", "pod")


def required(scenario: Scenario, notes: str, cni: set[Flow], released: set[Flow]) -> dict[Flow, str]:
    """Return the flows that must work, each with where it does."""
    of_release = {flow: "0.1.3" for flow in released - cni if not _gives_way(scenario, notes, flow)}
    return of_release | {flow: "CNI" for flow in cni if not _is_named(scenario, notes, flow)}


def after_repair(scenario: Scenario, attached: dict[Flow, str]) -> dict[Flow, str]:
    """Return the flows that must work again, though the lost link is now the last.

    Multus repairs nothing, so neither rule applies. Subnet routes and written default routes rank by their arrival.
    """
    first, last = scenario.links[0], scenario.links[-1]
    if scenario.lost == last.name:
        return attached
    if first.has_leased_default and first.lan == last.lan:
        # A slow server's lease also arrives last, and must not change the pod's choice of a router then.
        return {flow: where for flow, where in attached.items() if flow.version == 4 and flow.peer.role != "neighbour"}
    if first.lan == last.lan or (first.has_default and (last.has_default or last.has_leased_default)):
        return {}
    return {flow: where for flow, where in attached.items() if not _may_lack_route(scenario, flow)}


def _may_lack_route(scenario: Scenario, flow: Flow) -> bool:
    """Without a route, IPv6 chooses a socket's source address by the order of the links."""
    return flow.version == 6 and (flow.binding == "device" or (6 not in scenario.versions and not flow.has_source))


def leaks(scenario: Scenario, notes: str, over_eth0: set[Flow]) -> list[Flow]:
    return sorted(flow for flow in over_eth0 if _must_avoid_eth0(scenario, notes, flow))


def _must_avoid_eth0(scenario: Scenario, notes: str, flow: Flow) -> bool:
    """``keep-cluster-routes`` asks for the cluster's flows. With sbr, Multus starts no such pod, so 0.1.3's stay."""
    has_its_address = flow.link == "eth0" and flow.version == 4 and flow.has_source
    is_kept = "eth0 still carries" in notes and (flow.peer.role in _CLUSTER or has_its_address)
    return scenario.moves_default and not is_kept


def _is_wildcard_reply(flow: Flow) -> bool:
    """The routes choose the source address of such a reply, so only one link can serve a client."""
    return (flow.direction, flow.protocol, flow.binding) == ("in", "udp", "unbound")


def _covering(link: Link, flow: Flow) -> set:
    """Return the destinations of the link's written routes that contain the peer."""
    networks = {ip_network(route["dst"]) for route in link.ipam.get("routes", ())}
    return {network for network in networks if ip_address(flow.peer.address) in network}


def _is_named(scenario: Scenario, notes: str, flow: Flow) -> bool:
    return _is_taken_despite_sbr(scenario, notes, flow) or _needs_facts_of_the_node(notes, flow)


def _needs_facts_of_the_node(notes: str, flow: Flow) -> bool:
    """A claim's rules are written before the lease's routes or the pooled address of a link in its subnet are known."""
    is_noted = "in the subnet of the lease" in notes or f"also routes the packets from {flow.link}" in notes
    return is_noted and flow.has_source and flow.link != "eth0" and flow.peer.role in ("remote", "internet")


def _is_taken_despite_sbr(scenario: Scenario, notes: str, flow: Flow) -> bool:
    """A route's destination can have hosts behind the link, which 0.1.3 reaches, and others, which CNI reaches.

    No definition shows whether there are others, or which. Either choice breaks the first rule in some network.
    """
    taken = [network for link in scenario.links if link.has_sbr for network in _covering(link, flow)]
    is_unbound_call = (flow.direction, flow.binding) == ("out", "unbound")
    is_noted = any(str(network) in notes for network in taken)
    return is_noted and is_unbound_call and flow.peer.role in ("intranet", "remote")


def _follows_lease(scenario: Scenario, flow: Flow) -> bool:
    """Packets without a source address have one default route. The cluster's networks do not need it."""
    is_leased = not scenario.moves_default and any(link.has_leased_default for link in scenario.links)
    return is_leased and flow.version == 4 and not flow.has_source and flow.peer.role not in (*_CLUSTER, "neighbour")


def _gives_way(scenario: Scenario, notes: str, flow: Flow) -> bool:
    """Return whether a flow of 0.1.3 needs a route that would take the packets of one of CNI, or leak."""
    if _follows_lease(scenario, flow) or _has_rival_routers(scenario, flow):
        return True
    with_sbr = [link for link in scenario.links if link.has_sbr]
    # In 0.1.3 the annotation gave such a link all default routes, and protected eth0 from the other links too.
    took_default = any(link.annotations and _outranking(link) for link in with_sbr)
    if took_default and flow.peer.role == "remote" and not flow.has_source:
        return True
    if flow.peer.machine != "node":
        on_lan = [link for link in with_sbr if flow.peer.machine.startswith(link.lan)]
        return any(_is_confined(link, flow) for link in on_lan) or _has_equal_routes(scenario, flow)
    if _must_avoid_eth0(scenario, notes, flow):
        return True
    if flow.version not in scenario.versions:  # the internet, which a link's router has answered
        return any(_is_confined(link, flow) for link in with_sbr)
    return took_default and len(scenario.links) > 1


def _has_rival_routers(scenario: Scenario, flow: Flow) -> bool:
    """Return whether two links of one subnet lead to the peer by different routers, of which CNI's choice wins."""
    on_lan = [link for link in scenario.links if flow.peer.machine.startswith(link.lan) and not link.has_sbr]
    routers = [_routers(link, flow) for link in on_lan]
    return flow.peer.role != "neighbour" and len(routers) == 2 and all(routers) and len(routers[0] | routers[1]) > 1


def _routers(link: Link, flow: Flow) -> set[str]:
    """``keep-cluster-routes`` makes the subnet's gateway the last resort."""
    gateway = next(lan for lan in LANS if lan.name == link.lan).host(flow.version, 1)
    routes = [route for route in link.ipam.get("routes", ()) if ip_network(route["dst"]) in _covering(link, flow)]
    chosen = {router for router in link.entry.get("default-route", ()) if ip_address(router).version == flow.version}
    return {route.get("gw", gateway) for route in routes} | chosen | ({gateway} if link.annotations else set())


def _outranking(link: Link) -> set:
    """Return the halves and the defaults with a priority, which 0.1.3 left in the main table in spite of sbr."""
    routes = [(ip_network(route["dst"]), "priority" in route) for route in link.ipam.get("routes", ())]
    return {network for network, ranked in routes if network.prefixlen == 1 or (ranked and not network.prefixlen)}


def _is_confined(link: Link, flow: Flow) -> bool:
    """Return whether the flow took a route of a link with sbr that it does not take under CNI."""
    if _is_wildcard_reply(flow):
        return True
    if flow.peer.role == "neighbour":
        return False
    covering = _covering(link, flow)
    if flow.link == link.name:  # 0.1.3 dropped a route within a wider one
        return len(covering) > 1
    # The address of another link, or a socket without one.
    return bool(covering if flow.link else covering & _outranking(link))


def _has_equal_routes(scenario: Scenario, flow: Flow) -> bool:
    """Return whether two links have the same specific route to the peer, of which CNI's choice wins."""
    first, *others = (_covering(link, flow) for link in scenario.links)
    return flow.peer.role != "neighbour" and any(network.prefixlen for other in others for network in first & other)
