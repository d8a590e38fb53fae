"""Finds, for commands, the generated objects that new pods get. After a refused edit they are not the written ones."""

from collections import defaultdict

from dragoman_hookspecs import JsonObject, ObjectReader
from dragoman_kit.annotations import GeneratedAnnotations
from dragoman_kit.commands import kinds
from dragoman_network._state._stored import Stored, driver_of, has_lost_label


def versions_in_force(objects: ObjectReader, driver: str) -> dict[str, Stored]:
    """Return the class and the pool of each Network that has a class."""
    by_network: defaultdict[str, dict[tuple[str, str], JsonObject]] = defaultdict(dict)
    for kind in (kinds.DEVICE_CLASSES, kinds.ADDRESS_POOLS):
        for body in objects.list(kind) or ():
            if driver_of(body) == driver or has_lost_label(body, driver):
                by_network[GeneratedAnnotations(body).network][kind.kind, body["metadata"]["name"]] = body
    return {name: Stored(name, stored).in_force() for name, stored in by_network.items()}


def entries_in_force(objects: ObjectReader, driver: str) -> defaultdict[str, set[str]]:
    """Return the entries whose devices each Network's class selects."""
    versions = versions_in_force(objects, driver)
    return defaultdict(set, {name: set(stored.entries) for name, stored in versions.items()})
