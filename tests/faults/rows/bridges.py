"""The node's firewall or its cluster network acts on a bridge."""

from pathlib import Path

import pytest

from dragoman_network.translate import translate
from dragoman_testkit import netns, objects
from tests.e2e.netfilter import SYSCTLS, filter_bridges, nft, source_seen
from tests.faults.fault import fault
from tests.support.iproute import ip


def add_bridge():
    if not SYSCTLS.exists():
        pytest.skip("br_netfilter is not loaded")
    filter_bridges(on=True)
    ip("link add fw0 up type bridge", "address add 198.51.100.1/24 dev fw0")
    Path("/proc/sys/net/ipv4/conf/fw0/forwarding").write_text("1")


async def start_pods(node, device_class, *numbers):
    add_bridge()
    node.managers(bridge={"bridges": [{"name": "fw0"}]})
    node.apply(objects.device_class(device_class, objects.manager_is("bridge")))
    for number in numbers:
        await node.running_pod(f"app{number}", device_class, addresses=[f"198.51.100.{number}/24"])


def connect(node):
    client, server = (str(node.node.pods.netns(name)) for name in ("app2", "app3"))
    return source_seen(client, server, "198.51.100.3")


@fault("BridgeMasqueraded", naming=["fw0", "198.51.100.0/24"])
async def node_masquerades_bridged_packets(node):
    await start_pods(node, "masqueraded", 2, 3)
    nft("add table ip cluster; add chain ip cluster out { type nat hook postrouting priority 100; }")
    nft("add rule ip cluster out oifname fw0 masquerade")
    assert connect(node) == "198.51.100.1"
    yield
    nft("insert rule ip cluster out ip saddr 198.51.100.0/24 oifname fw0 accept")
    assert connect(node) == "198.51.100.2"
    ip("address flush dev fw0")  # The kernel then forgets the masqueraded connections at once.


@fault("BridgeFiltered", naming=["fw0", "ip filter FORWARD"])
async def forward_chain_drops_bridged_packets(node):
    await start_pods(node, "filtered", 2)
    nft("add table ip filter; add chain ip filter FORWARD { type filter hook forward priority 0; policy drop; }")
    # Later rows use this node too. The bridge manager sees only the rules that name a bridge.
    nft('add rule ip filter FORWARD iifname != "fw*" accept; add rule ip filter FORWARD iifname gw0 oifname gw0 accept')
    yield
    nft("add rule ip filter FORWARD iifname fw0 oifname fw0 accept")


@fault("GatewayAddressTaken", naming=["172.30.3.1/24 to gw1", "02:00:00:00:00:aa", "gatewayAddresses"])
async def the_router_has_a_networks_gateway_address(node):
    router = node.resources.enter_context(netns.pod())
    ip("link add gw1 up type bridge")
    ip(f"link add lan3 master gw1 up type veth peer name eth0 address 02:00:00:00:00:aa netns {router.netns.path}")
    with router.entered():
        ip("link set eth0 up", "address add 172.30.3.1/24 dev eth0")
    spec = {"type": "bridge", "parent": "gw1", "parameters": {"gatewayAddresses": ["172.30.3.1/24"]}}
    node.apply(*translate({"metadata": {"name": "gated"}, "spec": spec}, objects.DRIVER).objects)
    await node.running_pod("app", "gated")
    yield
    node.delete_pod("app")


@fault("CalicoUsesGateway", naming=["172.30.2.1 on gw0", "vxlan.calico", "kubernetes-internal-ip"])
async def calicos_tunnel_starts_at_a_gateway_address(node):
    node.managers(bridge={"bridges": [{"name": "gw0", "create": True}]})
    node.apply(objects.device_class("routed", objects.manager_is("bridge"), {"gatewayAddresses": ["172.30.2.1/24"]}))
    await node.running_pod("app", "routed")
    ip("link add vxlan.calico up type vxlan id 4096 local 172.30.2.1 dev gw0 dstport 4789 nolearning")
    yield
    ip("link delete vxlan.calico")
