"""Turns PFs and VFs into published devices: one per VF, or one shared device for a PF with ``bandwidth``.

A claimed VF is published as it was before its claim, so that a claim's driver or a move into a pod changes no slice.

A *dedicated* device is one VF. A *shared* device stands for all VFs of a PF, and a claim gets any free one. A *group*
is an entry of the settings that offers some VFs under a name. A *holding* is the record of a claimed VF, and its *plan*
has the VF's state before the claim.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from pathlib import Path

from dragoman_hookspecs import AttributeValue, Device, FilterValue, LinkSource, Match, Problem
from dragoman_kit import entries
from dragoman_kit.causes import not_offered
from dragoman_kit.hardware import pci, rdma
from dragoman_kit.hardware.pci_drivers import is_vfio
from dragoman_kit.hardware.rdma_only import Facts
from dragoman_kit.netlink import step
from dragoman_sriov import bandwidth, sysfs
from dragoman_sriov._groups import DEFAULTS, Group
from dragoman_sriov.holdings import Holding, Holdings
from dragoman_sriov.settings import Iface, SriovSettings
from dragoman_sriov.sysfs import Pf, Vf


class Scan:
    """One reading of the node's PFs and VFs, taken when the object is created. ``warnings`` names what is left out.

    ``ifaces`` and ``groups`` are the entries of the settings that select each PF, by the PF's PCI address.
    """

    def __init__(
        self,
        sys: Path,
        settings: SriovSettings,
        holdings: Holdings,
        ifaces: Mapping[str, Iface],
        groups: Mapping[str, Sequence[Group]] | None = None,
    ) -> None:
        self.warnings: list[Problem] = []
        self._settings = settings
        self._ifaces = ifaces
        self._groups = groups or {}

        held_before = holdings.snapshot()
        self._pfs = {pf: pf.vfs(self.warnings.append) for pf in sysfs.physical_functions(sys)}
        self._rdma = {device.parent: device.name for device in rdma.devices(sys)}
        """The names of the RDMA devices, by PCI address."""
        held_after = holdings.snapshot()
        # A VF that was set up or freed meanwhile may have been read in any state.
        self._held = held_before | held_after
        self._settled = [held for key, held in held_after.items() if held.prepared and held_before.get(key) is held]
        """The holdings that are prepared, and did not change during the scan. Only their VFs can be reported lost."""

    def devices(self) -> tuple[Device, ...]:
        """Return the devices. One whose claim has lost its VF is unhealthy, and is listed even if the VF is gone."""
        by_name = {}
        present = {}
        for pf, vfs in self._pfs.items():
            by_name.update({device.name: device for device in self._devices_of(pf, vfs)})
            present.update({vf.function.address: vf for vf in vfs})

        for held in self._settled:
            if loss := _loss(held, present.get(held.plan.address)):
                allocated = held.allocation.device
                device = by_name.get(allocated.name, allocated)
                by_name[allocated.name] = device.with_cause(Problem(reason="VfLost", message=loss))
        return tuple(by_name.values())

    def _devices_of(self, pf: Pf, vfs: Sequence[Vf]) -> Iterator[Device]:
        iface = self._ifaces.get(pf.address)
        # The VFs of an InfiniBand PF are offered only if the settings list the PF. Otherwise they would be mixed with
        # Ethernet VFs, and most claims that expect Ethernet would fail on them.
        is_listed = iface is not None
        offers_all = is_listed or (self._settings.offers_unlisted and not pf.has_infiniband_class)
        groups = self._groups.get(pf.address, ())
        if iface is not None and iface.bandwidth is not None:
            yield from self._shared_devices(pf, vfs, groups, iface.bandwidth)
        elif offers_all or groups:
            yield from self._dedicated_devices(pf, vfs, groups, offers_all=offers_all)

    def _dedicated_devices(
        self, pf: Pf, vfs: Sequence[Vf], groups: Sequence[Group], *, offers_all: bool
    ) -> Iterator[Device]:
        attributes = _pf_attributes(pf)
        problem, pf_mtu = self._pf_problem(pf), pf.link_number("mtu")
        for vf in self._before_claims(vfs, shared=False):
            group = self._group_of(vf, groups)
            if group or offers_all:
                device = _in_group(self._dedicated(pf, vf, attributes), group, pf_mtu)
                yield device.with_cause(problem or _vf_problem(vf))

    def _shared_devices(self, pf: Pf, vfs: Sequence[Vf], groups: Sequence[Group], total: str) -> Iterator[Device]:
        """Yield the one device of a PF with ``bandwidth``, if it has a VF to offer."""
        if pf.is_infiniband:
            why = "InfiniBand cannot limit a VF's rate; remove bandwidth from its entry"
            self.warnings.append(not_offered("BandwidthUnsupported", f"PF {pf.label}", why, link=pf.name or ""))
            return
        if named := [group.name for group in groups if group.pfs]:
            why = f"it has bandwidth, so group {named[0]} gets none of its VFs"
            self.warnings.append(not_offered("PfShared", f"PF {pf.label}", why, link=pf.name or "", entries=named))

        candidates = self._before_claims(vfs, shared=True)
        if usable := [vf for vf in candidates if not vf.unavailable and vf.link not in self._used_by_host]:
            yield self._shared(pf, usable, total, _pf_attributes(pf))

    def _group_of(self, vf: Vf, groups: Sequence[Group]) -> Group | None:
        for group in groups:
            if group.has(vf.index, vf.function, rdma=self._has_rdma(vf)):
                return group
        return None

    @cached_property
    def _used_by_host(self) -> Collection[str]:
        """The links that the host uses.

        The agent withholds a dedicated VF with such a link. It cannot do that for the VFs behind a shared device.
        """
        with step("find out which links the host uses"):
            return sysfs.host_use().keys()

    def _pf_problem(self, pf: Pf) -> Problem | None:
        """Return why a PF's VFs cannot work.

        The agent itself follows the carrier of the PF's link. For an InfiniBand PF without a link, this checks the port
        of its RDMA device instead.
        """
        if pf.problem:
            advice = f"check that PF {pf.address} has its network driver, and that its interface is on the host"
            return Problem(reason="NoParent", message=pf.problem, advice=advice)
        name = None if pf.name else self._rdma.get(pf.address)
        if name and (outage := Facts.read(pf.sys, name).unhealthy):
            advice = f"check the cable, the switch port and the subnet manager of {name}"
            return Problem(reason="RdmaPortInactive", message=outage, advice=advice)
        return None

    def _before_claims(self, vfs: Sequence[Vf], *, shared: bool) -> Iterator[Vf]:
        """Yield the VFs, and each held one as it will be once it is freed.

        ``shared`` says whether the PF is a shared device now. A VF that was claimed the other way, before ``bandwidth``
        was set or removed, is left out.
        """
        for vf in vfs:
            held = self._held.get(vf.function.address)
            if held is None:
                yield vf
                continue
            claimed_as_share = "vf" not in held.allocation.device.private  # Only a dedicated device names its VF.
            if claimed_as_share == shared:
                function = replace(vf.function, driver=held.plan.binding.driver)
                yield replace(vf, function=function, link=(held.plan.link or {}).get("name"), unavailable="")

    def _dedicated(self, pf: Pf, vf: Vf, attributes: dict[str, AttributeValue]) -> Device:
        function = vf.function
        own: dict[str, AttributeValue] = {
            "vfID": vf.index,
            "kernelIfName": vf.link or "",
            "driver": function.driver or "",
            "rdma": self._has_rdma(vf),
        }
        return Device(
            name=_device_name(function.address),
            identity=f"pci:{function.address}",
            attributes=attributes | _pci_attributes(function) | own,
            filter_values=_filters(pf, function) | {"ifNames": vf.link or Match.NEVER},
            link=vf.link,
            link_source=LinkSource.HOST if vf.link else LinkSource.NONE,
            depends_on=(pf.name,) if pf.name else (),
            private={"pf": pf.address, "vf": vf.index},
        )

    def _shared(self, pf: Pf, vfs: Sequence[Vf], total: str, attributes: dict[str, AttributeValue]) -> Device:
        # The shared device has the PF's PCI address, but the vendor, model and driver of the VFs, which a pod gets.
        function = replace(vfs[0].function, address=pf.address)
        return Device(
            name=f"{_device_name(pf.address)}-vfs",
            identity=f"vfs:{pf.address}",
            attributes=attributes | _pci_attributes(function) | {"rdma": all(map(self._has_rdma, vfs))},
            capacity=bandwidth.capacities(total, len(vfs)),
            allow_multiple_allocations=True,
            filter_values=_filters(pf, function),
            link_source=LinkSource.HOST,
            takes_over=tuple(vf.link for vf in vfs if vf.link),
            depends_on=(pf.name,) if pf.name else (),
            private={"pf": pf.address},
        )

    def _has_rdma(self, vf: Vf) -> bool:
        held = self._held.get(vf.function.address)
        return held.plan.rdma if held else vf.function.address in self._rdma


def _in_group(device: Device, group: Group | None, pf_mtu: int | None) -> Device:
    if group is None:
        return device
    attributes = {**device.attributes, entries.ATTRIBUTE: group.name}
    if group.mtu:
        attributes["defaultMtu"] = group.mtu
    if pf_mtu and group.is_of_network:  # By this, a Network's class avoids a PF that could not be raised.
        attributes["parentMtu"] = pf_mtu
    device = replace(device, attributes=attributes, private={**device.private, DEFAULTS: group.defaults})
    return rdma.withheld(device) if group.rdma is False else device


def _vf_problem(vf: Vf) -> Problem | None:
    """Return why a VF is unavailable. The text names no VF, so that the node's report can merge equal problems."""
    return Problem(reason="VfUnavailable", message=vf.unavailable) if vf.unavailable else None


