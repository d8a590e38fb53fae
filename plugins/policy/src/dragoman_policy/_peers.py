"""Queries for pods, and the PeerSet objects in which the controller answers them.

A node and the controller derive a query's id from the policy, each on its own. So policies with the same peers share
one set, and a node can never mistake the answer to an edited policy's old query for that to its new one.
"""

from __future__ import annotations

import hashlib
import json
import socket
from collections.abc import Iterable, Mapping, Set
from dataclasses import dataclass, field
from functools import cached_property
from typing import Final, NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_kit.labels import LabelSelector

DRIVER_LABEL: Final = "policy.dragoman.dev/driver"
QUERY_LABEL: Final = "policy.dragoman.dev/query"
EXCLUDED: Final = "excluded"
"""The key in a PeerSet's spec that the CRD of 0.1.2 lacks."""


class PortName(NamedTuple):
    """A container port's name and protocol."""

    name: str
    protocol: str


@dataclass(frozen=True, kw_only=True)
class PodQuery:
    """The pods on any of ``networks``: those of ``namespace``, or of the ``namespaces``, that ``pods`` selects.

    With ``port``, only those that have this port, and each answer has its number.
    """

    networks: frozenset[str]
    namespace: str = ""
    namespaces: LabelSelector = field(default_factory=LabelSelector)
    pods: LabelSelector = field(default_factory=LabelSelector)
    port: PortName | None = None

    @cached_property
    def terms(self) -> JsonObject:
        """The query as JSON, the same for every order in which it can be written."""
        found = {
            "networks": sorted(self.networks),
            "namespace": self.namespace,
            "namespaceSelector": _requirements(self.namespaces),
            "podSelector": _requirements(self.pods),
            "port": "/".join(self.port or ()),
        }
        return {key: value for key, value in found.items() if value}

    @cached_property
    def id(self) -> str:
        """24 hexadecimal digits. Nodes and the controller may be of different releases, so this never changes."""
        return hashlib.sha256(json.dumps(self.terms).encode()).hexdigest()[:24]


def _requirements(selector: LabelSelector) -> list[str]:
    found = {f"{key} In {value!r}" for key, value in selector.match_labels.items()}
    for each in selector.match_expressions:
        found.add(f"{each.key} {each.operator} {','.join(map(repr, sorted(set(each.values))))}".strip())
    return sorted(found)


class Member(NamedTuple):
    """An address in its canonical form, and the number of the query's port or 0."""

    address: str
    port: int = 0

    def __str__(self) -> str:
        return f"{self.address} {self.port}" if self.port else self.address


def canonical(address: str) -> str:
    """Return an address as ``nft`` prints it, without a prefix length. Raises ``ValueError``."""
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    try:
        return socket.inet_ntop(family, socket.inet_pton(family, address.partition("/")[0]))
    except OSError:
        raise ValueError(f"{address!r} is not an IP address") from None


@dataclass(frozen=True, slots=True)
class Answer:
    """The members of a query, or some of them.

    Two networks can use the same range. ``excluded`` has, by network, the members that do not count on its links,
    because the address belongs to another pod there.
    """

    members: Set[Member] = frozenset()
    excluded: Mapping[str, Set[Member]] = field(default_factory=dict)

    @classmethod
    def joined(cls, parts: Iterable[Answer]) -> Answer:
        """Return the whole of which these are the parts."""
        members: list[Set[Member]] = []
        excluded: dict[str, set[Member]] = {}
        for part in parts:
            members.append(part.members)
            for network, each in part.excluded.items():
                excluded.setdefault(network, set()).update(each)
        return cls(frozenset[Member]().union(*members), excluded)

    def part(self, members: Set[Member]) -> Answer:
        """Return the part for some of its members."""
        return Answer(members, {network: own for network, each in self.excluded.items() if (own := each & members)})

    def on(self, networks: Iterable[str]) -> frozenset[Member]:
        """Return the members that count on a link of these networks."""
        excluded = [self.excluded[each] for each in networks if each in self.excluded]
        return frozenset(self.members).difference(*excluded) if excluded else frozenset(self.members)


@dataclass(frozen=True, slots=True, kw_only=True)
class Shard:
    """One PeerSet: a part of a query's answer. Shard 0 is created last, so the answer is complete once that exists."""

    query: str
    index: int
    answer: Answer


def shard_name(driver: str, query: str, index: int) -> str:
    """Return the name of a PeerSet. Each driver has its own, because it knows only its own devices."""
    return f"{query}-{index}.{driver.lower()}"


def write_shard(driver: str, query: str, index: int, answer: Answer) -> JsonObject:
    """Return a PeerSet. An agent of 0.1.2 reads only its ``members``."""
    spec: JsonObject = {"shard": index, "members": sorted(map(str, answer.members))}
    if excluded := sorted(answer.excluded.items()):
        spec[EXCLUDED] = [{"network": network, "members": sorted(map(str, each))} for network, each in excluded]
    return {
        "apiVersion": "dragoman.dev/v1alpha1",
        "kind": "PeerSet",
        "metadata": {"name": shard_name(driver, query, index), "labels": {DRIVER_LABEL: driver, QUERY_LABEL: query}},
        "spec": spec,
    }


def read_shard(body: JsonObject) -> Shard | None:
    """Return None for an object that the controller cannot have written."""
    try:
        labels: Mapping[str, str] = body["metadata"]["labels"]
        query, spec, index = labels[QUERY_LABEL], body["spec"], int(body["spec"]["shard"])
        if body["metadata"]["name"] != shard_name(labels[DRIVER_LABEL], query, index):
            return None
        excluded = {each["network"]: _members(each["members"]) for each in spec.get(EXCLUDED) or ()}
        return Shard(query=query, index=index, answer=Answer(_members(spec.get("members") or ()), excluded))
    except (KeyError, TypeError, ValueError, AttributeError):
        return None


def _members(texts: Iterable[str]) -> frozenset[Member]:
    parts = (each.partition(" ") for each in texts)
    return frozenset(Member(canonical(address), int(port or 0)) for address, _, port in parts)
