"""Reads a probe pod's object and events for ``dragoman connectivity``: whether it runs, and if not, why. No I/O."""

import re
from collections.abc import Iterable
from typing import Final

from dragoman_connectivity._objects import CONTAINER, MODULE
from dragoman_hookspecs import JsonObject

_HOPELESS: Final = frozenset(
    {"ErrImageNeverPull", "ImagePullBackOff", "InvalidImageName", "CreateContainerConfigError"}
)
"""The reasons of a waiting container for which the test does not wait."""
_OTHER_NODES: Final = re.compile(r"^0/\d+ nodes are available: 1 |, \d+ node\(s\) didn't satisfy .*NodeAffinity\]")
"""The parts of the scheduler's message that only count the nodes which the probe's affinity excludes."""


def has_user(pod: JsonObject) -> bool:
    """Whether the probe has a user ID other than root's."""
    specs = [pod["spec"], *(container for container in pod["spec"]["containers"] if container["name"] == CONTAINER)]
    return any((spec.get("securityContext") or {}).get("runAsUser") for spec in specs)


def sidecars(pod: JsonObject) -> tuple[str, ...]:
    """Return the containers that admission has added."""
    containers = [*pod["spec"]["containers"], *(pod["spec"].get("initContainers") or ())]
    return tuple(container["name"] for container in containers if container["name"] != CONTAINER)


def events_of(pod: JsonObject, events: Iterable[JsonObject]) -> list[JsonObject]:
    """Return the events about a pod."""
    return [event for event in events if event["involvedObject"].get("uid") == pod["metadata"]["uid"]]


def is_running(pod: JsonObject) -> bool:
    """Whether the probe runs, and is not being deleted."""
    return "running" in _state(pod) and not pod["metadata"].get("deletionTimestamp")


def is_unschedulable(pod: JsonObject) -> bool:
    """Whether the scheduler has refused the pod, which may still change."""
    return _scheduling(pod).get("reason") == "Unschedulable"


def failure(pod: JsonObject | None) -> str:
    """Return why the probe will not run, or "" if it runs or still may."""
    if pod is None or pod["metadata"].get("deletionTimestamp"):
        return "the probe pod was deleted"

    state, status = _state(pod), pod.get("status") or {}
    if ended := state.get("terminated"):
        last_line = (ended.get("message") or "").strip().rpartition("\n")[2] or ended.get("reason", "")
        if "No module named" in last_line and MODULE in last_line:
            return "the image lacks the plugin connectivity; name one that has it with --image"
        return f"the probe exited with code {ended.get('exitCode')}: {last_line}"
    if status.get("phase") == "Failed":
        return f"the probe pod failed: {status.get('message') or status.get('reason')}"
    waiting = state.get("waiting") or {}
    if waiting.get("reason") in _HOPELESS:
        return f"the probe pod does not start: {waiting.get('message') or waiting['reason']}"
    return ""


def delay(pod: JsonObject, events: Iterable[JsonObject]) -> str:
    """Return what the pod waits for. Dragoman's events say more than the kubelet's, and those more than the status."""
    pod_events = sorted(events_of(pod, events), key=_usefulness)
    waiting = _state(pod).get("waiting") or {}
    messages = [
        *(event.get("message") for event in reversed(pod_events)),
        _scheduling(pod).get("message"),
        waiting.get("message"),
        waiting.get("reason"),
    ]

    reason = next(filter(None, messages), "it is still pending")
    reason = reason.partition(" preemption: ")[0]  # The scheduler appends why preemption does not help.
    if "cannot allocate all claims" in reason:
        return "no device of the network is free; 'dragoman pools --holders' shows who has them"
    # The scheduler also counts the other nodes, which the probe's affinity excludes.
    reason = _OTHER_NODES.sub("", reason)
    return " ".join(reason.split()).rstrip(".,")


def _usefulness(event: JsonObject) -> tuple[bool, str]:
    """The sort key that puts Dragoman's events after Kubernetes' own, and newer ones after older ones."""
    is_of_kubernetes = event.get("reason", "").startswith("Failed")
    return not is_of_kubernetes, event.get("lastTimestamp") or ""


def _state(pod: JsonObject) -> JsonObject:
    statuses = (pod.get("status") or {}).get("containerStatuses") or ()
    return next((status.get("state") or {} for status in statuses if status["name"] == CONTAINER), {})


def _scheduling(pod: JsonObject) -> JsonObject:
    conditions = (pod.get("status") or {}).get("conditions") or ()
    return next((condition for condition in conditions if condition["type"] == "PodScheduled"), {})
