"""The netdev manager. The kit's base class moves and restores the links."""

from __future__ import annotations

from dragoman_hookspecs import ContainerEdits, Context, DescribeDevice, Inventory, Link, WatchDevices, hookimpl
from dragoman_kit.configure import step
from dragoman_kit.manager import NetdevManager
from dragoman_kit.netlink import Netlink
from dragoman_kit.rdma import RdmaMover
from dragoman_netdev.discovery import discover
from dragoman_netdev.settings import NetdevSettings


class Netdev(NetdevManager[NetdevSettings]):
    """Offers the host interfaces that the settings select."""

    type = "netdev"

    def __init__(self, context: Context, settings: NetdevSettings) -> None:
        self._rdma = RdmaMover(context.host.sys)
        super().__init__(context, settings, movers=[self._rdma])

    def inventory(self) -> Inventory:
        """Return the selected links that are on the host now; core keeps publishing those in pods."""
        if not self.settings.selectors:
            return Inventory(devices=())
        with step("list the host's links"), Netlink() as netlink:
            devices, problems = discover(self.context.host.sys, self.settings.selectors, netlink.links())
        return Inventory(devices=tuple(devices), warnings=tuple(problems))

    @hookimpl
    def watch_devices(self, request: WatchDevices) -> None:
        """Follow link events, unless nothing is selected."""
        if self.settings.selectors:
            super().watch_devices(request)
        else:
            request.stopped.wait()

    @hookimpl
    def container_edits(self, request: DescribeDevice) -> ContainerEdits:
        """Add the character devices of the link's RDMA devices."""
        target = request.record.prepared and request.record.prepared.target
        companions = target.companions if isinstance(target, Link) else ()
        return ContainerEdits(device_nodes=self._rdma.device_nodes(each.name for each in companions))
