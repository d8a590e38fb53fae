"""The pods of all networks, indexed so that a change costs time only for the queries that it can concern. Pure."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from ipaddress import IPv4Network, IPv6Network, ip_address
from typing import NamedTuple

from dragoman_kit.labels import LabelSelector
from dragoman_policy._devices import Device, Wire
from dragoman_policy._peers import Answer, Member, PodQuery
from dragoman_policy._pods import PodInfo

_Term = tuple[str, ...]
"""A fact about an endpoint that a query can require, such as ``("label", "app", "db")``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Endpoint:
    """A pod on a network. ``device`` is None for a link from Multus."""

    pod: PodInfo
    namespace_labels: Mapping[str, str]
    networks: frozenset[str]
    interface: str
    addresses: tuple[str, ...]
    device: Device | None

    def answers(self, query: PodQuery) -> bool:
        """Return whether the query means it."""
        return (
            not self.networks.isdisjoint(query.networks)
            and query.namespace in ("", self.pod.namespace)
            and query.pods.matches(self.pod.labels)
            and query.namespaces.matches(self.namespace_labels)
        )

    def is_assigned(self, address: str) -> bool:
        """Return whether the agent gave it the address, which no forged annotation or advertisement can cause."""
        return self.device is not None and address in self.device.addresses

    def members(self, query: PodQuery, address: str) -> set[Member]:
        """Return what one of its addresses adds to the answer of a query that means it."""
        return {Member(address, port) for port in (self.pod.port_numbers(query.port) if query.port else [0])}


class _Segment(NamedTuple):
    """Where links are connected."""

    networks: frozenset[str]
    wire: Wire | None
    subnets: frozenset[IPv4Network | IPv6Network]

    def has(self, holder: Endpoint, address: str) -> bool:
        """Return whether a holder of the address is here, perhaps under another network's name."""
        if holder.device:
            return bool(holder.networks & self.networks) or (self.wire is not None and holder.device.wire == self.wire)
        # Any tenant can forge Multus's annotation, which must not shut out the peers behind a router.
        return bool(holder.networks & self.networks) and any(ip_address(address) in each for each in self.subnets)


