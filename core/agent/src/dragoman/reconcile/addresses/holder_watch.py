"""Decides whether the holder of one standby's addresses answers on the wire. It has no I/O and no clock.

The standby asks by unicast, and the holder's kernel answers. Silence may also mean that the standby is cut off. So
after each unanswered question the same link asks a *witness*, the network's gateway. With a timeout of 1 s::

    time    holder     witness    report
    0.0     answers               it answers
    0.3     silent     answers
    0.7     silent     answers
    1.0     silent     answers
    1.3     silent     answers    it is silent
    2.3     silent     silent     none
"""

import math
from collections.abc import Collection, Hashable
from dataclasses import dataclass
from typing import Final, NamedTuple

from dragoman_hookspecs import AddressHolder
from dragoman_kit.pod._asking import Answer

HOLDER_SECONDS: Final = 0.1
"""How long a question waits for the holder. A later answer still ends the silence."""
LEAST_QUESTIONS: Final = 3
"""How many unanswered questions a silence needs, however long it is."""
_LONGEST_GAP: Final = 1.5
"""The most seconds between two questions that count. The rest was spent waiting, for the ARP budget or for a CPU."""


class Question(NamedTuple):
    """Asks who has an address."""

    address: str
    mac: str | None
    """None for a broadcast, which only finds the MAC, since a switch may answer that from its cache."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Standby:
    """A muted link that is to ask its holder. Addresses have no prefix length."""

    holder: AddressHolder
    address: str
    gateways: tuple[str, ...]
    """The possible witnesses, best first."""
    learns_mac: bool
    """Whether its kind of link keeps another MAC than ``holder.mac``, as ipvlan does."""
    parent: str
    wire: Hashable
    """Equal for links that reach another node by the same path."""


@dataclass(slots=True)
class _Silence:
    """A run of unanswered questions."""

    questions: int = 0
    seconds: float = 0.0
    last_at: float = 0.0

    def add(self, now: float) -> None:
        self.seconds += min(now - self.last_at, _LONGEST_GAP) if self.questions else HOLDER_SECONDS
        self.questions += 1
        self.last_at = now

    def has_lasted(self, seconds: float) -> bool:
        return self.questions >= LEAST_QUESTIONS and self.seconds >= seconds


class HolderWatch:
    """What one standby knows about one holder, since that has taken the addresses."""

    def __init__(self, standby: Standby) -> None:
        self.standby = standby
        self.report: bool | None = None
        """Whether the holder answers, or None if that is unknown."""
        self.has_answered = False
        self.asked_at = -math.inf
        self.is_in_doubt = False
        """Whether another holder on its node has fallen silent since it was last asked."""

        self._mac = None if standby.learns_mac else standby.holder.mac.lower()
        self._broadcasts_next = standby.learns_mac
        self._expects_answer = False
        """Whether the last question was a unicast, whose answer may still come."""
        self._unanswered, self._witnessed = _Silence(), _Silence()
        self._unwitnessed_at: float | None = None
        """When the question of this round remained unanswered."""
        self._gateway_tries = 0
        self._gateway_mac: str | None = None

    @property
    def misses(self) -> int:
        """How many questions in a row had no answer."""
        return self._unanswered.questions

    @property
    def is_undecided(self) -> bool:
        """Whether the holder is silent, and further questions may change the report."""
        return self.misses > 0 and (self.report is True or (self.report is None and self._witnessed.questions > 0))

    def question(self) -> Question:
        """Return the next question for the holder."""
        return Question(self.standby.address, None if self._broadcasts_next else self._mac)

    def asked(self, now: float, answers: Collection[Answer]) -> None:
        """Note that ``question`` was sent, and what has arrived by ``now``."""
        was_broadcast = self._broadcasts_next
        macs = {answer.mac for answer in answers if answer.address == self.standby.address}
        self._expects_answer, self.is_in_doubt = not was_broadcast, False
        # A learnt MAC may be that of the previous holder, so every other question of a silence looks for another.
        self._broadcasts_next = self.standby.learns_mac and not (was_broadcast and (macs or self._mac))

        if was_broadcast and macs:
            if others := macs - {self._mac}:
                self._mac, self.has_answered, self.report = min(others), False, None
                self._witnessed = _Silence()
        elif self._mac in macs:
            self._answered()
        else:
            self._unanswered.add(now)
            self._unwitnessed_at = now

    def heard(self, answers: Collection[Answer]) -> None:
        """Note answers that have arrived without a new question."""
        if self._expects_answer and any(answer == (self.standby.address, self._mac) for answer in answers):
            self._answered()

    def failed(self, now: float) -> None:
        """Note that the standby's own link could not send."""
        self.is_in_doubt = False
        self._unanswered.add(now)
        self._lacks_witness()

    def witness_question(self) -> Question | None:
        """Return the question for the witness that follows ``asked``, if any."""
        gateways = self.standby.gateways
        # Its MAC is looked up in advance, so that the first unanswered question can count.
        is_unknown = self._gateway_mac is None and self._gateway_tries < len(gateways)
        if gateways and self.has_answered and (is_unknown or self._unwitnessed_at is not None):
            return Question(gateways[self._gateway_tries % len(gateways)], self._gateway_mac)
        return None

    def witness_asked(self, question: Question, answers: Collection[Answer]) -> None:
        """Note that a ``witness_question`` was sent, and what machines other than this node have answered."""
        macs = sorted(answer.mac for answer in answers if answer.address == question.address)
        if question.mac and macs:
            if self._unwitnessed_at is not None:
                self._witnessed.add(self._unwitnessed_at)
                if self._witnessed.has_lasted(self.standby.holder.failover_seconds):
                    self.report = False
            return

        self._gateway_mac = next(iter(macs), None)
        if not (question.mac or macs):
            self._gateway_tries += 1
        self._lacks_witness()

    def end_round(self) -> None:
        """Forget an unanswered question for which the witness was not asked."""
        self._unwitnessed_at = None
        # While the witness answers, the report goes straight from one answer to the other, which saves a write.
        is_unexplained = self._unanswered.has_lasted(self.standby.holder.failover_seconds)
        if self.report and is_unexplained and not self._witnessed.questions:
            self.report = None

    def _answered(self) -> None:
        self.report = self.has_answered = True
        self._unanswered, self._witnessed = _Silence(), _Silence()
        self._unwitnessed_at, self._broadcasts_next = None, False

    def _lacks_witness(self) -> None:
        self._witnessed = _Silence()
        if self.report is False:
            self.report = None
