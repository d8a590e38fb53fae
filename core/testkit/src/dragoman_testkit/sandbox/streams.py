"""Runs a temporary stream server, on TCP or a Unix socket, for tests that script the other end of a connection."""

import asyncio
import contextlib
from collections.abc import AsyncIterator
from pathlib import Path

from dragoman.aio.connections import ConnectionHandler, ServerConnections, stop_listening


@contextlib.asynccontextmanager
async def listening(hold: ConnectionHandler, path: Path | None = None) -> AsyncIterator[int]:
    """Serve at ``path``, or else on a loopback port. Yield the port, or 0 for a path.

    ``hold`` handles each connection. All connections end with the block, even those that ``hold`` still uses.
    """
    connections = ServerConnections(hold)
    if path is not None:
        server, port = await asyncio.start_unix_server(connections.accept, str(path)), 0
    else:
        server = await asyncio.start_server(connections.accept, "127.0.0.1", 0)
        port = server.sockets[0].getsockname()[1]
    try:
        yield port
    finally:
        await stop_listening(server)
        await connections.end()
