"""Device manager for SR-IOV virtual functions (VFs) of Ethernet and InfiniBand cards.

``manager`` has the hooks. ``selection`` and ``provisioning`` find the physical functions (PFs) and create their VFs,
and ``inventory`` publishes those. For a claim, ``plan`` records a VF's state, ``configure`` changes and later restores
it, and ``verify`` checks it meanwhile.
"""

from dragoman_hookspecs import LINK_PARAMETERS, DeviceManager
from dragoman_kit import device_nodes
from dragoman_sriov.manager import Sriov
from dragoman_sriov.parameters import SriovParameters, check
from dragoman_sriov.settings import SriovSettings

_ATTRIBUTES = frozenset({"pfName", "pfPciBusID", "vfID", "kernelIfName", "driver", "vendor", "deviceID"})
_GROUP_ATTRIBUTES = frozenset({"entry", "defaultMtu", "parentMtu"})
_RDMA_ATTRIBUTES = frozenset({"rdma", "linkLayer"})

plugin = DeviceManager(
    type=Sriov.type,
    settings_key="sriov",
    settings=SriovSettings,
    applies=LINK_PARAMETERS | {"vlan"},  # The common parameters that a claim may set for these devices.
    # An address provider may choose the MAC of an Ethernet VF.
    own_mac=lambda allocation: allocation.device.attributes.get("linkLayer") != "InfiniBand",
    parameters=SriovParameters,
    check_parameters=check,
    concurrent=16,  # Hooks for this many VFs may run at once.
    create=Sriov,
    attributes=_ATTRIBUTES | _GROUP_ATTRIBUTES | _RDMA_ATTRIBUTES,
    device_nodes=device_nodes.expected,
)
