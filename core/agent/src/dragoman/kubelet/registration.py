"""Registers the driver with the kubelet, and retries until the kubelet accepts.

The agent cannot call the kubelet for this. It creates a socket in the folder ``plugins_registry``, which the kubelet
watches. The kubelet then calls ``GetInfo`` on that socket, and sends its verdict with ``NotifyRegistrationStatus``.
A *round* is a series of such attempts.
"""

from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, Final

from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.aio.observed import Observed
from dragoman.kubelet._proto import registration_pb2
from dragoman.kubelet.listener import POLL_SECONDS, Listener
from dragoman.kubelet.rpc import Handler, service
from dragoman.kubelet.sockets import SocketFailed

PLUGIN_TYPE: Final = "DRAPlugin"
CLOSE_SECONDS: Final = 1.0
"""Grace period for a response in flight when the socket is removed."""
HOLD_SECONDS: Final = 2.5
"""Seconds for which a registration must last to count as final (see ``Registrar.wait_registered``). The kubelet takes
up to a second to drop a driver, and another to register it again."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Retry:
    """How registration is retried: the settings ``draRegistration*``.

    An attempt waits ``timeout`` seconds for the kubelet to accept. After a timeout or rejection the socket is removed
    and recreated ``interval`` seconds later, which the kubelet sees as a new plugin.
    """

    interval: float = 1.0
    timeout: float = 5.0
    attempts: int = 10


@dataclass(frozen=True, slots=True, kw_only=True)
class RegistrationState:
    """Whether the driver is registered with the kubelet, and if not, why."""

    registered: bool = False
    attempts: int = 0
    """The attempts of the present round."""
    asked: int = 0
    """How often the kubelet has called GetInfo."""
    accepted: int = 0
    """How often the kubelet has registered the driver."""
    refused: bool = False
    """Whether the kubelet rejected the last attempt."""
    reason: str = "not announced to the kubelet yet"
    """Why the driver is not registered."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PluginInfo:
    """The response to GetInfo: the driver, the absolute path of its DRA socket, and the services in order."""

    driver: str
    endpoint: Path
    versions: tuple[str, ...]


