"""A TCP proxy that delays what clients send: ``python delay_proxy.py ADDRESS PORT SERVER_PORT DELAY_FILE``.

The file holds the delay in seconds, and may change. Not every kernel has netem.
"""

import asyncio
import contextlib
import sys
from collections.abc import Callable
from pathlib import Path


async def _forward(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, delay: Callable[[], float]) -> None:
    loop, due = asyncio.get_running_loop(), 0.0
    with contextlib.suppress(OSError):
        while data := await reader.read(1 << 16):
            due = max(due + 1e-6, loop.time() + delay())  # keeps the order when the delay shrinks
            loop.call_at(due, writer.write, data)
    loop.call_at(due + 1e-6, writer.close)


async def _serve(address: str, port: str, server_port: str, delay_file: str) -> None:
    def delay() -> float:
        return float(Path(delay_file).read_text() or 0)

    async def connected(from_client: asyncio.StreamReader, to_client: asyncio.StreamWriter) -> None:
        from_server, to_server = await asyncio.open_connection(address, server_port)
        await asyncio.gather(_forward(from_client, to_server, delay), _forward(from_server, to_client, lambda: 0))

    server = await asyncio.start_server(connected, address, port)
    sys.stderr.write("listening\n")
    await server.serve_forever()


if __name__ == "__main__":
    asyncio.run(_serve(*sys.argv[1:]))
