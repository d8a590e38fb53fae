"""The source check with the whole agent, and with network policy turned off: who demands it, and who has to wait."""

import array
import contextlib
import fcntl
import json
import re
import socket
import struct

import pytest
import pytest_asyncio

from dragoman_kit import schema
from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.settings import MultusSettings
from dragoman_testkit import netns as namespaces
from dragoman_testkit import objects
from dragoman_testkit._dhcp_server import Offer, serving
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK
from tests.e2e.setups.source_check import CLASSES, OWN4, OWN6, ROUTER, STATIC, Wire, create, link_of, misjudged
from tests.e2e.workplace import workplace
from tests.policy import frames, packets
from tests.policy.frames import arrivals, xdp_socket
from tests.support.iproute import ip

pytestmark = pytest.mark.nftables

NET_ADMIN = {"capabilities": {"add": ["NET_ADMIN"], "drop": ["NET_RAW"]}}


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def node():
    async with workplace() as make:
        managers = {
            "macvlan": {"ifaces": [{"parentIfName": UPLINK, "count": 16, "shared": True}]},
            "bridge": {"bridges": [{"name": "ports", "ifName": "br0"}]},
        }
        harness = await make(deviceManagerConfigs=managers, pluginConfigs={"policy": {"enabled": False}})
        with namespaces.pod() as machine:
            harness.wire = Wire(machine)
            for name, (manager, allowed) in CLASSES.items():
                demand = {"linkPlugins": {"sourceCheck": allowed}}
                harness.apply(objects.device_class(name, objects.manager_is(manager), demand))
            await harness.start()
            yield harness


@pytest_asyncio.fixture(loop_scope="session", autouse=True)
async def _clean(node):
    yield
    await node.node.drain()
    assert packets.run("/proc/thread-self/ns/net", "nft", "list", "tables") == ""


def connects(node, name, source, destination):
    """Return whether the pod opens a TCP connection to the other machine, which takes ARP or neighbour discovery."""
    with packets.inside(node.wire.path):
        server = socket.create_server(("::", 0), family=socket.AF_INET6, dualstack_ipv6=True)
    with server, packets.inside(node.node.pods.netns(name)), contextlib.suppress(OSError):
        with socket.socket(packets.family_of(source)) as client:
            client.settimeout(2)
            client.bind(socket.getaddrinfo(source, 0)[0][4])
            client.connect(socket.getaddrinfo(destination, server.getsockname()[1])[0][4])
        return True
    return False


async def dropped(node, name):
    """Return the pod's counters that are not 0, by reason."""
    pattern = rf'dragoman_source_check_dropped_packets_total{{[^}}]*pod="{name}",reason="(\w+)"}} (\d+)'
    counters = re.findall(pattern, await node.agent.ask("metrics"))
    assert counters
    return {reason: int(packets) for reason, packets in counters if int(packets)}


async def waits(node, name, reason):
    await node.until(lambda: reason in str(node.events(name)), "the pod says why it waits")
    assert node.phase(name) == "Pending"


async def test_a_class_demands_the_check_and_it_outlasts_the_agent_damage_and_a_lost_link(node):
    create(node, "app", parameters=STATIC | {"podIfName": "net1", "detectConflicts": True})
    await node.running("app")
    assert connects(node, "app", OWN4, ROUTER)
    assert await dropped(node, "app") == {}
    assert not misjudged(node, "app")
    assert (await dropped(node, "app"))["vlan"] == 4

    await node.agent.kill()
    assert not misjudged(node, "app")
    packets.run(node.node.pods.netns("app"), "nft", "flush", "ruleset")
    await node.agent.start()
    await eventually(lambda: not misjudged(node, "app"), "the rules are repaired")
    await node.until(lambda: "source check in the pod was removed" in str(node.events("app")), "that is reported")

    packets.run(node.node.pods.netns("app"), "ip", "link", "delete", "net1")
    await eventually(lambda: connects(node, "app", OWN4, ROUTER), "the link is restored")
    assert not misjudged(node, "app")


