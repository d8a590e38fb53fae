"""Device manager for veth links whose other end is a port of a bridge on the node."""

from dragoman_bridge._manager import Bridge
from dragoman_bridge._parameters import BridgeParameters, check_parameters
from dragoman_bridge._settings import BridgeEntry, BridgeSettings
from dragoman_hookspecs import LINK_PARAMETERS, DeviceManager

__all__ = ["BridgeEntry", "BridgeParameters", "BridgeSettings", "plugin"]

plugin = DeviceManager(
    type=Bridge.type,
    settings_key="bridge",
    settings=BridgeSettings,
    create=Bridge,
    applies=LINK_PARAMETERS | {"vlan"},  # The common parameters that a claim may set for these devices.
    parameters=BridgeParameters,
    check_parameters=check_parameters,
    own_mac=lambda _: True,  # Every veth has a MAC of its own, which an address provider may therefore choose.
    concurrent=16,  # An attach may wait for DHCP.
    # All attributes that a device can have. "entry" is the name of the item in the settings that the device comes from.
    attributes=frozenset({"ifName", "parentIfName", "hasUplink", "defaultMtu", "parentMtu", "entry"}),
    reach="node",  # A bridge may have no uplink, so a pod's traffic is only sure to get as far as the node.
)
