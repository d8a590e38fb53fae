"""Finds the managers of the devices that selectors match, if the input of ``config check`` has ResourceSlices."""

from collections.abc import Iterable, Mapping
from typing import Final

from dragoman_allocator.cel.reads import Selection
from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import object_at, objects_at, text_at

_MANAGER: Final = "deviceManager"
type _Values = frozenset[tuple[str, object]]
"""Some attributes of a device, by name. The value is None if selectors cannot be compared with it, as for a version."""


class PublishedDevices:
    """One driver's devices in the given slices."""

    def __init__(self, slices: Iterable[JsonObject] = (), driver: str = "") -> None:
        self._driver = driver
        self._attributes = [
            object_at(device, "basic", "attributes") or object_at(device, "attributes")  # v1beta1, in old files
            for body in slices
            if text_at(body, "spec", "driver") == driver
            for device in objects_at(body, "spec", "devices")
        ]
        self._distinct: dict[frozenset[str], set[_Values]] = {}
        """By the names that selectors read, the combinations of their values. A large cluster has few of those."""

    def managers(self, selection: Selection) -> set[str]:
        """Return the types of the managers with a device that may match."""
        names = frozenset({_MANAGER, *selection.attributes})
        if names not in self._distinct:
            self._distinct[names] = {self._values(attributes, names) for attributes in self._attributes}

        needed = set(filter(selection.needs, names))
        types = set()
        for values in map(dict, self._distinct[names]):
            comparable = {name: value for name, value in values.items() if value is not None}
            if _MANAGER in comparable and needed <= values.keys() and selection.allows(comparable):
                types.add(str(comparable[_MANAGER]))
        return types

    def _values(self, attributes: Mapping[str, object], names: Iterable[str]) -> _Values:
        values = {}
        for name in names:
            if typed := object_at(attributes, name) or object_at(attributes, f"{self._driver}/{name}"):
                value = typed.get("string", typed.get("int", typed.get("bool")))
                values[name] = value if isinstance(value, str | int) else None
        return frozenset(values.items())
