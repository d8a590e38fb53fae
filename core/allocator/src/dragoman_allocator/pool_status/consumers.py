"""Determine whether a pod for which a claim is reserved still needs it, or has finished, gone or been replaced."""

from enum import StrEnum

from dragoman_allocator.objects import Pod
from dragoman_allocator.objects.claims import ConsumerReference


class ConsumerState(StrEnum):
    """What became of a pod in ``status.reservedFor``."""

    ACTIVE = "active"
    TERMINATING = "terminating"
    FINISHED = "finished"
    REPLACED = "replaced"
    GONE = "gone"


def consumer_state(consumer: ConsumerReference, pod: Pod | None) -> ConsumerState:
    """Compare a reservation with the pod that now has its name, if there is one. A missing UID matches any."""
    if pod is None:
        return ConsumerState.GONE
    if consumer.uid and pod.metadata.uid not in ("", consumer.uid):
        return ConsumerState.REPLACED
    if pod.status.phase in ("Succeeded", "Failed"):
        return ConsumerState.FINISHED
    return ConsumerState.TERMINATING if pod.metadata.deletion_timestamp else ConsumerState.ACTIVE
