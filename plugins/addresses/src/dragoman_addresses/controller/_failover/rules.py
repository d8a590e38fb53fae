"""Decides when a holder has failed, which standby succeeds it, and what to write. It has no I/O and no clock.

One pass over a reservation is:

    memory = remember(observed, memory, now)
    decision = decide(observed, memory, now)
    if decision.move: read the holder and the successor again, and stop unless is_confirmed(decision, reread, ...)
    if decision.write: write it, and stop if another writer came first
    memory = decision.memory
"""

import math
from collections.abc import Container, Iterable, Sequence
from copy import replace
from dataclasses import dataclass
from enum import StrEnum
from typing import NamedTuple

from dragoman_addresses.controller._failover.facts import (
    Cause,
    Departure,
    Failure,
    Memory,
    Move,
    Observed,
    Standby,
    Tenure,
    is_node_ready,
)
from dragoman_addresses.controller._link_roles import FixedLink
from dragoman_addresses.controller._namespace_pods import PodRecord
from dragoman_addresses.model import _failover, _fixed
from dragoman_addresses.model._failover import UNREADY_SECONDS
from dragoman_addresses.model._reservations import Reservation
from dragoman_addresses.model.spec import Pool
from dragoman_kit.nodes import NodeState
from dragoman_kit.pools.fixed import MAX_FAILOVER_SECONDS

UNMUTE_SECONDS = 15.0
"""The least time that a holder gets to probe, to unmute its link, and to report that."""
WITHDRAWAL_SECONDS = 5.0
"""The time that standbys get to withdraw a report of silence, after the holder has unmuted its link again."""
RETRY_SECONDS = 10.0
"""For how long a successor that has not taken over is not named again."""
DELAYED_SECONDS = 15.0
"""For how long a holder may keep an address that has a successor, before an event says so."""
ASKERS = 2
"""How many standbys ask a holder on the wire. A DaemonSet may have thousands."""


class Notice(StrEnum):
    """An event for the holder's pod. The value is its reason."""

    NAMED = "AddressFailover"
    DELAYED = "AddressFailoverDelayed"
    BLOCKED = "AddressFailoverBlocked"


class Decision(NamedTuple):
    """The result of one pass. All but ``wake_at`` holds only once ``write`` is stored."""

    memory: Memory
    write: Reservation | None = None
    move: Move | None = None
    """The move that ``write`` starts."""
    notice: tuple[Notice, Cause] | None = None
    completed: Cause | None = None
    """The cause of a move whose successor now answers."""
    wake_at: float | None = None
    """When a wait ends, so that the next pass may decide otherwise although nothing has changed."""


def failover_seconds(reservation: Reservation, pool: Pool | None, links: Sequence[FixedLink]) -> int:
    """Return the ``failoverSeconds`` of a reservation, or 0 if it does not fail over."""
    if pool is None or any(holder.instance for holder in reservation.holders):
        return 0
    item = _fixed.item_for(reservation, pool)
    # Running standbys outlast an edit of their item.
    has_standby = any(link.is_standby for link in links)
    if item is None:
        # Only the mark has the seconds now. A displaced holder needs them when it returns as a standby.
        return _failover.seconds(reservation) if has_standby or len(links) > 1 else 0
    return item.failover_seconds if has_standby or item.allows_standby else 0


