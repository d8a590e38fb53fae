"""Adds to ``dragoman status`` the pods that ask for networks, and get them neither from Dragoman nor from Multus.

Dragoman serves a pod only if an admission policy has *converted* it, that is, replaced its networks annotation with a
claim. An unconverted pod starts without an error. It has no claim, so neither the agents nor the controller ever see
it, and only a command can report it.
"""

import contextlib
import json
from collections import defaultdict
from collections.abc import Iterator
from typing import Final

from dragoman_hookspecs import (
    Cause,
    ExplainStatus,
    Fact,
    InvalidConfig,
    JsonObject,
    ObjectKind,
    ObjectReader,
    Problem,
)
from dragoman_kit.commands.kinds import NETWORK_DEFINITIONS
from dragoman_kit.json_access import object_at
from dragoman_kit.networks import NetworkState, NetworkStatus
from dragoman_kit.wording import some
from dragoman_multus._definition.names import NETWORKS_ANNOTATION
from dragoman_multus._explain.objects import find_definition
from dragoman_multus._explain.origins import template_of
from dragoman_multus._pod import admission, named_networks
from dragoman_multus._pod.annotation import parse_annotation
from dragoman_multus._pod.longhorn import NEEDS_MULTUS, is_longhorn_pod

_STATUS: Final = "k8s.v1.cni.cncf.io/network-status"
_POLICIES: Final = ObjectKind("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicy", "mutatingadmissionpolicies")
WITHOUT_ADMISSION: Final = "; before Kubernetes 1.36, use 'dragoman multus convert' instead"


def explain_unconverted(request: ExplainStatus) -> Iterator[Problem | Cause]:
    """Yield a problem for each namespace in which such pods run."""
    if not request.objects.list(NETWORK_DEFINITIONS):
        return  # The search is expensive, and this cluster does not use Multus's networks.
    # The API server cannot select by annotation, but it can leave out the converted pods.
    if (pods := request.running_pods(f"!{admission.CONVERTED_LABEL}")) is None:
        yield Cause(text="it was not checked whether annotated pods run without their links: you may not list pods")
        return

    by_cause = defaultdict(list)
    for pod in pods:
        if _lacks_links(pod, request.objects):
            network = named_networks.first_in(pod, request.objects)
            by_cause[pod["metadata"]["namespace"], network].append(pod["metadata"]["name"])
    for (namespace, network), names in sorted(by_cause.items()):
        yield _problem(namespace, sorted(names), network, admission_policies(request.objects))


def _lacks_links(pod: JsonObject, objects: ObjectReader) -> bool:
    annotations = object_at(pod, "metadata", "annotations")
    if template_of(pod) or pod["spec"].get("hostNetwork") or pod["metadata"].get("deletionTimestamp"):
        return False
    if not admission.asks_for_networks(annotations.get(NETWORKS_ANNOTATION)):
        return False
    return not any(multus_links(annotations)) and not why_left_to_multus(pod, objects)


def _problem(namespace: str, names: list[str], network: str, policies: list[JsonObject] | None) -> Problem:
    """Return the problem of some pods. ``network`` is the Network that their annotation names, or ""."""
    pods = some([f"{namespace}/{name}" for name in names])
    message = f"pod {pods}: running without the links that the annotation {NETWORKS_ANNOTATION} asks for"
    if network:
        message += f"; {network} is a Network"
        advice = named_networks.advice(network)
    elif policies is None:
        advice = f"check that the chart value multus.namespaces covers namespace {namespace}, then recreate the pods"
    elif any(covers(policy, namespace) for policy in policies):
        advice = "recreate the pods: a pod gets its networks only when it is created"
    else:
        message += f"; Dragoman does not serve namespace {namespace}, and Multus reports no link"
        advice = f"add {namespace} to the chart value multus.namespaces, then recreate the pods"
        if not policies:
            advice += WITHOUT_ADMISSION
    return Problem(reason="PodWithoutNetworks", message=message, advice=advice)


def admission_policies(objects: ObjectReader) -> list[JsonObject] | None:
    """Return the chart's policies that convert pods, or None if they are unknown."""
    if (policies := objects.list(_POLICIES)) is None:
        return None
    return [policy for policy in policies if policy["metadata"]["name"].endswith(f"-{admission.POLICY}")]


def why_left_to_multus(pod: JsonObject, objects: ObjectReader) -> str:
    """Return why recreating the pod would not give it Dragoman's links, or ""."""
    annotations = object_at(pod, "metadata", "annotations")
    if is_longhorn_pod(pod):
        return NEEDS_MULTUS
    if "kubernetes.io/config.mirror" in annotations:
        return "a static pod cannot have claims"
    if not object_at(pod, "status"):
        return ""  # explain_refusal checks the definitions of a new pod

    with contextlib.suppress(InvalidConfig):
        for attachment in parse_annotation(annotations[NETWORKS_ANNOTATION], pod["metadata"]["namespace"]):
            definition = find_definition(objects, attachment.network)
            if not definition:
                continue
            status = NetworkStatus.of(definition)
            if status.state is NetworkState.LEFT_TO_MULTUS:
                return f"network {attachment.network} needs Multus ({status.message})"
    return ""


def multus_links(annotations: JsonObject) -> Iterator[Fact]:
    """Yield the extra links that Multus reports for a pod."""
    # The pod's owner can write anything here.
    with contextlib.suppress(KeyError, TypeError, ValueError, AttributeError, RecursionError):
        for entry in json.loads(annotations[_STATUS]):
            if not entry.get("default"):
                addresses = ", ".join(entry.get("ips") or ["none"])
                text = f"network {entry['name']}, from Multus and not from Dragoman; addresses: {addresses}"
                yield Fact(interface=str(entry.get("interface", "")), text=text)


def covers(policy: JsonObject, namespace: str) -> bool:
    """Return whether an admission policy converts the pods of a namespace."""
    # The chart's policy lists its namespaces as the values of an expression. Without expressions, it covers all.
    terms = object_at(policy, "spec", "matchConstraints", "namespaceSelector").get("matchExpressions") or ()
    return all(namespace in (term.get("values") or ()) for term in terms)
