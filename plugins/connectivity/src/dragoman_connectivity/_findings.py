"""Writes the message and the advice for each fault that ``dragoman connectivity`` has located. No I/O.

A fault from ``_inference`` is a symptom at a place, such as packet loss at the switch port of one node. It becomes one
or more ``NetworkFinding``, which name the nodes and the equipment to check.

A *probe* is the test pod on a node, and a *path* is one direction from a probe to another probe or to a gateway. The
``Site`` is the kind of place: a gateway, the way to it, one node's switch port, the link between two groups of nodes,
one pair of nodes, or everywhere. *Silence* means that not even ARP or neighbour discovery is answered.

Of a path's result, ``neighbour`` says whether the next hop is known to be there, ``resolves`` whether it answered the
probe's own broadcast request for its MAC, and ``passed`` which protocols got through. A path to a gateway has no
``destination``. A *flow* is one protocol over one IP family.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final

from dragoman_connectivity._inference import Fault
from dragoman_connectivity._messages import ICMP, PORT, TCP
from dragoman_connectivity._model import (
    PROBE_LABEL,
    FaultKind,
    NetworkFinding,
    Node,
    Path,
    State,
    families,
    grouped,
    in_order,
    nodes_of,
)
from dragoman_connectivity._places import Direction, Site
from dragoman_connectivity._words import listed, percent
from dragoman_hookspecs import DragomanError

type DeniedBy = Callable[[Path, str], Sequence[str]]
"""Returns the policies that deny a protocol on a path. Raises ``DragomanError`` if that cannot be found out."""

_PARENTS_MAC: Final = frozenset({"ipvlan", "vlan"})
"""The kinds of link that send with their parent's MAC."""
_UNKNOWN_MACS: Final = "a hypervisor or port security that drops unknown MAC addresses"
_AT_GATEWAY: Final = (Site.GATEWAY, Site.WAY_TO_GATEWAY)


def describe(
    faults: Sequence[Fault], nodes: Mapping[str, Node], paths: Sequence[Path], denied_by: DeniedBy
) -> Iterator[NetworkFinding]:
    """Yield the findings. Switch ports that have the same fault are reported together in one finding."""
    for first, *others in grouped(faults, _likeness).values():
        # Merge the alike faults into the first: their nodes, and the observations that they explain.
        near, explains = set(first.place.near or ()), dict(first.explains)
        for other in others:
            near.update(other.place.near or ())
            explains.update(other.explains)
        fault = replace(first, place=replace(first.place, near=frozenset(near)), explains=explains)
        yield from _Description(fault, nodes, paths).findings(denied_by)


def _likeness(fault: Fault) -> object:
    """Return a key that is equal for faults which differ only in their node's port."""
    if fault.place.site is not Site.PORT:
        return fault  # A fault is equal only to itself.
    return fault.symptom, replace(fault.place, near=None), fault.largest, percent(fault.loss), *fault.protocols


