"""Which of a pod's links is the one that was attached."""

from dataclasses import replace

import pytest

from dragoman_hookspecs import Device, Link, Parameters, Prepared, Record
from dragoman_kit.netlink import LinkInfo
from dragoman_kit.pod import find_attached
from dragoman_testkit.bench import allocate

MAC = "02:00:00:00:00:01"
OTHER_MAC = "02:00:00:00:00:02"
OURS = LinkInfo(index=1, name="podab", kind="veth", alias="dragoman:t", mac=MAC, up=True)
OTHER = LinkInfo(index=2, name="podab", kind="veth", up=True)
BRIDGE = LinkInfo(index=3, name="k6t-ab", kind="bridge", mac=OTHER_MAC, up=True)
PLACEHOLDER = LinkInfo(index=4, name="podab", kind="dummy", mac=MAC)
PORT = replace(OURS, name="ab-nic", mac=OTHER_MAC, master=3)
CASES = {
    "renamed": ([replace(OURS, name="lan")], 1, None),
    "new MAC and alias": ([replace(OURS, mac=OTHER_MAC, alias="mine")], 1, None),
    "identity copied": ([OURS, replace(OURS, index=2, name="copy")], 1, None),
    "name reused": ([PLACEHOLDER, replace(OURS, name="lan")], 1, None),
    "about to be taken": ([BRIDGE, replace(OURS, up=False)], 1, None),
    "half taken": ([BRIDGE, PORT], 1, None),
    "taken": ([BRIDGE, PORT, PLACEHOLDER], 1, PLACEHOLDER),
    "taken and lost": ([BRIDGE, PLACEHOLDER], None, PLACEHOLDER),
}


def find(links, identity):
    allocation = allocate(Device(name="eth1", identity=identity), Parameters())
    prepared = Prepared(target=Link(name="eth1", identity=identity))
    return find_attached(links, "podab", Record(allocation=allocation, prepared=prepared, snapshot={"kind": "veth"}))


@pytest.mark.parametrize("identity", ["tag:t", f"mac:{MAC}"])
@pytest.mark.parametrize(("links", "index", "placeholder"), CASES.values(), ids=CASES)
def test_a_changed_link_is_found_and_a_placeholder_is_not_taken_for_it(identity, links, index, placeholder):
    found = find(links, identity)
    assert (found.link and found.link.index, found.placeholder) == (index, placeholder)


def test_the_identity_comes_before_the_name_unless_it_is_a_mac_that_a_bond_may_have_moved():
    renamed = replace(OURS, name="lan")
    assert find([OTHER, renamed], "tag:t").link == renamed
    assert find([OTHER, renamed], f"mac:{MAC}").link == OTHER
