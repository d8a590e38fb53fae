"""Adds to ``dragoman explain`` why a pod lacks the networks that its owner asked for.

Dragoman serves a pod only if it was *converted*: if admission has replaced its networks annotation with a claim.

A ``Cause`` is a problem with advice, and a ``Fact`` is information only. ``request.subject`` is the pod,
``request.stuck`` is whether it cannot get its devices, and ``request.workload`` is its owner, such as "Job report".
"""

from collections.abc import Iterator
from typing import Final

from dragoman_allocator.accounting.extended import IMPLICIT
from dragoman_hookspecs import Cause, ExplainSubject, Fact, JsonObject, ObjectKind
from dragoman_kit.commands.kinds import PODS
from dragoman_kit.json_access import object_at, objects_at
from dragoman_multus._definition.names import NETWORKS_ANNOTATION
from dragoman_multus._explain.events import own_events
from dragoman_multus._explain.origins import template_of
from dragoman_multus._explain.unconverted import (
    WITHOUT_ADMISSION,
    admission_policies,
    covers,
    multus_links,
    why_left_to_multus,
)
from dragoman_multus._pod import admission, named_networks
from dragoman_multus._pod.annotation import differ
from dragoman_multus._pod.workloads import is_misspelt

_WORKLOADS: Final = {
    **dict.fromkeys(("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet"), "apps/v1"),
    "Job": "batch/v1",
}
_ONLY_NEW: Final = "recreate the pod: it gets its networks only when it is created"


def explain_annotation(request: ExplainSubject) -> Iterator[Cause | Fact]:
    """Yield what keeps Multus's annotation from having an effect on a pod."""
    for finding in _findings(request):
        if request.stuck and isinstance(finding, Cause):
            # None of this keeps a pod from starting.
            yield Fact(text=f"{finding.text}; {finding.advice}")
        else:
            yield finding


def _findings(request: ExplainSubject) -> Iterator[Cause | Fact]:
    pod = request.subject
    if pod["kind"] != "Pod" or object_at(pod, "status").get("phase") in ("Succeeded", "Failed"):
        return

    annotations = object_at(pod, "metadata", "annotations")
    is_converted = bool(template_of(pod))
    if is_converted:
        yield from _changed(request, annotations)
    elif not admission.asks_for_networks(annotations.get(NETWORKS_ANNOTATION)):
        causes = list(_misplaced(pod["metadata"], request.workload)) or list(_of_workload(request))
        yield from causes
        if not (causes or request.claims or request.stuck or _has_limit(pod)):
            yield Fact(text=f"it asks for no extra network in the annotation {NETWORKS_ANNOTATION} either")
    elif object_at(pod, "spec").get("hostNetwork"):
        yield Cause(
            text="it gets no extra link, because it has hostNetwork: true",
            advice="remove hostNetwork and recreate the pod, or remove the annotation and use the node's links",
        )
    else:
        yield from _unconverted(request)


def _has_limit(pod: JsonObject) -> bool:
    """Return whether the pod asks for a class by a limit. It then has no claim until it is scheduled."""
    containers = (*objects_at(pod, "spec", "initContainers"), *objects_at(pod, "spec", "containers"))
    sections = (object_at(container, "resources", part) for container in containers for part in ("limits", "requests"))
    return any(str(key).startswith(IMPLICIT) for section in sections for key in section)


def _unconverted(request: ExplainSubject) -> Iterator[Cause | Fact]:
    """Describe a pod that asks for networks and has no claim for them."""
    links = list(multus_links(object_at(request.subject, "metadata", "annotations")))
    lacks_links = not links and object_at(request.subject, "status").get("phase") == "Running"
    yield from links

    why = why_left_to_multus(request.subject, request.objects)
    if why and lacks_links:
        yield Cause(
            text=f"Multus reports no extra link for it, and Dragoman adds none: {why}",
            advice="check that Multus runs on its node",
        )
    elif why:
        yield Fact(text=f"its networks stay with Multus: {why}")
    elif lacks_links and (network := named_networks.first_in(request.subject, request.objects)):
        text = f"it has no extra link, because {named_networks.cause(network)}"
        yield Cause(text=text, advice=named_networks.advice(network))
    elif lacks_links:
        yield _not_converted(request)


