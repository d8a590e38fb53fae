"""Looks up a NetworkAttachmentDefinition by its name for the explainers, as stored or translated."""

import contextlib

from dragoman_hookspecs import InvalidConfig, JsonObject, ObjectReader
from dragoman_kit.commands.kinds import DEVICE_CLASSES, NETWORK_DEFINITIONS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_multus._definition.names import class_name
from dragoman_multus._definition.network import Network, NetworkName
from dragoman_multus._definition.sharing import as_selected
from dragoman_multus._definition.translate import translate


def find_definition(objects: ObjectReader, name: NetworkName) -> JsonObject | None:
    """Return a definition, unless it does not exist or may not be read."""
    return _definitions(objects, name.namespace).get(name.name)


@once_per_reader
def _definitions(objects: ObjectReader, namespace: str) -> dict[str, JsonObject]:
    return {body["metadata"]["name"]: body for body in objects.list(NETWORK_DEFINITIONS, namespace) or ()}


@once_per_reader
def find_network(objects: ObjectReader, name: NetworkName) -> Network | None:
    """Return what a definition describes, if it is found and valid."""
    with contextlib.suppress(InvalidConfig):
        if body := find_definition(objects, name):
            return translate(body)
    return None


def find_served_network(objects: ObjectReader, name: NetworkName) -> Network | None:
    """Return a definition's network with the device that its DeviceClass in the cluster selects.

    A network on a VLAN has either a device of its own, or the one that all VLANs of its trunk or bridge share.
    """
    if (network := find_network(objects, name)) is None:
        return None
    classes = (body for body in objects.list(DEVICE_CLASSES) or () if body["metadata"]["name"] == class_name(name))
    return as_selected(network, next(classes, None))
