"""Checks the Services that ask for endpoints on an extra network, for ``dragoman config check``.

They ask through the annotations ``dragoman.dev/network`` and ``dragoman.dev/selector``. The rules are the controller's.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from dragoman_endpoints import _selector
from dragoman_endpoints._objects import NETWORK, SELECTOR, checked_selector
from dragoman_hookspecs import ConfigWarning, Fault, JsonObject, Reference
from dragoman_kit.json_access import list_at, object_at, text_at
from dragoman_kit.schema import dotted, unknown_key

_KEYS = (NETWORK, SELECTOR)


def check_services(objects: Sequence[JsonObject]) -> list[list[Fault]]:
    """Return each Service's errors and warnings. One without our annotations has none."""
    return [list(_faults(body)) for body in objects]


def references(body: JsonObject) -> Iterator[Reference]:
    """Yield the names by which an object refers to others, so that ``config check`` can find a misspelt one.

    An annotated Service names a network, and values of pod labels. A StatefulSet with claims names its Service.
    """
    namespace = text_at(body, "metadata", "namespace")
    if body.get("kind") == "StatefulSet" and list_at(body, "spec", "template", "spec", "resourceClaims"):
        service = text_at(body, "spec", "serviceName")
        yield Reference(path="spec.serviceName", name=service, kinds=("Service",), namespace=namespace)
    if body.get("kind") != "Service":
        return

    network_namespace, _, name = text_at(body, "metadata", "annotations", NETWORK).strip().rpartition("/")
    yield Reference(
        path=dotted(("metadata", "annotations", NETWORK)),
        name=name,
        kinds=("NetworkAttachmentDefinition",) if network_namespace else ("DeviceClass", "NetworkAttachmentDefinition"),
        namespace=network_namespace or namespace,
    )

    try:
        selector = _selector.parse(text_at(body, "metadata", "annotations", SELECTOR))
    except ValueError:
        return  # ``check_services`` reports it
    path = dotted(("metadata", "annotations", SELECTOR))
    for condition in selector.match_expressions:
        for value in condition.values:
            yield Reference(path=path, name=value, kinds=(f"{condition.key} label",), namespace=namespace)


def _faults(body: JsonObject) -> Iterator[Fault]:
    metadata = object_at(body, "metadata")
    annotations = object_at(metadata, "annotations")

    for key in annotations:
        if key not in _KEYS and "dragoman" in key.rpartition("/")[0].lower():
            yield ConfigWarning(dotted(("metadata", "annotations", key)), unknown_key(key, _KEYS))
    for key in _KEYS:
        if key in object_at(metadata, "labels") and key not in annotations:
            yield ConfigWarning(dotted(("metadata", "labels", key)), "has no effect as a label; move it to annotations")

    ours = {key: annotations[key] for key in _KEYS if key in annotations}
    if not_text := [key for key, value in ours.items() if not isinstance(value, str)]:
        examples = {NETWORK: "storage", SELECTOR: "app=db"}
        for key in not_text:
            yield Fault(dotted(("metadata", "annotations", key)), f'must be text, such as "{examples[key]}"')
    elif ours:
        try:
            checked_selector(object_at(body, "spec"), ours)
        except ValueError as error:
            yield Fault("", str(error))