def _changed(request: ExplainSubject, annotations: JsonObject) -> Iterator[Cause]:
    """Yield a cause if a converted pod's annotation has changed since the pod was created."""
    old = str(annotations.get(admission.REQUEST_ANNOTATION, ""))
    new = admission.requested(annotations)
    if not differ(old, new, request.subject["metadata"]["namespace"]):
        return
    if NETWORKS_ANNOTATION in annotations and _is_partly_converted(request):
        yield Cause(text=admission.partly_converted(new), advice=admission.WEBHOOK_ADVICE)
    else:
        old, new = (" ".join(value.split()) for value in (old, new))
        yield Cause(
            text=f"its annotation {NETWORKS_ANNOTATION} was changed from '{old}' to '{new}' after it was created",
            advice=_ONLY_NEW,
        )


def _is_partly_converted(request: ExplainSubject) -> bool:
    """Return whether a webhook has added a network for Multus to the converted pod.

    There are two signs: the annotation names a definition that needs Multus, or the controller has written an event.
    Either is enough, because a tenant may be unable to read the definition, and the event expires.
    """
    if why_left_to_multus(request.subject, request.objects):
        return True
    return any(event.get("reason") == admission.PARTLY_CONVERTED for event in own_events(request))


def _misplaced(metadata: JsonObject, workload: str) -> Iterator[Cause]:
    """Yield a cause for each annotation that misspells Multus's key, and for each label that has such a key."""
    where = f"the pod template of {workload}" if workload else "the pod, and recreate it"
    for key in filter(is_misspelt, map(str, object_at(metadata, "annotations"))):
        yield Cause(
            text=f"it gets no extra link, because the annotation {key} is misspelt",
            advice=f"write {NETWORKS_ANNOTATION} in {where}",
        )
    for key in _like_ours(object_at(metadata, "labels")):
        yield Cause(
            text=f"it gets no extra link, because {key} is a label and not an annotation",
            advice=f"write {NETWORKS_ANNOTATION} under metadata.annotations of {where}",
        )


def _like_ours(keys: JsonObject) -> list[str]:
    return [key for key in map(str, keys) if key == NETWORKS_ANNOTATION or is_misspelt(key)]


def _of_workload(request: ExplainSubject) -> Iterator[Cause]:
    """Yield a cause if the pod's workload asks for networks in a way that has not reached the pod."""
    kind, _, name = request.workload.partition(" ")
    if kind not in _WORKLOADS:
        return

    collection = ObjectKind(_WORKLOADS[kind], kind, f"{kind.lower()}s", namespaced=True)
    workloads = request.objects.list(collection, request.subject["metadata"]["namespace"]) or ()
    workload = next((body for body in workloads if body["metadata"]["name"] == name), {})
    template_annotations = object_at(workload, "spec", "template", "metadata", "annotations")
    if admission.asks_for_networks(template_annotations.get(NETWORKS_ANNOTATION)):
        yield Cause(text=f"it is older than the networks in the pod template of {request.workload}", advice=_ONLY_NEW)
    elif keys := _like_ours(object_at(workload, "metadata", "annotations") | object_at(workload, "metadata", "labels")):
        yield Cause(
            text=f"it gets no extra link, because {keys[0]} is on {request.workload} and not on its pod template",
            advice=f"write {NETWORKS_ANNOTATION} under spec.template.metadata.annotations",
        )


def _not_converted(request: ExplainSubject) -> Cause:
    """Return why admission has not converted an annotated pod, as exactly as the readable objects show it."""
    namespace = request.subject["metadata"]["namespace"]
    start = "it has no extra link, because"
    uncovered = f"the chart value multus.namespaces does not cover namespace {namespace}"
    late = f"its annotation {NETWORKS_ANNOTATION} was added after it was created"
    ask = f"have {namespace} added to multus.namespaces"

    # ``policies`` is None if the user cannot read them. A policy *covers* the namespaces whose pods it converts.
    policies = admission_policies(request.objects)
    covering = [policy for policy in policies or () if covers(policy, namespace)]
    if policies is not None and not covering:
        other = "" if policies else WITHOUT_ADMISSION
        return Cause(text=f"{start} {uncovered}", advice=f"{ask}, then recreate the pod{other}")

    conditions = (condition for policy in covering for condition in policy["spec"].get("matchConditions") or ())
    if any(condition.get("name") == "is-not-left-to-multus" for condition in conditions):
        late = f"multus.leftToMultus names its network, or {late}"
    # Without readable policies, another converted pod shows that the namespace is covered.
    pods = () if covering else request.objects.list(PODS, namespace) or ()
    if covering or any(admission.CONVERTED_LABEL in object_at(pod, "metadata", "labels") for pod in pods):
        return Cause(text=f"{start} {late}, or its namespace was not served then", advice=_ONLY_NEW)
    return Cause(text=f"{start} {uncovered}, or {late}", advice=f"recreate the pod; if that does not help, {ask}")
