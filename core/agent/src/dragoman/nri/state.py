"""The state of the connection to the runtime."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

from dragoman.aio.clock import Clock
from dragoman.aio.observed import Observed


@dataclass(frozen=True, slots=True, kw_only=True)
class NriState:
    """State of the NRI connection.

    ``connected``: the plugin is registered and receives events. ``synchronized``: the running sandboxes have been
    processed since. ``reason``: why it is not connected, or empty. ``since``: when ``connected`` or ``reason`` last
    changed, in seconds since the epoch. The versions are those of the last runtime, and empty before the first
    connection; ``nri_version`` is also empty before NRI 0.12.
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
