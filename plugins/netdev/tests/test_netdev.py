"""The contract on veth links, and discovery on a fake sysfs. tests/lab runs the manager on emulated hardware."""

import time
from dataclasses import replace
from types import SimpleNamespace

import pytest

from dragoman_hookspecs import EarlyProbe, HostPaths, InvalidConfig, Link, Parameters, ProbeAttempt
from dragoman_kit.hardware.rdma import RdmaMover
from dragoman_kit.host import identity
from dragoman_kit.managers._companions import Companions
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_kit.pod import _carrier, probe_early
from dragoman_netdev import plugin
from dragoman_netdev.discovery import discover
from dragoman_netdev.settings import NamedSelector, NetdevSettings, Selector
from dragoman_testkit.bench import Bench
from dragoman_testkit.contract import ManagerContract
from dragoman_testkit.rdma import SimulatedRdma

EVERYTHING = [Selector(if_names=("*",))]
MAC = "02:00:00:00:00:01"


class TestNetdev(ManagerContract):
    descriptor = plugin

    def settings(self):
        return NetdevSettings(selectors=(Selector(if_names=("data0", "data1")),))

    def prepare_host(self, netlink):
        for number in range(2):
            netlink.add_link(f"data{number}", "veth", peer=f"switch{number}")

    def test_only_selected_links_are_offered(self, bench, tmp_path):
        assert [device.name for device in bench.scan().devices] == ["nic-data0", "nic-data1"]
        assert Bench.of(plugin, NetdevSettings(), tmp_path, self.limit).scan().devices == ()

    def test_a_nic_that_waits_for_carrier_in_its_probe_is_not_unhealthy(self, bench, monkeypatch):
        with Netlink() as netlink:
            for name in ("data0", "switch0"):
                netlink.set_link(netlink.link(name).index, up=False)
        (device, _), causes = bench.scan().devices, []

        def scan_and_connect(_seconds):
            causes.append(bench.scan().devices[0].unhealthy)
            with Netlink() as netlink:
                netlink.set_link(netlink.link("switch0").index, up=True)

        monkeypatch.setattr(_carrier, "time", SimpleNamespace(monotonic=time.monotonic, sleep=scan_and_connect))
        link = Link(name="data0", identity=device.identity)
        parameters = Parameters(addresses=("192.0.2.9/24",), detect_conflicts=True)
        assert probe_early(link, parameters, ProbeAttempt(), gateways=(), host=HostPaths()) is EarlyProbe.SILENT
        assert causes
        assert not any(causes)

    def test_a_named_selector_gets_only_the_links_that_no_other_has(self, bench, tmp_path):
        both = NamedSelector(name="both", if_names=("data0", "data1"))
        settings = NetdevSettings(selectors=(both, Selector(if_names=("data[0]",), drivers=("veth",))))
        devices = Bench.of(plugin, settings, tmp_path, self.limit).scan().devices
        found = {each.name: (each.attributes.get("entry"), each.selected_by_name) for each in devices}
        assert found == {"nic-data0": (None, False), "nic-data1": ("both", True)}

    def test_a_link_that_ended_with_its_pod_is_reported_while_it_is_selected_and_missing(self, bench, movable, pod):
        def causes(settings):
            restarted = plugin.create(bench.manager.context, settings)
            return [(each.reason, each.links) for each in restarted.discover_devices().causes]

        attached = bench.attach(movable, pod.netns)
        assert causes(self.settings()) == []
        pod.end()
        bench.free(bench.detach(attached, None))
        assert causes(self.settings()) == [("LinkDeleted", ("data0",))]
        assert causes(NetdevSettings(selectors=(Selector(if_names=("data1",)),))) == []
        with Netlink() as netlink:
            netlink.add_link("data0", "veth", peer="another")
        assert causes(self.settings()) == []


@pytest.fixture
def add_nic(tmp_path):
    """Add a link as a kernel before 5.14 shows it: only sysfs knows its PCI function."""

    def add(name, address="0000:3b:00.0", mac=MAC, port="p0"):
        function = tmp_path / "devices/pci0000:3a" / address
        folder = function / "net" / name
        folder.mkdir(parents=True)
        (folder / "phys_port_name").write_text(port)
        (folder / "speed").write_text("-1\n")
        (function / "vendor").write_text("0x15b3\n")
        (function / "device").write_text("0x101d\n")
        for path, target in {
            function / "driver": "../mlx5_core",
            folder / "device": function,
            tmp_path / "class/net" / name: folder,
            tmp_path / "bus/pci/devices" / address: function,
        }.items():
            path.parent.mkdir(parents=True, exist_ok=True)
            path.unlink(missing_ok=True)
            path.symlink_to(target)
        return LinkInfo(index=2, name=name, mac=mac, permanent_mac=mac, altnames=(f"alt-{name}",), up=True)

    return add


