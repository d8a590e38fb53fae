"""Adds to ``dragoman explain`` why a converted pod has no claim: its annotation or a definition is at fault.

A pod is *converted* when admission replaces its networks annotation with a claim from a template, which the controller
must then create. A ``Cause`` is a problem with advice, and a ``Fact`` is information only.
"""

from collections.abc import Iterator, Sequence
from typing import Final

from dragoman_hookspecs import Cause, ExplainSubject, Fact, InvalidConfig, JsonObject
from dragoman_kit.commands.kinds import NETWORK_DEFINITIONS
from dragoman_kit.json_access import object_at
from dragoman_kit.networks import NetworkState, NetworkStatus
from dragoman_kit.wording import similar_names
from dragoman_multus._definition.names import NETWORKS_ANNOTATION, UNAVAILABLE
from dragoman_multus._definition.network import NetworkName, StaysWithMultus
from dragoman_multus._definition.translate import translate
from dragoman_multus._explain.events import own_events
from dragoman_multus._explain.objects import find_definition
from dragoman_multus._explain.offers import missing_everywhere
from dragoman_multus._explain.origins import classes, template_of
from dragoman_multus._pod import admission, named_networks
from dragoman_multus._pod.annotation import parse_annotation
from dragoman_multus._pod.longhorn import is_longhorn_pod
from dragoman_multus._pod.refusal import Refusal, RefusalCause

_TRY_IT: Final = "to try that, explain the output of dragoman multus convert"


def explain_refusal(request: ExplainSubject) -> Iterator[Cause | Fact]:
    """Yield why the controller has created no template for a pod, or would not for one in a file."""
    pod = request.subject
    # Explain a pod in a file, or a converted pod that cannot start and has no claim with a class yet.
    if _is_new(pod):
        key, explain_networks = NETWORKS_ANNOTATION, _of_new_pod
    elif template_of(pod) and request.stuck and not classes(request):
        key, explain_networks = admission.REQUEST_ANNOTATION, _of_waiting_pod
    else:
        return

    text = object_at(pod, "metadata", "annotations").get(key)
    if not admission.asks_for_networks(text):
        return
    try:
        attachments = parse_annotation(str(text), pod["metadata"]["namespace"])
    except InvalidConfig as error:
        yield _invalid_annotation(request, error)
        return
    names = dict.fromkeys(attachment.network for attachment in attachments)
    yield from explain_networks(request, list(names))


def _is_new(subject: JsonObject) -> bool:
    """Return whether it is the manifest of a pod that the admission policy has yet to convert."""
    if subject["kind"] != "Pod" or template_of(subject) or object_at(subject, "status"):
        return False
    return not (object_at(subject, "spec").get("hostNetwork") or is_longhorn_pod(subject))


def _of_new_pod(request: ExplainSubject, names: Sequence[NetworkName]) -> Iterator[Cause | Fact]:
    causes = _of_definitions(request, names) or _not_offered(request, names)
    yield from causes
    yield Fact(text=f"it gets a claim for its networks ({', '.join(map(str, names))}) when it is created; {_TRY_IT}")


def _of_waiting_pod(request: ExplainSubject, names: Sequence[NetworkName]) -> Iterator[Cause | Fact]:
    # Take the first source that has any cause: the definitions, the controller's event, or the nodes' reports.
    causes = _of_definitions(request, names) or list(_of_event(request, names)) or _not_offered(request, names)
    yield from causes
    if not causes:
        yield Cause(
            text=f"the controller has not yet created the claim for its networks ({', '.join(map(str, names))})",
            advice="wait ten seconds; if it is still missing, check that the controller's pod runs",
        )


def _of_definitions(request: ExplainSubject, names: Sequence[NetworkName]) -> list[Cause]:
    return [cause for name in names for cause in _of_definition(request, name)]


def _not_offered(request: ExplainSubject, names: Sequence[NetworkName]) -> list[Cause]:
    # A new definition waits for nodes to offer it, even if none ever will.
    return [cause for name in names for cause in missing_everywhere(request, name)]


def _invalid_annotation(request: ExplainSubject, error: InvalidConfig) -> Cause:
    why = "; ".join(fault.message if fault.path == "networks" else str(fault) for fault in error.faults)
    return Cause(text=f"its annotation {NETWORKS_ANNOTATION} is invalid: {why}", advice=_correct(request))


