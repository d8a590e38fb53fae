"""The hooks of the netdev manager, which gives a pod a whole NIC or RDMA device of the host.

A claim uses its device in one of three ways: as a link, which the base class ``NetdevManager`` moves and restores;
through vfio; or as an RDMA device without a link.

A NIC *rests on vfio* if the host keeps it bound to vfio-pci between claims. A device's *plan* records its driver and
link before the claim. The plan is empty unless the claim wants vfio, or the NIC rests on vfio.

A *function* is a PCI function. The module ``functions`` finds those that have no link on the host, that is, NICs that
rest on vfio and RDMA devices without a link.
"""

import contextlib
from collections.abc import Iterable, Sequence
from dataclasses import replace
from pathlib import Path

from dragoman_hookspecs import (
    Allocation,
    AttachDevice,
    Attached,
    AttributeValue,
    CheckConfig,
    ContainerEdits,
    Context,
    DescribeDevice,
    DetachDevice,
    Device,
    DeviceError,
    FreeDevice,
    InvalidConfig,
    Inventory,
    JsonObject,
    Metadata,
    NetworkData,
    PlanDevice,
    Prepared,
    Record,
    RecoverDevices,
    Recovered,
    Recovery,
    SetupDevice,
    Start,
    Verified,
    VerifyDevices,
    WatchDevices,
    WatchHealth,
    hookimpl,
)
from dragoman_kit.hardware import rdma, vfio
from dragoman_kit.hardware.pci_drivers import VFIO_PCI
from dragoman_kit.hardware.rdma import RdmaMover
from dragoman_kit.hardware.rdma_only import RdmaOnly
from dragoman_kit.host import configured_address, host_links, identity
from dragoman_kit.managers import NetdevManager
from dragoman_kit.netlink import Netlink, step, watch_links
from dragoman_kit.networks import HOST_ADDRESS
from dragoman_netdev import binding, functions, parameters
from dragoman_netdev._addressed_nics import AddressedNics
from dragoman_netdev._deleted_links import DeletedLinks
from dragoman_netdev._health import HealthWatch
from dragoman_netdev.binding import Nic, Plan, Write
from dragoman_netdev.discovery import discover
from dragoman_netdev.functions import is_rdma_only
from dragoman_netdev.parameters import uses_vfio
from dragoman_netdev.settings import NetdevSettings

_IDLE_SECONDS = 10.0
"""How often a manager without selectors looks whether it has recovered a device."""