class _Description:
    """Describes one fault. ``tested`` has all paths, also those that the fault does not affect.

    ``_near`` are the nodes or gateways at the fault's place, and ``_far`` the nodes on its other side.
    """

    def __init__(self, fault: Fault, nodes: Mapping[str, Node], tested: Sequence[Path]) -> None:
        self._fault = fault
        self._nodes = nodes
        self._tested = tested
        self._site = fault.place.site
        self._direction = fault.place.direction
        self._paths = fault.paths
        self._near = in_order(fault.place.near or nodes_of(self._paths))
        self._far = in_order(fault.place.far or nodes.keys() - self._near)
        self._over = f" over {fault.place.family}" if fault.place.family else ""
        if fault.symptom is State.UNREACHABLE and self._site is Site.PORT:
            self._direction = self._direction_of_silence()

    def findings(self, denied_by: DeniedBy) -> Iterable[NetworkFinding]:
        match self._fault.symptom:
            case State.LOSSY:
                return [self._loss()]
            case State.NO_BROADCAST:
                return [self._lost_broadcasts()]
            case State.SMALL:
                return [self._small_mtu()]
            case State.FILTERED:
                return self._filter_or_policy(denied_by)
            case _:  # UNREACHABLE
                return map(self._with_cilium, self._silence())

    def _finding(self, cause: FaultKind, message: str, advice: str) -> NetworkFinding:
        """Return a finding about this fault, with the groups of nodes that it concerns, the largest group first."""
        if self._site is Site.GROUP:
            groups = [self._near, self._far]
        elif self._site in (Site.PAIR, *_AT_GATEWAY):
            groups = [nodes_of(self._paths)]
        else:
            groups = [self._near]
        return NetworkFinding(
            cause=cause,
            message=message,
            advice=advice,
            groups=tuple(sorted(groups, key=len, reverse=True)),
            families=families(self._paths),
            place="gateway" if self._site in _AT_GATEWAY else self._site.name.lower(),
            direction=str(self._direction) if self._site is Site.PORT else None,
        )

    def _where(self) -> str:
        """Return the place as a phrase, such as ``to and from node-3``."""
        near, far = listed(self._near), listed(self._far)
        if self._site in _AT_GATEWAY:
            return f"between the gateway {near} and {listed(nodes_of(self._paths))}"
        if self._site is Site.EVERYWHERE:
            return "between all nodes" if len(self._near) > 2 and not self._far else f"between {near}"
        if self._site is Site.PORT:
            return f"{'to and from' if self._direction is Direction.BOTH else self._direction} {near}"
        if self._site is Site.GROUP:
            near, far = f"({near})", f"({far})"
        if self._direction is Direction.BOTH:
            return f"between {'2 groups of nodes: ' if self._site is Site.GROUP else ''}{near} and {far}"
        return f"from {near} to {far}" if self._direction is Direction.FROM else f"from {far} to {near}"

    def _equipment(self) -> str:
        """Return the equipment to check at the place, as a phrase."""
        return {
            Site.GATEWAY: "the router and its switch port",
            Site.WAY_TO_GATEWAY: "the links between their switch and the router",
            Site.EVERYWHERE: "the switches and the nodes' ports",
            Site.PORT: f"the switch port of {listed(self._near)}",
            Site.GROUP: "the links between their switches",
            Site.PAIR: "the links between these nodes",
        }[self._site]

    def _loss(self) -> NetworkFinding:
        loss = self._fault.loss
        # The fault's rate is that of one direction. A gateway can only be pinged, which measures the round trip, so
        # report the loss of both directions together there.
        if self._site in _AT_GATEWAY:
            loss = 1 - (1 - loss) ** 2
        message = f"packet loss of {percent(loss)}{self._over} {self._where()}"
        advice = f"Read the error and drop counters of {self._equipment()}. "
        advice += "The usual causes are a bad cable or transceiver, congestion, and a rate limit."
        return replace(self._finding(FaultKind.LOSS, message, advice), loss=loss)

    def _lost_broadcasts(self) -> NetworkFinding:
        failing = {path.ends for path in self._paths}
        # If only one path fails and no other shows that broadcasts work, either port may be at fault. Name the pair.
        if len(failing) == 1:
            ((sender, receiver),) = failing
            has_witness = any(path.result.resolves and set(path.ends) != {sender, receiver} for path in self._tested)
            if not has_witness:
                self._site, self._direction = Site.PAIR, Direction.FROM
                self._near, self._far = (sender,), (receiver,)

        frames = "multicasts" if families(self._paths) == ("IPv6",) else "broadcasts"
        message = f"{frames} {self._where()} are lost, so {_discovery(self._paths)} can work in only one direction"
        suspects = {"IPv4": "ARP inspection", "IPv6": "MLD snooping"}
        causes = ["storm control", "flooding that is turned off", *map(suspects.get, families(self._paths))]
        advice = (
            f"Pods reach each other only while they remember the MAC. Check {self._equipment()} for {listed(causes)}."
        )
        return self._finding(FaultKind.BROADCAST, message, advice)

    def _with_cilium(self, finding: NetworkFinding) -> NetworkFinding:
        """Add Cilium's VLAN filter as a possible cause, for the finding's nodes that have it and receive nothing."""
        # An answered request for a MAC shows that both ends of that path receive packets.
        receiving = {path.source for path in self._tested if path.result.neighbour}
        receiving.update(path.ends[1] for path in self._tested if path.result.neighbour)
        silent = [self._nodes[name] for group in finding.groups for name in group if name not in receiving]
        suspects = [node for node in silent if node.cilium_links and not node.lacks_uplink]
        if not suspects:
            return finding
        links = listed(link for node in suspects for link in node.cilium_links)
        hint = (
            f"A possible cause is Cilium: its programs are on {links} of {listed(node.name for node in suspects)}, "
            "and drop the VLANs that it does not know. If 'cilium-dbg monitor -t drop' shows that, set Cilium's chart "
            "value bpf.vlanBypass={0}, which lets every VLAN bypass it, and restart its agents."
        )
        return replace(finding, advice=f"{hint} {finding.advice}")

    def _small_mtu(self) -> NetworkFinding:
        largest, mtu = self._fault.largest, max(path.target.mtu for path in self._paths)
        where = f"between {listed(self._near)} and the other nodes" if self._site is Site.PORT else self._where()
        message = f"packets above {largest} bytes are lost{self._over} {where}, although the pods' MTU is {mtu}"
        finding = self._finding(
            FaultKind.MTU, message, f"Raise the MTU of {self._equipment()}, or lower the network's mtu."
        )
        groups = (self._near, self._far) if self._site is Site.PORT else finding.groups
        return replace(finding, largest=largest, groups=groups)

    def _direction_of_silence(self) -> Direction:
        """Return in which direction a port drops everything.

        A probe learns the MAC of a peer whose ARP request arrives, even if its own answer is then lost. So if only the
        probes behind the port have learnt MACs, packets reach them and those from them are lost, and vice versa.
        """
        learners = {path.source for path in self._paths if path.destination and path.result.macs}
        near_has_learnt = any(name in self._near for name in learners)
        far_has_learnt = any(name not in self._near for name in learners)
        if near_has_learnt == far_has_learnt:
            return Direction.BOTH
        return Direction.FROM if near_has_learnt else Direction.TO

    def _silence(self) -> Iterator[NetworkFinding]:
        """Yield the findings for a place through which not even ARP or neighbour discovery passes."""
        network = _network(self._nodes[self._paths[0].source])
        if self._site in _AT_GATEWAY:
            yield self._dead_gateway()
        elif family := self._fault.place.family:
            other, suspect = ("IPv4", "MLD snooping") if family == "IPv6" else ("IPv6", "ARP inspection")
            advice = f"Check {self._equipment()} for a filter of {family}, or {suspect}."
            yield self._finding(
                FaultKind.FILTER, f"{family} does not pass {self._where()}, although {other} does", advice
            )
        elif self._site is Site.GROUP:
            advice = f"Check that {self._equipment()} carry {network}."
            yield self._finding(FaultKind.SPLIT, f"nothing passes on {network} {self._where()}", advice)
        elif self._site is Site.PAIR:
            advice = "Look for port isolation, a filter of MAC addresses, or a bad member of a bond."
            yield self._finding(FaultKind.FILTER, f"nothing passes {self._where()}, although other paths work", advice)
        elif self._fault.place.spares_gateways:
            advice = "Look for port isolation or a private VLAN, or a bridge that has no port to the other nodes."
            yield self._finding(FaultKind.FILTER, f"{_reach(self._near)} the gateway, but no other node", advice)
        else:
            # The nodes are cut off from everything. Those with the same circumstances share one finding.
            heard = {path.destination for path in self._paths if path.result.neighbour}
            names_by_wording = grouped(self._near, lambda name: _cut_off(self._nodes[name], is_heard=name in heard))
            for (circumstance, advice), names in names_by_wording.items():
                finding = self._finding(FaultKind.CUT_OFF, f"{_reach(names)} nobody on {circumstance}", advice)
                yield replace(finding, groups=(tuple(names),))

    def _dead_gateway(self) -> NetworkFinding:
        message = f"the gateway {listed(self._near)} does not answer {_discovery(self._paths)}"
        advice = "Check the gateway's address in the network, the router, and the node's switch port."
        working = families(path for path in self._tested if path.destination and path.result.neighbour)
        if self._site is Site.WAY_TO_GATEWAY:
            message += f" from {listed(self._far)}, although it answers other nodes"
            advice = f"Check the VLAN on {self._equipment()}."
        elif self._paths[0].family in working:
            message += ", although the nodes reach each other"
            advice = "Check the gateway's address in the network, and that the router is up and in this VLAN."
        return self._finding(FaultKind.GATEWAY, message, advice)

    def _filter_or_policy(self, denied_by: DeniedBy) -> Iterator[NetworkFinding]:
        """Yield a finding for the flows (IP family and protocol) that a policy denies, and one for the other flows."""
        flows = grouped(self._fault.explains, lambda observation: (observation.path.family, observation.protocol))
        denied: dict[tuple[str, str], set[str]] = {}
        # The start of the advice for the flows that no policy denies, such as "... Look" + " for an ACL on the switch".
        verdict = "No network policy denies it. Look"
        try:
            for flow, observations in flows.items():
                # All probes have the same labels, so the first and the last path stand for the others.
                first = denied_by(observations[0].path, observations[0].protocol)
                last = denied_by(observations[-1].path, observations[-1].protocol)
                if first and last:
                    denied[flow] = {*first, *last}
                elif first or last:
                    verdict = f"The policy {listed(first or last)} denies only some of these paths. Look"
        except DragomanError as error:
            verdict = f"Network policies could not be checked ({error}). Look at them, and"

        if denied:
            policies = tuple(sorted({name for names in denied.values() for name in names}))
            subject = (
                f"the policy {policies[0]} denies" if len(policies) == 1 else f"the policies {listed(policies)} deny"
            )
            advice = f"To test the wire, allow traffic between the pods with the label {'='.join(PROBE_LABEL)}."
            finding = self._finding(FaultKind.POLICY, f"{subject} {self._flows(denied)} {self._where()}", advice)
            yield replace(finding, policies=policies, families=in_order(family for family, _ in denied))

        if filtered := [flow for flow in flows if flow not in denied]:
            yield replace(self._filter(filtered, verdict), families=in_order(family for family, _ in filtered))

    def _filter(self, flows: Sequence[tuple[str, str]], verdict: str) -> NetworkFinding:
        """Return the finding for flows that no policy explains. ``verdict`` is the start of its advice."""
        paths = self._paths
        traffic = f"{self._flows(flows)} {self._where()}"
        suspects = "an ACL on the switch, a security group, or a firewall on the nodes"
        sidecars = listed(sidecar for name in nodes_of(paths) for sidecar in self._nodes[name].sidecars)
        if sidecars and self._fault.protocols == [TCP]:
            suspects = f"a redirect by {sidecars}, which was injected into the probe pods, and then for {suspects}"

        # Find what still passes on all of these paths, which shows that a filter is at work and not a broken link.
        passing = [
            protocol for protocol in paths[0].result.passed if all(protocol in path.result.passed for path in paths)
        ]
        if not passing and all(path.result.neighbour and not path.target.via for path in paths):
            passing = [_discovery(paths)]
            if bridges := listed(self._nodes[name].parent for name in nodes_of(paths) if self._nodes[name].is_bridge):
                rules = f"the nodes' masquerade and FORWARD rules, which br_netfilter applies to {bridges}"
                suspects = f"{rules}, and then for {suspects}"

        message = f"a filter drops {traffic}, although {listed(passing)} can pass"
        if not passing:
            # The peer is behind a router, or the link has no ARP, so nothing shows that there is a way to it.
            message = f"nothing answers {traffic}"
            suspects = f"a missing route to the pods' addresses, {suspects}"
        return self._finding(FaultKind.FILTER, message, f"{verdict} for {suspects}.")

    def _flows(self, flows: Collection[tuple[str, str]]) -> str:
        """Name the protocols of these flows, and add their IP family unless all tested families are affected."""
        affected = in_order(family for family, _ in flows)
        protocols = listed(protocol if protocol == ICMP else f"{protocol} port {PORT}" for _, protocol in flows)
        return protocols if affected == families(self._tested) else f"{protocols} over {listed(affected)}"


