"""The sandboxes that run, and which of them gets a claim's devices."""

from __future__ import annotations

import itertools
from collections.abc import Sequence
from dataclasses import dataclass, field

from dragoman.model.allocations.records import AllocationRow
from dragoman.model.claims.sandboxes import Sandbox


@dataclass(slots=True)
class RunningSandbox:
    """A sandbox that the runtime has reported and not stopped."""

    sandbox: Sandbox
    started: int = 0
    """Its place in the order of starts; 0 if it was found running."""
    runtime_waits: bool = False
    has_containers: bool = False
    claims: set[str] = field(default_factory=set)
    """UIDs of the claims that its pod names, beyond those that the ledger has reserved for it."""


class SandboxTable:
    """The running sandboxes by id, in order of arrival. ``complete`` once the runtime has listed them."""

    def __init__(self) -> None:
        self.running: dict[str, RunningSandbox] = {}
        self.complete = False
        self.starts = itertools.count(1)

    def clear(self) -> None:
        """Forget everything until the runtime's next list."""
        self.running.clear()
        self.complete = False

    def users(self, rows: Sequence[AllocationRow]) -> list[RunningSandbox]:
        """Return the sandboxes that need the devices in these rows of one claim."""
        if not any(row.serves_pods for row in rows):
            return []
        uid, pods = rows[0].claim.uid, {consumer.uid for consumer in rows[0].reserved_for}
        return [each for each in self.running.values() if each.sandbox.pod_uid in pods or uid in each.claims]


@dataclass(slots=True, kw_only=True)
class Candidate:
    """A sandbox that could have a claim's devices."""

    sandbox: Sandbox
    visible: bool = True
    started: int = 0
    has_devices: bool = False
    chosen: bool = False
    """It was the previous choice."""
    leaving: bool = False


def choose_sandbox(candidates: Sequence[Candidate]) -> Sandbox | None:
    """Choose the pod that has the devices, or else the first that can take them; and of its sandboxes the newest.

    The order of sandboxes that were found running is unknown. Devices then stay where they are, and one that was on
    its way out of a sandbox goes to the other.
    """
    if not candidates:
        return None
    pod = max(candidates, key=lambda each: (each.has_devices, each.visible, each.chosen)).sandbox.pod_uid
    of_pod = (each for each in candidates if each.sandbox.pod_uid == pod)
    return max(
        of_pod, key=lambda each: (each.visible, each.started, each.has_devices, not each.leaving, each.chosen)
    ).sandbox
