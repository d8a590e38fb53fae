"""Which address a node assigns, and when it takes, splits and returns a block."""

import contextlib
import itertools
import random
from collections import Counter

import pytest

from dragoman_addresses.model.spec import BLOCKS, read_pool
from dragoman_hookspecs import DeviceError, DragomanError
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet
from plugins.addresses.tests.pool.allocators import join, restart, trim
from tests.objects.addresses import address_pool

STORAGE = read_pool(address_pool("storage", {"cidr": "192.0.2.0/24", "exclude": ["192.0.2.0/28"]}))
PAIR, FIRST_ALONE = ipset.parse("192.0.2.16/31"), ipset.parse("192.0.2.16/32")


def used(nodes):
    return Counter(address for node in nodes.values() for (address,) in node.leases.values())


def claimed(api):
    return {address for each in api.list(BLOCKS) for address in ipset.parse(each["spec"]["cidr"])}


def test_a_24_serves_100_nodes_with_two_pods_each(api):
    nodes = [join(api, f"node-{number}") for number in range(100)]

    addresses = {node.assign(pod, STORAGE) for pod in "ab" for node in nodes}

    assert len(addresses) == 200


def test_each_block_is_as_large_as_the_nodes_others_in_that_pool_together_from_2_to_16(api):
    node, pool = join(api, "one"), read_pool(address_pool("wide", "2001:db8::/64"))
    node.assign("elsewhere", STORAGE)
    node.assign("elsewhere too", STORAGE)

    for number in range(48):
        node.assign(str(number), pool)

    assert [len(block.network) for block in node.node.blocks.values()][1:] == [2, 2, 4, 8, 16, 16]


def test_an_address_of_a_block_that_was_just_read_needs_no_request(api):
    node = join(api, "one", clock=lambda: 100)
    node.assign("a", STORAGE)
    api.requests.clear()

    node.assign("b", STORAGE)

    assert api.requests == []


@pytest.mark.parametrize("taken", ["192.0.2.16/31", "192.0.2.17/32"])
def test_no_address_comes_from_a_block_that_is_gone_although_no_event_said_so(api, taken):
    now = 0
    node = join(api, "one", clock=lambda: now)
    node.node.create(PAIR)
    assert node.assign("a", STORAGE) == (PAIR[0],)
    api.delete_blocks()
    join(api, "two").node.create(ipset.parse(taken))
    now = 5

    assert node.assign("b", STORAGE)[0] not in PAIR


@pytest.mark.parametrize("restored", ["192.0.2.16/31", "192.0.2.16/32"])
@pytest.mark.parametrize("assigned_twice", [False, True])
def test_an_address_in_another_nodes_block_comes_back_unless_that_node_has_assigned_it(api, restored, assigned_twice):
    join(api, "two").node.create(ipset.parse(restored))
    one = restart(api, "one", {"a": (PAIR[0],)})
    assert one.protect() == one.protect() == [PAIR[0]]

    trim(restart(api, "two", {"neighbour": (PAIR[1],)} | ({"b": (PAIR[0],)} if assigned_twice else {})))

    assert one.protect() == ([PAIR[0]] if assigned_twice else [])
    one.release("a")
    assert one.protect() == []
    assert (one.assign("replacement", STORAGE) == (PAIR[0],)) is not assigned_twice


def contested(api, between=lambda: None):
    """Return a node that uses the first address of ``PAIR``, and has found that in a block of node two."""
    join(api, "two").node.create(FIRST_ALONE)
    one = restart(api, "one", {"a": (PAIR[0],)}, between)
    assert one.protect() == [PAIR[0]]
    return one


def test_an_address_stays_contested_while_both_nodes_have_a_block_with_it(api):
    one = contested(api)
    api.delete_blocks()
    assert one.node.verify(one.node.create(PAIR))
    restart(api, "two", {}).node.create(FIRST_ALONE)  # as after a restore of etcd

    assert one.protect() == [PAIR[0]]


