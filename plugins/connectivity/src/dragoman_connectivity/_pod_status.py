"""What a probe pod shows, such as why it does not run. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Final

from dragoman_connectivity._objects import CONTAINER, MODULE
from dragoman_hookspecs import JsonObject

_HOPELESS: Final = frozenset(
    {"ErrImageNeverPull", "ImagePullBackOff", "InvalidImageName", "CreateContainerConfigError"}
)
_OTHER_NODES: Final = re.compile(r"^0/\d+ nodes are available: 1 |, \d+ node\(s\) didn't satisfy .*NodeAffinity\]")


def has_user(pod: JsonObject) -> bool:
    """Whether the probe has a user ID other than root's."""
    holders = [pod["spec"], *(each for each in pod["spec"]["containers"] if each["name"] == CONTAINER)]
    return any((each.get("securityContext") or {}).get("runAsUser") for each in holders)


def sidecars(pod: JsonObject) -> tuple[str, ...]:
    """Return the containers that admission has added."""
    containers = [*pod["spec"]["containers"], *(pod["spec"].get("initContainers") or ())]
    return tuple(each["name"] for each in containers if each["name"] != CONTAINER)


def events_of(pod: JsonObject, events: Iterable[JsonObject]) -> list[JsonObject]:
    """Return the events about a pod."""
    return [each for each in events if each["involvedObject"].get("uid") == pod["metadata"]["uid"]]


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
        last = (ended.get("message") or "").strip().rpartition("\n")[2] or ended.get("reason", "")
        if "No module named" in last and MODULE in last:
            return "the image lacks the plugin connectivity; name one that has it with --image"
        return f"the probe exited with code {ended.get('exitCode')}: {last}"
    if status.get("phase") == "Failed":
        return f"the probe pod failed: {status.get('message') or status.get('reason')}"
    if (waiting := state.get("waiting") or {}).get("reason") in _HOPELESS:
        return f"the probe pod does not start: {waiting.get('message') or waiting['reason']}"
    return ""


def delay(pod: JsonObject, events: Iterable[JsonObject]) -> str:
    """Return what the pod waits for. Dragoman's events say more than the kubelet's, and those more than the status."""
    own = events_of(pod, events)
    own.sort(key=lambda each: (not each.get("reason", "").startswith("Failed"), each.get("lastTimestamp") or ""))
    waiting = _state(pod).get("waiting") or {}
    messages = [
        *(each.get("message") for each in reversed(own)),
        _scheduling(pod).get("message"),
        waiting.get("message"),
        waiting.get("reason"),
    ]
    reason = next(filter(None, messages), "it is still pending").partition(" preemption: ")[0]
    if "cannot allocate all claims" in reason:
        return "no device of the network is free; 'dragoman pools --holders' shows who has them"
    # The scheduler also counts the other nodes, which the probe's affinity excludes.
    reason = _OTHER_NODES.sub("", reason)
    return " ".join(reason.split()).rstrip(".,")


def _state(pod: JsonObject) -> JsonObject:
    statuses = (pod.get("status") or {}).get("containerStatuses") or ()
    return next((each.get("state") or {} for each in statuses if each["name"] == CONTAINER), {})


def _scheduling(pod: JsonObject) -> JsonObject:
    conditions = (pod.get("status") or {}).get("conditions") or ()
    return next((each for each in conditions if each["type"] == "PodScheduled"), {})
