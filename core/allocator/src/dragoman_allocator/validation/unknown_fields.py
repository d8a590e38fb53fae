"""Find the fields of a manifest that the API does not have, and guess what their author meant.

The field may be misspelt, or belong at another level. These guesses are added to the messages for the author.
"""

from collections import deque
from collections.abc import Iterable, Iterator, Mapping
from difflib import get_close_matches
from functools import cache
from typing import Any

from dragoman_allocator.validation import pod_spec
from dragoman_allocator.validation.types import Type, schema

type Structs = Mapping[str, Mapping[str, str]]
"""By struct, each field and the struct that it holds, alone or in a list."""


def of_pod(pod: Any) -> Iterator[str]:
    """Yield the paths of a pod's unknown fields."""
    return _walk(pod, _structs("v1"), "Pod", "")


def hint(kind: str, version: str, path: str) -> str:
    """Return advice for the unknown field at ``path``, or an empty string."""
    structs = _structs(version)
    *parents, name = (step.partition("[")[0] for step in path.split("."))

    # Follow the path down to the struct that has the unknown field. Keep each struct on the way, with its path.
    struct, prefix = kind, ""
    ancestors = [(struct, prefix)]
    for parent in parents:
        struct = structs.get(struct, {}).get(parent, "")
        prefix += f"{parent}."
        ancestors.append((struct, prefix))

    # Common mistakes have their own advice.
    if (struct, name) == ("PodClaim", "source"):
        return "source was removed in Kubernetes 1.31; move its content up one level"
    if (kind, name) == ("Pod", "claims"):
        return "a pod lists claims in spec.resourceClaims, a container in resources.claims"
    # Only v1beta1 has ``basic``, and only v1beta1 lacks ``exactly``.
    other_versions_field = "exactly" if version == "v1beta1" else "basic"
    if name == other_versions_field:
        return f"{version} has no {name}; move its content up one level"

    # Look for a field of this name below the nearest ancestor that has one, and only then for a similar name.
    for ancestor, prefix in reversed(ancestors):
        if place := _find(structs, ancestor, name):
            return f"it belongs at {prefix}{place}"
    similar = closest(name, structs.get(struct, ()))
    return f"did you mean {similar}?" if similar else ""


def closest(name: str, known: Iterable[str], cutoff: float = 0.7) -> str:
    """Return the known name that looks most like ``name``, ignoring case, or "" if none is similar.

    ``cutoff`` is the least similarity that counts, from 0 to 1.
    """
    by_lower = {candidate.lower(): candidate for candidate in known}
    matches = get_close_matches(name.lower(), by_lower, n=1, cutoff=cutoff)
    return by_lower[matches[0]] if matches else ""


@cache
def _structs(version: str) -> Structs:
    structs = {name: {field: _held(kind) for field, kind in row.items()} for name, row in schema(version).items()}
    return {**structs, **pod_spec.FIELDS}


def _held(kind: Type) -> str:
    """Return the name of the struct that a field of this type holds, or ""."""
    while kind.kind in ("pointer", "list"):
        kind = kind.of
    return kind.name if kind.kind == "struct" else ""


def _walk(value: Any, structs: Structs, struct: str, path: str) -> Iterator[str]:
    """Yield the paths of the unknown fields in a value that should be the struct ``struct``, or a list of them."""
    items = {f"{path}[{index}]": item for index, item in enumerate(value)} if isinstance(value, list) else {path: value}
    for at, item in items.items():
        if not isinstance(item, dict):
            continue
        for name, inner in item.items():
            here = f"{at}.{name}" if at else name
            if name not in structs[struct]:
                yield here
            elif structs[struct][name]:
                yield from _walk(inner, structs, structs[struct][name], here)


def _find(structs: Structs, start: str, name: str) -> str:
    """Return the shortest path from a struct to a field of this name."""
    queue = deque([(start, "")])
    while queue:
        struct, prefix = queue.popleft()
        fields = structs.get(struct, {})
        if name in fields:
            return prefix + name
        queue += [(held, f"{prefix}{field}.") for field, held in fields.items() if held and field != "status"]
    return ""