def _correct(request: ExplainSubject) -> str:
    if request.workload:
        return f"correct the annotation in the pod template of {request.workload}"
    return "correct the annotation, and recreate the pod"


def _of_definition(request: ExplainSubject, name: NetworkName) -> Iterator[Cause]:
    if (body := find_definition(request.objects, name)) is None:
        if named_networks.is_network(request.objects, name):
            yield Cause(text=named_networks.cause(name.name), advice=named_networks.advice(name.name))
        # Call it missing only if the user can list the namespace's definitions.
        elif request.objects.list(NETWORK_DEFINITIONS, name.namespace) is not None:
            yield _missing(request, name)
        return

    status = NetworkStatus.of(body)  # as the controller has written it on the definition
    by_itself = _translation_status(body)
    if status.state is None:  # the controller has not seen a definition in a file
        status = by_itself
    if status.state is NetworkState.REFUSED:
        # A valid definition is refused for the chart's rules, or for other objects in the cluster.
        is_valid = by_itself.state is NetworkState.READY
        change = "have an administrator resolve that, or change" if is_valid else "correct"
        advice = f"{change} NetworkAttachmentDefinition {name}; the pod then starts by itself"
        yield Cause(text=f"network {name} is refused: {status.message}", advice=advice)
    elif status.state is NetworkState.LEFT_TO_MULTUS:
        advice = f"if Multus runs, list {name.name} in the chart value multus.leftToMultus, and recreate the pod"
        yield Cause(text=f"network {name} needs Multus: {status.message}", advice=advice)


def _translation_status(definition: JsonObject) -> NetworkStatus:
    """Return the status without the rules, which only the controller knows."""
    try:
        translate(definition)
    except StaysWithMultus as error:
        return NetworkStatus(NetworkState.LEFT_TO_MULTUS, str(error))
    except InvalidConfig as error:
        return NetworkStatus(NetworkState.REFUSED, str(error))
    return NetworkStatus(NetworkState.READY)


def _missing(request: ExplainSubject, name: NetworkName) -> Cause:
    """Return the cause for a definition that does not exist, with the one that may be meant."""
    # A user who may not list all namespaces may still list this one.
    bodies = request.objects.list(NETWORK_DEFINITIONS)
    if not bodies:
        bodies = request.objects.list(NETWORK_DEFINITIONS, name.namespace) or ()
    known = sorted(NetworkName(body["metadata"]["namespace"], body["metadata"]["name"]) for body in bodies)
    text, create = f"NetworkAttachmentDefinition {name} does not exist", "create the definition"
    if namesakes := [other for other in known if other.name == name.name]:
        return Cause(
            text=f"{text}; there is one of that name in namespace {namesakes[0].namespace}",
            advice=f"write {namesakes[0]} in the annotation and recreate the pod, or {create} in {name.namespace}",
        )

    # Of equal names, the one in the requested namespace sorts last, and so wins.
    by_name = {other.name: other for other in sorted(known, key=lambda other: other.namespace == name.namespace)}
    close = similar_names(name.name, by_name)
    hint = f" (did you mean {by_name[close[0]]}?)" if close else ""
    return Cause(text=f"{text}{hint}", advice=f"{_correct(request)}; or {create}")


def _of_event(request: ExplainSubject, names: Sequence[NetworkName]) -> Iterator[Cause]:
    """Yield the refusal in the controller's latest event. Only the controller knows about rules and quotas."""
    events = [event for event in own_events(request) if event.get("reason") == UNAVAILABLE]
    if not events:
        return

    refusal = Refusal.of_event(max(events, key=_last_seen))
    if not any(_has_passed(request, refusal, name) for name in names):
        advice = _correct(request) if refusal.cause is RefusalCause.INVALID_ANNOTATION else ""
        yield Cause(text=refusal.message, advice=advice)


def _has_passed(request: ExplainSubject, refusal: Refusal, name: NetworkName) -> bool:
    """Return whether the definition's present state shows that the refusal in an old event no longer applies."""
    if (definition := find_definition(request.objects, name)) is None:
        return False
    if refusal.is_for_missing(name):
        return True
    return refusal.network == name and NetworkStatus.of(definition).state is NetworkState.READY


def _last_seen(event: JsonObject) -> str:
    return str(event.get("lastTimestamp") or event["metadata"].get("creationTimestamp") or "")
