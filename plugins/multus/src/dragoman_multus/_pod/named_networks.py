"""Advice for an annotation that names a Network. A pod joins a Network with a limit, and never with the annotation."""

import contextlib

from dragoman_hookspecs import InvalidConfig, JsonObject, ObjectReader
from dragoman_kit.commands.kinds import DEVICE_CLASSES, NETWORK_DEFINITIONS, NETWORKS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.generated import annotation
from dragoman_kit.networks import NETWORK_ANNOTATION
from dragoman_multus._definition.names import NETWORKS_ANNOTATION
from dragoman_multus._definition.network import NetworkName
from dragoman_multus._pod.annotation import parse_annotation


def cause(name: str) -> str:
    """Return why the name has no effect."""
    return f"{name} is a Network, which a pod cannot join by the annotation {NETWORKS_ANNOTATION}"


def advice(name: str) -> str:
    """Return what to write instead."""
    limit = f"deviceclass.resource.kubernetes.io/{name}: 1"
    return f"remove {name} from the annotation, and give a container the limit {limit}"


def is_network(objects: ObjectReader, name: NetworkName) -> bool:
    """Return whether a Network has this name, and no definition is known to have it."""
    if name.name not in _networks(objects):
        return False
    definitions = objects.list(NETWORK_DEFINITIONS, name.namespace) or ()
    return all(body["metadata"]["name"] != name.name for body in definitions)


def first_in(pod: JsonObject, objects: ObjectReader) -> str:
    """Return the first Network that a pod's annotation names, or ""."""
    with contextlib.suppress(InvalidConfig):
        for attachment in parse_annotation(annotation(pod, NETWORKS_ANNOTATION), pod["metadata"]["namespace"]):
            if is_network(objects, attachment.network):
                return attachment.network.name
    return ""


@once_per_reader
def _networks(objects: ObjectReader) -> set[str]:
    if (networks := objects.list(NETWORKS)) is not None:
        return {body["metadata"]["name"] for body in networks}
    # A tenant may be allowed to list only the classes.
    return {annotation(body, NETWORK_ANNOTATION) for body in objects.list(DEVICE_CLASSES) or ()}
