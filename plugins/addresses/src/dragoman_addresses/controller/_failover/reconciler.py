"""The reconciler of the reservations of fixed addresses. It observes, and carries out what ``rules`` decides.

Before a successor is named, the holder and that successor are read from the API server, since a wait may have run out
during an outage in which the holder has recovered.
"""

import time
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from functools import partial

from prometheus_client import Metric

from dragoman_addresses.controller._failover import rules
from dragoman_addresses.controller._failover.facts import Memory, Observed
from dragoman_addresses.controller._failover.reports import Reports
from dragoman_addresses.controller._link_roles import FixedLink, fixed_links
from dragoman_addresses.controller._namespace_pods import LISTING_SECONDS, NamespacePods, PodRecord
from dragoman_addresses.controller._shutdown import read_node
from dragoman_addresses.controller._watches import ClaimRecord, NodeRecord, PoolRecord, Watches, pool_of
from dragoman_addresses.model._pods import find_pod
from dragoman_addresses.model._reservations import FIXED, Reservation, find_claim
from dragoman_hookspecs import Cluster, Context
from dragoman_kit.controllers import Index, WorkQueue
from dragoman_kit.nodes import NodeState

_RETRY_SECONDS = 1.0
"""The time between two attempts to move an address, if a request fails or the caches lag."""


@dataclass(slots=True)
class _Tracked:
    """What is kept of one reservation between passes."""

    memory: Memory
    nodes: frozenset[str] = frozenset()
    """Those of its holder and its links."""
    overwritten: str = ""
    """The resourceVersion that the last write has replaced. The cache may still have it."""


