"""The reflector's backoff for each kind of error."""

import asyncio
import contextlib
from collections.abc import AsyncIterator

import pytest

from dragoman.kube.client.access import Access
from dragoman.kube.client.reflector import MAX_DELAY_UNREACHABLE, Position, Reflector
from dragoman.kube.client.rest import KubeClient
from dragoman_testkit.sandbox.streams import listening
from tests.fakes.clock import VirtualClock

PAGE = "<html><body><h1>503 Service Unavailable</h1>No server is available to handle this request.</body></html>"
BUSY = '{"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "Timeout", "code": 504}'


@contextlib.asynccontextmanager
async def failing_server(status: int, body: str) -> AsyncIterator[str]:
    """Yield the URL of a server that answers every request with this status and body."""

    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readuntil(b"\r\n\r\n")
        writer.write(f"HTTP/1.1 {status} X\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())

    async with listening(answer) as port:
        yield f"http://127.0.0.1:{port}"


@pytest.mark.parametrize(
    ("status", "body", "soon"),
    [(502, PAGE, True), (503, PAGE, True), (504, PAGE, True), (503, "", True), (500, PAGE, False), (504, BUSY, False)],
)
async def test_a_gateway_error_backs_off_like_an_outage_and_a_busy_server_longer(
    status: int, body: str, soon: bool, clock: VirtualClock
) -> None:
    waits: list[float] = []
    async with failing_server(status, body) as url, KubeClient(Access(server=url)) as client, asyncio.timeout(60):
        answered = clock.monotonic()

        async def position() -> Position:
            nonlocal answered
            waits.append(clock.monotonic() - answered)
            try:
                await client.get("/version")
            finally:
                # Some time of the test passes while a real request is under way; it is not part of a wait.
                answered = clock.monotonic()
            raise AssertionError("it does not answer")

        follower = Reflector(client, clock, "it", position=position, on_event=lambda _event: None, idle_timeout=60.0)
        following = asyncio.create_task(follower.run())
        while len(waits) < 9:
            await (clock.advance(1) if clock.pending() else clock.settle())
        following.cancel()
        with contextlib.suppress(asyncio.CancelledError):
            await following
    assert (waits[-1] <= MAX_DELAY_UNREACHABLE) is soon
