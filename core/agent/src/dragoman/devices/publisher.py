"""Keeps the node's ResourceSlices in the API server equal to what the node advertises.

Changes only request a publication. One background task waits briefly for further changes, computes the node's DRA
pool, and writes it if it differs from the last one. A failed write is retried with backoff.
"""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, replace
from typing import Protocol

from loguru import logger

from dragoman.aio.backoff import Backoff, jittered
from dragoman.aio.clock import Clock
from dragoman.aio.wakeup import LogOnce, Wakeup
from dragoman.devices.publication import Publication
from dragoman.model.errors import Refused, Unavailable
from dragoman.model.slices.limits import SliceWarning
from dragoman.model.slices.slice import PoolSpec

_DEBOUNCE_SECONDS, _MAX_DEBOUNCE_SECONDS = 0.1, 1.0
"""The shortest and the longest pause between two publications, in which further changes are collected."""
_INCOMPLETE_SECONDS = 10.0
"""The pause after which an incomplete publication is repeated, even if nothing has changed."""
_CPU_SHARE = 0.03
"""The share of the time that computing publications may take during a burst.

Every claim requests a publication, and computing one takes longer on a node with many devices. So the pause between two
publications grows with the time that the last one took.
"""


class SliceSink(Protocol):
    """Makes the API server's slices of this node and driver equal to what is wanted."""

    async def publish(self, pool: PoolSpec) -> Sequence[SliceWarning]:
        """Write what differs, and keep it so until the next call.

        Returns warnings about the fields that the server dropped. Raises ``Unavailable``, or ``Refused`` if the server
        has found a slice invalid. The other slices are then published, and that one is not tried again until the pool
        changes.
        """


@dataclass(frozen=True, slots=True, kw_only=True)
class PublishState:
    """The state of publishing, for readiness and the command line."""

    published_at: float | None = None
    """When the server last accepted everything, in seconds since the epoch. None before the first time."""
    devices: int = 0
    slices: int = 0
    warnings: tuple[str, ...] = ()
    """The warnings that apply now."""
    error: str = ""
    """Why the newest pool is not (wholly) published, or ""."""
    waits_for_kubelet: bool = False
    """Nothing is published yet, because the driver's registration is overdue."""


class Publisher:
    """Publishes the latest pool, never a queue of them, and only what differs from the last one.

    ``source`` computes the pool. ``first`` waits for the managers' first scans. Nothing is published before that,
    because publishing half an inventory would withdraw the other devices. The slices stay when the publisher stops.
    """

    def __init__(
        self,
        *,
        source: Callable[[], Awaitable[Publication]],
        sink: SliceSink,
        first: Callable[[], Awaitable[None]],
        clock: Clock,
    ) -> None:
        self._source = source
        self._sink = sink
        self._first = first
        self._clock = clock
        self._changed = Wakeup()
        self._retry_now = Wakeup()
        self._published: PoolSpec | None = None
        self._dropped: tuple[SliceWarning, ...] = ()
        """Warnings about the fields that the server dropped at the last write."""
        self._cost = 0.0
        """Seconds that the last computation of the pool took."""
        self._is_complete = True
        self._warn = LogOnce(logger.warning)
        self.warnings: tuple[SliceWarning, ...] = ()
        self.state = PublishState()

    def schedule(self) -> None:
        """Request a publication because the inventory, the ledger, the settings or the health changed."""
        self._changed.set()

    def republish(self) -> None:
        """Publish at once even if nothing changed here: the server is back, or its slices were changed."""
        self._published = None
        self._changed.set()
        self._retry_now.set()

    def fail(self, error: str) -> None:
        """Note and log why the newest pool is not published."""
        if error != self.state.error:
            logger.error("publishing failed: {}", error)
        self.state = replace(self.state, error=error)

    def clear_error(self) -> None:
        """Note that the cause given to ``fail`` is gone."""
        self.state = replace(self.state, error="")

    def note_wait_for_kubelet(self, *, is_waiting: bool) -> None:
        """Note whether publishing has not begun because the kubelet is late in registering the driver."""
        self.state = replace(self.state, waits_for_kubelet=is_waiting)

    async def run(self) -> None:
        """Publish at first and after each change, until cancelled."""
        self._published = None  # between two runs another agent may have published
        await self._first()
        while True:
            backoff = Backoff()
            self._retry_now.clear()
            while not await self._publish():
                await self._retry_now.wait(self._clock, jittered(backoff.next()))

            # Wait for the next change, and then a little longer for more.
            earliest = self._clock.monotonic() + min(self._cost / _CPU_SHARE, _MAX_DEBOUNCE_SECONDS)
            await self._changed.wait(self._clock, None if self._is_complete else _INCOMPLETE_SECONDS)
            await self._clock.sleep(max(_DEBOUNCE_SECONDS, earliest - self._clock.monotonic()))
            self._changed.clear()

    async def _publish(self) -> bool:
        """Publish the current pool. Return False if a retry may help."""
        started = self._clock.monotonic()
        wanted = await self._source()
        self._is_complete = wanted.is_complete
        self._cost = self._clock.monotonic() - started

        try:
            if wanted.pool != self._published:
                await self._write(wanted.pool)
        except Unavailable as error:
            self.fail(str(error))
            return False
        except Refused as error:
            self.fail(f"the API server refused a slice, which is tried again after a change: {error}")
        finally:
            self.warnings = (*wanted.warnings, *self._dropped)
            self.state = replace(self.state, warnings=tuple(map(str, self.warnings)))
            self._warn.update(self.state.warnings)
        self._published = wanted.pool
        return True

    async def _write(self, pool: PoolSpec) -> None:
        self._published = None  # if the write fails, the server may hold anything between the last pool and this one
        self._dropped = tuple(await self._sink.publish(pool))
        devices = sum(len(spec.devices) for spec in pool.slices)
        self.state = PublishState(published_at=self._clock.now(), devices=devices, slices=len(pool.slices))
        logger.info("pool {} is published: {} devices", pool.name, devices)
