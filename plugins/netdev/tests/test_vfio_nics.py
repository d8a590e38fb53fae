"""Whole NICs under vfio, on the PF of a simulated card. tests/lab binds real drivers."""

from contextlib import contextmanager
from dataclasses import dataclass, replace

import pytest

from dragoman_hookspecs import CheckConfig, Device, DeviceError, HostPaths, Inventory, Parameters, Recovery, Route
from dragoman_kit.hardware import pci, pci_drivers
from dragoman_kit.hardware.pci_drivers import VFIO_PCI, Binding
from dragoman_kit.host import identity
from dragoman_kit.netlink import Netlink, add_route, address_entry, route_entry
from dragoman_netdev import functions, plugin
from dragoman_netdev.manager import Netdev
from dragoman_netdev.parameters import NetdevParameters
from dragoman_netdev.settings import NetdevSettings, Selector
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, allocate, context, host_links
from dragoman_testkit.contract import ManagerContract, ObservedDevice
from dragoman_testkit.sriov import MLX5, SimulatedCard
from dragoman_testkit.sysfs import add_symlink, write_files

pytestmark = pytest.mark.kernel

ADDRESS = "0000:01:00.0"
VFIO = Parameters(own=NetdevParameters(driver="vfio-pci"))
SETTINGS = NetdevSettings(selectors=(Selector(pci_addrs=(ADDRESS,)),))


class OfCard(Netdev):
    """The card's link is a veth, which discovery does not take for hardware."""

    def inventory(self):
        sys, found = self.context.host.sys, super().inventory()
        with Netlink() as netlink:
            links = [netlink.link(name) for name in pci.link_names(sys, ADDRESS)]
        name = functions.device_name(ADDRESS)
        attributes = {"driver": "igb", "ifName": "pf0"}
        nics = [
            Device(name=name, identity=identity.identify(link), link=link.name, attributes=attributes) for link in links
        ]
        nics = [functions.with_function(sys, nic, pci.read(sys, ADDRESS)) for nic in nics]
        return Inventory(devices=(*nics, *found.devices), warnings=found.warnings)


@dataclass(frozen=True, slots=True)
class CardBench(Bench):
    card: SimulatedCard

    def call(self, hook, *arguments):
        assert self.card.sys  # Brings sysfs up to date with the links.
        return Bench.call(self, hook, *arguments)


class Host:
    def __init__(self, folder, card):
        self.folder, self.card = folder, card
        self.function = pci.device_path(card.sys, ADDRESS).resolve()

    def manager(self, settings=SETTINGS):
        manager = OfCard(context(self.folder, HostPaths(sys=self.card.sys)), settings, write=self.card.write)
        return CardBench(manager, 30, self.card)

    def binding(self):
        return pci_drivers.binding(self.card.sys, ADDRESS)

    def bind(self, binding):
        pci_drivers.bind(self.card.sys, ADDRESS, binding, write=self.card.write)

    def group(self):
        return (self.function / "iommu_group").resolve()

    def reboot(self, binding):
        self.bind(Binding(None))
        group = self.group()
        (self.function / "iommu_group").unlink()
        add_symlink(self.function / "iommu_group", group.rename(group.with_name(f"{group.name}0")))
        self.bind(binding)


@contextmanager
def running(folder):
    with netns.private_host(), SimulatedCard(folder / "sys", vfs=0) as card:
        yield Host(folder, card)


@pytest.fixture
def host(tmp_path):
    with running(tmp_path) as made:
        yield made


def add_default_route(name, metric, subnet):
    with Netlink() as netlink:
        index = netlink.link(name).index
        netlink.set_link(index, up=True)
        netlink.add_address(address_entry(f"{subnet}.2/24") | {"index": index})
        add_route(netlink, index, route_entry(Route(destination="default", gateway=f"{subnet}.1", metric=metric)))


class TestUnderVfio(ManagerContract):
    descriptor = plugin
    resting = Binding("igb")

    @pytest.fixture
    def bench(self, tmp_path):
        with running(tmp_path) as self.host:
            self.host.bind(self.resting)
            if self.resting.driver == "igb":
                with Netlink() as netlink:
                    index = netlink.link("pf0").index
                    netlink.set_link(index, mtu=1400)
                    netlink.add_address(address_entry("192.0.2.1/24") | {"index": index})
            yield self.start_manager(tmp_path)

    def settings(self):
        return SETTINGS

    def parameters(self):
        return VFIO

    def host_paths(self):
        return HostPaths(sys=self.host.card.sys)

    def start_manager(self, folder):
        return self.host.manager()

    def device_state(self):
        return self.host.binding()

    def observe_device(self, record, pod):
        assert self.host.binding().driver == VFIO_PCI
        nodes = {"/dev/vfio/vfio", f"/dev/vfio/{self.host.group().name}"}
        return ObservedDevice(device_nodes=nodes, attributes={"driver": VFIO_PCI})

    def simulate_reboot(self, record):
        self.host.reboot(self.resting)

    def simulate_loss(self, record, pod):
        self.host.bind(Binding("igb"))


