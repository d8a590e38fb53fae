"""Finds the Multus definitions that Dragoman serves, and their conflicts, for the commands.

Conflicts are found between *footprints*. A footprint is what a definition occupies: its parent link and addresses.
"""

import contextlib
from collections.abc import Iterator, Sequence

from dragoman_hookspecs import Cause, InvalidConfig, JsonObject, ObjectReader
from dragoman_kit.commands.kinds import DEVICE_CLASSES
from dragoman_kit.json_access import object_at
from dragoman_multus._controller.conflicts import Footprint, Footprints, footprint
from dragoman_multus._controller.definitions import DRIVER_LABEL
from dragoman_multus._definition.names import class_name
from dragoman_multus._definition.network import Network, NetworkName
from dragoman_multus._definition.sharing import as_selected
from dragoman_multus._definition.translate import translate


class ServedNetworks:
    """The translated definitions that have a class of the driver, or all valid ones if the classes are unknown."""

    def __init__(self, definitions: Sequence[JsonObject], objects: ObjectReader, driver: str) -> None:
        self.networks: list[Network] = []
        self._footprints: dict[NetworkName, Footprint] = {}
        classes = objects.list(DEVICE_CLASSES) if definitions else ()
        are_classes_unknown = classes is None  # The user may not list them.
        by_name = {body["metadata"]["name"]: body for body in classes or () if _may_be_of(body, driver)}
        for body in definitions:
            with contextlib.suppress(InvalidConfig):
                network = translate(body)
                device_class = by_name.get(class_name(network.name))
                if device_class or are_classes_unknown:
                    # The class shows whether the network has a device of its own, or shares that of a trunk.
                    self.networks.append(as_selected(network, device_class))
                    self._footprints[network.name] = footprint(network, body)
        self._neighbours = Footprints(self._footprints.values())

    def conflicts(self, name: NetworkName) -> Iterator[Cause]:
        """Yield what the controller reports as ``NetworkConflict``."""
        if own := self._footprints.get(name):
            for conflict in self._neighbours.conflicts(own):
                yield Cause(text=f"network {name} has a conflict: {conflict.message}")


def _may_be_of(device_class: JsonObject, driver: str) -> bool:
    """Return whether a class may belong to the driver. The classes that ``multus convert`` prints have no label."""
    return object_at(device_class, "metadata", "labels").get(DRIVER_LABEL) in (None, driver)
