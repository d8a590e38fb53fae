"""The hooks of the SR-IOV manager, which gives a pod a VF as a network interface, through vfio, or as an RDMA device.

The hooks here choose, configure and restore the VF. The kit's base class moves its interface and RDMA device.

Terms:

- A VF's *plan* records which VF a claim got, and the VF's state before the claim.
- A *holding* (``held``) is the in-memory copy of a claimed VF's allocation, plan and prepared state.
- A VF is *recreated* when its PF destroys it and creates a new one at the same address, as after a reboot. Its
  *instance* is a value that then changes.
- A VF is *lost* if it is gone, recreated or bound to another driver. It has *drifted* if only its settings differ from
  its claim's.
- A prepared VF's *target* is a ``Link``, ``InPlace`` for an RDMA device without a link, or None under vfio.
- A record's *snapshot* is the state of the link on the host, taken before the link is moved into a pod.
- The *provisioner* gives the PFs the number of VFs that the settings ask for.
"""

import contextlib
import threading
from collections.abc import Sequence
from dataclasses import replace
from functools import partial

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
    HeldDevice,
    InPlace,
    InvalidConfig,
    Inventory,
    JsonObject,
    Link,
    Metadata,
    PlanDevice,
    Prepared,
    Problem,
    Record,
    RecoverDevices,
    Recovered,
    Recovery,
    SetupDevice,
    Start,
    Verified,
    VerifyDevices,
    WatchDevices,
    hookimpl,
)
from dragoman_kit.hardware import LinuxKernel, SriovKernel, pci, rdma
from dragoman_kit.hardware.rdma_only import RdmaOnly
from dragoman_kit.managers import NetdevManager
from dragoman_sriov import _groups, _pf_link, addressing, events, parameters, plan, sysfs, workload
from dragoman_sriov.configure import VfConfigurator
from dragoman_sriov.holdings import Holding, Holdings
from dragoman_sriov.inventory import Scan
from dragoman_sriov.plan import Plan
from dragoman_sriov.provisioning import Provisioner
from dragoman_sriov.settings import SriovSettings
from dragoman_sriov.verify import Inspection
lazy from dragoman_sriov._counters import Scrape


