"""Checks the Services that ask for endpoints on an extra network, for ``dragoman config check``.

Such a Service names the network in the annotation ``dragoman.dev/network``, and selects its pods with
``dragoman.dev/selector``. ``check_services`` applies the same rules as the controller that writes the EndpointSlices.

``references`` serves the command's search for misspelt names. Each ``Reference`` is a name that an object uses. The
command looks for that name among the other manifests, and warns if it finds only a similar one.
"""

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
    """Yield the names that a Service or a StatefulSet uses. The command ignores a reference whose name is empty."""
    namespace = text_at(body, "metadata", "namespace")
    if body.get("kind") == "Service":
        yield _network_reference(body, namespace)
        yield from _label_references(body, namespace)
    elif body.get("kind") == "StatefulSet" and list_at(body, "spec", "template", "spec", "resourceClaims"):
        # Its pods get their DNS names under this Service.
        service = text_at(body, "spec", "serviceName")
        yield Reference(path="spec.serviceName", name=service, kinds=("Service",), namespace=namespace)


def _network_reference(service: JsonObject, namespace: str) -> Reference:
    """Return the network that a Service names. Its name is empty if the Service lacks the annotation."""
    network_namespace, _, name = text_at(service, "metadata", "annotations", NETWORK).strip().rpartition("/")
    return Reference(
        path=dotted(("metadata", "annotations", NETWORK)),
        name=name,
        kinds=("NetworkAttachmentDefinition",) if network_namespace else ("DeviceClass", "NetworkAttachmentDefinition"),
        namespace=network_namespace or namespace,
    )


def _label_references(service: JsonObject, namespace: str) -> Iterator[Reference]:
    """Yield the label values that a Service selects.

    For ``app=db``, that is the name ``db`` of the kind ``app label``, which is the command's term for that pod label.
    """
    try:
        selector = _selector.parse(text_at(service, "metadata", "annotations", SELECTOR))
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
