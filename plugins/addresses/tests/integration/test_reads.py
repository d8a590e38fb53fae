"""What a node reads depends on its own pods, and the controller tells it the rest."""

import time
from functools import partial

import pytest

from dragoman_addresses.model.blocks import NodeBlocks
from dragoman_addresses.model.spec import POOLS, read_pool
from dragoman_addresses.model.whereabouts import _records
from dragoman_addresses.pool.blocks.allocator import NodeAllocator
from dragoman_hookspecs import ApiRefused, DeviceError
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet
from tests.objects.addresses import address_pool, claim

from .whereabouts import IP_POOLS, Whereabouts
from .world import CLAIMS, DRIVER, Filtered, until

SUBNET, NAME, OURS = "203.0.113.0/28", "203.0.113.0-28", "203.0.113.9"
SHARED = read_pool(address_pool("shared", {"cidr": SUBNET, "start": OURS}, whereabouts={}))


class Metered(Filtered):
    """Also records the names of the objects that lists and watches bring."""

    def __init__(self, api):
        super().__init__(api)
        self.listed, self.watched = [], []

    def list(self, path):
        found = self.__getattr__("list")(path)
        self.listed += [body["metadata"]["name"] for body in found]
        return found

    def watch(self, path, changed, stopped):
        def record(type_, body):
            changed(type_, body)
            self.watched.append(body["metadata"]["name"] if body else type_)

        self.__getattr__("watch")(path, record, stopped)


class Node:
    """A node beside whereabouts, whose passes the test runs."""

    def __init__(self, api):
        self.cluster = Metered(api)
        self.allocator = NodeAllocator(NodeBlocks(api, "a", DRIVER), {}, time.monotonic)
        self.entries = _records.Whereabouts(self.cluster, "a", DRIVER, time.monotonic, changed=lambda: None)

    def assign(self, lease, requested=None):
        self.entries.assign(SHARED, partial(self.allocator.assign, lease, requested=requested))

    def update(self):
        return [problem.reason for problem in self.entries.update([SHARED], self.allocator.used)]


@pytest.fixture
def node(api, request):
    """It has one address, and has come to rest beside other ranges."""
    for index in range(getattr(request, "param", 20)):
        Whereabouts(api).create(f"10.{index // 256}.{index % 256}.0/24")
    node = Node(api)
    node.assign("first", {4: ipset.number(OURS)})
    node.update()
    until(lambda: node.cluster.watched.count("SYNCED") == 2, "both watches run")
    node.cluster.listed.clear()
    node.cluster.watched.clear()
    yield node
    node.entries.close()


@pytest.mark.variation
@pytest.mark.parametrize("node", [300], indirect=True)
def test_a_node_at_rest_lists_nothing_of_whereabouts_and_a_new_pod_only_its_range(api, node):
    Whereabouts(api).add("far", "10.0.7.0/24")
    Whereabouts(api).add("near", SUBNET)
    until(lambda: NAME in node.cluster.watched, "the later change has arrived")
    node.update()
    assert (node.cluster.listed, node.cluster.watched) == ([], [NAME])

    node.assign("second")
    assert node.cluster.listed == [NAME]


def test_a_node_at_rest_repairs_its_entry_and_reports_a_duplicate(world, node):
    path = f"{IP_POOLS}/{NAME}"
    for lose in (partial(world.edit, allocations={}), world.api.delete):
        lose(path)
        until(lambda: not node.update() and Whereabouts(world.api).entries() == {NAME: {OURS: "a"}}, "it is back")
        node.update()
    world.edit(path, allocations={"9": {"id": "old", "podref": "shop/old"}})
    until(lambda: node.update() == ["AddressAssignedByWhereabouts"], "the duplicate is reported")


def test_behind_a_proxy_that_refuses_long_urls_a_node_excludes_fewer_names(api, node):
    def refuse(_verb, path):
        if len(path) > 400:
            raise ApiRefused("too long", status=414)

    node.cluster.before = refuse
    node.assign("second")
    assert len(Whereabouts(api).entries()[NAME]) == 2
    assert 1 < len(node.cluster.listed) < 20


def test_a_full_range_of_many_segments_reads_no_block_of_another(api):
    usable = IpSet.of(ipset.number(f"10.0.{segment}.1") for segment in range(70))
    neighbour, cluster = NodeBlocks(api, "b", DRIVER), Metered(api)
    taken = [neighbour.create(network) for network in usable.intervals]
    neighbour.create(ipset.parse("10.1.0.0/31"))
    blocks = NodeBlocks(cluster, "a", DRIVER)

    assert blocks.take(usable, 2) is None
    blocks.ask_for_any(usable)
    assert set(cluster.listed) == {block.name for block in taken}
    assert cluster.count("list", "addressblocks") <= 5

    neighbour.give_back(taken[-1])
    assert blocks.take(usable, 2).network == taken[-1].network


def test_a_node_reads_only_its_own_pool_and_still_skips_the_gateway_of_another(world):
    world.api.create(POOLS, address_pool("left", {"cidr": SUBNET, "end": "203.0.113.2"}))
    world.api.create(POOLS, address_pool("right", {"cidr": SUBNET, "start": OURS, "gateway": "203.0.113.1"}))
    world.controller()
    until(lambda: world.api.get(f"{POOLS}/left").get("status"), "the controller has compared the pools")
    cluster = Filtered(world.api)
    agent = world.agent("a", cluster=cluster)

    assert agent.assign(*world.schedule("web", "a", pool="left")).assigned.addresses == ("203.0.113.2/28",)
    with pytest.raises(DeviceError, match="exhausted"):
        agent.assign(*world.schedule("db", "a", pool="left"))
    assert (cluster.count("list", POOLS), cluster.count("watch", POOLS)) == (0, 0)


def run_pod(world):
    """Return its address, which the status of a claim shows too."""
    lease = world.agent("a", idle=3600).assign(*world.schedule("web", "a", pool="plain"))
    (address,) = lease.assigned.addresses
    (body,) = world.api.list(CLAIMS)
    world.api.delete(f"{CLAIMS}/{body['metadata']['name']}")
    body = world.api.create(CLAIMS, {"metadata": {"name": "web"}, "spec": body["spec"]})
    world.api.update(f"{CLAIMS}/web/status", body | {"status": claim("web", address, pool="plain")["status"]})
    return address.partition("/")[0]


def test_a_node_at_rest_returns_its_free_addresses_when_the_pool_runs_low(world):
    address = run_pod(world)
    (block,) = world.cidrs()
    world.edit(f"{POOLS}/plain", ranges=[{"cidr": block}])
    world.controller()
    until(lambda: world.cidrs() == {f"{address}/32"}, "the node keeps only the address in use")


def test_a_node_at_rest_records_its_address_when_the_pool_becomes_shared(world):
    address = run_pod(world)
    world.edit(f"{POOLS}/plain", whereabouts={})
    world.controller()
    until(lambda: Whereabouts(world.api).entries() == {"198.51.100.0-24": {address: "a"}}, "it is recorded")
