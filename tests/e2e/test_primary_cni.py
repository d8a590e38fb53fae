"""Extra links in pods whose ``eth0`` is shaped like Flannel's or Calico's."""

from pathlib import Path

import pytest
import pytest_asyncio

from dragoman_kit import netns
from dragoman_testkit import objects
from tests.e2e.harness import UPLINK
from tests.e2e.netfilter import nft, source_seen
from tests.e2e.setups.primary_cni import POD_NETWORK, SHAPES
from tests.e2e.workplace import workplace
from tests.support.iproute import ip

pytestmark = pytest.mark.variation

NODE, ROUTER, ON_LINK = "192.0.2.100", "192.0.2.1", "192.0.2.5"
KEEP = {"keepClusterRoutes": True, "clusterNetworks": [POD_NETWORK]}
FLANNEL, CALICO = SHAPES


def connect_node():
    ip(f"address add {NODE}/24 dev {UPLINK}", f"route add default via {ROUTER}")
    Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
    # The uplink's far end is in the node's namespace too, and would answer a macvlan link for the node's address.
    Path(f"/proc/sys/net/ipv4/conf/{UPLINK}-wire/arp_ignore").write_text("1")


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def started():
    """A node whose only link is also the parent of the pods' macvlan links."""
    async with workplace() as make:
        harness = await make()
        harness.offer_uplink()
        access = {"linkPlugins": {"nodeAccess": {"enabled": True}}}
        harness.apply(objects.device_class("reached", objects.manager_is("macvlan"), access))
        connect_node()
        await harness.start()
        yield harness


@pytest_asyncio.fixture(loop_scope="session")
async def node(started, shape):
    started.node.runtime.chained_plugin = SHAPES[shape]
    yield started
    await started.node.drain()
    for template in started.api.list("resourceclaimtemplates"):
        started.api.delete("resourceclaimtemplates", template["metadata"]["name"], "default")


async def start(node, name, device_class=None, parameters=None):
    """Start a pod, and return its network namespace and the address of its eth0."""
    if device_class:
        node.start_pod(name, parameters, objects.request("net", device_class))
    else:
        node.apply(objects.pod(name))
    await node.running(name)
    return str(node.node.pods.netns(name)), node.api.get("pods", name, "default")["status"]["podIP"]


def connects(client, server, address, *, expected):
    try:
        source_seen(client, server, address, timeout=30 if expected else 0.5)
    except TimeoutError:
        return False
    return True


@pytest.mark.parametrize(("shape", "more", "answers"), [(FLANNEL, {}, True), (CALICO, {}, False), (CALICO, KEEP, True)])
async def test_a_link_in_the_nodes_subnet_takes_the_answers_to_probes_only_with_calico(node, more, answers):
    pod, address = await start(node, "probed", "uplink", {"addresses": [f"{ON_LINK}/24"]} | more)
    assert connects(netns.own(), pod, address, expected=answers) == answers


@pytest.mark.parametrize(("shape", "more", "answers"), [(FLANNEL, {}, True), (CALICO, {}, False), (CALICO, KEEP, True)])
async def test_a_default_route_takes_traffic_to_other_pods_only_with_calico(node, more, answers):
    remote = "10.244.77.3"  # stands for a pod of another node
    ip(f"address replace {remote} dev lo scope host")
    parameters = {"addresses": ["203.0.113.5/24"], "routes": [{"destination": "default", "gateway": "203.0.113.1"}]}
    pod, _ = await start(node, "routed", "uplink", parameters | more)
    assert connects(pod, netns.own(), remote, expected=answers) == answers


@pytest.mark.nftables
@pytest.mark.parametrize("shape", SHAPES)
async def test_the_node_and_its_ordinary_pods_reach_a_link_with_node_access(node):
    masquerade = f"type nat hook postrouting priority 100; ip saddr {POD_NETWORK} ip daddr != {POD_NETWORK} masquerade;"
    nft(f"table ip cluster {{ chain out {{ {masquerade} }}; }}")
    try:
        server, _ = await start(node, "server", "reached", {"addresses": [f"{ON_LINK}/24"]})
        ordinary, _ = await start(node, "ordinary")
        assert source_seen(netns.own(), server, ON_LINK) == NODE
        assert source_seen(ordinary, server, ON_LINK) == NODE
    finally:
        nft("delete table ip cluster")


async def test_a_first_pod_with_a_gateway_on_cni0_leaves_flannel_working(make_harness):
    node = await make_harness(deviceManagerConfigs={"bridge": {"bridges": [{"name": "cni0", "create": True}]}})
    node.apply(objects.device_class("gateway", objects.manager_is("bridge"), {"gatewayAddresses": ["198.51.100.1/24"]}))
    node.node.runtime.chained_plugin = SHAPES[FLANNEL]
    connect_node()
    await node.start()

    first, _ = await start(node, "first", "gateway", {"addresses": ["198.51.100.2/24"]})
    ordinary, address = await start(node, "ordinary")
    assert source_seen(first, netns.own(), "198.51.100.1") == "198.51.100.2"
    assert source_seen(ordinary, netns.own(), NODE) == address
