"""Binds a NIC to vfio-pci or to its kernel driver for a claim, and back.

Both directions compare with the kernel before every change, so they complete whatever an interrupted call left.
Unbinding a kernel driver deletes the NIC's link with its configuration. So the *plan*, which the ledger stores before
anything changes, has a snapshot of the link, and a NIC whose link the host or a pod uses is not unbound.
"""

import time
from collections.abc import Callable
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import cast

from dragoman_hookspecs import Context, Device, DeviceError, ForeignLink, JsonObject, Link, Prepared
from dragoman_kit import hardware, pod
from dragoman_kit.hardware import pci, pci_drivers, vfio
from dragoman_kit.hardware.pci_drivers import VFIO_PCI, Binding, is_vfio
from dragoman_kit.host import host_use, identity, multipath
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_kit.pod import LinkSnapshot, move_back
from dragoman_netdev import functions

GROUP = "vfioGroup"
"""The key of the prepared state under vfio that has the path of the IOMMU group's device node."""
MAC = "permanentMac"
"""The key of the prepared state under vfio that has the NIC's permanent MAC."""

type Write = Callable[[Path, str], object]
"""Writes a file in sysfs."""

_LINK_SECONDS = 10.0
"""How long to wait for a NIC's link after its driver was bound."""
_TRAFFIC_CLASSES = "traffic_classes"
"""The key under which the link's snapshot has the traffic classes of the NIC's RDMA device. Unbinding deletes them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The NIC as it was before the claim. The ledger stores these field names."""

    binding: Binding
    link: JsonObject | None
    """A snapshot of the NIC's link, if it had one. Unbinding the driver deletes the link and its configuration."""
    mac: str | None
    """The permanent MAC, which is what a driver in user space reads from the card."""

    def to_json(self) -> JsonObject:
        """Return the plan as the result of ``plan_device``."""
        return asdict(self)

    @classmethod
    def from_json(cls, plan: JsonObject) -> Plan:
        """Read what ``to_json`` returned."""
        return cls(binding=Binding(**plan["binding"]), link=plan["link"], mac=plan["mac"])


