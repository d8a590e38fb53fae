"""Device nodes and variables of PCI functions. The names and keys are those of the SR-IOV device plugin."""

import json
from dataclasses import replace

import pytest

from dragoman_hookspecs import Device, DeviceError, HostPaths, Parameters
from dragoman_kit.hardware import vfio
from dragoman_testkit import bench
from dragoman_testkit.sysfs import FakeSysfs

ADDRESS = "0000:01:00.0"


def function(address=ADDRESS, claim=0, **fields):
    allocation = bench.allocate(Device(name="nic", identity=f"pci:{address}"), Parameters(), claim)
    return vfio.Function(allocation=allocation, address=address, **fields)


def edits(sys, *functions):
    return vfio.container_edits(bench.context(sys, HostPaths(sys=sys)), functions[0], functions[1:])


def write(path, text=""):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"{text}\n")


def test_a_variable_lists_the_functions_of_its_claim_and_resource_under_both_spellings(tmp_path):
    first = function(resource_name="intel.com/fast-net")
    others = (
        replace(first, address="0000:00:07.0"),
        function("0000:02:00.0", resource_name="intel.com/slow"),
        function("0000:03:00.0", claim=1, resource_name="intel.com/fast-net"),
    )
    env = edits(tmp_path, first, *others).env
    assert {name: value for name, value in env.items() if not name.endswith("_INFO")} == {
        "PCIDEVICE_INTEL_COM_FAST-NET": "0000:00:07.0,0000:01:00.0",
        "PCIDEVICE_INTEL_COM_FAST_NET": "0000:00:07.0,0000:01:00.0",
    }
    assert env["PCIDEVICE_INTEL_COM_FAST-NET_INFO"] == env["PCIDEVICE_INTEL_COM_FAST_NET_INFO"]


def test_info_names_every_device_node(tmp_path):
    write(tmp_path / "class/infiniband_verbs/uverbs3/ibdev", "mlx5_2")
    result = edits(tmp_path, function(group_node="/dev/vfio/7", rdma_devices=("mlx5_2",), vhost_net=True))
    assert json.loads(result.env["PCIDEVICE_NET_EXAMPLE_COM_NET_INFO"])[ADDRESS] == {
        "generic": {"deviceID": ADDRESS},
        "vfio": {"mount": "/dev/vfio/vfio", "dev-mount": "/dev/vfio/7"},
        "rdma": {"uverbs": "/dev/infiniband/uverbs3", "rdma_dev": "mlx5_2"},
        "vhost": {"net-mount": "/dev/vhost-net", "tun-mount": "/dev/net/tun"},
    }
    names = ("infiniband/uverbs3", "vfio/vfio", "vfio/7", "vhost-net", "net/tun")
    assert {node.path for node in result.device_nodes} == {f"/dev/{name}" for name in names}


def test_without_an_iommu_vfio_is_refused_unless_the_node_allows_it(tmp_path):
    folder = FakeSysfs(tmp_path).add_pf("eth0", bus=1, vfs=0)
    (folder / "iommu_group").unlink(missing_ok=True)
    (tmp_path / "bus/pci/drivers/vfio-pci").mkdir(exist_ok=True)
    with pytest.raises(DeviceError, match="no IOMMU"):
        vfio.require_usable(tmp_path, ADDRESS)
    write(tmp_path / "module/vfio/parameters/enable_unsafe_noiommu_mode", "Y")
    vfio.require_usable(tmp_path, ADDRESS)

    write(tmp_path / "kernel/iommu_groups/0/name", "vfio-noiommu")
    write(tmp_path / "class/vfio/noiommu-0/dev")
    (folder / "iommu_group").symlink_to(tmp_path / "kernel/iommu_groups/0")
    nodes = edits(tmp_path, function(group_node=vfio.group_node(tmp_path, ADDRESS))).device_nodes
    assert ("/dev/vfio/0", "/dev/vfio/noiommu-0") in {(node.path, node.host_path) for node in nodes}
