"""Bring a VF into the state that a claim wants, and back.

Both directions compare with the kernel before every change, so they complete whatever an interrupted call left.
"""

from __future__ import annotations

import time
from dataclasses import replace

from dragoman_hookspecs import Companion, Context, DeviceError, ForeignLink, Link, LinkMissing, Prepared
from dragoman_kit import identity, links, pci, pci_drivers, rdma, vf_settings
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_kit.pci_drivers import VFIO_PCI, Binding, is_vfio
from dragoman_kit.vf_settings import VfSettings
from dragoman_sriov import sysfs
from dragoman_sriov.plan import Plan, require_name

_LINK_SECONDS = 10.0


class VfConfigurator:
    """One operation on the VF of a plan. All methods raise ``DeviceError``."""

    def __init__(self, context: Context, plan: Plan) -> None:
        self._context = context
        self._sys = context.host.sys
        self._plan = plan
        self._pf = sysfs.Pf.at(self._sys, plan.pf)

    def apply(self, wanted: VfSettings) -> bool:
        """Apply the claim's settings and driver, and return whether anything had to change."""
        plan = self._plan
        if plan.find(self._pf) is None:
            raise LinkMissing(f"VF {plan.address} no longer exists; check the VF count of PF {plan.pf}")
        changed = self._write_settings(wanted)
        driver = pci.driver(self._sys, plan.address)
        if driver and is_vfio(driver) == plan.vfio:
            return changed
        self._unbind()
        if plan.binding.driver and is_vfio(plan.binding.driver) == plan.vfio:
            pci_drivers.bind(self._sys, plan.address, plan.binding)
            self._restore_link(wanted.mac)
        elif plan.vfio:
            pci_drivers.bind(self._sys, plan.address, Binding(VFIO_PCI, override=VFIO_PCI))
        else:
            pci_drivers.bind_default(self._sys, plan.address)
        return True

    def restore(self) -> None:
        """Restore the settings, the driver and the interface. A VF that no longer exists needs nothing."""
        plan = self._plan
        if (vf := plan.find(self._pf)) is None:
            return
        # First, so that a process that still has the VF open never sees it outside the claim's VLAN.
        if vf.function.driver != plan.binding.driver or pci_drivers.is_open(self._sys, plan.address):
            self._unbind()
        self._write_settings(plan.settings)
        pci_drivers.bind(self._sys, plan.address, plan.binding)
        self._restore_link()

    def prepared(self) -> Prepared:
        """Return what the pod gets after ``apply``, with the names and numbers of the current boot."""
        state = {"driver": pci.driver(self._sys, self._plan.address)}
        if self._plan.vfio:
            return Prepared(state=state | {"vfioGroup": pci_drivers.vfio_group_node(self._sys, self._plan.address)})
        link, mover = self._wait_for_link(), rdma.RdmaMover(self._sys)
        companions = tuple(Companion(kind=mover.kind, name=name) for name in mover.find(link))
        target = Link(name=link.name, identity=identity.identify(link), companions=companions)
        return Prepared(state=state, target=target)

    def _write_settings(self, wanted: VfSettings) -> bool:
        """Leaves the VF unbound after a change of its MAC, which kernel drivers read only when they are bound."""
        if wanted == VfSettings():
            return False
        pf, index = require_name(self._pf), self._plan.index
        with Netlink() as netlink:
            current = vf_settings.read(netlink, pf, index)
            vf_settings.write(netlink, pf, index, replace(wanted, mac=None), current)
            if wanted.mac not in (None, current.mac):
                if not is_vfio(pci.driver(self._sys, self._plan.address)):
                    self._unbind()
                vf_settings.write(netlink, pf, index, VfSettings(mac=wanted.mac), current)
        return current.updated(wanted) != current

    def _unbind(self) -> None:
        if sysfs.is_in_other_namespace(self._sys, self._plan.address):
            raise DeviceError(f"cannot unbind VF {self._plan.address}: its interface is in another network namespace")
        pci_drivers.unbind(self._sys, self._plan.address)

    def _restore_link(self, mac: str | None = None) -> None:
        if (previous := self._plan.link) is None:
            return
        snapshot = previous | {"identity": identity.identify(self._wait_for_link()), "mac": mac or previous["mac"]}
        try:
            links.move_back(snapshot, None, host=self._context.host)
        except ForeignLink as error:
            # Names like eth3 go to whichever device appears first. A VF works under any name.
            self._context.logger.warning("VF %s: %s", self._plan.address, error)

    def _wait_for_link(self) -> LinkInfo:
        """Some drivers, such as iavf, register the interface after binding has returned; udev then renames it."""
        address, deadline = self._plan.address, time.monotonic() + _LINK_SECONDS
        with Netlink() as netlink:
            while time.monotonic() < deadline:
                for name in pci.link_names(self._sys, address):
                    if (link := netlink.link(name)) and pci.address_of_link(self._sys, name) == address:
                        return link
                time.sleep(0.05)
        driver = pci.driver(self._sys, address)
        raise DeviceError(f"VF {address} (driver {driver}) has no network interface on the host; see the kernel log")
