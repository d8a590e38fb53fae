"""The pool provider of release 14ee1fc beside today's, on one API server."""

import contextlib
import importlib

import pytest

from dragoman_addresses import pool_provider
from dragoman_addresses.spec import POOLS
from dragoman_hookspecs import Context, DeviceError, RecoverAddresses
from dragoman_testkit.contract.addresses import RunningProvider
from plugins.addresses.tests.pool.cluster import MemoryCluster
from tests.compat.address_packages import package_of
from tests.compat.releases import V0_1_3
from tests.objects.addresses import NODES, address_pool, node_object

SUBNET, ALL = "192.0.2.0/29", [f"192.0.2.{host}/29" for host in range(1, 7)]


@pytest.fixture(scope="module")
def released(tmp_path_factory):
    yield from package_of("14ee1fc4c994bae3991938d48b713a6ad16801ea", tmp_path_factory)


@pytest.fixture(scope="module")
def watching_release(tmp_path_factory):
    """The last one whose nodes watch all pools."""
    yield from package_of(V0_1_3, tmp_path_factory)


@pytest.fixture
def api():
    return MemoryCluster()


@pytest.fixture
def start(api, tmp_path):
    with contextlib.ExitStack() as running:

        def start(descriptor, node, leases=()):
            api.put(NODES, node_object(node))
            context = Context(node_name=node, driver_name="net.dragoman.dev", state_dir=tmp_path, cdi_dir=tmp_path)
            settings = descriptor.settings(**({"wait_seconds": 0} if descriptor is pool_provider else {}))
            provider = RunningProvider(descriptor, context, settings, "lan")
            running.callback(provider.call, "stop")
            provider.call("recover_addresses", RecoverAddresses(leases=leases, cluster=api))
            return provider

        yield start


def addresses(leases):
    return sorted(address for each in leases for address in each.assigned.addresses)


@pytest.mark.parametrize(
    ("entry", "fields"),
    [
        ({"start": "192.0.2.2"}, {}),
        ({"end": "192.0.2.2"}, {}),
        ({"exclude": ["192.0.2.2-192.0.2.3"]}, {}),
        ({"cidr": "192.0.2.1/29"}, {}),
        ({}, {"network": "blue"}),
        ({}, {"allowOverlap": True}),
        ({}, {"stable": True}),
    ],
)
def test_the_release_refuses_a_pool_with_a_new_field(api, start, released, entry, fields):
    api.put(POOLS, address_pool("lan", {"cidr": SUBNET} | entry, **fields))

    with pytest.raises(DeviceError, match="AddressPool lan cannot be used"):
        start(released.pool_provider, "old").assign()
    assert api.cidrs() == set()


def test_both_share_a_pool_while_a_named_network_uses_the_same_subnet(api, start, released):
    api.put(POOLS, address_pool("lan", SUBNET))
    api.put(POOLS, address_pool("blue", SUBNET, network="blue"))
    old, new = start(released.pool_provider, "old"), start(pool_provider, "new")

    blue = [new.assign(new.request("blue")) for _ in ALL]
    shared = [each.assign() for each in (old, new) * 3]

    assert addresses(blue) == addresses(shared) == ALL
    for each in (old, new):
        with pytest.raises(DeviceError, match="exhausted"):
            each.assign()


@pytest.mark.parametrize("upgrade", [True, False], ids=["upgrade", "rollback"])
def test_each_goes_on_with_the_others_leases_and_blocks(api, start, released, upgrade):
    api.put(POOLS, address_pool("lan", SUBNET))
    before, after = (released.pool_provider, pool_provider)[:: 1 if upgrade else -1]
    first = start(before, "a")
    kept, ended = first.assign(), first.assign()
    first.release(ended)
    first.call("stop")

    second = start(after, "a", [kept])

    assert addresses([kept, *(second.assign() for _ in ALL[1:])]) == ALL


def test_the_release_neither_counts_nor_owns_the_blocks_of_a_named_network(api, start, released):
    api.put(POOLS, address_pool("lan", SUBNET, network="blue"))
    start(pool_provider, "a").assign()
    blocks = importlib.import_module(f"{released.__name__}.pool.blocks")

    assert [len(blocks.network_of(each)) for each in api.list(blocks.BLOCKS)] == [0]
    assert api.list(blocks.NodeBlocks(api, "a", "net.dragoman.dev").path) == []


def test_a_node_that_reads_one_pool_agrees_with_one_that_watches_all(api, start, watching_release):
    status = {"observedGeneration": 0, "otherGateways": ["192.0.2.1"]}
    api.put(POOLS, address_pool("lan", SUBNET, "198.51.100.1/32") | {"status": status})
    api.put(POOLS, address_pool("other", {"cidr": "192.0.2.0/24", "start": "192.0.2.9", "gateway": "192.0.2.1"}))
    old, new = start(watching_release.pool_provider, "old"), start(pool_provider, "new")

    assert addresses(node.assign() for node in (old, new) * 3) == [*ALL[1:], "198.51.100.1/32"]
    with pytest.raises(DeviceError, match="exhausted"):
        new.assign()
