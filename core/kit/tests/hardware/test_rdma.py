"""RDMA discovery on a fake sysfs. Moves are tested in tests/lab."""

import shutil
from pathlib import Path

import pytest

from dragoman_hookspecs import Companion, Device, Link, Parameters, Prepared, Record
from dragoman_kit.hardware import TrafficClasses, rdma
from dragoman_testkit.bench import allocate
from dragoman_testkit.rdma import SimulatedRdma
from dragoman_testkit.sysfs import FakeSysfs, write_files


@pytest.fixture
def sys(tmp_path):
    files = {
        "class/infiniband/mlx5_0/ports/1/gid_attrs/ndevs/0": "ens1f0",
        "class/infiniband/mlx5_1/node_type": "1: CA",
        "class/infiniband/rxe0/parent": "eth1",
        "bus/pci/devices/0000:3b:00.1/infiniband/mlx5_1/node_type": "1: CA",
        "class/infiniband_verbs/uverbs0/ibdev": "mlx5_1",
        "class/infiniband_verbs/uverbs1/ibdev": "mlx5_10",
        "class/infiniband_mad/umad3/ibdev": "mlx5_1",
        "class/infiniband_mad/issm3/ibdev": "mlx5_1",
        "class/misc/rdma_cm/dev": "10:58",
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True)
        (tmp_path / name).write_text(text + "\n")
    (tmp_path / "class/infiniband/mlx5_1/device").symlink_to(tmp_path / "bus/pci/devices/0000:3b:00.1")
    (tmp_path / "0000:3b:00.0").mkdir()
    (tmp_path / "class/infiniband/mlx5_0/device").symlink_to(tmp_path / "0000:3b:00.0")
    return tmp_path


def test_roce_and_infiniband_devices_are_found_but_software_ones_are_not(sys):
    assert [(device.name, device.parent, device.links) for device in rdma.devices(sys)] == [
        ("mlx5_0", "0000:3b:00.0", {"ens1f0"}),
        ("mlx5_1", "0000:3b:00.1", set()),
    ]
    assert rdma.of_link(rdma.devices(sys), "ib0", "0000:3b:00.1") == ["mlx5_1"]
    assert rdma.of_link(rdma.devices(sys), "ens1f0", "0000:3b:00.0") == ["mlx5_0"]
    assert rdma.of_link(rdma.devices(sys), "eth1", None) == []


def test_a_device_with_two_ports_goes_with_neither_link(sys):
    for port in "12":
        (sys / "class/infiniband/mlx5_1/ports" / port).mkdir(parents=True)
    assert rdma.of_link(rdma.devices(sys), "ib0", "0000:3b:00.1") == []


def test_a_device_gets_only_its_own_nodes_and_the_connection_manager(sys):
    assert rdma.character_devices(sys, "mlx5_1") == [f"/dev/infiniband/{n}" for n in ("rdma_cm", "umad3", "uverbs0")]


LINK = {"name": "ib0", "identity": "pci:0000:3b:00.1"}
WITH_COMPANION = Link(**LINK, companions=(Companion(kind="rdma", name="mlx5_1"),))
STORED = rdma.to_state([rdma.Instance(name="mlx5_1", parent="0000:3b:00.1", nodes=("/dev/infiniband/uverbs0",))])


@pytest.mark.parametrize(
    ("prepared", "names"),
    [
        pytest.param(Prepared(target=WITH_COMPANION), ("mlx5_1",), id="a link's own"),
        pytest.param(Prepared(state=STORED, target=WITH_COMPANION), ("mlx5_1",), id="a link's own, stored"),
        pytest.param(Prepared(state=STORED), ("mlx5_1",), id="without a link"),
        pytest.param(
            Prepared(state={"rdmaNodes": ["/dev/infiniband/uverbs0"]}, target=Link(**LINK)), ("mlx5_1",), id="shared"
        ),
        pytest.param(Prepared(state={"rdmaNodes": []}, target=Link(**LINK)), (), id="none"),
        pytest.param(None, (), id="not prepared"),
    ],
)
def test_has_access_agrees_with_access_of(sys, prepared, names):
    record = Record(allocation=allocate(Device(name="ib0", identity=LINK["identity"]), Parameters()), prepared=prepared)
    [access] = rdma.access_of(sys, [record])
    assert (access.names, rdma.has_access(record)) == (names, bool(names))


def test_a_host_without_rdma_has_no_devices(tmp_path):
    assert rdma.devices(tmp_path) == []


def test_a_parent_brings_the_devices_of_the_links_below_it_and_software_ones(sys):
    for upper, lower in (("vlan7", "bond0"), ("bond0", "ens1f0")):
        (sys / "class/net" / upper / f"lower_{lower}").mkdir(parents=True)
    assert [rdma.of_parent(sys, name) for name in ("vlan7", "eth1", "eth2")] == [["mlx5_0"], ["rxe0"], []]


def test_a_device_is_found_by_its_hardware_also_while_a_pod_hides_it(sys):
    assert rdma.names_of(sys, "0000:3b:00.1") == ["mlx5_1"]
    (sys / "0000:5e:00.0").mkdir()
    (sys / "class/infiniband_verbs/uverbs1/device").symlink_to(sys / "0000:5e:00.0")
    assert rdma.names_of(sys, "0000:5e:00.0") == ["mlx5_10"]
    assert rdma.names_of(sys, "0000:5f:00.0") == []


@pytest.mark.parametrize("name", ["bond0", "eth1", "eth9"], ids=["bond", "its port", "link without RDMA"])
def test_a_device_whose_link_is_in_a_pod_goes_with_no_host_link_of_that_name(tmp_path, name):
    sysfs, kernel = FakeSysfs(tmp_path), SimulatedRdma(tmp_path)
    kernel.add("mlx5_bond_0", sysfs.add_pf("eth1", bus=1, vfs=0), link="bond0")
    (tmp_path / "class/net/bond0/lower_eth1").mkdir(parents=True)
    kernel.add("mlx5_2", in_pod := sysfs.add_pf("eth2", bus=2, vfs=0), link=name)
    shutil.rmtree(in_pod / "net/eth2")
    assert [rdma.of_parent(tmp_path, parent) for parent in ("bond0", "eth9")] == [["mlx5_bond_0"], []]
    assert "mlx5_2" not in rdma.of_link(rdma.devices(tmp_path), name, None)


def test_a_class_that_the_driver_refuses_is_logged_and_keeps_no_hardware_from_the_node(sys, caplog):
    write_files(sys / "class/infiniband/mlx5_1/tc/1", traffic_class="Global tclass=106")
    classes = TrafficClasses(sys, lambda _, text: Path("/dev/full").write_text(text))
    snapshot = classes.snapshot("0000:3b:00.1")
    write_files(sys / "class/infiniband/mlx5_1/tc/1", traffic_class="")
    classes.restore("0000:3b:00.1", snapshot)
    assert "0000:3b:00.1 has lost its RDMA traffic class" in caplog.text
