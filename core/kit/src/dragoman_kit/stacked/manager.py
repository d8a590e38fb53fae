"""``StackedManager``: devices, health, VLANs and bandwidth limits of links on a parent interface."""

from __future__ import annotations

import errno
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, Protocol, TypeVar

from dragoman_hookspecs import (
    Allocation,
    AttachDevice,
    Attached,
    AttributeValue,
    CheckConfig,
    Context,
    DetachDevice,
    Device,
    DeviceError,
    FreeDevice,
    InvalidConfig,
    Inventory,
    JsonObject,
    Match,
    PlanDevice,
    RecoverDevices,
    Recovered,
    WatchDevices,
    hookimpl,
)
from dragoman_kit import identity, made, neighbours, shaping, tags
from dragoman_kit.configure import step
from dragoman_kit.manager import NetdevManager
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_kit.stacked.settings import BANDWIDTH, Parent, bits_per_second, vlan_ids
from dragoman_kit.stacked.vlans import OnDemandVlans, VlanKey

P = TypeVar("P", bound=Parent)
P_co = TypeVar("P_co", bound=Parent, covariant=True)

# A link has one receive handler, which each of these kinds takes for itself, as a bridge or bond does.
_RECEIVE_HANDLERS = {"macvlan": "macvlan", "macvtap": "macvlan", "ipvlan": "ipvlan", "ipvtap": "ipvlan"}


class Settings(Protocol[P_co]):
    """The settings of a ``StackedManager``."""

    @property
    def ifaces(self) -> Sequence[P_co]:
        """The parents."""


