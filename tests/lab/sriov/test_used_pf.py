"""A Network's ``mtu`` on a real PF that the node uses."""

import pytest

from dragoman_network.translate import translate
from dragoman_testkit import objects
from tests.lab.node import eventually

pytestmark = pytest.mark.extended


async def test_a_networks_mtu_raises_a_pf_only_once_the_node_stops_using_it(lab):
    async def mtu():
        return (await lab.ip("link show pf0"))[0]["mtu"]

    async def is_reported():
        return "PF pf0 is not raised from 1500 to 4000" in (await lab.run("status")).out

    await lab.sh("ip address add 198.18.7.9/24 dev pf0")
    spec = {"type": "sriov", "parent": "pf0", "vfCount": 2, "mtu": 4000}
    network = translate({"metadata": {"name": "jumbo"}, "spec": spec}, objects.DRIVER)
    lab.apply(*network.objects)
    try:
        await eventually(is_reported, "the node says why it keeps the MTU")
        await lab.until(lambda: len(lab.published()) == 2, "the VFs are published")
        lab.start_pod("app", None, objects.request("net", "jumbo"))
        assert (await mtu(), lab.phase("app")) == (1500, "Pending")

        # The link event spares the wait for the next periodic scan.
        await lab.sh("ip address del 198.18.7.9/24 dev pf0; ip link set pf0 down; ip link set pf0 up")
        await lab.running("app")
        assert (await mtu(), (await lab.ip("link show jumbo", "app"))[0]["mtu"]) == (4000, 4000)
    finally:
        lab.api.delete("configfragments", network.links[0].fragment["metadata"]["name"])
