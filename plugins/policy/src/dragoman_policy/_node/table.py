"""Compares the content of a link's nftables table with what it should be, and builds the commands to change it.

``Content`` summarises a table, from a compiled ruleset or from nft's listing. ``Table.change`` turns the difference
between two summaries into commands. Nothing here does I/O.

Besides its rules, a table has three kinds of set:

- Sets of *peers*, named ``peers4_ID`` and ``peers6_ID``. A policy selects its peers by labels, which is a *query*
  with that ID. The query's *members* are the addresses of the selected pods, and change as pods come and go.
- *Constants*: the address ranges or port ranges that a policy lists. Each is named after a hash of its content.
- Two *fixed* sets, whose names never vary. One holds the link's name. The other holds the *earlier ports*: the UDP
  ports that the pod had open before its first rules. They let the rules recognise exchanges that began before them.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field
from typing import Any, Final

import msgspec

from dragoman_hookspecs import JsonObject
from dragoman_policy._node.base_chains import EARLIER_PORTS_SET, HOOKS, LINK_SET
from dragoman_policy._node.ruleset import Ruleset, peer_set
from dragoman_policy._peers import Member, canonical
from dragoman_policy._ranges import ADDRESS_TYPES, PORT_TYPE

type Transaction = list[JsonObject]

_FIXED_SETS: Final[Mapping[str, JsonObject]] = {
    LINK_SET: {"type": "ifname"},
    EARLIER_PORTS_SET: {"type": PORT_TYPE, "flags": ["timeout"], "timeout": 180},  # seconds until a port expires
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Content:
    """A summary of a table, which is enough to see whether and where it must change."""

    rules: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The comments of each chain's rules. A comment has a digest of its rule."""
    sets: Set[str] = frozenset()
    """The names of all sets."""
    constants: Mapping[str, int] = field(default_factory=dict)
    """The number of ranges in each constant set, by the set's name."""
    members: Mapping[str, Set[Member]] = field(default_factory=dict)
    """The addresses in the sets of peers, by the query's ID."""
    links: Set[str] = frozenset()
    """The names of the links that the rules apply to."""

    @classmethod
    def of(cls, ruleset: Ruleset, members: Mapping[str, Set[Member]], link: str) -> Content:
        """Return the content for a link's ruleset and the members of its queries."""
        if not (rules := ruleset.comments):
            return ABSENT

        peer_sets = {peer_set(query, version) for query in ruleset.peers for version in ADDRESS_TYPES}
        constants = {name: len(ranges.spans) for name, ranges in ruleset.constants.items()}
        sets = peer_sets | constants.keys() | {LINK_SET}
        # Only the table with the policies has ``grants``, which say what they allow. The ARP table has none.
        if ruleset.grants:
            sets.add(EARLIER_PORTS_SET)
        return cls(
            rules=rules,
            sets=sets,
            constants=constants,
            members={query: members[query] for query in ruleset.peers},
            links=frozenset([link]),
        )

    @classmethod
    def listed(cls, listing: Iterable[JsonObject], links: Set[str]) -> Content:
        """Read the output of ``nft list table``. ``links`` are the names in the set ``LINK_SET``."""
        rules: dict[str, list[str]] = {}
        sets: dict[str, list[Any]] = {}
        for entry in listing:
            if rule := entry.get("rule"):
                rules.setdefault(rule["chain"], []).append(rule.get("comment", ""))
            elif nft_set := entry.get("set"):
                sets[nft_set["name"]] = nft_set.get("elem", [])

        # A query counts as installed only if it has its sets for both IP versions.
        members = {}
        for query in {name.partition("_")[2] for name in sets if name.startswith("peers")}:
            names = [peer_set(query, version) for version in ADDRESS_TYPES]
            if sets.keys() >= set(names):
                members[query] = frozenset(_member(element) for name in names for element in sets[name])

        constants = {
            name: len(elements)
            for name, elements in sets.items()
            if not (name.startswith("peers") or name in _FIXED_SETS)
        }
        return cls(rules=rules, sets=frozenset(sets), constants=constants, members=members, links=links)

    def may_forbid_more_than(self, old: Content) -> bool:
        """Return whether this content differs from ``old`` in more than additional peers."""
        if self.rules != old.rules:
            return True
        for query, old_members in old.members.items():
            new_members = self.members.get(query, set())
            if not (old_members is new_members or old_members <= new_members):  # "is" spares a large comparison
                return True
        return False


ABSENT = Content()
"""The content of a table that does not exist."""


def _member(element: Any) -> Member:
    """Parse an element of a set of peers in nft's listing."""
    # nft lists a bare address, or an address and a port as ``concat``. Either may be wrapped in ``elem``.
    value = element["elem"]["val"] if isinstance(element, dict) and "elem" in element else element
    if isinstance(value, str):
        return Member(canonical(value))
    return Member(canonical(value["concat"][0]), value["concat"][1])


