"""An in-memory index of the pods on all extra networks, which answers queries for a policy's peers. Does no I/O.

The caller stores pods, claims and namespaces in a ``Topology``, which joins them into ``Endpoint`` records, one for
each link of a pod. Pods are indexed by *terms*, such as a label or an address. A watched query is filed under its
*anchor*, the rarest terms that it requires. So a change costs time only for the queries that it can concern.

Several pods may have the same address, because a status lingers, two networks use one range, or an annotation is
forged. ``Topology.answer`` keeps such a pod from getting another's access.
"""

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
    """A pod's link on a network."""

    pod: PodInfo
    namespace_labels: Mapping[str, str]
    networks: frozenset[str]
    interface: str
    addresses: tuple[str, ...]
    device: Device | None
    """None for a link from Multus."""

    def answers(self, query: PodQuery) -> bool:
        """Return whether the query selects this endpoint."""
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
        """Return what one of its addresses adds to the answer of a query that selects it."""
        return {Member(address, port) for port in (self.pod.port_numbers(query.port) if query.port else [0])}


class _Segment(NamedTuple):
    """A place where links are connected: their network names, wire and subnets."""

    networks: frozenset[str]
    wire: Wire | None
    subnets: frozenset[IPv4Network | IPv6Network]

    def has(self, holder: Endpoint, address: str) -> bool:
        """Return whether a holder of the address is on this segment, perhaps under another network's name."""
        if holder.device:
            return bool(holder.networks & self.networks) or (self.wire is not None and holder.device.wire == self.wire)
        # Any tenant can forge Multus's annotation, which must not shut out the peers behind a router.
        return bool(holder.networks & self.networks) and any(ip_address(address) in subnet for subnet in self.subnets)


class Topology:
    """The endpoints of all pods, and the queries that are watched for changes. Not thread-safe.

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
        """Make the ``set_`` methods return ``name`` when a change may concern this query. None ends the watch."""
        if old := self._watched.pop(name, None):
            self._watchers.remove(old[1], name)
        if query:
            self._watched[name] = query, (anchor := self._anchor(query))
            self._watchers.add(anchor, name)

    def of_pod(self, key: str) -> Sequence[Endpoint]:
        """Return the endpoints of ``namespace/name``."""
        return self._endpoints.get(key, ())

    def select(self, query: PodQuery) -> Iterator[Endpoint]:
        """Yield the endpoints that a query selects, whatever its port."""
        for key in self._having.union(self._anchor(query)):
            yield from (endpoint for endpoint in self._endpoints[key] if endpoint.answers(query))

    def holders(self, address: str, networks: frozenset[str] | None) -> list[Endpoint]:
        """Return the endpoints that have an address on these networks, or on any if they are None.

        An assigned address takes precedence over an autoconfigured one, and that over Multus's annotation.
        """
        return self._credible(address, lambda endpoint: networks is None or bool(endpoint.networks & networks))

    def answer(self, query: PodQuery) -> Answer:
        """Return the addresses of the pods that a query selects.

        An address that two claims report on one network is a member only if the query selects both. So its next pod
        never has the access of the previous one, however long that pod's status lingers.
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
        """Return whether an endpoint holds a shared address, and the query selects every device that does."""
        holders = self.holders(address, endpoint.networks)
        return endpoint in holders and all(holder.answers(query) for holder in holders if holder.device)

    def _counts(self, member: Member, query: PodQuery, network: str, segments: Sequence[_Segment]) -> bool:
        """Return whether a member with a shared address counts as a peer on the links of a network.

        The address belongs to its holder on the network, or else on the same wire. Without either, it is routed.
        """
        address = member.address
        on_network = self.holders(address, frozenset([network]))
        if any(holder.is_assigned(address) for holder in on_network):
            return _are_peers(on_network, member, query)
        if _are_peers([holder for holder in on_network if holder.device is None], member, query):
            return True

        on_wire = self._credible(address, lambda holder: any(segment.has(holder, address) for segment in segments))
        return not on_wire or _are_peers(on_wire, member, query)

    def _credible(self, address: str, is_there: Callable[[Endpoint], bool]) -> list[Endpoint]:
        links = (each for key in self._having.union([("address", address)]) for each in self._endpoints[key])
        found = [each for each in links if address in each.addresses and is_there(each)]
        return [each for each in found if each.is_assigned(address)] or [each for each in found if each.device] or found

    def _anchor(self, query: PodQuery) -> Sequence[_Term]:
        """Return terms of which every selected endpoint has one. Of the choices, it is that with the fewest pods."""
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
        """Update the segments' link counts. Return whether a segment has got its first link, or lost its last."""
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
        """Yield an endpoint for each device that a pod has from its claims, and for each link from Multus."""
        if pod is None:
            return
        labels = self._namespaces.get(pod.namespace) or {"kubernetes.io/metadata.name": pod.namespace}

        for claim in dict.fromkeys(pod.claims):
            for device in self._claims.get(f"{pod.namespace}/{claim}", ()):
                if device.pod_uid == pod.uid or (pod.node and not device.pod_uid):
                    yield Endpoint(
                        pod=pod,
                        namespace_labels=labels,
                        networks=device.networks,
                        interface=device.interface,
                        addresses=(*device.addresses, *(device.autoconfigured or ())),
                        device=device,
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
    """Return whether a selected holder has the member, and the query selects every holder that is a device."""
    selected = [holder for holder in holders if holder.answers(query)]
    has_member = any(member in holder.members(query, member.address) for holder in selected)
    return has_member and all(holder in selected for holder in holders if holder.device)


def _required(kind: str, selector: LabelSelector) -> Iterator[Sequence[_Term]]:
    """Yield, for each requirement of a selector that can be indexed, the terms of which a match has one."""
    yield from ([(kind, key, value)] for key, value in selector.match_labels.items())
    for expression in selector.match_expressions:
        if expression.operator == "In":
            yield [(kind, expression.key, value) for value in expression.values]


def _terms(endpoints: Iterable[Endpoint]) -> Iterator[_Term]:
    for endpoint in endpoints:
        yield ("namespace", endpoint.pod.namespace)
        yield from (("label", key, value) for key, value in endpoint.pod.labels.items())
        yield from (("namespace label", key, value) for key, value in endpoint.namespace_labels.items())
        yield from (("network", network) for network in endpoint.networks)
        yield from (("address", address) for address in endpoint.addresses)


class _Multimap:
    """A map from terms to sets of strings."""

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
