"""Reads the objects that are stored for one Network.

The class decides which version is *in force*: the one that new pods get. It selects the entries of fragments, and names
the pool. Other fragments belong to an edit that is not complete, or are kept for running pods.
"""

import shlex
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_kit.annotations import FragmentAnnotations, GeneratedAnnotations
from dragoman_kit.generated import annotation, fragment_entries
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.networks import NETWORK_ENTRY
from dragoman_network.translate import DRIVER_LABEL

UID_ANNOTATION: Final = "network.dragoman.dev/uid"
"""On a class: the UID of its Network, which tells it from the class of an earlier Network of that name."""

type Objects = Mapping[tuple[str, str], JsonObject]
"""By kind and name."""


@dataclass(frozen=True, slots=True)
class Stored:
    """The generated objects of the Network ``name``."""

    name: str
    objects: Objects

    @property
    def device_class(self) -> JsonObject | None:
        """Its class."""
        return self.objects.get(("DeviceClass", self.name))

    @property
    def pool(self) -> JsonObject | None:
        """Its pool, which may be retired."""
        return self.objects.get(("AddressPool", self.name))

    @property
    def fragments(self) -> list[JsonObject]:
        """All of its fragments."""
        return [body for (kind, _), body in self.objects.items() if kind == "ConfigFragment"]

    @property
    def parameters(self) -> JsonObject:
        """The parameters of its class."""
        config = next(iter(objects_at(self.device_class, "spec", "config")), None)
        return object_at(config, "opaque", "parameters")

    @property
    def entries(self) -> list[str]:
        """The entries that its class selects: one for each parent."""
        selector = next(iter(objects_at(self.device_class, "spec", "selectors")), None)
        quoted = text_at(selector, "cel", "expression").split('"')
        return list(filter(NETWORK_ENTRY.fullmatch, quoted))

    @property
    def rivals(self) -> set[str]:
        """The Networks that its fragments list as rivals, except for those fragments that are kept for running pods."""
        fragments = map(FragmentAnnotations, self.fragments)
        return {name for fragment in fragments if not fragment.is_kept for name in fragment.rivals}

    def has_vlan_of(self, fragment: JsonObject) -> bool:
        """Return False if a fragment shares its entry with other VLANs, and asks for another one than the class."""
        return str(FragmentAnnotations(fragment).vlan) in ("0", str(self.parameters.get("vlan")))

    def in_force(self) -> Stored:
        """Return the objects that new pods get."""
        entries, has_pool = self.entries, text_at(self.parameters, "addressFrom", "pool") == self.name

        def is_in_force(kind: str, body: JsonObject) -> bool:
            if kind == "ConfigFragment":
                is_selected = not entry_names(body).isdisjoint(entries) and self.has_vlan_of(body)
                return is_selected and not FragmentAnnotations(body).is_kept
            return kind == "DeviceClass" or has_pool

        return Stored(self.name, {key: body for key, body in self.objects.items() if is_in_force(key[0], body)})

    def is_of(self, network: JsonObject) -> bool:
        """Return whether there is a class, and it is not that of an earlier Network with the same name."""
        if self.device_class is None:
            return False
        return annotation(self.device_class, UID_ANNOTATION) in ("", network["metadata"]["uid"])


def by_key(*bodies: JsonObject | None) -> dict[tuple[str, str], JsonObject]:
    """Return manifests by kind and name, without None."""
    return {(body["kind"], body["metadata"]["name"]): body for body in bodies if body}


def entry_names(fragment: JsonObject) -> set[str]:
    """Return the names of the entries that a fragment adds."""
    return {text_at(item, "name") for items in fragment_entries(fragment).values() for item in items}


def driver_of(body: JsonObject) -> str:
    """Return the driver whose controller may write an object, or ""."""
    return text_at(body, "metadata", "labels", DRIVER_LABEL)


def has_lost_label(body: JsonObject, driver: str) -> bool:
    """Return whether an object was generated for this driver, and its label was removed or changed."""
    annotations = GeneratedAnnotations(body)
    return bool(annotations.network) and annotations.driver in ("", driver) and driver_of(body) != driver


def label_command(kind: str, name: str, driver: str) -> str:
    """Return the command that puts the label back."""
    return shlex.join(["kubectl", "label", "--overwrite", kind.lower(), name, f"{DRIVER_LABEL}={driver}"])
