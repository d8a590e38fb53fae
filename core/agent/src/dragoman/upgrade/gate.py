"""The gate that every operation passes before it uses the ledger or changes a device.

It is open while this agent is the node's active one. A handover to another agent closes it, and then *drains* it: it
waits for the operations that are still running.
"""

import asyncio
import enum
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from contextvars import ContextVar
from dataclasses import dataclass

from dragoman.aio.clock import Clock
from dragoman.aio.locks import Changes
from dragoman.model.errors import Unavailable
from dragoman_hookspecs import DragomanError


class NotActive(Unavailable):
    """Another agent is the active one of this node."""


class StillRunning(DragomanError):
    """Operations did not finish in time. The message names them."""


class Mode(enum.Enum):
    """What happens to a new operation."""

    CLOSED = "closed"
    """Operations wait, because it is not yet decided which agent is active."""
    OPEN = "open"
    """Operations run, because this agent is active."""
    FORWARD = "elsewhere"
    """Operations raise ``NotActive``, so that the caller forwards them to the active agent."""


@dataclass(eq=False, slots=True)
class _Ticket:
    """Stands for one running operation."""

    gate: Gate
    name: str


_TICKET: ContextVar[_Ticket | None] = ContextVar("dragoman_gate_ticket", default=None)


class Gate:
    """Admits operations according to its ``Mode``, and counts them. It is closed at first, and used from one loop."""

    def __init__(self) -> None:
        self._mode = Mode.CLOSED
        self._settled = asyncio.Event()
        self._running: set[_Ticket] = set()
        self._ended = Changes()

    @property
    def mode(self) -> Mode:
        """What the gate does with operations now."""
        return self._mode

    def open(self) -> None:
        """Let operations pass."""
        self._set(Mode.OPEN)

    def close(self) -> None:
        """Make new operations wait. Running ones continue."""
        self._set(Mode.CLOSED)

    def forward(self) -> None:
        """Refuse operations, also those that wait."""
        self._set(Mode.FORWARD)

    def _set(self, mode: Mode) -> None:
        self._mode = mode
        if mode is Mode.CLOSED:
            self._settled.clear()
        else:
            self._settled.set()

    async def settled(self) -> Mode:
        """Wait until the gate is not closed, and return its mode."""
        while self._mode is Mode.CLOSED:
            await self._settled.wait()
        return self._mode

    @asynccontextmanager
    async def operation(self, name: str) -> AsyncIterator[None]:
        """Run the block as a named operation, waiting while the gate is closed. Raises ``NotActive``.

        A nested operation, even in a child task, always passes: a handover is already waiting for the outer one.
        """
        if not self._is_within():
            mode = await self.settled()
            if mode is Mode.FORWARD:
                raise NotActive(f"{name}: another agent is the active one of this node")
        async with self.exclusive(name):
            yield

    @asynccontextmanager
    async def exclusive(self, name: str) -> AsyncIterator[None]:
        """Run the block as an operation whatever the mode is. Recovery uses this before the gate is opened.

        This takes no lock. Recovery runs alone only because the closed gate holds all other operations back.
        """
        ticket = _Ticket(self, name)
        self._running.add(ticket)
        token = _TICKET.set(ticket)
        try:
            yield
        finally:
            _TICKET.reset(token)
            self._running.discard(ticket)
            self._ended.notify()

    def _is_within(self) -> bool:
        # A task may outlive the operation that started it. The ticket that it inherited is then no longer valid.
        return _TICKET.get() in self._running

    async def drain(self, clock: Clock, seconds: float) -> None:
        """Wait until no operation is running. Raises ``StillRunning`` on timeout."""
        deadline = clock.monotonic() + seconds
        while self._running:
            left = deadline - clock.monotonic()
            if left <= 0 or not await self._ended.wait(clock, left):
                names = ", ".join(sorted(ticket.name for ticket in self._running))
                raise StillRunning(f"operations have not ended within {seconds:g} s: {names}")