@pytest.mark.variation
async def test_forged_arp_never_leaves_a_dhcp_link_and_counts_once_that_has_its_lease(node):
    def forges():
        mac = link_of(node, "waiting")["address"]
        sent = {"forged": frames.Frame("", frames.mac(mac) + frames.arp(mac, "192.0.2.99"))}
        return bool(arrivals(sent, (node.node.pods.netns("waiting"), "net1"), (node.wire.path, "lan")))

    create(node, "waiting", parameters={"podIfName": "net1", "dhcp": True})
    await waits(node, "waiting", "DHCP")
    # The agent's event can come before the runtime has finished the sandbox; a refused container cannot.
    await node.until(lambda: node.waits("waiting"), "the container is refused")
    assert not forges()
    with contextlib.ExitStack() as stack:
        with packets.inside(node.wire.path):
            stack.enter_context(serving("lan", Offer(address="192.0.2.50/24")))
        await node.running("waiting")
        assert not forges()
        assert await dropped(node, "waiting") == {"neighbour": 1}
        await node.node.drain()


@pytest.mark.variation
async def test_leased_link_local_autoconfigured_and_temporary_addresses_are_the_pods_own(node):
    def ipv6():
        found = link_of(node, "leased")["addr_info"]
        return [each["local"] for each in found if each["family"] == "inet6" and not each.get("tentative")]

    def forges(address):
        sent = {"forged": frames.Frame("", frames.mac(link_of(node, "leased")["address"]) + frames.ipv4(address))}
        return bool(arrivals(sent, (node.node.pods.netns("leased"), "net1"), (node.wire.path, "lan")))

    def announced(address):
        while (frame := listener.recv(2048))[12:14] != b"\x08\x06" or frame[28:32] + frame[38:42] != address * 2:
            pass

    with contextlib.ExitStack() as stack:
        listener = stack.enter_context(frames.capture(node.wire.path, "lan"))
        with packets.inside(node.wire.path):
            server = stack.enter_context(serving("lan", Offer(address="192.0.2.50/24")))
        sysctls = {"disable_ipv6": 0, "use_tempaddr": 2}
        create(node, "leased", parameters={"podIfName": "net1", "dhcp": True, "interfaceSysctlIPv6": sysctls})
        await node.running("leased")
        announced(frames.ip("192.0.2.50"))
        assert connects(node, "leased", "192.0.2.50", ROUTER)
        assert await dropped(node, "leased") == {}

        node.wire.advertise("2001:db8:7::")
        server.change(address="192.0.2.60/24")
        await eventually(lambda: len(ipv6()) == 3, "the pod has a link-local, a derived and a temporary address")
        for each in ipv6():
            ends = (f"{each}%net1", "fe80::1%net1") if each.startswith("fe80") else (each, "2001:db8:7::1")
            await eventually(lambda ends=ends: connects(node, "leased", *ends), f"{each} is usable")
        await eventually(lambda: connects(node, "leased", "192.0.2.60", ROUTER), "the new lease is usable")
        assert await dropped(node, "leased") == {}
        assert (forges("192.0.2.60"), forges("192.0.2.50")) == (True, False)
        assert not node.events("leased", "DeviceDrifted")
        await node.node.drain()


@pytest.mark.variation
async def test_a_pod_waits_if_it_could_get_past_the_check(node):
    setup = [{"name": "setup", "image": "any", "securityContext": {"privileged": True}}]
    dropped = {"capabilities": {"drop": ["ALL"]}}
    raw_admin = {"capabilities": {"add": ["NET_ADMIN"]}}
    offload = STATIC | {"ethtool": {"features": {"tx": True}}}
    segmentation = STATIC | {"ethtool": {"features": {"tso": True}}}
    cases = {
        "dropping": ({"parameters": {"linkPlugins": None}}, "is demanded by the device class"),
        "widening": ({"parameters": {"linkPlugins": {"sourceCheck": {"router": True}}}}, "router: is locked"),
        "admin": ({"security": NET_ADMIN, "hostUsers": False}, "its container app has NET_ADMIN"),
        "port-admin": ({"device_class": "port", "security": NET_ADMIN}, "its container app has NET_ADMIN"),
        "system": ({"security": {"capabilities": {"add": ["CAP_SYS_ADMIN"]}}}, "its container app has SYS_ADMIN"),
        "init": ({"initContainers": setup}, "its container setup is privileged"),
        "machine": ({"runtimeClassName": "kata-qemu"}, "runs under Kata"),
        "raw": ({"device_class": "strict", "security": {}}, "its container app may have NET_RAW"),
        "raw-by-default": ({"security": {}}, "its container app may have NET_RAW"),
        "port-offload": ({"device_class": "port", "security": {}, "parameters": offload}, "may have NET_RAW"),
        "port-tso": ({"device_class": "port", "security": {}, "parameters": segmentation}, "may have NET_RAW"),
        "port-raw-admin": ({"device_class": "port", "security": raw_admin, "hostUsers": False}, "may have NET_RAW"),
    }
    for name, (options, _) in cases.items():
        create(node, name, **options)
    create(node, "tame", "strict", security=dropped)
    create(node, "trusted", "lenient", {"podIfName": "net1"}, security={})
    await node.running("tame", "trusted")
    for name, (_, reason) in cases.items():
        await waits(node, name, reason)