@dataclass(frozen=True, slots=True, kw_only=True)
class HolderState:
    """What is known of a holder."""

    seconds: int
    """Its ``failoverSeconds``, or 0."""
    pod: PodRecord | None
    """None if the pod has ended."""
    link: FixedLink | None
    node: NodeState | None
    """None if the Node is deleted."""
    answers: bool | None = None
    """Whether it answers on the wire. None if no standby knows."""
    returns: int = 0
    """How often the address has returned to its pod."""

    @property
    def cause(self) -> Cause | None:
        """Why it should give way, or None."""
        pod, link = self.pod, self.link
        if not self.seconds:
            return Cause.UNREADY if pod and not pod.is_ready else None

        causes = {
            # A link without a role would keep the address.
            Cause.SILENT: self.answers is False and self.must_answer and self.can_be_muted and not self.is_node_down,
            Cause.NODE_NOT_READY: not is_node_ready(self.node),
            Cause.STILL_MUTED: link and link.works and link.is_muted,
            Cause.TERMINATING: pod is None or pod.is_terminating,
            Cause.LINK_DEAD: link and not link.works,
            Cause.UNREADY: pod and not pod.is_ready,
        }
        return next((cause for cause, applies in causes.items() if applies), None)

    @property
    def can_be_muted(self) -> bool:
        """Whether its agent mutes its link once it learns that the address has moved."""
        return self.link is None or self.link.has_role

    @property
    def must_answer(self) -> bool:
        """Whether its silence is a failure. A muted link is silent too, and a rate limit under load drops questions."""
        return self.link is None or not (self.link.is_muted or self.link.is_rate_limited)

    @property
    def is_node_down(self) -> bool:
        """Whether its node is unreachable or shut down. Kubernetes has then waited already, or an administrator knows.

        A kubelet that reports ``Ready=False`` may only be restarting.
        """
        return self.node is not None and self.node.is_down

    @property
    def is_lost(self) -> bool:
        """Whether it is known or assumed to serve nobody, so that even an unready standby is better."""
        has_lost_node = self.cause is Cause.NODE_NOT_READY and self.is_node_down
        return self.cause is Cause.SILENT or (has_lost_node and not self.answers)

    @property
    def is_displaced(self) -> bool:
        """Whether the controller removes it from the reservation, instead of waiting for its agent.

        A link without a role would keep the address when its node returns, so its pod must be ending.
        """
        gives_way = self.can_be_muted or self.pod is None or self.pod.is_terminating
        return self.cause in (Cause.NODE_NOT_READY, Cause.SILENT, Cause.STILL_MUTED) and gives_way

    @property
    def unready_timeout(self) -> float:
        """For how many seconds it may be unready."""
        doubled = UNREADY_SECONDS * 2.0 ** min(self.returns, 16)
        return self.seconds or min(doubled, MAX_FAILOVER_SECONDS)

    @property
    def timeout(self) -> float:
        """For how many seconds it may be in this state."""
        if self.cause is Cause.SILENT or (self.cause is Cause.NODE_NOT_READY and self.is_node_down):
            return 0
        return max(self.seconds, UNMUTE_SECONDS) if self.cause is Cause.STILL_MUTED else self.unready_timeout


def remember(seen: Observed, memory: Memory, now: float) -> Memory:
    """Return the memory with what is observed now: a move that has ended, a new holder, and its failure."""
    if (holder := seen.holder) is None:
        return memory

    tenure, missed = memory.tenure, dict(memory.missed)
    has_ended = tenure.move is not None and not _failover.successor(seen.reservation)
    if tenure.move and has_ended and holder.pod_uid != tenure.move.successor.pod_uid:
        missed[tenure.move.successor.pod_uid] = now
    if has_ended or tenure.lease != holder.lease:
        tenure = Tenure(lease=holder.lease)

    uid, returns = seen.holder_pod.uid, dict(memory.returns)
    if uid and uid != memory.last_holder:
        returns[uid] = returns.get(uid, -1) + 1

    muted = {link.pod_uid for link in seen.links if link.is_muted}
    known = {uid, *(link.pod_uid for link in seen.links)}
    memory = replace(
        memory,
        tenure=_with_muting(tenure, seen.holder_link, now),
        missed={pod: since for pod, since in missed.items() if pod in muted},
        last_holder=uid or memory.last_holder,
        returns={pod: count for pod, count in returns.items() if pod in known},
    )
    failure = failure_after(memory.tenure.failure, _state(seen, memory, now), now) if seen.waiting else None
    return replace(memory, tenure=replace(memory.tenure, failure=failure))


def _with_muting(tenure: Tenure, link: FixedLink | None, now: float) -> Tenure:
    muted_since = None
    if link and link.works and link.is_muted:
        muted_since = now if tenure.muted_since is None else tenure.muted_since

    until = tenure.unconfirmed_until
    if link and link.is_muted and not link.is_standby:
        until = math.inf
    elif until is not None:
        until = min(until, now)
    return replace(tenure, muted_since=muted_since, unconfirmed_until=until)


def failure_after(failure: Failure | None, holder: HolderState, now: float) -> Failure | None:
    """Return a holder's failure, given its present state. Serving for as long as it may fail ends a crash loop."""
    if holder.cause is None:
        if failure is None or not failure.has_crashed:
            return None
        return failure._replace(recovered_at=now) if failure.recovered_at is None else failure

    if failure is None or (failure.recovered_at is not None and now - failure.recovered_at >= holder.unready_timeout):
        failure = Failure(since=now)
    return Failure(failure.since, has_crashed=failure.has_crashed or bool(holder.pod and holder.pod.is_crashing))


