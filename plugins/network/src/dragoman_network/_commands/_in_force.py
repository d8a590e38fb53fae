"""Finds, for commands, the generated objects that new pods get. After a refused edit they are not the written ones."""

from collections import defaultdict
from collections.abc import Collection

from dragoman_hookspecs import JsonObject, ObjectReader
from dragoman_kit.annotations import FragmentAnnotations, GeneratedAnnotations
from dragoman_kit.commands import kinds
from dragoman_kit.json_access import object_at, text_at
from dragoman_network._state._stored import Stored, driver_of, has_lost_label
from dragoman_network._translation import _managers
from dragoman_network.translate import Translation, translate_as_selected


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


def stored_entry_list(network: JsonObject, objects: ObjectReader) -> str:
    """Return the list that the controller has taken from a plugin's descriptor, or "". The plugin may not be here."""
    manager, name = _managers.needed_manager(network), text_at(network, "metadata", "name")
    for fragment in (objects.list(kinds.CONFIG_FRAGMENTS) or ()) if manager else ():
        annotations = FragmentAnnotations(fragment)
        section = object_at(fragment, "spec", "spec", "deviceManagerConfigs", manager)
        if section and annotations.network == name and not annotations.is_kept:
            return next(iter(section))
    return ""


def translate_as_stored(
    network: JsonObject, objects: ObjectReader, driver: str, selected: Collection[str]
) -> Translation:
    """Translate a Network as the controller has, whose class selects these entries. Raises ``InvalidConfig``."""
    return translate_as_selected(network, driver, selected, stored_entry_list(network, objects))
