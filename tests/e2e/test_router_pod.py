"""A pod that an item of ``fixed`` makes the router of two Networks, with real packets in both IP families."""

import socket

import pytest

from dragoman_network.translate import translate
from dragoman_testkit import netns, objects
from tests.e2e.setups.primary_cni import node_end
from tests.policy.packets import family_of, inside
from tests.support.iproute import ip

pytestmark = [pytest.mark.kernel, pytest.mark.variation]

PORT = 4000
SERVICES = ("10.96.0.10", "fd00:96::10")
PODS = ("10.244.9.9", "fd00:244:0:9::9")
OUTSIDE = ("203.0.113.7", "2001:db8:ff::7")
SOURCE_CHECK = {"linkPlugins": {"sourceCheck": {}}}
NO_RAW = {"capabilities": {"drop": ["NET_RAW"]}}


class Side:
    """A wire, its Network, and a machine on it that has the router pod as its gateway."""

    def __init__(self, name, machine, ipv4, ipv6):
        self.name, self.machine = name, machine
        self.ranges = [f"{ipv4}0/24", f"{ipv6}/64"]
        self.gateways = [f"{ipv4}1", f"{ipv6}1"]
        self.hosts = (f"{ipv4}7", f"{ipv6}7")

    def connect(self):
        ip(f"link add {self.name}0 up type veth peer name eth0 netns {self.machine.netns.path}")
        with self.machine.entered():
            ip("link set lo up", "link set eth0 up", f"address add {self.hosts[0]}/24 dev eth0")
            ip(f"address add {self.hosts[1]}/64 dev eth0 nodad")
            ip(*(f"route add default via {gateway}" for gateway in self.gateways))

    def network(self, *, is_fixed=True, **more):
        item = {"namespace": "default", "podLabels": {"app": "router"}, "addresses": self.gateways}
        spec = {"type": "macvlan", "parent": f"{self.name}0", "ranges": self.ranges, "gateways": self.gateways}
        spec |= {"fixed": [item | {"forwarding": is_fixed}]} | more
        return translate({"metadata": {"name": self.name}, "spec": spec}, objects.DRIVER).objects

    def send(self, destination, source=""):
        with self.machine.entered(), socket.socket(family_of(destination), socket.SOCK_DGRAM) as port:
            port.setsockopt(socket.IPPROTO_IP, socket.IP_TRANSPARENT, 1)  # to send from any address
            port.bind((source, 0))
            port.sendto(f"{source or destination}".encode(), (destination, PORT))


@pytest.fixture
def sides():
    with netns.pod() as west, netns.pod() as east:
        # The right subnets lie in those that count as the cluster's pod network.
        yield Side("left", west, "10.61.0.", "2001:db8:61::"), Side("right", east, "10.244.62.", "fd00:244:0:62::")


async def start(make_harness, sides, networks, *, claims, security=NO_RAW):
    """Start the router with these claims, each a list of Networks. The node's end of ``eth0`` is the cluster."""
    harness = await make_harness()
    for side in sides:
        side.connect()

    def add_ipv6(path, _):
        with inside(path):
            ip("address add fd00:244::2/64 dev eth0 nodad", "route add default via fd00:244::1")

    harness.node.runtime.chained_plugin = add_ipv6
    services = {"apiVersion": "networking.k8s.io/v1", "kind": "ServiceCIDR", "metadata": {"name": "ipv6"}}
    harness.apply(services | {"spec": {"cidrs": ["fd00:96::/108"]}}, *networks)
    await harness.start()

    templates = {"-".join(names): names for names in claims}
    for template, names in templates.items():
        harness.apply(objects.template(template, objects.devices([objects.request(name, name) for name in names])))
    pod = objects.pod("router", templates={template: template for template in templates})
    pod["metadata"]["labels"] = {"app": "router"}
    pod["spec"]["containers"][0]["securityContext"] = security
    harness.apply(pod)
    await harness.running("router")

    peer = node_end(harness.node.pods.netns("router"))
    ip(f"link set {peer} up")
    for address in ("10.244.0.1", "fd00:244::1", *SERVICES, *PODS, *OUTSIDE):
        ip(f"address replace {address} dev {peer}" + (" nodad" if ":" in address else ""))
    ip(f"route replace default dev {peer}", f"route replace fd00:244::/64 dev {peer}")
    return harness