class StackedManager(NetdevManager[Settings[P]]):
    """Creates links of the kernel's kind ``type`` on configured parents.

    A subclass provides ``devices`` and ``link_options``. Hooks for different allocations may run concurrently.
    """

    def __init__(self, context: Context, settings: Settings[P]) -> None:
        super().__init__(context, settings)
        self._vlans = OnDemandVlans(self._owner, context.host.proc)
        self._kernel_support = False

    def devices(self, iface: P, parent: LinkInfo, links: Sequence[LinkInfo]) -> Iterator[Device]:
        """Yield the devices of one parent, built with ``device``. ``links`` are all links of the host."""
        raise NotImplementedError

    def link_options(self, allocation: Allocation) -> Mapping[str, Any]:
        """Return the options of ``Netlink.add_link`` for an allocation's link."""
        raise NotImplementedError

    def lower_vlan(self, allocation: Allocation) -> VlanKey | None:
        """Return the VLAN between the parent and an allocation's link, if there is one."""
        return VlanKey(_parent_name(allocation), allocation.parameters.vlan) if allocation.parameters.vlan else None

    def device(self, iface: P, suffix: str, **attributes: AttributeValue) -> Device:
        """Return a device named after its parent and ``suffix``: the shared one, or one for a single link."""
        parent = iface.parent_if_name
        name = tags.device_name(parent, suffix)
        kernel_name = {} if iface.shared else {"kernelIfName": tags.fitting_name(parent, suffix)}
        return Device(
            name=name,
            identity=f"tag:{self.type}/{name}",
            attributes={"ifName": name, "parentIfName": parent, **attributes, **kernel_name},
            capacity=iface.capacity() if iface.shared else {},
            allow_multiple_allocations=iface.shared,
            filter_values={
                "ifNames": frozenset({name, *kernel_name.values()}),
                "pfNames": Match.ALWAYS,
                "parentIfNames": parent,
            },
            private={"vlans": list(iface.vlans)} if iface.vlans else {},
        )

    def numbered_devices(self, iface: P, suffix: str, **attributes: AttributeValue) -> Iterator[Device]:
        """Yield the shared device, or ``link_count`` devices numbered from 0."""
        for number in ("",) if iface.shared else range(iface.link_count):
            yield self.device(iface, f"{suffix}{number}", **attributes)

    def inventory(self) -> Inventory:
        """Return the devices of the parents that exist now, unhealthy where no link can be created."""
        ifaces = [iface for iface in self.settings.ifaces if iface.link_count]
        if not ifaces:
            return Inventory(devices=())
        with step(f"look for the parents of {self.type} links"), Netlink() as netlink:
            links = netlink.links()
            self._kernel_support = self._kernel_support or _kernel_supports(self.type)
        by_name, found, warnings = made.by_name(links), list[Device](), []
        for iface in ifaces:
            if (parent := by_name.get(iface.parent_if_name)) is None:
                warnings.append(f"{self.type} devices on {iface.parent_if_name} are not offered: there is no such link")
                continue
            problem = self._problem(iface, parent, links)
            found += (
                replace(device, depends_on=(parent.name,), unhealthy=problem or device.unhealthy)
                for device in self.devices(iface, parent, links)
            )
        return Inventory(devices=tuple(found), warnings=tuple(warnings))

    def _problem(self, iface: P, parent: LinkInfo, links: Sequence[LinkInfo]) -> str:
        if not self._kernel_support:
            return f"this kernel has no {self.type} links; install its module on the node"
        if not neighbours.is_ethernet(parent):
            return f"parent {parent.name} is not an Ethernet link"
        handler = _RECEIVE_HANDLERS.get(self.type)
        for link in links:
            # A vlan link gets its frames before a bridge sees them.
            if link.index == parent.master and link.kind != "vrf" and (handler or link.kind != "bridge"):
                return f"parent {parent.name} is a port of {link.kind} {link.name}; use {link.name} as the parent"
            if not handler or iface.vlans or link.lower != parent.index:
                continue
            foreign = identity.tag_of(link) is None and not tags.is_staging_name(link.name)
            if foreign and (link.passthru or _RECEIVE_HANDLERS.get(link.kind or "", handler) != handler):
                return f"parent {parent.name} is taken by {link.kind} link {link.name}"
        return ""

    @hookimpl
    def stop(self) -> None:
        """Forget who uses the VLANs: another agent may serve claims before this one starts again."""
        super().stop()
        self._vlans = OnDemandVlans(self._owner, self.context.host.proc)

    @hookimpl
    def watch_devices(self, request: WatchDevices) -> None:
        """Follow link events, unless no parent is configured."""
        if self.settings.ifaces:
            super().watch_devices(request)
        request.stopped.wait()

    @hookimpl
    def check_config(self, request: CheckConfig) -> InvalidConfig | None:
        """Refuse a VLAN that the settings do not offer."""
        vlan, offered = request.allocation.parameters.vlan, request.device.private.get("vlans", ())
        if vlan and vlan not in vlan_ids(offered):
            has = f"VLANs {', '.join(map(str, offered))}" if offered else "no VLANs"
            advice = f"add it to vlans of parent {_parent_name(request.allocation)} in the {self.type} settings"
            return InvalidConfig.at("vlan", f"device {request.device.name} offers {has}; to use {vlan}, {advice}")
        return super().check_config(request)

    @hookimpl
    def plan_device(self, request: PlanDevice) -> JsonObject:
        """Refuse an MTU above the parent's before anything is created."""
        allocation, mtu = request.allocation, request.allocation.parameters.mtu
        if mtu is not None:
            with step(f"look for the parent of device {allocation.device.name}"), Netlink() as netlink:
                parent = netlink.link(_parent_name(allocation))
            if parent is not None and mtu > parent.mtu:
                raise DeviceError(
                    f"device {allocation.device.name} cannot have an MTU of {mtu}: that of its parent {parent.name} is "
                    f"{parent.mtu}; lower mtu in the parameters or raise it on the parent"
                )
        return super().plan_device(request)

    def make_link(self, netlink: Netlink, name: str, allocation: Allocation) -> None:
        """Create the link on the parent, or on the parent's VLAN."""
        failed = f"device {allocation.device.name} cannot be set up"
        parent = netlink.link(_parent_name(allocation))
        if parent is None:
            raise DeviceError(f"{failed}: its parent {_parent_name(allocation)} is missing")
        if key := self.lower_vlan(allocation):
            parent = self._vlans.acquire(netlink, parent, key, self._tag(allocation))
        try:
            netlink.add_link(name, self.type, link=parent.index, **self.link_options(allocation))
        except OSError as error:
            if error.errno != errno.EBUSY:
                raise
            rule = "a link can carry macvlan links, carry ipvlan links, or be a bridge or bond port, but only one"
            raise DeviceError(f"{failed}: {parent.name} is in other use; {rule}") from error

    @hookimpl
    def attach_device(self, request: AttachDevice) -> Attached:
        """Attach the link and limit it to the bandwidth that its claim consumes."""
        attached = super().attach_device(request)
        allocation = request.record.allocation
        if rate := _rate(allocation):
            shaping.limit(request.netns, attached.interface, self._tag(allocation), rate)
        return attached

    @hookimpl
    def detach_device(self, request: DetachDevice) -> JsonObject:
        """Return the link and remove its bandwidth limit."""
        state = super().detach_device(request)
        if request.netns and _rate(request.record.allocation):
            shaping.remove(request.netns, self._tag(request.record.allocation))
        return state

    @hookimpl
    def free_device(self, request: FreeDevice) -> None:
        """Delete the link, and its VLAN if no other link uses that."""
        super().free_device(request)
        if key := self.lower_vlan(request.record.allocation):
            self._vlans.release(key, self._tag(request.record.allocation))

    @hookimpl
    def recover_devices(self, request: RecoverDevices) -> Sequence[Recovered]:
        """Recreate missing links with their VLANs, and delete those that no record needs."""
        allocations = (record.allocation for record in request.records)
        users = {self._tag(each): key for each in allocations if (key := self.lower_vlan(each))}
        self._vlans.recover(users, complete=request.complete)
        return super().recover_devices(request)

    def _tag(self, allocation: Allocation) -> str:
        return tags.tag(self._owner, allocation)


def _parent_name(allocation: Allocation) -> str:
    return str(allocation.device.attributes["parentIfName"])


def _rate(allocation: Allocation) -> int:
    consumed = {name.rpartition("/")[2]: quantity for name, quantity in allocation.consumed_capacity.items()}
    return bits_per_second(consumed.get(BANDWIDTH, ""))


def _kernel_supports(kind: str) -> bool:
    """Ask for a link without a parent. That always fails, but only after the kernel has loaded the kind's module."""
    try:
        made.probe_kind(kind)
    except OSError as error:
        return error.errno != errno.EOPNOTSUPP
    return True
