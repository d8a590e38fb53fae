"""Device manager that gives pods the host's NICs, as interfaces or through vfio, and its RDMA devices."""

from dragoman_hookspecs import LINK_PARAMETERS, DeviceManager
from dragoman_kit import device_nodes
from dragoman_kit.networks import HOST_ADDRESS
from dragoman_netdev.manager import Netdev, _WatchedNetdev
from dragoman_netdev.parameters import NetdevParameters, check
from dragoman_netdev.settings import NetdevSettings

_ATTRIBUTES = frozenset({"ifName", "mac", "mtu", "speed", "carrier", "driver", "vendor", "product", "entry"})
_RDMA_ATTRIBUTES = frozenset({"rdma", "rdmaDevice", "linkLayer", "guid"})

plugin = DeviceManager(
    type=Netdev.type,
    settings_key="netdev",
    settings=NetdevSettings,
    create=_WatchedNetdev,  # `Netdev` with a hook that watches the health of claimed devices.
    health_from_scans=True,  # The health of the devices on the host comes from scans, and not from that hook.
    applies=LINK_PARAMETERS,  # The common parameters that a claim may set for these devices.
    parameters=NetdevParameters,
    check_parameters=check,
    concurrent=16,  # Hooks for this many devices may run at once.
    attributes=_ATTRIBUTES | _RDMA_ATTRIBUTES | {HOST_ADDRESS},
    device_nodes=device_nodes.expected,
)
