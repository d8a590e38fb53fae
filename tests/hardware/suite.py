"""The contract classes for a real card. ``__main__`` runs them."""

from contextlib import contextmanager, suppress
from dataclasses import replace

import pytest

import dragoman_netdev
import dragoman_sriov
from dragoman_hookspecs import DeviceError, Link, Parameters
from dragoman_kit.hardware import pci_drivers
from dragoman_kit.host import Selector
from dragoman_kit.netlink import Netlink
from dragoman_netdev.parameters import NetdevParameters
from dragoman_sriov.settings import Iface
from dragoman_testkit.contract import ManagerContract, ObservedDevice, reconfigure_link
from tests.hardware.card import rdma_nodes, run
from tests.hardware.function import TIMEOUT, Function, driver_settings, with_vfs
from tests.hardware.report import CARD

VLAN = 100
_NO_MAC = "00:00:00:00:00:00"
_ETHTOOL_CHANGES = ("-K {} gro off", "-C {} rx-usecs 50", "-A {} autoneg off rx off tx off", "-G {} rx 128")


class CardContract(ManagerContract):
    """Subclasses provide ``functions`` and ``function(record)``. ``use`` is ``link``, ``vfio`` or ``rdma``."""

    limit = TIMEOUT
    use = "link"

    # It creates an ifb link, and loading that module would leave two more on the host.
    test_recovering_without_records_leaves_foreign_links_and_those_of_other_records = None

    @contextmanager
    def host_namespace(self):
        try:
            yield
        finally:
            try:
                self.put_back()
            except (OSError, DeviceError) as error:
                pytest.exit(f"the card cannot be reset for the next test: {error}")

    def put_back(self):
        for function in self.functions:
            function.put_back()

    def device_state(self):
        return [function.state() for function in self.functions]

    def lose_link(self, record):
        self.rebindable(record).unbind()

    def simulate_reboot(self, record):
        self.rebindable(record).reload()

    def simulate_loss(self, record, pod):
        self.rebindable(record).reload()

    def simulate_workload(self, record, pod):
        if self.use == "vfio":
            self.function(record).open_through_vfio()
        elif self.use == "link":
            with pod.entered(), Netlink() as netlink:
                if (
                    not netlink.link(record.attached.interface).permanent_mac
                    and "mac:" in record.prepared.target.identity
                ):
                    pytest.skip("only its current MAC identifies the link, so a pod must not change that")
            for change in _ETHTOOL_CHANGES:
                with pod.entered(), suppress(OSError):  # no driver supports them all
                    run("ethtool", *change.format(record.attached.interface).split())
            reconfigure_link(record, pod)

    def observe_device(self, record, pod):
        function = self.function(record)
        if self.use == "vfio":
            nodes = {"/dev/vfio/vfio", function.group_node()}
            return ObservedDevice(device_nodes=nodes, mac=self.vfio_mac(record), attributes={"driver": "vfio-pci"})
        observed = ObservedDevice(device_nodes=rdma_nodes(function.card.path))
        if not isinstance(record.prepared.target, Link):
            return observed
        name = record.attached.interface
        with pod.entered(), Netlink() as netlink:
            return replace(observed, mac=netlink.link(name).mac, settings=driver_settings(name))

    def rebindable(self, record):
        function = self.function(record)
        if not function.card.address:
            pytest.skip("only a PCI function is rebound")
        return function

    def require_vfio(self):
        card = self.functions[0].card
        try:
            pci_drivers.require_driver(card.sys, pci_drivers.VFIO_PCI)
            pci_drivers.vfio_group_node(card.sys, card.address)
        except DeviceError as error:
            pytest.skip(str(error))


@pytest.fixture(scope="session")
def card(pytestconfig):
    return pytestconfig.stash[CARD]


@pytest.fixture(scope="session")
def whole_card(card):
    return Function(card)


@pytest.fixture(scope="session")
def vfs(card):
    with with_vfs(card) as created:
        yield created


class TestSriovLink(CardContract):
    descriptor = dragoman_sriov.plugin

    @pytest.fixture(autouse=True)
    def _card(self, card, vfs):
        self.card, self.vfs = card, vfs
        self.ethernet = (card.sys / "class/net" / card.link / "type").read_text() == "1\n"
        if self.use == "vfio":
            self.require_vfio()

    @property
    def functions(self):
        return self.vfs.functions

    def function(self, record):
        return self.functions[record.allocation.device.attributes["vfID"]]

    def settings(self):
        return dragoman_sriov.SriovSettings(ifaces=(Iface(if_name=self.card.link),), offer="listed")

    def parameters(self):
        own = dragoman_sriov.SriovParameters(driver="vfio-pci" if self.use == "vfio" else None)
        return Parameters(pod_if_name="net1", vlan=VLAN if self.ethernet else None, own=own)

    def put_back(self):
        for index, settings in enumerate(self.vfs.settings()):
            if any(settings.get("vlan_list", ())):
                self.vfs.clear_vlan(index)
        super().put_back()

    def device_state(self):
        return super().device_state(), self.vfs.settings()

    def vfio_mac(self, record):
        mac = self.vfs.settings()[record.allocation.device.attributes["vfID"]].get("address")
        return mac if self.ethernet and mac != _NO_MAC else None

    def simulate_reboot(self, record):
        self.vfs.create()

    def simulate_drift(self, record):
        if not self.ethernet:
            pytest.skip("only an Ethernet VF has a VLAN")
        self.vfs.clear_vlan(record.allocation.device.attributes["vfID"])


class TestSriovVfio(TestSriovLink):
    use = "vfio"


class TestNetdevLink(CardContract):
    descriptor = dragoman_netdev.plugin

    @pytest.fixture(autouse=True)
    def _card(self, card, whole_card):
        self.card, self.functions = card, [whole_card]
        if self.use == "vfio":
            self.require_vfio()
            link = card.link_info()
            self.permanent_mac = link.get("permaddr", link["address"])

    def function(self, record):
        return self.functions[0]

    def settings(self):
        card = self.card
        selector = Selector(pci_addrs=(card.address,)) if card.address else Selector(if_names=(card.link,))
        return self.descriptor.settings(selectors=(selector,))

    def parameters(self):
        own = NetdevParameters(driver="vfio-pci" if self.use == "vfio" else None)
        return Parameters(pod_if_name=None if self.use == "rdma" else "net1", own=own)

    def vfio_mac(self, record):
        return self.permanent_mac


class TestNetdevVfio(TestNetdevLink):
    use = "vfio"


class TestNetdevRdma(TestNetdevLink):
    use = "rdma"

    def simulate_loss(self, record, pod):
        pytest.skip("an RDMA device may return with the same name and nodes, which is no loss")
