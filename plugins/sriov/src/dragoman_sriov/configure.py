"""Brings a VF into the state that a claim wants, and back: its settings on the PF, its MAC or GUID, and its driver.

Both directions compare with the kernel before every change, so they complete whatever an interrupted call left. A VF's
driver reads a new MAC or GUID only when it is bound, so such a change needs a rebind.

Terms:

- The *plan* is the stored state of the VF before its claim. A *holding* has the claim's allocation, the plan, and the
  state that was last prepared.
- The *admin MAC* is a MAC that is set on the PF. Without one, the VF chooses a MAC itself, and most PFs show that MAC
  in the same field.
- An *address* is the MAC or, on InfiniBand, the GUIDs. Only ``vf.address`` and ``plan.address`` are PCI addresses.
- *Live* settings are the others, such as the VLAN. They take effect without a rebind.
- An *instance* is a value that changes when the VF is destroyed and recreated, as in a reboot.
- *Traffic classes* are the QoS settings of the VF's RDMA device, which a rebind wipes.
"""

import errno
import re
from dataclasses import replace
from typing import cast

from dragoman_hookspecs import Companion, Context, DeviceError, ForeignLink, JsonObject, Link, LinkMissing, Prepared
from dragoman_kit.hardware import SriovKernel, pci_drivers, rdma, vf_settings
from dragoman_kit.hardware.pci_drivers import VFIO_PCI, Binding, is_vfio
from dragoman_kit.hardware.rdma_only import RdmaOnly
from dragoman_kit.hardware.vf_settings import NO_GUID, NO_MAC, VfSettings
from dragoman_kit.host import identity
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_kit.pod import LinkSnapshot, move_back
from dragoman_sriov import _traffic_classes, addressing, parameters, plan, sysfs
from dragoman_sriov.holdings import Holding
from dragoman_sriov.state import State
from dragoman_sriov.sysfs import Pf

_NOTHING = VfSettings()
"""Settings without any value. To write them changes nothing."""
_UNKNOWN = VfSettings()
"""Passed to ``write`` as the current settings, this makes it write every wanted value, whatever the VF has."""
_MAC_BYTES = 6
_GUID_BYTES = 8
_PROVISIONAL_NAME = re.compile(r"(eth|ib|dev|dragoman)\d+")
"""The names that a link has before udev renames it, or while it is on its way back from a pod."""


