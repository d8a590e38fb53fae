"""Validate a pod's ``status.nodeAllocatableResourceClaimStatuses``: the node resources of its claims (KEP-5517).

Each entry says how much of the node's cpu or memory a claim's devices stand for (``mapping``) or cost (``overhead``).
The pod is plain JSON in which each quantity is already parsed. The many other rules for a pod's status have nothing to
do with claims, and are not checked.
"""

from typing import Final

from dragoman_allocator import names
from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation.errors import Errors, invalid

CLAIMS: Final = "nodeAllocatableResourceClaimStatuses"
_AMOUNTS: Final = ("perPod", "perContainer")


def prepare_status(new: JsonObject, old: JsonObject | None, features: Features) -> None:
    """Prepare a status update: keep the stored claim statuses where it omits them (an empty list clears them).

    The node resources are dropped if their feature gate is off, unless the stored pod already has some.
    """
    stored = {} if old is None else old["status"]
    for name in ("resourceClaimStatuses", CLAIMS):
        if name in stored:
            new["status"].setdefault(name, stored[name])
    if not features.on("DRANodeAllocatableResources") and not stored.get(CLAIMS):
        new["status"].pop(CLAIMS, None)


def update_status(pod: JsonObject) -> Errors:
    """Check the entries of the status."""
    references = (*pod["spec"].get("resourceClaims", []), *pod["status"].get("resourceClaimStatuses", []))
    known = {reference.get("resourceClaimName") for reference in references}

    errors: Errors = []
    for index, entry in enumerate(pod["status"].get(CLAIMS, [])):
        path, name = f"status.{CLAIMS}[{index}]", entry.get("resourceClaimName")
        if name is None:
            continue  # one of the rules that Kubernetes generates from its API types reports this
        if name not in known:
            errors.append(invalid(f"{path}.resourceClaimName", name, "no mapping found in pod reference"))

        for at, amount in enumerate(entry.get("mapping", [])):
            errors += _amount(amount, f"{path}.mapping[{at}]", ("quantity",))
        for at, amount in enumerate(entry.get("overhead", [])):
            errors += _amount(amount, f"{path}.overhead[{at}]", _AMOUNTS)
            if not any(field in amount for field in _AMOUNTS):
                text = "at least one of perPod or perContainer must be set"
                errors.append(invalid(f"{path}.overhead[{at}]", "", text))
    return errors


def _amount(value: JsonObject, path: str, members: tuple[str, ...]) -> Errors:
    name = value.get("name", "")
    errors = [
        invalid(f"{path}.{member}", value[member].text, "must be non-negative")
        for member in members
        if member in value and value[member].sign < 0
    ]
    if not names.node_allocatable(name):
        errors.append(invalid(f"{path}.name", name, "must be a node allocatable resource name"))
    return errors