@pytest.mark.extended
async def test_of_two_routers_with_a_claim_for_each_link_one_starts(make_harness, sides):
    harness = await start(
        make_harness, sides, [body for side in sides for body in side.network()], claims=[["left"], ["right"]]
    )
    harness.delete_pod("router")
    await harness.ended("router")

    for name, order in (("one", ("left", "right")), ("two", ("right", "left"))):
        pod = objects.pod(name, templates={template: template for template in order})
        pod["metadata"]["labels"] = {"app": "router"}
        harness.apply(pod)
    await harness.until(lambda: "Running" in map(harness.phase, ("one", "two")), "one of them runs")

    winner, loser = sorted(("one", "two"), key=lambda name: harness.phase(name) != "Running")
    assert_routed(*sides)
    harness.delete_pod(winner)
    await harness.running(loser)


def listener():
    port = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
    port.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
    port.bind(("::", PORT))
    port.settimeout(10)
    return port


def heard_until(port, last):
    """Return the packets' texts. ``last`` was sent after the others of its family, and takes the same path."""
    heard = set()
    while not heard.issuperset(last):
        heard.add(port.recv(64).decode())
    return heard


def reaches_over_eth0(side):
    with listener() as port:
        for destination in (*SERVICES, *PODS, *OUTSIDE):
            side.send(destination)
        return heard_until(port, OUTSIDE)


def assert_routed(near, far):
    for address in far.hosts:  # A closed port answers with a reset, which shows that packets pass both ways.
        with near.machine.entered(), pytest.raises(ConnectionRefusedError):
            socket.create_connection((address, 9), timeout=10)


@pytest.mark.nftables
@pytest.mark.parametrize("claims", [[["left", "right"]], [["right"], ["left"]]], ids=["one claim", "two claims"])
async def test_a_checked_router_forwards_between_its_links_and_not_into_the_cluster(make_harness, sides, claims):
    left, right = sides
    behind = [
        {"destination": "198.51.100.0/24", "gateway": left.hosts[0]},
        {"destination": "::/0", "gateway": left.hosts[1], "metric": 5000},
    ]
    networks = (*left.network(parameters=SOURCE_CHECK, routes=behind), *right.network(parameters=SOURCE_CHECK))
    await start(make_harness, sides, networks, claims=claims)

    assert_routed(left, right)
    for side in sides:
        assert reaches_over_eth0(side) == set(OUTSIDE)

    # No route of the left link has the first source. The second is on the right wire, although ::/0 contains it.
    forged, routed = ("192.0.2.9", "fd00:244:0:62::9"), ("198.51.100.9", "2001:db8:99::9")
    with right.machine.entered(), listener() as port:
        for sources in (forged, routed):
            for source, destination in zip(sources, right.hosts, strict=True):
                left.send(destination, source)
        assert heard_until(port, routed) == set(routed)


@pytest.mark.extended
async def test_a_router_without_the_clusters_routes_forwards_nothing_there_either(make_harness, sides):
    left, right = sides
    networks = (
        *left.network(parameters={"keepClusterRoutes": False}),
        *right.network(parameters={"keepClusterRoutes": False}),
    )
    await start(make_harness, sides, networks, claims=[["left", "right"]])
    assert_routed(left, right)
    assert reaches_over_eth0(left) == set(OUTSIDE)


@pytest.mark.extended
async def test_a_router_that_may_configure_its_network_still_forwards_into_the_cluster(make_harness, sides):
    left, right = sides
    networks, security = (*left.network(), *right.network()), {"capabilities": {"add": ["NET_ADMIN"]}}
    await start(make_harness, sides, networks, claims=[["left", "right"]], security=security)
    assert reaches_over_eth0(left) == {*SERVICES, *PODS, *OUTSIDE}


@pytest.mark.nftables
@pytest.mark.extended
async def test_the_parameter_forwarding_neither_closes_the_cluster_nor_widens_the_source_check(make_harness, sides):
    left, right = sides
    keys = {"is_fixed": False, "parameters": SOURCE_CHECK | {"forwarding": True}}
    await start(make_harness, sides, (*left.network(**keys), *right.network(**keys)), claims=[["left", "right"]])

    assert reaches_over_eth0(left) == {*SERVICES, *PODS, *OUTSIDE}
    with right.machine.entered(), listener() as port:
        port.settimeout(1)
        left.send(right.hosts[0])
        with pytest.raises(TimeoutError):
            port.recv(64)
