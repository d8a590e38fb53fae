"""Lets the Multus networks that are VLANs of one bridge or trunk share one device.

``translate`` gives each VLAN its own entry in the agents' settings, and so its own device. The *shared form* of a
network instead has the entry from ``entries.with_shared_vlans``, which is the same for all these definitions. A *trunk*
is a host link that carries VLANs, such as ``bond0``.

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
from dragoman_kit.json_access import objects_at
from dragoman_kit.link_names import split_vlan_link
from dragoman_multus._definition import generated, node_access
from dragoman_multus._definition.main_plugins import offered
from dragoman_multus._definition.network import Network

type Trunks = Mapping[str, Sequence[int | str]]
"""By link: the VLAN IDs and ranges that it carries on every node."""

_ALL_VLANS: Final = "1-4094"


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

    entry = link.settings[link.plugin]["ifaces"][0] | {"parentIfName": trunk}
    link = replace(link, parent=trunk, vlans=(range(vlan, vlan + 1),))
    on_trunk = replace(network, link=link, parameters=network.parameters | {"vlan": vlan})
    return _with_all_vlans(on_trunk, "ifaces", entry)


def possible_trunk(network: Network) -> str:
    """Return the trunk whose device the network would share if its VLAN were declared, or ""."""
    trunk, vlan = split_vlan_link(network.link.parent)
    needs_node_address = node_access.PLUGIN in network.parameters.get("linkPlugins", {})
    if not vlan or needs_node_address:
        return ""
    link = network.link
    ifaces = objects_at(link.settings, link.plugin, "ifaces")
    return trunk if ifaces and entries.with_shared_vlans(link.plugin, ifaces[0]) else ""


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


def _with_all_vlans(network: Network, key: str, entry: JsonObject) -> Network | None:
    """Return the network on a device like ``entry`` that offers all VLANs. ``key`` is the settings' list of entries."""
    link = network.link
    if (common := entries.with_shared_vlans(link.plugin, entry)) is None:
        return None
    # The entry's name is a hash that includes ``hint``. So each node selector gets its own device, and a claim for that
    # device can only be allocated on the selected nodes.
    hint = f"{entries.SHARED_VLANS}{link.plugin}-{link.parent} {network.node_label or ''}"
    attributes, settings = offered(link.plugin, key, common, hint)
    return replace(network, link=replace(link, attributes=attributes, settings=settings))
