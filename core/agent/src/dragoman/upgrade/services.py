"""Routes kubelet and runtime calls to the active agent: this one, or another after a handover.

During a rolling update a node has two agents. Only one is *active*, which means that it may use the ledger and change
devices. In a *handover*, the old agent passes that role to the new one. Calls can arrive at either agent meanwhile.

``GatedClaims`` and ``GatedSandboxes`` take the calls that arrive at this agent. The ``Gate`` decides whether they run
here, wait, or are forwarded. ``LocalServices`` takes the calls that the other agent has forwarded.

``claims`` and ``sandboxes`` return this agent's services, which are recreated each time it becomes active.
``active`` is the connection to the other agent, which is used while that one is active. An event's
``budget`` is the seconds within which the container runtime needs the answer.
"""

from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from contextlib import asynccontextmanager, suppress

from loguru import logger

from dragoman.aio.clock import Clock, wait_for
from dragoman.model.claims.claim import ClaimRef, PrepareAnswer
from dragoman.model.claims.sandboxes import Container, Sandbox
from dragoman.model.errors import Unavailable
from dragoman.model.services import Claims, ForwardedCalls, Sandboxes, SandboxEvents
from dragoman.upgrade.gate import Gate, Mode, NotActive

RETRY_DELAY = 0.5
"""Seconds before a forwarded call is retried."""
CONTAINER_TIMEOUT = 1.0
"""Seconds to decide on a container. Runtimes give a plugin two by default."""


type _Event = Callable[[SandboxEvents], Callable[[Sandbox, float], Awaitable[None]]]
"""Selects the method that handles an event, such as ``run_sandbox``, from this agent's service or the other agent's."""


class GatedClaims:
    """Runs or forwards DRA calls, retrying until the caller gives up."""

    def __init__(self, gate: Gate, claims: Callable[[], Claims], active: ForwardedCalls, clock: Clock) -> None:
        self._gate = gate
        self._claims = claims
        self._active = active
        self._clock = clock

    async def prepare(self, claims: Sequence[ClaimRef]) -> Mapping[str, PrepareAnswer]:
        """Prepare a batch."""
        return await self._route(f"prepare {_names(claims)}", lambda agent: agent.prepare(claims))

    async def unprepare(self, claims: Sequence[ClaimRef]) -> Mapping[str, str]:
        """Unprepare a batch."""
        return await self._route(f"unprepare {_names(claims)}", lambda agent: agent.unprepare(claims))

    async def _route[T](self, name: str, call: Callable[[Claims], Awaitable[T]]) -> T:
        while True:
            with suppress(NotActive):
                async with self._gate.operation(name):
                    return await call(self._claims())
            # The gate has raised ``NotActive``, so forward the call.
            try:
                return await call(self._active)
            except Unavailable as error:
                logger.warning("{}: the active agent did not answer: {}", name, error)
                await self._clock.sleep(RETRY_DELAY)


