"""The three rules, and their exceptions.

1. A flow that works under the CNI plugins works here, unless a note names it. So does every flow that works in
   0.1.4, if the workload changes no route.
2. With ``default-route``, nothing takes the default route of ``eth0``, unless a note names it.
3. What enters the workload's tunnel under the CNI plugins does so here, also after a link was lost and repaired.
"""

from ipaddress import ip_address, ip_network

from tests.cni.flows.probe import Flow
from tests.cni.flows.scenarios import Link, Scenario

_CLUSTER = ("node", "service", "pod")


def required(scenario: Scenario, notes: str, cni: set[Flow], released: set[Flow]) -> dict[Flow, str]:
    """Return the flows that must work, each with where it does."""
    of_release = dict.fromkeys(released, "0.1.4")
    return of_release | {flow: "CNI" for flow in cni if not _is_named(scenario, notes, flow)}


def without_agent(scenario: Scenario, lost: dict[Flow, str]) -> dict[Flow, str]:
    """Return the flows that must work before the agent has seen the loss of a link.

    A detour leads round the route of one link. If a second link's route takes over, the pod routes as under CNI.
    """
    if len(scenario.links) == 1:
        return lost
    return {flow: where for flow, where in lost.items() if where == "CNI"}


def after_step(scenario: Scenario, notes: str, cni: set[Flow]) -> set[Flow]:
    """Return the flows that must work after the workload's step."""
    first, *others = scenario.links
    if scenario.step == "tunnel by rules" and scenario.rp_filter == 1 and any(link.lan == first.lan for link in others):
        # The workload's rules come first, so only one link passes the filter. Under CNI it answers ARP for both.
        cni = {flow for flow in cni if flow.version == 6 or flow.peer.machine == "node"}
    return {flow for flow in cni if not _is_named(scenario, notes, flow)}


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


def must_be_tunnelled(scenario: Scenario, cni: set[Flow]) -> set[Flow]:
    """Return the flows that must enter the tunnel. The cluster's networks need not, and sbr uses its table."""
    with_sbr = {link.name for link in scenario.links if link.has_sbr}
    return {flow for flow in cni if flow.peer.role not in _CLUSTER and not (flow.has_source and flow.link in with_sbr)}


def _covering(link: Link, flow: Flow) -> set:
    """Return the destinations of the link's written routes that contain the peer."""
    networks = {ip_network(route["dst"]) for route in link.ipam.get("routes", ())}
    return {network for network in networks if ip_address(flow.peer.address) in network}


def _is_named(scenario: Scenario, notes: str, flow: Flow) -> bool:
    is_noted = _is_taken_despite_sbr(scenario, notes, flow) or _needs_facts_of_the_node(notes, flow)
    return is_noted or _takes_guessed_router(scenario, flow)


def _takes_guessed_router(scenario: Scenario, flow: Flow) -> bool:
    """Under CNI, an IPv6 socket that is bound to a link finds the ``table`` of sbr only because it has no route.

    The kernel then chooses a source address and looks again. ``keep-cluster-routes`` gives the link a default route.
    """
    annotated = {link.name for link in scenario.links if link.annotations and "table" in link.config["plugins"][-1]}
    return (flow.version, flow.binding) == (6, "device") and flow.link in annotated and flow.peer.role == "remote"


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
    is_noted = "binds no source address" in notes and any(network.prefixlen > 1 for network in taken)
    return is_noted and is_unbound_call and flow.peer.role in ("intranet", "remote")
