"""From the results of paths to causes. Each step explains some failures, and leaves the rest to the next. Pure."""

from __future__ import annotations

import collections
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from typing import Final, TypeVar

from dragoman_connectivity import _plan
from dragoman_connectivity._messages import ICMP, PORT
from dragoman_connectivity._model import PROBE_LABEL, Cause, Finding, Node, Path, natural
from dragoman_connectivity._words import counted, listed
from dragoman_hookspecs import DragomanError

DeniedBy = Callable[[Path, str], Sequence[str]]
"""Returns the policies that deny a protocol on a path. Raises ``DragomanError`` if that cannot be found out."""

_Item = TypeVar("_Item")
_Key = TypeVar("_Key", bound=Hashable)
_PARENTS_MAC: Final = frozenset({"ipvlan", "vlan"})
_UNKNOWN_MACS: Final = "a hypervisor or port security that drops unknown MAC addresses"


def diagnose(nodes: Mapping[str, Node], paths: Sequence[Path], denied_by: DeniedBy) -> list[Finding]:
    """Return the faults, the gravest first. ``nodes`` are those whose probes ran."""
    wire = _Wire(nodes, paths)
    between = [each for each in paths if each.destination and wire.joins(each)]
    gateways = [each for each in paths if not each.destination and each.source not in wire.cut_off]
    findings = [
        *wire.findings(),
        *_duplicates(nodes),
        *_dead_gateways(gateways, between),
        *_unequal_mtus(nodes),
        *_small_mtus(between, gateways),
        *_filters(between, gateways, denied_by),
    ]
    return sorted(findings, key=lambda each: list(Cause).index(each.cause))


def gaps(nodes: Mapping[str, Node], paths: Sequence[Path]) -> Iterator[str]:
    """Yield what the results leave open."""
    paired = {each.source for each in paths if each.destination}
    if alone := _names(set(nodes) - paired):
        why = "no other probe ran" if len(nodes) == 1 else "no other probe has a unique address with a route to it"
        yield f"paths from {listed(alone)} to other nodes, because {why}"
    unknown = [each for each in paths if not each.destination and each.result.neighbour is None]
    for address, same in _by(unknown, lambda each: each.target.address).items():
        why = "a policy stops the pod's packets to it, or the link has no ARP"
        yield f"the gateway {address} from {listed(_sources(same))}, because {why}"


class _Wire:
    """Which nodes exchange frames at all. Filters and policies let ARP and neighbour discovery pass."""

    def __init__(self, nodes: Mapping[str, Node], paths: Sequence[Path]) -> None:
        self._nodes = nodes
        self._paths = [each for each in paths if each.destination]
        pairs = _by(self._paths, lambda each: (*sorted(each.ends), each.family))
        joined = (same[0].ends for same in pairs.values() if not any(each.result.neighbour is False for each in same))
        found = _plan.groups({each.source for each in self._paths}, joined)
        self._group_of = {name: index for index, group in enumerate(found) for name in group}
        # Groups between which nothing was tested are separate subnets.
        apart = {name for each in self._paths if not self.joins(each) for name in each.ends}
        self._groups = [each for each in found if apart.intersection(each)]
        self._with_gateway = {each.source for each in paths if not each.destination and each.result.neighbour}
        self.cut_off = {each[0] for each in self._groups if len(each) == 1} - self._with_gateway

    def joins(self, path: Path) -> bool:
        """Whether both ends are in one group."""
        return self._group_of[path.ends[0]] == self._group_of.get(path.ends[1])

    def findings(self) -> Iterator[Finding]:
        """Yield the nodes that are cut off, and the split of the others."""
        heard = {each.destination for each in self._paths if each.result.neighbour and not each.target.via}
        cut_off = [self._nodes[name] for name in _names(self.cut_off)]
        for (is_heard, *_), same in _by(cut_off, lambda each: (each.name in heard, *_kind_of_link(each))).items():
            yield self._cut_off(same, is_heard=is_heard)
        rest = [each for each in self._groups if each[0] not in self.cut_off]
        if len(large := [each for each in rest if len(each) > 1]) > 1:
            network = _network(self._nodes[large[0][0]])
            yield Finding(
                cause=Cause.SPLIT,
                message=f"nothing passes on {network} between {_groups(large)}",
                advice=f"Check that the links between their switches carry {network}.",
                groups=tuple(large),
                families=_families(self._paths),
            )
        if len(rest) > 1 and (lonely := _names(each[0] for each in rest if len(each) == 1)):
            yield Finding(
                cause=Cause.FILTER,
                message=f"{_subject(lonely, 'reaches', 'reach')} the gateway, but no other node",
                advice="Look for port isolation or a private VLAN, or a bridge that has no port to the other nodes.",
                groups=(lonely,),
                families=_families(self._paths),
            )

    def _cut_off(self, nodes: Sequence[Node], *, is_heard: bool) -> Finding:
        names, network = tuple(each.name for each in nodes), _network(nodes[0])
        has_carrier, kind, *_ = _kind_of_link(nodes[0])
        parent = listed(each.parent or "the link" for each in nodes)
        port = f"a switch port without {network}" if nodes[0].vlan else "a switch port in another VLAN"
        if not has_carrier:
            advice = "Check the cable and the switch port."
        elif is_heard:
            advice = (
                "ARP broadcasts arrive there and are answered, so the VLAN is right, but frames to the pod's own MAC "
                f"are lost. Look for {_UNKNOWN_MACS}."
            )
        elif kind in _PARENTS_MAC:
            advice = f"The pod uses the MAC of {parent}, which a hypervisor knows. Look for {port}."
        else:
            advice = f"The usual causes are {port}, and {_UNKNOWN_MACS}."
        carrier = f"although {parent} has carrier" if has_carrier else f"because {parent} has no carrier"
        # A bridge port has carrier whatever becomes of the bridge's uplink.
        if nodes[0].lacks_uplink:
            carrier = f"because the bridge {parent} has no port out of the node"
            advice = f"It connects only the pods of one node. To join the nodes, make a NIC a port of {parent}."
        elif kind == "bridge" and has_carrier:
            carrier = f"behind the bridge {parent}"
            advice = advice if is_heard else f"Check that {parent} has a port to the other nodes. {advice}"
        return Finding(
            cause=Cause.CUT_OFF,
            message=f"{_subject(names, 'reaches', 'reach')} nobody on {network}, {carrier}",
            advice=advice,
            groups=(names,),
            families=_families(each for each in self._paths if each.source in names),
        )


