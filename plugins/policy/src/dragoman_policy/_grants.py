"""Flattens the policies that select a link into *grants*. Does no I/O.

A policy's rule lists several peers and ports. A grant is one combination of them, and allows a connection that meets
all of its conditions. The node compiles grants to nftables rules, and ``dragoman policy check`` evaluates the same
grants directly.

A *query* selects a rule's peers by labels. A link is *isolated* in a direction if a policy selects it for that
direction; only what a grant allows may then pass. The *far end* is the other party of the link's connection.
"""

import ipaddress
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, replace

from dragoman_kit.labels import LabelSelector
from dragoman_policy import _spec
from dragoman_policy._peers import Member, PodQuery, PortName
from dragoman_policy._pods import PodInfo
from dragoman_policy._policy import Direction, Policy, Rule
from dragoman_policy._ranges import PORT_TYPE, Ranges, Span, merged


@dataclass(frozen=True, slots=True, kw_only=True)
class Grant:
    """Permission for the connections that meet all of its conditions. A field that is None is no condition."""

    policy: str
    """The name of the policy that it comes from."""
    rule: int
    """The index of the rule in the policy's ``ingress`` or ``egress``."""
    blocks: Mapping[int, Ranges] | None = None
    """The ranges, by IP version, that the far end's address must be in."""
    peers: PodQuery | None = None
    """The pods that the far end must be one of. If the query names a port, the destination port must be that pod's."""
    protocol: str | None = None
    ports: Ranges | None = None
    """The allowed destination ports."""

    def admits(self, address: str, protocol: str, port: int, members: Callable[[PodQuery], Set[Member]]) -> bool:
        """Return whether the grant allows a connection.

        ``address`` is the far end's in canonical form, or "" if unknown. ``members`` returns the addresses of the pods
        that a query selects.
        """
        if self.protocol is not None and self.protocol != protocol:
            return False
        if self.ports is not None and port not in self.ports:
            return False
        if self.blocks is not None:
            ip = ipaddress.ip_address(address) if address else None
            if ip is None or int(ip) not in self.blocks.get(ip.version, ()):
                return False
        if self.peers is None:
            return True
        # A member has a port only if the query names one.
        return Member(address, port if self.peers.port else 0) in members(self.peers)


type Grants = Mapping[Direction, Sequence[Grant]]
"""The grants of a link. It has a key only for the directions in which the link is isolated."""


def selecting(policies: Iterable[Policy], pod: PodInfo, networks: frozenset[str]) -> list[Policy]:
    """Return the policies that select a pod's link on these networks, as they apply to it, sorted by name."""
    selected = [
        applied
        for policy in policies
        if policy.namespace == pod.namespace and (applied := policy.on(networks))
        if policy.selector.matches(pod.labels)
    ]
    return sorted(selected, key=lambda policy: policy.name)


def grants_of(policies: Iterable[Policy], pod: PodInfo) -> Grants:
    """Return what the policies that select a link allow."""
    by_direction: dict[Direction, list[Grant]] = {}
    for policy in policies:
        for direction, rules in policy.rules.items():
            grants = by_direction.setdefault(direction, [])
            for rule in rules:
                grants.extend(_grants(policy, direction, rule, pod))
    return by_direction


def queries_of(policy: Policy) -> dict[str, PodQuery]:
    """Return, by id, every query that the policy's grants have for any pod."""
    queries: dict[str, PodQuery] = {}
    for direction, rules in policy.rules.items():
        for rule in rules:
            grants = [*peer_grants(policy, rule), *_named_egress(policy, direction, rule)]
            queries |= {grant.peers.id: grant.peers for grant in grants if grant.peers}
    return queries


def _grants(policy: Policy, direction: Direction, rule: Rule, pod: PodInfo) -> Iterator[Grant]:
    """Yield the grants of one rule for the selected ``pod``."""
    # On ingress the selected pod is the destination, so port names are its own. ``_named_egress`` handles egress.
    ports = _ports(rule.ports, pod if direction is Direction.INGRESS else None)
    for grant in peer_grants(policy, rule):
        if not rule.ports:
            yield grant
        yield from (replace(grant, protocol=protocol, ports=spans) for protocol, spans in ports.items())
    yield from _named_egress(policy, direction, rule)


def peer_grants(policy: Policy, rule: Rule) -> Iterator[Grant]:
    """Yield what a rule would allow without its ports."""
    grant = Grant(policy=policy.name, rule=rule.index)
    if not rule.peers:
        yield grant
    if rule.blocks:
        yield replace(grant, blocks=rule.blocks)

    for peer in rule.peers:
        if not peer.ip_block:
            query = PodQuery(networks=policy.networks, pods=peer.pod_selector or LabelSelector())
            if peer.namespace_selector is None:
                yield replace(grant, peers=replace(query, namespace=policy.namespace))
            else:
                yield replace(grant, peers=replace(query, namespaces=peer.namespace_selector))


def _named_egress(policy: Policy, direction: Direction, rule: Rule) -> Iterator[Grant]:
    """Yield the grants for the port names in an egress rule.

    A port name is the destination's, so each peer is narrowed to the pods that have it.
    """
    names = [PortName(entry.port, entry.protocol) for entry in rule.ports if isinstance(entry.port, str)]
    if direction is not Direction.EGRESS:
        return
    for name in dict.fromkeys(names):
        for grant in peer_grants(policy, rule):
            query = replace(grant.peers or PodQuery(networks=policy.networks), port=name)
            yield replace(grant, peers=query, protocol=name.protocol)


def _ports(ports: Iterable[_spec.Port], destination: PodInfo | None) -> dict[str, Ranges]:
    """Return a rule's port numbers by protocol. Names are looked up in ``destination``, and left out without one."""
    by_protocol: dict[str, list[Span]] = {}
    for entry in ports:
        spans = by_protocol.setdefault(entry.protocol, [])
        if entry.port is None:
            spans.append((0, _spec.MAX_PORT))
        elif isinstance(entry.port, int):
            spans.append((entry.port, entry.end_port or entry.port))
        elif destination:
            spans += ((number, number) for number in destination.port_numbers(PortName(entry.port, entry.protocol)))
    return {protocol: Ranges(PORT_TYPE, merged(spans)) for protocol, spans in by_protocol.items() if spans}
