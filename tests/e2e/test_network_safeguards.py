"""A link on a wire with other machines: its probe for taken addresses, and routers' advertised default routes."""

import contextlib
import json
import re
import socket
import struct
import sys

import pytest

from dragoman_kit.netns import entered, identify, opened
from dragoman_network.translate import translate
from dragoman_testkit import netns, objects
from dragoman_testkit._dhcp_server import Offer, serving
from dragoman_testkit.waiting import eventually
from tests.objects.addresses import address_pool
from tests.support.iproute import ip, wait_until_local
from tests.support.switches import arp_peak, neighbour

pytestmark = pytest.mark.kernel

ROUTER_MAC = "02:00:00:00:00:aa"
LAN = {"type": "macvlan", "parent": "data0", "ranges": ["192.0.2.0/24"]}


def first(count):
    """Return the Network whose pods get 192.0.2.1 and the following addresses."""
    return LAN | {"exclude": [f"192.0.2.{count + 1}-192.0.2.254"]}


class Lan:
    """A node whose link ``data0`` leads to one other machine."""

    def __init__(self, harness, machine):
        self.harness = harness
        self.machine = machine

    def on_machine(self, *commands):
        with self.machine.entered():
            return ip(*commands)

    def network(self, name, spec):
        self.harness.apply(*translate({"metadata": {"name": name}, "spec": spec}, objects.DRIVER).objects)

    def pod(self, name, network="lan", **parameters):
        self.harness.start_pod(name, parameters, objects.request("net", network))

    async def running(self, name, network="lan", **parameters):
        """Start a pod, and return its addresses without the prefix length."""
        self.pod(name, network, **parameters)
        await self.harness.running(name)
        return self.addresses(name)

    def addresses(self, pod):
        (link,) = self.harness.pod_links(pod).values()
        return sorted(address.partition("/")[0] for address in link.addresses)

    async def waits(self, pod, words):
        await self.harness.until(lambda: words in str(self.harness.events(pod, "DeviceNotAttached")), f"{pod} is told")
        assert self.harness.phase(pod) == "Pending"

    async def in_pod(self, pod, *command):
        return await self.harness.node.pods.container(pod, "app").exec(*command)

    def advertise(self):
        """Send a router advertisement with the prefix 2001:db8:1::/64 (RFC 4861, sections 4.2 and 4.6.2)."""
        head = struct.pack("!BBHBBHII", 134, 0, 0, 64, 0, 1800, 0, 0)
        prefix = struct.pack("!BBBBIII", 3, 4, 64, 0xC0, 3600, 3600, 0) + socket.inet_pton(
            socket.AF_INET6, "2001:db8:1::"
        )
        with self.machine.entered(), socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6) as port:
            port.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
            port.sendto(head + prefix, ("ff02::1", 0, 0, socket.if_nametoindex("eth0")))


@pytest.fixture
def machine():
    with netns.pod() as namespace:
        yield namespace


async def start_lan(make_harness, machine):
    lan = Lan(await make_harness(pluginConfigs={"addressPools": {"waitSeconds": 1}}), machine)
    ip(f"link add data0 up type veth peer name eth0 address {ROUTER_MAC} netns {machine.netns.path}")
    lan.on_machine("link set lo up", "link set eth0 up", "address add fe80::1/64 dev eth0 nodad")
    await lan.harness.start()
    return lan


def take(lan, *hosts):
    lan.on_machine(*(f"address add 192.0.2.{host}/24 dev eth0" for host in hosts))


