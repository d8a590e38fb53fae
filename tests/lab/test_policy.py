"""Network policy on the kinds of link that need the lab's kernel, and with SCTP sockets."""

import asyncio
import contextlib
import socket
import struct

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.lab.bond import bonded
from tests.lab.sriov import vfs
from tests.policy import packets
from tests.policy.connections import delivered
from tests.policy.reference import Flow

pytestmark = pytest.mark.extended

PEER_NETNS = "/run/netns/peer"
POD, PEER = (bonded.ADDRESS, "2001:db8::9"), (bonded.PEER, "2001:db8::1")
ADDRESSES = [f"{POD[0]}/24", f"{POD[1]}/64"]
PORT, OTHER_PORT = 5432, 80


@pytest.fixture
async def lab(lab):
    """A policy allows one port in each direction, for all pods and devices."""
    ports = [{"protocol": each, "port": PORT} for each in packets.PROTOCOLS]
    peers = [{"ipBlock": {"cidr": each}} for each in PEER]
    spec = {"ingress": [{"from": peers, "ports": ports}], "egress": [{"to": peers, "ports": ports}]}
    metadata = {"namespace": "default", "name": "db", "annotations": {"dragoman.dev/policy-for-class": objects.CLASS}}
    lab.apply(
        {"apiVersion": "k8s.cni.cncf.io/v1beta1", "kind": "MultiNetworkPolicy", "metadata": metadata, "spec": spec}
    )
    await bonded.add_peer(lab)
    await lab.sh(f"ip -n peer address add {PEER[1]}/64 dev virt0 nodad")
    yield lab
    lab.api.delete("multi-networkpolicies", "db", "default")


async def assert_filtered(lab, vrf=""):
    await lab.running("app")
    own = lab.node.pods.netns("app")
    namespaces = dict.fromkeys(PEER, PEER_NETNS) | dict.fromkeys(POD, packets.Vrf(own, vrf) if vrf else own)
    pairs = [*zip(POD, PEER, strict=True), *zip(PEER, POD, strict=True)]
    flows = [Flow("", *pair, each, port) for pair in pairs for each in ("TCP", "UDP") for port in (OTHER_PORT, PORT)]
    expected = {each: packets.OPEN if each.port == PORT else packets.CLOSED for each in flows}
    allowed = {each for each in flows if each.port == PORT}
    for _ in range(5):  # a card's carrier comes late
        found = await asyncio.to_thread(packets.probe, namespaces, flows, allowed, 5)
        assert not [each for each in flows if found[each].arrived and each not in allowed]
        if found == expected:
            break
    assert found == expected


async def start_stacked(lab, manager, **parameters):
    entry = {"parentIfName": "virt1", "shared": True} | ({"vlans": [7]} if manager == "vlan" else {})
    await lab.offer(deviceManagerConfigs={manager: {"ifaces": [entry]}})
    lab.start_pod("app", {"podIfName": "net1", "addresses": ADDRESSES, **parameters})


async def test_ipvlan_also_with_sctp_sockets(lab):
    def connects(port):
        options = {"type_": socket.SOCK_STREAM, "protocol": socket.IPPROTO_SCTP}
        with (
            packets.open_socket(lab.node.pods.netns("app"), POD[0], port=port, **options) as server,
            packets.open_socket(PEER_NETNS, PEER[0], **options) as client,
        ):
            server.listen()
            client.settimeout(5)
            return client.connect_ex((POD[0], port)) == 0

    await start_stacked(lab, "ipvlan")
    await assert_filtered(lab)
    assert [await asyncio.to_thread(connects, each) for each in (PORT, OTHER_PORT)] == [True, False]


