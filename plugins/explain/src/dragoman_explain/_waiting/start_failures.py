"""Finds why a pod fails to start on its node, from claim conditions, pod events and container states.

Texts are built as a ``Phrase``: a ``str`` that remembers which objects it mentions. The brief output can then replace
the name of a generated claim or device with what the user wrote.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Final

from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.errors import Reason
from dragoman_allocator.objects import ResourceClaim
from dragoman_allocator.objects.meta import Condition
from dragoman_allocator.phrases import Phrase
from dragoman_explain._model.phrases import device_mention
from dragoman_explain._model.pods import ContainerStatus, Detail, Event, PodDetails

_WORDS_IF_FALSE: Final = {"Ready": "is not ready", "NetworkReady": "is not attached"}
"""The conditions of a device in a claim's status, with the words for each if it is false."""
_NO_SANDBOX_YET: Final = "NotAttached"
"""The reason of a false condition that is no failure: the device waits for its pod sandbox."""
_BEFORE_SANDBOX: Final = ("FailedPrepareDynamicResources", "FailedCreatePodSandBox")
"""Reasons of events about failures that are over once the pod has a sandbox."""
_NOT_ATTACHED: Final = "DeviceNotAttached"
"""The reason of the agent's event about a device that it could not attach."""
_AFTER_SANDBOX: Final = ("Pulling", "Pulled", "Created", "Started")
"""Reasons of events that prove that the pod has a sandbox."""
_STARTING: Final = ("", "ContainerCreating", "PodInitializing")
"""Reasons of a waiting container that only say that it has not been created yet."""
_RUNTIME_ERRORS: Final = ("CreateContainerError", "RunContainerError", "StartError")

# The kubelet and the runtime report only text, so the following patterns match their messages.
_ABOUT_DEVICES: Final = re.compile(r"\b(?:CDI|NRI|DRA)\b|(?i:resource ?claim|claim info|dynamic resources)")
_KUBELETS_PREFIX: Final = re.compile(
    r"^(Failed to prepare dynamic resources: )?(.*?NodePrepareResources (of|failed for) (claim|ResourceClaim) \S+ )?"
)
"""What comes before the driver's own error in the event of a failed preparation."""
_TIMED_OUT: Final = re.compile(r"DeadlineExceeded|DEADLINE_EXCEEDED")
"""gRPC's status of a call that the driver has not answered."""
_IF_TIMED_OUT: Final = (
    "; the driver has not answered in time, so see dragoman status --cluster, and restart an agent that hangs"
)
_UNRESOLVABLE: Final = "unresolvable CDI devices "
_REFUSED_BY_AGENT: Final = re.compile(r"container \S+ of .+ waits for |its devices are (still being|attached)")
"""The agent's errors when it refuses the creation of a container, as the kubelet quotes them."""
_BACKOFF: Final = re.compile(r"back-off (?:(\d{1,6})m)?(\d{1,6})s")
"""The minutes and seconds in a message such as ``back-off 2m40s restarting failed container``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeFailure(Reason):
    """A failure on the pod's node, with the ``reason`` and ``message`` of its condition, event or container state.

    From ``Reason`` it inherits ``text``, the sentence to show, and ``claim``, the claim that it is about, if any.
    """

    reason: str
    message: str

    @property
    def prepare_error(self) -> str:
        """The driver's own words if the kubelet could not prepare a claim, otherwise ""."""
        return _KUBELETS_PREFIX.sub("", self.message) if self.reason == "FailedPrepareDynamicResources" else ""

    @property
    def missing_cdi_devices(self) -> list[str]:
        """The CDI devices for which the runtime has no spec."""
        _, marker, names = self.message.partition(_UNRESOLVABLE)
        return names.split(", ") if marker else []

    @property
    def concerns_devices(self) -> bool:
        """Whether the kubelet or the runtime blames a device, and not the container's image or command."""
        if self.prepare_error:
            return True
        # A failure with a claim comes from that claim's status, so a driver reported it, not the kubelet or runtime.
        return not self.claim and _ABOUT_DEVICES.search(self.message) is not None

    def quotes_any(self, messages: Iterable[str]) -> bool:
        """Return whether this failure's message contains one of these messages."""
        return any(message in self.message for message in messages)


def is_failure(condition: Condition) -> bool:
    """Return whether a device's condition says that it could not be prepared or attached."""
    return condition.type in _WORDS_IF_FALSE and condition.status == "False" and condition.reason != _NO_SANDBOX_YET