class Nic:
    """The PCI function of a device. All methods raise ``DeviceError``."""

    def __init__(self, context: Context, device: Device, write: Write) -> None:
        self._write = write
        self._context = context
        self._sys = context.host.sys
        self._classes = hardware.TrafficClasses(self._sys, write)
        self._device = device
        self._address = functions.address_of(device) or ""
        self._folder = pci.device_path(self._sys, self._address)

    def plan(self, *, use_vfio: bool) -> Plan:
        """Check that the claim can have the NIC, and record its state."""
        self.require_present()
        if use_vfio:
            vfio.require_usable(self._sys, self._address)
        with step(f"read NIC {self._address}"), Netlink() as netlink:
            if pci_drivers.is_open(self._sys, self._address):
                raise DeviceError(f"a process has {self._address} open through vfio; stop it")
            link = self._require_unused(netlink, only_essential=self._device.selected_by_name)

        binding = pci_drivers.binding(self._sys, self._address)
        if link is None:
            return Plan(binding=binding, link=None, mac=None)
        snapshot = pod.snapshot(Link(name=link.name, identity=identity.identify(link)), host=self._context.host)
        with step(f"read the traffic class of NIC {self._address}"):
            if classes := self._classes.snapshot(self._address):
                snapshot[_TRAFFIC_CLASSES] = classes
        return Plan(binding=binding, link=snapshot, mac=link.permanent_mac)

    def bind_vfio(self, mac: str | None) -> Prepared:
        """Bind the NIC to vfio-pci, unless it is bound already. ``mac`` is its permanent MAC as far as it is known."""
        self.require_present()
        if not self.is_on_vfio():
            vfio.require_usable(self._sys, self._address)
            with step(f"take the link of NIC {self._address} from the host"), Netlink() as netlink:
                # After a reboot the host may have begun to use the link, and a VF may have another MAC.
                if link := self._require_unused(netlink, only_essential=self._device.selected_by_name):
                    mac = link.permanent_mac
                    # The kernel would delete each multipath route that has a hop on the link, so take those hops out.
                    multipath.withdraw(netlink, link.index)
            pci_drivers.bind(self._sys, self._address, Binding(VFIO_PCI, override=VFIO_PCI), write=self._write)
        return Prepared(state={GROUP: vfio.group_node(self._sys, self._address), MAC: mac})

    def bind_kernel(self) -> LinkInfo:
        """Bind the NIC to its kernel driver, unless it is bound already, and return its link."""
        self.require_present()
        if self.is_on_vfio() or self.driver() is None:
            pci_drivers.bind_default(self._sys, self._address, write=self._write)
        return self._wait_for_link()

    def restore(self, plan: Plan) -> None:
        """Give the host its driver and its link back. A NIC that was removed needs nothing."""
        if self._absence():
            return

        if self.driver() != plan.binding.driver:
            with step(f"read NIC {self._address}"), Netlink() as netlink:
                # The link is just back from the pod, and NetworkManager may have configured it at once. Such a use
                # does not block the release, unless the node depends on it, as on a default route.
                self._require_unused(netlink, only_essential=True)
        elif pci_drivers.is_open(self._sys, self._address):
            raise DeviceError(f"cannot release {self._address}: a process still has it open through vfio")

        pci_drivers.bind(self._sys, self._address, plan.binding, write=self._write)
        if plan.link is not None:
            self._restore_link(cast("LinkSnapshot", plan.link), plan.mac)
            self._classes.restore(self._address, plan.link.get(_TRAFFIC_CLASSES, {}))

    def problem(self, prepared: Prepared) -> str:
        """Return why containers can no longer use the vfio nodes that were prepared, or ""."""
        if absence := self._absence():
            return absence
        if not self.is_on_vfio():
            return f"NIC {self._address} is bound to {self.driver() or 'no driver'}, not to vfio"

        try:
            node = vfio.group_node(self._sys, self._address)
        except DeviceError as error:
            return str(error)
        if node != prepared.state[GROUP]:
            return f"NIC {self._address} is now {node}, not {prepared.state[GROUP]}"
        return ""

    def driver(self) -> str | None:
        """Return the driver that the NIC is bound to."""
        return pci.driver(self._sys, self._address)

    def is_on_vfio(self) -> bool:
        """Return whether the NIC is bound to vfio-pci or a variant of it."""
        return is_vfio(self.driver())

    def require_present(self) -> None:
        """Raise unless the published card is at its address. After a reboot another may be there."""
        if absence := self._absence():
            raise DeviceError(absence)

    def _absence(self) -> str:
        """Return why the published card is not at its address, or ""."""
        with step(f"read NIC {self._address}"):
            try:
                function = pci.read(self._sys, self._address)
            except FileNotFoundError:
                return f"NIC {self._address} no longer exists"
        published = self._device.attributes
        if (function.vendor, function.device) != (published.get("vendor"), published.get("product")):
            return f"{self._address} is now another card ({function.vendor}:{function.device})"
        return ""

    def _require_unused(self, netlink: Netlink, *, only_essential: bool) -> LinkInfo | None:
        """Return the NIC's link, if it has one. Raise if unbinding the driver would take it from the host or a pod.

        With ``only_essential``, a use by the host counts only if the node depends on it, as on its default route. That
        is the rule for a NIC that the settings select by name, because the administrator has chosen this very NIC.
        """
        what = f"cannot unbind NIC {self._address}"
        if (self._folder / "virtfn0").is_symlink():  # sysfs has this symlink to the first VF of a PF with VFs.
            raise DeviceError(f"{what}: that would delete its VFs; remove them first")
        # The link of a virtio NIC belongs to a virtio device below the PCI function.
        devices = [self._folder, *self._folder.glob("virtio*")]
        if any(hardware.has_link_elsewhere(self._sys, str(folder.relative_to(self._sys))) for folder in devices):
            raise DeviceError(f"{what}: its link is in another network namespace")

        all_links = netlink.links()
        own = self._own_links(all_links)
        if len(own) > 1:
            raise DeviceError(f"{what}: that would delete all of {', '.join(link.name for link in own)}")
        if not own:
            return None
        use = host_use(netlink, all_links).get(own[0].name)
        if use and (use.essential or not only_essential):
            raise DeviceError(f"{what}: {use.reason}")
        return own[0]

    def _own_links(self, links: list[LinkInfo]) -> list[LinkInfo]:
        """Return the NIC's links."""
        parents = {self._address, *(folder.name for folder in self._folder.glob("virtio*"))}
        names = pci.link_names(self._sys, self._address)

        def is_own(link: LinkInfo) -> bool:
            # The parent device survives a rename by udev, but netlink reports it only since Linux 5.14.
            return link.parent_device in parents if link.parent_device else link.name in names

        return [link for link in links if is_own(link)]

    def _wait_for_link(self) -> LinkInfo:
        """Return the NIC's link once it exists. Some drivers, such as iavf, register it after binding has returned."""
        deadline = time.monotonic() + _LINK_SECONDS
        with step(f"look for the link of NIC {self._address}"), Netlink() as netlink:
            while not (own := self._own_links(netlink.links())):
                if time.monotonic() > deadline:
                    raise DeviceError(f"NIC {self._address} has no network interface on the host; see the kernel log")
                time.sleep(0.05)
        return own[0]

    def _restore_link(self, snapshot: LinkSnapshot, permanent_mac: str | None) -> None:
        """Give the NIC's new link the name and configuration that the link had before the claim."""
        link = self._wait_for_link()
        with step(f"read link {link.name}"), Netlink() as netlink:
            use = host_use(netlink, netlink.links()).get(link.name)
        if use and use.essential:
            # The host configured the link at a boot and relies on it. An older snapshot could take it down.
            self._context.logger.warning("NIC %s keeps its present configuration: %s", self._address, use.reason)
            return

        # The new link has the permanent MAC by itself, so only a MAC that differed from it has to be set.
        mac = None if snapshot["mac"] == permanent_mac else snapshot["mac"]
        snapshot = snapshot | {"identity": identity.identify(link), "mac": mac}
        try:
            # The link is on the host already, so without a pod's namespace this only applies the snapshot.
            move_back(snapshot, None, host=self._context.host)
        except ForeignLink as error:
            # Names like eth3 go to whichever device appears first. Everything else has been restored.
            self._context.logger.warning("NIC %s: %s", self._address, error)
