"""Device manager for bonds that are built inside a pod, over other links of the same claim."""

from dragoman_bond._manager import Bonds
from dragoman_bond._parameters import BondParameters, check_with_warnings, own
from dragoman_bond._settings import BondSettings
from dragoman_hookspecs import LINK_PARAMETERS, DeviceManager

__all__ = ["plugin"]

plugin = DeviceManager(
    type=Bonds.type,
    settings_key="bond",
    settings=BondSettings,
    create=Bonds,
    applies=LINK_PARAMETERS - {"inherit"},  # The common parameters that a claim may set for a bond.
    parameters=BondParameters,
    check_parameters=check_with_warnings,
    request_lists=("members",),  # This parameter names other requests of the claim.
    # An address provider may choose the bond's MAC, unless the bond takes that of its active member.
    own_mac=lambda allocation: own(allocation.parameters).sets_macs,
    concurrent=16,  # An attach may wait for DHCP.
    attributes=frozenset({"ifName", "entry"}),
)
