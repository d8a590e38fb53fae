"""The list-and-watch loop, like client-go's reflector.

A watch resumes from its last event or bookmark, and waits for ``Retry-After``. Bookmarks are not required. The loop
lists again after a 410, another server error, or a watch that ends at once. Three things go beyond client-go:

Restores. If etcd is reset to a backup, the server loses changes that this process has seen, and does not say so. But a
restore *interrupts* every watch: a request fails, or does not last as long as it asked for. So an interrupted watch
resumes only after a *spot check* of a few objects. That check can miss a restore, so the watch also lists within a few
minutes. The client's ``continuity`` counts the restores that any watch has noticed, and each makes all watches list.

Silence. TCP keepalives do not reveal a server that hangs, because its kernel or a proxy answers them. So a watch that
gets no data for ``IDLE_TIMEOUT`` is ended. But a healthy server can be silent too, if it sends no bookmarks. The watch
then goes on as a series of short requests, and the timely end of each shows that the server is alive.

Load balancers. One may *cut* connections that are idle for some time. ``continuity.balancer`` learns that time from the
cuts, and later requests are kept shorter. A cut that it *explains* is no sign of a restore or an outage.

``continuity.watch_failures`` lists the watches that do not work at present, for the agent's status.
"""

import math
import random
from collections.abc import Awaitable, Callable, Container, Mapping
from typing import Final

import msgspec
from loguru import logger

from dragoman.aio.backoff import Backoff, at_least, jittered
from dragoman.aio.clock import Clock
from dragoman.aio.retries import caller_retries
from dragoman.kube.client.decoding import read
from dragoman.kube.client.errors import ApiError, ServerUnavailable, WatchSilent
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.client.watch import IDLE_TIMEOUT, PERIOD, WatchEvent
from dragoman.kube.client.watch_timing import END_TOLERANCE, WatchTiming
from dragoman_hookspecs import DragomanError

_FIRST_DELAY: Final = 1.0
"""Seconds before the next watch, doubled after each failure. Jitter spreads the reconnects of all nodes."""
_MAX_DELAY: Final = 30.0
MAX_DELAY_UNREACHABLE: Final = 5.0
"""The longest delay while no API server is reachable. It bounds how late its return is noticed."""
_SHORTEST_WATCH: Final = 1.0
"""Seconds. A request that ends sooner counts as having ended at once."""
_WITHOUT_BOOKMARKS: Final = IDLE_TIMEOUT - 10.0
"""Seconds that a request lasts if only its end shows that the server is alive."""
_SERVER_START: Final = 20.0
"""Seconds after an outage in which a status in ``final`` may be temporary: a starting server lacks roles and caches."""
RELIST_WINDOW: Final = (30, 300)
"""Range of seconds after which a watch that resumed after an interruption lists anyway. See ``continuity``."""

type Position = tuple[str, Mapping[str, str]]
"""Path and parameters of a watch."""


class _Metadata(msgspec.Struct, rename="camel"):
    resource_version: str = ""


class _Versioned(msgspec.Struct):
    metadata: _Metadata = msgspec.field(default_factory=_Metadata)


