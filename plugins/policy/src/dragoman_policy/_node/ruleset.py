"""Compiles what the policies allow on a link, its grants, to nftables chains in JSON. Does no I/O.

A *grant* is one combination of a policy rule's peers and ports. Its peers are ``blocks`` of addresses, or the pods that
a *query* selects by labels. ``base_chains`` adds the chains that send the link's packets to the chains from here.

A direction is *isolated* if a policy selects the link for it; only then does ``grants`` have that key.

Every packet is judged by its connection: a reply that arrives is matched against the egress rules, and one that
leaves against the ingress rules. So a connection is cut as soon as a rule or a peer goes, and no packet mark is needed.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_policy._expressions import ACCEPT, DROP, PROTOCOLS, NftRule, match, meta, rule
from dragoman_policy._grants import Grant, Grants
from dragoman_policy._peers import PodQuery
from dragoman_policy._policy import Direction
from dragoman_policy._ranges import ADDRESS_TYPES, Ranges

_MAX_COMMENT: Final = 100
"""The longest label of a rule. With its digest, it fits the 128 bytes that nftables allows for a comment."""
_RETURN: Final[JsonObject] = {"return": None}


@dataclass(slots=True, kw_only=True)
class Ruleset:
    """The chains of one nftables table, and the sets and counters that they refer to."""

    grants: Grants = field(default_factory=dict)
    """What the chains were compiled from."""
    chains: dict[str, list[NftRule]] = field(default_factory=dict)
    """The rules by chain. Without chains, the link is open."""
    constants: dict[str, Ranges] = field(default_factory=dict)
    """The sets of fixed addresses or ports, by name."""
    peers: dict[str, PodQuery] = field(default_factory=dict)
    """The queries, which select peers by labels, by id. Each has a set of addresses for each IP version."""
    counters: Sequence[str] = ()
    """The names of the counters of dropped packets."""

    @property
    def comments(self) -> Mapping[str, Sequence[str]]:
        """The rules' comments by chain. As in a listing, a chain without rules is left out."""
        return {chain: [nft_rule.comment for nft_rule in rules] for chain, rules in self.chains.items() if rules}

    def without_counters(self) -> Ruleset:
        """Return the same rules, but counting nothing."""

        def uncounted(counted: NftRule) -> NftRule:
            return rule(counted.label, *(part for part in counted.expressions if "counter" not in part))

        chains = {chain: list(map(uncounted, rules)) for chain, rules in self.chains.items()}
        return replace(self, chains=chains, counters=())


def peer_set(query: str, version: int) -> str:
    """Return the name of the set that holds a query's members of an IP version."""
    return f"peers{version}_{query}"


def backwards(direction: Direction) -> str:
    """Return the name of the chain that judges a connection as if the sender of its replies had opened it."""
    return f"{direction}_backwards"


POLICY_CHAINS: Final = (*(direction.value for direction in Direction), *map(backwards, Direction))


def compile_ruleset(grants: Grants) -> Ruleset:
    """Return two chains for each direction.

    The chain named after the direction accepts what is allowed, and returns the rest to its caller. The ``backwards``
    chain judges a connection as if its other end had opened it: it returns what is allowed, and drops the rest. So a
    caller can demand that a connection is allowed one way, the other way, or both ways.
    """
    if not grants:
        return Ruleset(grants=grants)

    ruleset = Ruleset(grants=grants, counters=[direction.value for direction in Direction])
    for direction in Direction:
        if direction not in grants:
            ruleset.chains[direction.value] = [rule("not isolated", ACCEPT)]
            ruleset.chains[backwards(direction)] = [rule("not isolated", _RETURN)]
            continue

        # The conntrack tuples that the far end and the pod send, if the connection was opened in this direction.
        far_side, own_side = ("original", "reply") if direction is Direction.INGRESS else ("reply", "original")
        ruleset.chains[direction.value] = list(_rules(ruleset, direction, far_side, ACCEPT))
        ruleset.chains[backwards(direction)] = [*_rules(ruleset, direction, own_side, _RETURN), isolated(direction)]
    return ruleset


def isolated(direction: Direction, *conditions: JsonObject) -> NftRule:
    """Return a rule that counts and drops."""
    return rule("isolated", *conditions, {"counter": direction.value}, DROP)


def _rules(ruleset: Ruleset, direction: Direction, side: str, verdict: JsonObject) -> Iterator[NftRule]:
    """Yield the nftables rules for a direction's grants, each labelled with the policy and the rule that it is from."""
    for grant in ruleset.grants[direction]:
        # If the label is too long, cut the policy's name, so that the rule's index at the end remains.
        label = f"{grant.policy[:_MAX_COMMENT]} {direction}[{grant.rule}]"[-_MAX_COMMENT:]
        yield from (rule(label, *matches, verdict) for matches in _conditions(ruleset, grant, direction, side))


def _conditions(ruleset: Ruleset, grant: Grant, direction: Direction, side: str) -> Iterator[list[JsonObject]]:
    """Yield the matches of each rule that a grant needs, and add their sets to the ruleset.

    ``side`` is the conntrack tuple, "original" or "reply", that the far end sends. It has what is on the wire, also if
    the pod translates addresses.
    """
    # The port is the server's: the far end sends to it on ingress, and from it on egress.
    port = {"ct": {"key": "proto-dst" if direction is Direction.INGRESS else "proto-src", "dir": side}}
    common = [match(meta("l4proto"), PROTOCOLS[grant.protocol])] if grant.protocol else []
    if grant.ports is not None:
        common.append(match(port, _constant(ruleset, grant.ports)))
    # A grant without ipBlocks or selectors is for all addresses. Any other needs a rule for each IP version.
    if grant.blocks is None and grant.peers is None:
        yield common
        return

    versions = ADDRESS_TYPES.keys() if grant.blocks is None else grant.blocks.keys()
    for version in versions:
        address = {"ct": {"key": "ip saddr" if version == 4 else "ip6 saddr", "dir": side}}
        # Otherwise an IPv4 rule would compare the first four bytes of an IPv6 address.
        matches = [match(meta("nfproto"), f"ipv{version}"), *common]
        if grant.blocks is not None:
            matches.append(match(address, _constant(ruleset, grant.blocks[version])))
        if query := grant.peers:
            ruleset.peers[query.id] = query
            # If the query names a container port, each peer has its own number for it, so the set holds pairs.
            key = {"concat": [address, port]} if query.port else address
            matches.append(match(key, f"@{peer_set(query.id, version)}"))
        yield matches


def _constant(ruleset: Ruleset, ranges: Ranges) -> str:
    """Add a set of fixed ranges to the ruleset, and return the reference to it."""
    ruleset.constants[ranges.nft_set.name] = ranges
    return f"@{ranges.nft_set.name}"
