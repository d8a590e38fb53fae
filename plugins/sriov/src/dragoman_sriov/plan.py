"""Chooses the VF of an allocation, and records its state before anything changes it.

The ledger stores this *plan*, from which ``configure`` restores the VF when the claim ends, also after a crash.
"""

import contextlib
from collections.abc import Collection
from dataclasses import asdict, dataclass, replace
from typing import Any

from dragoman_hookspecs import Allocation, DeviceError, Fault, HostPaths, InvalidConfig, JsonObject
from dragoman_kit.hardware import SriovKernel, pci_drivers, rdma
from dragoman_kit.hardware.pci_drivers import VFIO_PCI, Binding, is_vfio
from dragoman_kit.hardware.vf_settings import NO_MAC, VfSettings
from dragoman_kit.netlink import step
from dragoman_sriov import _groups, _traffic_classes, addressing, parameters, sysfs
from dragoman_sriov.access import VfAccess
from dragoman_sriov.sysfs import Pf, Vf

_INSTANCE = "vf_instance"
"""The key in the link's snapshot for the VF's *instance*, a value that changes when the VF is recreated."""
_GUIDS = ("node_guid", "port_guid")
_MAC_BYTES = 6


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """Which VF a claim gets, whether the claim uses it through vfio, and the VF's state before the claim.

    The ledger stores these field names. ``from_json`` accepts unknown keys only inside ``link``, so a new key that
    the previous release must tolerate goes there.
    """

    pf: str
    """The PCI address of the PF."""
    index: int
    """The VF's number on its PF."""
    address: str
    """The PCI address of the VF."""
    model: str
    """The VF's vendor and device ID, which show whether another card is in the slot after a reboot."""
    vfio: bool
    settings: VfSettings
    """What the PF showed for the VF before the claim, such as its VLAN and MAC."""
    binding: Binding
    """The VF's driver and ``driver_override`` before the claim."""
    link: JsonObject | None
    """A snapshot of the VF's interface, if it had one. Unbinding the driver deletes the interface and its settings."""
    rdma: bool
    """Whether the VF had an RDMA device."""

    def to_json(self) -> JsonObject:
        """Return the plan as the result of ``plan_device``."""
        # The stored form has the GUIDs only if they are set.
        settings = {key: value for key, value in asdict(self.settings).items() if value or key not in _GUIDS}
        return asdict(self) | {"settings": settings}

    @classmethod
    def from_json(cls, plan: JsonObject) -> Plan:
        """Read what ``to_json`` returned."""
        records: dict[str, Any] = {"settings": VfSettings(**plan["settings"]), "binding": Binding(**plan["binding"])}
        return cls(**plan | records)

    @property
    def instance(self) -> str | None:
        """The ``sysfs.instance`` of the VF whose state this is, if that is known."""
        return (self.link or {}).get(_INSTANCE)

    def access(self, kernel: SriovKernel) -> VfAccess:
        """Return the means to read and change the VF."""
        return VfAccess(kernel=kernel, pf_address=self.pf, index=self.index, address=self.address)

    def find(self, pf: Pf) -> Vf | None:
        """Return the VF as it is now; None if it no longer exists. Raises ``DeviceError``."""
        with step(f"read VF {self.address}"):
            try:
                vf = pf.vf(self.index)
            except FileNotFoundError:
                return None
        return vf if (vf.function.address, _model(vf)) == (self.address, self.model) else None

    def is_rdma_only(self, pf: Pf) -> bool:
        """Return whether the VF's kernel driver provides no interface, as on InfiniBand without IPoIB."""
        return self.link is None and pf.is_infiniband and (self.rdma or pf.name is None)


def create(kernel: SriovKernel, host: HostPaths, allocation: Allocation, taken: Collection[str]) -> Plan:
    """Plan an allocation on a VF whose PCI address is not ``taken``. Raises ``DeviceError`` or ``InvalidConfig``."""
    pf = Pf.at(kernel.sys, allocation.device.private["pf"])
    # A dedicated device is one VF, and has that VF's index. A shared device has none, and its share gets any free VF.
    index = allocation.device.private.get("vf")
    if pf.problem:
        raise DeviceError(pf.problem)

    with step(f"read the VFs of {pf.label}"):
        vf = _any_free(pf, taken) if index is None else _dedicated(pf, index, taken)
        access = VfAccess(kernel=kernel, pf_address=pf.address, index=vf.index, address=vf.function.address)
        access.require_unused()

        # The claim chooses the driver, or else the VF's group in the settings does. If neither does, a dedicated VF
        # keeps its present driver. A share then gets the kernel driver, so that it does not matter which VF it got.
        driver = parameters.own(allocation.parameters).driver or _groups.defaults(allocation).get("driver")
        if not driver and index is not None:
            driver = vf.function.driver
        plan = _record(access, host, allocation, model=_model(vf), vfio=is_vfio(driver))
        _check(pf, plan, allocation)
    return plan


