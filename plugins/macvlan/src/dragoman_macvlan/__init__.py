"""Device manager for macvlan links on configured parent interfaces."""

from dragoman_hookspecs import LINK_PARAMETERS, DeviceManager
from dragoman_kit.managers import STACKED_ATTRIBUTES, StackedParameters, numbered_names
from dragoman_macvlan.manager import Macvlan
from dragoman_macvlan.settings import MacvlanSettings

plugin = DeviceManager(
    type=Macvlan.type,
    settings_key="macvlan",
    settings=MacvlanSettings,
    create=Macvlan,
    applies=LINK_PARAMETERS | {"vlan"},  # The common parameters that a claim may set for these devices.
    parameters=StackedParameters,
    concurrent=16,  # An attach may wait for DHCP.
    # An address provider may choose a link's MAC, except in mode passthru, where the link shares its parent's.
    own_mac=lambda allocation: allocation.device.attributes.get("mode") != "passthru",
    attributes=STACKED_ATTRIBUTES | {"mode"},
    device_nodes=StackedParameters.device_nodes,
    device_names=lambda settings: numbered_names(settings.ifaces, "-mv"),
)
