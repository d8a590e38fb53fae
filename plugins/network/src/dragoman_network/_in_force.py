"""Finds the generated objects that new pods get. After an invalid edit, they are those of the last valid version."""

from collections import defaultdict
from collections.abc import Iterator

from dragoman_hookspecs import JsonObject, ObjectKind, ObjectReader
from dragoman_kit.commands.kinds import CONFIG_FRAGMENTS
from dragoman_kit.generated import annotation
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.networks import NETWORK_ANNOTATION
from dragoman_network.translate import DRIVER_LABEL, KEPT_ANNOTATION


def objects_in_force(objects: ObjectReader, kind: ObjectKind, driver: str) -> Iterator[tuple[str, JsonObject]]:
    """Yield the objects of a kind, each with the name of its Network."""
    for body in objects.list(kind) or ():
        is_ours = text_at(body, "metadata", "labels", DRIVER_LABEL) == driver
        if is_ours and not annotation(body, KEPT_ANNOTATION):
            yield annotation(body, NETWORK_ANNOTATION), body


def entries_in_force(objects: ObjectReader, driver: str) -> defaultdict[str, set[str]]:
    """Return the names of the entries that each Network adds to the nodes' settings."""
    entries: defaultdict[str, set[str]] = defaultdict(set)
    for network, fragment in objects_in_force(objects, CONFIG_FRAGMENTS, driver):
        for section in object_at(fragment, "spec", "spec", "deviceManagerConfigs").values():
            entries[network].update(text_at(item, "name") for key in section for item in objects_at(section, key))
    return entries
