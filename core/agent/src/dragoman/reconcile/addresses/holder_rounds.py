"""Decides which of a node's standbys ask their holders in each round, and which holders announce. No I/O, no clock.

    who                                                     how often
    a standby whose holder has not answered yet             each round, and after two seconds every 2 s
    one standby for each holder's node and wire             each round, or as the holders' shares allow
    the others of that node and wire                        once, when one of them gets no answer
    a standby whose holder is silent                        each round, and every second once its report is settled
    a holder that took over                                 every 3 s

Each parent has room for only so many ARP packets. Whatever is most overdue goes first, and the rest waits.
"""

import math
from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from dragoman.reconcile.addresses.holder_watch import HolderWatch, Question, Standby
from dragoman_kit.claims import HolderReport
from dragoman_kit.pod._asking import Answer

ROUND_SECONDS: Final = 1 / 3
ANNOUNCE_SECONDS: Final = 3.0
PORT_QUESTIONS: Final = 12
"""How many questions a holder's port gets in a second from all nodes, while it answers."""
_QUICK_TRIES: Final = 6
_UNHEARD_SECONDS: Final = 2.0
_SETTLED_SECONDS: Final = 1.0
_RESERVE: Final = 4
"""How many packets the work that can wait leaves to the rest, but for one turn in a second."""
_EARLY: Final = 0.01
"""By how many seconds a round may be early for what is due."""


class Announcer(NamedTuple):
    """A holder that repeats its announcement."""

    parent: str
    arp_packets: int


@dataclass(frozen=True, slots=True)
class Plan[K]:
    """The packets of one round, by link."""

    questions: dict[K, Question] = field(default_factory=dict)
    announcements: list[K] = field(default_factory=list)


@dataclass(frozen=True, slots=True, kw_only=True)
class Replies[K]:
    """The result of sending questions. One that the budget has refused is neither ``sent`` nor ``failed``."""

    sent: Collection[K] = ()
    failed: Collection[K] = ()
    answers: Mapping[K, Collection[Answer]] = field(default_factory=dict)
    """What has arrived since the previous replies, also on links that have not asked this time."""


class _Turn[K](NamedTuple):
    can_wait: bool
    due: float
    key: K
    parent: str
    arp_packets: int


