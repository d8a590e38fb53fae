"""The threads on which one plugin's hooks run, so that a hook may block.

Each call has a timeout, and two calls for the same device never run at the same time.

A Python thread cannot be killed, so a call that times out is *abandoned*: its outcome is unknown, and its device and
thread stay blocked until it returns. The threads are daemons and never keep the process alive.
"""

import asyncio
import contextvars
import threading
import time
from collections.abc import Callable, Hashable
from functools import partial
from queue import SimpleQueue
from typing import Any, Protocol

from loguru import logger

from dragoman.aio.threads import START_RETRY, call_on_loop, try_start


class Runner(Protocol):
    """Executes calls."""

    async def run(self, call: Call) -> None:
        """Execute the call, which stores its outcome. Raises ``EarlierCallHangs``, ``NotStarted`` or ``TimedOut``."""

    def close(self) -> None:
        """Stop idle threads."""

    def abandoned_calls(self) -> list[Call]:
        """Return the abandoned calls that are still running."""


class TimedOut(Exception):
    """The call timed out and was abandoned."""


class NotStarted(Exception):
    """The call timed out in the queue and will not run. ``args[0]`` says why it got no thread."""


class EarlierCallHangs(Exception):
    """An abandoned call with the same key is still running. ``args[0]`` names it."""


class Call:
    """One hook call. ``name`` stands for it in messages.

    ``timeout`` limits how long it runs, and ``queue_timeout`` how long it waits to start, both in seconds. Calls with
    the same ``key``, such as those for one device, never overlap. If an abandoned call has that key, this one fails at
    once. With ``wait_for_abandoned``, it instead waits for that call, for up to ``timeout``.
    """

    def __init__(
        self,
        function: Callable[[], Any],
        *,
        hook: str,
        name: str,
        timeout: float,
        queue_timeout: float,
        key: Hashable = None,
        wait_for_abandoned: bool = False,
    ) -> None:
        self.hook = hook
        self.name = name
        self.timeout = timeout
        self.queue_timeout = queue_timeout
        self.key = key
        self.wait_for_abandoned = wait_for_abandoned
        self.is_optional = False
        """Whether the caller can do without it. It then does not wait for threads that abandoned calls hold."""
        self.begun: float | None = None
        """The monotonic time at which it began to run."""
        self.abandoned = False
        self.settled = asyncio.Event()
        """Set once it has returned or been abandoned."""
        self.finished = asyncio.Event()
        """Set once it has returned, or was cancelled before it began."""
        self.error: BaseException | None = None
        self.result: Any = None
        # Whoever acquires this lock first decides: a worker thread runs the call, or the waiting caller cancels it.
        self._decision = threading.Lock()
        # Carries the id of the request into the log records of the plugin.
        self._context = contextvars.copy_context()
        self._function: Callable[[], Any] | None = function

    def decide(self) -> bool:
        """Claim the right to run or cancel the call. Return False if another thread was first."""
        return self._decision.acquire(blocking=False)

    def execute(self) -> None:
        """Run in this thread and keep the outcome."""
        self.begun = time.monotonic()
        assert self._function is not None
        try:
            self.result = self._context.run(self._function)
        except BaseException as error:  # noqa: BLE001  # a plugin may even raise SystemExit
            self.error = error

    def drop(self) -> None:
        """Free the function and the arguments that it holds. A cancelled call may stay in a hanging thread's queue."""
        self._function = None

    def take_error(self) -> BaseException | None:
        """Return the exception and clear it, which breaks the reference cycle through its frames."""
        error, self.error = self.error, None
        return error


type _Queue = SimpleQueue[tuple[asyncio.AbstractEventLoop, Call] | None]