def _kind_of_link(node: Node) -> tuple[bool, str, int, bool]:
    assert node.link
    return node.link.carrier, "bridge" if node.is_bridge else node.link.kind, node.vlan, node.lacks_uplink


def _duplicates(nodes: Mapping[str, Node]) -> Iterator[Finding]:
    if found := _plan.duplicates(nodes.values()):
        names = _names(name for each in found.values() for name in each)
        yield Finding(
            cause=Cause.DUPLICATE,
            message=f"the pods on {listed(names)} did not get addresses of their own: several have {listed(found)}",
            advice="Use an AddressPool, or give each node its own range.",
            groups=(names,),
            families=tuple(sorted({"IPv6" if ":" in each else "IPv4" for each in found})),
        )


def _dead_gateways(gateways: Sequence[Path], between: Sequence[Path]) -> Iterator[Finding]:
    for address, same in _by(gateways, lambda each: each.target.address).items():
        if not (dead := _sources(each for each in same if each.result.neighbour is False)):
            continue
        message = f"the gateway {address} does not answer {_discovery(same)}"
        if any(each.result.neighbour for each in same):
            message += f" from {listed(dead)}, although it answers other nodes"
            advice = "Check the VLAN on the links between their switch and the router."
        elif any(each.result.neighbour and each.family == same[0].family for each in between):
            message += ", although the nodes reach each other"
            advice = "Check the gateway's address in the network, and that the router is up and in this VLAN."
        else:
            advice = "Check the gateway's address in the network, the router, and the node's switch port."
        yield Finding(cause=Cause.GATEWAY, message=message, advice=advice, groups=(dead,), families=_families(same))


def _unequal_mtus(nodes: Mapping[str, Node]) -> Iterator[Finding]:
    by_mtu = _by(nodes.values(), lambda each: each.link.mtu if each.link else 0)
    if len(by_mtu) > 1:
        groups = {mtu: _names(each.name for each in by_mtu[mtu]) for mtu in sorted(by_mtu)}
        parents = listed(each.parent or "the parent link" for each in nodes.values())
        yield Finding(
            cause=Cause.MTU,
            message="the pods' MTU is " + ", but ".join(f"{mtu} on {listed(names)}" for mtu, names in groups.items()),
            advice=f"Packets above {min(groups)} bytes can be lost. Give {parents} the same MTU on every node.",
            groups=tuple(groups.values()),
            families=(),
            largest=min(groups),
        )


