"""Keeps the agent connected to the container runtime as an NRI plugin, so that it learns of new pods.

It connects to the runtime's socket, registers, and lets a ``Session`` answer the runtime's calls. It reconnects when
the runtime closes the connection, replaces its socket, or stops answering probes.
"""

import asyncio
import contextlib
import re
from collections.abc import Callable
from pathlib import Path

from loguru import logger

from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock
from dragoman.aio.wakeup import Wakeup
from dragoman.model.services import Sandboxes
from dragoman.nri._proto.nri_pb2 import RegisterPluginRequest
from dragoman.nri.connection import Connection
from dragoman.nri.mux import PLUGIN_ID, RUNTIME_ID, MuxError
from dragoman.nri.queues import Queues
from dragoman.nri.session import DEFAULT_BUDGET, Session
from dragoman.nri.state import NriState, StateTracker
from dragoman.nri.ttrpc import CallError, Code

RUNTIME_SERVICE = "nri.pkg.api.v1alpha1.Runtime"
REGISTRATION_TIMEOUT = 30.0
"""Registration timeout in seconds. A runtime registers plugins one at a time and allows each 5 s."""
FIRST_DELAY, MAX_DELAY = 0.1, 2.0
"""Reconnect backoff. It is short, because new pods wait for their devices meanwhile."""
SOCKET_CHECK_INTERVAL = 5.0
"""Seconds between checks whether the socket file was replaced."""
PROBE_INTERVAL = 30.0
"""Seconds between liveness probes.

Without them, an idle node looks the same as a runtime that dropped the plugin but left the connection open.
"""
PROBE_METHOD = "AreYouThere"
"""A method that does not exist, so the runtime's ttrpc server answers without taking a lock.

The only real method, UpdateContainers, can deadlock the runtime: up to NRI 0.12, a plugin's call and a pod event take
two locks in opposite orders (containerd/containerd#13733).
"""
PROBE_TIMEOUT = 10.0
"""Probe timeout in seconds. A runtime calls its plugins one at a time and allows each 2 s."""

type _Identity = tuple[int, int, int]
"""Device, inode and ctime. Inode numbers alone are reused."""


class NriPlugin:
    """Keeps the agent registered with the runtime at ``socket`` as plugin ``<idx>-<name>``.

    ``idx`` is two digits; plugins are called in its order. Raises ``ValueError`` for a name or index that runtimes
    refuse. Nothing else raises: failures are recorded in ``state`` and retried.
    """

    def __init__(self, service: Sandboxes, *, socket: Path, name: str, idx: str, clock: Clock) -> None:
        if not re.fullmatch(r"[A-Za-z0-9_.+-]+", name) or not re.fullmatch(r"[0-9]{2}", idx):
            raise ValueError(f"NRI plugin name {name!r} or index {idx!r} is not allowed: use letters and two digits")
        self._service = service
        self._socket = socket
        self._registration = RegisterPluginRequest(plugin_name=name, plugin_idx=idx)
        self._clock = clock
        self._tracker = StateTracker(clock)
        self._queues = Queues()
        self._resync = Wakeup()

    def resync(self) -> None:
        """Reconnect, which is the only way to get the runtime's list of sandboxes again."""
        self._resync.set()

    @property
    def state(self) -> NriState:
        """Return the state of the connection."""
        return self._tracker.value

    async def wait_for(self, wanted: Callable[[NriState], bool]) -> NriState:
        """Wait until the state is as wanted, and return it."""
        return await self._tracker.wait(wanted)

    async def run(self) -> None:
        """Connect, serve and reconnect until cancelled. Running work then gets one request timeout to finish."""
        backoff = Backoff(FIRST_DELAY, MAX_DELAY)
        try:
            while True:
                began = self._clock.monotonic()
                self._disconnected(await self._connect_once())
                await self._clock.sleep(backoff.next(ran_for=self._clock.monotonic() - began))
        finally:
            self._tracker.update(connected=False, synchronized=False, reason="stopped")
            await self._queues.close(self._clock, DEFAULT_BUDGET)

    def _disconnected(self, reason: str) -> None:
        if reason != self.state.reason:
            logger.warning(f"NRI not connected: {reason}")
        self._tracker.update(connected=False, synchronized=False, reason=reason)

    async def _connect_once(self) -> str:
        """Serve one connection and return why it ended."""
        try:
            identity = _identify(self._socket)
            reader, writer = await asyncio.open_unix_connection(str(self._socket))
        except FileNotFoundError:
            return f"no NRI socket at {self._socket}: enable NRI in the runtime"
        except OSError as error:
            return f"cannot connect to the NRI socket {self._socket}: {error.strerror or error}"

        session = Session(self._service, self._tracker, self._queues, self._clock)
        connection = Connection(reader, writer, session.handle, serves=PLUGIN_ID, calls=RUNTIME_ID, clock=self._clock)
        return await self._serve(connection, identity)

    async def _serve(self, connection: Connection, identity: _Identity) -> str:
        """Read from the connection and probe it, until either ends. Return the reason."""
        reading = asyncio.ensure_future(connection.run())
        probing = asyncio.ensure_future(self._register_and_probe(connection, identity))
        try:
            await asyncio.wait({reading, probing}, return_when=asyncio.FIRST_COMPLETED)
            if not connection.ended:
                return probing.result()
            try:
                await reading
            except MuxError as error:
                return f"the runtime sent an invalid NRI frame: {error}"
            return "the runtime closed the connection" + ("" if self.state.connected else " before it synchronized")
        finally:
            reading.cancel()
            probing.cancel()
            await asyncio.gather(reading, probing, return_exceptions=True)

    async def _register_and_probe(self, connection: Connection, identity: _Identity) -> str:
        """Register, then watch the socket; return why to disconnect."""
        self._resync.clear()
        request = self._registration.SerializeToString()
        try:
            await connection.call(RUNTIME_SERVICE, "RegisterPlugin", request, REGISTRATION_TIMEOUT)
        except CallError as error:
            full_name = f"{self._registration.plugin_idx}-{self._registration.plugin_name}"
            return f"the runtime did not register plugin {full_name}: {error}"

        probed_at = self._clock.monotonic()
        while not _replaced(self._socket, identity):
            if await self._resync.wait(self._clock, SOCKET_CHECK_INTERVAL):
                return "reconnecting to list the sandboxes again, because a prepared claim has none"
            if self._clock.monotonic() - probed_at >= PROBE_INTERVAL:
                if not await _answers_probe(connection):
                    return f"the runtime did not respond within {PROBE_TIMEOUT:g} s"
                probed_at = self._clock.monotonic()
        return f"the NRI socket {self._socket} was replaced"


async def _answers_probe(connection: Connection) -> bool:
    """Whether the runtime answers a probe. Any response counts; the expected one is UNIMPLEMENTED."""
    try:
        await connection.call(RUNTIME_SERVICE, PROBE_METHOD, b"", PROBE_TIMEOUT)
    except CallError as error:
        return error.code is not Code.DEADLINE_EXCEEDED
    return True


def _identify(path: Path) -> _Identity:
    status = path.stat()
    return status.st_dev, status.st_ino, status.st_ctime_ns


def _replaced(path: Path, identity: _Identity) -> bool:
    """Return whether the path is now another socket. A missing one is no reason to drop a working connection."""
    with contextlib.suppress(OSError):
        return _identify(path) != identity
    return False
