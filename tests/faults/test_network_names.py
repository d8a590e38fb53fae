"""Causes the faults of the table that can hit a Network, many at once, and reads what its user is shown.

The table's other rows concern the agent's own settings and plugins, or Multus. Bonds need the lab.
"""

import re
import shutil

import pytest

from dragoman_kit.hardware.vf_settings import VfSettings
from dragoman_kit.netns import entered, identify, opened
from dragoman_network.translate import translate
from dragoman_testkit import netns, objects
from dragoman_testkit._dhcp_server import Offer, serving
from dragoman_testkit.waiting import eventually
from tests.e2e.netfilter import SYSCTLS, filter_bridges, nft
from tests.e2e.setups import reallocation
from tests.faults import card, signals
from tests.faults.node import API_BACKEND, add_nics, running_node
from tests.faults.rows.configuration import applied
from tests.faults.rows.policy import policy
from tests.support.iproute import ip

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

    def __init__(self, node, *, has_controller=False):
        self._node = node
        self._has_controller = has_controller
        self._count = 0

    def add(self, name, **fields):
        self._count += 1
        spec = {"type": "macvlan", "parent": f"{name}0", "ranges": [f"10.90.{self._count}.0/24"]} | fields
        spec = {key: value for key, value in spec.items() if value is not None}
        body = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": name}, "spec": spec}
        self._node.apply(body, *(() if self._has_controller else translate(body, objects.DRIVER).objects))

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
    add_nics(*(f"{name}0" for name in REFUSED))
    for name, (of_network, of_pod, _) in REFUSED.items():
        networks.add(name, **of_network)
        networks.pod(name, **of_pod)
    return [words for *_, words in REFUSED.values()]


def create_conflicts(networks):
    """Create pods that want an address or a name which is taken. Return what is reported."""
    add_nics("full0", "left0", "right0")
    networks.add("full", ranges=["10.91.0.5-10.91.0.5/24"])
    networks.pod("full")
    networks.pod("surplus", "full")
    for name in ("left", "right"):
        networks.add(name, podIfName="twin")
    networks.pod("twins", "left", "right")
    networks.neighbour("taken")
    networks.add("taken", ranges=["192.0.2.1-192.0.2.1/24"])
    networks.pod("taken")
    return ["is exhausted", "choose another podIfName", "already used"]


def refuse_claims(node, networks):
    """Create pods whose own claims or classes do not fit a Network. Return what is reported."""
    add_nics("tag0", "static0", "single0")
    ip("link add trunk0 up type bridge")
    networks.add("tag", allowed={"vlan": {}})
    networks.add("trunk", type="bridge", allowed={"vlan": {}})
    networks.add("static", ranges=["10.92.0.0/24"], allowed={"addresses": {}})
    for name in ("tag", "trunk"):
        node.pod(name, name, vlan=77)
    node.pod("static", "static", addresses=["10.92.0.100/24"])
    node.pod("locked", "static", mtu=1300)
    node.pod("intruder", "macvlan")

    networks.add("single", entry={"count": 1})
    node.apply(objects.claim("shared", objects.devices([objects.request("net", "single")])))
    node.apply(*(objects.pod(name, claims={"nic": "shared"}) for name in ("first", "second")))
    vlans = (f"entry.vlans of network {name}" for name in ("tag", "trunk"))
    return [*vlans, "10.92.0.100", "mtu: is locked", "does not serve", "when that pod ends"]


def withhold_devices(networks):
    """Create Networks that the node does not offer, and pods that wait for them."""
    add_nics("wan0", "port0", "both0", "api0", "plain0")
    ip(f"route add {API_BACKEND} dev api0")
    networks.add("api", type="netdev")
    networks.add("plain", type="bridge")
    networks.add("alien", type="wifi", entryList="ifaces")
    ip("route add default dev wan0", "link add br0 type bridge", "link set port0 master br0")
    networks.add("absent")
    networks.add("wan", type="netdev")
    networks.add("port", type="netdev")
    networks.add("both")
    networks.add("whole", type="netdev", parent="both0")
    for name in ("absent", "wan", "port", "whole", "api", "plain", "alien"):
        networks.pod(name)


