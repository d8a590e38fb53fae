"""The testkit's simulated igb card and the emulated one behave alike. Each test runs on both."""

import errno
from contextlib import contextmanager
from pathlib import Path

import pytest

from dragoman_kit.hardware import LinuxKernel, pci, pci_drivers
from dragoman_kit.hardware.pci_drivers import VFIO_PCI, Binding
from dragoman_kit.hardware.vf_settings import NO_MAC, VfSettings
from dragoman_kit.netlink import Netlink
from dragoman_testkit import netns
from dragoman_testkit.sriov import IGB, SimulatedCard
from tests.lab import hardware
from tests.lab.hardware import sh
from tests.lab.sriov import vfs

PF, VF = "0000:01:00.0", "0000:01:10.0"
OWN_MAC = "02:00:00:00:aa:02"


class Card:
    def __init__(self, kernel, opened):
        self.kernel, self.opened = kernel, opened
        with Netlink() as netlink:
            self.pf = netlink.link("pf0").index

    def path(self, address=VF):
        return pci.device_path(self.kernel.sys, address)

    def link(self, attribute):
        [file] = self.path().glob(f"net/*/{attribute}")
        return file.read_text().strip()

    def shown(self):
        return self.kernel.list_vfs(self.pf)[0]

    def set(self, **change):
        self.kernel.set_vf(self.pf, 0, VfSettings(**change))

    def bind(self, driver, override=None):
        for binding in (Binding(None), Binding(driver, override)):
            pci_drivers.bind(self.kernel.sys, VF, binding, write=self.kernel.write)

    def takes_own_mac(self):
        sh(f"ip link set if{self.link('ifindex')} address {OWN_MAC} || true")
        return self.link("address") == OWN_MAC


@contextmanager
def _open_real():
    with vfs.opened(("/dev/vfio/vfio", hardware.vfio_node(vfs.path(0))), VF):
        yield


@pytest.fixture(params=["simulated", "emulated"])
def card(request, tmp_path, nics):
    if request.param == "emulated":
        vfs.create(1)
        yield Card(LinuxKernel(Path("/sys")), _open_real)
        (nics["pf0"].path / "sriov_drivers_autoprobe").write_text("1")
    else:
        with netns.private_host(), SimulatedCard(tmp_path, IGB, vfs=1) as simulated:
            yield Card(simulated, lambda: simulated.opened(0))


def test_settings_macs_and_drivers(card):
    assert card.shown() == IGB.defaults.updated(VfSettings(mac=card.link("address")))
    assert (card.link("addr_assign_type"), card.link("type")) == ("1", "1")
    for change, code in (
        ({"vlan": 5, "vlan_protocol": "802.1ad"}, errno.EPROTONOSUPPORT),
        ({"min_tx_rate": 5}, errno.EINVAL),
        ({"link_state": "enable"}, errno.EOPNOTSUPP),
        ({"node_guid": "02:00:00:00:00:00:00:01"}, errno.EOPNOTSUPP),
    ):
        with pytest.raises(OSError, check=lambda error, code=code: error.errno == code):
            card.set(**change)

    # An admin MAC reaches the link at the next bind, and locks it.
    card.set(mac=vfs.MAC, vlan=7)
    assert card.link("address") != vfs.MAC
    card.bind("igbvf")
    assert (card.link("address"), card.link("addr_assign_type"), card.shown().vlan) == (vfs.MAC, "0", 7)
    assert not card.takes_own_mac()

    # Zero lifts the lock, and the PF shows what the VF chooses.
    card.set(mac=NO_MAC)
    card.bind("igbvf")
    assert card.link("addr_assign_type") == "1"
    assert card.takes_own_mac()
    assert (card.shown().mac, card.link("addr_assign_type")) == (OWN_MAC, "3")

    # Only an admin MAC survives the reset when a process opens the VF.
    card.bind(VFIO_PCI, VFIO_PCI)
    assert (card.shown().mac, (card.path() / "net").exists()) == (OWN_MAC, False)
    with card.opened():
        assert pci_drivers.is_open(card.kernel.sys, VF)
        assert card.shown().mac != OWN_MAC
    card.set(mac=vfs.MAC)
    with card.opened():
        assert card.shown().mac == vfs.MAC

    # A new VF has another inode, and without autoprobe no driver until it has an override.
    inode = card.path().stat().st_ino
    for file, text in (("sriov_numvfs", "0"), ("sriov_drivers_autoprobe", "0"), ("sriov_numvfs", "1")):
        card.kernel.write(card.path(PF) / file, text)
    card.kernel.write(card.kernel.sys / "bus/pci/drivers_probe", VF)
    assert (card.path().stat().st_ino != inode, pci.driver(card.kernel.sys, VF), card.shown().vlan) == (True, None, 0)
    pci_drivers.bind_default(card.kernel.sys, VF, write=card.kernel.write)
    assert pci_drivers.binding(card.kernel.sys, VF) == Binding("igbvf")

    # A link in another namespace leaves an empty folder.
    with netns.pod() as pod:
        sh(f"ip link set if{card.link('ifindex')} netns {pod.netns.path}")
        assert list((card.path() / "net").iterdir()) == []
