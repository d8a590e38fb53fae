"""Checks MultiNetworkPolicy manifests for ``dragoman config check``.

It uses ``read_policy``, as the nodes and the controller do, so it finds the same mistakes. It also warns of what is
valid but has no effect.
"""

from collections.abc import Iterator, Sequence

from dragoman_hookspecs import ConfigWarning, Fault, JsonObject, rules
from dragoman_kit.schema import Segment, dotted, unknown_key
from dragoman_kit.wording import similar_names
from dragoman_policy._findings import HOLDS_BACK, NAME_A_NETWORK
from dragoman_policy._names import FOR_CLASSES, FOR_DEFINITIONS
from dragoman_policy._policy import Direction, Policy, read_policy, trimmed

_OBJECT_KEYS = ("apiVersion", "kind", "metadata", "spec")
_ANNOTATIONS = (FOR_DEFINITIONS, FOR_CLASSES)


def check_policies(objects: Sequence[JsonObject]) -> list[list[Fault]]:
    """Return each policy's errors and warnings."""
    return [list(_check(body)) for body in objects]


def _check(body: JsonObject) -> Iterator[Fault]:
    metadata = body["metadata"] if isinstance(body.get("metadata"), dict) else {}
    yield from (Fault(key, unknown_key(key, _OBJECT_KEYS)) for key in body if key not in (*_OBJECT_KEYS, "status"))

    name = metadata.get("name")
    if not name:
        prefix = metadata.get("generateName")
        name = f"{prefix}x" if prefix else None  # the x stands for the suffix that the API server generates
    message = rules.dns_subdomain(name) if isinstance(name, str) else "is required, and must be a string"
    if message:
        yield Fault("metadata.name", message)

    policy = read_policy(body)
    spec = trimmed(body)["spec"] or {}
    yield from policy.faults
    if policy.faults:
        return

    if spec.get("podSelector") is None:
        yield Fault("spec.podSelector", "is required; {} selects every pod of the namespace")
    yield from _annotation_warnings(metadata, policy)
    for path in _null_labels(spec, ("spec",)):
        yield Fault(dotted(path), "has no value (null), so the API server drops it and the selector matches more")
    for direction in Direction:
        if spec.get(direction) and direction not in policy.rules:
            yield ConfigWarning(f"spec.{direction}", f"has no effect, because policyTypes lacks {direction.title()}")
    if spec.get("egress") == [] and Direction.EGRESS not in policy.rules:
        yield ConfigWarning("spec.egress", "is empty, which isolates pods only if policyTypes has Egress")


def _null_labels(part: object, path: tuple[Segment, ...]) -> Iterator[tuple[Segment, ...]]:
    """Yield the path of each label without a value in the selectors of a valid spec."""
    if isinstance(part, dict | list):
        for key, value in part.items() if isinstance(part, dict) else enumerate(part):
            if value is None and path[-1] == "matchLabels":
                yield (*path, key)
            elif key != "ipBlock":  # It has no labels, and a policy may have thousands.
                yield from _null_labels(value, (*path, key))


def _annotation_warnings(metadata: JsonObject, policy: Policy) -> Iterator[ConfigWarning]:
    """Yield a warning for each key that looks like a misspelt or misplaced network annotation, or if there is none."""
    misspelt = []
    effect = "" if policy.networks else f", so {HOLDS_BACK}"
    for section in ("annotations", "labels"):
        for key in metadata[section] if isinstance(metadata.get(section), dict) else ():
            if section == "annotations" and key in _ANNOTATIONS:
                continue
            close = similar_names(key, _ANNOTATIONS, cutoff=0.8)
            if close or "policy-for" in key:
                meant = close[0] if close else " or ".join(_ANNOTATIONS)
                message = f"has no effect{effect}; did you mean the annotation {meant}?"
                misspelt.append(ConfigWarning(dotted(("metadata", section, key)), message))
    yield from misspelt

    if not (misspelt or policy.networks):
        message = f"lacks {FOR_DEFINITIONS} and {FOR_CLASSES}{effect}; {NAME_A_NETWORK}"
        yield ConfigWarning("metadata.annotations", message)