async def reports(node, expected):
    """Wait until events or conditions have all these words, and return what they have said."""
    said = set()

    async def is_all_reported():
        said.update(await signals.events_and_conditions(node))
        statuses = (network.get("status", {}) for network in node.api.list("networks"))
        said.update(condition["message"] for status in statuses for condition in status.get("conditions", ()))
        said.update(event["message"] for event in node.api.list("events") if "dragoman" in str(event.get("source")))
        return all(words in str(said) for words in expected)

    try:
        await eventually(is_all_reported, "every fault is reported", pause=0.5)
    except AssertionError as error:
        error.add_note(f"missing: {[words for words in expected if words not in str(said)]}, in {sorted(said)}")
        raise
    return said


async def check_output(node, said, *pods):
    """Assert that neither ``said`` nor any command has a generated name. Return the output by command."""
    said = {*said, *await reports(node, ()), *await signals.node_status(node), *await signals.cluster_status(node)}
    tables = [(name, *scope) for name in ("devices", "allocations", "status") for scope in ((), ("--cluster",))]
    explained = [("explain",), *(("explain", f"pod/{name}") for name in pods)]
    others = [("addresses",), ("config", "check", "--cluster")]
    results = {command: await node.run(*command) for command in (*tables, *explained, *others)}
    shown = {command: result.out + result.err for command, result in results.items()}

    said.update(line for text in shown.values() for line in text.splitlines())
    generated = sorted(line for line in said if GENERATED.search(line))
    assert not generated, "\n".join(generated)
    return shown


async def test_faults_of_links_and_pods_show_no_generated_name():
    async with running_node() as node:
        networks = Networks(node)
        # In steps: a claim that waits too long behind others fails for that reason, and the sandbox does not retry it.
        said = await reports(node, await break_running_pods(node, networks))
        said |= await reports(node, refuse_new_pods(networks))
        said |= await reports(node, create_conflicts(networks))
        expected = refuse_claims(node, networks)
        withhold_devices(networks)
        said |= await reports(node, expected)

        for name in ("cut", "small", "single"):
            networks.pod(f"{name}-2", name)
        shown = await check_output(node, said, "cut", "gone", "cut-2", "small-2", "single-2", "whole")

    for command, text in shown.items():
        if command[0] in ("devices", "allocations"):
            assert re.search(r"\blost +.*lost0 .*10\.90\.4\.\d+/24", text), text
    assert "its limit wants 1 device of network single" in shown["explain", "pod/single-2"]
    assert "check its driver" not in shown["explain", "pod/gone"]


@pytest.mark.extended
async def test_faults_of_the_agents_records_show_no_generated_name():
    async with running_node() as node:
        networks = Networks(node)
        add_nics("lan0", "lan1", "nic0")
        networks.add("lan", selectors=[{"ifNames": ["lan0", "lan1"]}], parent="")
        networks.add("nic", type="netdev", podIfName="net1")
        networks.pod("nic")
        await node.running("nic")
        await node.attached("nic")  # The commands for the cluster read the addresses from the claim.
        tables = [
            (await node.run(name, *scope)).out for name in ("devices", "allocations") for scope in ((), ("--cluster",))
        ]
        assert all(re.search(r" nic0 .*10\.90\.2\.\d+/24", table) for table in tables), tables
        ip(f"link add nic0 type {node.link_kind}")
        node.delete_pod("nic")

        def other_parent(devices):
            (result,) = devices["results"]
            result["device"] = next(name for name in node.published() if "-lan" in name and name != result["device"])

        await reallocation.start_first_pod(node, "lan")
        await reallocation.pass_on(node, other_parent)
        said = await reports(node, ["was allocated anew", "a foreign link has taken its name"])

        for verb in ("update", "patch", "apply"):
            node.api.faults.forbid("resourceclaims", verb=verb)
        node.pod("unrecorded", "lan")
        said |= await reports(node, ["the device status of"])
        await node.running("unrecorded")
        await check_output(node, said, "app", "nic", "unrecorded")

        await node.agent.kill()
        node.api.faults.clear()
        shutil.rmtree(node.node.state_dir)
        await node.agent.launch()
        await check_output(node, await reports(node, ["neither the ledger nor the status"]), "unrecorded")


