"""Which host links a selector matches."""

import pytest

from dragoman_hookspecs import InvalidConfig
from dragoman_kit.host import Selector, select, tags
from dragoman_kit.netlink import LinkInfo
from dragoman_testkit.sysfs import FakeSysfs

LINKS = [
    LinkInfo(index=2, name="ens1", altnames=("enp1s0",)),
    LinkInfo(index=3, name="ens1v0"),
    LinkInfo(index=4, name="ens1r0"),
    LinkInfo(index=5, name="ens2"),
    LinkInfo(index=6, name="eth-pod", kind="veth"),
    LinkInfo(index=7, name="bond0", kind="bond"),
    LinkInfo(index=8, name="ens1-mv0", kind="macvlan", alias="dragoman:macvlan-1/claim"),
    LinkInfo(index=9, name=tags.staging_name("tag"), kind="macvlan"),
]


@pytest.fixture
def sys(tmp_path):
    tree = FakeSysfs(tmp_path)
    tree.add_link(tree.add_pf("ens1", bus=1, vfs=1, port_name="p0"), "ens1r0", "pf0vf0")
    tree.add_pf("ens2", bus=2, vfs=0)
    return tmp_path


@pytest.mark.parametrize(
    ("fields", "by_name"),
    [
        ({"if_names": ("e*",)}, {"ens1": False, "ens1v0": False, "ens2": False}),
        ({"if_names": ("enp1s0", "eth-pod", "ens1r0", "ens1-mv0")}, {"ens1": True, "eth-pod": True}),
        ({"if_names": ("*",), "drivers": ("bond", "macvlan")}, {"bond0": False}),
        ({"drivers": ("igb",)}, {"ens1": False, "ens2": False}),
        ({"vendor_ids": ("8086",), "device_ids": ("0x10CA",)}, {"ens1v0": False}),
        ({"pci_addrs": ("01:00.0",)}, {"ens1": True}),
        ({"default_route": True}, {"bond0": False}),
        ({"default_route": True, "drivers": ("igb",)}, {}),
    ],
)
def test_a_selector_matches_these_links(sys, fields, by_name):
    found = (select(sys, [Selector(**fields)], link, default_route={7}) for link in LINKS)
    assert {each.link.name: each.by_name for each in found if each} == by_name


def test_a_selector_that_does_not_match_lends_no_exact_name(sys):
    selectors = [Selector(if_names=("ens1",), drivers=("ice",)), Selector(drivers=("igb",))]
    assert not select(sys, selectors, LINKS[0]).by_name


def test_a_selector_without_a_condition_is_refused():
    with pytest.raises(InvalidConfig, match="needs at least one of"):
        Selector(default_route=False)
