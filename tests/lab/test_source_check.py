"""The source check on the kinds of link that need the lab's kernel."""

import asyncio
from functools import partial

import pytest

from dragoman_testkit import objects
from tests.lab.bond import bonded
from tests.lab.features import EGRESS_HOOK, needs
from tests.lab.node import eventually
from tests.lab.sriov import vfs
from tests.policy import frames
from tests.policy.frames import arrivals, packet_socket, passing, qdisc_bypass, xdp_socket

pytestmark = needs(EGRESS_HOOK)

WIRE = "/run/netns/peer", "virt0"
OWN4, OWN6 = bonded.ADDRESS, "2001:db8::9"
ADDRESSES = [f"{OWN4}/24", f"{OWN6}/64"]
DEMAND = {"linkPlugins": {"sourceCheck": {"netRaw": "allow"}}}
SLOW_PROTOCOLS = b"\x88\x09"


@pytest.fixture
async def lab(lab):
    lab.apply(objects.device_class("checked", "", DEMAND))
    await bonded.add_peer(lab)
    await lab.sh("ip -n peer link set virt0 promisc on")  # the card takes a moment for that
    return lab


async def mac_of(lab, link):
    return (await lab.ip(f"link show {link}", "app"))[0]["address"]


async def misjudged(lab, link, send=packet_socket):
    """Return the frames that arrive although they must not, or the reverse."""
    sent = frames.catalogue(await mac_of(lab, link), OWN4, OWN6)
    found = await asyncio.to_thread(arrivals, sent, (lab.node.pods.netns("app"), link), WIRE, send)
    return found ^ passing(sent)


async def assert_checked(lab, *links):
    await lab.running("app")
    await eventually(partial(lab.pings, "app", bonded.PEER), "the peer answers")
    for link in links:
        for send in (packet_socket, qdisc_bypass):
            assert await misjudged(lab, link, send) == set(), (link, send)
    assert not lab.events("app", "DeviceDrifted")


def xdp_then_last_frame(link, sent):
    """The parent drops even the pod's own frames from AF_XDP, so the one that ends the capture takes another way."""
    xdp_socket(link, sent[:-1])
    packet_socket(link, sent[-1:])


def wait_for_short_arp_request(link, mac):
    """Send from the node without padding, as arping does. Some kernels then hide the link header from nftables."""
    request = b"\xff" * 6 + frames.mac(mac) + frames.arp(mac, "203.0.113.8", operation=1)
    with frames.capture(*WIRE) as listener:
        packet_socket(link, [request])
        while not listener.recv(2048).startswith(request):
            pass


def start(lab, **parameters):
    lab.start_pod("app", {"podIfName": "net1", "addresses": ADDRESSES, **parameters}, objects.request("net", "checked"))


@pytest.mark.extended
async def test_ipvlan_which_has_its_parents_mac(lab):
    await lab.offer(deviceManagerConfigs={"ipvlan": {"ifaces": [{"parentIfName": "virt1", "shared": True}]}})
    start(lab)
    await assert_checked(lab, "net1")
    assert "IPv4 of a neighbour" in await misjudged(lab, "net1", xdp_socket), "the manual says that this gets past"


async def test_a_vlan_link_is_also_checked_at_its_parent_whose_other_traffic_passes(lab):
    await lab.sh(
        "ip -n peer address flush dev virt0; ip -n peer address add 198.51.100.1/24 dev virt0;"
        "ip address add 198.51.100.2/24 dev virt1; ip link set virt1 up;"
        f"ip -n peer link add v7 up link virt0 type vlan id 7; ip -n peer address add {bonded.PEER}/24 dev v7"
    )
    entry = {"parentIfName": "virt1", "shared": True, "vlans": [7]}
    await lab.offer(deviceManagerConfigs={"vlan": {"ifaces": [entry]}})
    start(lab, vlan=7)
    await assert_checked(lab, "net1")
    assert await misjudged(lab, "net1", xdp_then_last_frame) <= passing(frames.catalogue(frames.OTHER_MAC, OWN4, OWN6))
    assert await lab.pings(None, "198.51.100.1")

    await lab.sh("ip link add v8 up link virt1 type vlan id 8")
    await asyncio.to_thread(wait_for_short_arp_request, "v8", await mac_of(lab, "net1"))
    await lab.sh("ip link delete v8")

    await lab.end("app")
    assert "dragoman_source" not in await lab.sh("nft list tables")


@pytest.mark.extended
async def test_a_pod_with_net_raw_waits_on_a_vlan_link_by_default(lab):
    lab.apply(objects.device_class("strict", "", {"linkPlugins": {"sourceCheck": {}}}))
    await lab.offer(
        deviceManagerConfigs={"vlan": {"ifaces": [{"parentIfName": "virt1", "shared": True, "vlans": [7]}]}}
    )
    lab.start_pod("app", {"vlan": 7}, objects.request("net", "strict"))
    await lab.until(lambda: "may have NET_RAW" in str(lab.events("app")), "the pod says why")
    assert lab.phase("app") != "Running"


@pytest.mark.extended
async def test_a_vf_is_checked_and_one_under_vfio_is_refused(lab):
    await asyncio.to_thread(vfs.create, 2)
    await lab.offer(vfs.FIRST, deviceManagerConfigs=vfs.section())
    start(lab, spoofCheck=True)
    lab.start_pod("dpdk", {"driver": "vfio-pci"}, objects.request("net", "checked"))
    await assert_checked(lab, "net1")
    await lab.until(lambda: "puts no link into the pod" in str(lab.events("dpdk")), "the pod says why")
    assert lab.phase("dpdk") != "Running"


@pytest.mark.extended
@pytest.mark.parametrize("demanded", [DEMAND, {"device_class": "checked"}], ids=["of the bond", "of all its links"])
async def test_a_bond_and_its_members_also_after_a_failover_without_the_agent(lab, demanded):
    await bonded.offer_vfs(lab)
    bonded.start(lab, addresses=ADDRESSES, **demanded)
    await lab.running("app")
    await eventually(lambda: both_are_usable(lab), "both members have carrier")
    await assert_checked(lab, "bond0", "net1", "net2")

    before, active = await mac_of(lab, "bond0"), await bonded.members(lab)
    await lab.agent.kill()
    await lab.sh(f"ip link set bond0 type bond active_slave {min(active, key=active.get)}", "app")
    assert await mac_of(lab, "bond0") != before
    await assert_checked(lab, "bond0")


async def both_are_usable(lab):
    return len(await bonded.members(lab)) == 2


@pytest.mark.extended
async def test_lacp_is_sent_from_the_mac_that_a_member_had_before_it_joined(lab):
    def senders(listener):
        found = set()
        while len(found) < 2:
            if (frame := listener.recv(2048))[12:14] == SLOW_PROTOCOLS:
                found.add(frame[6:12].hex(":"))
        return found

    entries = [{"parentIfName": each, "shared": True} for each in bonded.PFS.values()]
    await lab.sh("ip link set pf0 up; ip link set pf1 up")
    await lab.offer("bond", deviceManagerConfigs={"macvlan": {"ifaces": entries}} | bonded.BONDS)
    bonded.start(lab, by="parentIfName", device_class="checked", bondMode="802.3ad", lacpRate="fast")
    await lab.running("app")
    with frames.capture(*WIRE) as listener:
        listener.settimeout(90)
        assert await asyncio.to_thread(senders, listener) > {await mac_of(lab, "bond0")}
