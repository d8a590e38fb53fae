"""Keeps one agent active per node: acquires the node lock, hands it over, and takes it back.

In a rolling update the new agent asks for the lock. The old one drains, closes the ledger, releases the lock and turns
passive. If their connection closes, the old agent takes the lock back. Only the lock's owner opens the ledger.

The *gate* admits the operations that use the ledger or change a device. To *drain* is to close it and wait for the
running ones. A *passive* agent keeps its sockets open, and forwards the calls that it gets to the active agent.
The *node lock* is a file lock that all agents of a node share. The *control socket* is the local socket on which the
active agent takes commands and forwarded calls. The *runtime* is the container runtime.
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from typing import Any, Protocol

from loguru import logger

from dragoman.aio.clock import Clock, finished
from dragoman.aio.tasks import cancel_and_wait
from dragoman.ledger.lock import NodeLock
from dragoman.model.handover import AgentState, State
from dragoman.model.services import NewAgent
from dragoman.upgrade.gate import Gate, StillRunning
from dragoman_hookspecs import DragomanError

DRAIN_TIMEOUT = 20.0
"""Seconds for running operations to finish, and again for background work."""
LOCK_TIMEOUT = 10.0
"""Seconds to acquire a lock that was just released."""
RETRY_DELAY = 2.0
"""Seconds between two attempts to get the lock, or to take it back."""


_STOPPING = "this agent is stopping; ask again"


class HandoverRefused(DragomanError):
    """The agent cannot release the lock now."""


class Node(Protocol):
    """The steps that the application runs when its role changes."""

    async def open_ledger(self) -> None:
        """Open the ledger; the lock is held."""

    async def recover(self) -> None:
        """Start the plugins and recover devices. Also called after a full or cancelled ``become_passive``."""

    async def serve_control_socket(self) -> None:
        """Take over the control socket, to receive forwarded calls."""

    async def become_active(self) -> None:
        """Start serving, and catch up with the sandboxes that came or went while this agent was passive."""

    async def catch_up(self) -> None:
        """Process the runtime events that were missed during an aborted handover."""

    async def become_passive(self) -> None:
        """Stop all background work that uses the ledger or changes anything. The sockets stay open."""

    async def close_ledger(self) -> None:
        """Close the ledger if it is open."""


class OldAgent(Protocol):
    """The new agent's connection to the old one."""

    async def serving(self) -> None:
        """Tell the old agent that the new one is active. Raises ``DragomanError``."""

    def close(self) -> None:
        """Close the connection, which makes the old agent take the lock back as soon as the lock is free."""


class LockRequester(Protocol):
    """Reaches the agent that holds the lock."""

    async def ask(self) -> OldAgent:
        """Ask that agent to release the lock, and return the connection to it. Raises ``DragomanError``."""