async def test_a_pod_gets_the_one_free_address_and_every_view_has_it(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    harness = lan.harness
    take(lan, 1, 2, 3)
    lan.on_machine("neighbour add 192.0.2.4 lladdr 02:00:00:00:00:01 dev eth0 nud stale")
    lan.network("lan", first(3))
    lan.pod("app")
    await lan.waits("app", "gets no other")
    assert f"is already used by {ROUTER_MAC}" in harness.events("app", "AddressReplaced")[0]

    pool = harness.api.get("addresspools", "lan")
    pool["spec"]["ranges"][0]["exclude"] = ["192.0.2.5-192.0.2.254"]
    harness.api.update(pool)
    await harness.running("app")
    await harness.attached("app")

    assert lan.addresses("app") == ["192.0.2.4"]
    assert "NETWORK_LAN_IPV4=192.0.2.4" in (await lan.in_pod("app", "env")).split()
    metadata = json.loads(await lan.in_pod("app", sys.executable, "-m", "dragoman_metadata.cli", "show", "-o", "json"))
    for view in (harness.claim_of("app")["status"], metadata["requests"][0]):
        assert view["devices"][0]["networkData"]["ips"] == ["192.0.2.4/24"]
    assert "02:00:00:00:00:01" not in lan.on_machine("neighbour show 192.0.2.4")  # It was announced.

    lan.pod("next")
    await harness.until(
        lambda: "other machines have 192.0.2." in str(harness.events("next")), "the node avoids the others"
    )


@pytest.mark.variation
async def test_a_pod_goes_on_trying_addresses_without_exceeding_the_rate_of_arp_inspection(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    take(lan, *range(1, 6))
    lan.network("lan", first(5))
    with contextlib.ExitStack() as stack:
        with machine.entered():
            requests = stack.enter_context(neighbour("eth0"))
        lan.pod("app")
        await lan.waits("app", "3 or more others were taken too; the pod tries another every few seconds; exclude")
        await lan.waits("app", "gets no other")

    assert {request.address for request in requests if request.unicast_to} == {f"192.0.2.{n}" for n in range(1, 6)}
    assert len(lan.harness.events("app", "AddressReplaced")) == 3
    assert arp_peak(requests) < 15


@pytest.mark.variation
async def test_a_conflict_outlasts_a_restart_a_dead_cable_and_a_silent_probe(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    harness = lan.harness
    take(lan, 7)
    lan.network("lan", {"type": "macvlan", "parent": "data0", "parameters": {"addresses": ["192.0.2.7/24"]}})
    lan.pod("app")
    await lan.waits("app", f"192.0.2.7 is already used by {ROUTER_MAC}")

    await harness.agent.kill()
    lan.on_machine("link set eth0 down")
    await harness.agent.start()
    await lan.waits("app", "the pod waits until it can probe again")

    lan.on_machine("address flush dev eth0", "link set eth0 up")
    await lan.waits("app", "the pod starts once 3 probes in a row get no answer")
    with contextlib.ExitStack() as stack:
        with machine.entered():
            requests = stack.enter_context(neighbour("eth0"))
        await harness.running("app")
    assert len([request for request in requests if request.is_probe and request.address == "192.0.2.7"]) >= 6


@pytest.mark.variation
async def test_the_node_leaves_off_a_gateway_address_that_the_router_has(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    harness = lan.harness
    take(lan, 1)
    ip("link add br0 up type bridge", "link set data0 master br0")
    gateways = {"gatewayAddresses": ["192.0.2.1/24", "2001:db8::1/64"]}
    spec = {"type": "bridge", "parent": "br0", "ranges": ["192.0.2.10-192.0.2.20/24"], "parameters": gateways}
    lan.network("lan", spec)

    def on_bridge():
        return re.findall(r"inet6? (\S+)", ip("address show dev br0 scope global"))

    await lan.running("app")
    assert on_bridge() == ["2001:db8::1/64"]
    await harness.until(lambda: ROUTER_MAC in str(harness.events("app", "GatewayAddressTaken")), "it is reported")

    # A repair does not add it while the router is away.
    await harness.agent.kill()
    lan.on_machine("address flush dev eth0")
    ip("address flush dev br0 scope global")
    await harness.agent.start()
    await harness.until(on_bridge, "the free gateway address is restored")
    assert on_bridge() == ["2001:db8::1/64"]

    take(lan, 1)
    same = {"ranges": ["192.0.2.30-192.0.2.40/24"], "parameters": gateways | {"detectConflicts": False}}
    lan.network("same", spec | same)
    await lan.running("other", "same")
    assert on_bridge() == ["192.0.2.1/24", "2001:db8::1/64"]


@pytest.mark.variation
async def test_a_taken_ipv6_address_is_replaced_beside_a_requested_ipv4_address(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    taken = [f"2001:db8::{host}" for host in (1, 2, 3)]
    lan.on_machine(*(f"address add {address}/64 dev eth0 nodad" for address in taken))
    with lan.machine.entered():
        wait_until_local(*taken)
    ranges = {"ranges": ["192.0.2.0/24", "2001:db8::/64"], "exclude": ["2001:db8::5-2001:db8::ffff:ffff:ffff:ffff"]}
    lan.network("lan", LAN | ranges | {"parameters": {"requestedAddresses": ["192.0.2.9"]}})
    assert await lan.running("app") == ["192.0.2.9", "2001:db8::4"]


@pytest.mark.variation
async def test_stable_requested_and_static_addresses_wait_for_the_machine_that_has_them(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    harness = lan.harness
    lan.on_machine("address add 198.51.100.7/24 dev eth0", "address add 203.0.113.7/24 dev eth0")
    lan.network("lan", first(1) | {"stable": True})
    lan.network("asked", LAN | {"ranges": ["198.51.100.0/24"], "parameters": {"requestedAddresses": ["198.51.100.7"]}})
    lan.network("static", {"type": "macvlan", "parent": "data0", "parameters": {"addresses": ["203.0.113.7/24"]}})
    named = objects.claim("named", objects.devices([objects.request("net", "lan")]))
    harness.apply(named, objects.pod("earlier", claims={"nic": "named"}))
    await harness.running("earlier")
    harness.delete_pod("earlier")
    await harness.until(lambda: not harness.api.stored("pods"), "the earlier pod has ended")
    take(lan, 1)
    harness.apply(objects.pod("stable", claims={"nic": "named"}))
    lan.pod("asked", "asked")
    lan.pod("static", "static")
    wanted = {"stable": "192.0.2.1", "asked": "198.51.100.7", "static": "203.0.113.7"}
    for pod, address in wanted.items():
        await lan.waits(pod, f"{address} is already used by {ROUTER_MAC} on the network of link")
    assert "gets no other" not in str(harness.events("stable"))

    lan.on_machine("address flush dev eth0")
    await harness.running(*wanted)
    assert {pod: lan.addresses(pod)[0] for pod in wanted} == wanted


@pytest.mark.variation
async def test_a_new_stable_address_is_exchanged_also_after_a_kill(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    harness = lan.harness
    take(lan, 1)
    lan.network("lan", first(1) | {"stable": True})
    named = objects.claim("named", objects.devices([objects.request("net", "lan")]))
    harness.apply(named, objects.pod("app", claims={"nic": "named"}))
    await lan.waits("app", "gets no other")

    await harness.agent.kill()
    pool = harness.api.get("addresspools", "lan")
    pool["spec"]["ranges"][0]["exclude"] = ["192.0.2.3-192.0.2.254"]
    harness.api.update(pool)
    await harness.agent.start()
    await harness.running("app")
    assert lan.addresses("app") == harness.api.stored("addressreservations")[0]["spec"]["addresses"] == ["192.0.2.2"]


@pytest.mark.variation
@pytest.mark.parametrize("kind", ["bridge", "macvlan"])
async def test_waiting_pods_follow_a_corrected_and_a_removed_fixed_item(make_harness, machine, kind):
    lan = await start_lan(make_harness, machine)
    harness = lan.harness
    take(lan, 30, 40)
    ip("link add br0 up type bridge", "link set data0 master br0")
    macs = {"moved": "02:00:00:00:00:30", "freed": "02:00:00:00:00:40"}
    fixed = [
        {"namespace": "default", "podLabels": {"app": pod}, "addresses": [f"192.0.2.{mac[-2:]}"], "mac": mac}
        for pod, mac in macs.items()
    ]
    lan.network("lan", first(1) | {"type": kind, "parent": "br0", "fixed": fixed})
    for pod in macs:
        body = objects.pod(pod, claims={"nic": pod})
        body["metadata"]["labels"] = {"app": pod}
        harness.apply(objects.claim(pod, objects.devices([objects.request("net", "lan")])), body)
    for pod in macs:
        await lan.waits(pod, f"is already used by {ROUTER_MAC}")

    pool = harness.api.get("addresspools", "lan")
    pool["spec"]["fixed"] = [fixed[0] | {"addresses": ["192.0.2.31"], "mac": "02:00:00:00:00:31"}]
    harness.api.update(pool)
    await harness.running(*macs)

    assert (lan.addresses("moved"), lan.addresses("freed")) == (["192.0.2.31"], ["192.0.2.1"])
    assert "NETWORK_LAN_IPV4=192.0.2.31" in (await lan.in_pod("moved", "env")).split()
    assert "02:00:00:00:00:31" in await lan.in_pod("moved", "ip", "link", "show", "lan")
    assert macs["freed"] not in await lan.in_pod("freed", "ip", "link", "show", "lan")


@pytest.mark.variation
async def test_the_probe_can_be_turned_off_in_the_parameters_or_in_the_pool(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    take(lan, 1)
    lan.on_machine("address add 198.51.100.1/24 dev eth0", "address add 203.0.113.1/24 dev eth0")
    lan.network("lan", first(1) | {"parameters": {"detectConflicts": False}})
    of_pool = {"ranges": ["198.51.100.0/24"], "exclude": ["198.51.100.2-198.51.100.254"]}
    lan.network("other", LAN | of_pool | {"addressPool": {"detectConflicts": "no"}})
    add_own_class(lan)
    lan.harness.apply(address_pool("own", {"cidr": "203.0.113.0/24", "end": "203.0.113.1"}))

    assert await lan.running("a") == ["192.0.2.1"]
    assert await lan.running("b", "other") == ["198.51.100.1"]
    assert await lan.running("c", "own", addressFrom={"pool": "own"}, detectConflicts=False) == ["203.0.113.1"]


def add_own_class(lan):
    section = {"macvlan": {"ifaces": [{"name": "own", "parentIfName": "data0", "count": 4}]}}
    lan.harness.reload(deviceManagerConfigs=lan.harness.settings()["deviceManagerConfigs"] | section)
    selector = f'device.attributes["{objects.DRIVER}"].?entry.orValue("") == "own"'
    lan.harness.apply(objects.device_class("own", selector))


@pytest.mark.variation
async def test_a_hand_written_class_probes_for_its_pools_address_and_for_others_on_request(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    lan.on_machine("address add 192.0.2.1/24 dev eth0", "address add 198.51.100.1/24 dev eth0")
    add_own_class(lan)
    pool = address_pool("own", {"cidr": "192.0.2.0/24", "end": "192.0.2.1", "gateway": "192.0.2.254"})
    pool["spec"]["routes"] = [{"destination": "224.0.0.0/4"}]
    lan.harness.apply(pool)
    static = {"podIfName": "net1", "addresses": ["198.51.100.1/24"]}

    lan.pod("asks", "own", **static, detectConflicts=True)
    await lan.waits("asks", f"198.51.100.1 is already used by {ROUTER_MAC}")
    lan.pod("app", "own", **static, addressFrom={"pool": "own"})
    await lan.waits("app", f"192.0.2.1 is already used by {ROUTER_MAC}")
    pool = lan.harness.api.get("addresspools", "own")
    pool["spec"]["ranges"][0]["end"] = "192.0.2.2"
    lan.harness.api.update(pool)

    await lan.harness.running("app")
    assert lan.addresses("app") == ["192.0.2.2", "198.51.100.1"]
    assert "dev net1 proto static scope link" in await lan.in_pod("app", "ip", "route", "show", "224.0.0.0/4")


@pytest.mark.variation
async def test_a_hand_written_class_does_not_probe_for_its_gateway_address(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    take(lan, 1)
    ip("link add br0 up type bridge", "link set data0 master br0")
    lan.harness.reload(deviceManagerConfigs={"bridge": {"bridges": [{"name": "br0"}]}})
    parameters = {"addressFrom": {"pool": "own"}, "gatewayAddresses": ["192.0.2.1/24"]}
    own_class = objects.device_class("own", objects.manager_is("bridge"), parameters)
    lan.harness.apply(own_class, address_pool("own", {"cidr": "192.0.2.0/24", "start": "192.0.2.10"}))
    await lan.running("app", "own")
    assert "192.0.2.1/24" in ip("address show dev br0")


@pytest.mark.variation
async def test_behind_proxy_arp_the_node_leaves_off_only_what_may_be_the_routers(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    lan.on_machine("route add local 10.0.0.0/8 dev lo")
    ip("link add br0 up type bridge", "link set data0 master br0")
    # .1 is the subnet's first address, but the Network names another router. In 10.2.0.0/24, it names none.
    for name, subnet, routers in (("named", "10.1.0", ["10.1.0.77"]), ("unnamed", "10.2.0", [])):
        gateways = {"gatewayAddresses": [f"{subnet}.1/24", f"{subnet}.77/24"]}
        spec = {"type": "bridge", "parent": "br0", "ranges": [f"{subnet}.10-{subnet}.20/24"], "gateways": routers}
        over_the_node = [{"destination": "198.51.100.0/24", "gateway": f"{subnet}.1"}]
        lan.network(name, spec | {"parameters": gateways, "routes": over_the_node})
        await lan.running(name, name)
    assert re.findall(r"inet (\S+)", ip("address show dev br0")) == ["10.1.0.1/24", "10.2.0.77/24"]


@pytest.mark.variation
async def test_a_router_that_answers_for_every_address_is_no_conflict_but_a_machine_beside_it_is(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    lan.on_machine("route add local 192.0.2.0/24 dev lo")
    lan.network("lan", first(2))
    with netns.pod() as other:
        lan.on_machine(f"link add link eth0 name nas netns {other.netns.path} type macvlan mode bridge")
        with other.entered():
            ip("link set nas up", "address add 192.0.2.1/24 dev nas")
        assert await lan.running("app") == ["192.0.2.2"]
        lan.pod("next")
        await lan.harness.until(
            lambda: "other machines have 192.0.2.1" in str(lan.harness.events("next")), "it is told"
        )
        assert ROUTER_MAC not in str(lan.harness.events("next"))


@pytest.mark.variation
async def test_a_returning_link_and_an_answer_with_the_own_mac_keep_their_addresses(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    harness = lan.harness
    lan.network("lan", first(1))
    assert await lan.running("app") == ["192.0.2.1"]
    take(lan, 1)
    with opened(identify(str(harness.node.pods.netns("app")))) as handle, entered(handle):
        ip("link delete lan")
    await harness.until(lambda: any(link.addresses for link in harness.pod_links("app").values()), "the link is back")
    assert lan.addresses("app") == ["192.0.2.1"]

    # A switch that suppresses ARP answers for a replica with the MAC that this had on its last node.
    lan.on_machine("address add 198.51.100.1/24 dev eth0")
    moved = {"addresses": ["198.51.100.1/24"], "mac": ROUTER_MAC}
    lan.network("moved", {"type": "macvlan", "parent": "data0", "parameters": moved})
    assert await lan.running("replica", "moved") == ["198.51.100.1"]


@pytest.mark.variation
async def test_a_bridge_with_spanning_tree_probes_for_its_blocked_port(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    take(lan, 1)
    # The uplink joins first, so that it forwards already.
    ip("link add br0 up type bridge", "link set data0 master br0")
    ip("link set br0 type bridge stp_state 1")
    lan.network("lan", first(1) | {"type": "bridge", "parent": "br0"})
    lan.pod("app")
    await lan.waits("app", f"192.0.2.1 is already used by {ROUTER_MAC}")


@pytest.mark.variation
async def test_an_address_that_is_autoconfigured_during_the_attach_is_not_published(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    harness = lan.harness
    take(lan, 1)
    lan.network("lan", {"type": "macvlan", "parent": "data0", "dhcp": True})
    lan.pod("app")
    await harness.until(lambda: harness.events("app", "DeviceNotAttached"), "the link waits for its lease")
    lan.advertise()
    with contextlib.ExitStack() as stack:
        with lan.machine.entered():
            stack.enter_context(serving("eth0", Offer(address="192.0.2.50/24")))
        await harness.running("app")
        await harness.attached("app")
        assert "2001:db8:1:" in await lan.in_pod("app", "ip", "-6", "address", "show", "lan")
        assert harness.claim_of("app")["status"]["devices"][0]["networkData"]["ips"] == ["192.0.2.50/24"]
        assert "NETWORK_LAN_IPV6" not in await lan.in_pod("app", "env")


@pytest.mark.variation
async def test_a_taken_lease_is_declined(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    take(lan, 1, 50)
    lan.network("lan", {"type": "macvlan", "parent": "data0", "dhcp": True})
    with contextlib.ExitStack() as stack:
        with lan.machine.entered():
            stack.enter_context(serving("eth0", Offer(address="192.0.2.50/24")))
        lan.pod("app")
        await lan.waits("app", f"192.0.2.50 is already used by {ROUTER_MAC}")


@pytest.mark.variation
async def test_no_pod_gets_an_address_of_its_own_node_which_never_hears_the_probe(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    take(lan, 1)
    ip("address add 192.0.2.50/24 dev data0", "address add 2001:db8::50/64 dev data0 nodad")
    ip("link add br0 up type bridge stp_state 1", "address add 198.51.100.50/24 dev br0")
    lan.network("leased", {"type": "macvlan", "parent": "data0", "dhcp": True})
    lan.network("static", {"type": "macvlan", "parent": "data0", "parameters": {"addresses": ["2001:DB8::0050/64"]}})
    lan.network("bridged", {"type": "bridge", "parent": "br0", "parameters": {"addresses": ["198.51.100.50/24"]}})
    taken = {
        "leased": ("192.0.2.50", "data0"),
        "static": ("2001:db8::50", "data0"),
        "bridged": ("198.51.100.50", "br0"),
    }

    with contextlib.ExitStack() as stack:
        with lan.machine.entered():
            stack.enter_context(serving("eth0", Offer(address="192.0.2.50/24")))
        for name, (address, link) in taken.items():
            lan.pod(name, name)
            await lan.waits(name, f"{address} is already used by this node, on its link {link}")

    ip("address delete 2001:db8::50/64 dev data0")
    await lan.harness.running("static")


@pytest.mark.variation
async def test_only_a_network_for_ipv6_or_for_outside_traffic_takes_an_advertised_default_route(make_harness, machine):
    lan = await start_lan(make_harness, machine)
    specs = {
        "plain": {},
        "small": {"mtu": 1000},
        "dual": {"ranges": ["10.2.0.0/24", "2001:db8:2::/64"]},
        "routed": {"gateways": ["10.3.0.1"], "routes": [{"destination": "default"}]},
        "sysctl": {"parameters": {"interfaceSysctlIPv6": {"accept_ra": 1}}},
    }
    for index, (name, spec) in enumerate(specs.items()):
        lan.network(name, LAN | {"ranges": [f"10.{index}.0.0/24"]} | spec)
        lan.pod(name, name)
    await lan.harness.running(*specs)

    async def advertised_routes(pod):
        async def has_address():
            lan.advertise()
            return "2001:db8:1:" in await lan.in_pod(pod, "ip", "-6", "address", "show", pod)

        await eventually(has_address, f"{pod} has configured an address")
        return await lan.in_pod(pod, "ip", "-6", "route", "show", "dev", pod)

    routes = {pod: await advertised_routes(pod) for pod in specs if pod != "small"}
    assert [pod for pod in routes if "default via fe80::1" not in routes[pod]] == ["plain"]
    assert "2001:db8:1::/64" in routes["plain"]

    # Below an MTU of 1280, the kernel forgets the link's IPv6 sysctls.
    ip("link set data0 mtu 1200", "link set data0 mtu 1500")

    async def is_restored():
        sysctl = "/proc/sys/net/ipv6/conf/plain/accept_ra_defrtr"
        return (await lan.in_pod("plain", "sh", "-c", f"cat {sysctl} || true")).strip() == "0"

    await eventually(is_restored, "the sysctl is restored")