def decide(seen: Observed, memory: Memory, now: float) -> Decision:
    """Return what to do about a reservation. ``memory`` is the result of ``remember`` for the same observation."""
    if seen.holder is None:  # The standbys take a free address by themselves, also if its successor is gone.
        return Decision(memory, write=_freed(seen))

    holder, link, departure = _state(seen, memory, now), seen.holder_link, memory.departure
    completed = None
    if departure and link and not link.is_muted and not _failover.successor(seen.reservation):
        completed = departure.cause if seen.holder.lease != departure.lease else None
        memory = replace(memory, departure=None)

    decision = _succession(seen, memory, holder, now)
    deadlines = [since + RETRY_SECONDS for since in decision.memory.missed.values()]
    deadlines += (_deadline(holder, memory.tenure), _silence_counts_from(memory.tenure))
    if decision.memory.tenure.move:
        deadlines.append(decision.memory.tenure.named_at + DELAYED_SECONDS)
    wake_at = min((deadline for deadline in deadlines if now < deadline < math.inf), default=None)
    return decision._replace(completed=completed, wake_at=wake_at)


def is_confirmed(decision: Decision, reread: Observed, memory: Memory, now: float) -> bool:
    """Return whether the same move follows from what the API server shows of the holder and the successor."""
    return decide(reread, remember(reread, memory, now), now).move == decision.move


def _succession(seen: Observed, memory: Memory, holder: HolderState, now: float) -> Decision:
    """Wait for the holder to fail for long enough, and then keep the best standby named as its successor."""
    tenure, named, cause = memory.tenure, _failover.successor(seen.reservation), holder.cause
    is_due = now >= _deadline(holder, tenure)
    # A named successor shows that the wait was over, also before a restart of the controller.
    if cause is None or not seen.waiting or not (is_due or named):
        return _stay(seen, replace(memory, tenure=replace(tenure, reported=frozenset())))

    if (best := choose(_candidates(seen, memory, now), holder, named, memory.missed)) is None:
        # A pod that terminates has not failed, and its replacement may be starting.
        has_failed = holder.pod is not None and not holder.pod.is_terminating
        is_blocked = has_failed and not any(standby.pod.is_ready for standby in seen.standbys)
        return _noticed(_stay(seen, memory), Notice.BLOCKED, cause) if is_blocked else _stay(seen, memory)

    # A holder also mutes its link to hand over, and when its carrier returns. Neither shortens its time.
    move = Move(best.link, cause, is_released=holder.is_displaced and (is_due or cause is not Cause.STILL_MUTED))
    memory = replace(memory, departure=memory.departure or Departure(tenure.lease, cause))
    moving = replace(memory, tenure=replace(tenure, move=move, named_at=now, reported=frozenset()))
    if move.is_released or best.pod.uid != named:
        if move.is_released and cause is Cause.STILL_MUTED:
            moving = replace(moving, missed={**memory.missed, seen.holder_pod.uid: now})
        change = _failover.released if move.is_released else _failover.with_successor
        return Decision(moving, change(_marked(seen), best.pod.uid), move, notice=(Notice.NAMED, cause))

    waiting = Decision(memory if tenure.move else moving, write=_if_changed(seen, _marked(seen)))
    is_delayed = now >= waiting.memory.tenure.named_at + DELAYED_SECONDS
    return _noticed(waiting, Notice.DELAYED, cause) if is_delayed else waiting


def _stay(seen: Observed, memory: Memory) -> Decision:
    """Leave the address where it is. A successor is withdrawn, so that an agent that returns late does not obey."""
    write = _if_changed(seen, _failover.without_successor(_marked(seen)))
    # A write in the middle of a prepare would fail that, and so delay the pod.
    may_write = seen.holder_link or _failover.successor(seen.reservation)
    return Decision(replace(memory, tenure=replace(memory.tenure, move=None)), write if may_write else None)


def _noticed(decision: Decision, notice: Notice, cause: Cause) -> Decision:
    """Add a notice, unless the holder's pod has got that already."""
    tenure = decision.memory.tenure
    if notice in tenure.reported:
        return decision
    memory = replace(decision.memory, tenure=replace(tenure, reported=tenure.reported | {notice}))
    return decision._replace(memory=memory, notice=(notice, cause))


