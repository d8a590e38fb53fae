"""The RX queue manager. It keeps no state: a share's reservation is its plan in the ledger."""

from __future__ import annotations

import time
from collections.abc import Sequence

from dragoman_hookspecs import (
    AttachDevice,
    Attached,
    CheckConfig,
    Context,
    DescribeDevice,
    DetachDevice,
    DeviceError,
    FreeDevice,
    InPlace,
    InvalidConfig,
    Inventory,
    JsonObject,
    LinkMissing,
    Metadata,
    PlanDevice,
    Prepared,
    Record,
    RecoverDevices,
    Recovered,
    Recovery,
    SetupDevice,
    WatchDevices,
    hookimpl,
)
from dragoman_kit import netns, sysctl
from dragoman_kit.configure import step
from dragoman_kit.netlink import Netlink
from dragoman_rxqueue.leasing import ensure_lease, pod_interface
from dragoman_rxqueue.nic import CAPACITY, Nic
from dragoman_rxqueue.settings import RxQueueSettings

_PHYSICAL, _VIRTUAL = "physicalQueueID", "virtualQueueID"
_PRIMARY_INTERFACE = "eth0"
_POLL_SECONDS = 2.0
_RELEASE_DELAYS = (0, 0.05, 0.15, 0.3, 0.5, 1.0)
"""Seconds between looks at a lease: the kernel destroys a pod's namespace in the background."""


class RxQueues:
    """Publishes one shareable device per NIC, reserves a queue at prepare and leases it at attach."""

    def __init__(self, context: Context, settings: RxQueueSettings) -> None:
        self._context = context
        self._ifaces = settings.ifaces

    @hookimpl
    def discover_devices(self) -> Inventory:
        """Return a device for each NIC that exists; one that cannot lease now is unhealthy."""
        devices, problems = [], []
        for iface in self._ifaces:
            try:
                with Netlink() as netlink:
                    link = netlink.link(iface.if_name)
                if link is None:
                    problems.append(f"RX queues of {iface.if_name} are not offered: there is no such link")
                else:
                    devices.append(Nic.read(link).device(iface, self._context.host.sys))
            except (OSError, DeviceError) as error:
                problems.append(f"RX queues of {iface.if_name} are not offered: {error}")
        return Inventory(devices=tuple(devices), warnings=tuple(problems))

    @hookimpl
    def watch_devices(self, request: WatchDevices) -> None:
        """Poll the NICs: a change of the queue count causes no link event."""
        folder, before = self._context.host.sys / "class/net", None
        while not request.stopped.wait(_POLL_SECONDS if self._ifaces else None):
            with Netlink() as netlink:
                links = [netlink.link(iface.if_name) for iface in self._ifaces]
            now = [(link, len(list((folder / link.name).glob("queues/rx-*")))) for link in links if link]
            if now != before:
                request.changed()
            before = now

    @hookimpl
    def check_config(self, request: CheckConfig) -> InvalidConfig | None:
        """Require a share of exactly one queue."""
        allocation = request.allocation
        if not allocation.share_id:
            return InvalidConfig.at("", "the allocation has no share ID; enable the feature gate DRAConsumableCapacity")
        consumed = allocation.consumed_capacity
        amount = consumed.get(CAPACITY) or consumed.get(f"{self._context.driver_name}/{CAPACITY}", "0")
        if amount != "1":
            return InvalidConfig.at("", f"a request must consume exactly 1 of {CAPACITY}, not {amount}")
        return None

    @hookimpl
    def plan_device(self, request: PlanDevice) -> JsonObject:
        """Reserve a queue that no other share holds or has planned."""
        device = request.allocation.device
        taken = {
            _queue(other)
            for other in request.others
            if other.allocation.device.name == device.name or other.allocation.device.identity == device.identity
        }
        return {_PHYSICAL: Nic.of(device).choose_queue(device.private["count"], taken)}

    @hookimpl
    def setup_device(self, request: SetupDevice) -> Prepared:
        """Record the reservation. Nothing changes in the kernel before the pod's interface exists."""
        name = request.allocation.parameters.pod_if_name or _PRIMARY_INTERFACE
        return Prepared(state=dict(request.plan), target=InPlace(name=name))

    @hookimpl
    def attach_device(self, request: AttachDevice) -> Attached:
        """Lease the reserved queue to the pod's netkit interface."""
        allocation, queue = request.record.allocation, _queue(request.record)
        parameters, device = allocation.parameters, allocation.device
        name = parameters.pod_if_name or _PRIMARY_INTERFACE
        with step(f"lease RX queue {queue} of {device.name} to {name}"), netns.opened(request.netns) as pod:
            interface = pod_interface(pod, name)
            with netns.entered(pod):
                sysctl.write(self._context.host.proc, "ipv4", interface.name, parameters.interface_sysctl_ipv4)
                sysctl.write(self._context.host.proc, "ipv6", interface.name, parameters.interface_sysctl_ipv6)
            virtual = ensure_lease(Nic.of(device), queue, pod, interface)
        return Attached(interface=name, mac=interface.mac, state={_PHYSICAL: queue, _VIRTUAL: virtual})

    @hookimpl
    def detach_device(self, request: DetachDevice) -> JsonObject:
        """Keep the reservation. A lease cannot be deleted; it ends with the pod's interface."""
        return {_PHYSICAL: _queue(request.record)}

    @hookimpl
    def free_device(self, request: FreeDevice) -> None:
        """Fail, and so keep the reservation, while the kernel still shows a lease."""
        record = request.record
        if record.prepared is None:
            return
        for delay in _RELEASE_DELAYS:
            time.sleep(delay)
            try:
                nic = Nic.of(record.allocation.device)
            except LinkMissing:
                return
            if nic.lease_of(_queue(record)) is None:
                return
        raise DeviceError(
            f"RX queue {_queue(record)} of {nic.link.name} is still leased; it is released once the pod's netkit "
            "interface is gone"
        )

    @hookimpl
    def recover_devices(self, request: RecoverDevices) -> Sequence[Recovered]:
        """A reservation is intact while its queue exists, even if the settings no longer reserve it."""
        return [_recover(record) for record in request.records]

    @hookimpl
    def device_metadata(self, request: DescribeDevice) -> Metadata:
        """Report the queue's id on the pod's interface, which is known once it is leased."""
        attached = request.record.attached
        virtual = attached.state.get(_VIRTUAL) if attached else None
        return Metadata(attributes={} if virtual is None else {"rxQueueID": virtual})


def _queue(record: Record) -> int:
    return int((record.prepared.state if record.prepared else record.plan)[_PHYSICAL])


def _recover(record: Record) -> Recovered:
    try:
        nic = Nic.of(record.allocation.device)
    except DeviceError as error:
        return Recovered(outcome=Recovery.LOST, message=str(error))
    # A link that is down shows no queues.
    if nic.link.up and _queue(record) not in nic.rx_queues:
        why = nic.problem(count=0) or f"{nic.link.name} no longer has RX queue {_queue(record)}"
        return Recovered(outcome=Recovery.LOST, message=why)
    return Recovered(outcome=Recovery.INTACT)
