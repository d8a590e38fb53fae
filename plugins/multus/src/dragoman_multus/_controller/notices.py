"""Composes the warning events about converted pods, such as why a pod waits or which of its settings are ignored.

A pod is *converted* if admission has replaced its Multus annotation with a claim from a template. For that template,
the controller has either a ``Request``, which is the claim with notes on it, or a ``Refusal``. A ``Notice`` is one
warning event that is still to be written.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import Final

from dragoman_hookspecs import Cluster, Context
from dragoman_kit.controllers import Notice, Notices
from dragoman_multus._controller import events
from dragoman_multus._controller.requests import Request
from dragoman_multus._controller.watches import Pod, TemplateName
from dragoman_multus._definition.names import NETWORKS_ANNOTATION, UNAVAILABLE
from dragoman_multus._definition.network import DefaultRouteMoved
from dragoman_multus._pod.admission import PARTLY_CONVERTED, WEBHOOK_ADVICE, partly_converted
from dragoman_multus._pod.annotation import differ
from dragoman_multus._pod.refusal import Refusal

_SETTLE_SECONDS: Final = 1
"""How long a warning is delayed, because a pod that is applied together with its definition may be seen first."""


def writer(cluster: Cluster, context: Context) -> Notices[TemplateName]:
    """Return the writer of the notices about each template's pods. It repeats only those of waiting pods."""
    return Notices(
        cluster,
        settle_seconds=_SETTLE_SECONDS,
        repeats=lambda warning: warning.reason == UNAVAILABLE,
        logger=context.logger,
    )


def notice(pod: Pod, reason: str, message: str) -> Notice:
    """Return a warning about a pod."""
    return Notice("v1", "Pod", pod.template.namespace, pod.name, pod.uid, reason, events.shortened(message))


def about(pod: Pod, request: Request | None, refusal: Refusal | None) -> Iterator[Notice]:
    """Yield what a pod's owner should know. ``refusal`` says why its template has no request."""
    if refusal and not pod.has_node:
        yield notice(pod, UNAVAILABLE, refusal.message)
    for reason, message in _messages(pod, request):
        yield notice(pod, reason, message)


def facts(pods: Iterable[Pod], refusal: Refusal | None) -> dict[Notice, Mapping[str, str]]:
    """Return the annotations of the events that report the refusal."""
    return {notice(pod, UNAVAILABLE, refusal.message): refusal.annotations for pod in pods} if refusal else {}


def _messages(pod: Pod, request: Request | None) -> Iterator[tuple[str, str]]:
    """Yield the reason and the message of each warning that is not a refusal."""
    if request:
        notes = (
            note for note in request.notes if not isinstance(note, DefaultRouteMoved) or note.versions & pod.ip_versions
        )
        yield from events.by_reason(notes).items()
        if unused := sorted(set(pod.limits) - request.resources):
            message = f"its limit for {', '.join(unused)} was removed, but none of its networks gives it such a device"
            advice = "add the network of that resource to its annotation, or remove the limit"
            yield "ResourceLimitRemoved", f"{message}: {advice}"

    # ``text.networks`` is the annotation at the pod's creation. Since then, a webhook may have added networks for
    # Multus (``for_multus``), or the pod's owner may have edited the annotation (``requested``).
    if pod.for_multus and differ(pod.text.networks, pod.for_multus, pod.template.namespace):
        yield PARTLY_CONVERTED, f"{partly_converted(pod.for_multus)}: {WEBHOOK_ADVICE}"
    elif differ(pod.text.networks, pod.requested, pod.template.namespace):
        message = f"its annotation {NETWORKS_ANNOTATION} was changed, but only a new pod gets other networks"
        advice = "recreate the pod"
        if pod.is_virtual_machine:
            advice = (
                "KubeVirt migrates the guest by itself for an added or changed network if its workloadUpdateMethods "
                "has LiveMigrate; otherwise migrate or restart the virtual machine"
            )
        yield "NetworkChangeNeedsNewPod", f"{message}: {advice}"

    if pod.is_longhorn:
        message = "Longhorn deletes a pod whose nodeName was moved to an affinity, so its storage network needs Multus"
        yield "NeedsMultus", f"{message}: keep Multus and the chart value multus.coexist=true, and recreate the pod"
