"""How the addresses of a policy's peers get from the controller to the nodes.

A rule selects its peers by labels, which is a ``PodQuery``. The controller finds the addresses of those pods, the
query's ``Answer``, and writes it into one or more PeerSet objects, the *shards*. Nodes watch the shards that they need.

A node and the controller derive a query's id from the policy, each on its own. So policies with the same peers share
one set, and a node can never mistake the answer to an edited policy's old query for that to its new one.
"""

import hashlib
import json
import socket
from collections.abc import Iterable, Mapping, Set
from dataclasses import dataclass, field
from functools import cached_property
from typing import Final, NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_kit.labels import LabelSelector
from dragoman_policy._names import is_network_object

DRIVER_LABEL: Final = "policy.dragoman.dev/driver"
QUERY_LABEL: Final = "policy.dragoman.dev/query"
EXCLUDED: Final = "excluded"
"""The key of ``Answer.excluded`` in a PeerSet's spec."""


class PortName(NamedTuple):
    """A container port's name and protocol."""

    name: str
    protocol: str


@dataclass(frozen=True, kw_only=True)
class PodQuery:
    """A selection of pods, such as the peers of a rule. A pod must meet all of its conditions."""

    networks: frozenset[str]
    """The pod has a link on any of these."""
    namespace: str = ""
    """The pod's namespace, or "" for any."""
    namespaces: LabelSelector = field(default_factory=LabelSelector)
    """A selector for the labels of the pod's namespace."""
    pods: LabelSelector = field(default_factory=LabelSelector)
    """A selector for the pod's labels."""
    port: PortName | None = None
    """A named port that the pod must have. Each member of the answer then has the port's number."""

    @cached_property
    def terms(self) -> JsonObject:
        """The query as JSON, the same for every order in which it can be written.

        It lacks the Networks of bare names, because nodes of every release must find the PeerSets of such a policy. So
        ``lan`` and ``shop/lan`` can have one id: see ``Answer.shared``.
        """
        terms = {
            "networks": sorted(network for network in self.networks if not is_network_object(network)),
            "namespace": self.namespace,
            "namespaceSelector": _requirements(self.namespaces),
            "podSelector": _requirements(self.pods),
            "port": "/".join(self.port or ()),
        }
        return {key: value for key, value in terms.items() if value}

    @cached_property
    def id(self) -> str:
        """A hash of ``terms``. Nodes and the controller may be of different releases, so it must never change."""
        return hashlib.sha256(json.dumps(self.terms).encode()).hexdigest()[:24]


def _requirements(selector: LabelSelector) -> list[str]:
    """Return a selector's requirements as sorted text."""
    texts = {f"{key} In {value!r}" for key, value in selector.match_labels.items()}
    for expression in selector.match_expressions:
        texts.add(
            f"{expression.key} {expression.operator} {','.join(map(repr, sorted(set(expression.values))))}".strip()
        )
    return sorted(texts)


class Member(NamedTuple):
    """An address of a pod that a query selects."""

    address: str
    """In the form that ``canonical`` returns."""
    port: int = 0
    """The pod's number for the query's named port, or 0 if the query names none."""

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
    """The addresses of the pods that a query selects, or one shard's part of them."""

    members: Set[Member] = frozenset()
    excluded: Mapping[str, Set[Member]] = field(default_factory=dict)
    """By network, the members that do not count on its links, because the address belongs to another pod there.

    That happens because two networks can use the same range. For example, a selected pod has 10.0.0.5 on the network
    red, and a pod that is not selected has 10.0.0.5 on blue. The address is then a member, but excluded for blue.
    """

    @classmethod
    def joined(cls, parts: Iterable[Answer]) -> Answer:
        """Return the union of partial answers."""
        members: list[Set[Member]] = []
        excluded: dict[str, set[Member]] = {}
        for part in parts:
            members.append(part.members)
            for network, excluded_members in part.excluded.items():
                excluded.setdefault(network, set()).update(excluded_members)
        return cls(frozenset[Member]().union(*members), excluded)

    @classmethod
    def shared(cls, answers: Mapping[frozenset[str], Answer]) -> Answer:
        """Return one answer for the queries that have one id, given by their networks. No link gains a member by it.

        With ``policy-for: lan`` and ``policy-for: shop/lan``, the peers on the Network count on the Network's links,
        but not on those of the definition, which both policies select.
        """
        if len(answers) == 1:
            return next(iter(answers.values()))

        joined = cls.joined(answers.values())
        excluded = {network: set(members) for network, members in joined.excluded.items()}
        for networks, answer in answers.items():
            if of_others := joined.members - answer.members:
                for network in networks:
                    excluded.setdefault(network, set()).update(of_others)
        return cls(joined.members, excluded)

    def part(self, members: Set[Member]) -> Answer:
        """Return a partial answer with these members and their exclusions."""
        excluded = {}
        for network, excluded_members in self.excluded.items():
            if in_part := excluded_members & members:
                excluded[network] = in_part
        return Answer(members, excluded)

    def on(self, networks: Iterable[str]) -> frozenset[Member]:
        """Return the members that count on a link of these networks."""
        excluded = [self.excluded[network] for network in networks if network in self.excluded]
        return frozenset(self.members).difference(*excluded) if excluded else frozenset(self.members)


@dataclass(frozen=True, slots=True, kw_only=True)
class Shard:
    """One PeerSet: a part of a query's answer. Shard 0 is created last, so the answer is complete once that exists."""

    query: str
    """The query's id."""
    index: int
    answer: Answer


def shard_name(driver: str, query: str, index: int) -> str:
    """Return the name of a PeerSet. Each driver has its own, because it knows only its own devices."""
    return f"{query}-{index}.{driver.lower()}"


def write_shard(driver: str, query: str, index: int, answer: Answer) -> JsonObject:
    """Return the body of a PeerSet."""
    spec: JsonObject = {"shard": index, "members": sorted(map(str, answer.members))}
    if excluded := sorted(answer.excluded.items()):
        spec[EXCLUDED] = [{"network": network, "members": sorted(map(str, members))} for network, members in excluded]
    return {
        "apiVersion": "dragoman.dev/v1alpha1",
        "kind": "PeerSet",
        "metadata": {"name": shard_name(driver, query, index), "labels": {DRIVER_LABEL: driver, QUERY_LABEL: query}},
        "spec": spec,
    }


def read_shard(body: JsonObject) -> Shard | None:
    """Parse a PeerSet. Returns None for an object that the controller cannot have written."""
    try:
        labels: Mapping[str, str] = body["metadata"]["labels"]
        spec = body["spec"]
        query = labels[QUERY_LABEL]
        index = int(spec["shard"])
        if body["metadata"]["name"] != shard_name(labels[DRIVER_LABEL], query, index):
            return None
        excluded = {entry["network"]: _members(entry["members"]) for entry in spec.get(EXCLUDED) or ()}
        return Shard(query=query, index=index, answer=Answer(_members(spec.get("members") or ()), excluded))
    except KeyError, TypeError, ValueError, AttributeError:
        return None


def _members(texts: Iterable[str]) -> frozenset[Member]:
    parts = (text.partition(" ") for text in texts)
    return frozenset(Member(canonical(address), int(port or 0)) for address, _, port in parts)
