"""Where the packets of a Network's pod go, and from which address: multicast, other groups, and advertised subnets."""

import socket
import struct
from ipaddress import IPv6Address, IPv6Interface

import pytest

from dragoman_network.translate import translate
from dragoman_testkit import netns, objects
from dragoman_testkit.waiting import eventually
from tests.e2e.setups.primary_cni import show
from tests.objects.addresses import address_pool
from tests.policy.packets import family_of, inside
from tests.support.iproute import ip

pytestmark = [pytest.mark.kernel, pytest.mark.variation]

MACVLAN = {"type": "macvlan", "parent": "data0"}


@pytest.fixture
def machine():
    with netns.pod() as namespace:
        yield namespace


async def start(make_harness, machine, networks):
    """Start a node of rack ``a`` whose link ``data0`` leads to the machine, with these Networks."""
    harness = await make_harness()
    ip(f"link add data0 up type veth peer name eth0 netns {machine.netns.path}")
    with machine.entered():
        ip("link set lo up", "link set eth0 up", "address add fe80::1/64 dev eth0 nodad")
    (node,) = harness.api.list("nodes")
    harness.api.update(node | {"metadata": node["metadata"] | {"labels": {"rack": "a"}}})
    for name, spec in networks.items():
        harness.apply(*translate({"metadata": {"name": name}, "spec": MACVLAN | spec}, objects.DRIVER).objects)
    await harness.start()
    return harness


async def run_pods(harness, **classes):
    """Start each pod with a link of each of its classes."""
    for name, of_pod in classes.items():
        requests = [objects.request(each, each) for each in of_pod]
        harness.apply(objects.template(name, objects.devices(requests)), objects.pod(name, templates={"nic": name}))
    await harness.running(*classes)


def in_pod(harness, pod, command):
    with inside(harness.node.pods.netns(pod)):
        return show(command)


def hop(harness, pod, destination):
    (route,) = in_pod(harness, pod, f"route get {destination}")
    return route["dev"], route.get("gateway")


def advertise(machine, *prefixes, lifetime=1800):
    """Send a router advertisement with these /64 prefixes (RFC 4861, sections 4.2 and 4.6.2)."""
    message = struct.pack("!BBHBBHII", 134, 0, 0, 64, 0, lifetime, 0, 0)
    for prefix in prefixes:
        message += struct.pack("!BBBBIII", 3, 4, 64, 0xC0, 3600, 3600, 0) + IPv6Address(prefix).packed
    with machine.entered(), socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6) as port:
        port.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
        port.sendto(message, ("ff02::1", 0, 0, socket.if_nametoindex("eth0")))


def hears(machine, harness, pod, destination):
    """Return whether the machine gets what the pod sends to a group without naming a link."""
    with machine.entered():
        listener = socket.socket(family_of(destination), socket.SOCK_DGRAM)
        index = socket.if_nametoindex("eth0")
    with listener, inside(harness.node.pods.netns(pod)), socket.socket(listener.family, socket.SOCK_DGRAM) as sender:
        listener.bind(("", 1900))
        listener.settimeout(5)
        group = socket.inet_pton(listener.family, destination)
        if listener.family == socket.AF_INET6:
            listener.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_JOIN_GROUP, group + struct.pack("I", index))
        elif destination != "255.255.255.255":
            listener.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, group + struct.pack("4xI", index))
        sender.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
        sender.sendto(b"anybody?", (destination, 1900))
        return listener.recv(64) == b"anybody?"


def subnets(number):
    """Return the keys of a Network or a group with one subnet of each family, whose gateways are silent."""
    ranges = [f"10.{number}.0.0/24", f"2001:db8:{number}::/64"]
    return {"ranges": ranges, "gateways": [f"10.{number}.0.1", f"2001:db8:{number}::1"]}


