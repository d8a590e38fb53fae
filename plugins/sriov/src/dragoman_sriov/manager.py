"""The hooks of the SR-IOV manager. The kit's base class moves a VF's interface and RDMA device."""

from __future__ import annotations

import threading
from collections.abc import Sequence
from dataclasses import replace

from dragoman_hookspecs import (
    AttachDevice,
    Attached,
    CheckConfig,
    ContainerEdits,
    Context,
    DescribeDevice,
    DetachDevice,
    DeviceError,
    ForeignLink,
    FreeDevice,
    InvalidConfig,
    Inventory,
    JsonObject,
    Metadata,
    PlanDevice,
    Prepared,
    Record,
    RecoverDevices,
    Recovered,
    Recovery,
    SetupDevice,
    Start,
    WatchDevices,
    hookimpl,
)
from dragoman_kit import pci
from dragoman_kit.manager import NetdevManager
from dragoman_kit.rdma import RdmaMover
from dragoman_sriov import events, parameters, plan, workload
from dragoman_sriov.configure import VfConfigurator
from dragoman_sriov.holdings import Holding, Holdings
from dragoman_sriov.inventory import Scan
from dragoman_sriov.plan import Plan
from dragoman_sriov.provisioning import Provisioner
from dragoman_sriov.settings import SriovSettings


class Sriov(NetdevManager[SriovSettings]):
    """Hands out VFs. New settings create a new object, which learns of the held VFs in ``start``."""

    type = "sr-iov"

    def __init__(self, context: Context, settings: SriovSettings) -> None:
        super().__init__(context, settings, movers=[RdmaMover(context.host.sys)])
        self._holdings = Holdings()
        self._provisioner = Provisioner(context.host.sys, settings, self._holdings)
        self._rescan = threading.Event()
        self._provisioning_problems: Sequence[str] = ()

    @hookimpl
    def start(self, request: Start) -> None:
        """Create missing VFs now: after a reboot, recovery needs them."""
        self._holdings.reset(_holding(record) for record in request.records if record.plan)
        self._provisioner.holdings_complete = False
        self._provisioner.run()

    def inventory(self) -> Inventory:
        """Scan sysfs."""
        if self._is_idle():
            return Inventory(devices=())
        scan = Scan(self.context.host.sys, self.settings, self._holdings, self._provisioner.resolver.resolve().ifaces)
        return Inventory(devices=scan.devices(), warnings=(*self._provisioning_problems, *scan.warnings))

    @hookimpl
    def watch_devices(self, request: WatchDevices) -> None:
        """Follow the kernel's events. VF counts change in this thread, where a slow card delays no other claim."""
        if self._is_idle():
            request.stopped.wait()
            return
        routed = self._provisioner.resolver.default_route.is_used
        for _ in events.changes(self._rescan, request.stopped, self._provisioner.is_due, default_route=routed):
            self._provisioning_problems = self._provisioner.run()
            request.changed()

    @hookimpl
    def check_config(self, request: CheckConfig) -> InvalidConfig | None:
        """Refuse parameters that contradict each other."""
        faults = (*parameters.check(request.allocation.parameters), *parameters.rate_faults(request.allocation))
        return InvalidConfig(faults) if faults else super().check_config(request)

    @hookimpl
    def plan_device(self, request: PlanDevice) -> JsonObject:
        """Choose the VF and record its complete state."""
        taken = {record.plan["address"] for record in request.others if record.plan}
        return plan.create(self.context.host, request.allocation, taken).to_json()

    @hookimpl
    def setup_device(self, request: SetupDevice) -> Prepared:
        """Apply the claim's settings and driver."""
        prepared, _ = self._apply(Holding(request.allocation, Plan.from_json(request.plan)))
        return prepared

    @hookimpl
    def attach_device(self, request: AttachDevice) -> Attached:
        """Move the interface. A VF that was recreated since setup has lost its VLAN, so check the settings first."""
        held = _holding(request.record)
        VfConfigurator(self.context, held.plan).apply(parameters.vf_settings(held.allocation))
        return super().attach_device(request)

    @hookimpl
    def detach_device(self, request: DetachDevice) -> JsonObject:
        """Return the interface, under another name if a new link has taken its own; ``free_device`` tries again."""
        try:
            return super().detach_device(request)
        except ForeignLink:
            held = _holding(request.record)
            if held.prepared is None or not pci.link_names(self.context.host.sys, held.plan.address):
                raise
            return held.prepared.state

    @hookimpl
    def free_device(self, request: FreeDevice) -> None:
        """Restore what the plan recorded."""
        if not request.record.plan:
            return
        held = replace(_holding(request.record), prepared=None)
        self._holdings.put(held)
        VfConfigurator(self.context, held.plan).restore()
        self._holdings.remove(held.plan.address)
        self._rescan.set()

    @hookimpl
    def recover_devices(self, request: RecoverDevices) -> Sequence[Recovered]:
        """Apply settings and drivers again where they are lost, and look up IOMMU groups and names again."""
        if any(record.allocation.parameters.dhcp for record in request.records):
            super().recover_devices(RecoverDevices(records=()))  # resumes the leases
        outcomes = [self._recover_vf(record) for record in request.records]
        self._provisioner.holdings_complete |= request.complete
        self._rescan.set()
        return outcomes

    @hookimpl
    def device_metadata(self, request: DescribeDevice) -> Metadata:
        """Describe the VF as the claim has it."""
        return workload.metadata(_holding(request.record))

    @hookimpl
    def container_edits(self, request: DescribeDevice) -> ContainerEdits:
        """Return the vfio or RDMA device nodes and the ``PCIDEVICE_…`` variables."""
        return workload.container_edits(self.context, _holding(request.record), self._holdings.snapshot().values())

    def _apply(self, held: Holding) -> tuple[Prepared, bool]:
        self._holdings.put(held)
        vf = VfConfigurator(self.context, held.plan)
        changed = vf.apply(parameters.vf_settings(held.allocation))
        prepared = vf.prepared()
        self._holdings.put(replace(held, prepared=prepared))
        return prepared, changed

    def _recover_vf(self, record: Record) -> Recovered:
        try:
            held = _holding(record)
            if _may_be_in_pod(record):
                self._holdings.put(held)
                return Recovered(outcome=Recovery.INTACT)
            prepared, changed = self._apply(held)
        except DeviceError as error:
            return Recovered(outcome=Recovery.LOST, message=str(error))
        if changed or prepared != record.prepared:
            return Recovered(outcome=Recovery.RESTORED, prepared=prepared)
        return Recovered(outcome=Recovery.INTACT)

    def _is_idle(self) -> bool:
        return not self.settings.configured and not self._holdings.snapshot()


def _holding(record: Record) -> Holding:
    if not record.plan:
        raise DeviceError(f"the record of device {record.allocation.device.name} is incomplete; recreate its pod")
    return Holding(record.allocation, Plan.from_json(record.plan), record.prepared)


def _may_be_in_pod(record: Record) -> bool:
    return record.attached is not None or record.snapshot is not None