@pytest.mark.parametrize(
    ("fields", "selected"),
    [
        ({"if_names": ("e*",)}, ["ens1"]),
        ({"if_names": ("alt-ens?",)}, ["ens1"]),
        ({"if_names": ("eni7",)}, ["eni7"]),
        ({"if_names": ("e*",), "drivers": ("veth",)}, ["eni7"]),
        ({"drivers": ("veth", "mlx5_core")}, ["ens1"]),
        ({"vendor_ids": ("15B3",), "device_ids": ("0x101d",), "pci_addrs": ("3B:00.0",)}, ["ens1"]),
        ({"vendor_ids": ("15b3",), "device_ids": ("0x1021",)}, []),
        ({"if_names": ("ens1", "eni7"), "vendor_ids": ("8086",)}, []),
        ({"pci_addrs": ("0000:3b:00.1",)}, []),
        ({"macs": (MAC.upper(),)}, ["ens1"]),
        ({"macs": ("02:00:00:00:00:02",)}, ["eni7"]),
    ],
)
def test_selectors(tmp_path, add_nic, fields, selected):
    links = [add_nic("ens1"), LinkInfo(index=3, name="eni7", kind="veth", mac="02:00:00:00:00:02")]
    devices, problems = discover(tmp_path, [Selector(**fields)], links)
    assert ([device.link for device in devices], problems) == (selected, [])


@pytest.mark.parametrize(
    ("fields", "message"),
    [({}, "at least one"), ({"vendor_ids": ("intel",)}, r"vendorIDs\[0\]"), ({"pci_addrs": ("3b",)}, r"pciAddrs\[0\]")],
)
def test_an_empty_or_misspelt_selector_is_refused(fields, message):
    with pytest.raises(InvalidConfig, match=message):
        Selector(**fields)


@pytest.mark.parametrize(
    ("fields", "selected"),
    [
        ({"standalone": True}, ["plain"]),
        ({"rdma": True}, []),
        ({"link_layer": "Ethernet"}, ["plain", "pf", "vf"]),
        ({"link_layer": "InfiniBand"}, []),
    ],
)
def test_a_selector_can_ask_for_a_kind_of_function(tmp_path, add_nic, fields, selected):
    links = [add_nic(name, f"0000:3b:00.{n}", f"02:00:00:00:01:0{n}") for n, name in enumerate(("plain", "pf", "vf"))]
    (tmp_path / "bus/pci/devices/0000:3b:00.1/virtfn0").symlink_to("../0000:3b:00.2")
    (tmp_path / "bus/pci/devices/0000:3b:00.2/physfn").symlink_to("../0000:3b:00.1")
    devices, _ = discover(tmp_path, [NamedSelector(vendor_ids=("15b3",), **fields)], links)
    assert [device.link for device in devices] == selected


@pytest.mark.parametrize(
    ("fields", "is_reported"),
    [
        ({"if_names": ("ens1",)}, True),
        ({"pci_addrs": ("3b:00.0",)}, True),
        ({"if_names": ("ens*",)}, False),
        ({"if_names": ("ens1",), "vendor_ids": ("8086",)}, False),
    ],
)
def test_a_nic_that_is_named_exactly_and_only_lacks_rdma_is_reported(tmp_path, add_nic, fields, is_reported):
    selectors, links = [NamedSelector(name="rail1", rdma=True, **fields)], [add_nic("ens1")]
    devices, problems = discover(tmp_path, selectors, links)
    assert not devices
    assert [(each.links, each.entries) for each in problems] == [(("ens1",), ("rail1",))] * is_reported
    SimulatedRdma(tmp_path).add("mlx5_0", tmp_path / "devices/pci0000:3a/0000:3b:00.0")
    assert discover(tmp_path, selectors, links)[1] == []


def test_an_unplugged_cable_makes_the_nic_unhealthy_and_its_speed_unknown(tmp_path, add_nic):
    (device,), _ = discover(tmp_path, EVERYTHING, [add_nic("ens1")])
    assert (device.name, device.unhealthy) == ("nic-0000-3b-00-0", "link ens1 has no carrier")
    assert "speed" not in device.attributes


def test_ports_of_one_function_are_separate_devices(tmp_path, add_nic):
    devices, _ = discover(tmp_path, EVERYTHING, [add_nic("ens1"), add_nic("ens1d1", mac="02:00:00:00:00:02")])
    assert [device.name for device in devices] == ["nic-020000000001", "nic-020000000002"]


def test_a_vf_depends_on_its_pf_and_its_representor_is_not_offered(tmp_path, add_nic):
    links = [
        add_nic("pf"),
        add_nic("rep", mac="02:00:00:00:00:02", port="pf0vf0"),
        add_nic("vf", "0000:3b:00.2", "02:00:00:00:00:03"),
    ]
    (tmp_path / "bus/pci/devices/0000:3b:00.2/physfn").symlink_to("../0000:3b:00.0")
    devices, _ = discover(tmp_path, EVERYTHING, links)
    assert {device.link: device.depends_on for device in devices} == {"pf": (), "vf": ("pf",)}