class Handover:
    """Both sides of a handover: ``take`` at start, ``hand_over`` when a new agent asks.

    ``unfinished`` returns the hook calls that have timed out but still run. They may change a device, so the lock is
    kept until they return. ``other_agent`` returns whether another agent runs. That agent has to be asked even if the
    lock is free.
    """

    def __init__(
        self,
        *,
        node: Node,
        gate: Gate,
        lock: NodeLock,
        clock: Clock,
        unfinished: Callable[[], Sequence[str]] = lambda: (),
        other_agent: Callable[[], bool] = lambda: False,
    ) -> None:
        self._node = node
        self._gate = gate
        self._lock = lock
        self._clock = clock
        self._unfinished = unfinished
        self._other_agent = other_agent
        self._state = AgentState()
        self._old_agent: OldAgent | None = None
        """In a new agent: the connection to the agent that it took over from."""
        self._notifying: asyncio.Task[None] | None = None
        """In a new agent: the task that tells the old one that this agent is serving."""
        self._new_agent: NewAgent | None = None
        """In an old agent: the agent that it handed over to."""
        self._taking_back: asyncio.Task[None] | None = None
        """The task that takes the lock back."""
        self._draining: asyncio.Task[Any] | None = None
        """The task that runs ``hand_over``, which a shutdown cancels."""
        self._drained = asyncio.Event()
        """Set when that call of ``hand_over`` has ended, in whatever way."""
        self._stopping = False

    @property
    def state(self) -> State:
        """This agent's handover state."""
        return self._state.state

    @property
    def reason(self) -> str:
        """Why this agent is not active, or "" if it is."""
        return self._state.reason

    @property
    def stands_by(self) -> bool:
        """Whether this agent is handing over, or has done so and would serve again if the new agent exited.

        Such an agent must stay ready, because the DaemonSet controller deletes an unready old pod however the new agent
        is doing.
        """
        if self._state.state is State.PASSIVE:
            return self._new_agent is not None and not self._new_agent.lost
        return self._state.state is State.DRAINING

    async def take(self, asker: LockRequester) -> None:
        """Become the active agent, waiting as long as necessary. ``asker`` is used if another agent runs.

        Raises the errors of the ``Node``. The old agent then keeps or regains the lock.
        """
        old_agent = await self._get_lock(asker)
        try:
            await self._become_active(on_failure=State.LOADING, old_agent=old_agent)
        except BaseException:
            if old_agent is not None:
                old_agent.close()
            raise
        self._old_agent = old_agent

    async def _get_lock(self, asker: LockRequester) -> OldAgent | None:
        """Acquire the node lock, and return the connection to the agent that released it, if there was one."""
        while self._other_agent() or not self._lock.try_acquire():
            if self._state.state is not State.ASKING:
                self._state.transition(State.ASKING, self._describe_holder())
            try:
                old_agent = await asker.ask()
            except DragomanError as error:
                self._state.transition(State.ASKING, f"{self._describe_holder()}: {error}")
                await self._clock.sleep(RETRY_DELAY)
                continue

            self._state.transition(State.LOCKING, "the node lock was released")
            try:
                if await self._lock.acquire(LOCK_TIMEOUT):
                    return old_agent
            except BaseException:
                old_agent.close()
                raise
            # The released lock could not be acquired in time. Let the old agent have it back, and ask again.
            old_agent.close()
        return None

    def _describe_holder(self) -> str:
        return f"the lock of the node is held by {self._lock.holder() or 'another process'}"

    async def _become_active(self, on_failure: State, old_agent: OldAgent | None = None) -> None:
        """With the lock held, open the ledger and serve. A failure releases the lock, and sets ``on_failure``."""
        self._gate.close()
        self._state.transition(State.RECOVERING, "recovering the ledger and the devices")
        try:
            await self._node.open_ledger()
            await self._serve(old_agent)
        except BaseException as error:
            await self._abort(on_failure, error)
            raise
        self._state.transition(State.ACTIVE)

    async def _abort(self, on_failure: State, error: BaseException) -> None:
        """Free the lock: this agent cannot serve."""
        if self._notifying is not None:
            self._notifying.cancel()
        self._gate.close()
        await _best_effort("drain its operations", lambda: self._gate.drain(self._clock, DRAIN_TIMEOUT))
        await _best_effort("become passive", self._node.become_passive)
        await self._release()
        self._state.transition(on_failure, f"recovery failed: {error}")

    async def _serve(self, old_agent: OldAgent | None = None) -> None:
        """Recover the devices, open the gate and start serving."""
        async with self._gate.exclusive("recovery"):
            await self._node.recover()

        self._gate.open()
        await self._node.serve_control_socket()
        if old_agent is not None:
            # Notify the old agent before connecting to the runtime. The runtime may be waiting for an answer from
            # the old agent, and accepts no new NRI plugin meanwhile.
            self._notifying = asyncio.create_task(self._notify(old_agent))
        await self._node.become_active()

    async def _notify(self, old_agent: OldAgent) -> None:
        try:
            await old_agent.serving()
        except DragomanError as error:
            # Harmless: the old agent cannot take the lock back while this agent holds it.
            logger.warning("cannot notify the old agent that this one is serving: {}", error)

    async def _release(self) -> None:
        """Close the ledger, and release the lock unless a hook call may still change a device."""
        await _best_effort("close the ledger", self._node.close_ledger)
        if calls := self._unfinished():
            logger.warning("the lock of the node stays with this process: {} has not returned", ", ".join(calls))
            return
        self._lock.release()

    def _check_no_hook_runs(self) -> None:
        """Raise ``StillRunning`` if a hook call that has timed out is still running."""
        if calls := self._unfinished():
            raise StillRunning(
                f"{', '.join(calls)} has not returned, and may still change a device; the lock is handed "
                "over once it returns, or when this agent exits (delete its pod)"
            )

    async def hand_over(self, new_agent: NewAgent, name: str) -> None:
        """Release the lock to a new agent; ``name`` is for messages.

        Raises ``HandoverRefused`` if this agent is not active or cannot drain, or if the new agent is gone. An agent
        that has begun to drain then resumes serving.
        """
        if self._stopping:
            raise HandoverRefused(_STOPPING)
        if self._state.state is not State.ACTIVE:
            raise HandoverRefused(f"this agent is {self._state.state} ({self._state.reason}); ask again")
        try:
            self._check_no_hook_runs()
        except StillRunning as error:
            raise _refused(name, error) from error

        self._state.transition(State.DRAINING, f"handing over to {name}")
        self._draining = asyncio.current_task()
        self._drained = asyncio.Event()
        try:
            await self._drain_and_release(new_agent, name)
        finally:
            self._drained.set()

    async def _drain_and_release(self, new_agent: NewAgent, name: str) -> None:
        """End the running operations, then the background work, and release the lock. After a failure, resume."""
        self._gate.close()
        background_stopped = False
        try:
            await self._gate.drain(self._clock, DRAIN_TIMEOUT)
            # Check after each wait, because a hook call may have timed out during it.
            self._check_no_hook_runs()
            background_stopped = True
            await self._stop_background()
            self._check_no_hook_runs()
            if new_agent.lost:
                raise HandoverRefused(f"{name} is gone")
        except BaseException as error:
            if self._stopping:
                raise self._interrupted() from error
            await self._resume(restart=background_stopped)
            if isinstance(error, DragomanError):
                raise _refused(name, error) from error
            raise

        await self._release()
        self._state.transition(State.PASSIVE, f"{name} is taking over")
        self._new_agent = new_agent
        self._taking_back = asyncio.create_task(self._watch_new_agent(new_agent, name))

    async def _stop_background(self) -> None:
        work = asyncio.ensure_future(self._node.become_passive())
        try:
            if not await finished(self._clock, DRAIN_TIMEOUT, work):
                raise StillRunning(f"background work has not ended within {DRAIN_TIMEOUT:g} s")
            work.result()
        finally:
            await cancel_and_wait(work)  # it must not overlap with a restart of the same work

    async def _resume(self, *, restart: bool) -> None:
        """Serve again after a handover that was called off. ``restart``: the background work was stopped already."""
        if restart:
            try:
                await self._serve()
            except Exception as error:  # noqa: BLE001 - whatever it is, the node needs an active agent
                logger.opt(exception=error).error("this agent cannot resume: {}", error)
                await self._abort(State.PASSIVE, error)
                self._taking_back = asyncio.create_task(self._take_back())
                return
        else:
            self._gate.open()
            await _best_effort("catch up with the runtime", self._node.catch_up)
        self._state.transition(State.ACTIVE)

    async def new_agent_serves(self, new_agent: NewAgent) -> None:
        """Start forwarding calls: the new agent has recovered."""
        if self._state.state is State.PASSIVE and new_agent is self._new_agent:
            self._state.transition(State.PASSIVE, "another agent is the active one of this node")
            self._gate.forward()

    def end_standby(self) -> None:
        """Make the old agent report that it is not ready, so that Kubernetes deletes its pod.

        This works in either agent: the old one forgets the new one, and the new one closes their connection. The old
        agent still takes the lock back if it becomes free.
        """
        self._new_agent = None
        if self._old_agent is not None:
            self._old_agent.close()

    async def _watch_new_agent(self, new_agent: NewAgent, name: str) -> None:
        """Take the lock back once the new agent has exited."""
        await new_agent.wait_lost()
        logger.warning("{} has gone; this agent takes the lock back as soon as it is free", name)
        await self._take_back()

    async def _take_back(self) -> None:
        # Until this agent has the lock, calls are forwarded to the other agent and retried.
        self._gate.forward()
        while not self._stopping:
            try:
                await self._lock.acquire()
                await self._become_active(on_failure=State.PASSIVE)
            except Exception as error:  # noqa: BLE001 - a node without an active agent has to be tried again
                unexpected = None if isinstance(error, DragomanError) else error
                logger.opt(exception=unexpected).error("this agent cannot take the lock back and serve: {}", error)
                self._gate.forward()
                await self._clock.sleep(RETRY_DELAY)
            else:
                return

    def _interrupted(self) -> HandoverRefused:
        """Return the error for a handover that this agent's shutdown has interrupted."""
        # ``interrupt`` has cancelled the task. Undo that, so that the task can still send the new agent its refusal.
        if self._draining is not None:
            self._draining.uncancel()
        return HandoverRefused(_STOPPING)

    async def begin_shutdown(self) -> None:
        """Refuse further handovers, and never take the lock back. A handover that is draining may still finish."""
        self._stopping = True
        if self._taking_back is not None:
            await cancel_and_wait(self._taking_back)

    async def interrupt(self) -> None:
        """For shutdown: cancel a handover that is still draining, and refuse further ones."""
        await self.begin_shutdown()
        if self._state.state is State.DRAINING and self._draining is not None:
            self._draining.cancel()
            await self._drained.wait()

    async def stop(self) -> None:
        """Close the ledger and release the lock. The application has already drained its calls."""
        await cancel_and_wait(*filter(None, (self._taking_back, self._notifying)))
        if self._old_agent is not None:
            self._old_agent.close()
        self._gate.close()
        await self._release()


def _refused(name: str, why: DragomanError) -> HandoverRefused:
    return HandoverRefused(f"the lock is not handed over to {name}: {why}")


async def _best_effort(what: str, step: Callable[[], Awaitable[None]]) -> None:
    """Run a clean-up step, and only log its failure."""
    try:
        await step()
    except Exception as error:  # noqa: BLE001 - the remaining clean-up steps must run whatever has failed
        logger.opt(exception=error).error("the agent could not {}: {}", what, error)
