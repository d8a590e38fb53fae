"""What a node knows of the pools and of its blocks."""

import contextlib

import pytest

from dragoman_addresses.model.blocks import NodeBlocks, State
from dragoman_addresses.model.spec import BLOCKS, POOLS
from dragoman_addresses.pool.blocks.cache import PoolCache
from dragoman_hookspecs import ApiRefused, DeviceError
from dragoman_kit.pools import ipset
from tests.objects.addresses import address_pool

from .cluster import node_blocks

NETWORK = ipset.parse("192.0.2.16/29")


@pytest.fixture
def blocks(api):
    return node_blocks(api, "one")


@pytest.fixture
def cache(api, blocks):
    api.create(POOLS, address_pool("storage", "192.0.2.0/24", namespaces=["default"]))
    with contextlib.closing(PoolCache(api, blocks, lambda: None)) as created:
        yield created


def test_a_block_that_came_and_went_without_an_event_is_forgotten(api, blocks, cache):
    cache.refresh()
    api.watches.clear()
    blocks.create(NETWORK)
    api.delete_blocks()
    kept = blocks.create(ipset.parse("192.0.2.32/29"))

    cache.reread_unwatched()

    assert list(blocks.blocks.values()) == [kept]


@pytest.mark.parametrize(
    ("status", "requests"),
    [
        ({"observedGeneration": 2, "otherGateways": []}, ["get"]),
        ({"observedGeneration": 1, "otherGateways": []}, ["get", "list"]),
        ({"observedGeneration": 2}, ["get", "list"]),
    ],
    ids=["accepted", "edited since", "refused"],
)
def test_other_pools_are_read_only_if_the_controller_has_not_compared_them(api, cache, status, requests):
    api.put(
        POOLS, address_pool("lan", "10.0.0.0/24") | {"metadata": {"name": "lan", "generation": 2}, "status": status}
    )
    api.requests.clear()
    cache.pool("lan", "any")
    cache.keep(["lan"], ())
    assert api.requests == requests


def test_the_pool_of_an_address_without_a_lease_is_searched_once(api, cache):
    for name, subnet in (("ours", "10.0.0.0/24"), ("other", "10.0.1.0/24")):
        api.put(POOLS, address_pool(name, subnet, whereabouts={}))
    for _ in range(2):
        cache.keep((), ["10.0.0.7"])
    assert ([pool.name for pool in cache.shared], api.listed[POOLS]) == (["ours"], 1)
    cache.keep((), ())
    assert not cache.shared


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("storage", "does not allow namespace other"),
        ("wider", "wider cannot be used: it overlaps the older pool storage"),
        ("typo", "typo does not exist"),
    ],
)
def test_a_pool_that_a_claim_cannot_use_is_refused_with_the_reason(api, cache, name, message):
    api.create(POOLS, address_pool("wider", "192.0.0.0/16"))
    cache.refresh()
    with pytest.raises(DeviceError, match=message):
        cache.pool(name, "other")


def test_the_addresses_of_a_low_pool_are_scarce(api, cache):
    low = {"status": {"conditions": [{"type": "Low", "status": "True"}]}}
    api.create(POOLS, address_pool("invalid", "nonsense") | low)
    cache.keep(["invalid"], ())
    assert not cache.scarce

    api.create(POOLS, address_pool("low", "10.0.0.0/31") | low)
    cache.keep(["low"], ())
    assert cache.scarce.intervals == (ipset.parse("10.0.0.0/31"),)


@pytest.mark.parametrize(("status", "advice"), [(404, "install"), (403, "allow the agent"), (401, "credentials")])
def test_a_refused_watch_is_explained_and_tried_again(api, cache, blocks, status, advice):
    blocks.create(NETWORK)
    api.errors[f"watch {BLOCKS}"] = ApiRefused("refused", status=status)
    with pytest.raises(DeviceError, match=advice):
        cache.refresh()

    api.errors.clear()
    api.delete_blocks()
    cache.refresh()
    assert blocks.blocks == {}


def test_the_nodes_blocks_follow_the_watch(api, cache, blocks):
    NodeBlocks(api, "one", "net.example.com").create(NETWORK)
    node_blocks(api, "two").create(ipset.parse("10.0.0.0/29"))
    cache.refresh()
    [block] = blocks.blocks.values()
    assert blocks.verify(block)

    [body] = api.list(blocks.path)
    api.notify(BLOCKS, "MODIFIED", body | {"metadata": body["metadata"] | {"annotations": {"note": "x"}}})
    cache.refresh()
    assert [each.state for each in blocks.blocks.values()] == [State.HELD]

    replaced = api.put(BLOCKS, body)
    cache.refresh()
    assert {uid: each.state for uid, each in blocks.blocks.items()} == {replaced["metadata"]["uid"]: State.UNVERIFIED}

    api.delete_blocks()
    cache.refresh()
    assert blocks.blocks == {}