class Failovers:
    """The part of the controller that names the successors of holders that have failed."""

    def __init__(self, cluster: Cluster, context: Context, watches: Watches, pods: NamespacePods) -> None:
        self._cluster = cluster
        self._watches = watches
        self._pods = pods
        self.queue = WorkQueue(self._reconcile, context.logger, workers=8, max_backoff=_RETRY_SECONDS)
        self._reports = Reports(cluster, context.logger)
        self._tracked: dict[str, _Tracked] = {}

        self._claims = Index[str, ClaimRecord](lambda _, claim: (link.reservation for link in claim.fixed_links))
        self._claims.listeners.append(self.queue.add)
        watches.subscribe(watches.claims, self._claims.update)
        watches.subscribe(watches.reservations, self._reservation_changed)
        watches.subscribe(watches.pools, self._pool_changed)
        watches.subscribe(watches.nodes, self._node_changed)

    def collect(self) -> Iterator[Metric]:
        """Yield the counter of moves, and the gauge of standbys."""
        pools = filter(None, map(pool_of, self._watches.pools.snapshot().values()))
        yield self._reports.moves(pool.name for pool in pools if any(item.allows_standby for item in pool.fixed))
        reservations = filter(None, map(self._watches.reservations.get, self._tracked.copy()))
        yield self._reports.standbys(map(self._observe, reservations))

    def _reservation_changed(self, name: str, old: Reservation | None, new: Reservation | None) -> None:
        if any(each and each.owner.kind == FIXED for each in (old, new)):
            self.queue.add(name)

    def _pool_changed(self, name: str, old: PoolRecord | None, new: PoolRecord | None) -> None:
        for reservation in self._watches.concerned_by_items(name, old, new):
            self.queue.add(reservation)

    def _node_changed(self, node: str, old: NodeRecord | None, new: NodeRecord | None) -> None:
        if old and new and old.state == new.state:
            return
        for name, tracked in self._tracked.copy().items():
            if node in tracked.nodes:
                self.queue.add(name)

    def _reconcile(self, name: str) -> None:
        reservation = self._watches.reservations.get(name)
        if reservation is None or reservation.is_fresh_copy:
            self._tracked.pop(name, None)
            self._pods.unfollow((Failovers, name))
            return

        tracked = self._tracked.setdefault(name, _Tracked(Memory()))
        if tracked.overwritten == reservation.body["metadata"]["resourceVersion"]:
            return
        # Set before the nodes are read, so that no change of one is missed.
        tracked.nodes = _nodes_of(reservation, self._links(name))
        if (seen := self._with_pods(self._observe(reservation))) is None:
            self.queue.add(name, after=LISTING_SECONDS)
            return

        now = time.monotonic()
        tracked.memory = rules.remember(seen, tracked.memory, now)
        decision = rules.decide(seen, tracked.memory, now)
        if decision.wake_at is not None:
            self.queue.add(name, after=decision.wake_at - now)

        move = decision.move
        if move and not rules.is_confirmed(decision, self._reread(seen, move.successor), tracked.memory, now):
            self.queue.add(name, after=_RETRY_SECONDS)
        elif decision.write is None or self._write(decision.write, tracked):
            tracked.memory = decision.memory
            self._reports.report(seen, decision)

    def _write(self, changed: Reservation, tracked: _Tracked) -> bool:
        """Return False if another writer came first, whose change then causes the next pass."""
        if is_written := changed.write(self._cluster) is not None:
            tracked.overwritten = changed.body["metadata"]["resourceVersion"]
        return is_written

    def _links(self, name: str) -> tuple[FixedLink, ...]:
        return tuple(link for claim in self._claims.get(name) for link in claim.fixed_links if link.reservation == name)

    def _observe(self, reservation: Reservation) -> Observed:
        """Return what the caches show, without the pods."""
        links = self._links(reservation.name)
        seconds = rules.failover_seconds(reservation, pool_of(self._watches.pools.get(reservation.pool)), links)
        states = map(self._cached_node, _nodes_of(reservation, links))
        nodes = {state.name: state for state in states if state}
        return Observed(reservation=reservation, seconds=seconds, links=links, nodes=nodes)

    def _with_pods(self, seen: Observed) -> Observed | None:
        """Add the pods if there is a standby. Returns None until they are listed."""
        name = seen.reservation.name
        if not any(link.is_standby for link in seen.links):
            self._pods.unfollow((Failovers, name))
            return seen
        uids = (seen.holder_pod.uid, *(link.pod_uid for link in seen.links))
        pods = self._pods.follow((Failovers, name), seen.reservation.namespace, uids, partial(self.queue.add, name))
        return None if pods is None else replace(seen, pods={pod.uid: pod for pod in pods})

    def _reread(self, seen: Observed, successor: FixedLink) -> Observed:
        """Return the observation with the claims, pods and nodes of holder and successor from the API server."""
        assert seen.holder is not None
        reservation, holder_pod = seen.reservation, seen.holder_pod

        claims = {link.claim for link in (seen.holder_link, successor) if link}
        links = [link for link in seen.links if link.claim not in claims]
        for claim in claims:
            reported = fixed_links(find_claim(self._cluster, reservation.namespace, claim) or {})
            links += (link for link in reported if link.reservation == reservation.name)

        pods = dict(seen.pods)
        for name, uid in ((holder_pod.name, holder_pod.uid), (successor.pod, successor.pod_uid)):
            pods.pop(uid, None)
            if pod := find_pod(self._cluster, reservation.namespace, name):
                pods[pod.uid] = PodRecord.of(pod)

        nodes = dict(seen.nodes)
        for name in {seen.holder.node, successor.node} if self._watches.nodes.synced else ():
            nodes.pop(name, None)
            if node := read_node(self._cluster, name):
                nodes[name] = node.state
        return replace(seen, links=tuple(links), pods=pods, nodes=nodes)

    def _cached_node(self, name: str) -> NodeState | None:
        if not self._watches.nodes.synced:  # The right to list nodes is optional.
            return NodeState(name=name)
        node = self._watches.nodes.get(name)
        return node.state if node else None


def _nodes_of(reservation: Reservation, links: Iterable[FixedLink]) -> frozenset[str]:
    return frozenset(holder.node for holder in reservation.holders).union(link.node for link in links)