@pytest.mark.variation
class TestRestingOnVfio(TestUnderVfio):
    resting = Binding(VFIO_PCI, override=VFIO_PCI)

    def parameters(self):
        return Parameters()

    def test_a_claim_can_have_it_as_a_link(self, bench, pod):
        parameters = Parameters(pod_if_name="net1", own=NetdevParameters(driver="kernel"))
        record = bench.attach(bench.prepare(allocate(bench.scan().devices[0], parameters)), pod.netns)
        assert bench.describe("device_metadata", record).attributes["driver"] == "igb"
        assert bench.recover(record)[0].outcome is Recovery.INTACT
        bench.free(bench.detach(record, pod.netns))
        assert self.host.binding() == self.resting

    @pytest.mark.parametrize(
        ("selector", "count"), [(Selector(vendor_ids=("8086",)), 0), (Selector(drivers=(VFIO_PCI,)), 1)]
    )
    def test_a_broad_selector_does_not_offer_it(self, bench, selector, count):
        assert len(self.host.manager(NetdevSettings(selectors=(selector,))).scan().devices) == count

    def test_it_is_neither_offered_nor_released_while_a_process_has_it_open(self, bench, prepared):
        write_files(self.host.function, enable=1)
        assert bench.scan() == Inventory(devices=())
        assert "open through vfio" in self.host.manager().scan().warnings[0]
        with pytest.raises(DeviceError, match="open through vfio"):
            bench.free(prepared)


def test_a_shared_iommu_group_is_refused_with_its_other_member(host):
    write_files(host.group() / "devices/0000:01:00.1", **{"class": "0x020000"})
    bench = host.manager()
    with pytest.raises(DeviceError, match=r"shares IOMMU group \d+ with 0000:01:00.1"):
        bench.prepare(allocate(bench.scan().devices[0], VFIO))
    assert "pf0" in host_links()


def test_a_pf_with_vfs_is_not_unbound(host):
    host.card.write(host.function / "sriov_numvfs", "1")
    bench = host.manager()
    with pytest.raises(DeviceError, match="delete its VFs"):
        bench.prepare(allocate(bench.scan().devices[0], VFIO))


def test_a_secondary_nic_with_a_default_route_is_unbound_only_if_selected_by_name_and_gets_it_back(host):
    with Netlink() as netlink:
        netlink.add_link("uplink", "veth", peer="router")
        netlink.set_link(netlink.link("router").index, up=True)
    add_default_route("uplink", 1, "198.51.100")
    add_default_route("pf0", 2, "192.0.2")
    bench, before = host.manager(), host_links()["pf0"][1:]
    [device] = bench.scan().devices
    with pytest.raises(DeviceError, match="default route with metric 2"):
        bench.prepare(allocate(device, VFIO))
    bench.free(bench.prepare(allocate(replace(device, selected_by_name=True), VFIO)))
    assert host_links()["pf0"][1:] == before


def test_a_link_that_the_node_depends_on_after_a_reboot_is_left_as_it_is(host):
    bench = host.manager()
    record = bench.prepare(allocate(bench.scan().devices[0], VFIO))
    host.reboot(Binding("igb"))
    add_default_route("eth0", 1, "192.0.2")
    before = host_links()
    assert "default route" in bench.recover(record)[0].message
    bench.free(record)
    assert host_links() == before


def test_a_class_adds_the_vhost_nodes_to_a_link_and_to_vfio(host):
    bench = host.manager()
    for driver in ("kernel", "vfio-pci"):
        parameters = Parameters(own=NetdevParameters(driver=driver, need_vhost_net=True))
        record = bench.prepare(allocate(bench.scan().devices[0], parameters))
        assert {"/dev/vhost-net", "/dev/net/tun"} <= {
            node.path for node in bench.describe("container_edits", record).device_nodes
        }
        bench.free(record)


def test_vfio_refuses_link_parameters_and_anything_but_a_whole_function(host):
    bench = host.manager()
    [nic] = bench.scan().devices
    for device, parameters, path in (
        (nic, replace(VFIO, mac="02:00:00:00:00:01"), "mac"),
        (replace(nic, name="nic-020000000001"), VFIO, "driver"),
    ):
        error = bench.call("check_config", CheckConfig(device=device, allocation=allocate(device, parameters)))
        assert [fault.path for fault in error.faults] == [path]


def test_a_nic_returns_from_vfio_with_the_nodes_traffic_class(tmp_path):
    profile = replace(MLX5, traffic_classes=True)
    with netns.private_host(), SimulatedCard(tmp_path / "sys", profile, vfs=0) as card:
        host = Host(tmp_path, card)
        [old] = host.function.glob("infiniband/*/tc/1/traffic_class")
        card.write(old, "106")
        record = host.manager().prepare(allocate(host.manager().scan().devices[0], VFIO))
        assert not old.exists()
        host.manager().free(record)
        [new] = host.function.glob("infiniband/*/tc/1/traffic_class")
        assert new.read_text() == "Global tclass=106\n"
