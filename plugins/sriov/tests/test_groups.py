import pytest

from dragoman_hookspecs import HostPaths, InvalidConfig
from dragoman_kit import schema
from dragoman_sriov import SriovSettings, plugin
from dragoman_sriov.holdings import Holdings
from dragoman_sriov.provisioning import Provisioner
from dragoman_testkit.bench import Bench
from dragoman_testkit.sysfs import FakeSysfs

FIRST = [{"pciAddrs": ["0000:03:00.0"]}]


@pytest.fixture
def tree(tmp_path):
    return FakeSysfs(tmp_path)


def entries(tree, **settings):
    bench = Bench.of(plugin, schema.decode(SriovSettings, settings), tree.root, 60, host=HostPaths(sys=tree.root))
    return {each.attributes["kernelIfName"]: each.attributes.get("entry") for each in bench.scan().devices}


@pytest.fixture
def cards(tree):
    # A PF that selectors can match needs a link of the kernel, unless it is an InfiniBand card.
    for name, bus, vfs in (("a", 3, 4), ("b", 5, 1)):
        pf = tree.add_pf(name, bus=bus, vfs=vfs)
        (pf / "class").write_text("0x020700\n")
    return tree


def test_a_vf_goes_to_the_matching_group_with_the_lowest_priority_and_others_are_not_offered(cards):
    groups = [
        {"name": "wide", "pfs": FIRST, "indexes": ["0-2"], "priority": 5},
        {"name": "narrow", "pfs": FIRST, "indexes": [1]},
        {"name": "other-driver", "selectors": [{"drivers": ["vfio-pci"]}]},
        {"name": "ethernet", "linkLayer": "Ethernet"},
        {"name": "rdma", "rdma": True},
    ]
    assert entries(cards, groups=groups) == {"av0": "wide", "av1": "narrow", "av2": "wide"}


def test_vfs_outside_groups_are_offered_as_ifaces_says(cards):
    found = entries(cards, ifaces=[{"ifName": "a"}], groups=[{"name": "last", "indexes": [3]}])
    assert found == {"av0": None, "av1": None, "av2": None, "av3": "last"}


def test_a_pf_gets_the_highest_count_of_its_groups_and_a_group_without_a_pf_is_reported(tree):
    pf = tree.add_pf("a", bus=3, vfs=0)
    (pf / "class").write_text("0x020700\n")
    (pf / "sriov_totalvfs").write_text("8\n")
    absent = [{"drivers": ["ice"]}]
    groups = [{"name": f"g{count}", "pfs": FIRST, "vfCount": count} for count in (2, 6, 4)]
    groups += [{"name": "absent", "pfs": absent}, {"name": "quiet", "pfs": absent, "optional": True}]
    [problem] = Provisioner(tree.root, schema.decode(SriovSettings, {"groups": groups}), Holdings()).run()
    assert int((pf / "sriov_numvfs").read_text()) == 6
    assert (problem.message, problem.entries) == ("group absent: it matches no card with SR-IOV", ("absent",))


@pytest.mark.parametrize(
    ("keys", "path"),
    [
        ({"indexes": ["3-1"]}, "indexes[0]"),
        ({"vfCount": 2}, "vfCount"),
        ({"selectors": [{"ifNames": ["a"]}]}, "selectors[0]"),
    ],
)
def test_an_invalid_group_is_refused(keys, path):
    with pytest.raises(InvalidConfig) as raised:
        schema.decode(SriovSettings, {"groups": [{"name": "a", **keys}]})
    assert [fault.path for fault in raised.value.faults] == [f"groups[0].{path}"]