class Reflector:
    """Keeps one collection watched, through outages, restarts and restores of the API server.

    It calls ``position``, which lists the collection, then watches from there, and repeats when the watch ends.

    With ``can_resume``, the next watch continues from the last event or bookmark, and ``position`` is called only if
    that is impossible. After an interruption, ``can_resume(version)`` is the spot check. Without ``can_resume``,
    ``position`` is called after every watch, which suits a caller that has something else to read again each time.
    ``size`` returns how many objects a list would read.

    ``on_event`` gets every event except bookmarks. ``on_end`` is called after each watch or failure. ``what`` names
    the collection in the log. ``idle_timeout`` is in seconds. A status in ``final`` ends the loop.
    """

    def __init__(  # noqa: PLR0913 - keyword options
        self,
        client: KubeClient,
        clock: Clock,
        what: str,
        *,
        position: Callable[[], Awaitable[Position]],
        on_event: Callable[[WatchEvent], None],
        can_resume: Callable[[str], Awaitable[bool]] | None = None,
        size: Callable[[], int] = lambda: 0,
        idle_timeout: float = IDLE_TIMEOUT,
        on_end: Callable[[], None] = lambda: None,
        final: Container[int] = (),
    ) -> None:
        self._client = client
        self._clock = clock
        self._what = what
        self._position = position
        self._on_event = on_event
        self._can_resume = can_resume
        self._size = size
        self._idle_timeout = idle_timeout
        self._on_end = on_end
        self._final = final
        self._backoff = Backoff(_FIRST_DELAY, _MAX_DELAY)

        self._continuity = client.continuity
        self._next: Position | None = None
        """Where the next watch begins, or None if a list must come first."""
        self._restores = 0
        """How many restores were known at the last list."""
        self._was_interrupted = False
        """Whether the last watch was interrupted, so that a spot check must precede the next one."""
        self._was_resume_refused = False
        """Whether the server answered 410 to a watch that resumed after an interruption."""
        self._relist_at = math.inf
        """The monotonic time at which a watch that resumed after an interruption lists anyway."""
        self._unreachable_at = -math.inf
        """The monotonic time at which a request last reached no API server."""
        self._interruptions: set[float] = set()
        """For each interruption since the last list, the seconds of silence before it (``silence_before_cut``)."""
        self._previous_silence = 0.0
        """The ``silence_before_cut`` of the previous request."""
        self._longest_request = math.inf
        """The most seconds that a request may ask for. It is lowered if the server turns out to send no bookmarks."""
        self._silent_requests = 0
        """How many requests in a row have ended in silence."""

    async def run(self) -> None:
        """Run until cancelled. Raises ``ApiError`` for a status in ``final``."""
        self._next = None
        try:
            await self._list_and_watch()
        finally:
            self._continuity.watch_failures.discard(self)

    async def _list_and_watch(self) -> None:
        while True:
            began = self._clock.monotonic()
            retry_after = 0.0
            resumable = False
            try:
                with caller_retries():
                    await self._list_if_needed()
                resumable = await self._watch()
                self._backoff.reset()
            except ServerUnavailable as error:
                self._note_interruption(began)
                self._report_unavailable(error)
                retry_after = error.retry_after or 0.0
                resumable = _is_resumable(error)
            except (DragomanError, msgspec.DecodeError) as error:
                resumable = self._handle_error(error)
            except Exception:  # noqa: BLE001 - without the watch, slices that a kubelet wiped would never return
                logger.exception("the watch of {} failed; restarting it", self._what)

            if not (self._can_resume and resumable):
                self._next = None
            self._on_end()

            max_delay = MAX_DELAY_UNREACHABLE if self._was_just_unreachable() else _MAX_DELAY
            delay = min(self._backoff.next(), max_delay)
            await self._clock.sleep(max(at_least(retry_after), jittered(delay)))

    async def _list_if_needed(self) -> None:
        """Find where the next watch begins."""
        # After a restart the server refuses to resume for all nodes at once, so spread their lists over time. But do
        # not wait if a restore was noticed since the last list.
        if self._was_resume_refused and not self._has_new_restore():
            await self._continuity.wait_to_list(self._size())
        self._was_resume_refused = False

        if self._next is None or await self._must_list(_version_of(self._next)):
            self._next = None  # A list that fails half way must be repeated.
            self._next = await self._position()
            self._restores = self._continuity.restores
            self._relist_at = math.inf
            self._interruptions.clear()
        self._was_interrupted = False

    async def _must_list(self, version: str) -> bool:
        """Return whether a list is needed, although the watch could resume from this version."""
        if self._was_interrupted and self._can_resume:
            if not await self._can_resume(version):
                return True
            # The spot check has passed, but it can miss a restore. So plan a list for later.
            delay = random.uniform(*RELIST_WINDOW)  # noqa: S311 - jitter
            self._relist_at = min(self._relist_at, self._clock.monotonic() + delay)

        # Interruptions by a load balancer's idle timeout are no sign of a restore.
        if all(map(self._continuity.balancer.explains, self._interruptions)):
            self._interruptions.clear()
            self._relist_at = math.inf

        is_due = self._clock.monotonic() >= self._relist_at - END_TOLERANCE
        return is_due or self._has_new_restore()

    async def _watch(self) -> bool:
        """Watch for one period, in one or more requests, and return whether the watch worked.

        A watch that ends at once and without an event has not worked: it may do so for ever.
        """
        ends_at = min(self._clock.monotonic() + random.uniform(*PERIOD), self._relist_at)  # noqa: S311 - jitter
        balancer = self._continuity.balancer
        while True:
            seconds = min(ends_at - self._clock.monotonic(), self._longest_request, balancer.longest_watch)
            # ``timing`` records what happens to one request, which asks the server to end it after these seconds.
            timing = WatchTiming(self._clock, max(round(seconds), 1))
            try:
                await self._request(timing)
            except WatchSilent as error:
                self._handle_silence(timing, error)
                return True
            except ServerUnavailable as error:
                if not timing.was_opened:  # It may have waited for the headers until its idle timeout.
                    self._continuity.watch_failures.add(self, self._what, str(error), seconds_ago=timing.duration)
                # A connection that broke after a silence may have been cut by a load balancer. Anything else, such as
                # an error status, is a failure of the server.
                if error.status is not None or timing.silence_before_cut < _SHORTEST_WATCH:
                    raise
                self._handle_cut(timing, error)
                return True

            if not timing.is_on_time:
                self._handle_cut(timing)
                return timing.has_events or timing.duration >= _SHORTEST_WATCH

            # The request has ended as planned. Send the next one, unless the period is over or a list is needed.
            self._previous_silence = 0.0
            self._confirm()
            if self._clock.monotonic() >= ends_at - END_TOLERANCE or self._has_new_restore():
                return True

    async def _request(self, timing: WatchTiming) -> None:
        """Send one watch request, pass on its events, and advance the position to resume from."""

        def on_open() -> None:
            timing.note_open()
            # Accepted headers count as a working watch, but not after repeated silence: a proxy may be passing on
            # nothing but the headers.
            if self._silent_requests <= 1:
                self._continuity.watch_failures.discard(self)

        assert self._next is not None
        path, query = self._next
        query = {**query, "timeoutSeconds": str(timing.seconds)}
        # A watch without a version begins with the existing objects, whose versions are old and in no order. So its
        # position advances only from the first bookmark on.
        has_version = query["resourceVersion"] not in ("", "0")

        async with self._client.watch(path, query, idle_timeout=self._idle_timeout, on_open=on_open) as events:
            with self._continuity.on_restore(events.stop):
                async for event in events:
                    timing.note_event(event.type)
                    self._confirm()
                    if event.type != "BOOKMARK":
                        self._on_event(event)
                    version = read(event.object, _Versioned).metadata.resource_version
                    if version and (has_version or timing.has_bookmarks):
                        self._next = path, {**query, "resourceVersion": version}

    def _confirm(self) -> None:
        """Note that the watch works."""
        self._backoff.reset()
        self._silent_requests = 0
        self._continuity.watch_failures.discard(self)

    def _handle_silence(self, timing: WatchTiming, error: WatchSilent) -> None:
        """Handle a request that got no data for the idle timeout."""
        # The silence is a fault if the server is known to send bookmarks, or should have ended the request by now.
        # Otherwise the server may be healthy, so use short requests from now on.
        if timing.has_bookmarks or timing.seconds <= _WITHOUT_BOOKMARKS:
            logger.warning("the watch of {} was interrupted: {}", self._what, error)
        else:
            logger.info("the watch of {} got no bookmark; renewing it every {:g} s", self._what, _WITHOUT_BOOKMARKS)
            self._longest_request = _WITHOUT_BOOKMARKS

        self._silent_requests += 1
        self._client.drop_idle_connections()
        self._note_interruption(timing.began)
        self._continuity.watch_failures.add(self, self._what, str(error), seconds_ago=self._idle_timeout)

    def _handle_cut(self, timing: WatchTiming, error: ServerUnavailable | None = None) -> None:
        """Handle a request that did not end at the time that it had asked for."""
        silence = timing.silence_before_cut
        self._continuity.balancer.note_cut(silence, self._previous_silence)
        self._note_interruption(timing.began, silence)
        if error and not self._continuity.balancer.explains(silence):
            self._report_unavailable(error)

    def _report_unavailable(self, error: ServerUnavailable) -> None:
        logger.warning("the watch of {} was interrupted: {}", self._what, error)
        self._continuity.watch_failures.add(self, self._what, str(error))
        if error.status is None:
            self._unreachable_at = self._clock.monotonic()
            self._continuity.note_unreachable()

    def _handle_error(self, error: Exception) -> bool:
        """Handle a rejected request or an unreadable answer, and return whether the watch can still be resumed.

        Raises the error if its status is in ``final``, unless the server may just be starting after an outage.
        """
        status = error.status if isinstance(error, ApiError) else None
        was_resuming = self._can_resume is not None and self._next is not None
        may_be_starting = was_resuming and self._was_just_unreachable()
        if status in self._final and not may_be_starting:
            raise error

        if status == 403:  # As from a starting API server. That is no failure: the repeated lists still work.
            self._continuity.watch_failures.discard(self)
        if status == 410:
            self._backoff.reset()  # An expired resourceVersion is routine.
            # ``_must_list`` sets ``_relist_at`` when a spot check passes.
            has_passed_spot_check = self._next is not None and self._relist_at < math.inf
            self._was_resume_refused = has_passed_spot_check
        logger.log("DEBUG" if status == 410 else "WARNING", "the watch of {} was interrupted: {}", self._what, error)
        # A final status gets here only if the server may be starting. The version is still good then, unlike after any
        # other error.
        return status in self._final

    def _note_interruption(self, began: float, silence: float = 0.0) -> None:
        """Note that the request which ``began`` at that time was interrupted, after ``silence`` idle seconds."""
        self._was_interrupted = True
        self._previous_silence = silence
        self._interruptions.add(silence)
        if not self._continuity.balancer.explains(silence):
            self._continuity.note_interruption(began)

    def _was_just_unreachable(self) -> bool:
        return self._clock.monotonic() - self._unreachable_at < _SERVER_START

    def _has_new_restore(self) -> bool:
        """Return whether any watch has noticed a restore since this one's last list."""
        return self._restores != self._continuity.restores


def _version_of(position: Position) -> str:
    _, query = position
    return query["resourceVersion"]


def _is_resumable(error: ServerUnavailable) -> bool:
    """Return whether a watch may resume from its version after this error.

    A lost connection or a busy server says nothing against the version, and a list would add to the load.
    A 504 comes with Retry-After too, but can mean that the server's cache does not reach the version.
    """
    return error.status in (None, 429) or (error.retry_after is not None and error.status != 504)
