"""Compares the parent, VLAN and MTU of a running pod's link with those that a new link would get on the same node.

These settings come from the parameters, or else from the device. An *offer* is what one device gives to a claim that
has no parameters. ``offers`` finds the devices that the claim could get today, and ``changes`` does the comparison.
"""

import itertools
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import lru_cache, partial
from typing import Final, NamedTuple

import msgspec

from dragoman_allocator.cel import Environment, reads
from dragoman_allocator.decode import decode, to_json
from dragoman_allocator.errors import AllocatorError
from dragoman_allocator.objects import Device
from dragoman_explain._outdated.records import Change, Offer, PodLink, compare, number
from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at

_ANY_MTU: Final = 65535
_CACHED_DEVICES: Final = 10_000
"""Most devices are the same on all nodes, so a selector is evaluated once for them."""


class Selection(NamedTuple):
    """What a new claim would ask of a node, and the ``device`` that the old one has."""

    node: str
    device: str
    selectors: tuple[str, ...]


class Candidate(NamedTuple):
    """A device that a new claim could get."""

    node: str
    name: str
    manager: str
    links: int | None
    """How many claims it can serve at once, or None if that is not known."""
    offer: Offer


class Catalog:
    """One driver's devices, read once and searched for many classes.

    Equal devices of different nodes are stored and evaluated once. A selector that asks for certain strings, as a
    Network's class does for its ``entry``, is evaluated only on the devices that have them.
    """

    def __init__(self, devices: Iterable[tuple[str, JsonObject]], driver: str) -> None:
        self._driver = driver
        self._environment = Environment()
        self._nodes: dict[bytes, list[str]] = {}
        """The nodes that have each device, by its JSON."""
        self._by_attribute: defaultdict[tuple[str, str], list[bytes]] = defaultdict(list)
        for node, device in devices:
            device_json = msgspec.json.encode(device)
            if device_json not in self._nodes:
                for name, value in object_at(device, "attributes").items():
                    for text in (text_at(value, "string"), *map(str, list_at(value, "strings"))):
                        self._by_attribute[name.removeprefix(f"{driver}/"), text].append(device_json)
            self._nodes.setdefault(device_json, []).append(node)

    def candidates(self, selectors: tuple[str, ...], *, has_tolerations: bool) -> Iterator[Candidate]:
        """Yield the devices that the selectors accept, without those that a taint keeps from the claim."""
        for device_json in self._possible(selectors):
            device = msgspec.json.decode(device_json)
            if not has_tolerations and any(taint.get("effect") != "None" for taint in objects_at(device, "taints")):
                continue
            if offer := _offer_if_selected(self._environment, self._driver, selectors, device_json):
                links = text_at(device, "capacity", "links", "value") if device.get("allowMultipleAllocations") else "1"
                manager = text_at(device, "attributes", "deviceManager", "string")
                for node in self._nodes[device_json]:
                    yield Candidate(node, device["name"], manager, int(links) if links.isdecimal() else None, offer)

    def near_misses(self, selectors: tuple[str, ...]) -> Iterator[tuple[str, Offer]]:
        """Yield the node and the offer of each device that the selectors would accept, but for taints and its MTU."""
        for device_json in self._possible(selectors):
            device = msgspec.json.decode(device_json)
            offer = Offer.of(device)
            if "parentMtu" in object_at(device, "attributes"):
                offer = offer._replace(parent_mtu=device["attributes"]["parentMtu"].get("int", 0))
                device["attributes"]["parentMtu"] = {"int": _ANY_MTU}
            if _offer_if_selected(self._environment, self._driver, selectors, msgspec.json.encode(device)):
                yield from ((node, offer) for node in self._nodes[device_json])

    def _possible(self, selectors: tuple[str, ...]) -> Collection[bytes]:
        """Return the devices that the selectors may accept, as few as one attribute can tell."""
        asked = reads.Selection(selectors, self._driver)
        fewest: Collection[bytes] = self._nodes
        for name in filter(asked.needs, asked.attributes):
            texts = asked.required(name)
            groups = [self._by_attribute.get((name, text), ()) for text in texts]
            if texts and texts == asked.wanted(name) and sum(map(len, groups)) < len(fewest):
                fewest = dict.fromkeys(itertools.chain.from_iterable(groups))
        return fewest


def published(slices: Iterable[JsonObject], driver: str) -> Iterator[tuple[str, JsonObject]]:
    """Yield each of the driver's devices with its node."""
    for body in slices:
        if text_at(body, "spec", "driver") == driver:
            # An agent names the pool of its slices after its node.
            node = text_at(body, "spec", "pool", "name")
            for device in objects_at(body, "spec", "devices"):
                # API version v1beta1 nests a device's fields under "basic".
                is_nested = "basic" in device
                yield node, ({"name": device.get("name"), **object_at(device, "basic")} if is_nested else device)