@pytest.mark.variation
async def test_a_pod_with_net_raw_starts_on_a_bridge_port_whose_checksum_offload_is_then_off(node):
    def has_offload(name):
        """Ask the kernel as ``ethtool -k`` does, with SIOCETHTOOL and ETHTOOL_GTXCSUM."""
        value = array.array("I", [0x16, 0])
        with packets.inside(node.node.pods.netns(name)), socket.socket() as handle:
            fcntl.ioctl(handle, 0x8946, struct.pack("16sP16x", b"net1", value.buffer_info()[0]))
        return bool(value[1])

    create(node, "raw-port", "port", security={})
    create(node, "tame-port", "port", {"podIfName": "net1"})
    create(node, "gro-port", "port", {"podIfName": "net1", "ethtool": {"features": {"rx-gro": True}}}, security={})
    await node.running("raw-port", "tame-port", "gro-port")

    assert [has_offload(f"{kind}-port") for kind in ("raw", "tame", "gro")] == [False, True, False]
    await node.until(lambda: node.events("raw-port", "ChecksumOffloadOff"), "the pod is told")
    (event,) = node.events("raw-port", "ChecksumOffloadOff")
    assert "NET_RAW under securityContext.capabilities.drop" in event
    assert not node.events("tame-port", "ChecksumOffloadOff")
    assert not misjudged(node, "raw-port", "addresses", "macs", wire="port")


@pytest.mark.variation
async def test_a_checked_link_gets_its_ipv6_back_after_its_parent_had_less_than_1280(node):
    def reported():
        (device,) = node.claim_of("dipped")["status"]["devices"]
        return device["networkData"]["ips"]

    async def has_ipv6():
        await eventually(lambda: connects(node, "dipped", OWN6, "2001:db8:7::1"), "IPv6 works")
        await node.until(lambda: reported() == STATIC["addresses"], "the claim has both addresses")

    create(node, "dipped", parameters=STATIC | {"routes": [{"destination": "2001:db8:7::/64"}]})
    packets.run(node.wire.path, "ip", "route", "replace", "2001:db8::/64", "dev", "lan")
    await node.running("dipped")
    await node.attached("dipped")

    ip(f"link set {UPLINK} mtu 900")
    await node.until(lambda: reported() == [f"{OWN4}/24"], "the claim has no IPv6 address")
    assert "has no IPv6" in (await node.run("status")).out
    ip(f"link set {UPLINK} mtu 1500")
    await has_ipv6()

    await node.agent.kill()
    ip(f"link set {UPLINK} mtu 900", f"link set {UPLINK} mtu 1500")
    await node.agent.start()
    await has_ipv6()


@pytest.mark.variation
async def test_a_running_pod_with_net_raw_keeps_its_link_also_through_a_loss(node):
    """As one that an agent of 0.1.7 has started."""
    create(node, "earlier")
    await node.running("earlier")
    await node.agent.kill()
    pod = node.api.get("pods", "earlier", "default")
    pod["spec"]["containers"][0]["securityContext"] = {}
    node.api.update(pod)
    await node.agent.start()

    packets.run(node.node.pods.netns("earlier"), "ip", "link", "delete", "net1")

    await eventually(lambda: "net1" in node.pod_links("earlier"), "the link returns")
    assert "NET_RAW" not in str(node.events("earlier"))


