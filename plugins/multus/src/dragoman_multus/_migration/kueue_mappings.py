"""Builds Kueue's ``deviceClassMappings``, which map each generated DeviceClass to a resource name for quotas.

Kueue does not start if the mappings exceed its limits, so classes that do not fit are only reported.
"""

import itertools
import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_multus._definition.names import class_name, tag_class_name
from dragoman_multus._definition.network import Network
from dragoman_multus._pod import vf_count

MAX_MAPPINGS, MAX_CLASSES, MAX_LENGTH = 16, 8, 63
"""Kueue's limits: on the mappings, on the classes in one mapping, and on the characters in a class's name."""
VF_COUNT_RESOURCE: Final = "dragoman.dev/vf-count"

_LINKS: Final = "dragoman.dev/links"
"""The resource name for the classes of networks that have no usable extended resource."""
_RESOURCE: Final = re.compile(r"[a-z0-9][a-z0-9.-]{0,180}/[A-Za-z0-9][A-Za-z0-9_.-]{0,59}(?<![_.-])")
"""A resource name that is short enough to stay valid with a suffix such as ``-2``."""


@dataclass(slots=True)
class Mappings:
    """Kueue's mappings, extended by the generated classes."""

    entries: list[JsonObject]
    """The whole list, with the existing entries."""
    names: dict[str, str] = field(default_factory=dict)
    """The mapped name of each of our classes."""
    added: list[str] = field(default_factory=list)
    """The classes that were not mapped before."""
    too_long: list[str] = field(default_factory=list)
    """The classes that cannot be mapped because of the length of their name."""
    too_many: list[str] = field(default_factory=list)
    """The classes for which no entry has room."""

    @classmethod
    def of(cls, networks: Iterable[Network], existing: Sequence[JsonObject]) -> Mappings:
        """Extend the existing mappings. A network keeps the name of its resource, so that its quotas still count."""
        mappings = cls([entry | {"deviceClassNames": list(entry["deviceClassNames"])} for entry in existing])
        for network in networks:
            resource = network.link.resource_name
            mappings._add(class_name(network.name), resource if _RESOURCE.fullmatch(resource) else _LINKS)
            if network.node_label:
                # A network with a node selector has a second class, whose placeholder device chooses the node.
                mappings._add(tag_class_name(network.name), _LINKS)
        return mappings

    def add_vf_count(self) -> None:
        """Map the class by which a claim counts a node's VFs. Its own name keeps it from using up other quotas."""
        self._add(vf_count.NAME, VF_COUNT_RESOURCE)

    def _add(self, device_class: str, resource: str) -> None:
        if entry := next((mapping for mapping in self.entries if device_class in mapping["deviceClassNames"]), None):
            self.names[device_class] = entry["name"]
        elif len(device_class) > MAX_LENGTH:
            self.too_long.append(device_class)
        elif entry := self._with_room(resource):
            entry["deviceClassNames"].append(device_class)
            self.names[device_class] = entry["name"]
            self.added.append(device_class)
        else:
            self.too_many.append(device_class)

    def _with_room(self, resource: str) -> JsonObject | None:
        """Return an entry for the resource that can take another class, or None if Kueue's limits allow none.

        When ``fast`` is full, the next entries are named ``fast-2``, ``fast-3`` and so on.
        """
        by_name = {entry["name"]: entry for entry in self.entries}
        for number in itertools.count(1):
            name = resource if number == 1 else f"{resource}-{number}"
            if name not in by_name:
                break
            # An entry with sources counts something other than devices.
            if len(by_name[name]["deviceClassNames"]) < MAX_CLASSES and not by_name[name].get("sources"):
                return by_name[name]

        if len(self.entries) >= MAX_MAPPINGS:
            return None
        self.entries.append({"name": name, "deviceClassNames": []})
        return self.entries[-1]