def _cut_off(node: Node, *, is_heard: bool) -> tuple[str, str]:
    """Return the end of the message for a node that reaches nobody, and the advice.

    ``is_heard`` means that the node's probe answers the ARP requests of other nodes.
    """
    assert node.link
    network, parent = _network(node), node.parent or "the link"
    if node.lacks_uplink:
        advice = f"It connects only the pods of one node. To join the nodes, make a NIC a port of {parent}."
        return f"{network}, because the bridge {parent} has no port out of the node", advice
    if not node.link.carrier:
        return f"{network}, because {parent} has no carrier", "Check the cable and the switch port."

    port = f"a switch port without {network}" if node.vlan else "a switch port in another VLAN"
    if is_heard:
        advice = (
            "ARP broadcasts arrive there and are answered, so the VLAN is right, but frames to the pod's own MAC "
            f"are lost. Look for {_UNKNOWN_MACS}."
        )
    elif node.link.kind in _PARENTS_MAC:
        advice = f"The pod uses the MAC of {parent}, which a hypervisor knows. Look for {port}."
    else:
        advice = f"The usual causes are {port}, and {_UNKNOWN_MACS}."

    # A pod's link on a bridge has carrier even if the bridge's uplink is down, so the carrier proves nothing there.
    if node.is_bridge:
        advice = advice if is_heard else f"Check that {parent} has a port to the other nodes. {advice}"
        return f"{network}, behind the bridge {parent}", advice
    return f"{network}, although {parent} has carrier", advice


def _discovery(paths: Iterable[Path]) -> str:
    return listed("ARP" if family == "IPv4" else "neighbour discovery" for family in families(paths))


def _network(node: Node) -> str:
    return f"VLAN {node.vlan}" if node.vlan else "this network"


def _reach(names: Sequence[str]) -> str:
    return f"{listed(names)} {'reaches' if len(names) == 1 else 'reach'}"
