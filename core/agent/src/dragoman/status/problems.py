"""Turns problems into Kubernetes events and status conditions, without flooding the API server.

A problem's *reason* is a short name for its kind, such as ``EmptyPool``. Many problems can have the same reason.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Sequence
from typing import Final, NamedTuple

import msgspec

from dragoman.aio.clock import Clock
from dragoman.model.claims.status import Event, Subject
from dragoman.model.problems import BlockingProblem
from dragoman.status.api_objects import Condition, condition
from dragoman_kit.redaction import redact_text
from dragoman_kit.reports import ReportedProblem

_MAX_MESSAGE: Final = 2048
_MAX_ADVICE: Final = 512
_EVENTS_AT_ONCE: Final = 5
_EVENT_INTERVAL: Final = 10.0
"""Seconds between new events of one reason, since a message may change with every retry."""


class _Announced(NamedTuple):
    """When events were last emitted for a reason, and the problems that it had then."""

    at: float
    problems: frozenset[ReportedProblem]


def node_subject(node: str) -> Subject:
    """Return the subject of events about a Node."""
    # The kubelet also uses the name as the UID of node events, and `kubectl describe node` looks for that.
    return Subject(kind="Node", namespace="", name=node, uid=node)


def problem_event(subject: Subject, reason: str, message: str, *, warning: bool = True) -> Event:
    """Return an event without secrets."""
    # A plugin's error may quote a secret, and more people can read the API than the node.
    return Event(subject=subject, reason=reason, message=redact_text(message), warning=warning)


class ProblemEvents:
    """Emits events about one object for its problems."""

    def __init__(self, subject: Subject, emit: Callable[[Event], None], clock: Clock) -> None:
        self._subject = subject
        self._emit = emit
        self._clock = clock
        self._seen: set[str] = set()
        """The reasons in the previous call of ``announce``."""
        self._announced: dict[str, _Announced] = {}

    def announce(self, problems: Sequence[ReportedProblem], held_back: Sequence[ReportedProblem] = ()) -> None:
        """Emit an event for each problem that lasts, and for each announced reason that has cleared.

        The problems in ``held_back`` get no event, but their reasons do not count as cleared.
        """
        for reason in self._announced.keys() - {problem.reason for problem in (*problems, *held_back)}:
            del self._announced[reason]
            self._emit(problem_event(self._subject, "ProblemResolved", f"{reason} has cleared", warning=False))

        # An event cannot be taken back, so its reason must have been seen twice in a row. The problem of a claim gets
        # no event here, because those go to the claim's pods.
        self.warn(problem for problem in problems if problem.reason in self._seen and not problem.claim_uid)
        self._seen = {problem.reason for problem in problems}

    def warn(self, problems: Iterable[ReportedProblem]) -> None:
        """Emit events at once, but only a few for each reason."""
        by_reason: dict[str, list[ReportedProblem]] = defaultdict(list)
        for problem in problems:
            by_reason[problem.reason].append(problem)

        now = self._clock.monotonic()
        for reason, current in by_reason.items():
            last = self._announced.get(reason)
            new = [problem for problem in current if last is None or problem not in last.problems]
            is_too_soon = last is not None and now - last.at < _EVENT_INTERVAL
            if new and not is_too_soon:
                self._announced[reason] = _Announced(now, frozenset(current))
                for problem in new[:_EVENTS_AT_ONCE]:
                    self._emit(problem_event(self._subject, reason, str(problem)))


class Persistence:
    """Holds back what is normal for a moment: an unready agent, a claim that is being retried, and an empty pool."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._since: dict[tuple[str, str], float] = {}

    def filter(self, problems: Sequence[ReportedProblem], seconds: float) -> list[ReportedProblem]:
        """Given all problems, leave out those of these kinds that have lasted for less than ``seconds``."""
        now = self._clock.monotonic()
        keys = [key for problem in problems if (key := _transient_key(problem))]
        self._since = {key: self._since.get(key, now) for key in keys}
        young = {key for key, since in self._since.items() if now - since < seconds}
        return [problem for problem in problems if _transient_key(problem) not in young]


def _transient_key(problem: ReportedProblem) -> tuple[str, str] | None:
    """Return what identifies a problem over time, if it is of a kind that is normal for a moment; else None."""
    if problem.reason == "EmptyPool":
        # A new pool is empty until its manager has been scanned. The cause may change while it lasts.
        return problem.reason, problem.facts.pool if problem.facts else ""
    if isinstance(problem, BlockingProblem) or problem.claim_uid:
        return problem.reason, problem.claim_uid
    return None


def summary(problems: Sequence[ReportedProblem], limit: int) -> tuple[ReportedProblem, ...]:
    """Cut problems down for an object's status, in their order. Many of one reason do not crowd out another reason.

    The last message counts those that are left out.
    """
    # The first problem of each reason ranks before any second one.
    seen: Counter[str] = Counter()
    ranks = []
    for index, problem in enumerate(problems):
        ranks.append((seen[problem.reason], index))
        seen[problem.reason] += 1
    kept_indices = sorted(index for _, index in sorted(ranks)[:limit])
    kept = (problems[index] for index in kept_indices)

    # Not ``replace``: a ``BlockingProblem`` would never equal the stored problem, and be written again and again.
    shown = [
        ReportedProblem(
            reason=problem.reason,
            message=redact_text(problem.message)[:_MAX_MESSAGE],
            advice=problem.advice[:_MAX_ADVICE],
            facts=problem.facts,
        )
        for problem in kept
    ]
    if len(problems) > limit:
        rest = f" (only {limit} of {len(problems)} problems are listed)"
        shown[-1] = msgspec.structs.replace(shown[-1], message=shown[-1].message[: _MAX_MESSAGE - len(rest)] + rest)
    return tuple(shown)


def health(
    problems: Sequence[ReportedProblem], *, old: Sequence[Condition], now: str, generation: int = 0
) -> Condition:
    """Return the condition ``Healthy``, which names the first problem."""
    reason, message = (problems[0].reason, problems[0].message) if problems else ("", "")
    return new_condition("Healthy", reason, message, old=old, now=now, generation=generation)


def new_condition(
    type_: str, reason: str, message: str, *, old: Sequence[Condition], now: str, generation: int
) -> Condition:
    """Return a condition that is true unless there is a ``message``."""
    status = "False" if message else "True"
    before = condition(old, type_)
    return Condition(
        type=type_,
        status=status,
        reason=reason if message else type_,
        message=message[:_MAX_MESSAGE],
        observed_generation=generation,
        last_transition_time=before.last_transition_time if before.status == status else now,
    )
