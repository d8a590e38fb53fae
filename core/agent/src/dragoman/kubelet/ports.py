"""What the kubelet services need from the rest of the agent."""

from __future__ import annotations

from collections.abc import AsyncIterator, Sequence
from typing import Protocol

from dragoman_hookspecs import HealthReport


class HealthSource(Protocol):
    """Health of all published devices of the node."""

    def watch(self) -> AsyncIterator[Sequence[HealthReport]]:
        """Yield a complete list at once, on each (debounced) change, and in time before the shortest time-out.

        A report that has grown older than its time-out is not yielded again as healthy: its device is unknown.
        """