class Worker:
    """A pool of daemon threads that start on demand."""

    def __init__(self, name: str, threads: int = 1) -> None:
        self._name = name
        self._size = threads
        self._queue: _Queue = SimpleQueue()
        self._threads = 0
        """How many threads have been started."""
        self._unfinished = 0
        """How many calls are queued or running."""
        self._executing: set[Call] = set()
        self._by_key: dict[Hashable, Call] = {}
        """The queued or running call for each key."""

    async def run(self, call: Call) -> None:
        """Run the call on a thread. Cancelling abandons it if it has started."""
        await self._wait_for_turn(call)
        self._submit(call)
        try:
            await self._wait(call)
        except asyncio.CancelledError:
            self._abandon(call)
            raise

    def close(self) -> None:
        """Let the threads exit once idle. A later call starts new ones."""
        for _ in range(self._threads):
            self._queue.put(None)
        self._threads, self._queue = 0, SimpleQueue()

    def abandoned_calls(self) -> list[Call]:
        """Return the abandoned calls that are still running."""
        return sorted((call for call in self._by_key.values() if call.abandoned), key=lambda call: call.name)

    def _why_not_started(self) -> str:
        if not self._threads:
            return "the agent cannot start a thread; check the node's limit on process IDs"
        running = ", ".join(sorted(call.name for call in list(self._executing)))
        return f"the plugin is busy with {running or 'nothing'}"

    async def _wait_for_turn(self, call: Call) -> None:
        """Wait until no other call with the same key is queued or running. Raises ``EarlierCallHangs``."""
        timeout = call.timeout if call.wait_for_abandoned else call.queue_timeout
        deadline = time.monotonic() + timeout
        while call.key is not None and call.key in self._by_key:
            earlier = self._by_key[call.key]
            if earlier.abandoned and not call.wait_for_abandoned:
                raise EarlierCallHangs(earlier.name)

            event = earlier.finished if call.wait_for_abandoned else earlier.settled
            try:
                async with asyncio.timeout(deadline - time.monotonic()):
                    await event.wait()
            except TimeoutError:
                raise EarlierCallHangs(earlier.name) from None

    def _submit(self, call: Call) -> None:
        if call.key is not None:
            self._by_key[call.key] = call
        self._queue.put((asyncio.get_running_loop(), call))
        self._unfinished += 1

    def _add_threads(self) -> bool:
        """Start the threads that the queued calls need. Return False if one cannot be started now."""
        while self._threads < min(self._size, self._unfinished):
            if not try_start(f"{self._name}-{self._threads}", partial(self._serve, self._queue)):
                return False
            self._threads += 1
        return True

    async def _wait(self, call: Call) -> None:
        """Wait until the call has finished. Raises ``TimedOut`` or ``NotStarted``."""
        queued = time.monotonic()
        while not call.finished.is_set():
            now = time.monotonic()
            if call.begun is not None:
                left = call.begun + call.timeout - now
            elif call.is_optional and len(self.abandoned_calls()) >= self._size:
                left = 0
            else:
                # Check again within the call's own timeout, because it may have started meanwhile.
                left = min(queued + call.queue_timeout - now, call.timeout if self._add_threads() else START_RETRY)

            if left <= 0:
                had_started = self._abandon(call)
                if had_started:
                    raise TimedOut
                raise NotStarted(self._why_not_started())

            try:
                async with asyncio.timeout(left):
                    await call.finished.wait()
            except TimeoutError:
                continue

    def _abandon(self, call: Call) -> bool:
        """Stop waiting, and return whether the call had started. One that had not is cancelled and never runs."""
        if call.decide():
            call.drop()
            self._finish(call)
            return False
        call.abandoned = not call.finished.is_set()
        call.settled.set()
        return True

    def _finish(self, call: Call) -> None:
        self._unfinished -= 1
        if self._by_key.get(call.key) is call:
            del self._by_key[call.key]
        call.settled.set()
        call.finished.set()
        if call.abandoned:
            took = time.monotonic() - (call.begun or 0)
            how = "and raised an error" if call.error else "and its result is dropped"
            logger.warning(f"{call.name} returned after {took:.3f} s, {how}")
            call.error = None

    def _serve(self, queue: _Queue) -> None:
        """Run the calls from the queue until it yields None. This is the body of each thread."""
        while (item := queue.get()) is not None:
            loop, call = item
            if call.decide():
                self._executing.add(call)
                call.execute()
                self._executing.discard(call)
                call_on_loop(loop, partial(self._finish, call))
            # Drop the references, or an idle thread would keep its last call, request and result in memory.
            del item, loop, call


class Inline:
    """Runs calls in the caller's thread without timeouts, for tests in virtual time."""

    async def run(self, call: Call) -> None:
        """Run the call here and now."""
        call.execute()
        if isinstance(call.error, KeyboardInterrupt):
            raise call.error

    def close(self) -> None:
        """Do nothing."""

    def abandoned_calls(self) -> list[Call]:
        """Return nothing: inline calls have no timeout."""
        return []
