"""A gRPC server on a unix socket whose file is under our own control.

By itself, gRPC would create the file with the mode of the umask, and remove whatever is at its path when it stops. So
here gRPC binds a hidden name, and the file gets its mode before it is renamed into place. That way the kubelet sees it
appear once and complete, a stale file of a dead process is replaced, and at the end only our own file is removed.
"""

import asyncio
import contextlib
from collections.abc import Sequence
from pathlib import Path
from typing import Final

import grpc
from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.kubelet.rpc import Handler
from dragoman.kubelet.sockets import SocketFailed, create_folder, temporary_socket

POLL_SECONDS: Final = 1.0
"""Seconds between checks whether the socket file is still in place."""
KEPT_SERVERS: Final = 4
"""How many servers may exist at once: the current one, and earlier ones that may still have connections."""

type Inode = tuple[int, int]
"""The device and inode numbers, which identify a file."""


class Listener:
    """Serves the gRPC ``services`` on a unix socket at ``path``.

    When it is opened again because its file was lost, the earlier servers keep their open connections.
    ``own_folder`` means that the folder belongs to the driver alone, so its mode may be set.
    """

    def __init__(self, path: Path, services: Sequence[Handler], *, own_folder: bool) -> None:
        self.path = path
        self._services = services
        self._own_folder = own_folder
        self._servers: list[grpc.aio.Server] = []
        self._stopping: set[asyncio.Future[None]] = set()
        self._inode: Inode | None = None
        self._binds = 0
        """How many hidden names have been used, which gives each server a new one."""

    async def open(self) -> None:
        """Bind and serve, in place of whatever file is there. Raises ``SocketFailed``."""
        create_folder(self.path.parent, own=self._own_folder)
        server = grpc.aio.server(options=[("grpc.so_reuseport", 0)])
        server.add_generic_rpc_handlers(self._services)
        hidden = self._bind(server)
        self._servers.append(server)

        # Start it first: gRPC never closes the socket of a server that was not started.
        await server.start()
        try:
            self._put_in_place(hidden)
        except SocketFailed:
            await self._stop_server(server, grace=0)
            raise
        logger.info("listening on {}", self.path)

        for old in self._servers[:-KEPT_SERVERS]:
            await self._stop_server(old, grace=0)

    def lost(self) -> bool:
        """Return whether the file is missing or is not the one that was bound."""
        return self._inode is None or _inode(self.path) != self._inode

    async def close(self, grace: float) -> None:
        """Remove the file if it is ours, give running calls ``grace`` seconds, and stop serving."""
        if not self.lost():
            self.path.unlink(missing_ok=True)
        self._inode = None
        for server in list(self._servers):
            await self._stop_server(server, grace)
        if self._stopping:
            await asyncio.wait(self._stopping)  # begun by a call that was cancelled

    async def keep(self, clock: Clock) -> None:
        """Recreate the socket whenever its file is lost, until cancelled."""
        while True:
            await clock.sleep(POLL_SECONDS)
            if self.lost():
                await self._reopen()

    async def _reopen(self) -> None:
        logger.warning("the socket file {} was lost; recreating it", self.path)
        try:
            await self.open()
        except SocketFailed as error:
            logger.error("{}", error)

    def _bind(self, server: grpc.aio.Server) -> Path:
        """Bind the server to a hidden name, and return it. The first call removes those that a crash left behind."""
        if not self._binds:
            for number in range(10):  # the hidden names end in one digit
                temporary_socket(self.path, number).unlink(missing_ok=True)

        self._binds += 1
        hidden = temporary_socket(self.path, self._binds)
        try:
            server.add_insecure_port(f"unix:{hidden}")
        except RuntimeError as error:
            raise SocketFailed(
                f"cannot bind a socket in {hidden.parent}; check that the agent may write there"
            ) from error
        return hidden

    def _put_in_place(self, hidden: Path) -> None:
        try:
            hidden.chmod(0o600)
            self._inode = _inode(hidden)
            hidden.replace(self.path)
        except OSError as error:
            self._inode = None
            raise SocketFailed(f"cannot put the socket {self.path} in place: {error.strerror}; remove it") from error

    async def _stop_server(self, server: grpc.aio.Server, grace: float) -> None:
        self._servers.remove(server)
        # Use a separate task: gRPC swallows a cancellation that arrives just as it finishes.
        stopping = asyncio.ensure_future(server.stop(grace))
        self._stopping.add(stopping)
        stopping.add_done_callback(self._stopping.discard)
        await asyncio.wait({stopping})
        stopping.result()


def _inode(path: Path) -> Inode | None:
    with contextlib.suppress(OSError):
        status = path.lstat()
        return status.st_dev, status.st_ino
    return None