class Table:
    """A builder of the nftables commands for one table."""

    def __init__(self, family: str, name: str) -> None:
        self._place = {"family": family, "table": name}
        self._table = {"table": {"family": family, "name": name}}

    def removal(self) -> Transaction:
        """Return the commands that remove the table, whether or not it exists."""
        return [{"add": self._table}, {"delete": self._table}]

    def change(
        self, old: Content, new: Content, ruleset: Ruleset, earlier_ports: Sequence[int]
    ) -> tuple[Transaction, Transaction]:
        """Return the commands that create the new sets, and those that then switch the rules at once.

        While the link is in use, these must be two transactions. The kernel activates a set of ranges a moment after
        the rules of the same transaction, and allowed packets would be dropped meanwhile.
        """
        if not new.rules:
            # Nothing to prepare. The second transaction removes the table, if there is one.
            switch: Transaction = [] if old == ABSENT else self.removal()
            return [], switch

        # A table that counts as absent may still exist without rules, so remove it and start afresh.
        prepare = [*self.removal(), {"add": self._table}] if old == ABSENT else []
        switch = []
        prepare += self._fixed_sets(old, new, earlier_ports)
        for name, ranges in ruleset.constants.items():
            # The name is a hash of the ranges, so a set with this name and size is taken to be intact.
            if old.constants.get(name) != len(ranges.spans):
                options: JsonObject = {"type": ranges.type, "flags": ["interval"]}
                prepare += self._set(name, options, msgspec.Raw(ranges.nft_set.elements))

        # A new query gets its sets in advance. The members of an existing one change together with the rules.
        for id_, query in ruleset.peers.items():
            if id_ not in old.members:
                for version, type_ in ADDRESS_TYPES.items():
                    options = {"type": [type_, PORT_TYPE] if query.port else type_}
                    prepare += self._set(peer_set(id_, version), options, _elements(new.members[id_], version))
            elif old.members[id_] is not new.members[id_]:
                switch += self._differences(id_, old.members[id_], new.members[id_])

        if old.rules != new.rules:
            switch += self._rules(old, new, ruleset)
        switch += ({"delete": self._object("set", name)} for name in sorted(old.sets - new.sets))
        return prepare, switch

    def _fixed_sets(self, old: Content, new: Content, earlier_ports: Sequence[int]) -> Iterator[JsonObject]:
        """Yield the commands that create the fixed sets which only ``new`` has, and that add the earlier ports."""
        added = new.sets - old.sets
        for name in sorted(_FIXED_SETS.keys() & added):
            yield {"add": self._object("set", name, **_FIXED_SETS[name])}
        if earlier_ports and EARLIER_PORTS_SET in new.sets:
            yield {"add": self._object("element", EARLIER_PORTS_SET, elem=earlier_ports)}

    def _set(self, name: str, options: JsonObject, elements: Sequence[Any] | msgspec.Raw) -> Iterator[JsonObject]:
        """Yield the commands that create a set, or replace its elements."""
        yield {"add": self._object("set", name, **options)}
        yield {"flush": self._object("set", name)}
        if elements:
            yield {"add": self._object("element", name, elem=elements)}

    def _differences(self, query: str, old: Set[Member], new: Set[Member]) -> Iterator[JsonObject]:
        """Yield the commands that delete a query's former peers, and add its new ones."""
        for verb, members in (("delete", old - new), ("add", new - old)):
            for version in ADDRESS_TYPES:
                if elements := _elements(members, version):
                    yield {verb: self._object("element", peer_set(query, version), elem=elements)}

    def _rules(self, old: Content, new: Content, ruleset: Ruleset) -> Iterator[JsonObject]:
        """Yield the commands that create the counters and chains, and refill each chain whose rules differ."""
        yield from ({"add": self._object("counter", name)} for name in ruleset.counters)
        for chain in ruleset.chains:
            hook = {"type": "filter", "hook": chain, "prio": 0, "policy": "accept"} if chain in HOOKS else {}
            yield {"add": self._object("chain", chain, **hook)}

        for chain in {**old.rules, **new.rules}:
            if old.rules.get(chain) != new.rules.get(chain):
                yield {"flush": self._object("chain", chain)}
                for rule in ruleset.chains.get(chain, ()):
                    body = self._place | {"chain": chain, "comment": rule.comment, "expr": rule.expressions}
                    yield {"add": {"rule": body}}

    def _object(self, kind: str, name: str, **fields: object) -> JsonObject:
        return {kind: {**self._place, "name": name, **fields}}


def _elements(members: Iterable[Member], version: int) -> list[Any]:
    """Return the members of one IP version as the elements of an nftables set."""
    wants_ipv6 = version == 6
    of_version = (member for member in members if (":" in member.address) == wants_ipv6)
    return [{"concat": list(member)} if member.port else member.address for member in of_version]
