"""The state of the connection to the runtime."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

from dragoman.aio.clock import Clock
from dragoman.aio.observed import Observed


@dataclass(frozen=True, slots=True, kw_only=True)
class NriState:
    """State of the connection.

    ``connected``: the runtime has registered and synchronized us, so that events arrive. ``synchronized``: its
    running sandboxes were worked through since then. ``reason`` says in a sentence why not connected, and is empty
    otherwise. ``since``: seconds since the epoch of the last change of ``connected`` or ``reason``. The versions are
    those of the last runtime that was met; empty before, ``nri_version`` also for runtimes before NRI 0.12.
    """

    connected: bool = False
    synchronized: bool = False
    reason: str = "not started"
    since: float = 0.0
    runtime_name: str = ""
    runtime_version: str = ""
    nri_version: str = ""


class StateTracker(Observed[NriState]):
    """Holds the state and keeps its ``since`` current."""

    def __init__(self, clock: Clock) -> None:
        super().__init__(NriState(since=clock.now()))
        self._clock = clock

    def update(self, **changes: Any) -> None:
        """Change fields of the state."""
        after = replace(self.value, **changes)
        if (after.connected, after.reason) != (self.value.connected, self.value.reason):
            after = replace(after, since=self._clock.now())
        if after != self.value:
            self.set(after)
