"""The gRPC services that stream the health of the node's devices to the kubelet.

The versions v1 and v1alpha1 have equal payloads. Each stream has its own watch of the ``HealthSource``.
"""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import aclosing, suppress
from typing import Any, Final, Protocol

from loguru import logger

from dragoman.aio.clock import Clock, wait_for
from dragoman.kubelet._proto import health_v1_pb2, health_v1alpha1_pb2
from dragoman.kubelet.rpc import Handler, service
from dragoman.model.slices.limits import cut
from dragoman_hookspecs import Health, HealthReport
from dragoman_kit.wording import as_utf8

MESSAGE_BYTES: Final = 1024
"""The API's limit of a message."""
TIMEOUT_LIMIT: Final = 2**31 - 1
"""The largest timeout that is sent, in seconds."""
RETRY_SECONDS: Final = 5.0
"""The pause before a source that has ended or failed is started again."""

_STATES: Final = {
    Health.HEALTHY: health_v1_pb2.HEALTHY,
    Health.UNHEALTHY: health_v1_pb2.UNHEALTHY,
    Health.UNKNOWN: health_v1_pb2.UNKNOWN,
}


class HealthSource(Protocol):
    """Health of all published devices of the node."""

    def watch(self) -> AsyncIterator[Sequence[HealthReport]]:
        """Yield a complete list at once, on each change, and again before the shortest timeout."""


def health_services(source: HealthSource, pool: str, clock: Clock, stopping: asyncio.Event) -> dict[str, Handler]:
    """Create both services, by name. ``pool`` is the node's DRA pool. Streams end when ``stopping`` is set."""
    return {
        f"{version}.DRAResourceHealth": _HealthStreams(messages, source, pool, clock, stopping).handler()
        for version, messages in (("v1", health_v1_pb2), ("v1alpha1", health_v1alpha1_pb2))
    }


class _HealthStreams:
    """The health service of one API version, whose protobuf module is ``messages``."""

    def __init__(self, messages: Any, source: HealthSource, pool: str, clock: Clock, stopping: asyncio.Event) -> None:
        self._messages = messages
        self._encoded: tuple[list[HealthReport], bytes] = ([], b"")
        """The last reports and their serialized response without timestamps, as a cache."""
        self._source = source
        self._pool = pool
        self._clock = clock
        self._stopping = stopping

    def handler(self) -> Handler:
        return service(self._messages.DESCRIPTOR, "DRAResourceHealth", {"NodeWatchResources": self._watch})

    async def _watch(self, _request: Any, _context: Any) -> AsyncIterator[Any]:
        """Stream until the kubelet cancels, because a closed stream makes every device's health unknown.

        A source that ends or fails is restarted. Meanwhile each device becomes unknown when its report times out.
        """
        while not self._stopping.is_set():
            try:
                async with aclosing(self._source.watch()) as lists:  # type: ignore[type-var]  # sources are generators
                    while (reports := await self._next(lists)) is not None:
                        yield self._response(reports)
            except Exception:  # noqa: BLE001 - whatever the source raises, the stream must stay open
                logger.exception("the health source failed; restarting it")
            with suppress(TimeoutError):
                await wait_for(self._clock, RETRY_SECONDS, self._stopping.wait())

    async def _next(self, lists: AsyncIterator[Sequence[HealthReport]]) -> Sequence[HealthReport] | None:
        """Return the next list; None if the source is exhausted or the agent stops."""
        next_list = asyncio.ensure_future(anext(lists, None))
        stopping = asyncio.ensure_future(self._stopping.wait())
        try:
            await asyncio.wait({next_list, stopping}, return_when=asyncio.FIRST_COMPLETED)
            return next_list.result() if next_list.done() else None
        finally:
            for task in (next_list, stopping):
                task.cancel()
            await asyncio.gather(next_list, stopping, return_exceptions=True)

    def _response(self, reports: Sequence[HealthReport]) -> Any:
        cached_reports, encoded = self._encoded
        if list(reports) != cached_reports:  # most responses only renew the timestamps
            devices = self._messages.NodeWatchResourcesResponse(devices=[self._device(report) for report in reports])
            encoded = devices.SerializeToString()
            self._encoded = list(reports), encoded

        response = self._messages.NodeWatchResourcesResponse.FromString(encoded)
        now = int(self._clock.now())
        for device in response.devices:
            device.last_updated_time = now
        return response

    def _device(self, report: HealthReport) -> Any:
        return self._messages.DeviceHealth(
            device=self._messages.DeviceIdentifier(pool_name=self._pool, device_name=report.device),
            health=_STATES[report.health],
            health_check_timeout_seconds=timeout_seconds(report.timeout),
            message=short_message(report.message),
        )


def timeout_seconds(timeout: float) -> int:
    """Return whole seconds of at least 1: 0 would mean the kubelet's default of 30."""
    return int(min(TIMEOUT_LIMIT, max(1, timeout)))


def short_message(message: str) -> str:
    """Truncate a message to the API's limit. The kubelet would do that too, but possibly within a character."""
    text = as_utf8(message)
    if len(text.encode()) <= MESSAGE_BYTES:
        return text
    return cut(text, MESSAGE_BYTES - 3) + "..."
