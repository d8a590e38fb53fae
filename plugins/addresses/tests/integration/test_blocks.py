"""Several nodes share a pool through the API server."""

import contextlib
import random
from collections import Counter

import pytest

from dragoman_addresses import ipset
from dragoman_addresses.ipset import IpSet
from dragoman_addresses.pool.allocator import NodeAllocator
from dragoman_addresses.pool.blocks import NodeBlocks
from dragoman_addresses.spec import BLOCKS, read_pool
from dragoman_hookspecs import DeviceError, DragomanError
from tests.addresses.objects import NODES, address_pool, node_object

STORAGE = read_pool(address_pool("storage", {"cidr": "192.0.2.0/24", "exclude": ["192.0.2.0/28"]}))


class Observed:
    """A cluster that runs a function before and after each request."""

    def __init__(self, cluster, between):
        self._cluster, self._between = cluster, between

    def __getattr__(self, verb):
        def call(*arguments, **options):
            self._between()
            answer = getattr(self._cluster, verb)(*arguments, **options)
            self._between()
            return answer

        return call


def join(api, name, **options):
    api.create(NODES, node_object(name))
    return restart(api, name, {}, **options)


def restart(api, name, leases, between=lambda: None, clock=lambda: 0):
    blocks = NodeBlocks(Observed(api, between), name, "net.example.com")
    for each in api.list(blocks.path):
        blocks.observe("ADDED", each)
    return NodeAllocator(blocks, leases, clock)


def trim(allocator, idle=60, scarce=None):
    for block in list(allocator.node.blocks.values()):
        allocator.trim(block, idle, scarce or IpSet())


def used(nodes):
    return Counter(address for node in nodes.values() for (address,) in node.leases.values())


def claimed(api):
    return {address for each in api.list(BLOCKS) for address in ipset.parse(each["spec"]["cidr"])}


def test_a_24_serves_100_nodes_with_two_pods_each(api):
    nodes = [join(api, f"node-{number}") for number in range(100)]

    addresses = {node.assign(pod, STORAGE) for pod in "ab" for node in nodes}

    assert len(addresses) == 200


def test_most_claims_need_no_request(api):
    asking = set()
    node = join(api, "one", between=lambda: asking.add(len(node.leases)))

    for number in range(50):
        node.assign(str(number), STORAGE)

    assert 0 < len(asking) <= 12


def test_the_last_addresses_are_found_in_any_segment(api):
    pool = read_pool(address_pool("scattered", *(f"10.0.{number}.0/30" for number in range(6))))
    node = join(api, "one")

    assert len({node.assign(str(number), pool) for number in range(12)}) == 12
    with pytest.raises(DeviceError, match="AddressPool scattered is exhausted: all 12 IPv4"):
        join(api, "two").assign("late", pool)


def test_overlapping_blocks_of_different_sizes_are_never_both_used(api):
    one, two = join(api, "one").node, join(api, "two").node

    large = one.create(ipset.parse("192.0.2.16/29"))
    assert one.verify(large)
    assert two.create(ipset.parse("192.0.2.16/29")) is None
    assert not two.verify(two.create(ipset.parse("192.0.2.18/31")))
    # Killed before it could give the block back, the loser must not trust it afterwards.
    assert restart(api, "two", {}).assign("a", STORAGE)[0] not in large.network


def test_a_block_returns_once_it_has_been_idle(api):
    now = 0
    node = join(api, "one", clock=lambda: now)
    first = node.assign("a", STORAGE)
    node.release("a")
    assert node.assign("b", STORAGE) != first
    now = 1000
    trim(node)
    node.release("b")
    now = 1059
    trim(node)
    assert first[0] in claimed(api)

    now = 1060
    trim(node)
    assert claimed(api) == set()


def test_a_low_pool_gets_back_every_free_address(api):
    node = join(api, "one")
    addresses = [node.assign(str(number), STORAGE)[0] for number in range(12)]
    for number in range(1, 12, 2):
        node.release(str(number))

    trim(node, scarce=STORAGE.usable[4])

    assert claimed(api) == set(addresses[::2])


@pytest.mark.parametrize("seed", range(3))
def test_no_address_is_doubled_or_lost_when_nodes_interleave_fail_and_restart(api, seed):
    """Around each request, another node may act or the request may fail, even after it took effect."""
    dice, busy = random.Random(seed), set()
    pool = read_pool(address_pool("small", "192.0.2.0/26"))

    def between():
        if dice.random() < 0.04:
            raise DragomanError("the connection broke")
        if dice.random() < 0.2 and len(busy) < len(nodes):
            act()

    def act():
        name = dice.choice(sorted(nodes.keys() - busy))
        node, roll = nodes[name], dice.random()
        busy.add(name)
        with contextlib.suppress(DragomanError):
            if roll < 0.6:
                node.assign(str(roll), pool)
            elif roll < 0.8:
                node.release(dice.choice([*node.leases, ""]))
            elif roll < 0.9:
                trim(node, 0, dice.choice([None, pool.usable[4]]))
            else:
                nodes[name] = restart(api, name, node.leases, between)
        busy.remove(name)
        assert set(used(nodes).values()) <= {1}

    nodes = {name: join(api, name, between=between) for name in "abc"}
    for _ in range(50):
        act()
    for name in "abcabc":
        trim(restart(api, name, nodes[name].leases), 0, pool.usable[4])

    assert claimed(api) == set(used(nodes))