def _state(seen: Observed, memory: Memory, now: float) -> HolderState:
    assert seen.holder is not None
    uid = seen.holder_pod.uid
    answers = None
    # Another standby's last report may be old, so it does not outweigh one of silence.
    if any(standby.holder_answers is False for standby in _candidates(seen, memory, now)):
        answers = False if now >= _silence_counts_from(memory.tenure) else None
    elif any(standby.holder_answers for standby in seen.standbys):
        answers = True
    return HolderState(
        seconds=seen.seconds,
        pod=seen.pods.get(uid),
        link=seen.holder_link,
        node=seen.nodes.get(seen.holder.node),
        answers=answers,
        returns=memory.returns.get(uid, 0),
    )


def _deadline(holder: HolderState, tenure: Tenure) -> float:
    """Return when the holder's failure has lasted long enough."""
    if holder.cause is None or tenure.failure is None:
        return math.inf
    if holder.cause is Cause.STILL_MUTED and tenure.muted_since is not None:
        return tenure.muted_since + holder.timeout
    return tenure.failure.since + holder.timeout


def _silence_counts_from(tenure: Tenure) -> float:
    return -math.inf if tenure.unconfirmed_until is None else tenure.unconfirmed_until + WITHDRAWAL_SECONDS


def _candidates(seen: Observed, memory: Memory, now: float) -> list[Standby]:
    """Return the standbys that may be named now."""
    paused = {uid for uid, since in memory.missed.items() if now < since + RETRY_SECONDS}
    paused.discard(_failover.successor(seen.reservation))
    return [standby for standby in seen.standbys if standby.pod.uid not in paused]


def choose(standbys: Iterable[Standby], holder: HolderState, named: str, missed: Container[str]) -> Standby | None:
    """Return the successor of a holder that has failed, or None if the address is best left there.

    ``named`` is the UID of the present successor, and ``missed`` has those that have failed to take over before.
    """

    def fits(standby: Standby) -> bool:
        uid = standby.pod.uid
        if holder.cause is Cause.SILENT:  # Only its report shows that a standby is not cut off too.
            return standby.holder_answers is False
        if holder.cause is Cause.STILL_MUTED and uid in missed and uid != named:
            return False  # If another machine answers, each standby would stay muted in turn.
        return standby.pod.is_ready or holder.is_lost

    def rank(standby: Standby) -> tuple[object, ...]:
        pod = standby.pod
        # The newest pod outlasts a rolling update, so the address moves only once.
        return pod.is_ready, pod.uid == named, pod.uid not in missed, pod.created, pod.uid

    return max(filter(fits, standbys), key=rank, default=None)


def choose_askers(standbys: Iterable[Standby], holder_node: str, present: Sequence[str]) -> tuple[str, ...]:
    """Return the UIDs of the standbys that ask the holder on the wire: ready ones first, each on another node.

    The ``present`` ones stay if they can, because silence counts only for a standby that has heard the holder.
    """

    def rank(standby: Standby) -> tuple[object, ...]:
        return standby.pod.is_ready, standby.pod.uid in present, standby.pod.created, standby.pod.uid

    best_by_node: dict[str, str] = {}
    for standby in sorted(standbys, key=rank, reverse=True):
        if standby.link.node != holder_node:
            best_by_node.setdefault(standby.link.node, standby.pod.uid)
    return tuple(sorted(list(best_by_node.values())[:ASKERS]))


def _marked(seen: Observed) -> Reservation:
    """Return the reservation with the present ``seconds`` and ``askers`` in its mark, and with the same successor."""
    assert seen.holder is not None
    mark = _failover.read(seen.reservation) or _failover.Failover()
    askers = choose_askers(seen.standbys, seen.holder.node, mark.askers) if seen.seconds else ()
    return _failover.recorded(seen.reservation, replace(mark, seconds=seen.seconds, askers=askers))


def _freed(seen: Observed) -> Reservation | None:
    """Return a free reservation without a mark that serves neither a failover nor a successor, if it has one."""
    successor = _failover.successor(seen.reservation)
    if seen.seconds or any(link.pod_uid == successor for link in seen.waiting):
        return None
    return _if_changed(seen, _failover.recorded(seen.reservation, None))


def _if_changed(seen: Observed, wanted: Reservation) -> Reservation | None:
    return None if _failover.read(wanted) == _failover.read(seen.reservation) else wanted
