"""Causes the faults of the table that can hit a Network, all at once, and reads what its user is shown."""

import re

import pytest

from dragoman_kit.netns import entered, identify, opened
from dragoman_network.translate import translate
from dragoman_testkit import netns, objects
from dragoman_testkit._dhcp_server import Offer, serving
from dragoman_testkit.waiting import eventually
from tests.faults import signals
from tests.faults.node import add_nics, running_node
from tests.iproute import ip

pytestmark = pytest.mark.kernel

GENERATED = re.compile(r"network[-.]\S+[-.][0-9a-f]{10}|container-\d+-request-\d+|dragoman\.dev/fragments")
REFUSED = {
    "closed": ({"namespaces": ["other"]}, {}, "is not among the namespaces"),
    "plugin": ({"parameters": {"linkPlugins": {"firewall": {}}}}, {}, "no link plugin of this name"),
    "key": ({"parameters": {"noSuchKey": 1}}, {}, "noSuchKey"),
    "sysctl": ({"parameters": {"interfaceSysctlIPv4": {"no_such_knob": "1"}}}, {}, "no_such_knob"),
    "access": ({"parameters": {"linkPlugins": {"nodeAccess": {"enabled": True}}}}, {}, "turn node access off"),
    "rdma": ({"parameters": {"linkPlugins": {"rdma": {"tos": 96}}}}, {}, "RDMA"),
    "silent": ({"ranges": [], "dhcp": True}, {}, "no DHCP server answered"),
    "host": ({}, {"hostNetwork": True}, "has no network namespace of its own"),
    "gvisor": ({}, {"runtimeClassName": "gvisor"}, "which ignores devices"),
}
"""By the Network's name: its fields, those of its pod, and what is reported."""


class Networks:
    """Creates Networks, each with a parent ``NAME0`` and a subnet of its own."""

    def __init__(self, node):
        self._node = node
        self._count = 0

    def add(self, name, **fields):
        self._count += 1
        spec = {"type": "macvlan", "parent": f"{name}0", "ranges": [f"10.90.{self._count}.0/24"]} | fields
        body = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": name}, "spec": spec}
        self._node.apply(body, *translate(body, objects.DRIVER).objects)

    def pod(self, name, *networks, **fields):
        body = objects.pod(name)
        limits = {f"deviceclass.resource.kubernetes.io/{network}": "1" for network in networks or (name,)}
        body["spec"]["containers"][0]["resources"] = {"limits": limits}
        self._node.apply(body | {"spec": body["spec"] | fields})

    def neighbour(self, name):
        machine = self._node.resources.enter_context(netns.pod())
        ip(f"link add {name}0 up type veth peer name eth0 netns {machine.netns.path}")
        with machine.entered():
            ip("link set eth0 up", "address add 192.0.2.1/24 dev eth0")
        return machine


async def break_running_pods(node, networks):
    """Start pods, and break what they have. Return what is reported."""
    running = ("cut", "gone", "small", "lost", "moved")
    add_nics(*(f"{name}0" for name in running))
    for name in running:
        networks.add(name, mtu=1500)
    with networks.neighbour("lease").entered():
        server = node.resources.enter_context(serving("eth0", Offer(seconds=4)))
    networks.add("lease", ranges=[], dhcp=True)
    for name in (*running, "lease"):
        networks.pod(name)
    for name in (*running, "lease"):
        await node.running(name)

    server.offer = None
    ip("link set cut0-wire down", "link delete gone0", "link set small0 mtu 1400")
    for name, change in (("lost", "link delete lost"), ("moved", "address flush dev moved")):
        with opened(identify(str(node.node.pods.netns(name)))) as handle, entered(handle):
            ip(change)
    return ["cut0 has no carrier", "gone0", "MtuLowered", "LeaseEnded"]


def refuse_new_pods(networks):
    """Create pods that cannot start. Return what is reported."""
    add_nics(*(f"{name}0" for name in (*REFUSED, "full", "left", "right")))
    for name, (of_network, of_pod, _) in REFUSED.items():
        networks.add(name, **of_network)
        networks.pod(name, **of_pod)
    networks.add("full", ranges=["10.91.0.5-10.91.0.5/24"])
    networks.pod("full")
    networks.pod("surplus", "full")
    for name in ("left", "right"):
        networks.add(name, podIfName="twin")
    networks.pod("twins", "left", "right")
    networks.neighbour("taken")
    networks.add("taken", ranges=["192.0.2.1-192.0.2.1/24"])
    networks.pod("taken")
    return [*(words for *_, words in REFUSED.values()), "is exhausted", "choose another podIfName", "already used"]


def withhold_devices(networks):
    """Create Networks that the node does not offer, and pods that wait for them."""
    add_nics("wan0", "port0", "both0")
    ip("route add default dev wan0", "link add br0 type bridge", "link set port0 master br0")
    networks.add("absent")
    networks.add("wan", type="netdev")
    networks.add("port", type="netdev")
    networks.add("both")
    networks.add("whole", type="netdev", parent="both0")
    for name in ("absent", "wan", "port", "whole"):
        networks.pod(name)


async def test_no_message_event_or_table_has_a_generated_name():
    async with running_node() as node:
        networks = Networks(node)
        expected = {*await break_running_pods(node, networks), *refuse_new_pods(networks)}
        withhold_devices(networks)
        said = set()

        async def is_all_reported():
            said.update(await signals.events_and_conditions(node))
            return all(words in str(said) for words in expected)

        try:
            await eventually(is_all_reported, "every fault is reported")
        except AssertionError as error:
            error.add_note(f"missing: {[words for words in expected if words not in str(said)]}")
            raise

        for name in ("cut", "small"):
            networks.pod(f"{name}-2", name)
        said.update(await signals.node_status(node), await signals.cluster_status(node))
        ours = (event for event in node.api.list("events") if "dragoman" in str(event.get("source")))
        said.update(event["message"] for event in ours)
        tables = [(name, *scope) for name in ("devices", "allocations", "status") for scope in ((), ("--cluster",))]
        explained = [("explain",), *(("explain", f"pod/{name}") for name in ("cut", "cut-2", "small-2", "whole"))]
        shown = {command: (await node.run(*command)).out for command in (*tables, *explained)}

    said.update(line for text in shown.values() for line in text.splitlines())
    generated = sorted(line for line in said if GENERATED.search(line))
    assert not generated, "\n".join(generated)
    for command, text in shown.items():
        if command[0] in ("devices", "allocations"):
            assert re.search(r"\bcut +.*cut0", text), text
    assert re.search(r"cut0 .*10\.90\.1\.\d+/24", shown["allocations", "--cluster"])