def test_a_link_that_cannot_be_offered_is_reported_and_affects_no_other(tmp_path, add_nic):
    links = [
        add_nic("ens1"),
        add_nic("broken", "0000:3c:00.0", "02:00:00:00:00:02"),
        LinkInfo(index=4, name="ens1.7", kind="vlan", mac=MAC),
        LinkInfo(index=5, name="br0", kind="bridge", mac="02:00:00:00:00:03"),
        LinkInfo(index=1, name="lo", mac="00:00:00:00:00:00"),
        LinkInfo(index=6, name="ours", kind="macvlan", mac="02:00:00:00:00:04", alias="dragoman:x"),
    ]
    (tmp_path / "bus/pci/devices/0000:3c:00.0/vendor").unlink()
    devices, problems = discover(tmp_path, [Selector(if_names=tuple(link.name for link in links))], links)
    assert [device.link for device in devices] == ["ens1"]
    for problem, reason in zip(problems, ("vendor", "ens1 also has", "a bridge", "nor a MAC"), strict=True):
        assert reason in problem.message


def test_only_a_nic_that_is_named_exactly_counts_as_selected_by_name(tmp_path, add_nic):
    links = [add_nic("ens1"), add_nic("ens2", "0000:3c:00.0", "02:00:00:00:00:02")]
    devices, _ = discover(tmp_path, [*EVERYTHING, Selector(pci_addrs=("3c:00.0",))], links)
    assert [device.selected_by_name for device in devices] == [False, True]


def test_the_link_of_the_default_route_cannot_be_selected():
    with pytest.raises(InvalidConfig, match=r"selectors\[0\].defaultRoute"):
        NetdevSettings(selectors=(Selector(default_route=True),))


@pytest.fixture
def azure(tmp_path, add_nic):
    """A netvsc link and its VF, which has the RDMA device."""
    vf = replace(add_nic("enP1s1"), parent_bus="pci", parent_device="0000:3b:00.0", master=3)
    (tmp_path / "bus/vmbus/devices/000d3a00").mkdir(parents=True)
    (tmp_path / "class/net/eth1/lower_enP1s1").mkdir(parents=True)
    SimulatedRdma(tmp_path).add("mlx5_0", tmp_path / "bus/pci/devices/0000:3b:00.0", link="enP1s1")
    return [
        vf,
        LinkInfo(index=3, name="eth1", mac=MAC, permanent_mac=MAC, parent_bus="vmbus", parent_device="000d3a00"),
    ]


def test_on_azure_the_netvsc_link_is_offered_with_the_rdma_device_and_pcie_root_of_its_vf(tmp_path, azure):
    (device,), problems = discover(tmp_path, EVERYTHING, azure)
    assert (device.link, device.attributes["rdmaDevice"], problems) == ("eth1", "mlx5_0", [])
    assert device.attributes["resource.kubernetes.io/pcieRoot"] == "pci0000:3a"
    assert RdmaMover(tmp_path).find(azure[1]) == ["mlx5_0"]
    assert identity.find(azure[:1], device.identity) is None
    (alone,), _ = discover(tmp_path, EVERYTHING, azure[1:])
    assert alone.name == device.name
    assert identity.find(azure, device.identity) == identity.find(azure, alone.identity) == azure[1]


def test_on_azure_the_vf_is_never_offered(tmp_path, azure):
    devices, (problem,) = discover(tmp_path, [Selector(drivers=("mlx5_core",))], azure)
    assert (devices, problem.message.endswith("select eth1")) == ([], True)
    (tmp_path / "class/net/enP1s1/master").symlink_to("in-a-pod")
    assert discover(tmp_path, EVERYTHING, azure[:1]) == ([], [])


def test_a_port_is_not_blamed_for_the_mac_that_its_bridge_took(tmp_path):
    links = [
        LinkInfo(index=2, name="veth0", kind="veth", mac=MAC, master=3),
        LinkInfo(index=3, name="br0", kind="bridge", mac=MAC),
    ]
    devices, problems = discover(tmp_path, [Selector(if_names=("veth0",))], links)
    assert ([device.link for device in devices], problems) == (["veth0"], [])  # the agent withholds it as a port


@pytest.mark.parametrize(("selectors", "expected"), [([False], []), ([None], ["mlx5_0"]), ([False, None], ["mlx5_0"])])
def test_a_link_comes_without_its_rdma_device_if_all_its_selectors_say_so(tmp_path, azure, selectors, expected):
    (device,), _ = discover(tmp_path, [NamedSelector(if_names=("eth1",), rdma=value) for value in selectors], azure)
    companions = Companions(HostPaths(sys=tmp_path), [RdmaMover(tmp_path)])
    target, _ = companions.find(device, Link(name="eth1", identity=device.identity), azure[1])
    assert ([companion.name for companion in target.companions], device.attributes["rdma"]) == (
        expected,
        bool(expected),
    )
