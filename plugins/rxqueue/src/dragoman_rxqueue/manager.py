"""The hooks of the RX queue manager, which gives a pod one receive queue of a NIC that stays on the host.

Preparing a claim reserves a queue. Attaching *leases* it to the netkit interface that the pod already has: the kernel
then shows the NIC's *physical* queue as a *virtual* queue of that interface. The manager keeps no state. The reserved
queue's number is the result of ``plan_device``, which the ledger stores.

Netkit is a kind of virtual link that a pod's network plugin can use instead of a veth. RSS (receive side scaling)
spreads a NIC's ordinary traffic over its queues, and should leave out the reserved ones.
"""

import time
from collections.abc import Sequence
from dataclasses import replace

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
    Verified,
    VerifyDevices,
    WatchDevices,
    hookimpl,
)
from dragoman_kit import netns
from dragoman_kit.causes import not_offered
from dragoman_kit.host import host_links, parents
from dragoman_kit.netlink import Netlink, step, sysctl, watch_links
from dragoman_rxqueue._rss import RssCheck
from dragoman_rxqueue.leasing import ensure_lease, lease_problem, pod_interface
from dragoman_rxqueue.nic import CAPACITY, Nic
from dragoman_rxqueue.settings import RxQueueSettings

_PHYSICAL, _VIRTUAL = "physicalQueueID", "virtualQueueID"
_CHANGED = "changedAttributes"
"""In the state: the published attributes that have another value since a reboot or a rename."""
_PRIMARY_INTERFACE = "eth0"
_RELEASE_DELAYS = (0, 0.05, 0.15, 0.3, 0.5, 1.0)
"""Seconds between checks of a lease: the kernel destroys a pod's namespace in the background."""


