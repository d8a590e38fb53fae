"""Finds the classes and templates whose ``mtu`` would be above a parent's, for ``dragoman config diff``.

The scheduler does not compare the two, so such a pod gets a node and then does not start.
"""

import functools
import json
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from dragoman_check._diff.devices import attribute
from dragoman_check._diff.usage import Classes, Shapes
from dragoman_hookspecs import JsonObject, merge_parameters, values
from dragoman_kit.generated import annotation
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.networks import NETWORK_ANNOTATION
from dragoman_kit.wording import some


class Demand(NamedTuple):
    """An ``mtu``, and the selectors of the devices that must have it."""

    mtu: int
    selectors: Sequence[JsonObject]


def demands(classes: Mapping[str, JsonObject], templates: Sequence[JsonObject], driver: str) -> dict[str, Demand]:
    """Return the demands of the classes and of the templates' requests that set ``mtu``, by a name for the user."""
    found = {}
    for name, body in classes.items():
        parameters = _parameters(objects_at(body, "spec", "config"), driver)
        network = text_at(parameters, "reportAs", "name") or annotation(body, NETWORK_ANNOTATION)
        found[f"network {network}" if network else f"class {name}"] = Demand(_mtu(parameters), _selectors(body))

    for body in templates:
        title = f"template {text_at(body, 'metadata', 'namespace')}/{text_at(body, 'metadata', 'name')}"
        devices = object_at(body, "spec", "spec", "devices")
        for request in objects_at(devices, "requests"):
            for part in objects_at(request, "firstAvailable") or [object_at(request, "exactly")]:
                name = "/".join(filter(None, (text_at(request, "name"), text_at(part, "name"))))
                names = {name, text_at(request, "name")}
                entries = [each for each in objects_at(devices, "config") if names & set(each.get("requests") or names)]
                if device_class := classes.get(text_at(part, "deviceClassName")):
                    selectors = [*_selectors(device_class), *objects_at(part, "selectors")]
                    found[f"request {name} of {title}"] = Demand(_mtu(_parameters(entries, driver)), selectors)
    return {title: demand for title, demand in found.items() if demand.mtu}


def _parameters(entries: Sequence[JsonObject], driver: str) -> JsonObject:
    own = (entry for entry in entries if text_at(entry, "opaque", "driver") == driver)
    return merge_parameters([object_at(entry, "opaque", "parameters") for entry in own])


def _mtu(parameters: JsonObject) -> int:
    mtu = values.INTEGER.normalise(parameters.get("mtu"))
    return mtu if isinstance(mtu, int) else 0


def _selectors(device_class: JsonObject) -> Sequence[JsonObject]:
    return objects_at(device_class, "spec", "selectors")


class MtuCheck:
    """Compares the demands after a change with the parents' MTUs. It leaves out what the change does not touch."""

    def __init__(self, before: Mapping[str, Demand], after: Mapping[str, Demand], driver: str) -> None:
        bodies = {title: {"spec": {"selectors": demand.selectors}} for title, demand in after.items()}
        self.selectors = Classes(bodies, driver)
        self._demands = after
        self._changed = {title for title, demand in after.items() if demand != before.get(title)}
        self._parent = functools.cache(_parent)
        self._nodes: defaultdict[tuple[str, str, int], set[str]] = defaultdict(set)
        """The nodes that fall short, by the demand, the parent and its MTU."""

    def add_node(self, node: str, shapes: Shapes, prospects: Sequence[Mapping[str, str]]) -> None:
        """Check a node's published devices, and the ``prospects``: those that new settings put on a known parent."""
        for shape in set(shapes.values()) if self._demands else ():
            parent, mtu = self._parent(shape)
            if not mtu:
                continue
            titles = set(self.selectors.selecting(shape) & self._changed)
            for known in prospects:
                if known.get("parentIfName") == parent:
                    titles.update(title for title in self._demands if self._may_select(title, known))
            for title in titles:
                if self._demands[title].mtu > mtu:
                    self._nodes[title, parent, mtu].add(node)

    def _may_select(self, title: str, known: Mapping[str, str]) -> bool:
        avoids_small_parents = "parentMtu" in "".join(self.selectors.expressions[title])
        return not avoids_small_parents and self.selectors.may_select(title, known)

    def consequences(self) -> Iterator[str]:
        """Yield a sentence for each demand and parent."""
        for (title, parent, mtu), nodes in sorted(self._nodes.items()):
            wanted = self._demands[title].mtu
            yield (
                f"new pods of {title} could not start on node {some(sorted(nodes))}: mtu {wanted} is above the {mtu} "
                f"of parent {parent}; raise the MTU of {parent} first"
            )


def _parent(shape: str) -> tuple[str, int]:
    device = json.loads(shape)
    parent = attribute(device, "parentIfName") or attribute(device, "pfName")
    return parent, int(object_at(device, "attributes", "parentMtu").get("int", 0))
