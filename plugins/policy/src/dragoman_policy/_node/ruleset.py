"""Compiles a link's grants to nftables rules in JSON. Pure.

Every packet is judged by its connection: a reply that arrives is matched against the egress rules, and one that
leaves against the ingress rules. So a connection is cut as soon as a rule or a peer goes, and no packet mark is needed.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final, NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_policy._expressions import ACCEPT, PROTOCOLS, NftRule, digest, header, match, meta, rule
from dragoman_policy._grants import Grant, Grants, Span
from dragoman_policy._peers import PodQuery
from dragoman_policy._policy import Direction

HOOKS: Final = ("prerouting", "postrouting")
"""Unlike input and output, these see the link itself when it is in a VRF, and what the pod forwards."""
ADDRESS_TYPES: Final = {4: "ipv4_addr", 6: "ipv6_addr"}

_MULTICAST_LISTENER, _NEIGHBOUR_DISCOVERY = (130, 131, 132, 143), (133, 134, 135, 136, 137)
_MAX_COMMENT: Final = 100


class Constant(NamedTuple):
    """A set of ranges. It is named after its content, so it never changes while rules use it."""

    type: str
    elements: Sequence[Any]


@dataclass(slots=True)
class Ruleset:
    """Without chains, the link is open. ``peers`` has the queries by id; each has a set for each IP version."""

    chains: dict[str, list[NftRule]] = field(default_factory=dict)
    constants: dict[str, Constant] = field(default_factory=dict)
    peers: dict[str, PodQuery] = field(default_factory=dict)

    @property
    def comments(self) -> Mapping[str, Sequence[str]]:
        """The rules' comments by chain."""
        return {chain: [each.comment for each in rules] for chain, rules in self.chains.items()}


def peer_set(query: str, version: int) -> str:
    """Return the name of the set that holds a query's members of an IP version."""
    return f"peers{version}_{query}"


def compile_ruleset(interface: str, grants: Grants) -> Ruleset:
    """Return the rules of one link."""
    ruleset = Ruleset()
    if not grants:
        return ruleset
    for hook, key, direction in zip(HOOKS, ("iifname", "oifname"), Direction, strict=True):
        ruleset.chains[hook] = list(_hook_rules(match(meta(key), _literal(interface), "!="), direction, grants))
    for direction in Direction:
        rules = ruleset.chains[direction.value] = []
        for grant in grants.get(direction, ()):
            label = f"{grant.policy[:_MAX_COMMENT]} {direction}[{grant.rule}]"[-_MAX_COMMENT:]
            rules += (rule(label, *each, ACCEPT) for each in _conditions(grant, direction, ruleset))
        rules.append(_last_rule(direction, grants))
    return ruleset


def _literal(interface: str) -> str:
    """nft reads a final asterisk as a wildcard."""
    return f"{interface[:-1]}\\*" if interface.endswith("*") else interface


def _hook_rules(other_link: JsonObject, direction: Direction, grants: Grants) -> Iterator[NftRule]:
    (opposite,) = (each for each in Direction if each is not direction)
    yield rule("another link", other_link, ACCEPT)
    yield rule("ICMP error", match({"ct": {"key": "state"}}, "related", "in"), ACCEPT)
    yield rule("IGMP", match(meta("l4proto"), PROTOCOLS["IGMP"]), ACCEPT)
    icmp_type, hop_limit = header("icmpv6", "type"), header("ip6", "hoplimit")
    for label, types, hops in (("MLD", _MULTICAST_LISTENER, 1), ("neighbour discovery", _NEIGHBOUR_DISCOVERY, 255)):
        is_one = (
            match(meta("l4proto"), PROTOCOLS["ICMPv6"]),
            match(icmp_type, {"set": list(types)}),
            match(hop_limit, hops),
        )
        yield rule(label, *is_one, ACCEPT)
    for side, chain in (("original", direction), ("reply", opposite)):
        yield rule(side, match({"ct": {"key": "direction"}}, side), {"goto": {"target": chain.value}})
    yield _last_rule(direction, grants)  # for a packet that belongs to no connection


def _last_rule(direction: Direction, grants: Grants) -> NftRule:
    if direction in grants:
        return rule("isolated", {"counter": direction.value}, {"drop": None})
    return rule("not isolated", ACCEPT)


def _conditions(grant: Grant, direction: Direction, ruleset: Ruleset) -> Iterator[list[JsonObject]]:
    """Yield the matches of each rule that a grant needs, and add their sets to the ruleset."""
    # What is on the wire, also if the pod translates addresses: the far end is the source of the tuple that it sends.
    side, port_key = ("original", "proto-dst") if direction is Direction.INGRESS else ("reply", "proto-src")
    port = {"ct": {"key": port_key, "dir": side}}
    common = [match(meta("l4proto"), PROTOCOLS[grant.protocol])] if grant.protocol else []
    if grant.ports is not None:
        common.append(match(port, _constant(ruleset, "inet_service", grant.ports, int)))
    if grant.blocks is None and grant.peers is None:
        yield common
        return
    for version in ADDRESS_TYPES if grant.blocks is None else grant.blocks:
        address = {"ct": {"key": "ip saddr" if version == 4 else "ip6 saddr", "dir": side}}
        # Otherwise an IPv4 rule would compare the first four bytes of an IPv6 address.
        matches = [match(meta("nfproto"), f"ipv{version}"), *common]
        if grant.blocks is not None:
            kind = ipaddress.IPv4Address if version == 4 else ipaddress.IPv6Address
            blocks = _constant(ruleset, ADDRESS_TYPES[version], grant.blocks[version], lambda n, k=kind: str(k(n)))
            matches.append(match(address, blocks))
        if query := grant.peers:
            ruleset.peers[query.id] = query
            key = {"concat": [address, port]} if query.port else address
            matches.append(match(key, f"@{peer_set(query.id, version)}"))
        yield matches


def _constant(ruleset: Ruleset, type_: str, spans: Sequence[Span], write: Any) -> str:
    elements = [write(first) if first == last else {"range": [write(first), write(last)]} for first, last in spans]
    name = f"{type_}_{digest(elements)}"
    ruleset.constants[name] = Constant(type_, elements)
    return f"@{name}"
