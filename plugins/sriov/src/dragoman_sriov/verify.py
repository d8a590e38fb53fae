"""Compares claimed VFs with the kernel, and changes nothing.

A VF is *lost* if it is gone, recreated or bound to another driver. It has *drifted* if only its settings differ. Its
*instance* is a value that changes when the VF is recreated. A *holding* (``held``) is what is known of a claimed VF:
its ``plan`` has its state before the claim, and its ``state`` what was prepared.
"""

import contextlib
from collections.abc import Mapping
from dataclasses import fields, replace
from functools import cached_property

from dragoman_hookspecs import DeviceError, HostPaths, Link, Record, Verified, json_key
from dragoman_kit.hardware import SriovKernel, pci, rdma
from dragoman_kit.hardware.rdma_only import RdmaOnly
from dragoman_kit.hardware.vf_settings import VfSettings
from dragoman_kit.netlink import step
from dragoman_kit.pod import find_inside
from dragoman_sriov import access, addressing, parameters, sysfs
from dragoman_sriov.holdings import Holding
from dragoman_sriov.sysfs import Pf


class Inspection:
    """One reading of the node, in which each PF is asked once."""

    def __init__(self, kernel: SriovKernel, host: HostPaths) -> None:
        self._kernel = kernel
        self._host = host
        self._boot_id = sysfs.boot_id(host.proc)
        self._pfs: dict[str, Pf] = {}
        self._settings: dict[str, Mapping[int, VfSettings]] = {}

    def verify(self, record: Record, link: Verified) -> Verified:
        """Return what is wrong with a claimed VF. What cannot be read now is left for the next time.

        ``link`` is the result of verifying the VF's interface. The VF's own differences are added to it.
        """
        with contextlib.suppress(DeviceError):
            held = Holding.of(record)
            if lost := self.loss(held):
                return Verified(lost=lost)
            verified = self._verify_rdma(held, record) or link
            return replace(verified, drift=self.drift(held, record) + verified.drift)
        return link

    def loss(self, held: Holding) -> str:
        """Return why the VF is no longer the one that was prepared, or "". Raises ``DeviceError``."""
        state, address, sys = held.state, held.plan.address, self._kernel.sys
        instance = self.instance(held)
        # An unchanged instance proves that the VF still exists. Otherwise find out whether it is gone or new.
        if instance is None or instance != held.instance:
            if held.plan.find(self._pf(held)) is None:
                return f"VF {address} no longer exists"
            if held.instance:
                return f"VF {address} was recreated"

        if (driver := pci.driver(sys, address)) != state.driver:
            return f"VF {address} was taken from its claim: its driver is now {driver or 'none'}"
        if state.vfio_group:
            with step(f"read the IOMMU group of {address}"):
                group = (pci.device_path(sys, address) / "iommu_group").readlink().name
            if state.vfio_group != f"/dev/vfio/{group}":
                return f"VF {address} is now in IOMMU group {group}"
        return ""

    def is_recreated(self, held: Holding) -> bool:
        """Return whether another VF has taken the place of the one that was prepared. Raises ``DeviceError``."""
        if held.instance:
            return self.instance(held) not in (None, held.instance)
        if held.prepared is None:
            return False

        # Records of older releases have no instance. Then a new VF shows by another driver, IOMMU group or random MAC.
        link = held.plan.access(self._kernel).link()
        claimed_mac = held.allocation.parameters.mac
        expected_mac = claimed_mac.lower() if claimed_mac else (held.plan.link or {}).get("mac")
        if self.loss(held):
            return True
        if link is None or expected_mac is None:
            return False
        return link.mac != expected_mac

    def instance(self, held: Holding) -> str | None:
        """Return the ``sysfs.instance`` of the VF that has the address now."""
        return sysfs.instance(self._kernel.sys, self._boot_id, held.plan.address)

    def drift(self, held: Holding, record: Record) -> tuple[str, ...]:
        """Return the settings that differ from the claim's."""
        if (current := self._listed(held).get(held.plan.index)) is None:
            return ()  # The PF does not list the VF, as during a reset, so there is nothing to compare.

        wanted = parameters.vf_settings(held.allocation)
        wanted = replace(wanted, mac=wanted.mac or held.state.mac)

        differences = []
        for field in fields(wanted):
            actual, value = getattr(current, field.name), getattr(wanted, field.name)
            # None means that the driver does not report the setting, or that the claim leaves it open.
            if None in (actual, value) or actual == value:
                continue
            if field.name == "mac" and self._is_workloads_mac(held, record, current):
                continue
            differences.append(f"{json_key(field.name)} is {_text(actual)}, not {_text(value)}")
        return tuple(differences)

    def _is_workloads_mac(self, held: Holding, record: Record, current: VfSettings) -> bool:
        """Return whether the workload has chosen the MAC. A trusted VF may do that, and most PFs then show it."""
        if not current.trust or not addressing.is_set(current.mac) or self._pf(held).is_mlx5:
            return False
        # Under vfio, assume so while a process has the VF open. For a link, compare with its MAC in the pod.
        target = held.prepared.target if held.prepared else None
        if not isinstance(target, Link):
            return held.plan.access(self._kernel).is_open()
        inside = find_inside(target, record.netns) if record.netns else None
        if not inside:
            return False
        _, link = inside
        return link.mac == current.mac

    def _verify_rdma(self, held: Holding, record: Record) -> Verified | None:
        """Verify the VF's RDMA devices. Return None if there is nothing to add to the result for the VF's link."""
        before, sys = held.state.rdma_devices, self._host.sys
        if not before or held.prepared is None:
            return None
        if not isinstance(held.prepared.target, Link):
            return RdmaOnly(sys).verify(record, self._rdma)
        if record.attached or record.snapshot:  # The link is in a pod, where the manager's base class verifies them.
            return None

        now = [device for device in self._rdma if device.parent == held.plan.address]
        if problem := rdma.RdmaMover(sys).problem(before, now, attached=False):
            return Verified(lost=problem)
        return None if now[0].name == before[0].name else Verified(lost=f"its RDMA device is now named {now[0].name}")

    @cached_property
    def _rdma(self) -> list[rdma.Instance]:
        return rdma.instances(self._kernel.sys)

    def _pf(self, held: Holding) -> Pf:
        if held.plan.pf not in self._pfs:
            self._pfs[held.plan.pf] = Pf.at(self._kernel.sys, held.plan.pf)
        return self._pfs[held.plan.pf]

    def _listed(self, held: Holding) -> Mapping[int, VfSettings]:
        """Return the settings of all VFs of the holding's PF, by index. After a failure the PF is not asked again."""
        if (address := held.plan.pf) not in self._settings:
            self._settings[address] = {}
            with step(f"read the VF settings of PF {address}"):
                self._settings[address] = access.list_vfs(self._kernel, self._pf(held)) or {}
        return self._settings[address]


def _text(value: object) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value)
