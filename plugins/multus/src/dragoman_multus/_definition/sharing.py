"""Lets the Multus networks that are VLANs of one bridge or trunk share one device.

The scheduler runs a class's selector on each device of hundreds of nodes for every pod, so the number of devices must
not grow with that of the networks. ``translate`` gives each VLAN its own entry in the agents' settings, and so its own
device. The *shared form* of a network instead has an entry that offers all VLANs. That entry is the same for all these
definitions, and each network's class fixes its VLAN. A *trunk* is a host link that carries VLANs, such as ``bond0``.

A bridge's VLANs exist wherever the bridge does. A link such as ``bond0.100`` may be missing where its trunk exists,
and only a device of its own tells the scheduler where it exists and works. So a network on such a link shares the
trunk's device only if the administrator declares that the trunk carries this VLAN on every node.
Untagged networks keep their device, which also works on a bridge that cannot filter VLANs.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_hookspecs.values import VLANS
from dragoman_kit import entries
from dragoman_kit.link_names import split_vlan_link
from dragoman_multus._definition import generated, node_access
from dragoman_multus._definition.main_plugins import offered, parent_use
from dragoman_multus._definition.network import Network

type Trunks = Mapping[str, Sequence[int | str]]
"""By link: the VLAN IDs and ranges that it carries on every node."""

_ALL_VLANS: Final = "1-4094"
_LINKS_PER_TRUNK: Final = 10_000
"""Enough for 250 pods with 32 networks each, so that the networks do not compete."""
_USES_OF_A_TRUNK: Final = ("macvlan", "ipvlan in mode l2")
"""The kinds of link that can move to a trunk's device.

The others need the node's own VLAN link: macvlan's passthru takes it over, and ipvlan's other modes need its address.
"""


def shared_form(network: Network, trunks: Trunks) -> Network | None:
    """Return the network on the device of its bridge or trunk, or None if it keeps the device that it has."""
    link = network.link
    if link.plugin == "bridge":
        (entry,) = link.settings["bridge"]["bridges"]
        return _with_all_vlans(network, "bridges", entry) if "vlans" in entry else None

    if not possible_trunk(network):
        return None
    trunk, vlan = split_vlan_link(link.parent)
    is_declared = any(vlan in VLANS.parse(item) for item in trunks.get(trunk, ()))
    if not is_declared:
        return None

    entry = link.settings[link.plugin]["ifaces"][0] | {"parentIfName": trunk, "count": _LINKS_PER_TRUNK}
    link = replace(link, parent=trunk, vlans=(range(vlan, vlan + 1),))
    on_trunk = replace(network, link=link, parameters=network.parameters | {"vlan": vlan})
    return _with_all_vlans(on_trunk, "ifaces", entry)


def possible_trunk(network: Network) -> str:
    """Return the trunk whose device the network would share if its VLAN were declared, or ""."""
    trunk, vlan = split_vlan_link(network.link.parent)
    needs_node_address = node_access.PLUGIN in network.parameters.get("linkPlugins", {})
    if not vlan or needs_node_address:
        return ""
    return trunk if parent_use(network.link) in _USES_OF_A_TRUNK else ""


def as_selected(network: Network, device_class: JsonObject | None) -> Network:
    """Return the network in its shared form if its DeviceClass in the cluster selects that form, or else unchanged.

    If the class is unknown (None), assume that no trunk is declared, so that only bridges are shared.
    """
    if device_class is None:
        return shared_form(network, trunks={}) or network
    shared = shared_form(network, trunks={possible_trunk(network): [_ALL_VLANS]})
    if shared and shared.link.attributes["entry"] in generated.selected_values(device_class):
        return shared
    return network


def _with_all_vlans(network: Network, key: str, entry: JsonObject) -> Network:
    """Return the network on a device like ``entry`` that offers all VLANs. ``key`` is the settings' list of entries."""
    link = network.link
    common = {name: value for name, value in entry.items() if name != "name"} | {"vlans": [_ALL_VLANS]}
    # The entry's name is a hash that includes ``hint``. So each node selector gets its own device, and a claim for that
    # device can only be allocated on the selected nodes.
    hint = f"{entries.SHARED_VLANS}{link.plugin}-{link.parent} {network.node_label or ''}"
    attributes, settings = offered(link.plugin, key, common, hint)
    return replace(network, link=replace(link, attributes=attributes, settings=settings))
