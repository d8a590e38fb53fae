"""Runs NRI's protocol over a socket: reads and writes its bytes, answers incoming calls and makes outgoing ones.

The socket, which NRI calls the *trunk*, carries two ttrpc connections (see ``mux``). Each end serves one of them and
calls on the other, so this class suits both the plugin and the runtime.
"""

import asyncio
import contextlib
from collections.abc import Awaitable, Callable
from typing import Any

from loguru import logger

from dragoman.aio.clock import Clock, finished
from dragoman.nri import ttrpc
from dragoman.nri.mux import MuxReader, frames
from dragoman.nri.ttrpc import Call, CallError, Code

type Handler = Callable[[Call], Awaitable[bytes]]
"""Returns a call's response payload, or raises ``CallError``. Calls run concurrently and start in arrival order."""


class Connection:
    """One end of an NRI socket. ``serves`` and ``calls`` are the ids of its two ttrpc connections.

    ``run`` reads until the socket closes, then fails pending calls. Handler tasks are cancelled then, so work that must
    outlive the connection has to run elsewhere.
    """

    def __init__(
        self,
        reader: asyncio.StreamReader,
        writer: asyncio.StreamWriter,
        handler: Handler,
        *,
        serves: int,
        calls: int,
        clock: Clock,
    ) -> None:
        self._reader = reader
        self._writer = writer
        self._handler = handler
        self._serves = serves
        self._calls = calls
        self._clock = clock
        self._mux = MuxReader({serves, calls})
        self._server = ttrpc.Server()
        self._client = ttrpc.Client()
        self._waiting: dict[int, asyncio.Future[bytes]] = {}
        self._tasks: set[asyncio.Task[None]] = set()
        self.ended = False

    async def run(self) -> None:
        """Read and serve until the other end closes, or ``close`` is called. Raises ``MuxError`` on a broken frame."""
        try:
            while data := await self._read():
                for chunk in self._mux.receive(data):
                    if chunk.connection == self._serves:
                        self._serve(chunk.data)
                    else:
                        self._resolve(chunk.data)
        finally:
            await self._shutdown()

    async def call(self, service: str, method: str, payload: bytes, seconds: float) -> bytes:
        """Call the other end and return the payload of its answer.

        Raises ``CallError``: with the other end's code and text, DEADLINE_EXCEEDED after ``seconds``, or
        UNAVAILABLE where the trunk has ended or ends meanwhile.
        """
        if self.ended:
            raise _unavailable()

        stream = self._client.call(service, method, payload, seconds)
        future: asyncio.Future[bytes] = asyncio.get_running_loop().create_future()
        self._waiting[stream] = future
        self._flush()

        try:
            if not await finished(self._clock, seconds, future):
                raise CallError(Code.DEADLINE_EXCEEDED, f"{method} was not answered within {seconds:g} s")
            return future.result()
        finally:
            self._waiting.pop(stream, None)
            if future.done():
                future.exception()  # mark it retrieved, even if the caller is being cancelled
            else:
                self._client.abandon(stream)

    def close(self) -> None:
        """End the trunk; ``run`` returns soon."""
        self._writer.close()

    async def _read(self) -> bytes:
        with contextlib.suppress(OSError):
            return await self._reader.read(65536)
        return b""

    def _serve(self, data: bytes) -> None:
        for call in self._server.receive(data):
            task = asyncio.ensure_future(self._answer(call))
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)
        self._flush()

    async def _answer(self, call: Call) -> None:
        try:
            self._server.answer(call.stream, await self._handler(call))
        except CallError as error:
            self._server.fail(call.stream, error)
        except Exception as error:  # noqa: BLE001  # one failed call must not end the trunk, and needs an answer
            logger.opt(exception=True).error(f"NRI {call.method} failed")
            self._server.fail(call.stream, CallError(Code.INTERNAL, f"{call.method} failed: {error}"))
        self._flush()

    def _resolve(self, data: bytes) -> None:
        """Pass the answers in these bytes to the calls that wait for them."""
        for answer in self._client.receive(data):
            future = self._waiting[answer.stream]
            if answer.code == Code.OK:
                future.set_result(answer.payload)
            else:
                future.set_exception(CallError(answer.code, answer.message))

    def _flush(self) -> None:
        """Write the messages that the server and the client have queued."""
        for connection, endpoint in ((self._serves, self._server), (self._calls, self._client)):
            for message in endpoint.take():
                if not self._writer.is_closing():
                    self._writer.write(frames(connection, message))

    async def _shutdown(self) -> None:
        self.ended = True
        self._writer.close()
        for future in self._waiting.values():
            if not future.done():
                future.set_exception(_unavailable())

        tasks: set[asyncio.Task[Any]] = set(self._tasks)
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        with contextlib.suppress(OSError):
            await self._writer.wait_closed()


def _unavailable() -> CallError:
    return CallError(Code.UNAVAILABLE, "the NRI connection has ended")
