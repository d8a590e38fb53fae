"""Recognizes a rolling update whose new pod stands by and does not become ready. Does no I/O.

Kubernetes keeps the old pod until the new one is ready. If the new pod needs its muted link for that, both run for
ever. A broken version looks the same from outside, so the messages begin with the container's state.
"""

from typing import Final, NamedTuple

from dragoman_addresses.model import _workloads
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._readiness import Readiness
from dragoman_hookspecs import Problem

REASON: Final = "UpdateStalled"
STALLED_SECONDS = 120
"""For how long the new pod may be unready."""


class Standby(NamedTuple):
    """A pod that stands by, and the pod that has its address."""

    pod: Pod
    readiness: Readiness
    holder: Pod

    @property
    def is_of_update(self) -> bool:
        """Whether the holder ends only once this pod is ready."""
        return not (self.pod.is_terminating or self.pod.has_ended) and _workloads.is_old_pod(self.holder, self.pod)

    def problem(self, address: str, now: float) -> Problem | None:
        """Return the problem if its update is stalled. ``now`` is in seconds since the epoch."""
        if not (self.is_of_update and self.readiness.is_unready and self.readiness.age(now) >= STALLED_SECONDS):
            return None
        message = (
            f"{self.readiness.container_state}, so the update to pod {self.pod.namespace}/{self.pod.name} is stalled, "
            f"and the old pod {self.holder.name} keeps {address}"
        )
        return Problem(reason=REASON, message=message, advice=advice(self.pod), pod_uids=(self.pod.uid,))


def advice(pod: Pod) -> str:
    """Return what can end the wait for an update's unready standby."""
    return (
        "correct the new version, or undo the update; a standby's link is muted, so if the pod needs that network to "
        f"become ready, give it a second link there with an ordinary address, or {_workloads.end_old_pod_first(pod)}"
    )