class Netdev(NetdevManager[NetdevSettings]):
    """Offers the host's NICs and RDMA devices that the settings select. Tests replace ``mover`` and ``write``."""

    type = "netdev"

    def __init__(
        self,
        context: Context,
        settings: NetdevSettings,
        *,
        mover: RdmaMover | None = None,
        write: Write = Path.write_text,
    ) -> None:
        self._write = write
        self._rdma = mover or RdmaMover(context.host.sys)
        self._rdma_only = RdmaOnly(context.host.sys, self._rdma)
        self._deleted = DeletedLinks(context, settings.selectors)
        self._addressed = AddressedNics(settings.selectors)
        self._health = HealthWatch(self._rdma, self._rdma_only)
        self._held: dict[str, Record] = {}
        """The records of the claimed devices, by device name. Threads share it: read it through ``_records``."""
        super().__init__(context, settings, movers=[self._rdma])

    @hookimpl
    def start(self, request: Start) -> None:
        """Learn which devices are held."""
        self._held = {record.allocation.device.name: record for record in request.records}
        self._health.restore(request.records)

    def inventory(self) -> Inventory:
        """Return the selected devices that are on the host now; core keeps publishing those in pods."""
        if not self.settings.selectors:
            return Inventory(devices=())

        with step("list the host's links"), Netlink() as netlink:
            links = host_links(netlink)
            addresses = self._addressed.read(netlink, links)
            nics, causes = discover(self.context.host.sys, self.settings.selectors, links, addresses, set(self._held))
            others, warnings = self._without_link()

        # A function that changed its driver between the two scans is in both lists.
        names = {nic.name for nic in nics}
        devices = (*nics, *(device for device in others if device.name not in names))
        causes += self._deleted.causes(links, nics)
        return Inventory(devices=devices, warnings=tuple(warnings)).with_causes(causes)

    @hookimpl
    def watch_devices(self, request: WatchDevices) -> None:
        """Ask for a scan when links change, or default routes, because a NIC that has one is withheld.

        RDMA devices and the NICs on vfio send no link events, so they are polled. So are the node's addresses.
        """
        if not self.settings.selectors:
            request.stopped.wait()
            return
        rdma_class = self.context.host.sys / "class/infiniband"
        watch_links(
            request.changed,
            request.stopped,
            default_route=True,
            poll=lambda: (set(rdma_class.glob("*")), self._without_link(), self._addresses()),
        )

    @hookimpl
    def check_config(self, request: CheckConfig) -> InvalidConfig | None:
        """Refuse parameters that need a link where the pod gets none."""
        faults = tuple(parameters.check_for_device(request.allocation))
        return InvalidConfig(faults) if faults else super().check_config(request)

    @hookimpl
    def plan_device(self, request: PlanDevice) -> JsonObject:
        """Refuse a NIC that the node uses. Record the driver and link of one that is, or will be, bound to vfio."""
        allocation = request.allocation
        self._refuse_addressed(allocation)
        if uses_vfio(allocation) or functions.rests_on_vfio(allocation.device):
            return self._nic(allocation.device).plan(use_vfio=uses_vfio(allocation)).to_json()
        return {}

    @hookimpl
    def setup_device(self, request: SetupDevice) -> Prepared:
        """Find the device, and bind it to the driver that the claim wants."""
        return self._set_up_device(Record(allocation=request.allocation, plan=request.plan))

    @hookimpl
    def attach_device(self, request: AttachDevice) -> Attached:
        """Move the link into the pod. An RDMA device without a link moves if the kernel's RDMA mode is exclusive."""
        if is_rdma_only(request.record.allocation.device):
            attached = self._rdma_only.attach(request.record, request.netns)
        else:
            attached = super().attach_device(request)
            self._deleted.forget(request.record.allocation.device.name)
        self._health.add(replace(request.record, attached=attached, netns=request.netns))
        return attached

    @hookimpl
    def detach_device(self, request: DetachDevice) -> JsonObject:
        """Undo ``attach_device``, and remember a virtual link that no longer exists."""
        self._health.remove(request.record)
        if is_rdma_only(request.record.allocation.device):
            return self._rdma_only.detach(request.record, request.netns)
        state = super().detach_device(request)
        snapshot = request.record.snapshot  # the link as it was on the host
        if state.get("gone") and snapshot:
            is_virtual = snapshot["kind"] and not snapshot.get("device")
            if is_virtual:
                self._deleted.add(request.record.allocation.device, name=snapshot["name"], kind=snapshot["kind"])
        return state

    @hookimpl
    def free_device(self, request: FreeDevice) -> None:
        """Restore what the plan recorded."""
        device = request.record.allocation.device
        self._health.remove(request.record)
        if request.record.plan:
            self._nic(device).restore(Plan.from_json(request.record.plan))
        self._held.pop(device.name, None)

    @hookimpl
    def recover_devices(self, request: RecoverDevices) -> Sequence[Recovered]:
        """Bind drivers again, and look up IOMMU groups, RDMA devices and links again."""
        self._held.update((record.allocation.device.name, record) for record in request.records)
        self._health.restore(request.records)

        # The base class recovers the plain links. Its outcomes are merged with the others in the order of the records.
        host_link_records = tuple(filter(_is_host_link, request.records))
        link_outcomes = iter(super().recover_devices(replace(request, records=host_link_records)))
        return [
            next(link_outcomes) if _is_host_link(record) else self._recover_function(record)
            for record in request.records
        ]

    @hookimpl
    def verify_devices(self, request: VerifyDevices) -> Sequence[Verified]:
        """Check drivers, IOMMU groups, RDMA devices and leases."""
        results = list(super().verify_devices(request))
        needs_rdma = any(is_rdma_only(record.allocation.device) for record in request.records)
        known = rdma.instances(self.context.host.sys) if needs_rdma else []
        for index, record in enumerate(request.records):
            if is_rdma_only(record.allocation.device):
                results[index] = self._rdma_only.verify(record, known)
            elif record.prepared and uses_vfio(record.allocation):
                results[index] = Verified(lost=self._nic(record.allocation.device).problem(record.prepared))
        return results

    @hookimpl
    def device_metadata(self, request: DescribeDevice) -> Metadata:
        """Return what differs from the published device."""
        record = request.record
        if is_rdma_only(record.allocation.device):
            return Metadata(attributes=self._rdma_only.attributes(record))
        if record.prepared and uses_vfio(record.allocation):
            return _vfio_metadata(record.allocation, record.prepared.state[binding.MAC])
        metadata = super().device_metadata(request)
        # The state has a driver only for a NIC that rests on vfio, and was bound to its kernel driver for this claim.
        driver = record.prepared.state.get("driver") if record.prepared else None
        if driver:
            return replace(metadata, attributes={**metadata.attributes, "driver": driver})
        return metadata

    @hookimpl
    def container_edits(self, request: DescribeDevice) -> ContainerEdits:
        """Return the vfio or RDMA device nodes, and for a PCI function the ``PCIDEVICE_…`` variables."""
        record, ours = request.record, parameters.own(request.record.allocation.parameters)
        if function := self._function(record):
            of_claim = (held for held in self._records() if held.allocation.claim_uid == record.allocation.claim_uid)
            claim_functions = filter(None, map(self._function, of_claim))  # The variables list all of them.
            return vfio.container_edits(self.context, function, claim_functions)
        extra = vfio.vhost_nodes() if ours.need_vhost_net else ()
        return ContainerEdits(device_nodes=(*self._rdma.device_nodes(self._rdma.current(record)), *extra))

    def _addresses(self) -> tuple[dict[str, str], set[str]] | None:
        """Return what decides which NICs the Networks skip: the node's addresses, and then also the held devices."""
        if not self._addressed.applies:
            return None
        with contextlib.suppress(OSError, DeviceError), Netlink() as netlink:  # A scan reports the error.
            addresses = self._addressed.read(netlink, host_links(netlink))
            return addresses, set(self._held) if addresses else set()
        return None

    def _refuse_addressed(self, allocation: Allocation) -> None:
        """Raise ``DeviceError`` if a Network's NIC has got an address of the node since the scheduler chose it."""
        device, common = allocation.device, allocation.parameters
        if common.dhcp or common.inherit or not device.link or HOST_ADDRESS not in device.attributes:
            return
        with step(f"read the addresses of {device.link}"), Netlink() as netlink:
            link = netlink.link(device.link)
            is_named = link and self._addressed.names(self.context.host.sys, str(device.attributes["entry"]), link)
            address = configured_address(netlink, link.index) if link and not is_named else ""
        if address:
            raise DeviceError(f"the node has the address {address} on {device.link}; recreate the pod for another NIC")

    def _nic(self, device: Device) -> Nic:
        return Nic(self.context, device, self._write)

    def _records(self) -> Iterable[Record]:
        return self._held.copy().values()

    def _without_link(self) -> tuple[list[Device], list[str]]:
        """Return the selected devices that have no link on the host, and the warnings of that scan."""
        # A claim with a plan may have changed its NIC's driver, so the scan is told the PCI addresses of those NICs.
        held = {functions.address_of(record.allocation.device) or "" for record in self._records() if record.plan}
        return functions.discover(self.context.host.sys, self.settings.selectors, held)

    def _set_up_device(self, record: Record) -> Prepared:
        """Prepare the device in the way that its claim uses it. Also note it as held, and follow its health."""
        allocation, device = record.allocation, record.allocation.device
        nic = self._nic(device)
        self._held[device.name] = record  # From now on a scan must not take the NIC for one that rests on vfio.

        if is_rdma_only(device):
            nic.require_present()
            prepared = self._rdma_only.prepare(functions.address_of(device) or "")
        elif uses_vfio(allocation):
            permanent_mac = record.prepared.state[binding.MAC] if record.prepared else record.plan["mac"]
            prepared = nic.bind_vfio(permanent_mac)
        elif record.plan:
            # The NIC rests on vfio, and the claim wants its link.
            link = nic.bind_kernel()
            device = replace(device, link=link.name, link_source=None, identity=identity.identify(link))
            prepared = super().setup_device(SetupDevice(allocation=replace(allocation, device=device), plan={}))
            prepared = replace(prepared, state=prepared.state | {"driver": nic.driver()})
        else:
            prepared = super().setup_device(SetupDevice(allocation=allocation, plan={}))

        self._held[device.name] = replace(record, prepared=prepared)
        self._health.add(self._held[device.name])
        return prepared

    def _recover_function(self, record: Record) -> Recovered:
        """Recover a device that is not a plain host link, by setting it up again."""
        if record.attached or record.snapshot or record.netns:
            return Recovered(outcome=Recovery.INTACT)  # It may be in a pod, and is verified there.

        try:
            was_unbound = uses_vfio(record.allocation) and not self._nic(record.allocation.device).is_on_vfio()
            prepared = self._set_up_device(record)
        except DeviceError as error:
            return Recovered(outcome=Recovery.LOST, message=str(error))
        if was_unbound or prepared != record.prepared:
            return Recovered(outcome=Recovery.RESTORED, prepared=prepared)
        return Recovered(outcome=Recovery.INTACT)

    def _function(self, record: Record) -> vfio.Function | None:
        """Return the PCI function for the ``PCIDEVICE_…`` variables, or None if the device gets none.

        A link gets the variables only with the parameter ``resourceName``. Otherwise they could replace those of a VF
        in the same request.
        """
        device, ours = record.allocation.device, parameters.own(record.allocation.parameters)
        address, prepared = functions.address_of(device), record.prepared
        if not address or not prepared:
            return None
        if _is_host_link(record) and not ours.resource_name:
            return None

        if is_rdma_only(device):
            rdma_devices = [rdma_device.name for rdma_device in self._rdma_only.current(record)]
        else:
            rdma_devices = self._rdma.current(record)
        return vfio.Function(
            allocation=record.allocation,
            address=address,
            resource_name=ours.resource_name,
            group_node=prepared.state.get(binding.GROUP),
            rdma_devices=tuple(rdma_devices),
            vhost_net=bool(ours.need_vhost_net),
        )