async def test_multicast_stays_on_the_link_unless_its_route_names_a_gateway(make_harness, machine):
    local = [{"destination": each} for each in ("224.0.0.0/4", "255.255.255.255", "ff00::/8")]
    groups = {"groupBy": "rack", "groups": [{"values": ["a"]} | subnets(2), {"values": ["b"]} | subnets(3)]}
    networks = {
        "flat": subnets(1) | {"routes": [*local, {"destination": "232.0.0.0/8", "gateway": "10.1.0.1"}]},
        "racks": groups | {"routes": [*local, {"destination": "232.0.0.0/8", "gateway": "10.2.0.1"}]},
    }
    harness = await start(make_harness, machine, networks)
    with machine.entered():
        ip("address add 10.0.0.1/8 dev eth0")
    await run_pods(harness, flat=["flat"], racks=["racks"], both=["flat", "racks"])
    await harness.attached(*networks)

    for pod, gateway in (("flat", "10.1.0.1"), ("racks", "10.2.0.1")):
        for destination in ("239.255.255.250", "255.255.255.255", "ff05::c"):
            assert hears(machine, harness, pod, destination), (pod, destination)
        routes = in_pod(harness, pod, f"route show dev {pod}")
        gateways = {route["dst"]: route.get("gateway") for route in routes}
        assert (gateways["224.0.0.0/4"], gateways["255.255.255.255"], gateways["232.0.0.0/8"]) == (None, None, gateway)

    # The route of the second link is the fallback for the first.
    first, _ = hop(harness, "both", "ff05::c")
    with inside(harness.node.pods.netns("both")):
        ip(f"link set {first} down")
    assert {first, hop(harness, "both", "ff05::c")[0]} == set(networks)


def racks(number, **more):
    groups = [
        {"values": ["a"], "ranges": [f"10.{number}.1.0/24", f"2001:db8:{number}:1::/64"]},
        {"values": ["b"], "ranges": [f"10.{number}.2.0/24", f"2001:db8:{number}:2::/64"]},
    ]
    return {"groupBy": "rack", "groups": groups} | more


async def test_groups_without_gateways_are_routed_on_the_link_unless_a_route_of_it_leads_there(make_harness, machine):
    networks = {
        "plain": racks(1),
        "wider": racks(2, routes=[{"destination": "10.2.0.0/16", "gateway": "10.2.1.1"}]),
        "apart": racks(3, parameters={"sourceRouting": True, "confineRoutes": True}),
    }
    harness = await start(make_harness, machine, networks)
    await run_pods(harness, **{name: [name] for name in networks})

    with machine.entered():
        ip("address add 10.1.2.7/16 dev eth0", "address add 2001:db8:1:2::7/48 dev eth0 nodad")
    for address in ("10.1.2.7", "2001:db8:1:2::7"):
        with inside(harness.node.pods.netns("plain")), pytest.raises(ConnectionRefusedError):
            socket.create_connection((address, 9), timeout=5)
    assert hop(harness, "plain", "10.1.3.7")[0] == "eth0"
    assert hop(harness, "wider", "10.2.2.7") == ("wider", "10.2.1.1")
    assert hop(harness, "apart", "10.3.2.7") == ("apart", None)

    # An advertised default route is a route of the link too.
    for lifetime, router in ((1800, "fe80::1"), (0, None)):
        advertise(machine, lifetime=lifetime)
        await harness.until(
            lambda router=router: hop(harness, "plain", "2001:db8:1:2::7") == ("plain", router), "the route follows"
        )


async def test_the_routes_to_other_groups_give_way_to_every_other_link(make_harness, machine):
    def with_remote(number):
        others = ["10.9.0.0/24", "10.8.0.0/24"]
        groups = [{"values": ["a"], "ranges": [f"10.{number}.0.0/24"]}, {"values": ["b"], "ranges": others}]
        return {"groupBy": "rack", "groups": groups, "addressPool": {"network": f"wire-{number}"}}

    harness = await start(make_harness, machine, {"one": with_remote(1), "two": with_remote(2)})

    def route_over_eth0(path, _):
        with inside(path):
            ip("route add 10.8.0.0/24 dev eth0")

    harness.node.runtime.chained_plugin = route_over_eth0
    routed = {"podIfName": "later", "addresses": ["10.9.0.5/24"]}
    harness.apply(objects.device_class("later", objects.manager_is("dummy"), routed))
    await run_pods(harness, app=["one", "two", "later"])
    assert (hop(harness, "app", "10.9.0.7"), hop(harness, "app", "10.8.0.7")) == (("later", None), ("eth0", None))