def offers(
    selections: Collection[Selection], slices: Sequence[JsonObject], driver: str
) -> dict[Selection, list[Offer]]:
    """Return the offers that a new claim would get for each selection.

    That is the offer of the old device if the selectors still accept it, and otherwise those of the node's other
    devices. The slices are iterated at most twice, and none is kept.
    """
    by_selection = _offers_of_old_devices(selections, slices, driver)

    moved: defaultdict[tuple[str, ...], defaultdict[str, list[Selection]]] = defaultdict(lambda: defaultdict(list))
    for selection in selections:
        if selection not in by_selection:
            moved[selection.selectors][selection.node].append(selection)
    if nodes := {node for by_node in moved.values() for node in by_node}:
        catalog = Catalog(((node, device) for node, device in published(slices, driver) if node in nodes), driver)
        for selectors, by_node in moved.items():
            for candidate in catalog.candidates(selectors, has_tolerations=True):
                for selection in by_node.get(candidate.node, ()):
                    by_selection.setdefault(selection, []).append(candidate.offer)
    return by_selection


def _offers_of_old_devices(
    selections: Iterable[Selection], slices: Iterable[JsonObject], driver: str
) -> dict[Selection, list[Offer]]:
    by_device = defaultdict(list)
    for selection in selections:
        by_device[selection.node, selection.device].append(selection)

    offer_of = lru_cache(maxsize=_CACHED_DEVICES)(partial(_offer_if_selected, Environment(), driver))
    by_selection: dict[Selection, list[Offer]] = {}
    for node, device in published(slices, driver):
        for selection in by_device.get((node, device.get("name", "")), ()):
            if offer := offer_of(selection.selectors, msgspec.json.encode(device)):
                by_selection.setdefault(selection, []).append(offer)
    return by_selection


def _offer_if_selected(
    environment: Environment, driver: str, selectors: tuple[str, ...], device_json: bytes
) -> Offer | None:
    try:
        device = decode(Device, msgspec.json.decode(device_json))
        is_selected = all(environment.compile(selector).evaluate(driver, device) for selector in selectors)
    except AllocatorError:
        return None  # new pods get nothing, which is reported where they wait
    return Offer.of(to_json(device)) if is_selected else None


def changes(link: PodLink, offered: Sequence[Offer], parameters: JsonObject) -> list[Change]:
    """Return how a new link would differ from the old one. ``parameters`` are those that a new claim would have.

    If several devices are offered, the one with the fewest changes counts.
    """
    # If the link's old device is unknown, only the parameters can be compared.
    if link.offer is None:
        return list(_changes(link, Offer(), Offer(), parameters))
    distinct = dict.fromkeys(offered or [link.offer])
    return min((list(_changes(link, link.offer, new, parameters)) for new in distinct), key=len)


def _changes(link: PodLink, old: Offer, new: Offer, parameters: JsonObject) -> Iterator[Change]:
    old_vlan = number(link.parameters, "vlan") or old.vlan
    new_vlan = number(parameters, "vlan") or new.vlan
    # A parent such as bond0.100 is the usual way to choose a VLAN under Multus.
    if old.parent != new.parent and _lower_link(old, old_vlan) == _lower_link(new, new_vlan):
        # Parent bond0.100, and parent bond0 with VLAN 100, are the same network. Compare with the old offer, because
        # the parentMtu of the new offer is that of a different host link.
        new, new_vlan = old, old_vlan

    if old.parent and new.parent:
        yield from compare("parent", [old.parent], [new.parent])
    yield from compare("VLAN", [old_vlan or "none"], [new_vlan or "none"])
    if link.is_link:
        yield from _mtu_change(link, old, new, number(parameters, "mtu"))


def _lower_link(offer: Offer, vlan: int) -> str:
    """Return the name that the parent with this VLAN would have as a VLAN link, such as ``bond0.100``."""
    return f"{offer.parent}.{vlan}" if vlan else offer.parent


def _mtu_change(link: PodLink, old: Offer, new: Offer, chosen: int) -> Iterator[Change]:
    """Yield the change of the MTU. ``chosen`` is the one in today's parameters, or 0."""
    old_chosen = number(link.parameters, "mtu")
    new_mtu = chosen or new.default_mtu or new.parent_mtu
    expected = _expected_mtu(link, old, new) or (link.unpublished_mtu if new_mtu else 0)
    if not (expected or chosen):
        return

    # The node's own link for a VLAN may have less than the published parent, and then new links get no more either.
    has_unknown_limit = not (chosen or old_chosen) and number(link.parameters, "vlan")
    # The agent reports a link that its parent holds below an unchanged ``mtu``, and restores it.
    is_held_down = chosen == old_chosen and 0 < new.parent_mtu < chosen
    present = expected if has_unknown_limit or is_held_down else link.mtu or expected
    follows_parent = not (chosen or old_chosen or old.default_mtu or new.default_mtu)
    for change in compare("MTU", [present or "of the device"], [new_mtu or "that of the device"]):
        if follows_parent and old.parent == new.parent and 0 < old.parent_mtu < new.parent_mtu:
            yield change._replace(is_edit=False, raised_parent=new.parent)
        else:
            yield change._replace(is_edit=expected != new_mtu)


def _expected_mtu(link: PodLink, old: Offer, new: Offer) -> int:
    """Return the MTU that the link's parameters and device lead to, or 0 if they name none."""
    if chosen := number(link.parameters, "mtu"):
        return chosen
    mtu = old.default_mtu or old.parent_mtu
    if new.parent_mtu and new.parent == old.parent:
        # When a parent's MTU changes, the kernel lowers the MTU of every link on it, but raises only that of ipvlan.
        return new.parent_mtu if link.manager == "ipvlan" else min(mtu, new.parent_mtu)
    return mtu