def test_an_address_stays_contested_until_it_is_in_a_block_of_the_node(api):
    def return_it_just_too_late():
        if api.requests == ["create"]:
            api.delete_blocks()

    one = contested(api, return_it_just_too_late)
    api.requests.clear()

    assert (one.protect(), api.cidrs()) == ([PAIR[0]], set())
    assert (one.protect(), api.cidrs()) == ([], {"192.0.2.16/32"})


def test_a_block_whose_creation_was_not_answered_ends_the_contest(api):
    one = contested(api)
    api.delete_blocks()
    restart(api, "one", {}).node.create(FIRST_ALONE)

    assert one.protect() == []


def test_no_address_comes_from_a_block_that_was_asked_for_although_no_event_said_so(api):
    now = 100
    node = join(api, "one", clock=lambda: now)
    node.node.create(PAIR)
    node.assign("a", STORAGE)
    join(api, "two").node.ask_for_any(STORAGE.usable[4])
    now = 105

    assert node.assign("b", STORAGE)[0] not in PAIR


def test_the_address_that_was_free_the_longest_is_assigned(api):
    node = join(api, "one", clock=itertools.count().__next__)
    addresses = {lease: node.assign(lease, STORAGE) for lease in "abcd"}
    for lease in "dbca":
        node.release(lease)

    assert [node.assign(lease, STORAGE) for lease in "efgh"] == [addresses[lease] for lease in "dbca"]


def test_a_repeated_assignment_needs_no_second_address(api):
    node, pool = join(api, "one"), read_pool(address_pool("single", "192.0.2.7/32"))
    assert node.assign("a", pool) == node.assign("a", pool) == (ipset.number("192.0.2.7"),)


def test_an_address_of_a_block_that_the_pool_now_excludes_is_not_assigned(api):
    node = join(api, "one")
    node.node.create(PAIR)
    pool = read_pool(address_pool("edited", {"cidr": "192.0.2.16/31", "exclude": ["192.0.2.16"]}))
    assert node.assign("a", pool) == (PAIR[1],)


def test_the_last_addresses_are_found_in_any_segment(api):
    pool = read_pool(address_pool("scattered", *(f"10.0.{number}.0/30" for number in range(6))))
    node = join(api, "one")

    assert len({node.assign(str(number), pool) for number in range(12)}) == 12
    with pytest.raises(DeviceError, match="AddressPool scattered is exhausted: all 12 IPv4"):
        join(api, "two").assign("late", pool)


def test_an_exhausted_range_is_named_by_its_origin_with_the_settings_that_narrow_it(api):
    narrow = {"cidr": "10.0.0.0/24", "start": "10.0.0.8", "end": "10.0.0.12", "exclude": ["10.0.0.8/30"]}
    body = address_pool("generated", narrow)
    body["metadata"]["annotations"] = {"dragoman.dev/origin": "network a/lan"}
    node = join(api, "one")
    node.assign("first", read_pool(body))
    words = (
        r"range of network a/lan is exhausted.* 10.0.0.0/24 \(from 10.0.0.8 to 10.0.0.12, 4 excluded\).*its definition"
    )
    with pytest.raises(DeviceError, match=words):
        node.assign("late", read_pool(body))


def test_the_loser_of_a_race_does_not_trust_its_block_after_a_restart(api):
    large = join(api, "one").node.create(ipset.parse("192.0.2.16/29"))
    join(api, "two").node.create(PAIR)

    assert restart(api, "two", {}).assign("a", STORAGE)[0] not in large.network


def test_a_block_whose_return_failed_is_not_used_again_and_is_returned_later(api):
    node = join(api, "one")
    block = node.node.create(PAIR)
    api.errors["delete"] = DragomanError("timed out")
    with pytest.raises(DragomanError):
        node.node.give_back(block)
    api.errors.clear()

    assert node.assign("a", STORAGE)[0] not in PAIR
    node.leases["restored"] = (PAIR[0],)
    assert node.protect() == []
    trim(node)

    assert claimed(api) & set(PAIR) == {PAIR[0]}