async def test_a_hand_written_pool_keeps_multicast_on_the_link_and_routes_no_group_without_a_gateway(
    make_harness, machine
):
    harness = await start(make_harness, machine, {})
    ranges = [
        {"cidr": "10.1.0.0/24", "gateway": "10.1.0.1", "group": ["a"]},
        {"cidr": "2001:db8:1::/64", "group": ["a"]},
        {"cidr": "2001:db8:2::/64", "group": ["b"]},
    ]
    spec = {"groupBy": "rack", "ranges": ranges, "routes": [{"destination": "224.0.0.0/4"}]}
    harness.apply(address_pool("racks", "10.0.0.0/8") | {"spec": spec})
    harness.start_pod("app", {"podIfName": "net1", "addressFrom": {"pool": "racks"}})
    await harness.running("app")
    routes = harness.pod_links("app")["net1"].routes
    assert "224.0.0.0/4" in routes
    assert not [route for route in routes if route.startswith("2001:db8:2:")]


async def test_a_multicast_route_keeps_the_gateway_of_its_range_only_for_a_definition(make_harness, machine):
    harness = await start(make_harness, machine, {})
    spec = {"ranges": [{"cidr": "10.1.0.0/24", "gateway": "10.1.0.1"}], "routes": [{"destination": "224.0.0.0/4"}]}
    harness.apply(address_pool("lan", "10.1.0.0/24") | {"spec": spec})
    classes = {"own": {}, "definition": {"reportAs": {"name": "default/lan"}}}
    for name, parameters in classes.items():
        from_pool = {"podIfName": "net1", "addressFrom": {"pool": "lan"}}
        harness.apply(objects.device_class(name, objects.manager_is("dummy"), from_pool | parameters))
    await run_pods(harness, own=["own"], definition=["definition"])

    gateways = {pod: in_pod(harness, pod, "route show 224.0.0.0/4")[0].get("gateway") for pod in classes}
    assert gateways == {"own": None, "definition": "10.1.0.1"}


async def test_the_assigned_ipv6_address_is_preferred_to_an_autoconfigured_one_of_its_subnet(make_harness, machine):
    sysctls = {"plain": {}, "temporary": {"use_tempaddr": 2}, "random": {"addr_gen_mode": 3}}
    networks = {
        name: {"ranges": [f"2001:db8:1::{number}0-2001:db8:1::{number}f/64"], "parameters": {"interfaceSysctlIPv6": of}}
        for number, (name, of) in enumerate(sysctls.items(), start=1)
    }
    harness = await start(make_harness, machine, networks)
    await run_pods(harness, **{name: [name] for name in networks})

    def addresses(pod):
        links = in_pod(harness, pod, f"address show dev {pod} scope global -tentative")
        return [each for link in links for each in link["addr_info"] if each.get("family") == "inet6"]

    def source(pod, destination):
        with inside(harness.node.pods.netns(pod)), socket.socket(socket.AF_INET6, socket.SOCK_DGRAM) as port:
            port.connect((destination, 9))
            return port.getsockname()[0]

    async def autoconfigure(*prefixes):
        async def has_addresses():
            advertise(machine, *prefixes)
            counts = {pod: sum("dynamic" in each for each in addresses(pod)) for pod in networks}
            return counts == {"plain": len(prefixes), "temporary": 2 * len(prefixes), "random": len(prefixes)}

        await eventually(has_addresses, "the pods have autoconfigured addresses")

    def check(pod, *further):
        (assigned,) = (each["local"] for each in addresses(pod) if "dynamic" not in each)
        formed = [IPv6Address(each["local"]) for each in addresses(pod) if "dynamic" in each]
        near = [str(IPv6Address(int(each) ^ 1)) for each in formed if each in IPv6Interface(f"{assigned}/64").network]
        for destination in ("2001:db8:1::1", "2001:db8:7::7", *near, *further):
            assert source(pod, destination) == assigned, (pod, destination)

    await autoconfigure("2001:db8:1::")
    check("temporary")
    for pod in ("plain", "random"):
        check(pod, "fd00:7::7", "2002:c000:201::1")

    # Below an MTU of 1280, the kernel forgets the links' IPv6.
    ip("link set data0 mtu 1200", "link set data0 mtu 1500")
    await harness.until(lambda: all(map(addresses, networks)), "the addresses are restored")
    await autoconfigure("2001:db8:1::", "fd00:1::")
    for pod in networks:
        check(pod)
        assert source(pod, "fd00:1::7").startswith("fd00:1:")
        assert source(pod, "fd00:7::7").startswith("fd00:1:")
