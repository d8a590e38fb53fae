"""Detects a container's crash back-off that was caused by a late device, and not by the container.

If a container has run before, as after a reboot, the kubelet doubles its back-off at each attempt to create it. That
includes the attempts which are refused because the pod's devices are not attached yet. The back-off is reset only
once the container has run for ten minutes. A *refusal* below is the pod's event about such a refused attempt.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.pods import ContainerStatus, Event
from dragoman_explain._model.report import Report, State
from dragoman_explain._waiting.start_failures import backoff_seconds, is_refusal
from dragoman_hookspecs import Cause
from dragoman_kit.timestamps import parse_time

_FIRST_BACKOFF: Final = 10
_MAX_BACKOFF: Final = 300
"""Seconds, with the kubelet's default settings."""
_MAX_DOUBLINGS: Final = 8
"""By then the back-off is far beyond ``_MAX_BACKOFF``, so further restarts make no difference."""
_ENDED_UNSEEN: Final = "Unknown"
"""The reason of a container that was gone when the runtime started, as after a reboot."""
_ADVICE: Final = (
    "wait, for at most five minutes; or delete the pod if a controller recreates it, because a new pod has no back-off"
)


def with_crash_backoff(cluster: ClusterState, report: Report, driver: str) -> Report:
    """Add the cause if the driver's refusals have raised the back-off of a container. The pod's devices are ready."""
    pod = cluster.details(report.key)
    events = cluster.events_of(pod)
    for container in filter(_is_in_backoff, pod.containers):
        own_events = [event for event in events if event.subject.is_about(container.name)]
        refusals = [event for event in own_events if is_refusal(event, driver)]

        if refusals and _has_not_run_since(container, refusals[-1], own_events):
            text = (
                f"container {container.name} was held back until its devices were attached, and the kubelet counted "
                "each attempt towards its crash back-off (CrashLoopBackOff)"
            )
            cause = Cause(text=text, advice=_ADVICE)
            headline = f"stuck on node {report.bound_to} because {text}"
            return replace(report, state=State.STUCK, text=headline, causes=[cause, *report.causes], main_cause=cause)

        if refusals and _has_inherited_backoff(container, refusals[-1]):
            text = (
                f"container {container.name} has exited, and its crash back-off is still raised by the attempts that "
                "were held back until its devices were attached"
            )
            report = replace(report, causes=[*report.causes, Cause(text=text, advice=_ADVICE)])
        elif cluster.store.lacks_events and _has_ended_unseen(container):
            note = (
                f"container {container.name} has not run since a reboot or a crash of the runtime; a device that came "
                "late may have raised its back-off, but the pod's events, which would show that, are not available"
            )
            report = replace(report, notes=[*report.notes, note])
    return report


def _is_in_backoff(container: ContainerStatus) -> bool:
    return container.state.waiting is not None and container.state.waiting.reason == "CrashLoopBackOff"


def _has_ended_unseen(container: ContainerStatus) -> bool:
    return container.last_state.terminated is not None and container.last_state.terminated.reason == _ENDED_UNSEEN


def _has_not_run_since(container: ContainerStatus, refusal: Event, events: Sequence[Event]) -> bool:
    """Return whether the container has not run since the refusal.

    The kubelet drops events when a pod has many, so the container's own status is checked too.
    """
    last_run = container.last_state.terminated
    # The API server writes UTC, so the times sort as text.
    if last_run and (last_run.finished_at or "") > refusal.last_seen:
        return False
    later = events[events.index(refusal) + 1 :]
    return not any(event.reason in ("Started", "Failed") for event in later)


def _has_inherited_backoff(container: ContainerStatus, refusal: Event) -> bool:
    """Return whether the last run followed the refusal, and the back-off is longer than its restarts can explain."""
    waiting = container.state.waiting
    last_run = container.last_state.terminated
    started = parse_time(last_run.started_at if last_run else None)
    refused = parse_time(refusal.last_seen)
    if waiting is None or started is None or refused is None:
        return False
    if started - refused > 2 * _MAX_BACKOFF:
        return False  # a run that began so long after the refusal is taken to be unrelated to it

    # The back-off doubles with each restart.
    doublings = min(max(container.restart_count, 0), _MAX_DOUBLINGS)
    own_backoff: int = _FIRST_BACKOFF * 2**doublings
    return backoff_seconds(waiting) > own_backoff
