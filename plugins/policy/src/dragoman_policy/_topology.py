"""An in-memory index of the pods on all extra networks, which answers queries for a policy's peers. Does no I/O.

A *query* selects pods by their networks, namespace and labels. Its *answer* has their addresses, called *members*.

The caller stores pods, claims and namespaces in a ``Topology``, which joins them into ``Endpoint`` records, one for
each link of a pod. Pods are indexed by *terms*, such as a label or an address. A watched query is filed under its
*anchor*, the rarest terms that it requires. So a change costs time only for the queries that it can concern.

Several pods may have the same address, because a status lingers, two networks use one range, or an annotation is
forged. Their endpoints are the *holders* of that *shared* address. ``Topology.answer`` keeps one holder from getting
another's access.

A *network* is a name by which policies refer to links, and one link can have several. A *wire* identifies what a link
is physically connected to, so links with different network names can be on one wire. An address is *assigned* if the
agent gave it to the link, and *autoconfigured* if the pod derived it from an IPv6 router advertisement.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from ipaddress import IPv4Network, IPv6Network, ip_address
from typing import NamedTuple

from dragoman_kit.labels import LabelSelector
from dragoman_policy._devices import Device, Wire
from dragoman_policy._names import EVERY_LINK, covers
from dragoman_policy._peers import Answer, Member, PodQuery
from dragoman_policy._pods import PodInfo

type _Term = tuple[str, ...]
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
            covers(query.networks, self.networks)
            and query.namespace in ("", self.pod.namespace)
            and query.pods.matches(self.pod.labels)
            and query.namespaces.matches(self.namespace_labels)
        )

    def is_assigned(self, address: str) -> bool:
        """Return whether the agent gave it the address, which no forged annotation or advertisement can cause."""
        return self.device is not None and address in self.device.addresses

    def members(self, query: PodQuery, address: str) -> set[Member]:
        """Return what one of its addresses adds to the answer of a query that selects it.

        If the query names a container port, that is a member for each number of that port. Otherwise the port is 0.
        """
        return {Member(address, port) for port in (self.pod.port_numbers(query.port) if query.port else [0])}


class _Segment(NamedTuple):
    """A place where links are connected: their network names, wire and subnets."""

    networks: frozenset[str]
    wire: Wire | None
    subnets: frozenset[IPv4Network | IPv6Network]

    def has(self, holder: Endpoint, address: str) -> bool:
        """Return whether a holder of the address is on this segment, perhaps under another network's name."""
        shares_network = not holder.networks.isdisjoint(self.networks)
        if holder.device:
            shares_wire = self.wire is not None and holder.device.wire == self.wire
            return shares_network or shares_wire
        # Any tenant can forge Multus's annotation. So it counts only for an address in this segment's subnets.
        # Otherwise a tenant could claim the address of a peer that is behind a router, and so shut that peer out.
        return shares_network and any(ip_address(address) in subnet for subnet in self.subnets)


class _WatchedQuery(NamedTuple):
    query: PodQuery
    anchor: Sequence[_Term]


