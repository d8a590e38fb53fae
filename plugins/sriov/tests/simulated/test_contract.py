"""The contract suite on a simulated card, for each kind of VF."""

import pytest

from dragoman_kit.hardware.vf_settings import VfSettings
from dragoman_kit.netlink import Netlink
from dragoman_sriov import SriovSettings, plugin
from dragoman_sriov.settings import Iface
from dragoman_testkit.contract import ManagerContract, ObservedDevice, reconfigure_link
from dragoman_testkit.sriov import IGB, INFINIBAND_WITHOUT_IPOIB

from .node import MAC, PF, claim, running


class OnSimulatedCard(ManagerContract):
    __test__ = False
    descriptor = plugin
    profile = IGB

    @pytest.fixture
    def bench(self, tmp_path):
        with running(tmp_path, self.profile) as self.node:
            self.card, self.descriptor = self.node.card, self.node.descriptor
            yield self.node.bench

    def host_paths(self):
        return self.node.paths

    def settings(self):
        return SriovSettings(ifaces=(Iface(selectors=PF),))

    def device_state(self):
        return [self.node.state(index) for index in (0, 1)]

    def lose_link(self, record):
        self.card.rebind(record.plan["index"], None)

    def simulate_reboot(self, record):
        self.card.reload()

    def simulate_loss(self, record, pod):
        self.card.reload()

    def simulate_drift(self, record):
        self.card.configure(record.plan["index"], VfSettings(vlan=0))


class TestLink(OnSimulatedCard):
    __test__ = True

    def parameters(self):
        return claim(pod_if_name="net1", vlan=100, max_tx_rate=50)

    def observe_device(self, record, pod):
        with pod.entered(), Netlink() as netlink:
            mac = netlink.link(record.attached.interface).mac
        return ObservedDevice(device_nodes=(), mac=mac, attributes={"driver": "igbvf"})

    def simulate_workload(self, record, pod):
        reconfigure_link(record, pod)


@pytest.mark.variation
class TestVfio(OnSimulatedCard):
    __test__ = True

    def parameters(self):
        return claim(driver="vfio-pci", vlan=100)

    def observe_device(self, record, pod):
        with self.card.opened(0) as mac:
            nodes = ("/dev/vfio/vfio", self.node.vfio_node())
        return ObservedDevice(device_nodes=nodes, mac=mac, attributes={"driver": "vfio-pci", "kernelIfName": ""})

    def simulate_workload(self, record, pod):
        with self.card.opened(0):
            self.card.request_mac(0, MAC)


@pytest.mark.variation
class TestRdmaOnly(OnSimulatedCard):
    __test__ = True
    profile = INFINIBAND_WITHOUT_IPOIB
    simulate_drift = ManagerContract.simulate_drift

    def parameters(self):
        return claim()

    def observe_device(self, record, pod):
        name, _, nodes = self.node.rdma()
        return ObservedDevice(device_nodes=nodes, attributes={"rdmaDevice": name, "rdma": True})