@pytest.mark.extended
async def test_faults_of_vfs_show_no_generated_name():
    async with running_node() as node:
        pf = await card.plug_in(node, vfs=2)
        networks = Networks(node)
        networks.add("fast", type="sriov", parent="pf0", allowed={"mac": {}})
        node.pod("changed", "fast", mac="02:00:00:00:00:aa")
        await node.running("changed")
        for index in range(2):
            pf.configure(index, VfSettings(mac="02:00:00:00:00:bb"))
            (pf.path(index) / "iommu_group").unlink()
        networks.add("vfio", type="sriov", parent="pf0", ranges=None, parameters={"driver": "vfio-pci"})
        networks.pod("vfio")
        said = await reports(node, ["02:00:00:00:00:bb", "has no IOMMU"])
        networks.add("more", type="sriov", parent="pf0", vfCount=4, mtu=9000)
        networks.pod("more")
        networks.pod("surplus", "fast")
        await check_output(node, said, "changed")


@pytest.mark.extended
async def test_the_controllers_problems_show_no_generated_name():
    async with running_node() as node:
        await node.controller(pluginConfigs={"network": {"graceSeconds": 0.5}}).launch()
        await applied(node, "all")
        networks = Networks(node, has_controller=True)
        add_nics("twice0", "narrow0", "wide0", "open0", "racks0", "racks1")
        networks.add("absent")
        networks.add("narrow", ranges=["10.93.0.0/25"])
        networks.add("wide", ranges=["10.93.0.0/24"])
        networks.add("twice", ranges=None, allowed={"addresses": {}}, parameters={"detectConflicts": False})
        networks.add("open")
        networks.add("racks", groupBy="rack", groups=[{"values": [""], "parent": "racks1"}])
        for name in ("left", "right"):
            node.pod(name, "twice", addresses=["192.0.2.5/24"])
        for name in ("absent", "wide", "racks"):
            networks.pod(name)
        await node.running("racks")
        host = node.api.get("nodes", node.node.name)
        node.api.update(host | {"metadata": host["metadata"] | {"labels": host["metadata"]["labels"] | {"rack": ""}}})

        pod = objects.pod("admin", templates={"nic": "admin"})
        pod["spec"]["containers"][0]["securityContext"] = {"capabilities": {"add": ["NET_ADMIN"]}}
        node.apply(objects.template("admin", objects.devices([objects.request("net", "open")])), pod)
        await node.running("admin")
        node.api.create(policy("open"))
        said = await reports(node, ["no node has absent0", "overlap", "default/right", "NET_ADMIN"])
        shown = await check_output(node, said, "racks", "left", "admin")
        assert "new pods get racks1" in shown["explain", "pod/racks"]
        assert "check its driver" not in shown["explain", "pod/racks"]
        assert 'where rack is not ""' in shown["status", "--cluster"]


@pytest.mark.extended
async def test_faults_of_the_api_server_show_no_generated_name():
    async with running_node() as node:
        node.api.faults.off.add("DRAConsumableCapacity")
        networks = Networks(node)
        add_nics("gate0", "denied0")
        networks.add("gate")
        said = await reports(node, ["DRAConsumableCapacity"])

        for verb in ("create", "update", "patch", "apply"):
            node.api.faults.fail(403, verb=verb, path="resourceslices", count=10**6, message="denied by policy")
        networks.add("denied")
        networks.pod("denied")
        await check_output(node, said | await reports(node, ["denied by policy"]))


@pytest.mark.extended
@pytest.mark.nftables
async def test_faults_of_the_firewall_show_no_generated_name():
    if not SYSCTLS.exists():
        pytest.skip("br_netfilter is not loaded")
    async with running_node() as node:
        filter_bridges(on=True)
        ip("link add fw0 up type bridge")
        networks = Networks(node)
        networks.add("fw", type="bridge")
        networks.pod("fw")
        await node.running("fw")
        nft("add table ip filter; add chain ip filter FORWARD { type filter hook forward priority 0; policy drop; }")
        nft("add rule ip filter FORWARD iifname gw0 oifname gw0 accept")
        node.api.create(policy("fw", ingress=[{"from": [{"podSelector": {}}]}]))
        await check_output(node, await reports(node, ["BridgeFiltered", "PolicyPeersUnknown"]), "fw")