class Topology:
    """The endpoints of all pods, and the queries that are watched for changes. Not thread-safe.

    Each ``set_`` method takes None for an object that is gone. It returns the names of the watched queries whose
    answers may have changed.
    """

    def __init__(self) -> None:
        self._pods: dict[str, PodInfo] = {}
        self._claims: dict[str, Sequence[Device]] = {}
        self._namespaces: dict[str, Mapping[str, str]] = {}
        self._pods_by_claim = _Multimap()
        """The keys of the pods that name a claim, by the claim's namespace and name."""
        self._endpoints: dict[str, tuple[Endpoint, ...]] = {}
        """By the pod's key."""
        self._pods_by_term = _Multimap()
        self._shared: set[str] = set()
        """The addresses that several pods have."""
        self._segments = Counter[_Segment]()
        """The number of links on each segment."""
        self._watched: dict[str, _WatchedQuery] = {}
        self._watchers = _Multimap()
        """The names of the watched queries, by the terms of their anchors."""

    def set_pod(self, key: str, pod: PodInfo | None) -> set[str]:
        """Store a pod under ``namespace/name``."""
        if old := self._pods.pop(key, None):
            self._pods_by_claim.remove(((old.namespace, claim) for claim in old.claims), key)
        if pod:
            self._pods[key] = pod
            self._pods_by_claim.add(((pod.namespace, claim) for claim in pod.claims), key)
        return self._refresh([key])

    def set_claim(self, key: str, devices: Sequence[Device] | None) -> set[str]:
        """Store the devices of the claim ``namespace/name``."""
        self._claims.pop(key, None)
        if devices:
            self._claims[key] = devices
        return self._refresh(self._pods_by_claim.union([tuple(key.split("/"))]))

    def set_namespace(self, name: str, labels: Mapping[str, str] | None) -> set[str]:
        """Store a namespace's labels."""
        self._namespaces.pop(name, None)
        if labels is not None:
            self._namespaces[name] = {**labels, "kubernetes.io/metadata.name": name}
        return self._refresh(self._pods_by_term.union([("namespace", name)]))

    def watch(self, name: str, query: PodQuery | None) -> None:
        """Make the ``set_`` methods return ``name`` when a change may concern this query. None ends the watch."""
        if old := self._watched.pop(name, None):
            self._watchers.remove(old.anchor, name)
        if query:
            anchor = self._anchor(query)
            self._watched[name] = _WatchedQuery(query, anchor)
            self._watchers.add(anchor, name)

    def of_pod(self, key: str) -> Sequence[Endpoint]:
        """Return the endpoints of ``namespace/name``."""
        return self._endpoints.get(key, ())

    def select(self, query: PodQuery) -> Iterator[Endpoint]:
        """Yield the endpoints that a query selects, whatever its port."""
        for key in self._pods_by_term.union(self._anchor(query)):
            yield from (endpoint for endpoint in self._endpoints[key] if endpoint.answers(query))

    def holders(self, address: str, networks: frozenset[str] | None) -> list[Endpoint]:
        """Return the endpoints that have an address on these networks, or on any if they are None.

        An assigned address takes precedence over an autoconfigured one, and that over Multus's annotation.
        """
        return self._credible(address, lambda endpoint: networks is None or bool(endpoint.networks & networks))

    def answer(self, query: PodQuery) -> Answer:
        """Return the addresses of the pods that a query selects.

        An address that two claims report on one network is a member only if the query selects both. So the address's
        next pod never has the access of the previous pod, however long the previous pod's status lingers.
        """
        members: set[Member] = set()
        for endpoint in self.select(query):
            for address in endpoint.addresses:
                if address not in self._shared or self._may_use(endpoint, address, query):
                    members |= endpoint.members(query, address)

        # A shared address may belong to a peer on one network, and to some other pod on another. So the answer also
        # lists, for each network, the members that its links must not accept.
        shared = [member for member in members if member.address in self._shared]
        excluded = {}
        if shared:
            for network, segments in self._segments_by_network(query, shared).items():
                if foreign := {member for member in shared if not self._counts(member, query, network, segments)}:
                    excluded[network] = foreign
        return Answer(members, excluded)

    def _segments_by_network(self, query: PodQuery, shared: Sequence[Member]) -> dict[str, list[_Segment]]:
        """Return the segments of each of a query's networks on which these shared members may belong to others."""
        networks = query.networks
        if EVERY_LINK in networks:
            # Of thousands of networks, only those matter that have a holder, or a holder's wire.
            holders = list(self._endpoints_with(("address", member.address) for member in shared))
            wires = {holder.device.wire for holder in holders if holder.device} - {None}
            on_wires = (segment.networks for segment in self._segments if segment.wire in wires)
            networks = frozenset[str]().union(*(holder.networks for holder in holders), *on_wires)

        segments: dict[str, list[_Segment]] = {network: [] for network in networks}
        for segment in self._segments:
            for network in segment.networks & networks:
                segments[network].append(segment)
        return segments

    def _may_use(self, endpoint: Endpoint, address: str, query: PodQuery) -> bool:
        """Return whether an endpoint holds a shared address, and the query selects every device that does."""
        holders = self.holders(address, endpoint.networks)
        return endpoint in holders and all(holder.answers(query) for holder in holders if holder.device)

    def _counts(self, member: Member, query: PodQuery, network: str, segments: Sequence[_Segment]) -> bool:
        """Return whether a member with a shared address counts as a peer on the links of a network.

        The address belongs to its holder on the network, or else to its holder on the same wire. Without either holder,
        its packets come through a router, and the member counts.
        """
        address = member.address
        on_network = self.holders(address, frozenset([network]))
        if any(holder.is_assigned(address) for holder in on_network):
            return _are_peers(on_network, member, query)
        # No agent has assigned the address on this network, so a selected pod that has it from Multus is enough.
        if _are_peers([holder for holder in on_network if holder.device is None], member, query):
            return True

        on_wire = self._credible(address, lambda holder: any(segment.has(holder, address) for segment in segments))
        return not on_wire or _are_peers(on_wire, member, query)

    def _credible(self, address: str, is_there: Callable[[Endpoint], bool]) -> list[Endpoint]:
        """Return the most trustworthy holders of an address among the endpoints that ``is_there`` accepts."""
        candidates = self._endpoints_with([("address", address)])
        holders = [endpoint for endpoint in candidates if address in endpoint.addresses and is_there(endpoint)]
        if assigned := [holder for holder in holders if holder.is_assigned(address)]:
            # A standby must not cost the answering pod its access. While no pod answers, the standbys count, so that
            # the peers' rules need not change at a takeover.
            return [holder for holder in assigned if holder.device and not holder.device.is_muted] or assigned
        if autoconfigured := [holder for holder in holders if holder.device]:
            return autoconfigured
        return holders  # all have it only from Multus's annotation

    def _endpoints_with(self, terms: Iterable[_Term]) -> Iterator[Endpoint]:
        """Yield all endpoints of the pods that have any of the terms."""
        for key in self._pods_by_term.union(terms):
            yield from self._endpoints[key]

    def _anchor(self, query: PodQuery) -> Sequence[_Term]:
        """Return terms such that every selected endpoint has one of them. It picks the terms with the fewest pods."""
        choices = [*_required("label", query.pods), *_required("namespace label", query.namespaces)]
        if query.namespace:
            choices.append([("namespace", query.namespace)])
        choices.append([("network", network) for network in query.networks])
        return min(choices, key=self._pods_by_term.count)

    def _refresh(self, keys: Iterable[str]) -> set[str]:
        """Rebuild the endpoints of these pods. Return the names of the watched queries that this may concern."""
        changed: list[Endpoint] = []
        segments_changed = False
        for key in keys:
            old = self._endpoints.get(key, ())
            new = tuple(self._endpoints_of(self._pods.get(key)))
            if old != new:
                self._pods_by_term.remove(_terms(old), key)
                self._pods_by_term.add(_terms(new), key)
                segments_changed |= self._count_segments(old, new)
                self._endpoints[key] = new
                if not new:
                    del self._endpoints[key]
                changed += (*old, *new)

        # Work out again which of the changed endpoints' addresses are shared.
        addresses = {address for endpoint in changed for address in endpoint.addresses}
        self._shared -= addresses
        self._shared |= {address for address in addresses if self._pods_by_term.count([("address", address)]) > 1}
        if not self._watched:
            return set()

        # Whether an address is a member also depends on its other holders, and on the segments.
        affected = (addresses | self._shared) if segments_changed else addresses
        changed.extend(self._endpoints_with(("address", address) for address in affected))
        return {name for endpoint in changed for name in self._watched_queries_of(endpoint)}

    def _watched_queries_of(self, endpoint: Endpoint) -> Iterator[str]:
        """Yield the names of the watched queries that select an endpoint."""
        for name in self._watchers.union(_terms([endpoint])):
            if endpoint.answers(self._watched[name].query):
                yield name

    def _count_segments(self, old: Iterable[Endpoint], new: Iterable[Endpoint]) -> bool:
        """Update the segments' link counts. Return whether a segment has got its first link, or lost its last."""
        before, after = _segments_of(old), _segments_of(new)
        has_new_segment = any(segment not in self._segments for segment in after)
        self._segments.update(after)
        self._segments.subtract(before)

        emptied = {segment for segment in before if not self._segments[segment]}
        for segment in emptied:
            del self._segments[segment]
        return has_new_segment or bool(emptied)

    def _endpoints_of(self, pod: PodInfo | None) -> Iterator[Endpoint]:
        """Yield an endpoint for each device that a pod has from its claims, and for each link from Multus."""
        if pod is None:
            return
        labels = self._namespaces.get(pod.namespace) or {"kubernetes.io/metadata.name": pod.namespace}

        for claim in dict.fromkeys(pod.claims):
            for device in self._claims.get(f"{pod.namespace}/{claim}", ()):
                # A device that names no pod counts for every pod of the claim that has been scheduled.
                if device.pod_uid == pod.uid or (pod.node and not device.pod_uid):
                    yield Endpoint(
                        pod=pod,
                        namespace_labels=labels,
                        networks=device.networks,
                        interface=device.interface,
                        addresses=(*device.addresses, *device.autoconfigured),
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


def _segments_of(links: Iterable[Endpoint]) -> list[_Segment]:
    return [_Segment(link.networks, link.device.wire, link.device.subnets) for link in links if link.device]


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
        yield from (("network", network) for network in (*endpoint.networks, EVERY_LINK))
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
