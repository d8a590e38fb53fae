"""Words node selectors and allocated devices for a report, and why a selector rules out a node."""

from collections.abc import Mapping

from dragoman_allocator.allocation.node_match import selector_matches
from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.objects import (
    AllocationResult,
    DeviceResult,
    Node,
    NodeSelector,
    NodeSelectorRequirement,
    ResourceClaim,
)
from dragoman_allocator.phrases import Phrase, joined, path
from dragoman_allocator.reasons.survey import parts
from dragoman_explain._model.phrases import claim_mention
from dragoman_explain._model.pods import PodDetails
from dragoman_kit import titles

_SIGNS: Mapping[str, str] = {"In": "in", "NotIn": "not in", "Gt": ">", "Lt": "<"}


def selector_text(selector: NodeSelector | None) -> str:
    """Format a node selector."""
    if selector is None:
        return "all nodes"
    terms = [
        " and ".join(map(_requirement, [*(term.match_fields or ()), *(term.match_expressions or ())]))
        for term in selector.node_selector_terms
    ]
    return "nodes with " + " or ".join(terms)


def misses(claim: ResourceClaim, node: Node) -> str | None:
    """Return why a claim's allocation is unusable on a node; None if it is usable or there is none."""
    allocation = claim.status.allocation
    if allocation is None or allocation.node_selector is None:
        return None
    try:
        if selector_matches(allocation.node_selector, node):
            return None
    except InvalidInput as error:
        return Phrase(claim_mention(claim_name(claim)), f": {error}")
    where = selector_text(allocation.node_selector)
    return Phrase(claim_mention(claim_name(claim)), f" is allocated already, for {where} only")


def excludes(pod: PodDetails, node: Node) -> str:
    """Return why the pod's node selector or required node affinity rules out a node whose labels are known."""
    labels, affinity = node.metadata.labels, pod.spec.affinity.node_affinity.required
    if labels is None:
        return ""
    if missing := [f"{key}={value}" for key, value in pod.spec.node_selector.items() if labels.get(key) != value]:
        return f"the pod's nodeSelector needs the label {', '.join(missing)}"
    if affinity is not None and not selector_matches(affinity, node):
        return f"the pod's node affinity allows only {selector_text(affinity)}"
    return ""


def classes_of(claim: ResourceClaim) -> dict[str, str]:
    """Return the class of each request and subrequest."""
    return {name: part.device_class_name for whole in claim.spec.devices.requests or () for name, part in parts(whole)}


def device_text(result: DeviceResult, device_class: str = "") -> str:
    """Format one allocation result: request, device, share and amounts."""
    device: str = path(result.driver, result.pool, result.device)
    if device_class and titles.is_generated(result.device) and not result.admin_access:
        device = titles.device(result.device, device_class)
    is_of_limit = device_class and titles.OF_LIMIT.fullmatch(result.request)
    remarks = ""
    if result.consumed_capacity:
        remarks += f" ({', '.join(f'{name} {amount}' for name, amount in sorted(result.consumed_capacity.items()))})"
    if result.admin_access:
        remarks += " (admin access)"
    return Phrase(f"{device_class if is_of_limit else result.request}: ", device, remarks)


def allocation_text(allocation: AllocationResult, classes: Mapping[str, str]) -> str:
    """Format all results of one allocation. ``classes`` has the class of each request."""
    results = allocation.devices.results or ()
    return joined(", ", (device_text(result, classes.get(result.request, "")) for result in results)) or "no devices"


def _requirement(requirement: NodeSelectorRequirement) -> str:
    key = "name" if requirement.key == "metadata.name" else requirement.key
    values = requirement.values or []
    if requirement.operator in ("Exists", "DoesNotExist"):
        return key if requirement.operator == "Exists" else f"no {key}"
    if requirement.operator == "In" and len(values) == 1:
        return f"{key} {values[0]}"
    return f"{key} {_SIGNS.get(requirement.operator, requirement.operator)} {', '.join(values)}"
