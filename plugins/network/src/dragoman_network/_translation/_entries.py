"""Builds the entry that a Network adds to its manager's settings, so that nodes offer its devices.

An entry's name has a hash of its content. So an edit that changes the devices yields another entry, and running pods
keep the old one. The VLAN Networks of one parent have the same entry, and so share a device.
"""

import json
from dataclasses import dataclass
from typing import Final

from dragoman_hookspecs import JsonObject, values
from dragoman_kit import entries, generated, schema
from dragoman_kit.networks import addressed_nics_entry
from dragoman_network.spec import NetworkSpec

HARDWARE: Final = ("sriov", "netdev")
"""The types whose devices exist without the Network. Such a device can be in only one entry."""
_LINKS_PER_PARENT: Final = 1000
_OWN_LIMITS: Final = frozenset({"count", "bandwidth", "vlans"})
"""The keys of ``entry`` that need a device of the Network's own."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """What a Network adds to the nodes' settings."""

    name: str
    """The attribute ``entry`` of its devices."""
    settings: JsonObject
    """The fragment's ``deviceManagerConfigs``."""
    is_shared: bool
    """Whether many claims share one device."""
    shared_vlan: int
    """The Network's VLAN, if the entry offers all VLANs to the Networks of its parent. Otherwise 0."""


def build(network: str, spec: NetworkSpec, entry_list: str, *, may_share: bool) -> Entry:
    """Return the entry of the Network with this name. Without ``may_share``, it shares none with other VLANs."""
    content = _defaults(spec) | dict(spec.entry)
    # Networks that choose the same hardware get the same entry, so that VFs of one PF serve several VLANs. The nodes
    # are part of the hash, or a class would also select the devices that another fragment offers on other nodes.
    owner = f"{spec.type}-{spec.parent}" if spec.type in HARDWARE else network
    common = entries.with_shared_vlans(spec.type, content) if may_share and _has_only_its_vlan(spec) else None
    if common:
        owner, content = f"{entries.SHARED_VLANS}{spec.type}", common
    nodes = schema.encode(spec.node_selector) if spec.node_selector else {}
    name = _name(owner, [spec.type, content, nodes])
    items = [{"name": name, **content}]

    # What the PF must provide goes into a second group, where it does not change the first one's name. That group
    # matches the same VFs and comes later, so it gets none.
    needs = {key: value for key, value in (("vfCount", spec.vf_count), ("mtu", spec.mtu)) if value}
    if spec.type == "sriov" and needs:
        items.append({"name": _name(owner, [name, needs]), **content, **needs})

    if spec.type == "netdev" and spec.selectors and not skips_addressed_nics(spec):
        items.append({"name": addressed_nics_entry(name), **content})

    settings = {spec.type: {entry_list: items}}
    is_shared = spec.type == "bridge" or _is_true(content.get("shared"))
    return Entry(name=name, settings=settings, is_shared=is_shared, shared_vlan=(spec.vlan or 0) if common else 0)


def has_shared_vlans(name: str) -> bool:
    """Return whether an entry's name is that of one which the VLAN Networks of a parent share."""
    return name.startswith(f"network-{entries.SHARED_VLANS}")


def skips_addressed_nics(spec: NetworkSpec) -> bool:
    """Return whether the Network skips NICs on which the node has an address, unless its selectors name them.

    With ``dhcp`` or ``inherit``, the pod is meant to take over from the node.
    """
    return spec.type == "netdev" and bool(spec.selectors) and not (spec.dhcp or spec.parameters.get("inherit"))


def _has_only_its_vlan(spec: NetworkSpec) -> bool:
    """Return whether the class confines every pod to one VLAN, and the Network sets no limit for its device."""
    settable = {key.partition(".")[0].partition("[")[0] for key in spec.allowed}
    has_other_vlans = "vlanTrunk" in spec.parameters or not settable.isdisjoint(("vlan", "vlanTrunk"))
    return bool(spec.vlan) and not has_other_vlans and _OWN_LIMITS.isdisjoint(spec.entry)


def _name(owner: str, content: object) -> str:
    """Return an entry's name. The chart's classes leave out the devices of entries with such names."""
    return generated.label(f"network-{owner}", json.dumps(content, sort_keys=True), shown=1)


def _defaults(spec: NetworkSpec) -> JsonObject:
    """Return the entry's settings that follow from the Network's short forms."""
    selectors = [dict(selector) for selector in spec.selectors]
    by_name = {"ifNames": [spec.parent]}
    vlans = {"vlans": [spec.vlan]} if spec.vlan else {}
    parent: JsonObject = {"parentIfName": spec.parent} if spec.parent else {}
    if selectors:
        parent = {"selectors": selectors}

    match spec.type:
        case "sriov":
            return {"pfs": selectors or [by_name]}
        case "netdev":
            return selectors[0] if selectors else by_name
        case "bridge":
            return {"ifName": spec.parent} | vlans
        case "vlan":
            return parent | vlans
        case "macvlan" | "ipvlan":
            takes_parent = str(spec.entry.get("mode")).lower() == "passthru"
            is_shared = not takes_parent and _is_true(spec.entry.get("shared", True))
            return parent | vlans | ({"shared": True, "count": _LINKS_PER_PARENT} if is_shared else {})
    return parent


def _is_true(value: object) -> bool:
    return values.BOOLEAN.normalise(value) is True
