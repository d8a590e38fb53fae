"""Closes an asyncio server and its connections without leaking sockets."""

import asyncio
from collections.abc import Callable, Coroutine

type ConnectionHandler = Callable[[asyncio.StreamReader, asyncio.StreamWriter], Coroutine[object, object, None]]
"""Serves one connection, which is flushed and closed when it returns or raises."""


async def stop_listening(server: asyncio.Server) -> None:
    """Stop accepting and close the listening sockets.

    A connection that was just accepted still gets its transport. asyncio would leak it if the server closed first
    (https://github.com/python/cpython/issues/109564).
    """
    for listener in server.sockets:
        asyncio.get_running_loop().remove_reader(listener)
    # Tasks of connections accepted in this loop iteration start in the next one.
    await asyncio.sleep(0)
    server.close()


class ServerConnections:
    """Runs one task per connection.

    A done callback closes the connection, because a task that is cancelled before its first step runs no ``finally``.
    """

    def __init__(self, handler: ConnectionHandler) -> None:
        self._handler = handler
        self._tasks: dict[asyncio.Task[None], asyncio.StreamWriter] = {}
        self._unsent: list[asyncio.StreamWriter] = []
        """Connections whose handler has ended, and which still have data to send."""
        self._ended = False

    def accept(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """The callback for ``asyncio.start_server`` and ``asyncio.start_unix_server``."""
        if self._ended:
            writer.transport.abort()  # It was on its way in when the server stopped listening.
            return
        task = asyncio.ensure_future(self._handler(reader, writer))
        self._tasks[task] = writer
        task.add_done_callback(self._close)

    async def end(self) -> None:
        """Cancel all tasks, wait until their connections are closed, and reject new ones."""
        self._ended = True
        tasks = set(self._tasks)
        for writer in (*self._tasks.values(), *self._unsent):
            writer.transport.abort()
        for task in tasks:
            task.cancel()
        if tasks:
            await asyncio.wait(tasks)

        # An aborted transport closes its socket in the next loop iteration. Avoid wait_closed(): cancelling one waiter
        # cancels it for all.
        await asyncio.sleep(0)

    def _close(self, task: asyncio.Task[None]) -> None:
        writer = self._tasks.pop(task)
        writer.close()
        # A peer that does not read keeps its connection until shutdown.
        self._unsent = [closing for closing in (*self._unsent, writer) if closing.transport.get_write_buffer_size()]