def _loss(held: Holding, vf: Vf | None) -> str:
    """Return how a claim has lost its VF, or "". ``vf`` is the VF as it is now, or None if it is gone."""
    if vf is None:
        return f"VF {held.plan.address} no longer exists"
    if vf.function.driver is None or is_vfio(vf.function.driver) != held.plan.vfio:
        return f"VF {held.plan.address} was taken from its claim: its driver is now {vf.function.driver or 'none'}"
    return ""


def _device_name(address: str) -> str:
    return re.sub("[:.]", "-", address)


def _pf_attributes(pf: Pf) -> dict[str, AttributeValue]:
    attributes: dict[str, AttributeValue] = {"pfName": pf.name or "", "pfPciBusID": pf.address}
    if pf.is_infiniband:
        attributes["linkLayer"] = "InfiniBand"
    return attributes


def _pci_attributes(function: pci.PciDevice) -> dict[str, AttributeValue]:
    return function.standard_attributes() | {"vendor": function.vendor, "deviceID": function.device}


def _filters(pf: Pf, function: pci.PciDevice) -> dict[str, FilterValue]:
    """Return the values against which the filters of device pools, such as ``pfNames``, are matched."""
    return {
        "pfNames": pf.name or Match.NEVER,
        "parentIfNames": Match.ALWAYS,
        "pciAddrs": function.address,
        "vendorIDs": function.vendor,
        "deviceIDs": function.device,
        "drivers": function.driver or Match.NEVER,
    }
