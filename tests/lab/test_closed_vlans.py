"""The tags of a closed Network's VLAN are dropped on each kind of untagged link."""

import asyncio

import pytest

from dragoman_testkit import objects
from tests.lab.bond import bonded
from tests.lab.features import EGRESS_HOOK, needs
from tests.lab.node import eventually
from tests.lab.sriov import vfs
from tests.policy import frames, vlan_tags

pytestmark = needs(EGRESS_HOOK)

WIRE = "/run/netns/peer", "virt0"


@pytest.fixture
async def lab(lab):
    await bonded.add_peer(lab)
    await lab.sh("ip -n peer link set virt0 promisc on")
    return lab


@pytest.mark.parametrize(
    "kind", ["ipvlan", *(pytest.param(kind, marks=pytest.mark.extended) for kind in ("macvlan", "bridge", "sriov"))]
)
async def test_a_packet_socket_sends_other_tags_but_not_that_of_the_closed_vlan(lab, kind):
    parent = {"bridge": "br9", "sriov": "pf0"}.get(kind, "virt1")
    await lab.sh("ip link set virt1 up")
    if kind == "bridge":
        await lab.sh("ip link add br9 up type bridge; ip link set virt1 master br9")
    if kind == "sriov":
        await asyncio.to_thread(vfs.create, 2)
    lab.apply(*vlan_tags.closed_network("red", parent, type="macvlan" if kind == "bridge" else kind))
    address = {"addresses": [f"{bonded.ADDRESS}/24"]}
    lab.apply(*vlan_tags.open_network("lan", type=kind, parent=parent, parameters=address))
    lab.start_pod("app", request=objects.request("net", "lan"))
    await lab.running("app")
    await eventually(lambda: lab.pings("app", bonded.PEER), "the peer answers")

    source, mac = (lab.node.pods.netns("app"), "lan"), (await lab.ip("link show lan", "app"))[0]["address"]
    for send in (frames.packet_socket, frames.qdisc_bypass):
        assert await asyncio.to_thread(vlan_tags.arrivals, source, WIRE, send, mac) == vlan_tags.PASSING, send
