"""Compares the parent, VLAN and MTU of a running pod's link with those that a new link would get on the same node.

These settings come from the parameters, or else from the device. An *offer* is what one device gives to a claim that
has no parameters. ``offers`` finds the devices that the claim could get today, and ``changes`` does the comparison.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import cache, lru_cache
from typing import Final, NamedTuple

import msgspec

from dragoman_allocator.cel import Environment
from dragoman_allocator.decode import decode, to_json
from dragoman_allocator.errors import AllocatorError
from dragoman_allocator.objects import Device
from dragoman_explain._outdated.records import Change, Offer, PodLink, compare, number
from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import object_at, objects_at, text_at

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


def candidates(
    selectors: tuple[str, ...], slices: Sequence[JsonObject], driver: str, *, has_tolerations: bool
) -> Iterator[Candidate]:
    """Yield the devices of all nodes that the selectors accept, without those that a taint keeps from the claim."""
    search = _Search(slices, driver)
    for node, published in search.devices():
        device = published | object_at(published, "basic")
        is_tainted = any(taint.get("effect") != "None" for taint in objects_at(device, "taints"))
        if (has_tolerations or not is_tainted) and (offer := search.offer(selectors, msgspec.json.encode(device))):
            links = text_at(device, "capacity", "links", "value") if device.get("allowMultipleAllocations") else "1"
            manager = text_at(device, "attributes", "deviceManager", "string")
            yield Candidate(node, device["name"], manager, int(links) if links.isdecimal() else None, offer)


def offers(
    selections: Collection[Selection], slices: Sequence[JsonObject], driver: str
) -> dict[Selection, list[Offer]]:
    """Return the offers that a new claim would get for each selection.

    That is the offer of the old device if the selectors still accept it, and otherwise those of the node's other
    devices. The slices are iterated at most twice, and none is kept.
    """
    search = _Search(slices, driver)
    by_selection = search.offers(selections, only_own=True)
    if moved := [selection for selection in selections if selection not in by_selection]:
        by_selection |= search.offers(moved, only_own=False)
    return by_selection


class _Search:
    """Evaluates selectors on one driver's devices, and caches the results."""

    def __init__(self, slices: Sequence[JsonObject], driver: str) -> None:
        self._slices = slices
        self._driver = driver
        self._compile = cache(Environment().compile)
        self.offer = lru_cache(maxsize=_CACHED_DEVICES)(self._offer_if_selected)

    def offers(self, selections: Iterable[Selection], *, only_own: bool) -> dict[Selection, list[Offer]]:
        """Return the offer of each selection's old device if ``only_own``, or else those of all its node's devices."""
        wanted = defaultdict(list)
        for selection in selections:
            # The device name "" stands for any device of the node.
            wanted[selection.node, selection.device if only_own else ""].append(selection)

        by_selection: dict[Selection, list[Offer]] = {}
        for node, device in self.devices():
            for selection in wanted.get((node, text_at(device, "name") if only_own else ""), ()):
                if offer := self.offer(selection.selectors, msgspec.json.encode(device)):
                    by_selection.setdefault(selection, []).append(offer)
        return by_selection

    def devices(self) -> Iterator[tuple[str, JsonObject]]:
        """Yield each device with its node."""
        for body in self._slices:
            if text_at(body, "spec", "driver") == self._driver:
                # An agent names the pool of its slices after its node.
                node = text_at(body, "spec", "pool", "name")
                yield from ((node, device) for device in objects_at(body, "spec", "devices"))

    def _offer_if_selected(self, selectors: tuple[str, ...], device_json: bytes) -> Offer | None:
        body = msgspec.json.decode(device_json)
        body |= body.pop("basic", None) or {}  # API version v1beta1 nests a device's fields under "basic"
        try:
            device = decode(Device, body)
            is_selected = all(self._compile(selector).evaluate(self._driver, device) for selector in selectors)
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
    for change in compare("MTU", [present or "of the device"], [new_mtu or "that of the device"]):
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