class _WatchedNetdev(Netdev):
    """The manager as the plugin creates it, with the hook ``watch_health``.

    The hook is not in ``Netdev`` itself, which other plugins may subclass. It works only if a plugin's descriptor sets
    ``health_from_scans``, and theirs may not.
    """

    @hookimpl
    def watch_health(self, request: WatchHealth) -> None:
        """Follow the links and RDMA ports of claimed devices. Scans cover the others."""
        # Without selectors there is nothing to follow, unless a recovery brings the claims of earlier settings.
        while not (self.settings.selectors or self._held):
            if request.stopped.wait(_IDLE_SECONDS):
                return
        self._health.run(request)


def _is_host_link(record: Record) -> bool:
    """Return whether the device is a link on the host, and the claim uses it as that."""
    return record.allocation.device.link is not None and not record.plan


def _vfio_metadata(allocation: Allocation, mac: str | None) -> Metadata:
    """Describe a NIC under vfio. Its published link and RDMA device no longer exist, so their names are blanked."""
    common = allocation.parameters
    current: dict[str, AttributeValue]
    current = {"ifName": "", "mac": mac or "", "rdmaDevice": "", "rdma": False, "driver": VFIO_PCI}
    return Metadata(
        attributes={name: value for name, value in current.items() if name in allocation.device.attributes},
        network_data=NetworkData(interface_name=common.pod_if_name, hardware_address=mac, ips=common.addresses),
    )
