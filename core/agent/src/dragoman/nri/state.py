"""The state of the agent's NRI connection to the container runtime, which other parts of the agent read and wait on."""

from dataclasses import dataclass, replace
from typing import Any

from dragoman.aio.clock import Clock
from dragoman.aio.observed import Observed


@dataclass(frozen=True, slots=True, kw_only=True)
class NriState:
    """The state of the NRI connection."""

    connected: bool = False
    """The plugin is registered and receives events."""
    synchronized: bool = False
    """The running sandboxes have been processed since it connected."""
    reason: str = "not started"
    """Why it is not connected, or empty."""
    since: float = 0.0
    """When ``connected`` or ``reason`` last changed, in seconds since the epoch."""
    runtime_name: str = ""
    """This and the versions are those of the last runtime, and empty before the first connection."""
    runtime_version: str = ""
    nri_version: str = ""
    """Also empty before NRI 0.12."""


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
