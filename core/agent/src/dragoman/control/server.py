"""The server of the agent's control socket, a Unix socket for the command line and for a second agent.

It reads requests in the format of ``messages``, and passes each to the handler that is registered for its method.
"""

import asyncio
import socket
import struct
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from pathlib import Path

from loguru import logger

from dragoman.aio.connections import ServerConnections, stop_listening
from dragoman.control import messages, sockets
from dragoman_hookspecs import DragomanError, JsonObject


class Peer:
    """The other end of a connection: who it is, and whether it is still there."""

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._reader = reader
        self._writer = writer
        self._lost = asyncio.Event()
        self.pid = _pid(writer)

    @property
    def lost(self) -> bool:
        """Whether the connection is closed. Up to date even while a handler runs."""
        return self._lost.is_set() or self._reader.at_eof() or self._writer.is_closing()

    async def wait_lost(self) -> None:
        """Wait until the connection has ended. That is noticed only once its running handler has returned."""
        await self._lost.wait()

    def end(self) -> None:
        """Mark the connection as closed."""
        self._lost.set()


@dataclass(frozen=True, slots=True, kw_only=True)
class Call:
    """One request, as its handler gets it."""

    params: JsonObject
    peer: Peer


type Handler = Callable[[Call], Awaitable[object]]
"""Handles one method and returns JSON or dataclasses. It runs to completion even if the peer disconnects."""


class ControlServer:
    """Serves methods by name. Each connection is served by a task of its own, one request after the other."""

    def __init__(self, path: Path, handlers: Mapping[str, Handler]) -> None:
        self._path = path
        self._handlers = dict(handlers)
        self._listening: sockets.Listening | None = None
        self._server: asyncio.Server | None = None
        self._accepted = ServerConnections(self._serve)

    async def publish(self) -> None:
        """Listen, replacing any socket at the path. Existing connections stay open. Raises ``SocketError``."""
        listening = sockets.listen(self._path)
        server = await asyncio.start_unix_server(
            self._accepted.accept, sock=listening.socket, limit=messages.REQUEST_LIMIT, start_serving=True
        )
        previous = self._server
        self._listening = listening
        self._server = server
        if previous is not None:
            await stop_listening(previous)

    async def close(self) -> None:
        """Stop listening, end all connections and remove the file if it is still ours."""
        if self._server is not None:
            await stop_listening(self._server)
            self._server = None
        if self._listening is not None:
            self._listening.unlink()
            self._listening = None
        await self._accepted.end()

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        peer = Peer(reader, writer)
        try:
            await self._serve_requests(reader, writer, peer)
        except ConnectionError, asyncio.IncompleteReadError:
            pass  # The peer may disconnect at any point.
        finally:
            peer.end()

    async def _serve_requests(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter, peer: Peer) -> None:
        while True:
            line = await _line(reader)
            if line is None:
                too_long = f"a request has at most {messages.REQUEST_LIMIT} bytes"
                writer.write(messages.encode_error(messages.BadRequest.__name__, too_long))
            else:
                writer.write(await self._answer(line, peer))
            await writer.drain()

    async def _answer(self, line: bytes, peer: Peer) -> bytes:
        try:
            request = messages.parse_request(line)
            handler = self._handlers.get(request.method)
            if handler is None:
                raise messages.UnknownMethod(
                    f"this agent has no control method {request.method!r}; it has {', '.join(sorted(self._handlers))}"
                )
            return messages.encode_result(await handler(Call(params=request.params, peer=peer)))
        except DragomanError as error:
            return messages.encode_error(type(error).__name__, str(error))
        except Exception as error:  # noqa: BLE001 - a bug in one handler must not close the connection
            logger.opt(exception=error).error("a control request failed with an internal error: {}", error)
            return messages.encode_error(
                "Internal", f"internal error in the agent, see its log: {type(error).__name__}: {error}"
            )


async def _line(reader: asyncio.StreamReader) -> bytes | None:
    """Read a line; None for one that is too long, which is skipped. Raises ``IncompleteReadError`` at the end."""
    fits = True
    while True:
        try:
            line = await reader.readuntil(b"\n")
        except asyncio.LimitOverrunError as error:
            fits = False
            await reader.readexactly(error.consumed)
        else:
            return line if fits else None


def _pid(writer: asyncio.StreamWriter) -> int:
    """Return the peer's process id, or 0 if it is in another PID namespace."""
    peer: socket.socket = writer.get_extra_info("socket")
    # The kernel's struct ucred is three integers: process id, user id and group id.
    credentials = peer.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, struct.calcsize("3i"))
    pid: int = struct.unpack("3i", credentials)[0]
    return pid
