"""The objects that the explainers read."""

from __future__ import annotations

from dragoman_hookspecs import JsonObject, ObjectReader
from dragoman_kit.commands.kinds import NETWORK_DEFINITIONS
from dragoman_multus._network import NetworkName


def find_definition(objects: ObjectReader, name: NetworkName) -> JsonObject | None:
    """Return a definition, unless it does not exist or may not be read."""
    found = objects.list(NETWORK_DEFINITIONS, name.namespace) or ()
    return next((each for each in found if each["metadata"]["name"] == name.name), None)
