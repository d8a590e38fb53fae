"""Publishes this node's ResourceSlices, and repairs them when another client changes or deletes them.

``publish`` sets the desired slices (``content``) and writes what differs (``sync``). A watch keeps the ``cache`` of the
stored slices current, and each change by another client schedules a repair.

Here the *pool* is the node's DRA pool: all devices that the driver publishes for the node.
"""

import asyncio
import random
from collections.abc import Callable, Sequence

from loguru import logger

from dragoman.aio.backoff import Backoff, jittered
from dragoman.aio.clock import Clock
from dragoman.aio.retries import caller_retries
from dragoman.aio.timer import Timer
from dragoman.devices.slices.cache import SliceCache, SliceObject
from dragoman.devices.slices.content import DesiredSlices
from dragoman.devices.slices.sync import SliceSync
from dragoman.devices.slices.writer import COLLECTION, SliceWriter
from dragoman.kube.client.decoding import read
from dragoman.kube.client.errors import ServerUnavailable
from dragoman.kube.client.reflector import Position, Reflector
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.client.versions import Versions
from dragoman.kube.client.watch import IDLE_TIMEOUT, WatchEvent, watch_query
from dragoman.model.errors import Refused, Unavailable
from dragoman.model.slices.limits import SliceWarning
from dragoman.model.slices.slice import PoolSpec
from dragoman_kit.controllers._repair_backoff import RepairBackoff

_FOREIGN_CHANGE = 30.0
"""Seconds before another client's change is reverted, as in Kubernetes' library for DRA drivers in Go."""


def _recreate_delay() -> float:
    """Return the seconds before a deleted slice is recreated. Many kubelets may have wiped theirs at once."""
    return random.uniform(0.2, 1.2)  # noqa: S311 - jitter


class SlicePublisher:
    """Keeps the node's ResourceSlices equal to the last published pool. Implements ``SliceSink``.

    ``recreate_delay`` returns the seconds before a deleted slice is recreated. ``idle_timeout`` is the watch's
    idle timeout in seconds.
    """

    def __init__(
        self,
        client: KubeClient,
        versions: Versions,
        clock: Clock,
        *,
        driver: str,
        node: str,
        recreate_delay: Callable[[], float] = _recreate_delay,
        idle_timeout: float = IDLE_TIMEOUT,
    ) -> None:
        self._clock = clock
        self._recreate_delay = recreate_delay
        self._recreations = RepairBackoff()
        """Supplies a growing pause if the same slices are deleted again and again."""
        self._recreate_at = float("-inf")
        """The monotonic time of the last planned recreation."""
        self._lock = asyncio.Lock()
        self._wanted: DesiredSlices | None = None
        self._backoff = Backoff()
        self._reported: tuple[Sequence[str], Sequence[SliceWarning]] | None = None
        """The rejections and warnings that ``publish`` or the listeners last reported."""
        self._listeners: list[Callable[[], None]] = []

        self._versions = versions
        self._writer = SliceWriter(client, driver=driver, node=node)
        self._sync = SliceSync(self._writer, versions, SliceCache(self._changed), driver=driver, node=node)
        self._timer = Timer(clock, self._repair)
        self._reflector = Reflector(
            client,
            clock,
            "the slices of this node",
            position=self._position,
            on_event=self._on_event,
            idle_timeout=idle_timeout,
            on_end=self._sync.invalidate,
        )
        self._watch_task: asyncio.Task[None] | None = None

    async def publish(self, pool: PoolSpec) -> Sequence[SliceWarning]:
        """Write what differs, keep it that way until the next call, and return warnings about omitted fields.

        A slice rejected with 422 keeps the still desired devices of its last accepted content, or is left out, so the
        pool stays complete. It is retried when the pool or the server changes, and raises ``Refused``. Other errors
        raise ``Unavailable`` and are retried in the background.
        """
        async with self._lock:
            if self._wanted is None or self._wanted.pool != pool:
                self._wanted = DesiredSlices(pool, self._wanted)
            if self._watch_task is None:
                self._watch_task = asyncio.create_task(self._reflector.run())

            self._reported = None
            await self._reconcile(self._wanted)
            refusals, warnings = self._wanted.refusals(), self._wanted.warnings()
            self._reported = refusals, warnings
            if refusals:
                raise Refused("; ".join(refusals))
            return warnings

    async def has_slices(self) -> bool:
        """Return whether the server has a slice of this node and driver. Raises ``Unavailable``."""
        async with self._lock:
            return await self._sync.has_slices()

    def on_change(self, callback: Callable[[], None]) -> None:
        """Call ``callback()`` whenever ``publish`` would report other warnings or rejections than last time."""
        self._listeners.append(callback)

    async def withdraw(self) -> None:
        """Delete every slice of this node and driver, and stop publishing. Raises ``Unavailable``."""
        await self.pause()
        async with self._lock:
            self._wanted = None
            await self._sync.delete_all()

    async def pause(self) -> None:
        """Stop watching and repairing until the next ``publish``, so that another agent can own the slices."""
        if self._watch_task is not None:
            self._watch_task.cancel()
            self._watch_task = None
        self._timer.stop()
        self._sync.invalidate()

    async def aclose(self) -> None:
        """Stop watching. The slices stay."""
        await self.pause()

    async def _reconcile(self, wanted: DesiredSlices) -> None:
        writes_before = self._sync.writes
        try:
            with caller_retries():
                await self._sync.reconcile(wanted)
        except Unavailable as error:
            # A half-written pool is of no use to the scheduler, so go on soon while the server accepts some writes.
            if isinstance(error, ServerUnavailable) and self._sync.writes > writes_before:
                self._backoff.reset()
            self._timer.schedule(jittered(self._backoff.next()))
            raise
        self._backoff.reset()

    async def _repair(self) -> None:
        async with self._lock:
            if self._wanted is None:
                return
            try:
                await self._reconcile_and_notify(self._wanted)
            except Unavailable as error:
                logger.warning("the slices of this node cannot be repaired: {}", error)

    async def _reconcile_and_notify(self, wanted: DesiredSlices) -> None:
        await self._reconcile(wanted)
        outcome = wanted.refusals(), wanted.warnings()
        if self._reported != outcome:
            self._reported = outcome
            for callback in self._listeners:
                callback()

    async def _position(self) -> Position:
        """Return where the watch begins. If a list is due, first discover the server again and sync the slices."""
        async with self._lock:
            if self._sync.position is None and self._wanted is not None:
                await self._versions.renew()
                await self._reconcile_and_notify(self._wanted)
            if self._sync.position is None:
                raise Unavailable("nothing is published yet")
            version = self._sync.position
        return COLLECTION, watch_query(version) | {"fieldSelector": self._writer.selector}

    def _on_event(self, event: WatchEvent) -> None:
        self._sync.cache.see(event.type, read(event.object, SliceObject).stored())

    def _changed(self, deleted: bool) -> None:
        """Schedule the repair of a slice that another client has changed or deleted."""
        if not deleted:
            self._timer.schedule(_FOREIGN_CHANGE)
            return

        # If the Node was recreated, the garbage collector would delete a slice with its old UID again.
        self._writer.forget_owner()

        now = self._clock.monotonic()
        if now > self._recreate_at:  # slices that are deleted together count once
            if pause := self._recreations.delay(self._wanted, now):
                logger.warning("another program keeps deleting this node's ResourceSlices; waiting {:.0f} s", pause)
            self._recreate_at = now + max(pause, self._recreate_delay())
            self._recreations.record(self._wanted, self._recreate_at)
        self._timer.schedule(self._recreate_at - now)
