"""The reconciler of the reservations whose addresses can fail over.

The caches only say when to look. Before a successor is named, all that the choice rests on is read from the API server,
since a wait may have run out during an outage in which the holder has recovered.
"""

import copy
import random
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from prometheus_client import Metric

from dragoman_addresses._pod import PodRef
from dragoman_addresses.controller._failover import rules
from dragoman_addresses.controller._failover.pods import HolderPods, read_pod
from dragoman_addresses.controller._failover.reports import Reports
from dragoman_addresses.controller._failover.rules import Cause, FailureTimer, HolderState, Standby
from dragoman_addresses.controller._link_roles import FixedLink, fixed_links, link_of
from dragoman_addresses.controller._shutdown import read_node
from dragoman_addresses.controller._watches import ClaimRecord, NodeRecord, PoolRecord, Watches, pool_of
from dragoman_addresses.pool import _failover, _fixed
from dragoman_addresses.pool._reservations import FIXED, Reservation, find_claim
from dragoman_hookspecs import Cluster, Context
from dragoman_kit.controllers import Index, WorkQueue
from dragoman_kit.nodes import NodeState

_POLL_SECONDS = 1.0
"""The time between two reads of the standbys of a holder that has failed."""
_POLLS_PER_SECOND = 5
"""Lengthens that time if many addresses wait for a ready standby."""
_STANDBYS_PER_POLL = 4
"""A DaemonSet may have thousands."""
_RETRY_SECONDS = 10.0
"""For how long a successor that has not taken over is not named again."""
_DELAYED_SECONDS = 15.0
"""For how long a holder may keep an address that has a successor, before an event says so."""


@dataclass(slots=True, kw_only=True)
class _Move:
    """A successor that is named."""

    successor: str
    predecessor: str
    """The holder's lease."""
    cause: Cause
    since: float
    is_reported_as_delayed: bool = False


@dataclass(slots=True, kw_only=True)
class _Tracked:
    """What is remembered of a reservation that has standbys."""

    lease: str = ""
    """That of the holder whose failure ``timer`` measures."""
    timer: FailureTimer = field(default_factory=FailureTimer)
    move: _Move | None = None
    missed: dict[str, float] = field(default_factory=dict)
    """When each successor was last found not to have taken over, by its pod's UID."""
    overwritten: str = ""
    """The resourceVersion that the last write has replaced. The cache may still have it."""