def of_claim(claim: ResourceClaim) -> Iterator[NodeFailure]:
    """Yield the failures that drivers report in ``status.devices``."""
    for device in claim.status.devices or ():
        for condition in filter(is_failure, device.conditions or ()):
            mention = device_mention(device.driver, device.pool, device.device)
            what = Phrase(mention, f" {_WORDS_IF_FALSE[condition.type]}")
            yield _reported(what, condition.reason, condition.message, claim_name(claim))


def of_pod(pod: PodDetails, events: Iterable[Event]) -> Iterator[NodeFailure]:
    """Yield the failures that still keep a container from starting; ``events`` are the pod's, oldest first."""
    # ``pod.containers`` are the containers' statuses, not their specs.
    failed = {status.name: failure for status in pod.containers if (failure := _failure(status))}
    starting = any(status.state.waiting and status.state.waiting.reason in _STARTING for status in pod.containers)
    # After a reboot the containers stay terminated, and the pod Running, until it has a new sandbox.
    terminated = [container.state.terminated for container in pod.containers]
    restarting = pod.status.phase == "Running" and bool(terminated) and all(terminated)

    has_no_statuses_yet = not pod.containers and pod.status.phase != "Running"

    # Events matter only while a container is yet to start. One that only repeats a container's message is skipped.
    if failed or starting or restarting or has_no_statuses_yet:
        for event in _current(pod, events):
            if not any(failure.message and failure.message in event.text for failure in failed.values()):
                is_unanswered = event.reason == "FailedPrepareDynamicResources" and _TIMED_OUT.search(event.text)
                text = event.text + _IF_TIMED_OUT if is_unanswered else event.text
                yield _reported("the node reports a failure", event.reason, text)

    for name, failure in failed.items():
        yield _reported(f"container {name} cannot start", failure.reason, failure.message)


def other_waits(pod: PodDetails) -> Iterator[str]:
    """Describe containers that wait without a sign of a device failure, such as for their image."""
    for container in pod.containers:
        if container.state.waiting and not _failure(container):
            yield _sentence(
                f"container {container.name} is waiting",
                container.state.waiting.reason,
                container.state.waiting.message,
            )


def is_refusal(event: Event, driver: str) -> bool:
    """Return whether the event says that a container was not created, because devices of the driver were not ready."""
    if event.reason != "Failed":
        return False
    missing_devices = event.text.partition(_UNRESOLVABLE)[2]
    return f"{driver}/" in missing_devices or _REFUSED_BY_AGENT.search(event.text) is not None


def backoff_seconds(waiting: Detail) -> int:
    """Return the length of a container's crash back-off, or 0 if the kubelet does not name it."""
    match = _BACKOFF.search(waiting.message)
    return 60 * int(match[1] or 0) + int(match[2]) if match else 0


def _failure(container: ContainerStatus) -> Detail | None:
    """Return why a waiting container cannot start, if the runtime or a device is the cause."""
    if (waiting := container.state.waiting) is None:
        return None
    if waiting.reason in _RUNTIME_ERRORS or _ABOUT_DEVICES.search(waiting.message):
        return waiting
    last = container.last_state.terminated
    return last if last is not None and last.reason in _RUNTIME_ERRORS else None


def _current(pod: PodDetails, events: Iterable[Event]) -> list[Event]:
    """Return the latest event of each failure, unless the pod has got past that step: events outlive their cause."""
    latest: dict[str, Event] = {}
    for event in events:
        if event.reason == "Started":
            latest.clear()
        elif event.reason in _AFTER_SANDBOX:
            latest = {reason: earlier for reason, earlier in latest.items() if reason not in _BEFORE_SANDBOX}
        elif _is_failure_event(event):
            latest[event.reason] = event
    return [failure for failure in latest.values() if not (failure.reason in _BEFORE_SANDBOX and _has_sandbox(pod))]


def _is_failure_event(event: Event) -> bool:
    if event.reason == "Failed":  # the kubelet uses this reason for images too
        return _ABOUT_DEVICES.search(event.text) is not None
    return event.reason in (*_BEFORE_SANDBOX, _NOT_ATTACHED)


def _has_sandbox(pod: PodDetails) -> bool:
    ready = any(
        (condition.type, condition.status) == ("PodReadyToStartContainers", "True")
        for condition in pod.status.conditions
    )
    return ready or any(container.state.running is not None for container in pod.containers)


def _reported(what: str, reason: str, message: str, claim: str | None = None) -> NodeFailure:
    return NodeFailure(_sentence(what, reason, message), claim, reason=reason, message=" ".join(message.split()))


def _sentence(what: str, reason: str, message: str) -> str:
    return Phrase(what, f" ({reason})" if reason else "", f": {' '.join(message.split())}" if message else "")