class Sriov(NetdevManager[SriovSettings]):
    """Hands out VFs. New settings create a new object, which learns of the held VFs in ``start``."""

    type = "sr-iov"

    def __init__(
        self,
        context: Context,
        settings: SriovSettings,
        *,
        kernel: SriovKernel | None = None,
        mover: rdma.RdmaMover | None = None,
    ) -> None:
        mover = mover or rdma.RdmaMover(context.host.sys)
        super().__init__(context, settings, movers=[mover])
        self._rdma_only = RdmaOnly(context.host.sys, mover)
        self._kernel = kernel or LinuxKernel(context.host.sys)
        self._holdings = Holdings()
        self._provisioner = Provisioner(
            context.host.sys, settings, self._holdings, self._kernel.write, bring_up=partial(_pf_link.bring_up, context)
        )
        self._rescan = threading.Event()
        """Set to wake ``watch_devices``, which then runs the provisioner and asks for a new scan."""
        self._provisioning_problems: Sequence[Problem] = ()
        context.device_metrics(self._metrics)

    @hookimpl
    def start(self, request: Start) -> None:
        """Create missing VFs now: after a reboot, recovery needs them."""
        self._holdings.reset(Holding.of(record) for record in request.records if record.plan)
        self._provisioner.holdings_complete = False
        self._provisioner.run()

    def inventory(self) -> Inventory:
        """Return the devices, from a scan of sysfs."""
        if self._is_idle():
            return Inventory(devices=())
        selection = self._provisioner.resolver.resolve()
        scan = Scan(self._kernel.sys, self.settings, self._holdings, selection.ifaces, selection.groups)
        return Inventory(devices=scan.devices()).with_causes([*self._provisioning_problems, *scan.warnings])

    @hookimpl
    def watch_devices(self, request: WatchDevices) -> None:
        """Follow the kernel's events. VF counts change in this thread, where a slow card delays no other claim."""
        if self._is_idle():
            request.stopped.wait()
            return
        follows_route = self._provisioner.resolver.default_route.is_used  # The settings select a PF by that route.
        for _ in events.changes(self._rescan, request.stopped, self._provisioner.is_due, default_route=follows_route):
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
        return plan.create(self._kernel, self.context.host, request.allocation, taken).to_json()

    @hookimpl
    def setup_device(self, request: SetupDevice) -> Prepared:
        """Apply the claim's settings and driver."""
        prepared, _ = self._apply(Holding(request.allocation, Plan.from_json(request.plan)))
        return prepared

    @hookimpl
    def attach_device(self, request: AttachDevice) -> Attached:
        """Move the interface. A VF that was recreated since setup has lost its VLAN, so check the settings first."""
        held = Holding.of(request.record)
        prepared = held.prepared
        if not sysfs.is_in_other_namespace(self._kernel.sys, held.plan.address):  # Else an earlier call has moved it.
            prepared, _ = self._apply(held, attaching=True)

        record = replace(request.record, prepared=prepared)
        if prepared and isinstance(prepared.target, InPlace):
            return self._rdma_only.attach(record, request.netns)
        return super().attach_device(replace(request, record=_with_default_mtu(record)))

    @hookimpl
    def detach_device(self, request: DetachDevice) -> JsonObject:
        """Return the interface, under another name if a new link has taken its own; ``free_device`` tries again."""
        held = Holding.of(request.record)
        vf, record = held.plan.access(self._kernel), replace(request.record, prepared=held.prepared)
        if held.prepared and isinstance(held.prepared.target, InPlace):
            return self._rdma_only.detach(record, request.netns)

        if record.snapshot and held.instance and self._inspect().is_recreated(held):
            # The snapshot is that of a VF that no longer exists, and nothing of it belongs on the new one.
            record = replace(record, snapshot=vf.snapshot(self.context.host) or record.snapshot)

        try:
            return self._move_back(replace(request, record=record), held)
        except DeviceError:
            # A VF refuses its former MAC once it has been given another on the PF. If that can be the cause, try again
            # without restoring the MAC.
            if not record.snapshot or not vf.link():
                raise
            if not addressing.is_set(vf.settings().mac):
                raise
            record = replace(record, snapshot=record.snapshot | {"mac": None})
            return self._move_back(replace(request, record=record), held)

    @hookimpl
    def free_device(self, request: FreeDevice) -> None:
        """Restore what the plan recorded. A VF that no longer exists needs nothing."""
        if not request.record.plan:
            return
        held = Holding.of(request.record)
        # Without its prepared state, a scan does not report the VF as lost while its driver changes back.
        self._holdings.put(replace(held, prepared=None))
        vf_exists = held.plan.find(held.plan.access(self._kernel).pf()) is not None
        if vf_exists:
            VfConfigurator(self.context, self._kernel, held).restore()
        self._holdings.remove(held.plan.address)
        self._rescan.set()

    @hookimpl
    def recover_devices(self, request: RecoverDevices) -> Sequence[Recovered]:
        """Apply settings and drivers again where they are lost, and look up IOMMU groups and names again."""
        if any(record.allocation.parameters.dhcp for record in request.records):
            # Called without records, the base class only resumes the DHCP leases.
            super().recover_devices(RecoverDevices(records=()))
        inspection = self._inspect()
        outcomes = [self._recover_vf(record, inspection) for record in request.records]
        # Once all records are known, the provisioner may change VF counts, which destroys VFs.
        if request.complete:
            self._provisioner.holdings_complete = True
        self._rescan.set()
        return outcomes

    @hookimpl
    def verify_devices(self, request: VerifyDevices) -> Sequence[Verified]:
        """Report VFs that are gone, recreated or rebound, and settings that differ from the claim's."""
        inspection = self._inspect()
        # The base class verifies the DHCP lease and the RDMA devices of a link.
        with_links = [record for record in request.records if _has_link(record)]
        link_results = iter(super().verify_devices(VerifyDevices(records=with_links)))

        results = []
        for record in request.records:
            link_result = next(link_results) if _has_link(record) else Verified()
            results.append(inspection.verify(record, link_result))
        return results

    @hookimpl
    def device_metadata(self, request: DescribeDevice) -> Metadata:
        """Describe the VF as the claim has it."""
        return workload.metadata(self.context, Holding.of(request.record))

    @hookimpl
    def container_edits(self, request: DescribeDevice) -> ContainerEdits:
        """Return the vfio or RDMA device nodes and the ``PCIDEVICE_…`` variables."""
        return workload.container_edits(self.context, Holding.of(request.record), self._holdings.snapshot().values())

    def _apply(self, held: Holding, *, in_use: bool = False, attaching: bool = False) -> tuple[Prepared, bool]:
        """Configure a VF and update its holding. Return its prepared state, and whether anything had to change.

        A VF that is ``in_use`` is not rebound or reset. ``attaching`` is passed on to ``VfConfigurator``.
        """
        self._holdings.put(held)
        recreated = self._inspect().is_recreated(held)
        vf = VfConfigurator(self.context, self._kernel, held, recreated=recreated, attaching=attaching)
        changed = self._repair(vf) if in_use else vf.apply()
        prepared = vf.prepared(self._rdma_only)
        self._holdings.put(Holding(held.allocation, vf.plan, prepared))
        return prepared, changed

    def _repair(self, vf: VfConfigurator) -> bool:
        """Repair a VF in use, and return whether it had to change. A failure is only logged.

        A setting that cannot be written is no reason to take the VF from its pod. It stays reported as drift.
        """
        try:
            return vf.repair()
        except DeviceError as error:
            self.context.logger.warning("VF %s cannot be repaired: %s", vf.plan.address, error)
            return False

    def _recover_vf(self, record: Record, inspection: Inspection) -> Recovered:
        """Bring one VF back into the state that its claim wants, and return the outcome."""
        try:
            held = Holding.of(record)
            self._holdings.put(held)
            if record.attached is not None or record.snapshot is not None:  # Its link is, or may be, in a pod.
                return self._recover_attached(record, held, inspection)

            # Containers may be using a device without a link at any time, so it must not be reset if it is intact.
            # Only a recorded instance can prove that it is.
            intact_without_link = False
            if not _has_link(record) and held.state.instance:
                intact_without_link = not inspection.loss(held)
            in_use = intact_without_link or held.plan.access(self._kernel).is_open()
            prepared, changed = self._apply(held, in_use=in_use)
        except DeviceError as error:
            return Recovered(outcome=Recovery.LOST, message=str(error))

        if changed or not _only_adds_keys(prepared, record.prepared):
            return Recovered(outcome=Recovery.RESTORED, prepared=prepared)
        if prepared != record.prepared:
            return Recovered(outcome=Recovery.INTACT, prepared=prepared)
        return Recovered(outcome=Recovery.INTACT)

    def _recover_attached(self, record: Record, held: Holding, inspection: Inspection) -> Recovered:
        """Repair the settings of a VF in a pod. A lost VF is left alone: the agent detaches it, then recovers it."""
        with contextlib.suppress(DeviceError):
            drifted = not inspection.loss(held) and inspection.drift(held, record)
            if drifted and self._repair(VfConfigurator(self.context, self._kernel, held)):
                return Recovered(outcome=Recovery.RESTORED, prepared=record.prepared)
        return Recovered(outcome=Recovery.INTACT)

    def _move_back(self, request: DetachDevice, held: Holding) -> JsonObject:
        """Move the link to the host. If it arrives there but another link has taken its name, that is no error."""
        try:
            return super().detach_device(request)
        except ForeignLink:
            if held.prepared is None or not pci.link_names(self._kernel.sys, held.plan.address):
                raise
            return held.prepared.state

    def _metrics(self, devices: Sequence[HeldDevice]) -> str:
        return Scrape(self._kernel, [device for device in devices if device.manager == self.type]).text()

    def _inspect(self) -> Inspection:
        return Inspection(self._kernel, self.context.host)

    def _is_idle(self) -> bool:
        return not self.settings.configured and not self._holdings.snapshot()


def _with_default_mtu(record: Record) -> Record:
    """Return the record with the MTU of the VF's group in the settings, unless the claim sets an MTU."""
    common = record.allocation.parameters
    common = replace(common, mtu=common.mtu or _groups.defaults(record.allocation).get("mtu"))
    return replace(record, allocation=replace(record.allocation, parameters=common))


def _has_link(record: Record) -> bool:
    return record.prepared is not None and isinstance(record.prepared.target, Link)


def _only_adds_keys(new: Prepared, old: Prepared | None) -> bool:
    """Return whether the new state only adds keys, as when an earlier release recorded less of the same VF."""
    if old is None or new.target != old.target:
        return False
    return old.state.items() <= new.state.items()