@pytest.mark.variation
@pytest.mark.extended
async def test_a_pod_that_manages_its_own_addresses_is_checked_at_its_bridge_port(node):
    create(node, "vrrp", "port", security=NET_ADMIN, hostUsers=False)
    await node.running("vrrp")
    commands = f"nft flush ruleset; ip address add {frames.ROUTED4} dev net1; ip address add fe80::77 dev net1 nodad"
    packets.run(node.node.pods.netns("vrrp"), "sh", "-ec", commands)
    await node.agent.kill()
    await node.agent.start()
    await node.attached("vrrp")
    for options in ({}, {"send": xdp_socket}):
        assert not misjudged(node, "vrrp", "addresses", "macs", wire="port", **options)


@pytest.mark.variation
async def test_an_ephemeral_container_with_net_admin_is_reported_and_gains_no_address(node):
    create(node, "debugged")
    await node.running("debugged")
    pod = node.api.get("pods", "debugged", "default")
    pod["spec"]["ephemeralContainers"] = [{"name": "debugger", "image": "any", "securityContext": NET_ADMIN}]
    node.api.update(pod)
    await node.until(lambda: "its container debugger has NET_ADMIN" in str(node.events("debugged")), "it is reported")
    await eventually(lambda: not node.guards_of("debugged"), "no container can start")

    commands = f"ip address add {frames.OTHER4} dev net1; nft flush ruleset"
    packets.run(node.node.pods.netns("debugged"), "sh", "-ec", commands)
    await eventually(lambda: not misjudged(node, "debugged"), "the rules are back, without the new address")


@pytest.mark.variation
async def test_a_rule_for_multus_tenants_demands_the_check(node):
    ipam = {"type": "static", "addresses": [{"address": each} for each in STATIC["addresses"]]}
    config = json.dumps({"type": "macvlan", "master": UPLINK, "ipam": ipam})
    rule = {"parents": [UPLINK], "sourceCheck": {"routed": frames.ALLOWANCES["routed"]}}
    settings = schema.decode(MultusSettings, {"namespaces": ["default"], "rules": {"default": rule}})
    body = {"metadata": {"namespace": "default", "name": "lan"}, "spec": {"config": config}}
    *_, device_class = generated = evaluate(body, settings, objects.DRIVER).objects
    node.apply(*generated)
    create(node, "tenant", device_class["metadata"]["name"], {"podIfName": "net1"})
    create(node, "mimic", device_class["metadata"]["name"], {"mac": frames.OTHER_MAC})
    await node.running("tenant")
    assert not misjudged(node, "tenant", "routed")
    await waits(node, "mimic", "mac: is locked")

    # The classes of the other tests would select the definition's device, which refuses them.
    await node.node.drain()
    fragment = next(each for each in generated if each["kind"] == "ConfigFragment")
    node.api.delete("configfragments", fragment["metadata"]["name"])
    await node.until(lambda: "macvlan-uplink0" not in str(node.api.list("resourceslices")), "its device is withdrawn")


@pytest.mark.variation
async def test_the_commands_tell_a_checked_pod_from_one_that_is_older_than_the_check(node):
    node.apply(objects.device_class("later", objects.manager_is("macvlan")))
    create(node, "early", "later")
    await node.running("early")
    node.api.delete("deviceclasses", "later")
    node.apply(objects.device_class("later", objects.manager_is("macvlan"), {"linkPlugins": {"sourceCheck": {}}}))
    create(node, "late", "later", {"podIfName": "net1", "addresses": ["192.0.2.6/24"]})
    await node.running("late")
    await node.until(lambda: "'type': 'sourceCheck'" in str(node.api.list("resourceclaims")), "the link is reported")

    status = await node.run("status", "--cluster")
    assert (status.code, "PodsWithoutSourceCheck: pod default/early: " in status.out) == (3, True), status
    assert "source check: it sends only" in (await node.run("explain", "pod/late")).out
    assert "source check: it sends only" not in (await node.run("explain", "pod/early")).out
