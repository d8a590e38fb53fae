"""Opens the sockets on which the agent serves its metrics and probes.

During an upgrade a node has two agents. The TCP port belongs to the *active* one, which serves the node, and is
released when that one hands the node over and turns *passive*. A Unix socket always answers the probes of this
agent's own pod (see ``probe``).
"""

import asyncio
import socket
from collections.abc import Callable

from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.aio.wakeup import Wakeup
from dragoman.settings.checks import listen_address
from dragoman.status import server
from dragoman.status.monitoring import probe
from dragoman.status.monitoring.metrics import AgentMetrics, Snapshot
from dragoman_kit.reports import ReportedProblem

_RETRY = 5.0
"""Seconds between attempts to bind a port that is taken."""
_LOOP_TIMEOUT = 30.0
"""Seconds that a server thread waits for the event loop to answer."""


class Listeners:
    """The metrics port and the probe socket.

    ``address`` returns the ``monitoring.listen`` in force, ``snapshot`` the state for a scrape, and ``unready`` why the
    agent is not ready, or "". All three are called on the event loop.

    A port that is taken never stops the agent: it is shown in ``problem`` and retried.
    """

    def __init__(
        self,
        metrics: AgentMetrics,
        clock: Clock,
        *,
        address: Callable[[], str],
        snapshot: Callable[[], Snapshot],
        unready: Callable[[], str],
    ) -> None:
        self._clock = clock
        self._address = address
        self._loop = asyncio.get_running_loop()
        self._endpoints = server.Endpoints(
            metrics=lambda: metrics.text(self._on_loop(snapshot)), unready=lambda: self._on_loop(unready)
        )
        self._changed = Wakeup()
        self._passive = False
        self.port: int | None = None
        self.problem: ReportedProblem | None = None

    def set_passive(self, passive: bool) -> None:
        """Release the port for the agent that takes over, or claim it again."""
        self._passive = passive
        self.refresh()

    def refresh(self) -> None:
        """Check the address again."""
        self._changed.set()

    async def serve_probes(self, pod_uid: str) -> None:
        """Answer ``dragoman-probe`` until cancelled; outside a pod, return at once."""
        if pod_uid:
            with socket.create_server(probe.address(pod_uid), family=socket.AF_UNIX) as listener:
                await server.serve(listener, self._endpoints)

    async def serve_port(self) -> None:
        """Serve the configured address until cancelled."""
        while True:
            wanted = self._wanted()
            listener = self._bind(wanted)
            if listener is None:
                await self._changed.wait(self._clock, _RETRY if self.problem else None)
                continue

            with listener:
                async with asyncio.TaskGroup() as tasks:
                    serving = tasks.create_task(server.serve(listener, self._endpoints))
                    while self._wanted() == wanted:
                        await self._changed.wait(self._clock)
                    serving.cancel()

    def _wanted(self) -> str:
        return "off" if self._passive else self._address()

    def _bind(self, wanted: str) -> socket.socket | None:
        """Listen on the address. Return None if it is off, or cannot be bound, which sets ``problem``."""
        previous = self.problem
        self.problem = None
        self.port = None
        if (address := listen_address(wanted)) is None:
            return None

        try:
            listener = server.listen(*address)
        except OSError as error:
            message = f"cannot serve metrics at {wanted}: {error}"
            self.problem = ReportedProblem(reason="PortUnavailable", message=message, advice="change monitoring.listen")
            if self.problem != previous:
                logger.info("{}; retrying", message)
            return None
        self.port = listener.getsockname()[1]
        logger.info("metrics and probes are served at port {}", self.port)
        return listener

    def _on_loop[T](self, function: Callable[[], T]) -> T:
        """Call a function on the event loop from a server thread, and return its result."""

        async def call() -> T:
            return function()

        return asyncio.run_coroutine_threadsafe(call(), self._loop).result(_LOOP_TIMEOUT)
