"""Device manager that moves selected host interfaces, with their RDMA devices, into pods."""

from __future__ import annotations

from dragoman_hookspecs import LINK_PARAMETERS, DeviceManager
from dragoman_netdev.manager import Netdev
from dragoman_netdev.settings import NetdevSettings

plugin = DeviceManager(
    type=Netdev.type,
    settings_key="netdev",
    settings=NetdevSettings,
    create=Netdev,
    applies=LINK_PARAMETERS,
    concurrent=16,
)
