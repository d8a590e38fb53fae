"""Writes the devices' status to their ResourceClaims in the background, so that no pod waits for the API server.

The latest status of a claim wins, and failed writes are retried.
"""

from collections.abc import Awaitable, Callable, Mapping
from typing import NamedTuple

from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.aio.work_queue import WorkQueue
from dragoman.model.claims.claim import ClaimRef
from dragoman.model.claims.status import ClaimStatus
from dragoman.model.errors import Failure, NotKept, Unavailable
from dragoman.reconcile.shared.ports import ClaimStatusSink

WRITE_DELAY = 0.2
"""Seconds before a write, so that changes in quick succession need one request."""
UNATTACHED_DELAY = 5.0
"""Seconds before "not attached" is written. Usually the claim is attached or unprepared first, which saves a write."""
WORKERS = 6

type Build = Callable[[], Awaitable[ClaimStatus | None]]
"""Builds a claim's status at the time of the write, or returns None if there is nothing to write."""


class Write(NamedTuple):
    """A successful write of a claim's status."""

    claim: ClaimRef
    revision: int
    """The claim's resourceVersion after the write."""
    time: float
    """When it happened, on the monotonic clock."""
    build: Build
    has_other_drivers: bool


class _Report:
    """One call of ``report``. It is compared by identity, to notice that a claim was reported again during a write."""

    def __init__(self, build: Build) -> None:
        self.build = build


class StatusQueue:
    """The status writes that are due, at most one for each claim.

    An API server without the feature drops device status. Such a status is kept, and written again after an upgrade.
    """

    def __init__(self, sink: ClaimStatusSink, clock: Clock) -> None:
        self.written: dict[str, Write] = {}
        """The last write of each claim that has devices."""
        self._sink = sink
        self._clock = clock
        self._queue = WorkQueue(self._write, clock, workers=WORKERS)
        self._pending: dict[str, _Report] = {}
        """The writes that are due, by claim UID."""
        self._dropped: dict[str, Build] = {}
        """The statuses that the API server did not keep."""
        self._errors: dict[str, str] = {}
        self._server_generation = 0
        """Counts the calls of ``retry_now``, to notice one that came during a write."""

    @property
    def pending(self) -> int:
        """The number of claims that wait for a write."""
        return len(self._pending)

    @property
    def errors(self) -> Mapping[str, str]:
        """Why a status is out of date, by claim UID. One failed attempt does not count if it is retried."""
        return self._errors

    def report(self, claim_uid: str, build: Build, *, after: float = WRITE_DELAY) -> None:
        """Call ``build`` in ``after`` seconds, and write the status if it returns one."""
        self._dropped.pop(claim_uid, None)
        self._pending[claim_uid] = _Report(build)
        self._queue.add(claim_uid, after)

    def repeat(self, claim_uid: str) -> None:
        """Write a claim's status again, unless a write is due anyway."""
        if claim_uid in self.written and claim_uid not in self._pending:
            self.report(claim_uid, self.written[claim_uid].build)

    def forget(self, claim_uid: str) -> None:
        """Write nothing more for a claim."""
        self._queue.discard(claim_uid)
        for by_claim in (self._pending, self._dropped, self._errors, self.written):
            by_claim.pop(claim_uid, None)

    def retry_now(self) -> None:
        """Retry everything, because the API server is back or was upgraded."""
        self._server_generation += 1
        for uid, build in tuple(self._dropped.items()):
            self.report(uid, build, after=0.0)
        self._queue.retry_now()

    async def run(self) -> None:
        """Write what is due, until cancelled."""
        await self._queue.run()

    async def _write(self, uid: str) -> bool:
        """Write one claim's status. Return False if the work queue is to retry it."""
        if (report := self._pending.get(uid)) is None:
            return True

        try:
            await self._send(uid, report)
        except Unavailable as error:
            logger.bind(claim=uid).warning("the status of a claim is written later: {}", error)
            if self._queue.failures(uid):
                self._errors[uid] = str(error)
            return False
        except Exception as error:  # noqa: BLE001 - a retry would fail the same way
            bound = logger.bind(claim=uid).opt(exception=error if Failure(error).is_bug else None)
            bound.error("the status of a claim cannot be written: {}", error)
            if uid in self._pending:  # Otherwise the claim was forgotten during the write.
                self._errors[uid] = Failure(error).reason
        else:
            self._errors.pop(uid, None)

        if self._pending.get(uid) is report:
            del self._pending[uid]
        return True

    async def _send(self, uid: str, report: _Report) -> None:
        """Build and write a status. ``report`` is the entry of ``_pending`` that this write is for."""
        generation = self._server_generation
        build = report.build
        try:
            if (status := await build()) is not None:
                answer = await self._sink.write(status)
                self.written.pop(uid, None)
                is_forgotten = uid not in self._pending
                if answer and status.devices and not is_forgotten:
                    now = self._clock.monotonic()
                    self.written[uid] = Write(status.claim, answer.revision, now, build, answer.has_other_drivers)
        except NotKept:
            # Keep the status for a later server, unless a newer one is due. If the server has changed during this
            # write, try again at once.
            if self._pending.get(uid) is report:
                self._dropped[uid] = build
                if generation != self._server_generation:
                    self.report(uid, build, after=0.0)