def _small_mtus(between: Sequence[Path], gateways: Sequence[Path]) -> Iterator[Finding]:
    measured = [each for each in between if each.result.largest]
    small = [each for each in between if each.is_small]
    for largest, same in sorted(_by(small, lambda each: each.result.largest or 0).items()):
        larger = (each.ends for each in measured if (each.result.largest or 0) > largest)
        ends = {name for each in same for name in each.ends}
        groups = [each for each in _plan.groups(_ends(measured), larger) if ends.intersection(each)]
        group_of = {name: index for index, group in enumerate(groups) for name in group}
        if any(group_of[each.ends[0]] == group_of[each.ends[1]] for each in same):
            place, groups, what = _place(same, measured)[0], [_names(ends)], "the links between these nodes"
        elif len(groups[0]) == 1:
            place, groups, what = f"between any two of {listed(_names(ends))}", [_names(ends)], "the switches"
        elif all(len(each) == 1 for each in groups[1:]):
            odd = _names(each[0] for each in groups[1:])
            place, groups = f"between {listed(odd)} and the other nodes", [odd, groups[0]]
            what = f"the switch port of {listed(odd)}"
        else:
            place, what = f"between {_groups(groups)}", "the links between their switches"
        yield _small_mtu(same, largest, place, what, groups)
    # A node whose own port is too small cannot tell anything about the gateway.
    proven = {name for each in measured if not each.is_small for name in each.ends} | (
        {each.source for each in gateways} - set(_ends(small))
    )
    to_gateways = [each for each in gateways if each.is_small and each.source in proven]
    for (address, largest), same in _by(to_gateways, lambda each: (each.ends[1], each.result.largest or 0)).items():
        if not any(each.result.largest == largest for each in small):
            place = f"between the gateway {address} and {listed(_sources(same))}"
            yield _small_mtu(same, largest, place, "the router and its switch port", [_sources(same)])


def _small_mtu(
    paths: Sequence[Path], largest: int, place: str, what: str, groups: Sequence[tuple[str, ...]]
) -> Finding:
    mtu = max(each.target.mtu for each in paths)
    return Finding(
        cause=Cause.MTU,
        message=f"packets above {largest} bytes are lost {place}, although the pods' MTU is {mtu}",
        advice=f"Raise the MTU of {what}, or lower the network's mtu.",
        groups=tuple(groups),
        families=_families(paths),
        largest=largest,
    )


def _filters(between: Sequence[Path], gateways: Sequence[Path], denied_by: DeniedBy) -> Iterator[Finding]:
    dead = {each.key for each in gateways if each.result.neighbour is False}
    behind_dead = {(*sorted(each.ends), each.family) for each in between if (each.source, each.target.via) in dead}
    failed = [each for each in between if each.result.failed and (*sorted(each.ends), each.family) not in behind_dead]
    if unresolved := [each for each in failed if each.result.neighbour is False]:
        place, names = _place(unresolved, between)
        yield Finding(
            cause=Cause.FILTER,
            message=f"{_discovery(unresolved)} gets no answer {place}, although other paths work",
            advice="Look for a filter of broadcasts or multicast, such as MLD snooping, or a bad member of a bond.",
            groups=(names,),
            families=_families(unresolved),
        )
    resolved = [each for each in failed if each.result.neighbour is not False]
    for same in _by(resolved, lambda each: each.result.failed).values():
        yield from _filter_or_policy(same, between, denied_by)


def _filter_or_policy(paths: Sequence[Path], between: Sequence[Path], denied_by: DeniedBy) -> Iterator[Finding]:
    """All probes have the same labels, so the first and the last path of each family stand for the others."""
    place, names = _place(paths, between)
    denied: dict[tuple[str, str], set[str]] = {}
    verdict = "No network policy denies it. Look"
    try:
        for family, same in _by(paths, lambda each: each.family).items():
            for protocol in paths[0].result.failed:
                answers = [denied_by(each, protocol) for each in dict.fromkeys([same[0], same[-1]])]
                if all(answers):
                    denied[family, protocol] = {name for each in answers for name in each}
                elif any(answers):
                    verdict = f"The policy {listed(answers[0] or answers[-1])} denies only some of these paths. Look"
    except DragomanError as error:
        verdict = f"Network policies could not be checked ({error}). Look at them, and"
    flows = [(family, protocol) for family in _families(paths) for protocol in paths[0].result.failed]
    if denied:
        policies = tuple(sorted({name for each in denied.values() for name in each}))
        yield Finding(
            cause=Cause.POLICY,
            message=f"{'the policy' if len(policies) == 1 else 'the policies'} {listed(policies)} "
            f"{'denies' if len(policies) == 1 else 'deny'} {_flows(denied, between)} {place}",
            advice=f"To test the wire, allow traffic between the pods with the label {'='.join(PROBE_LABEL)}.",
            groups=(names,),
            families=tuple(sorted({family for family, _ in denied})),
            policies=policies,
        )
    if rest := [each for each in flows if each not in denied]:
        yield _filter(paths, rest, between, verdict)


