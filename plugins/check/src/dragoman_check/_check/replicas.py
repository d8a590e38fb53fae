"""Finds what the replicas of a workload have in common, so that it is kept and checked only once.

Replicas are recognized by their content, and not by their owner: during a rollout, or after an edit of a template, the
pods and claims of one owner differ.
"""

import contextlib
from dataclasses import replace
from typing import Any, Final

import msgspec

from dragoman_hookspecs import JsonObject
from dragoman_kit.claims import is_generated
from dragoman_kit.commands.workloads import PodTemplate
from dragoman_kit.json_access import object_at, text_at

_POD_FIELDS: Final = ("resourceClaims", "resources", "overhead", "hostNetwork", "podNetwork", "runtimeClassName")
_CONTAINER_FIELDS: Final = ("name", "resources", "restartPolicy", "securityContext")
_IDENTITY: Final = ("name", "generateName", "uid", "resourceVersion", "creationTimestamp", "ownerReferences")
"""The metadata that Kubernetes chooses for a claim that it generates."""


def reduced(template: PodTemplate) -> PodTemplate:
    """Return a template with only the fields that concern its devices. The template need not be valid."""
    spec = template.body.get("spec")
    if not isinstance(spec, dict):
        return replace(template, body={"spec": spec})

    kept = _only(spec, _POD_FIELDS)
    for key, containers in _only(spec, ("containers", "initContainers")).items():
        is_list = isinstance(containers, list)
        kept[key] = [_only(each, _CONTAINER_FIELDS) for each in containers] if is_list else containers
    if node := spec.get("nodeName"):
        kept["nodeName"] = "any" if isinstance(node, str) else node
    return replace(template, body={"spec": kept})


def _only(value: Any, keys: tuple[str, ...]) -> Any:
    return {key: value[key] for key in keys if key in value} if isinstance(value, dict) else value


def claim_key(body: JsonObject) -> str | None:
    """Return a text that is equal for the equal claims of several pods, or None if Kubernetes did not generate it."""
    if body.get("kind") != "ResourceClaim" or not (text_at(body, "metadata", "uid") and is_generated(body)):
        return None
    metadata = {key: value for key, value in object_at(body, "metadata").items() if key not in _IDENTITY}
    return repr(body | {"metadata": metadata, "status": None})


def sharing(body: JsonObject, previous: JsonObject) -> JsonObject:
    """Return an equal object that takes less memory, because it uses the equal parts of another.

    >>> first = {"name": "web-1", "ports": [80, 443]}
    >>> sharing({"name": "web-2", "ports": [80, 443]}, first)["ports"] is first["ports"]
    True
    """
    with contextlib.suppress(RecursionError, ValueError):
        shared: JsonObject = _shared(body, previous)
        # To Python, true equals 1, and the order of keys does not count.
        if msgspec.json.encode(shared) == msgspec.json.encode(body):
            return shared
    return body


def _shared(value: Any, previous: Any) -> Any:
    if type(value) is dict and type(previous) is dict:
        shared = value.copy()
        for key, inner in value.items():
            other = previous.get(key)
            shared[key] = other if inner == other else _shared(inner, other)
        return shared
    if type(value) is list and type(previous) is list and len(value) == len(previous):
        return [old if new == old else _shared(new, old) for new, old in zip(value, previous, strict=True)]
    return value
