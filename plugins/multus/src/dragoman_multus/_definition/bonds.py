"""Decides whether a translated Multus network of the type bond can be given a MAC.

Such a bond joins interfaces that the pod has already, its *members*. With ``failOverMac`` "active", the bond takes the
MAC of its active member. In the other modes, the bond has a MAC of its own and gives it to members.
"""

from dataclasses import replace

from dragoman_multus._definition.network import Network
from dragoman_multus._json.go_json import Fields


def without_ignored_mac(plugin: Fields, network: Network) -> Network:
    """Return the network without its MAC if it is a bond that takes the MAC of its active member.

    The kernel would ignore a configured MAC on such a bond. If the definition sets one, with the chained plugin tuning,
    ``plugin`` gets a note for the author. A pod's annotation can no longer ask for a MAC either (``accepts``).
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
