"""Reads from a pod's status since when it is not ready, and in which state its containers are."""

from typing import NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.timestamps import parse_time


class Readiness(NamedTuple):
    """A pod's condition ``Ready``. A pod without that condition is neither ready nor unready."""

    is_ready: bool = False
    is_unready: bool = False
    since: float | None = None
    """When the condition last changed, in seconds since the epoch."""
    container_state: str = ""
    """Why it is unready, such as ``container app is waiting (CrashLoopBackOff)``."""

    @classmethod
    def of(cls, pod: JsonObject) -> Readiness:
        """Decode a pod."""
        conditions = objects_at(pod, "status", "conditions")
        ready = next((condition for condition in conditions if condition.get("type") == "Ready"), {})
        since = text_at(ready, "lastTransitionTime") or text_at(pod, "metadata", "creationTimestamp")
        return cls(
            is_ready=ready.get("status") == "True",
            is_unready=ready.get("status") == "False",
            since=parse_time(since),
            container_state=_container_state(object_at(pod, "status"), text_at(ready, "reason")),
        )

    def age(self, now: float) -> float:
        """Return for how many seconds the condition has not changed, or 0 if that is unknown."""
        return 0 if self.since is None else now - self.since


def _container_state(status: JsonObject, reason: str) -> str:
    """Describe the first container that keeps the pod from being ready. ``reason`` is that of the condition."""
    for kind, key in (("init container", "initContainerStatuses"), ("container", "containerStatuses")):
        for container in objects_at(status, key):
            if not container.get("ready"):  # An init container that has completed counts as ready.
                return f"{kind} {text_at(container, 'name')} {_state(object_at(container, 'state'))}"
    return f"the pod is not ready ({reason})" if reason else "the pod is not ready"


def _state(state: JsonObject) -> str:
    match state:
        case {"running": _}:
            return "runs, but is not ready"
        case {"terminated": {"exitCode": code}}:
            return f"has exited with code {code}"
        case {"waiting": {"reason": reason}}:
            return f"is waiting ({reason})"
    return "has not started"