class GatedSandboxes:
    """Runs or forwards runtime events. No call raises or exceeds its budget.

    Events are forwarded because the new agent may not be connected to the runtime yet; duplicates are harmless. An
    event that a handover delays past its budget is dropped, and the next synchronisation makes up for it.
    """

    def __init__(self, gate: Gate, sandboxes: Callable[[], Sandboxes], active: ForwardedCalls, clock: Clock) -> None:
        self._gate = gate
        self._sandboxes = sandboxes
        self._active = active
        self._clock = clock
        self._running: dict[str, Sandbox] = {}
        """The running sandboxes by id. They are tracked even while this agent is not active, for ``resynchronize``."""

    async def synchronize(self, sandboxes: Sequence[Sandbox]) -> None:
        """Record all running sandboxes."""
        self._running = {sandbox.id: sandbox for sandbox in sandboxes}
        if self._gate.mode is Mode.OPEN:
            async with self._gate.operation("synchronize the sandboxes"):
                await self._sandboxes().synchronize(sandboxes)

    async def resynchronize(self) -> None:
        """Catch up with the events that arrived while this agent was not active."""
        await self.synchronize(list(self._running.values()))

    async def run_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Attach the pod's devices within ``budget`` seconds."""
        self._running[sandbox.id] = sandbox
        await self._route(f"attach to {sandbox}", sandbox, budget, lambda agent: agent.run_sandbox)

    async def stop_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Detach the devices of the sandbox."""
        self._running.pop(sandbox.id, None)
        await self._route(f"detach from {sandbox}", sandbox, budget, lambda agent: agent.stop_sandbox)

    async def remove_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Forget the sandbox."""
        self._running.pop(sandbox.id, None)
        await self._route(f"forget {sandbox}", sandbox, budget, lambda agent: agent.remove_sandbox)

    async def create_container(self, sandbox: Sandbox, container: Container) -> str | None:
        """Return why the container must wait, or None. Without an answer from the active agent, it waits."""
        if self._gate.mode is Mode.OPEN:
            return await self._sandboxes().create_container(sandbox, container)
        try:
            return await wait_for(self._clock, CONTAINER_TIMEOUT, self._may_create(sandbox, container))
        except Unavailable as error:
            return f"{sandbox}: the active agent cannot be asked about container {container.name}: {error}"
        except TimeoutError:
            return f"{sandbox}: container {container.name} waits until the agents of this node have handed over"

    async def _may_create(self, sandbox: Sandbox, container: Container) -> str | None:
        if await self._gate.settled() is Mode.OPEN:
            return await self._sandboxes().create_container(sandbox, container)
        return await self._active.container_gate(sandbox, container)

    async def _route(self, name: str, sandbox: Sandbox, budget: float, event: _Event) -> None:
        """Handle an event here or forward it. If the gate stays closed for the whole budget, the event is dropped."""
        deadline = self._clock.monotonic() + budget
        if self._gate.mode is Mode.CLOSED:
            with suppress(TimeoutError):
                await wait_for(self._clock, budget, self._gate.settled())

        left = deadline - self._clock.monotonic()
        if self._gate.mode is Mode.OPEN:
            async with self._gate.operation(name):
                await event(self._sandboxes())(sandbox, left)
        elif self._gate.mode is Mode.FORWARD:
            try:
                await wait_for(self._clock, left, event(self._active)(sandbox, left))
            except (Unavailable, TimeoutError) as error:
                logger.info("{}: the active agent did not answer: {}", name, error)


class LocalServices:
    """Serves forwarded calls, or raises ``NotActive``. ``scanned`` waits until the node's devices are known."""

    def __init__(
        self,
        gate: Gate,
        claims: Callable[[], Claims],
        sandboxes: Callable[[], Sandboxes],
        scanned: Callable[[], Awaitable[None]],
    ) -> None:
        self._gate = gate
        self._claims = claims
        self._sandboxes = sandboxes
        self._scanned = scanned

    async def prepare(self, claims: Sequence[ClaimRef]) -> Mapping[str, PrepareAnswer]:
        """Prepare a batch."""
        await self._scanned()
        async with self._gate.operation(f"prepare {_names(claims)}"):
            return await self._claims().prepare(claims)

    async def unprepare(self, claims: Sequence[ClaimRef]) -> Mapping[str, str]:
        """Unprepare a batch."""
        async with self._gate.operation(f"unprepare {_names(claims)}"):
            return await self._claims().unprepare(claims)

    async def container_gate(self, sandbox: Sandbox, container: Container) -> str | None:
        """Return why the container must not be created yet, or None. The name has nothing to do with ``Gate``."""
        async with self._gate.operation(f"create container {container.name} of {sandbox}"):
            return await self._sandboxes().create_container(sandbox, container)

    async def run_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Attach the pod's devices."""
        async with self._operation_now(f"attach to {sandbox}"):
            await self._sandboxes().run_sandbox(sandbox, budget)

    async def stop_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Detach the devices of the sandbox."""
        async with self._operation_now(f"detach from {sandbox}"):
            await self._sandboxes().stop_sandbox(sandbox, budget)

    async def remove_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Forget the sandbox."""
        async with self._operation_now(f"forget {sandbox}"):
            await self._sandboxes().remove_sandbox(sandbox, budget)

    @asynccontextmanager
    async def _operation_now(self, name: str) -> AsyncIterator[None]:
        """Run the block as an operation without waiting: a delayed sandbox event could be out of date."""
        if self._gate.mode is not Mode.OPEN:
            raise NotActive(f"{name}: this agent is not the active one of this node now")
        async with self._gate.operation(name):
            yield


def _names(claims: Sequence[ClaimRef]) -> str:
    return ", ".join(map(str, claims)) or "nothing"
