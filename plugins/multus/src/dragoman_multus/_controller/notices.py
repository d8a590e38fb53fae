"""Events about converted pods."""

from __future__ import annotations

import math
import time
from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

from dragoman_hookspecs import Cluster, Context
from dragoman_multus._annotation import differ
from dragoman_multus._controller import events
from dragoman_multus._controller.requests import Request
from dragoman_multus._controller.watches import Pod, TemplateName
from dragoman_multus._names import NETWORKS_ANNOTATION, UNAVAILABLE
from dragoman_multus._refusal import Refusal

_SETTLE_SECONDS: Final = 1
_REPEAT_SECONDS: Final = 600


class PodNotice(NamedTuple):
    """A warning about a pod."""

    pod: str
    uid: str
    reason: str
    message: str
    refusal: Refusal | None = None


class PodNotices:
    """Writes each notice once. Those of waiting pods are repeated, because events expire."""

    def __init__(self, cluster: Cluster, context: Context) -> None:
        self._cluster = cluster
        self._context = context
        self._due: dict[TemplateName, dict[PodNotice, float]] = {}

    def report(self, name: TemplateName, notices: Iterable[PodNotice]) -> float | None:
        """Take all notices about a template's pods, and write those that are due. Return the seconds to the next."""
        now, known = time.monotonic(), self._due.get(name, {})
        # A pod that is applied together with its definition may be seen first.
        due = {each: known.get(each, now + _SETTLE_SECONDS) for each in notices}
        if due:
            self._due[name] = due
        else:
            self._due.pop(name, None)
        for notice in [each for each in due if due[each] <= now]:
            subject = {"apiVersion": "v1", "kind": "Pod", "namespace": name.namespace, "name": notice.pod}
            subject["uid"] = notice.uid
            facts = notice.refusal.annotations if notice.refusal else None
            events.warn(self._cluster, self._context, subject, notice.reason, notice.message, annotations=facts)
            due[notice] = now + _REPEAT_SECONDS if notice.reason == UNAVAILABLE else math.inf
        soonest = min(due.values(), default=math.inf)
        return soonest - now if soonest < math.inf else None


def about(pod: Pod, request: Request | None, refusal: Refusal | None) -> Iterator[PodNotice]:
    """Yield what a pod's owner should know. ``refusal`` says why its template has no request."""
    if refusal and not pod.has_node:
        yield PodNotice(pod.name, pod.uid, UNAVAILABLE, refusal.message, refusal)
    for reason, message in _messages(pod, request):
        yield PodNotice(pod.name, pod.uid, reason, message)


def _messages(pod: Pod, request: Request | None) -> Iterator[tuple[str, str]]:
    if request:
        yield from events.by_reason(request.notes).items()
        if unused := sorted(set(pod.limits) - request.resources):
            message = f"its limit for {', '.join(unused)} was removed, but none of its networks gives it such a device"
            yield "ResourceLimitRemoved", message
    if differ(pod.text, pod.requested, pod.template.namespace):
        message = f"its annotation {NETWORKS_ANNOTATION} was changed, but only a new pod gets other networks"
        yield "NetworkChangeNeedsNewPod", f"{message}: recreate the pod, or restart or migrate its virtual machine"
    if pod.is_longhorn:
        message = "Longhorn deletes a pod whose nodeName was moved to an affinity, so its storage network needs Multus"
        yield "NeedsMultus", f"{message}: keep Multus and the chart value multus.coexist=true, and recreate the pod"