class Topology:
    """Not thread-safe.

    Each ``set_`` method takes None for an object that is gone. It returns the names of the watched queries whose
    answers may have changed.
    """

    def __init__(self) -> None:
        self._pods: dict[str, PodInfo] = {}
        self._claims: dict[str, Sequence[Device]] = {}
        self._namespaces: dict[str, Mapping[str, str]] = {}
        self._users = _Multimap()
        """Claim to the pods that name it."""
        self._endpoints: dict[str, tuple[Endpoint, ...]] = {}
        self._having = _Multimap()
        """Term to the pods that have it."""
        self._shared: set[str] = set()
        """The addresses that several pods have."""
        self._segments = Counter[_Segment]()
        self._watched: dict[str, tuple[PodQuery, Sequence[_Term]]] = {}
        self._watchers = _Multimap()
        """Term to the names of the queries that are anchored at it."""

    def set_pod(self, key: str, pod: PodInfo | None) -> set[str]:
        """Store a pod under ``namespace/name``."""
        if old := self._pods.pop(key, None):
            self._users.remove(((old.namespace, each) for each in old.claims), key)
        if pod:
            self._pods[key] = pod
            self._users.add(((pod.namespace, each) for each in pod.claims), key)
        return self._refresh([key])

    def set_claim(self, key: str, devices: Sequence[Device] | None) -> set[str]:
        """Store the devices of the claim ``namespace/name``."""
        self._claims.pop(key, None)
        if devices:
            self._claims[key] = devices
        return self._refresh(self._users.union([tuple(key.split("/"))]))

    def set_namespace(self, name: str, labels: Mapping[str, str] | None) -> set[str]:
        """Store a namespace's labels."""
        self._namespaces.pop(name, None)
        if labels is not None:
            self._namespaces[name] = {**labels, "kubernetes.io/metadata.name": name}
        return self._refresh(self._having.union([("namespace", name)]))

    def watch(self, name: str, query: PodQuery | None) -> None:
        """Have changes return ``name`` if they may concern this query. None ends that."""
        if old := self._watched.pop(name, None):
            self._watchers.remove(old[1], name)
        if query:
            self._watched[name] = query, (anchor := self._anchor(query))
            self._watchers.add(anchor, name)

    def of_pod(self, key: str) -> Sequence[Endpoint]:
        """Return the endpoints of ``namespace/name``."""
        return self._endpoints.get(key, ())

    def select(self, query: PodQuery) -> Iterator[Endpoint]:
        """Yield the endpoints that a query means, whatever its port."""
        for key in self._having.union(self._anchor(query)):
            yield from (each for each in self._endpoints[key] if each.answers(query))

    def holders(self, address: str, networks: frozenset[str] | None) -> list[Endpoint]:
        """Return who has an address on these networks, or on any if they are None.

        An assigned address takes precedence over an autoconfigured one, and that over Multus's annotation.
        """
        return self._credible(address, lambda each: networks is None or bool(each.networks & networks))

    def answer(self, query: PodQuery) -> Answer:
        """Answer a query.

        An address that two claims report on one network is a member only if the query means both. So its next pod never
        has the access of the previous one, however long that pod's status lingers.
        """
        members: set[Member] = set()
        for endpoint in self.select(query):
            for address in endpoint.addresses:
                if address not in self._shared or self._may_use(endpoint, address, query):
                    members |= endpoint.members(query, address)
        shared, excluded = [each for each in members if each.address in self._shared], {}
        for network in query.networks if shared else ():
            segments = [each for each in self._segments if network in each.networks]
            if found := {each for each in shared if not self._counts(each, query, network, segments)}:
                excluded[network] = found
        return Answer(members, excluded)

    def _may_use(self, endpoint: Endpoint, address: str, query: PodQuery) -> bool:
        holders = self.holders(address, endpoint.networks)
        return endpoint in holders and all(each.answers(query) for each in holders if each.device)

    def _counts(self, member: Member, query: PodQuery, network: str, segments: Sequence[_Segment]) -> bool:
        """The address belongs to its holder on the network, or else on the same wire. Without one, it is routed."""
        address = member.address
        own = self.holders(address, frozenset([network]))
        if any(each.is_assigned(address) for each in own):
            return _are_peers(own, member, query)
        if _are_peers([each for each in own if each.device is None], member, query):
            return True
        near = self._credible(address, lambda each: any(one.has(each, address) for one in segments))
        return not near or _are_peers(near, member, query)

    def _credible(self, address: str, is_there: Callable[[Endpoint], bool]) -> list[Endpoint]:
        links = (each for key in self._having.union([("address", address)]) for each in self._endpoints[key])
        found = [each for each in links if address in each.addresses and is_there(each)]
        return [each for each in found if each.is_assigned(address)] or [each for each in found if each.device] or found

    def _anchor(self, query: PodQuery) -> Sequence[_Term]:
        """Return terms of which every answer has one: those that the fewest pods have."""
        choices = [*_required("label", query.pods), *_required("namespace label", query.namespaces)]
        choices += [[("namespace", query.namespace)]] if query.namespace else []
        return min([*choices, [("network", each) for each in query.networks]], key=self._having.count)

    def _refresh(self, keys: Iterable[str]) -> set[str]:
        changed: list[Endpoint] = []
        has_moved = False
        for key in keys:
            old, new = self._endpoints.get(key, ()), tuple(self._endpoints_of(self._pods.get(key)))
            if old != new:
                self._having.remove(_terms(old), key)
                self._having.add(_terms(new), key)
                has_moved |= self._count_segments(old, new)
                self._endpoints[key] = new
                if not new:
                    del self._endpoints[key]
                changed += (*old, *new)
        addresses = {address for each in changed for address in each.addresses}
        self._shared -= addresses
        self._shared |= {each for each in addresses if self._having.count([("address", each)]) > 1}
        if not self._watched:
            return set()
        sharing = self._having.union(
            ("address", each) for each in (addresses | self._shared if has_moved else addresses)
        )
        changed += (each for key in sharing for each in self._endpoints[key])
        return {
            name
            for each in changed
            for name in self._watchers.union(_terms([each]))
            if each.answers(self._watched[name][0])
        }

    def _count_segments(self, old: Iterable[Endpoint], new: Iterable[Endpoint]) -> bool:
        """Return whether a segment has got its first link, or lost its last."""
        before, after = (
            [_Segment(each.networks, each.device.wire, each.device.subnets) for each in links if each.device]
            for links in (old, new)
        )
        is_new = any(each not in self._segments for each in after)
        self._segments.update(after)
        self._segments.subtract(before)
        for each in (gone := {each for each in before if not self._segments[each]}):
            del self._segments[each]
        return is_new or bool(gone)

    def _endpoints_of(self, pod: PodInfo | None) -> Iterator[Endpoint]:
        if pod is None:
            return
        labels = self._namespaces.get(pod.namespace) or {"kubernetes.io/metadata.name": pod.namespace}
        for claim in dict.fromkeys(pod.claims):
            for each in self._claims.get(f"{pod.namespace}/{claim}", ()):
                if each.pod_uid == pod.uid or (pod.node and not each.pod_uid):
                    yield Endpoint(
                        pod=pod,
                        namespace_labels=labels,
                        networks=each.networks,
                        interface=each.interface,
                        addresses=(*each.addresses, *(each.autoconfigured or ())),
                        device=each,
                    )
        for link in pod.multus_links:
            yield Endpoint(
                pod=pod,
                namespace_labels=labels,
                networks=frozenset([link.network]),
                interface=link.interface,
                addresses=link.addresses,
                device=None,
            )


def _are_peers(holders: Sequence[Endpoint], member: Member, query: PodQuery) -> bool:
    selected = [each for each in holders if each.answers(query)]
    has_member = any(member in each.members(query, member.address) for each in selected)
    return has_member and all(each in selected for each in holders if each.device)


def _required(kind: str, selector: LabelSelector) -> Iterator[Sequence[_Term]]:
    yield from ([(kind, key, value)] for key, value in selector.match_labels.items())
    for each in selector.match_expressions:
        if each.operator == "In":
            yield [(kind, each.key, value) for value in each.values]


def _terms(endpoints: Iterable[Endpoint]) -> Iterator[_Term]:
    for each in endpoints:
        yield ("namespace", each.pod.namespace)
        yield from (("label", key, value) for key, value in each.pod.labels.items())
        yield from (("namespace label", key, value) for key, value in each.namespace_labels.items())
        yield from (("network", network) for network in each.networks)
        yield from (("address", address) for address in each.addresses)


class _Multimap:
    def __init__(self) -> None:
        self._values: defaultdict[_Term, set[str]] = defaultdict(set)

    def add(self, terms: Iterable[_Term], value: str) -> None:
        for term in terms:
            self._values[term].add(value)

    def remove(self, terms: Iterable[_Term], value: str) -> None:
        for term in terms:
            self._values[term].discard(value)
            if not self._values[term]:
                del self._values[term]

    def union(self, terms: Iterable[_Term]) -> set[str]:
        return {value for term in terms for value in self._values.get(term, ())}

    def count(self, terms: Iterable[_Term]) -> int:
        return sum(len(self._values.get(term, ())) for term in terms)
