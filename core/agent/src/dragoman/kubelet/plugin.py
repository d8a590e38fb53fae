"""The agent as a kubelet plugin: starts and stops its two sockets together.

The kubelet discovers the driver by its *registration socket*, and then sends claims to the *DRA socket*.
"""

import asyncio
from collections.abc import Callable, Coroutine, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final

from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.aio.observed import Observed
from dragoman.kubelet.calls import Calls
from dragoman.kubelet.dra import DRA_VERSION, dra_service
from dragoman.kubelet.listener import Listener
from dragoman.kubelet.registration import PluginInfo, Registrar, RegistrationState, Retry
from dragoman.kubelet.rpc import Handler
from dragoman.kubelet.sockets import dra_socket, registration_socket, remove_dead_sockets
from dragoman.model.services import Claims

KUBELET_ROOT: Final = Path("/var/lib/kubelet")
DRAIN_SECONDS: Final = 10.0
REPLY_SECONDS: Final = 1.0
"""Grace period for responses in flight when the DRA server stops."""

type MoreServices = Callable[[asyncio.Event], Mapping[str, Handler]]
"""Creates further services for the DRA socket, by name. Their streams must end when the event is set."""


@dataclass(frozen=True, slots=True, kw_only=True)
class KubeletOptions:
    """The driver's identity, the kubelet's root folder, and how registration is retried."""

    driver: str
    node: str
    root: Path = KUBELET_ROOT
    pod_uid: str = ""
    """The UID of the agent's pod. It makes the socket names unique, for rolling updates."""
    retry: Retry = field(default_factory=Retry)


class KubeletPlugin:
    """Serves the kubelet: ``serve``, ``register``, then ``stop``. Call ``pause`` while another agent is active.

    Raises ``SocketPathTooLong`` when it is built with a root that leaves no room for the socket names.
    """

    def __init__(self, options: KubeletOptions, claims: Claims, more: MoreServices, clock: Clock) -> None:
        self._stopping = asyncio.Event()
        more_services = more(self._stopping)
        endpoint = dra_socket(options.root / "plugins", options.driver, options.pod_uid)
        info = PluginInfo(driver=options.driver, endpoint=endpoint, versions=(DRA_VERSION, *more_services))
        registration_path = registration_socket(options.root / "plugins_registry", options.driver, options.pod_uid)

        self._options = options
        self._sockets = endpoint, registration_path
        self._clock = clock
        self._calls = Calls(clock)
        services = [dra_service(claims, self._calls), *more_services.values()]
        self._dra = Listener(endpoint, services, own_folder=True)
        self._registrar = Registrar(registration_path, info, options.retry, clock)
        self._tasks: list[asyncio.Task[None]] = []

    @property
    def registration(self) -> Observed[RegistrationState]:
        """The state of registration; readiness follows it."""
        return self._registrar.state

    async def serve(self) -> None:
        """Listen on the DRA socket, and recreate it if it is removed. Raises ``SocketFailed``."""
        remove_dead_sockets(self._options.root, self._options.driver, keep=self._sockets)
        if self._dra.lost():
            await self._dra.open()
        self._start(self._dra.keep(self._clock))

    def register(self) -> None:
        """Begin to announce the driver. The DRA socket must be served: the kubelet dials it at once."""
        self._start(self._registrar.run())

    async def wait_registered(self) -> None:
        """Wait until the kubelet can prepare claims of this driver."""
        await self._registrar.wait_registered()

    async def pause(self) -> None:
        """Keep answering, but stop recreating sockets until the next ``serve`` and ``register``.

        After a handover, the old agent would otherwise take back a path that both agents use.
        """
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        self._tasks.clear()

    async def stop(self, drain: float = DRAIN_SECONDS) -> None:
        """Deregister, give running calls ``drain`` seconds to finish, then close the DRA socket."""
        await self.pause()
        await self._registrar.stop()
        if unfinished := await self._calls.drain(drain):
            logger.warning("{} kubelet calls are still running after {} s", unfinished, drain)
        self._stopping.set()
        await self._dra.close(REPLY_SECONDS)

    def _start(self, work: Coroutine[Any, Any, None]) -> None:
        task = asyncio.create_task(work)
        task.add_done_callback(_report)
        self._tasks.append(task)


def _report(task: asyncio.Task[None]) -> None:
    """Log when a task that should run for ever has died."""
    if not task.cancelled() and (error := task.exception()):
        logger.opt(exception=error).critical("a task of the kubelet plugin died; restart the agent")