class RxQueues:
    """Publishes one shareable device per NIC, reserves a queue at prepare and leases it at attach."""

    def __init__(self, context: Context, settings: RxQueueSettings) -> None:
        self._context = context
        self._sys = context.host.sys
        self._ifaces = settings.ifaces
        self._resolver = parents.Resolver(self._sys, [iface.choice for iface in self._ifaces], physical=True)
        self._offered: Sequence[str] = ()
        """The names of the NICs that the last scan chose."""

    @hookimpl
    def discover_devices(self) -> Inventory:
        """Return a device for each NIC that exists; one that cannot lease now is unhealthy."""
        if not self._ifaces:
            return Inventory(devices=())

        with step("look for the NICs of RX queues"), Netlink() as netlink:
            resolved = self._resolver.resolve(netlink, host_links(netlink))
        self._offered = [chosen.link.name for chosen in resolved.chosen]

        devices, causes = [], []
        for entry, why in resolved.problems.items():
            iface = self._ifaces[entry]
            headline = f"RX queues of {parents.label(entry, iface.choice)} are not offered"
            causes.append(not_offered("NoParent", headline, why, link=iface.if_name))
        for chosen in resolved.chosen:
            try:
                devices.append(Nic.read(chosen.link).device(self._ifaces[chosen.entry], self._sys))
            except (OSError, DeviceError) as error:
                headline = f"RX queues of {chosen.link.name} are not offered"
                causes.append(not_offered("LinkUnusable", headline, str(error), link=chosen.link.name))
        return Inventory(devices=tuple(devices)).with_causes(causes)

    @hookimpl
    def watch_devices(self, request: WatchDevices) -> None:
        """Follow link events, and poll the number of queues, because a change of that number causes no event."""

        def queue_counts() -> list[int]:
            return [len(list((self._sys / "class/net" / name).glob("queues/rx-*"))) for name in self._offered]

        if self._ifaces:
            routed = self._resolver.default_route.is_used
            watch_links(request.changed, request.stopped, default_route=routed, poll=queue_counts)
        request.stopped.wait()

    @hookimpl
    def check_config(self, request: CheckConfig) -> InvalidConfig | None:
        """Require a share of exactly one queue."""
        allocation = request.allocation
        if not allocation.share_id:
            return InvalidConfig.at("", "the allocation has no share ID; enable the feature gate DRAConsumableCapacity")
        consumed = allocation.consumed_capacity
        # A capacity's name may or may not be qualified with the driver's name.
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
        # private["count"] is how many of the NIC's queues the settings reserve for pods.
        return {_PHYSICAL: Nic.of(device, self._sys).choose_queue(device.private["count"], taken)}

    @hookimpl
    def setup_device(self, request: SetupDevice) -> Prepared:
        """Record the reservation. Nothing changes in the kernel before the pod's interface exists."""
        name = request.allocation.parameters.pod_if_name or _PRIMARY_INTERFACE
        return Prepared(state=dict(request.plan), target=InPlace(name=name))

    @hookimpl
    def attach_device(self, request: AttachDevice) -> Attached:
        """Lease the reserved queue to the pod's netkit interface, unless RSS uses that queue too."""
        allocation, queue = request.record.allocation, _queue(request.record)
        parameters, device = allocation.parameters, allocation.device
        name = parameters.pod_if_name or _PRIMARY_INTERFACE
        nic = Nic.of(device, self._sys)
        # A lease that exists is that of a running pod, whose attach is repeated. A lease cannot be taken back anyway.
        if nic.lease_of(queue) is None:
            for problem in RssCheck().problems(nic, queue, device.private["count"]):
                raise DeviceError(f"{problem.message}; {problem.advice}")

        with step(f"lease RX queue {queue} of {device.name} to {name}"), netns.opened(request.netns) as pod:
            interface = pod_interface(pod, name)
            with netns.entered(pod):
                sysctl.write(self._context.host.proc, "ipv4", interface.name, parameters.interface_sysctl_ipv4)
                sysctl.write(self._context.host.proc, "ipv6", interface.name, parameters.interface_sysctl_ipv6)
            virtual = ensure_lease(nic, queue, pod, interface)
        return Attached(interface=name, mac=interface.mac, state={_PHYSICAL: queue, _VIRTUAL: virtual})

    @hookimpl
    def detach_device(self, request: DetachDevice) -> JsonObject:
        """Keep the reservation. A lease cannot be deleted; it ends with the pod's interface."""
        return request.record.prepared.state if request.record.prepared else request.record.plan

    @hookimpl
    def free_device(self, request: FreeDevice) -> None:
        """Fail, and so keep the reservation, while the kernel still shows a lease."""
        record = request.record
        if record.prepared is None:
            return

        for delay in _RELEASE_DELAYS:
            time.sleep(delay)
            try:
                nic = Nic.of(record.allocation.device, self._sys)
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
        return [self._recover(record) for record in request.records]

    @hookimpl
    def verify_devices(self, request: VerifyDevices) -> Sequence[Verified]:
        """Check that each queue exists and, once attached, is leased to its pod. Warn if RSS feeds a leased queue."""
        nics: dict[tuple[str, str], Nic] = {}
        rss = RssCheck()
        return [self._verify(record, nics, rss) for record in request.records]

    @hookimpl
    def device_metadata(self, request: DescribeDevice) -> Metadata:
        """Report the queue's id on the pod's interface, which is known once it is leased, and the NIC as it is now."""
        attached = request.record.attached
        virtual = attached.state.get(_VIRTUAL) if attached else None
        attributes = _stored_changes(request.record)
        if virtual is not None:
            attributes["rxQueueID"] = virtual
        return Metadata(attributes=attributes)

    def _recover(self, record: Record) -> Recovered:
        """Check that the reserved queue exists, and store the NIC's changed attributes in the prepared state."""
        try:
            nic = Nic.of(record.allocation.device, self._sys)
            changed = self._current_changes(nic, record)
        except DeviceError as error:
            return Recovered(outcome=Recovery.LOST, message=str(error))
        if why := nic.missing_queue(_queue(record)):
            return Recovered(outcome=Recovery.LOST, message=why)

        if record.prepared is None or changed == _stored_changes(record):
            return Recovered(outcome=Recovery.INTACT)
        state = {**record.prepared.state, _CHANGED: changed}
        return Recovered(outcome=Recovery.RESTORED, prepared=replace(record.prepared, state=state))

    def _verify(self, record: Record, nics: dict[tuple[str, str], Nic], rss: RssCheck) -> Verified:
        """Verify one record. ``nics`` is a cache that this method fills, so that each NIC is read only once."""
        device, queue = record.allocation.device, _queue(record)
        key = device.name, device.identity
        if key not in nics:
            try:
                nics[key] = Nic.of(device, self._sys)
            except LinkMissing as error:
                return Verified(lost=str(error))
        nic = nics[key]

        lost = nic.missing_queue(queue)
        if record.attached and not lost:
            with step(f"verify the lease of RX queue {queue} of {device.name}"):
                lost = lease_problem(nic, queue, record.attached.state[_VIRTUAL], record.netns)
        if lost:
            return Verified(lost=lost)

        # Drift is an attribute whose present value differs from the one in the device's metadata.
        reported = {**device.attributes, **_stored_changes(record)}
        now = {**device.attributes, **self._current_changes(nic, record)}
        drift = tuple(f"{name} is {now[name]}, not {reported[name]}" for name in now if now[name] != reported[name])
        problems = rss.problems(nic, queue, device.private["count"]) if record.attached else ()
        return Verified(drift=drift, problems=problems)

    def _current_changes(self, nic: Nic, record: Record) -> JsonObject:
        """Return the published attributes that have another value now."""
        device = record.allocation.device
        with step(f"read the attributes of {nic.link.name}"):
            now = nic.attributes(self._sys)
        # Only a NIC that selectors chose (it has a stableName) is published under its link's present name.
        if "stableName" in device.private:
            now["ifName"] = nic.link.name
        return {key: value for key, value in now.items() if device.attributes.get(key, value) != value}


def _queue(record: Record) -> int:
    """Return the number of the reserved physical queue."""
    return int((record.prepared.state if record.prepared else record.plan)[_PHYSICAL])


def _stored_changes(record: Record) -> JsonObject:
    """Return the changed attributes that the last recovery has stored."""
    return dict(record.prepared.state.get(_CHANGED, {})) if record.prepared else {}
