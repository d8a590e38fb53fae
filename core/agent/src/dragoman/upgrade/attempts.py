"""Remembers failed takeovers across restarts, so that a new agent waits longer before each further attempt.

In a *takeover*, the new agent of an upgrade takes the node from the old one. If it then fails, it gives the node back
by exiting. Without a pause, the node would keep changing hands.
"""

from contextlib import suppress
from pathlib import Path

import msgspec
from loguru import logger

from dragoman_kit import files

FIRST_PAUSE, LONGEST_PAUSE = 30.0, 1800.0
"""Seconds before the next takeover.

Even the first pause lasts for several readiness probes, so the kubelet forgets the old agent's failed probes.
"""


class FailedAttempt(msgspec.Struct, frozen=True):
    """How often an agent has taken over without keeping the node, and what ended the last attempt."""

    agent: str
    """Identifies the new agent, by a hash of its settings."""
    count: int
    cause: str

    @property
    def pause(self) -> float:
        """Seconds to wait before the next attempt. They double with each failure."""
        doublings = min(self.count - 1, 16)  # a larger power could overflow
        return min(FIRST_PAUSE * 2.0**doublings, LONGEST_PAUSE)


class Attempts:
    """The file with the last failed takeover. No method raises.

    An attempt is recorded as failed before it begins, because a crash leaves no time for that.
    """

    def __init__(self, run_dir: Path) -> None:
        self._path = run_dir / "takeover.json"

    def last(self, agent: str) -> FailedAttempt | None:
        """Return the record, unless it is another agent's."""
        with suppress(OSError, ValueError, msgspec.MsgspecError):
            failure = msgspec.json.decode(self._path.read_bytes(), type=FailedAttempt)
            return failure if failure.agent == agent else None
        return None

    def record(self, failure: FailedAttempt) -> None:
        """Replace the record."""
        try:
            files.write_atomic(self._path, msgspec.json.encode(failure), mode=0o600, durable=False)
        except OSError as error:
            logger.warning("cannot record the takeover in {}: {}", self._path, error)

    def clear(self) -> None:
        """Remove the record."""
        with suppress(OSError):
            self._path.unlink()