class Registrar:
    """Keeps the driver registered with the kubelet.

    ``state`` feeds readiness. After the last attempt the socket stays, because the kubelet retries with its own backoff
    of up to two minutes. A call from the kubelet, or a change in the folder, starts a new round.
    """

    def __init__(self, path: Path, info: PluginInfo, retry: Retry, clock: Clock) -> None:
        self.state = Observed(RegistrationState())
        self._info = info
        self._retry = retry
        self._clock = clock
        self._listener = Listener(path, [self._service()], own_folder=False)
        self._has_replaced_socket = False
        """Whether this agent's socket has replaced an older socket file. See ``wait_registered``."""

    async def run(self) -> None:
        """Register, and register again when needed, until cancelled."""
        while True:
            await self._round()
            await self._wait_for_next_round()

    async def wait_registered(self) -> None:
        """Wait until the kubelet has registered the driver, and will not drop it again.

        A kubelet that is dialling the socket of the previous boot reaches the new one at the same path, and registers
        the driver. It then notices that the file is new, drops the driver without notice, and registers it again.
        """
        while True:
            state = await self.state.wait(lambda state: state.registered)
            if not self._has_replaced_socket or await self._holds(state):
                return

    async def _holds(self, registration: RegistrationState) -> bool:
        """Return whether this registration lasts for ``HOLD_SECONDS``."""

        def has_ended(state: RegistrationState) -> bool:
            return not state.registered or state.accepted > registration.accepted

        return not await self.state.reaches(has_ended, self._clock, HOLD_SECONDS)

    async def stop(self) -> None:
        """Remove the socket, so that the kubelet deregisters the driver."""
        await self._listener.close(CLOSE_SECONDS)
        self._update(registered=False, reason="the agent is stopping")

    async def _round(self) -> None:
        for attempt in range(1, self._retry.attempts + 1):
            await self._announce(attempt)
            if await self._accepted():
                return
            if attempt < self._retry.attempts:
                await self._withdraw()
        self._give_up()

    async def _announce(self, attempt: int) -> None:
        """Begin an attempt: create the registration socket, unless it is in place."""
        self._update(refused=False)
        # ``lost`` is also true before the socket was first created, and after ``_withdraw``.
        if self._listener.lost():
            if self._listener.path.is_socket():
                self._has_replaced_socket = True
            try:
                await self._listener.open()
            except SocketFailed as error:
                self._update(refused=True, reason=str(error))

        self._update(attempts=attempt)
        if not (self.state.value.registered or self.state.value.refused):
            self._update(reason=f"attempt {attempt} of {self._retry.attempts}: no answer from the kubelet yet")

    async def _accepted(self) -> bool:
        """Wait for the kubelet's verdict. The timeout restarts when it calls GetInfo."""
        asked = self.state.value.asked
        await self._watch(lambda state: state.registered or state.refused or state.asked > asked, self._retry.timeout)
        if self.state.value.asked > asked:
            await self._watch(lambda state: state.registered or state.refused, self._retry.timeout)
        return self.state.value.registered

    async def _wait_for_next_round(self) -> None:
        """Wait until the registration has ended, or, after a round that failed, until another attempt may succeed."""
        if not self.state.value.registered:
            await self._wait_for_activity()
            return

        await self._watch(lambda state: not state.registered, seconds=None)
        if self.state.value.refused:
            await self._withdraw()
        else:  # ``_watch`` has ended because the socket file is gone
            self._update(registered=False, reason=f"the registration socket {self._listener.path} was lost")

    async def _wait_for_activity(self) -> None:
        """Wait for a call from the kubelet or a change in the folder."""
        if self._listener.lost():  # ``_watch`` would return at once, and the rounds would spin
            await self._clock.sleep(POLL_SECONDS)
        asked = self.state.value.asked
        folder = _fingerprint(self._listener.path.parent)
        await self._watch(lambda state: state.registered or state.asked > asked, seconds=None, folder=folder)

    async def _watch(
        self, wanted: Callable[[RegistrationState], bool], seconds: float | None, folder: object = None
    ) -> None:
        """Wait until the state is as wanted, the time is over, or the socket file is lost.

        ``folder`` is a ``_fingerprint`` of the socket's folder. If it is given, a change of the folder ends the wait.
        """
        deadline = None if seconds is None else self._clock.monotonic() + seconds
        while not self._listener.lost():
            timeout = POLL_SECONDS if deadline is None else min(POLL_SECONDS, deadline - self._clock.monotonic())
            if timeout <= 0 or await self.state.reaches(wanted, self._clock, timeout):
                return
            if folder is not None and _fingerprint(self._listener.path.parent) != folder:
                return

    async def _withdraw(self) -> None:
        """Remove the socket and pause, so that the kubelet sees the next attempt as a new plugin."""
        logger.warning("retrying registration: {}", self.state.value.reason)
        await self._listener.close(CLOSE_SECONDS)
        self._update(registered=False)
        await self._clock.sleep(self._retry.interval)

    def _give_up(self) -> None:
        reason = f"{self._retry.attempts} attempts used up; {self.state.value.reason}; waiting for the kubelet"
        self._update(reason=reason)
        logger.error("not registered with the kubelet: {}", reason)

    def _service(self) -> Handler:
        methods = {"GetInfo": self._get_info, "NotifyRegistrationStatus": self._notify}
        return service(registration_pb2.DESCRIPTOR, "Registration", methods)

    async def _get_info(self, _request: Any, _context: Any) -> registration_pb2.PluginInfo:
        self._update(asked=self.state.value.asked + 1)
        return registration_pb2.PluginInfo(
            type=PLUGIN_TYPE,
            name=self._info.driver,
            endpoint=str(self._info.endpoint),
            supported_versions=self._info.versions,
        )

    async def _notify(self, request: registration_pb2.RegistrationStatus, _context: Any) -> Any:
        """Record the kubelet's verdict. Always succeeds: an error reply would make it deregister the driver."""
        if request.plugin_registered:
            self._update(registered=True, accepted=self.state.value.accepted + 1, refused=False, reason="")
            logger.info("registered with the kubelet as {}", self._info.driver)
        else:
            self._update(registered=False, refused=True, reason=f"the kubelet refused: {request.error}")
            logger.error("the kubelet refused the registration: {}", request.error)
        return registration_pb2.RegistrationStatusResponse()

    def _update(self, **changes: Any) -> None:
        self.state.set(replace(self.state.value, **changes))


def _fingerprint(folder: Path) -> object:
    """Return a value that changes when the folder, or a file in it, is created or removed."""
    try:
        status = folder.stat()
    except OSError:
        return None
    return status.st_dev, status.st_ino, status.st_mtime_ns
