"""Node access with the whole agent: who may ask for it, a converted definition, DHCP, policy and a killed agent."""

import contextlib
import socket

import pytest
import pytest_asyncio

from dragoman_kit import netns
from dragoman_testkit import netns as namespaces
from dragoman_testkit import objects
from dragoman_testkit._dhcp_server import Offer, serving
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK
from tests.e2e.netfilter import nft, source_seen
from tests.e2e.setups.multus import apply_converted, definition, pod
from tests.e2e.workplace import workplace
from tests.support.iproute import ip

NODE = "192.0.2.100"
ACCESS = {"linkPlugins": {"nodeAccess": {"enabled": True}}}


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def node():
    async with workplace() as make:
        harness = await make(api=ApiServer(extra=EXTRA_KINDS))
        harness.offer_uplink()
        # The devices of the definition that one test adds would refuse this class.
        of_settings = f'device.attributes["{objects.DRIVER}"].?pool.orValue("") != "dragoman.dev/fragments"'
        harness.apply(objects.device_class("reached", f"{objects.manager_is('macvlan')} && {of_settings}", ACCESS))
        ip(f"address add {NODE}/24 dev {UPLINK}")
        await harness.start()
        yield harness


def node_links(node):
    return [name for name in node.host_links() if name.startswith("drgnode")]


def reaches(node, name, address, port=7000):
    """Return whether the node can open a TCP connection to a pod."""
    with netns.opened(str(node.node.pods.netns(name))) as handle, netns.entered(handle):
        server = socket.create_server(("0.0.0.0", port))
    with server, contextlib.suppress(OSError), socket.create_connection((address, port), timeout=0.5):
        return True
    return False


async def end(node, name):
    node.delete_pod(name)
    await node.ended(name)


async def test_a_claim_needs_the_permission_of_its_class(node):
    node.start_pod("tenant", ACCESS | {"addresses": ["192.0.2.5/24"]}, objects.request("net", "uplink"))
    await node.until(lambda: node.events("tenant", "FailedPrepare"), "the claim is refused")
    assert "nodeAccess.enabled: can be true only if the device class" in node.events("tenant", "FailedPrepare")[0]
    await end(node, "tenant")


async def test_a_converted_pod_is_reached_without_the_agent_and_leaves_nothing(node):
    ipam = {"type": "static", "addresses": [{"address": "192.0.2.5/24", "gateway": "192.0.2.1"}]}
    plugins = {"type": "macvlan", "master": UPLINK, "ipam": ipam}, {"type": "sbr"}
    network = definition("ceph", *plugins, annotations={"multus.dragoman.dev/node-access": "true"})
    apply_converted(node, network, pod("ceph"))
    await node.running("ceph")
    await node.agent.kill()
    assert reaches(node, "ceph", "192.0.2.5")

    node.delete_pod("ceph")
    await node.agent.start()
    await node.ended("ceph")
    assert node_links(node) == []


@pytest.mark.nftables
async def test_a_node_that_masquerades_keeps_its_address_on_the_parent_also_after_a_firewall_reload(node):
    def source():
        return source_seen(netns.own(), str(node.node.pods.netns("seen")), "192.0.2.7")

    chain = "type nat hook postrouting priority 100; fib daddr type != local masquerade;"
    reload = f"flush ruleset; table ip cluster {{ chain out {{ {chain} }}; }}"
    with contextlib.ExitStack() as stack:
        # The masquerade takes the node's first address if the outgoing link has none.
        ip("address add 203.0.113.1/32 dev lo")
        stack.callback(ip, "address delete 203.0.113.1/32 dev lo")
        nft(reload)
        stack.callback(nft, "delete table ip cluster")
        node.start_pod("seen", {"addresses": ["192.0.2.7/24"]}, objects.request("net", "reached"))
        await node.running("seen")
        assert source() == NODE

        nft(reload)
        await eventually(lambda: "dragoman" in nft("list tables"), "the rules are back")
        assert source() == NODE
        await end(node, "seen")
        assert "dragoman" not in nft("list tables")


async def test_the_node_follows_a_pods_lease(node):
    with namespaces.pod() as machine, contextlib.ExitStack() as stack:
        ip(f"link add dhcp link {UPLINK} netns {machine.netns.path} type macvlan mode bridge")
        with machine.entered():
            ip("link set dhcp up", "address add 192.0.2.1/24 dev dhcp")
            server = stack.enter_context(serving("dhcp", Offer(address="192.0.2.50/24")))
        node.start_pod("leased", {"dhcp": True}, objects.request("net", "reached"))
        await node.running("leased")
        assert reaches(node, "leased", "192.0.2.50")

        server.change(address="192.0.2.60/24")
        await eventually(lambda: reaches(node, "leased", "192.0.2.60"), "the node reaches the new address")
        await eventually(lambda: "192.0.2.50" not in ip("route show"), "the old route is gone")
        await end(node, "leased")


@pytest.mark.nftables
async def test_a_network_policy_applies_to_the_nodes_traffic(node):
    rules = [
        {"from": [{"ipBlock": {"cidr": f"{source}/32"}}], "ports": [{"port": port}]}
        for source, port in ((NODE, 7000), ("192.0.2.101", 7001))
    ]
    metadata = {"name": "ports", "annotations": {"dragoman.dev/policy-for-class": "reached"}}
    head = {"apiVersion": "k8s.cni.cncf.io/v1beta1", "kind": "MultiNetworkPolicy", "metadata": metadata}
    node.start_pod("walled", {"addresses": ["192.0.2.6/24"]}, objects.request("net", "reached"))
    await node.running("walled")
    assert reaches(node, "walled", "192.0.2.6", 7001)

    node.api.create(head | {"spec": {"podSelector": {}, "ingress": rules}}, "default")
    await eventually(lambda: not reaches(node, "walled", "192.0.2.6", 7001), "another source's port is closed")
    assert reaches(node, "walled", "192.0.2.6", 7000)
    node.api.delete("multi-networkpolicies", "ports", "default")
    await end(node, "walled")
