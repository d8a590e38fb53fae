"""Tracks the watches of a process that do not work, so that a node can report that it may be missing changes."""

from dataclasses import dataclass
from typing import Final

from dragoman.aio.clock import Clock
from dragoman_kit.reports import ReportedProblem
from dragoman_kit.wording import some

REPORT_AFTER: Final = 120.0
"""Seconds. A restart of the API server takes less, and must not make every node write an event."""


@dataclass(slots=True)
class _Failure:
    collection: str
    since: float
    error: str


class WatchFailures:
    """The failing watches, each with its latest error. The argument ``watch`` is any object that identifies one."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._failures: dict[object, _Failure] = {}

    def add(self, watch: object, collection: str, error: str, *, seconds_ago: float = 0.0) -> None:
        """Record an error of a watch. The first error of a series fixes the time at which the watch last worked."""
        first = _Failure(collection, self._clock.monotonic() - seconds_ago, error)
        self._failures.setdefault(watch, first).error = error

    def discard(self, watch: object) -> None:
        """Note that the watch works, or is no longer needed."""
        self._failures.pop(watch, None)

    def problem(self) -> ReportedProblem | None:
        """Return one problem for all watches that have failed for at least ``REPORT_AFTER``."""
        now = self._clock.monotonic()
        lasting = [failure for failure in self._failures.values() if now - failure.since >= REPORT_AFTER]
        if not lasting:
            return None
        collections = some(sorted({failure.collection for failure in lasting}))
        return ReportedProblem(
            reason="WatchFailing",
            message=f"changes to {collections} may not have reached the agent for over {REPORT_AFTER:g} s: "
            f"{lasting[0].error}",
            advice="check the API servers and any load balancer or proxy in front of them",
        )