def renew(plan: Plan, kernel: SriovKernel, host: HostPaths, allocation: Allocation) -> Plan:
    """Return a new plan for a VF that was recreated, as after a reboot. The new VF's state is the one to restore.

    There is one exception. The agent may have begun to configure the new VF for the claim, and then crashed. So where
    the VF already has what the claim wants, that value may be *ours* (set by the agent), and must not be recorded as
    the VF's own. There the value from the old ``plan`` is kept.
    """
    access = plan.access(kernel)
    pf, driver = access.pf(), access.driver()
    has_kernel_driver = bool(driver) and not is_vfio(driver)
    if has_kernel_driver and not plan.is_rdma_only(pf):
        with contextlib.suppress(DeviceError):
            access.wait_for_link()
    fresh = _record(access, host, allocation, model=plan.model, vfio=plan.vfio)

    # The settings on the PF, such as the VLAN.
    wanted, present = asdict(parameters.vf_settings(allocation)), asdict(fresh.settings)
    may_be_ours = [key for key, value in wanted.items() if value is not None and value == present[key]]
    kept_settings = {key: getattr(plan.settings, key) for key in may_be_ours}

    # The driver. A VF without one may be in the middle of our rebind.
    binding_may_be_ours = driver is None or is_vfio(driver) == plan.vfio

    # The MAC. We set the claim's MAC, or one that we generate for the claim. An *admin MAC* is one that is set on the
    # PF. The PF shows a MAC that the VF chose in the same field, and only the VF's link tells the two apart. So if our
    # rebind may have removed the link, and the old VF had no admin MAC, assume that the new VF has none either.
    old_admin_mac = addressing.admin_mac(pf, plan.settings.mac, plan.link)
    has_claims_mac = "mac" in kept_settings
    has_generated_mac = present["mac"] == addressing.generate(allocation, plan.address, _MAC_BYTES)
    link_removed_by_us = binding_may_be_ours and fresh.link is None
    assume_no_admin_mac = link_removed_by_us and old_admin_mac == NO_MAC
    link = fresh.link
    if has_claims_mac or has_generated_mac or assume_no_admin_mac:
        kept_settings["mac"] = old_admin_mac
        if link:
            link = link | {"mac": None}  # The link has our MAC too, which is not to be restored.

    return replace(
        fresh,
        settings=replace(fresh.settings, **kept_settings),
        binding=plan.binding if binding_may_be_ours else fresh.binding,
        link=link,
        rdma=fresh.rdma or plan.rdma,
    )


def _record(access: VfAccess, host: HostPaths, allocation: Allocation, *, model: str, vfio: bool) -> Plan:
    """Return a plan with the VF's present state."""
    settings = access.settings()
    if parameters.own(allocation.parameters).guid:
        settings = addressing.with_hardware_guids(access, settings)
    else:
        settings = replace(settings, node_guid=None, port_guid=None)

    if link := access.snapshot(host):
        instance = sysfs.instance(access.kernel.sys, sysfs.boot_id(host.proc), access.address)
        link |= {addressing.MAC_ORIGIN: access.mac_origin(), _INSTANCE: instance}
        link |= _traffic_classes.record(access)

    return Plan(
        pf=access.pf_address,
        index=access.index,
        address=access.address,
        model=model,
        vfio=vfio,
        settings=settings,
        binding=pci_drivers.binding(access.kernel.sys, access.address),
        link=link,
        rdma=bool(access.rdma_devices()),
    )


def _dedicated(pf: Pf, index: int, taken: Collection[str]) -> Vf:
    if index not in pf.vf_indexes():
        raise DeviceError(f"VF {index} of {pf.label} no longer exists; recreate the pod to get another one")
    vf = pf.vf(index)
    reason = "another claim holds it" if vf.function.address in taken else vf.unavailable
    if reason:
        raise DeviceError(f"VF {vf.function.address} of {pf.label} is not available: {reason}")
    return vf


def _any_free(pf: Pf, taken: Collection[str]) -> Vf:
    used_by_host = sysfs.host_use()
    for vf in pf.vfs(warn=lambda _: None):
        is_free = vf.function.address not in taken and not vf.unavailable
        if is_free and vf.link not in used_by_host:
            return vf
    raise DeviceError(f"{pf.label} has no free VF; the claim is prepared when one is released")


def _check(pf: Pf, plan: Plan, allocation: Allocation) -> None:
    """Raise ``InvalidConfig`` for parameters that the VF cannot have, and ``DeviceError`` for what the node lacks."""
    common = allocation.parameters
    faults = list(parameters.link_layer_faults(allocation, infiniband=pf.is_infiniband, configurable=bool(pf.name)))
    if plan.vfio:
        faults += parameters.vfio_faults(common)
    elif plan.is_rdma_only(pf):
        faults += parameters.rdma_only_faults(common)
        if rdma.is_withheld(allocation.device):
            message = "this InfiniBand VF has only an RDMA device, which its group's rdma: false withholds"
            faults.append(Fault("", f"{message}; load the module ib_ipoib on the node, or set rdma (isRdma) to true"))
    if faults:
        raise InvalidConfig(faults)

    if common.mtu:
        limit = pf.link_number("mtu")
        if limit and common.mtu > limit:
            raise DeviceError(f"mtu {common.mtu} exceeds the MTU of PF {pf.name}, {limit}; raise it with ifaces[].mtu")
    if plan.vfio:
        pci_drivers.vfio_group_node(pf.sys, plan.address)  # Called only for its error if there is no IOMMU group.
        if not is_vfio(plan.binding.driver):
            pci_drivers.require_driver(pf.sys, VFIO_PCI)


def _model(vf: Vf) -> str:
    return f"{vf.function.vendor}:{vf.function.device}"
