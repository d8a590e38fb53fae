"""The content of a link's table, and the nftables commands that change it. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field
from typing import Any

from dragoman_hookspecs import JsonObject
from dragoman_policy._node.ruleset import ADDRESS_TYPES, HOOKS, Ruleset, peer_set
from dragoman_policy._peers import Member, canonical
from dragoman_policy._policy import Direction

Transaction = list[JsonObject]


@dataclass(frozen=True, slots=True, kw_only=True)
class Content:
    """What a table has: the comments of each chain's rules, the size of each set of ranges, each query's members.

    ``sets`` has the names of all sets.
    """

    rules: Mapping[str, Sequence[str]] = field(default_factory=dict)
    sets: Set[str] = frozenset()
    constants: Mapping[str, int] = field(default_factory=dict)
    members: Mapping[str, Set[Member]] = field(default_factory=dict)

    @classmethod
    def of(cls, ruleset: Ruleset, members: Mapping[str, Set[Member]]) -> Content:
        """Return the content for a ruleset and the members of its queries."""
        peer_sets = {peer_set(query, version) for query in ruleset.peers for version in ADDRESS_TYPES}
        constants = {name: len(each.elements) for name, each in ruleset.constants.items()}
        return cls(rules=ruleset.comments, sets=peer_sets | constants.keys(), constants=constants, members=members)

    @classmethod
    def listed(cls, listing: Iterable[JsonObject]) -> Content:
        """Read the output of ``list table``."""
        rules: dict[str, list[str]] = {}
        sets: dict[str, list[Any]] = {}
        for entry in listing:
            if rule := entry.get("rule"):
                rules.setdefault(rule["chain"], []).append(rule.get("comment", ""))
            elif found := entry.get("set"):
                sets[found["name"]] = found.get("elem", [])
        members = {}
        for query in {name.partition("_")[2] for name in sets if name.startswith("peers")}:
            names = [peer_set(query, version) for version in ADDRESS_TYPES]
            if sets.keys() >= set(names):
                members[query] = frozenset(_member(each) for name in names for each in sets[name])
        constants = {name: len(elements) for name, elements in sets.items() if not name.startswith("peers")}
        return cls(rules=rules, sets=frozenset(sets), constants=constants, members=members)


ABSENT = Content()


def _member(element: Any) -> Member:
    value = element["elem"]["val"] if isinstance(element, dict) and "elem" in element else element
    return (
        Member(canonical(value))
        if isinstance(value, str)
        else Member(canonical(value["concat"][0]), value["concat"][1])
    )


class Table:
    """Writes the commands for one table of the family ``inet``."""

    def __init__(self, name: str) -> None:
        self.name = name
        self._table = {"table": {"family": "inet", "name": name}}

    def removal(self) -> Transaction:
        """Return the commands that remove the table, whether or not it exists."""
        return [{"add": self._table}, {"delete": self._table}]

    def change(self, old: Content, new: Content, ruleset: Ruleset) -> tuple[Transaction, Transaction]:
        """Return the commands that create the new sets, and those that then switch the rules at once.

        While the link is in use, these must be two transactions. The kernel activates a set of ranges a moment after
        the rules of the same transaction, and allowed packets would be dropped meanwhile.
        """
        if not new.rules:
            return [], self.removal()
        prepare = [*self.removal(), {"add": self._table}] if old == ABSENT else []
        switch: Transaction = []
        for name, constant in ruleset.constants.items():
            if old.constants.get(name) != len(constant.elements):
                prepare += self._set(name, {"type": constant.type, "flags": ["interval"]}, constant.elements)
        for id_, query in ruleset.peers.items():
            if id_ not in old.members:
                for version, type_ in ADDRESS_TYPES.items():
                    options = {"type": [type_, "inet_service"] if query.port else type_}
                    prepare += self._set(peer_set(id_, version), options, _elements(new.members[id_], version))
            elif old.members[id_] is not new.members[id_]:
                switch += self._differences(id_, old.members[id_], new.members[id_])
        if old.rules != new.rules:
            switch += self._rules(ruleset)
        switch += ({"delete": self._object("set", name)} for name in sorted(old.sets - new.sets))
        return prepare, switch

    def _set(self, name: str, options: JsonObject, elements: Sequence[Any]) -> Iterator[JsonObject]:
        yield {"add": self._object("set", name, **options)}
        yield {"flush": self._object("set", name)}
        if elements:
            yield {"add": self._object("element", name, elem=elements)}

    def _differences(self, query: str, old: Set[Member], new: Set[Member]) -> Iterator[JsonObject]:
        for verb, members in (("delete", old - new), ("add", new - old)):
            for version in ADDRESS_TYPES:
                if elements := _elements(members, version):
                    yield {verb: self._object("element", peer_set(query, version), elem=elements)}

    def _rules(self, ruleset: Ruleset) -> Iterator[JsonObject]:
        yield from ({"add": self._object("counter", each.value)} for each in Direction)
        for chain in ruleset.chains:
            hook = {"type": "filter", "hook": chain, "prio": 0, "policy": "accept"} if chain in HOOKS else {}
            yield {"add": self._object("chain", chain, **hook)}
        yield {"flush": self._table}
        for chain, rules in ruleset.chains.items():
            place = {"family": "inet", "table": self.name, "chain": chain}
            for rule in rules:
                yield {"add": {"rule": place | {"comment": rule.comment, "expr": rule.expressions}}}

    def _object(self, kind: str, name: str, **fields: object) -> JsonObject:
        return {kind: {"family": "inet", "table": self.name, "name": name, **fields}}


def _elements(members: Iterable[Member], version: int) -> list[Any]:
    found = (each for each in members if (":" in each.address) == (version == 6))
    return [{"concat": list(each)} if each.port else each.address for each in found]