def _filter(paths: Sequence[Path], flows: Sequence[tuple[str, str]], between: Sequence[Path], verdict: str) -> Finding:
    place, names = _place(paths, between)
    suspects = "an ACL on the switch, a security group, or a firewall on the nodes"
    passing = [each for each in paths[0].result.passed if all(each in path.result.passed for path in paths)]
    if not passing and all(each.result.neighbour and not each.target.via for each in paths):
        passing = [_discovery(paths)]
    if passing:
        message = f"a filter drops {_flows(flows, between)} {place}, although {listed(passing)} can pass"
    else:
        # The peer is behind a router, or the link has no ARP, so nothing shows that there is a way to it.
        message = f"nothing answers {_flows(flows, between)} {place}"
        suspects = f"a missing route to the pods' addresses, {suspects}"
    return Finding(
        cause=Cause.FILTER,
        message=message,
        advice=f"{verdict} for {suspects}.",
        groups=(names,),
        families=tuple(sorted({family for family, _ in flows})),
    )


def _flows(flows: Collection[tuple[str, str]], between: Sequence[Path]) -> str:
    """Name protocols, and their family if the other one is not affected."""
    families = {family for family, _ in flows}
    protocols = listed(protocol if protocol == ICMP else f"{protocol} port {PORT}" for _, protocol in flows)
    return protocols if families == set(_families(between)) else f"{protocols} over {listed(families)}"


def _place(paths: Sequence[Path], tested: Sequence[Path]) -> tuple[str, tuple[str, ...]]:
    """Say where these of the tested paths are, and return the nodes that stand out."""
    pairs, families = {each.ends for each in paths}, _families(paths)
    everywhere = {each.ends for each in tested if each.family in families}
    if pairs >= everywhere:
        return f"between {'all nodes' if len(_ends(tested)) > 2 else listed(_ends(paths))}", _ends(paths)
    # The nodes all of whose paths in one direction are among them.
    others = everywhere - pairs
    senders, receivers = ({each[end] for each in pairs} - {each[end] for each in others} for end in (0, 1))
    for words, sending, receiving in (
        ("to", set(), receivers),
        ("from", senders, set()),
        ("to and from", senders & receivers, senders & receivers),
    ):
        if all(source in sending or destination in receiving for source, destination in pairs):
            return f"{words} {listed(_names(sending | receiving))}", _names(sending | receiving)
    examples = listed(_names(map(" to ".join, pairs)))
    return f"on {len(pairs)} of {counted(len(everywhere), 'path')}: {examples}", _ends(paths)


def _by(items: Iterable[_Item], key: Callable[[_Item], _Key]) -> dict[_Key, list[_Item]]:
    found = collections.defaultdict(list)
    for item in items:
        found[key(item)].append(item)
    return dict(found)


def _names(names: Iterable[str]) -> tuple[str, ...]:
    return tuple(sorted(set(names), key=natural))


def _sources(paths: Iterable[Path]) -> tuple[str, ...]:
    return _names(each.source for each in paths)


def _ends(paths: Iterable[Path]) -> tuple[str, ...]:
    return _names(name for each in paths for name in each.ends)


def _families(paths: Iterable[Path]) -> tuple[str, ...]:
    return tuple(sorted({each.family for each in paths}))


def _discovery(paths: Iterable[Path]) -> str:
    return listed("ARP" if each == "IPv4" else "neighbour discovery" for each in _families(paths))


def _network(node: Node) -> str:
    return f"VLAN {node.vlan}" if node.vlan else "this network"


def _subject(names: Sequence[str], singular: str, plural: str) -> str:
    return f"{listed(names)} {singular if len(names) == 1 else plural}"


def _groups(groups: Sequence[Sequence[str]]) -> str:
    return f"{len(groups)} groups of nodes: " + listed(f"({listed(each)})" for each in groups)
