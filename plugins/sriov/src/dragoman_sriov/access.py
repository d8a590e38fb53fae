"""Reads and changes one VF: its settings on the PF, its driver, its interface and its RDMA devices.

Links are looked up by PCI address each time, because udev renames them at any moment.
"""

import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial

from dragoman_hookspecs import DeviceError, HostPaths, JsonObject, Link
from dragoman_kit import pod
from dragoman_kit.hardware import SriovKernel, pci, pci_drivers, rdma, vf_settings
from dragoman_kit.hardware.pci_drivers import Binding
from dragoman_kit.hardware.vf_settings import VfSettings
from dragoman_kit.host import identity, multipath
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_sriov import sysfs
from dragoman_sriov.sysfs import Pf

_APPEAR_SECONDS = 10.0
"""How long to wait for a VF's interface or RDMA device after its driver was bound."""


def list_vfs(kernel: SriovKernel, pf: Pf) -> Mapping[int, VfSettings] | None:
    """Return the settings of a PF's VFs; None if it has none to report. Raises ``OSError`` or ``DeviceError``."""
    if pf.name is None and not pf.problem:  # an InfiniBand PF without IPoIB, which has no interface to ask
        return None
    listed = kernel.list_vfs(_ifindex(pf))
    # An empty list usually means that the VFs are resetting, but mlx5 lists those too. It lists none only if the card's
    # switch is not the host's, as on a BlueField, and then there are no settings.
    return None if not listed and pf.is_mlx5 else listed


@dataclass(frozen=True, slots=True, kw_only=True)
class VfAccess:
    """A handle for one VF, which keeps no state. All methods raise ``DeviceError``."""

    kernel: SriovKernel
    pf_address: str
    """The PCI address of the PF."""
    index: int
    """The VF's number on its PF."""
    address: str
    """The PCI address of the VF."""

    def pf(self) -> Pf:
        """Return the VF's PF as it is now."""
        return Pf.at(self.kernel.sys, self.pf_address)

    def driver(self) -> str | None:
        """Return the driver that the VF is bound to."""
        return pci.driver(self.kernel.sys, self.address)

    def is_open(self) -> bool:
        """Return whether a process uses the VF through vfio."""
        with step(f"read VF {self.address}"):
            return pci_drivers.is_open(self.kernel.sys, self.address)

    def settings(self) -> VfSettings:
        """Read the settings that the PF enforces on the VF. Waits while the VF resets."""
        pf = self.pf()
        with step(f"read the settings of VF {self.index} of {pf.name}"):
            return vf_settings.when_ready(lambda: vf_settings.of_vf(list_vfs(self.kernel, pf), self.index))

    def write(self, current: VfSettings, wanted: VfSettings) -> None:
        """Write the settings that differ from ``current``."""
        for what, change in vf_settings.changes(current, wanted):
            pf = self.pf()
            with step(f"set {what} on VF {self.index} of {pf.name}"):
                vf_settings.when_ready(partial(self.kernel.set_vf, _ifindex(pf), self.index, change))

    def require_unused(self) -> None:
        """Raise if the host uses the VF's interface."""
        with step(f"find out whether the host uses VF {self.address}"):
            use = self.with_link(lambda link: sysfs.host_use().get(link.name))
        if use:
            raise DeviceError(f"VF {self.address} is left as it is: {use.reason}")

    def unbind(self) -> None:
        """Detach the VF from its driver, which deletes its interface."""
        if sysfs.is_in_other_namespace(self.kernel.sys, self.address):
            raise DeviceError(f"cannot unbind VF {self.address}: its interface is in another network namespace")
        if link := self.link():
            self.require_unused()
            # Otherwise the kernel would delete each multipath route of the host that has a next hop on this link.
            with step(f"take VF {self.address} out of the host's routes"), Netlink() as netlink:
                multipath.withdraw(netlink, link.index)
        pci_drivers.unbind(self.kernel.sys, self.address, write=self.kernel.write)

    def bind(self, binding: Binding | None) -> None:
        """Bind the VF to a driver; None stands for the default driver."""
        if binding is None:
            pci_drivers.bind_default(self.kernel.sys, self.address, write=self.kernel.write)
        else:
            pci_drivers.bind(self.kernel.sys, self.address, binding, write=self.kernel.write)

    def link(self) -> LinkInfo | None:
        """Return the VF's interface, if that is on the host."""
        with step(f"look for the interface of VF {self.address}"), Netlink() as netlink:
            # udev may rename the link between sysfs and netlink, so retry until they agree or sysfs stays the same.
            while indexes := pci.link_attributes(self.kernel.sys, self.address, "ifindex"):
                name = min(indexes)
                link = netlink.link(name)
                if link and indexes[name] == (str(link.index),):
                    return link
                if indexes == pci.link_attributes(self.kernel.sys, self.address, "ifindex"):
                    break
        return None

    def with_link[T](self, action: Callable[[LinkInfo], T]) -> T | None:
        """Call ``action`` with the VF's interface and return its result, or None if the VF has no interface.

        If the interface was renamed during the call, the result or error may be due to the old name, so call it again.
        """
        while link := self.link():
            try:
                result = action(link)
            except DeviceError:
                if self._has_name(link.name):
                    raise
            else:
                if self._has_name(link.name):
                    return result
        return None

    def mac_origin(self) -> str:
        """Return the interface's ``addr_assign_type``, which says where its MAC came from; "" without an interface."""
        by_link = pci.link_attributes(self.kernel.sys, self.address, "addr_assign_type")
        if not by_link:
            return ""
        (origin,) = by_link[min(by_link)]
        return origin

    def snapshot(self, host: HostPaths) -> JsonObject | None:
        """Return the kit's snapshot of its interface, if that is on the host."""
        return self.with_link(
            lambda link: pod.snapshot(Link(name=link.name, identity=identity.identify(link)), host=host)
        )

    def rdma_devices(self) -> list[rdma.Instance]:
        """Return its RDMA devices, on the host or in a pod."""
        return [device for device in rdma.instances(self.kernel.sys) if device.parent == self.address]

    def wait_for_link(self) -> LinkInfo:
        """Return the interface once it exists. Some drivers, such as iavf, register it after binding has returned."""
        return self._wait(self.link, "network interface on the host")

    def wait_for_rdma(self) -> list[rdma.Instance]:
        """Return the RDMA devices once they exist. Their driver is a module of its own, which may load only now."""
        return self._wait(self.rdma_devices, "RDMA device")

    def _wait[T](self, look: Callable[[], T | None], what: str) -> T:
        deadline = time.monotonic() + _APPEAR_SECONDS
        while not (result := look()):
            if time.monotonic() > deadline:
                raise DeviceError(f"VF {self.address} (driver {self.driver()}) has no {what}; see the kernel log")
            time.sleep(0.05)
        return result

    def _has_name(self, name: str) -> bool:
        return name in pci.link_names(self.kernel.sys, self.address)


def _ifindex(pf: Pf) -> int:
    if (index := pf.link_number("ifindex")) is None:
        raise DeviceError(pf.problem or f"PF {pf.address} has no network interface; load the module ib_ipoib")
    return index