class Rounds[K: Hashable]:
    """The watches and announcers of one node. A round calls ``plan``, ``holders_asked`` and ``witnesses_asked``."""

    def __init__(self) -> None:
        self._watches: dict[K, HolderWatch] = {}
        self._announcers: Mapping[K, Announcer] = {}
        self._announced_at: dict[K, float] = {}
        self._waiting_served_at: dict[str, float] = {}
        """By parent: when work that can wait last had a turn."""

    def update(self, now: float, standbys: Mapping[K, Standby], announcers: Mapping[K, Announcer]) -> None:
        """Set the links. A standby starts again when its holder has a new nonce."""
        watches = {}
        for key, standby in standbys.items():
            watch = self._watches.get(key)
            if watch is None or _subject(watch.standby) != _subject(standby):
                watch = HolderWatch(standby)
            watch.standby = standby
            watches[key] = watch
        self._watches = watches

        self._announcers = announcers
        self._announced_at = {key: self._announced_at.get(key, now) for key in announcers}
        parents = {link.parent for link in standbys.values()} | {link.parent for link in announcers.values()}
        self._waiting_served_at = {parent: self._waiting_served_at.get(parent, -math.inf) for parent in parents}

    def reports(self) -> dict[K, HolderReport]:
        """Return the report of each standby that has one."""
        return {
            key: HolderReport(nonce=watch.standby.holder.nonce, answers=watch.report)
            for key, watch in self._watches.items()
            if watch.report is not None
        }

    def plan(self, now: float, room: Callable[[str], int]) -> Plan[K]:
        """Return what to send now. ``room`` returns how many ARP packets a parent may send."""
        by_parent: dict[str, list[_Turn[K]]] = defaultdict(list)
        for turn in sorted(self._turns(), key=lambda turn: (turn.can_wait, turn.due)):
            if turn.due <= now + _EARLY:
                by_parent[turn.parent].append(turn)

        plan: Plan[K] = Plan()
        for parent, turns in by_parent.items():
            packets = room(parent) if any(turn.arp_packets for turn in turns) else 0
            for turn in self._fitting(now, parent, turns, packets):
                if watch := self._watches.get(turn.key):
                    watch.asked_at = now
                    plan.questions[turn.key] = watch.question()
                else:
                    self._announced_at[turn.key] = now
                    plan.announcements.append(turn.key)
        return plan

    def holders_asked(self, now: float, replies: Replies[K]) -> dict[K, Question]:
        """Note the result of the plan's questions, and return the questions for the witnesses."""
        fallen_silent, for_witnesses = set(), {}
        for key, watch in self._watches.items():
            was_trusted = _is_answering(watch) and not watch.is_in_doubt
            if key in replies.sent:
                watch.asked(now, replies.answers.get(key, ()))
                if question := watch.witness_question():
                    for_witnesses[key] = question
            elif key in replies.failed:
                watch.failed(now)
            else:
                watch.heard(replies.answers.get(key, ()))
            if was_trusted and not _is_answering(watch):
                fallen_silent.add(_path(watch))

        for watch in self._watches.values():
            if _path(watch) in fallen_silent and _is_answering(watch):
                watch.is_in_doubt = True
        return for_witnesses

    def witnesses_asked(self, questions: Mapping[K, Question], replies: Replies[K]) -> None:
        """End the round. The replies must lack the witnesses' answers that come from this node."""
        for key, watch in self._watches.items():
            answers = replies.answers.get(key, ())
            watch.heard(answers)
            if key in replies.sent or key in replies.failed:
                watch.witness_asked(questions[key], answers)
            watch.end_round()

    def _turns(self) -> Iterator[_Turn[K]]:
        shares: dict[Hashable, float] = defaultdict(float)
        delegates: dict[Hashable, K] = {}
        for key, watch in self._watches.items():
            shares[_path(watch)] += watch.standby.holder.share
            if _is_answering(watch):
                delegates.setdefault(_path(watch), key)

        for key, watch in self._watches.items():
            packets = _arp_packets(watch)
            if not watch.has_answered:
                can_wait = watch.misses >= _QUICK_TRIES
                pause = _UNHEARD_SECONDS if can_wait else ROUND_SECONDS
            elif watch.misses or watch.is_in_doubt:
                can_wait = not (watch.is_undecided or watch.is_in_doubt)
                pause = _SETTLED_SECONDS if can_wait else ROUND_SECONDS
            elif delegates[_path(watch)] == key:
                can_wait, pause = False, max(ROUND_SECONDS, 1 / (PORT_QUESTIONS * shares[_path(watch)]))
            else:
                continue
            yield _Turn(can_wait, watch.asked_at + pause, key, watch.standby.parent, packets)

        for key, announcer in self._announcers.items():
            due = self._announced_at[key] + ANNOUNCE_SECONDS
            yield _Turn(can_wait=True, due=due, key=key, parent=announcer.parent, arp_packets=announcer.arp_packets)

    def _fitting(self, now: float, parent: str, turns: list[_Turn[K]], room: int) -> Iterator[_Turn[K]]:
        """Yield those of a parent's due turns for which it has room."""
        yield from (turn for turn in turns if not turn.arp_packets)
        turns = [turn for turn in turns if turn.arp_packets]

        is_starved = now - self._waiting_served_at[parent] >= 1
        favoured = next((turn for turn in turns if turn.can_wait and is_starved), None)
        for turn in sorted(turns, key=lambda turn: turn is not favoured):
            reserve = _RESERVE if turn.can_wait and turn is not favoured else 0
            if turn.arp_packets + reserve > room:
                return
            room -= turn.arp_packets
            if turn.can_wait:
                self._waiting_served_at[parent] = now
            yield turn


def _subject(standby: Standby) -> Hashable:
    """Return what must stay the same for earlier answers to count."""
    return standby.holder.nonce, standby.holder.mac, standby.address, standby.gateways, standby.learns_mac


def _path(watch: HolderWatch) -> Hashable:
    return watch.standby.holder.node, watch.standby.wire


def _is_answering(watch: HolderWatch) -> bool:
    return watch.has_answered and not watch.misses


def _arp_packets(watch: HolderWatch) -> int:
    """Return the ARP packets of a watch's turn, with the question for the witness if that is likely to follow."""
    asked = [watch.standby.address]
    if watch.is_in_doubt or not _is_answering(watch):
        asked += watch.standby.gateways[:1]
    return sum(":" not in address for address in asked)
