"""The MAC of a bond that the CNI plugin bond creates over a pod's earlier attachments (``linksInContainer``)."""

from __future__ import annotations

from dataclasses import replace

from dragoman_multus._definition.network import Network
from dragoman_multus._json.go_json import Fields


def without_ignored_mac(plugin: Fields, network: Network) -> Network:
    """Return the network without its MAC if it is a bond that takes the MAC of its active member.

    The kernel would ignore a configured MAC on such a bond.
    """
    if not network.link.members or sets_macs(network):
        return network
    if "mac" in network.parameters:
        plugin.note("failOverMac", "the bond has its active member's MAC, as under Multus, and not that of tuning")
    parameters = {key: value for key, value in network.parameters.items() if key != "mac"}
    return replace(network, parameters=parameters, accepts=network.accepts - {"mac"})


def sets_macs(bond: Network) -> bool:
    """Return whether a bond changes the MACs of its members."""
    return bond.parameters.get("failOverMac") != "active"
