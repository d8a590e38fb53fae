"""Writes claim status off the hot path. The latest status of a claim wins, and failed writes are retried."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from loguru import logger

from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock
from dragoman.aio.wakeup import Wakeup
from dragoman.model.errors import Failure, NotKept, Unavailable
from dragoman.model.status import ClaimStatus
from dragoman.reconcile.ports import ClaimStatusSink

WRITE_DELAY = 0.2
"""Seconds before a write, so that a pod which starts at once needs one request for "prepared" and "attached"."""
DETACH_DELAY = 5.0
"""Seconds before "detached" is written. Usually the claim is unprepared first and needs no write."""

Build = Callable[[], Awaitable[ClaimStatus | None]]


class StatusQueue:
    """One slot per claim. A status that the API server drops is kept for a later server version."""

    def __init__(self, sink: ClaimStatusSink, clock: Clock) -> None:
        self._sink = sink
        self._clock = clock
        self._due: dict[str, tuple[float, Build]] = {}
        self._dropped: dict[str, Build] = {}
        self._changed = Wakeup()
        self._retry = Wakeup()
        self._server_generation = 0
        self._backoff = Backoff(1.0, 60.0)

    @property
    def pending(self) -> int:
        """The number of claims that wait for a write."""
        return len(self._due)

    def report(self, claim_uid: str, build: Build, *, after: float = WRITE_DELAY) -> None:
        """Write what ``build`` returns in ``after`` seconds, unless that is None."""
        self._dropped.pop(claim_uid, None)
        self._due[claim_uid] = (self._clock.monotonic() + after, build)
        self._changed.set()

    def forget(self, claim_uid: str) -> None:
        """Write nothing more for a claim."""
        self._due.pop(claim_uid, None)
        self._dropped.pop(claim_uid, None)

    def retry_now(self) -> None:
        """Retry everything, because the API server is back or was upgraded."""
        self._backoff.reset()
        self._server_generation += 1
        for uid, build in tuple(self._dropped.items()):
            self.report(uid, build, after=0.0)
        self._retry.set()

    async def run(self) -> None:
        """Write what is due, until cancelled."""
        while True:
            now = self._clock.monotonic()
            uid = next((uid for uid, (due, _) in self._due.items() if due <= now), None)
            if uid is None:
                await self._changed.wait(self._clock, min((due - now for due, _ in self._due.values()), default=None))
            elif await self._write(uid):
                self._backoff.reset()
            else:
                await self._retry.wait(self._clock, self._backoff.next())

    async def _write(self, uid: str) -> bool:
        slot, generation = self._due[uid], self._server_generation
        try:
            if (status := await slot[1]()) is not None:
                await self._sink.write(status)
        except Unavailable as error:
            logger.bind(claim=uid).warning("the status of a claim is written later: {}", error)
            if self._due.get(uid) is slot:
                self._due[uid] = self._due.pop(uid)  # to the back: the cause may concern this claim only
            return False
        except NotKept:
            if generation != self._server_generation:
                return True
            if self._due.get(uid) is slot:
                self._dropped[uid] = slot[1]
        except Exception as error:  # noqa: BLE001 - a retry would fail the same way and block the queue
            bound = logger.bind(claim=uid).opt(exception=error if Failure(error).is_bug else None)
            bound.error("the status of a claim cannot be written: {}", error)
        if self._due.get(uid) is slot:
            del self._due[uid]
        return True
