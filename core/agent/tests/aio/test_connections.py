"""Stopping a stream server closes its connections in every state."""

import asyncio
import gc
import socket
import warnings
from pathlib import Path

import pytest

from dragoman.aio.connections import ServerConnections, stop_listening

type Streams = tuple[asyncio.StreamReader, asyncio.StreamWriter]


async def never(reader: asyncio.StreamReader, _writer: asyncio.StreamWriter) -> None:
    await reader.read()


async def connection(path: Path) -> tuple[Streams, Streams]:
    """Make a connection that nobody holds: the server's end, and the client's."""
    arrived: asyncio.Future[Streams] = asyncio.get_running_loop().create_future()
    server = await asyncio.start_unix_server(lambda *streams: arrived.set_result(streams), str(path))
    client = await asyncio.open_unix_connection(str(path))
    ours = await arrived
    server.close()  # Waiting for its end would take as long as the connection.
    return ours, client


async def test_the_last_write_is_delivered_before_the_connection_closes(tmp_path: Path) -> None:
    async def greet(_reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writer.write(b"hello")

    ours, (reader, writer) = await connection(tmp_path / "s")
    ServerConnections(greet).accept(*ours)
    assert await reader.read() == b"hello"
    writer.close()


async def test_a_connection_whose_handler_has_not_started_is_closed_too(tmp_path: Path) -> None:
    (_, ours), (reader, writer) = ends = await connection(tmp_path / "s")
    connections = ServerConnections(never)
    connections.accept(*ends[0])
    await connections.end()
    assert ours.transport.is_closing()
    assert await reader.read() == b""
    writer.close()


async def test_a_peer_that_does_not_read_is_disconnected_at_shutdown(tmp_path: Path) -> None:
    said = asyncio.Event()

    async def shout(_reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writer.write(bytes(1 << 20))
        said.set()

    ours, (_, writer) = await connection(tmp_path / "s")
    connections = ServerConnections(shout)
    connections.accept(*ours)
    await said.wait()
    await asyncio.sleep(0)
    assert ours[1].transport.get_write_buffer_size() > 0
    await connections.end()
    assert ours[1].get_extra_info("socket").fileno() == -1
    writer.transport.abort()


async def test_no_handler_starts_after_shutdown(tmp_path: Path) -> None:
    ours, (reader, writer) = await connection(tmp_path / "s")
    connections = ServerConnections(never)
    await connections.end()
    connections.accept(*ours)
    assert await reader.read() == b""
    writer.close()


async def test_shutdown_waits_for_a_handlers_cleanup(tmp_path: Path) -> None:
    begun, done = asyncio.Event(), list[str]()

    async def tidy(reader: asyncio.StreamReader, _writer: asyncio.StreamWriter) -> None:
        begun.set()
        try:
            await reader.read()
        finally:
            await asyncio.sleep(0)
            done.append("tidied")

    ours, (_, writer) = await connection(tmp_path / "s")
    connections = ServerConnections(tidy)
    connections.accept(*ours)
    await begun.wait()
    await connections.end()
    assert done == ["tidied"]
    writer.close()


@pytest.mark.variation
@pytest.mark.parametrize("turns", range(6))
async def test_a_connection_accepted_during_shutdown_is_not_leaked(turns: int, tmp_path: Path) -> None:
    connections = ServerConnections(never)
    server = await asyncio.start_unix_server(connections.accept, str(tmp_path / "s"))
    with socket.socket(socket.AF_UNIX) as client, warnings.catch_warnings(record=True) as leaks:
        warnings.simplefilter("always", ResourceWarning)
        client.connect(str(tmp_path / "s"))
        for _ in range(turns):
            await asyncio.sleep(0)
        await stop_listening(server)
        await connections.end()
        # What was accepted last is known to the server two turns later, and is closed in the one after that.
        for _ in range(3):
            await asyncio.sleep(0)
        gc.collect()
    assert [str(leak.message) for leak in leaks] == []
