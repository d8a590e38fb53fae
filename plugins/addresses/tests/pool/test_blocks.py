"""How a node takes, verifies and returns AddressBlocks."""

import hashlib

import pytest

from dragoman_addresses.model.blocks import HOLDER_LABEL, WANTED, NodeBlocks, State, network_of
from dragoman_addresses.model.spec import BLOCKS
from dragoman_hookspecs import ApiRefused, DeviceError
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet
from tests.objects.addresses import NODES, node_object

from .cluster import Observed, node_blocks

NETWORK, OTHER = ipset.parse("192.0.2.16/29"), ipset.parse("192.0.2.32/29")


def addresses(*cidrs):
    return IpSet(map(ipset.parse, cidrs))


@pytest.fixture
def one(api):
    return node_blocks(api, "one")


@pytest.mark.parametrize(
    ("cidr", "name", "segment"),
    [
        ("192.0.2.16/29", "192.0.2.16-29", "192.0.2.0-24"),
        ("fd00::1ff/128", f"fd00{'.0000' * 6}.01ff-128", f"fd00{'.0000' * 6}.0100-120"),
    ],
)
def test_a_block_has_the_name_and_labels_by_which_every_release_finds_it(api, one, cidr, name, segment):
    one.create(ipset.parse(cidr))

    block = api.get(f"{BLOCKS}/{name}")
    holder = hashlib.sha256(b"net.example.com/one").hexdigest()[:32]
    assert block["spec"] == {"cidr": cidr, "nodeName": "one"}
    assert block["metadata"]["labels"] == {"dragoman.dev/holder": holder, "dragoman.dev/segment": segment}
    assert "ownerReferences" not in block["metadata"]


def test_the_segment_label_of_a_named_network_is_a_digest_that_fits_any_name(api, one):
    one.create(ipset.parse("192.0.2.16/29@blue"))
    labels = api.get(f"{BLOCKS}/192.0.2.16-29.blue")["metadata"]["labels"]
    assert labels["dragoman.dev/segment"] == hashlib.sha256(b"192.0.2.0-24.blue").hexdigest()[:32]


@pytest.mark.parametrize(
    ("usable", "wanted", "size"),
    [
        (["10.0.0.0/24"], 8, 8),
        (["10.0.0.0/24"], 7, 4),
        (["10.0.0.0/16"], 64, 16),
        (["10.0.0.0/26"], 8, 4),
        (["10.0.0.0/29"], 8, 1),
        ([f"10.0.0.{start}/30" for start in range(0, 256, 8)], 8, 4),
    ],
)
def test_a_block_is_the_largest_network_that_is_wanted_and_a_16th_of_what_its_segment_has(one, usable, wanted, size):
    block = one.take(addresses(*usable), wanted)

    assert (len(block.network), block.state) == (size, State.HELD)
    assert not IpSet([block.network]) - addresses(*usable)


@pytest.mark.parametrize(("node", "driver"), [("two", "net.example.com"), ("one", "other.example.com")])
def test_a_block_that_overlaps_another_holders_is_not_verified(api, one, node, driver):
    other, inner = node_blocks(api, node, driver), ipset.parse("192.0.2.18/31")

    assert one.verify(one.create(NETWORK))
    assert one.verify(one.create(ipset.parse("192.0.2.20/32")))
    assert other.create(NETWORK) is None
    assert not other.verify(other.create(inner))
    assert all(other.verify(other.create(ipset.parse(cidr))) for cidr in ("192.0.2.8/29", "192.0.2.24/29"))


def of_reservation(api, uid):
    owner = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressReservation", "name": uid, "uid": uid}
    return NodeBlocks(api, "", "net.example.com", owner)


def test_each_reservation_has_blocks_of_its_own_that_end_with_it(api):
    first, second = of_reservation(api, "first"), of_reservation(api, "second")
    first.create(NETWORK)

    ours, (other,) = second.covering(NETWORK[0])
    assert (ours, api.list(second.path)) == ([], [])
    assert [owner["uid"] for owner in other["metadata"]["ownerReferences"]] == ["first"]


def test_a_block_of_a_named_network_is_hidden_from_the_agents_that_would_delete_it(api, one):
    one.create(ipset.parse("192.0.2.16/29@blue"))
    holder = hashlib.sha256(b"net.example.com/one").hexdigest()[:32]
    assert (len(api.list(one.path)), api.list(f"{BLOCKS}?labelSelector={HOLDER_LABEL}={holder}")) == (1, [])


def test_the_block_with_an_address_is_found_behind_others_of_its_segment(api, one):
    two = node_blocks(api, "two")
    two.create(OTHER)
    two.create(NETWORK)

    _, others = one.covering(NETWORK[0])
    assert [each["spec"]["cidr"] for each in others] == ["192.0.2.16/29"]


def test_only_nodes_are_asked_and_only_for_blocks_with_the_wanted_addresses(api, one):
    two = node_blocks(api, "two")
    two.create(NETWORK)
    two.create(OTHER)
    of_reservation(api, "stable").create(ipset.parse("192.0.2.24/32"))

    one.ask_for_any(addresses("192.0.2.16/28"))

    asked = [each for each in api.list(BLOCKS) if WANTED in each["metadata"].get("annotations", ())]
    assert [each["spec"]["cidr"] for each in asked] == ["192.0.2.16/29"]


def test_the_loser_of_a_race_returns_its_block(api, one):
    def compete():
        if api.requests[-1:] == ["create"] and not one.blocks:
            one.create(NETWORK)

    api.put(NODES, node_object("two"))
    two = NodeBlocks(Observed(api, compete), "two", "net.example.com")

    assert two.take(IpSet([NETWORK]), 1) is None
    assert (api.cidrs(), two.blocks) == ({"192.0.2.16/29"}, {})


def test_a_node_that_always_loses_gives_up(api, one):
    api.errors["create"] = ApiRefused("already exists", status=409)
    with pytest.raises(DeviceError, match="other nodes were faster"):
        one.take(IpSet([NETWORK]), 1)


def test_a_refusal_is_not_taken_for_a_lost_race(api, one):
    block = one.create(NETWORK)
    api.errors = dict.fromkeys(("create", "delete"), ApiRefused("forbidden", status=403))

    with pytest.raises(ApiRefused):
        one.create(OTHER)
    with pytest.raises(ApiRefused):
        one.give_back(block)
    assert [each.state for each in one.blocks.values()] == [State.RETURNING]


@pytest.mark.parametrize("action", [NodeBlocks.verify, NodeBlocks.give_back])
def test_a_block_that_was_deleted_and_taken_by_another_node_is_forgotten_and_left_alone(api, one, action):
    block = one.create(NETWORK)
    api.delete_blocks()
    node_blocks(api, "two").create(NETWORK)

    assert not action(one, block)
    assert (api.cidrs(), one.blocks) == ({"192.0.2.16/29"}, {})


@pytest.mark.parametrize(
    ("spec", "size"), [({"cidr": "10.0.0.0/24"}, 256), ({"cidr": "10.0.0.0/23"}, 0), ({"cidr": "x"}, 0), ({}, 0)]
)
def test_a_malformed_block_covers_nothing(spec, size):
    assert len(network_of({"spec": spec})) == size
