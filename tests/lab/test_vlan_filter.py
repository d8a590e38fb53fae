"""The agent finds a stand-in for Cilium's VLAN filter below the link of a connectivity probe."""

import pytest

from dragoman_connectivity._kernel import cilium_links
from dragoman_testkit import netns
from tests.lab.features import TCX, needs
from tests.lab.hardware import sh
from tests.support.ebpf import vlan_filter

pytestmark = [pytest.mark.extended, pytest.mark.usefixtures("nics")]

VLAN = "ip link add tagged link virt0 type vlan id 100"


@pytest.mark.parametrize(
    ("hook", "script", "vlan"),
    [
        pytest.param("tcx", f"{VLAN}; ip link add net1 link tagged type macvlan", 100, marks=needs(TCX)),
        ("tc", "ip link add net1 link virt0 type vlan id 100", 100),
        ("tc", "ip link add net1 link virt0 type macvlan", 0),
        (
            "tc",
            f"{VLAN}; ip link add br1 type bridge; ip link set tagged master br1; "
            "ip link add port master br1 type veth peer name net1",
            100,
        ),
    ],
    ids=["macvlan in a VLAN", "VLAN", "untagged", "bridge"],
)
def test_only_ciliums_programs_below_the_link_are_found(hook, script, vlan):
    with netns.pod() as pod:
        sh(f"{script}; ip link set net1 netns {pod.netns.path}")
        with vlan_filter("virt0", hook, "firewall"), vlan_filter("virt1", hook):
            assert cilium_links(pod.netns, "net1") == {}
        with vlan_filter("virt0", hook):
            assert cilium_links(pod.netns, "net1") == {"virt0": vlan}