class Failovers:
    """The part of the controller that names the successors of holders that have failed."""

    def __init__(self, cluster: Cluster, context: Context, watches: Watches) -> None:
        self._cluster = cluster
        self._watches = watches
        self.queue = WorkQueue(self._reconcile, context.logger, workers=4, max_backoff=_POLL_SECONDS)
        self._pods = HolderPods(cluster, self.queue.add)
        self._reports = Reports(cluster, context.logger)
        self._tracked: dict[str, _Tracked] = {}
        self._polled: set[str] = set()
        """The reservations that wait for their next poll."""

        self._claims = Index[str, ClaimRecord](lambda _, claim: (link.reservation for link in claim.fixed_links))
        self._claims.listeners.append(self.queue.add)
        watches.subscribe(watches.claims, self._claims.update)
        watches.subscribe(watches.reservations, self._reservation_changed)
        watches.subscribe(watches.pools, self._pool_changed)
        watches.subscribe(watches.nodes, self._node_changed)

    def close(self) -> None:
        """Stop watching pods."""
        self._pods.close()

    def collect(self) -> Iterator[Metric]:
        """Yield the counter of moves."""
        pools = self._watches.pools.snapshot()
        return self._reports.metrics(name for name, record in pools.items() if _failover_seconds(record))

    def _reservation_changed(self, name: str, old: Reservation | None, new: Reservation | None) -> None:
        if any(each and each.owner.kind == FIXED for each in (old, new)):
            self.queue.add(name)

    def _pool_changed(self, pool: str, old: PoolRecord | None, new: PoolRecord | None) -> None:
        old_seconds, new_seconds = _failover_seconds(old), _failover_seconds(new)
        old_spec, new_spec = (record and record.body.get("spec") for record in (old, new))
        if (old_seconds or new_seconds) and (old_seconds, old_spec) != (new_seconds, new_spec):
            for name, reservation in self._watches.reservations.snapshot().items():
                if reservation.pool == pool:
                    self._reservation_changed(name, None, reservation)

    def _node_changed(self, node: str, old: NodeRecord | None, new: NodeRecord | None) -> None:
        if old and new and old.state == new.state:
            return
        for name in self._tracked.copy():
            reservation = self._watches.reservations.get(name)
            if reservation and any(holder.node == node for holder in reservation.holders):
                self.queue.add(name)

    def _reconcile(self, name: str) -> None:
        self._polled.discard(name)
        reservation = self._watches.reservations.get(name)
        if reservation is None or reservation.is_fresh_copy:
            self._forget(name)
            return

        links = [link for claim in self._claims.get(name) for link in claim.fixed_links if link.reservation == name]
        seconds = self._seconds_for(reservation, links)
        mark = _failover.read(reservation)
        if _failover.seconds(reservation) != seconds or (mark and not seconds):
            self._mark_for_failover(reservation, links, seconds)
        if not seconds:
            self._forget(name)
            return

        tracked = self._tracked.setdefault(name, _Tracked())
        if tracked.overwritten == reservation.body["metadata"]["resourceVersion"]:
            return
        self._follow_move(reservation, tracked, links)
        if reservation.holders:
            self._check_holder(reservation, tracked, links, seconds)
        else:
            self._pods.forget(name)  # The standbys take a free address by themselves, also if its successor is gone.

    def _forget(self, name: str) -> None:
        self._tracked.pop(name, None)
        self._pods.forget(name)

    def _seconds_for(self, reservation: Reservation, links: Sequence[FixedLink]) -> int:
        """Return the ``failoverSeconds`` of a reservation, or 0 if it does not fail over."""
        pool = pool_of(self._watches.pools.get(reservation.pool))
        can_migrate = any(holder.instance for holder in reservation.holders)
        if pool is None or not pool.failover_seconds or can_migrate:
            return 0
        item = _fixed.item_for(reservation, pool)
        has_item = item is not None and item.allows_standby
        # Running standbys outlast an edit of their item.
        return pool.failover_seconds if has_item or any(link.is_standby for link in links) else 0

    def _mark_for_failover(self, reservation: Reservation, links: Sequence[FixedLink], seconds: int) -> None:
        """Add or remove the annotation from which a running holder learns whether its address fails over."""
        # A write in the middle of a prepare would fail that, and so delay the pod.
        is_prepared = bool(reservation.holders and link_of(reservation.holders[0], links))
        if is_prepared or not (seconds or reservation.holders):
            mark = copy.replace(_failover.read(reservation) or _failover.Failover(), seconds=seconds)
            _failover.recorded(reservation, mark if seconds else None).write(self._cluster)

    def _follow_move(self, reservation: Reservation, tracked: _Tracked, links: Sequence[FixedLink]) -> None:
        """Note the end of a move, and start the wait again for a new holder."""
        if not reservation.holders:
            return
        holder, move = reservation.holders[0], tracked.move
        if move and not _failover.successor(reservation):
            if holder.lease != move.predecessor:
                self._reports.moved(reservation.pool, move.cause)
            if holder.pod_uid != move.successor:
                tracked.missed[move.successor] = time.monotonic()
            tracked.move, tracked.lease = None, ""

        if tracked.lease != holder.lease:
            tracked.lease, tracked.timer = holder.lease, FailureTimer()
        waiting = {link.pod_uid for link in links if link.is_muted}
        tracked.missed = {uid: since for uid, since in tracked.missed.items() if uid in waiting}

    def _check_holder(
        self, reservation: Reservation, tracked: _Tracked, links: Sequence[FixedLink], seconds: int
    ) -> None:
        """Wait for the holder to fail for long enough, and then keep the best standby named as its successor."""
        name, holder = reservation.name, reservation.holders[0]
        own = link_of(holder, links)
        reported = own or holder
        pod = PodRef(reservation.namespace, reported.pod, reported.pod_uid)
        standbys = [link for link in links if link.is_standby and link.pod_uid != pod.uid]
        if not (standbys and pod.name):
            self._pods.forget(name)
            tracked.timer = FailureTimer()
            self._withdraw(reservation, tracked)
            return

        if (pod_state := self._pods.watch(name, pod)) is None:
            self._poll(name)
            pod_state = read_pod(self._cluster, pod)
        state = HolderState(pod=pod_state, link=own, node=self._cached_node(holder.node))
        failed_for = tracked.timer.update(
            time.monotonic(), has_failed=state.cause is not None, is_crashing=pod_state.is_crashing, recovery=seconds
        )

        timeout = state.timeout(seconds)
        if failed_for is None:
            self._withdraw(reservation, tracked)
        elif failed_for >= timeout or _failover.successor(reservation):
            # A named successor shows that the wait was over, also before a restart of the controller.
            self._poll(name)
            self._hand_over(reservation, tracked, pod, state, standbys)
        else:
            self.queue.add(name, after=timeout - failed_for)

    def _hand_over(
        self, reservation: Reservation, tracked: _Tracked, pod: PodRef, state: HolderState, links: Sequence[FixedLink]
    ) -> None:
        """Name the best standby as the successor of a holder that has failed, or none if no standby can serve."""
        named, now = _failover.successor(reservation), time.monotonic()
        best = rules.choose(self._read_standbys(reservation, tracked, links), state, named, tracked.missed)
        if best is None or (cause := state.cause) is None:
            self._withdraw(reservation, tracked)
            return

        successor = best.link
        move = _Move(successor=successor.pod_uid, predecessor=tracked.lease, cause=cause, since=now)
        if successor.pod_uid == named and not state.is_displaced:
            move = tracked.move = tracked.move or move
            if now - move.since >= _DELAYED_SECONDS and not move.is_reported_as_delayed:
                move.is_reported_as_delayed = True
                self._reports.delayed(reservation, pod)
            return

        if not self._is_confirmed(reservation, pod, state, successor):
            return
        change = _failover.released if state.is_displaced else _failover.with_successor
        if self._write(change(reservation, successor.pod_uid), tracked):
            tracked.move = move
            if cause is Cause.STILL_MUTED:
                tracked.missed[pod.uid] = now
            self._reports.named(reservation, pod, successor, cause)

    def _read_standbys(self, reservation: Reservation, tracked: _Tracked, links: Sequence[FixedLink]) -> list[Standby]:
        """Read the pods of the present successor, and of some other standbys that could take over."""
        named, retried_before = _failover.successor(reservation), time.monotonic() - _RETRY_SECONDS
        recently_missed = {uid for uid, since in tracked.missed.items() if since > retried_before} - {named}
        usable = [
            link
            for link in links
            if link.works and link.pod_uid not in recently_missed and rules.is_node_ready(self._cached_node(link.node))
        ]
        random.shuffle(usable)
        usable.sort(key=lambda link: link.pod_uid != named)
        return [
            Standby(link, read_pod(self._cluster, PodRef(reservation.namespace, link.pod, link.pod_uid)))
            for link in usable[:_STANDBYS_PER_POLL]
        ]

    def _is_confirmed(self, reservation: Reservation, pod: PodRef, cached: HolderState, successor: FixedLink) -> bool:
        """Return whether the API server shows the same failure as the caches, and a successor that can take over."""
        namespace, holder = reservation.namespace, reservation.holders[0]

        def read_links(link: FixedLink | None) -> tuple[FixedLink, ...]:
            claim = find_claim(self._cluster, namespace, link.claim) if link else None
            return tuple(each for each in fixed_links(claim or {}) if each.reservation == reservation.name)

        own = link_of(holder, read_links(cached.link))
        state = HolderState(pod=read_pod(self._cluster, pod), link=own, node=self._read_node(holder.node))
        if (state.cause, state.is_displaced) != (cached.cause, cached.is_displaced):
            return False
        return successor in read_links(successor) and rules.is_node_ready(self._read_node(successor.node))

    def _withdraw(self, reservation: Reservation, tracked: _Tracked) -> None:
        """Remove the successor, so that an agent that returns much later does not act on it."""
        if _failover.successor(reservation) and self._write(_failover.without_successor(reservation), tracked):
            tracked.move = None

    def _write(self, changed: Reservation, tracked: _Tracked) -> bool:
        """Return False if another writer came first, whose change then causes the next pass."""
        if is_written := changed.write(self._cluster) is not None:
            tracked.overwritten = changed.body["metadata"]["resourceVersion"]
        return is_written

    def _poll(self, name: str) -> None:
        self._polled.add(name)
        self.queue.add(name, after=max(_POLL_SECONDS, len(self._polled) / _POLLS_PER_SECOND))

    def _cached_node(self, name: str) -> NodeState | None:
        if not self._watches.nodes.synced:  # The right to list nodes is optional.
            return NodeState(name=name)
        node = self._watches.nodes.get(name)
        return node.state if node else None

    def _read_node(self, name: str) -> NodeState | None:
        if not self._watches.nodes.synced:
            return NodeState(name=name)
        node = read_node(self._cluster, name)
        return node.state if node else None


def _failover_seconds(record: PoolRecord | None) -> int:
    pool = pool_of(record)
    return pool.failover_seconds if pool else 0
