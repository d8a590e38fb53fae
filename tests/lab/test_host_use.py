"""The links that the host uses, with the kinds of link that only the lab's kernel has."""

from pathlib import Path

import pytest

from dragoman.linux.topology import read_topology
from tests.lab.hardware import sh
from tests.lab.node import eventually
from tests.lab.sriov import vfs
from tests.lab.sriov.vfs import FIRST, SECOND

pytestmark = pytest.mark.extended


@pytest.mark.usefixtures("nics")
@pytest.mark.parametrize("elsewhere", [False, True])
def test_every_kind_of_upper_link_keeps_its_lower_link(elsewhere):
    sh("ip netns add other")
    for spec in ("link virt0 type vlan id 5", "link virt0 type ipvlan", "type vxlan id 5 dev virt0 dstport 4789"):
        sh(f"ip link add name upper {spec}" + "; ip link set upper netns other" * elsewhere)
        assert read_topology(Path("/sys")).uplinks == {"virt0"}, spec
        sh(f"ip {'-n other' * elsewhere} link delete upper")
    assert read_topology(Path("/sys")).host_use == {}


@pytest.mark.usefixtures("nics")
def test_the_port_of_a_bond_is_never_offered_and_that_of_a_vrf_by_name():
    sh("ip link add team type bond; ip link set virt0 down; ip link set virt0 master team")
    sh("ip link add red type vrf table 10; ip link set virt1 master red")
    topology = read_topology(Path("/sys"))
    assert (topology.uplinks, topology.host_use.keys()) == ({"virt0"}, {"virt0", "virt1"})


async def test_a_vf_under_a_host_vlan_is_withdrawn_with_its_pf_until_the_vlan_is_deleted(lab):
    vfs.create(2)
    selectors = [{"ifNames": ["pf0"]}]
    await lab.offer(
        FIRST, SECOND, "nic-0000-01-00-0", deviceManagerConfigs=vfs.section() | {"netdev": {"selectors": selectors}}
    )
    link = lab.published()[FIRST]["attributes"]["kernelIfName"]["string"]
    await lab.sh(f"ip link add link {link} name storage type vlan id 5")
    await lab.until(lambda: lab.published().keys() == {SECOND}, "the VF and its PF are withdrawn")

    async def is_explained():
        return f"link {link} carries vlan storage of the host" in str(await lab.agent.ask("devices"))

    await eventually(is_explained, "the reason is shown")
    await lab.sh("ip link delete storage")
    await lab.until(lambda: FIRST in lab.published(), "the VF is offered again")
