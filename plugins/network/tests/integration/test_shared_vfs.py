"""The SR-IOV manager, on a fake sysfs, with the groups of two Networks."""

from dragoman_hookspecs import HostPaths
from dragoman_kit import schema
from dragoman_network.translate import translate
from dragoman_sriov import SriovSettings, plugin
from dragoman_testkit.bench import Bench
from dragoman_testkit.sysfs import FakeSysfs


def test_each_network_of_a_pf_selects_all_its_vfs_whatever_it_asks_of_the_pf(tmp_path):
    tree = FakeSysfs(tmp_path)
    (tree.add_pf("a", bus=3, vfs=4) / "class").write_text("0x020700\n")  # InfiniBand needs no link of the kernel
    vfs = {"type": "sriov", "selectors": [{"pciAddrs": ["0000:03:00.0"]}]}
    specs = {"red": vfs | {"vfCount": 4, "vlan": 100}, "blue": vfs | {"vlan": 200}}
    networks = [translate({"metadata": {"name": name}, "spec": spec}, "d") for name, spec in specs.items()]

    # A node adds equal entries once.
    sections = (network.objects[0]["spec"]["spec"]["deviceManagerConfigs"]["sriov"] for network in networks)
    groups = {group["name"]: group for section in sections for group in section["groups"]}
    settings = schema.decode(SriovSettings, {"groups": list(groups.values())})
    devices = Bench.of(plugin, settings, tree.root, 60, host=HostPaths(sys=tree.root)).scan().devices
    for network in networks:
        assert [device.attributes["entry"] for device in devices] == network.entries * 4