def test_addresses_in_use_without_a_block_are_not_assigned_and_get_one_unless_another_node_has_it(api):
    pool = read_pool(address_pool("small", "192.0.2.16/31", "192.0.2.18/31"))
    join(api, "one")
    node = restart(api, "one", {str(last): (ipset.number(f"192.0.2.{last}"),) for last in (16, 17, 18, 19)})
    with pytest.raises(DeviceError, match="exhausted"):
        node.assign("new", pool)
    two = join(api, "two").node
    two.create(PAIR)
    two.create(ipset.parse("192.0.2.18/32"))

    assert node.protect() == [*PAIR, ipset.number("192.0.2.18")]
    assert "192.0.2.19/32" in api.cidrs()


@pytest.mark.parametrize("network", [{}, {"network": "blue"}])
@pytest.mark.parametrize("block_is_left", [True, False])
def test_an_address_that_a_pod_has_without_a_lease_is_in_use_until_the_pod_ends(api, network, block_is_left):
    pool, in_pods = read_pool(address_pool("single", "192.0.2.7/32", **network)), ["192.0.2.7"]
    join(api, "one").assign("lost", pool)
    if not block_is_left:
        api.delete_blocks()
    node = restart(api, "one", {}, unrecorded=lambda: in_pods)

    trim(node, idle=0)
    assert len(api.cidrs()) == block_is_left
    with pytest.raises(DeviceError, match="exhausted"):
        node.assign("new", pool)

    in_pods.clear()
    assert node.assign("new", pool) == (ipset.number("192.0.2.7", **network),)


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


def test_a_malformed_block_of_the_node_is_returned(api):
    join(api, "one").node.create(PAIR)
    [body] = api.list(BLOCKS)
    api.put(BLOCKS, body | {"spec": {"cidr": "edited"}})

    trim(restart(api, "one", {}))

    assert api.list(BLOCKS) == []


@pytest.mark.parametrize("address", PAIR)
def test_a_requested_address_is_assigned_from_a_block_that_has_others(api, address):
    node = join(api, "one")
    node.node.create(PAIR)
    assert node.assign("a", STORAGE, {4: address}) == (address,)


def test_a_requested_address_that_another_lease_has_is_refused(api):
    node = join(api, "one")
    (address,) = node.assign("a", STORAGE)
    with pytest.raises(DeviceError, match="is in use"):
        node.assign("b", STORAGE, {4: address})


def test_a_requested_address_that_whereabouts_has_taken_from_the_pool_is_refused(api):
    with pytest.raises(DeviceError, match="is in use"):
        join(api, "one").assign("a", STORAGE.without(IpSet([PAIR])), {4: PAIR[0]})


def test_an_interrupted_split_is_finished(api):
    node = join(api, "one")
    node.node.create(PAIR)
    (address,) = node.assign("a", STORAGE)
    node.node.create(ipset.enclosing(address, 1))
    trim(node, scarce=STORAGE.usable[4])
    assert claimed(api) == {address}


def test_a_low_pool_gets_back_every_free_address(api):
    node = join(api, "one")
    addresses = [node.assign(str(number), STORAGE)[0] for number in range(12)]
    for number in range(1, 12, 2):
        node.release(str(number))

    trim(node, scarce=STORAGE.usable[4])

    assert claimed(api) == set(addresses[::2])


@pytest.mark.parametrize(("in_use", "taken"), [(PAIR, None), (PAIR[:1], "192.0.2.16/32")])
def test_a_low_pool_leaves_a_block_that_is_full_or_cannot_be_split(api, in_use, taken):
    join(api, "one").node.create(PAIR)
    if taken:
        join(api, "two").node.create(ipset.parse(taken))
    before = api.cidrs()

    trim(restart(api, "one", {"a": tuple(in_use)}), scarce=STORAGE.usable[4])

    assert api.cidrs() == before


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