class VfConfigurator:
    """Configures or restores one claimed VF. Create a new object for each operation.

    Creating it and all methods raise ``DeviceError``; ``LinkMissing`` if the VF is gone.

    ``recreated`` says that the VF is known to be a new one. Only a record of an older release needs this, because it
    has no instance to compare. ``attaching`` means that link plugins may have configured the VF for its pod already.
    """

    def __init__(
        self, context: Context, kernel: SriovKernel, held: Holding, *, recreated: bool = False, attaching: bool = False
    ) -> None:
        self._context = context
        self._allocation = held.allocation
        self._wanted = parameters.vf_settings(held.allocation)
        self._vf = held.plan.access(kernel)
        self._prepared_before = held.prepared
        """What an earlier setup has prepared, if there was one."""
        self._reported_mac = self._wanted.mac or held.state.mac
        """The MAC to report for a VF under vfio. Setting an address updates it."""
        if held.plan.find(self._vf.pf()) is None:
            raise LinkMissing(f"VF {held.plan.address} no longer exists; check the VF count of PF {held.plan.pf}")

        self._instance = sysfs.instance(kernel.sys, sysfs.boot_id(context.host.proc), held.plan.address)
        self._renewed = held.state.plan
        """The plan that replaces the original one because the VF was recreated, now or earlier; otherwise None."""
        self._classes = held.state.traffic_classes or _traffic_classes.recorded(held.plan.link)
        """The node's traffic classes, which are written again after each rebind."""
        # A VF that was recreated, as after a reboot, has another state to return to than the plan recorded.
        has_new_instance = held.instance is not None and held.instance != self._instance
        if recreated or has_new_instance:
            self._renewed = plan.renew(held.plan, kernel, context.host, held.allocation)
            if attaching:  # A traffic class that the VF has now may be the pod's, so it is not recorded as the node's.
                self._renewed = replace(self._renewed, link=_traffic_classes.without(self._renewed.link))
            else:
                self._classes = self._classes_of_new_vf(self._renewed)
        self.plan = self._renewed or held.plan

    def apply(self) -> bool:
        """Apply the claim's settings and driver to a VF that no pod uses, and return whether anything had to change."""
        vf = self._vf
        current, driver = vf.settings(), vf.driver()
        live_settings = addressing.live(self._wanted)
        address = self._address_to_set(current)

        has_wrong_driver = driver is None or is_vfio(driver) != self.plan.vfio
        driver_must_read_address = address != _NOTHING and not self.plan.vfio
        rebind = has_wrong_driver or driver_must_read_address
        changed = rebind or bool(vf_settings.changes(current, live_settings))

        if changed:
            vf.require_unused()
        vf.write(current, live_settings)
        if rebind:
            vf.unbind()
        self._set_address(address)
        if rebind:
            has_admin_mac = addressing.is_set(address.mac or self._previous_admin_mac())
            self._bind_for_claim(with_own_mac=not has_admin_mac)
        self._restore_classes()
        return changed

    def repair(self) -> bool:
        """Write the settings that can change under a running workload, and return whether any had to."""
        current = self._vf.settings()
        live_settings = addressing.live(self._wanted)
        self._vf.write(current, live_settings)

        # A workload under vfio is told its MAC even if the claim asks for none, and the PF may show another by now.
        # If no process has the VF open, make sure that it has an admin MAC. Otherwise only report the present MAC.
        is_vfio_with_any_mac = self.plan.vfio and not self._wanted.mac
        if is_vfio_with_any_mac and current.mac != self._reported_mac:
            if not self._vf.is_open():
                self._set_address(VfSettings(mac=self._vfio_mac(current)))
            elif addressing.is_set(current.mac):
                self._reported_mac = current.mac
        return bool(vf_settings.changes(current, live_settings))

    def restore(self) -> None:
        """Restore the settings, the driver and the interface."""
        vf, previous = self._vf, self.plan
        current = vf.settings()
        address = self._address_to_restore(current)

        # Unbind first, so that a process that still has the VF open never sees it outside the claim's VLAN.
        driver = vf.driver()
        driver_must_read_address = address != _NOTHING and not is_vfio(driver)
        if driver != previous.binding.driver or vf.is_open() or driver_must_read_address:
            vf.unbind()

        vf.write(current, addressing.live(previous.settings))
        try:
            vf.write(_UNKNOWN, address)
        except DeviceError:
            if address.node_guid != NO_GUID:
                raise
            # The firmware may refuse a GUID of zero, so write the other value that stands for none.
            vf.write(_UNKNOWN, VfSettings(node_guid=addressing.RELEASED_GUID, port_guid=addressing.RELEASED_GUID))

        vf.bind(previous.binding)
        # The new link gets an admin MAC from the PF. It needs its recorded MAC only if there is none, or on mlx5.
        has_admin_mac = addressing.is_set(self._previous_admin_mac())
        self._restore_link(with_mac=not has_admin_mac or vf.pf().is_mlx5)
        self._restore_classes()

    def prepared(self, rdma_only: RdmaOnly) -> Prepared:
        """Return what the pod gets, with the names and numbers that the kernel has now.

        That is a vfio group, a link with its RDMA devices, or only an RDMA device, which ``rdma_only`` prepares.
        """
        vf, pf = self._vf, self._vf.pf()
        state = State(driver=vf.driver(), instance=self._instance, pf_name=pf.name, plan=self._renewed)
        if self._renewed and self._classes:
            state = replace(state, traffic_classes=self._classes)
        if pf.is_infiniband:
            guid = self._wanted.node_guid or addressing.with_hardware_guids(vf, vf.settings()).node_guid
            state = replace(state, guid=addressing.grouped(guid))

        if self.plan.vfio:
            group = pci_drivers.vfio_group_node(pf.sys, vf.address)
            return Prepared(state=replace(state, vfio_group=group, mac=self._reported_mac).to_json())

        # A VF that was prepared before stays the same kind of device: a link, or an RDMA device without one.
        if self._prepared_before:
            has_link = isinstance(self._prepared_before.target, Link)
        else:
            has_link = not self.plan.is_rdma_only(pf)
        link = vf.wait_for_link() if has_link else None
        expects_rdma = self.plan.rdma or link is None
        devices = vf.wait_for_rdma() if expects_rdma else vf.rdma_devices()
        if rdma.is_withheld(self._allocation.device):
            devices = []
        stored = replace(state, rdma_devices=tuple(devices)).to_json()

        if link is None:
            without_link = rdma_only.prepare(vf.address)
            return replace(without_link, state=without_link.state | stored)
        companions = tuple(Companion(kind=rdma.RdmaMover.kind, name=device.name) for device in devices)
        target = Link(name=link.name, identity=identity.identify(link), companions=companions)
        return Prepared(state=stored, target=target)

    def _classes_of_new_vf(self, renewed: plan.Plan) -> JsonObject:
        """Return the traffic classes that the node has set on a recreated VF.

        An interrupted recovery may have rebound the VF, which wipes them. Then the old classes fill the gaps.
        """
        current = _traffic_classes.recorded(renewed.link)
        may_be_rebound = renewed.link is None or addressing.is_set(self._vf.settings().mac)
        return (self._classes | current) if may_be_rebound else current

    def _restore_classes(self) -> None:
        driver = self._vf.driver()
        if driver and not is_vfio(driver):
            _traffic_classes.restore(self._vf, self._classes)

    def _address_to_set(self, current: VfSettings) -> VfSettings:
        """Return the MAC or GUIDs to write: the claim's, or some without which the workload could not use the VF."""
        guid = self._wanted.node_guid or self._guid_if_missing(current)
        if guid:
            has_guid = current.node_guid == guid and current.port_guid == guid
            return _NOTHING if has_guid else VfSettings(node_guid=guid, port_guid=guid)
        if self.plan.vfio:
            return VfSettings(mac=self._vfio_mac(current))

        link = self._vf.link()
        if mac := self._wanted.mac:
            link_has_mac = link is None or link.mac == mac
            return _NOTHING if current.mac == mac and link_has_mac else VfSettings(mac=mac)

        # The claim asks for no MAC, but an mlx5 VF may need an admin MAC, for two reasons. mlx5 derives the node GUID
        # from the admin MAC, and rdma_cm ignores a device whose GUID is zero. And with spoof checking, only the admin
        # MAC may send.
        may_have_rdma = self.plan.rdma or self.plan.link is None
        needs_mac_on_mlx5 = may_have_rdma or current.updated(self._wanted).spoof_check
        if needs_mac_on_mlx5 and current.mac == NO_MAC and self._vf.pf().is_mlx5:
            link_mac = (self.plan.link or {}).get("mac")
            return VfSettings(mac=link_mac or self._generated(_MAC_BYTES))
        return _NOTHING

    def _vfio_mac(self, current: VfSettings) -> str | None:
        """Return the admin MAC for a VF under vfio.

        Only an admin MAC reaches the workload: opening the device resets the VF, and igb then forgets its own.
        """
        pf_reports_no_mac = current.mac is None
        if self._wanted.mac or pf_reports_no_mac:
            return self._wanted.mac
        return current.mac if addressing.is_set(current.mac) else self._generated(_MAC_BYTES)

    def _guid_if_missing(self, current: VfSettings) -> str | None:
        """Return a generated GUID if the VF has none, because the subnet manager activates no port without a GUID."""
        if current.node_guid is None:  # not InfiniBand
            return None
        generated = self._generated(_GUID_BYTES)
        if current.node_guid == generated:
            return generated  # An interrupted call may have set only the node GUID, and not the port GUID.
        if self.plan.rdma and not self._vf.rdma_devices():
            return None  # A GUID from the firmware cannot be seen now, and must not be overwritten.
        has_guid = addressing.is_set(addressing.with_hardware_guids(self._vf, current).node_guid)
        return None if has_guid else generated

    def _set_address(self, address: VfSettings) -> None:
        """Write a MAC or GUIDs, even if the PF shows them already, because the VF may have chosen those itself."""
        try:
            self._vf.write(_UNKNOWN, address)
        except DeviceError as error:
            is_optional_mac = bool(address.mac) and not self._wanted.mac
            is_unsupported = getattr(error.__cause__, "errno", 0) == errno.EOPNOTSUPP
            if not (is_optional_mac and is_unsupported):
                raise
            self._context.logger.warning("VF %s chooses its own MAC: %s", self._vf.address, error)
            self._reported_mac = None
        else:
            self._reported_mac = address.mac

    def _address_to_restore(self, current: VfSettings) -> VfSettings:
        """Return the MAC or GUIDs to write on the PF when the claim ends."""
        is_infiniband = current.node_guid is not None
        return self._guids_to_restore(current) if is_infiniband else self._mac_to_restore(current)

    def _guids_to_restore(self, current: VfSettings) -> VfSettings:
        previous = self.plan.settings
        # The plan has GUIDs only if the claim asked for one. If we generated one, the VF had none before.
        if previous.node_guid is None and self._generated(_GUID_BYTES) in (current.node_guid, current.port_guid):
            previous = VfSettings(node_guid=NO_GUID, port_guid=NO_GUID)
        guids = VfSettings(node_guid=previous.node_guid, port_guid=previous.port_guid)
        return guids if vf_settings.changes(current, guids) else _NOTHING

    def _mac_to_restore(self, current: VfSettings) -> VfSettings:
        """Return the admin MAC to write on the PF. In one case, this sets the MAC of the VF's link instead.

        A MAC that the VF chose itself is not written on the PF, because that would forbid the next pod to change it.
        """
        previous_mac, link = self._previous_admin_mac(), self._vf.link()
        if previous_mac is None or current.mac == previous_mac:
            return _NOTHING

        # The PF shows another MAC than before the claim. Either we have set it, or the VF has chosen it.
        claim_sets_mac = bool(self._wanted.mac or self.plan.vfio)
        set_by_us = claim_sets_mac and current.mac != self.plan.settings.mac
        if link and not set_by_us:
            chosen_by_vf = addressing.is_own_mac(self._vf.pf(), current.mac, link.mac, self._vf.mac_origin())
            if chosen_by_vf and previous_mac == NO_MAC:
                return _NOTHING
            # The VF had no interface before the claim, so the plan took the MAC that the PF showed for an admin MAC.
            # But an admin MAC would have kept the VF from choosing another. So restore it on the link only.
            if chosen_by_vf and self.plan.link is None:
                with step(f"restore the MAC of VF {self._vf.address}"), Netlink() as netlink:
                    netlink.set_link(link.index, address=previous_mac)
                return _NOTHING
        return VfSettings(mac=previous_mac)

    def _previous_admin_mac(self) -> str | None:
        """Return the admin MAC that the VF had before the claim: ``NO_MAC`` if it had none."""
        return addressing.admin_mac(self._vf.pf(), self.plan.settings.mac, self.plan.link)

    def _generated(self, length: int) -> str:
        """Return a MAC or GUID of ``length`` bytes that is derived from the claim, and so is the same in each call."""
        return addressing.generate(self._allocation, self._vf.address, length)

    def _bind_for_claim(self, *, with_own_mac: bool) -> None:
        """Bind the VF's previous driver if it is of the kind that the claim wants, and else vfio-pci or the default."""
        previous = self.plan.binding
        if previous.driver and is_vfio(previous.driver) == self.plan.vfio:
            self._vf.bind(previous)
            self._restore_link(with_mac=with_own_mac)
        elif self.plan.vfio:
            self._vf.bind(Binding(VFIO_PCI, override=VFIO_PCI))
        else:
            self._vf.bind(None)  # the kernel's default driver

    def _restore_link(self, *, with_mac: bool) -> None:
        """Give the link that a bind has created the name and configuration from the plan, if the VF had a link."""
        driver = self.plan.binding.driver
        had_kernel_driver = driver is not None and not is_vfio(driver)
        if self.plan.link is None or not had_kernel_driver:
            return
        self._vf.wait_for_link()
        pf = self._vf.pf()
        try:
            self._vf.with_link(lambda link: self._restore_snapshot(pf, link, with_mac=with_mac))
        except ForeignLink as error:
            # Names like eth3 go to whichever device appears first. A VF works under any name.
            self._context.logger.warning("VF %s: %s", self._vf.address, error)

    def _restore_snapshot(self, pf: Pf, link: LinkInfo, *, with_mac: bool) -> None:
        assert self.plan.link is not None
        snapshot = cast("LinkSnapshot", self.plan.link).copy()
        snapshot["identity"] = identity.identify(link)
        # An IPoIB address contains the number of a queue pair, which changes with each bind.
        if not with_mac or pf.is_infiniband:
            snapshot["mac"] = None
        # The snapshot of a new VF can be older than the name that udev gives it.
        if _PROVISIONAL_NAME.fullmatch(snapshot["name"]) and not _PROVISIONAL_NAME.fullmatch(link.name):
            snapshot |= {"name": link.name, "altnames": list(link.altnames)}
        # The link is on the host already, so without a pod's namespace this only applies the snapshot.
        move_back(snapshot, None, host=self._context.host)