async def test_a_first_policy_cuts_an_sctp_association_although_the_server_sends_heartbeats(lab):
    def associate(port):
        options = {"type_": socket.SOCK_STREAM, "protocol": socket.IPPROTO_SCTP}
        server = stack.enter_context(packets.open_socket(own, POD[0], port=port, **options))
        client = stack.enter_context(packets.open_socket(PEER_NETNS, PEER[0], **options))
        server.listen()
        for each in (client, server):
            each.settimeout(20)
        client.connect((POD[0], port))
        ends = client, stack.enter_context(server.accept()[0])
        for each in ends:  # otherwise a cut association keeps its namespace alive
            each.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        return ends

    async def is_filtered():
        return "arriving" in await asyncio.to_thread(packets.run, own, "nft", "list", "chains")

    body = lab.api.get("multi-networkpolicies", "db", "default")
    lab.api.update(body | {"spec": {"podSelector": {"matchLabels": {"app": "absent"}}}})
    await start_stacked(lab, "macvlan")
    await lab.running("app")
    own = lab.node.pods.netns("app")
    with contextlib.ExitStack() as stack:
        stack.enter_context(socket.socket(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_SCTP))  # loads the module
        packets.run(own, "sh", "-c", "echo 100 > /proc/sys/net/sctp/hb_interval")
        kept, cut = [await asyncio.to_thread(associate, each) for each in (PORT, OTHER_PORT)]
        body = lab.api.get("multi-networkpolicies", "db", "default")
        lab.api.update(body | {"spec": {"ingress": [{"ports": [{"protocol": "SCTP", "port": PORT}]}]}})
        await eventually(is_filtered, "the rules are loaded", 120)
        assert await asyncio.to_thread(delivered, kept[::-1], 30) == 2
        await asyncio.sleep(5)  # several heartbeats
        cut[0].send(b"?")
        cut[1].settimeout(5)
        with pytest.raises(TimeoutError):
            await asyncio.to_thread(cut[1].recv, 1)


async def test_vlan(lab):
    await lab.sh(
        "ip -n peer address flush dev virt0; ip -n peer link add v7 up link virt0 type vlan id 7;"
        f"ip -n peer address add {PEER[0]}/24 dev v7; ip -n peer address add {PEER[1]}/64 dev v7 nodad"
    )
    await start_stacked(lab, "vlan", vlan=7)
    await assert_filtered(lab)


async def test_a_link_in_a_vrf(lab):
    await start_stacked(lab, "macvlan", vrf={"name": "red"})
    await assert_filtered(lab, vrf="red")
    inside = packets.Vrf(lab.node.pods.netns("app"), "red")
    to_itself = [Flow("", each, each, "TCP", OTHER_PORT) for each in POD]
    found = await asyncio.to_thread(packets.probe, dict.fromkeys(POD, inside), to_itself, set(to_itself), 5)
    assert [found[each].answered for each in to_itself] == [True, True]


async def test_a_vf(lab):
    await asyncio.to_thread(vfs.create, 1)
    await lab.offer(vfs.FIRST, deviceManagerConfigs=vfs.section())
    lab.start_pod("app", {"podIfName": "net1", "addresses": ADDRESSES})
    await assert_filtered(lab)


async def test_a_bond(lab):
    await bonded.offer_vfs(lab)
    bonded.start(lab, addresses=ADDRESSES)
    await assert_filtered(lab)


async def test_a_bond_is_refused_if_the_policy_selects_only_its_members(lab):
    await bonded.offer_vfs(lab)
    lab.apply(objects.device_class("bonds", objects.manager_is("bond")))
    bonded.start(lab, bond_class="bonds")
    await lab.until(lambda: "is a member of bond0" in str(lab.events("app")), "the pod says why")
    assert lab.phase("app") != "Running"


async def test_a_vf_under_vfio_is_refused(lab):
    await asyncio.to_thread(vfs.create, 1)
    await lab.offer(vfs.FIRST, deviceManagerConfigs=vfs.section())
    lab.start_pod("app", {"driver": "vfio-pci"})
    await lab.until(lambda: "as under vfio" in str(lab.events("app")), "the pod says why")
    assert lab.phase("app") != "Running"
