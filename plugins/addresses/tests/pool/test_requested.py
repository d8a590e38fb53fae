"""How a node obtains one particular address."""

from dataclasses import replace

import pytest

from dragoman_addresses.model.blocks import WANTED, State
from dragoman_addresses.model.spec import BLOCKS, read_pool
from dragoman_addresses.pool._waiting import AddressUnavailable
from dragoman_addresses.pool.blocks._requested import obtain, requested
from dragoman_hookspecs import AddressLease, Allocation, ApiRefused, AssignAddresses, Device, DragomanError, Parameters
from dragoman_kit.pools import ipset
from tests.objects.addresses import address_pool

from .cluster import Observed, node_blocks

ADDRESS, PAIR = ipset.number("192.0.2.5"), ipset.parse("192.0.2.4/31")


@pytest.fixture
def one(api):
    return node_blocks(api, "one")


def ask_for(address):
    """Ask a pool of two subnets, in which 192.0.2.1 is excluded and a node has 192.0.2.2."""
    pool = read_pool(address_pool("lan", {"cidr": "192.0.2.0/24", "exclude": ["192.0.2.1"]}, "2001:db8::/64"))
    allocation = Allocation(
        claim_uid="uid",
        claim_namespace="shop",
        claim_name="web",
        request="net",
        pool="one",
        device=Device(name="mv0", identity="tag:mv0"),
        parameters=Parameters(address_from={"pool": "lan"}, requested_addresses=(address,)),
    )
    request = AssignAddresses(lease=AddressLease.of(allocation), allocation=allocation)
    return requested(replace(request, in_use=["192.0.2.2"]), pool, all_pools=tuple)


def test_a_claim_may_ask_for_a_usable_address():
    assert ask_for("192.0.2.5") == {4: ADDRESS}


@pytest.mark.parametrize(
    ("address", "words"),
    [("192.0.2.1", "is excluded from"), ("192.0.2.2", "is in use by a node"), ("198.51.100.1", "is in no range of")],
)
def test_a_claim_may_not_ask_for_any_other(address, words):
    with pytest.raises(DragomanError, match=words):
        ask_for(address)


def test_a_free_address_gets_a_block_of_its_own_beside_another_nodes(api, one):
    node_blocks(api, "two").create(ipset.parse("192.0.2.6/31"))
    obtain(one, ADDRESS)
    assert [(ipset.cidr(each.network), each.state) for each in one.blocks.values()] == [("192.0.2.5/32", State.HELD)]


def test_an_address_in_a_block_of_the_node_needs_no_other(api, one):
    node_blocks(api, "one").create(PAIR)
    obtain(one, ADDRESS)
    assert (api.cidrs(), len(one.blocks)) == ({"192.0.2.4/31"}, 1)


def test_a_block_whose_return_may_still_take_effect_is_replaced(api, one):
    api.errors["delete"] = DragomanError("timed out")
    with pytest.raises(DragomanError):
        one.give_back(one.create(PAIR))
    api.errors.clear()
    obtain(one, ADDRESS)
    assert api.cidrs() == {"192.0.2.5/32"}


def test_the_node_that_has_the_address_is_asked_once_and_keeps_its_annotations(api, one):
    node_blocks(api, "two").create(PAIR)
    (block,) = api.list(BLOCKS)
    block["metadata"]["annotations"] = {"note": "kept"}
    for _ in range(2):
        with pytest.raises(AddressUnavailable, match="in use on node two"):
            obtain(one, ADDRESS)
    (block,) = api.list(BLOCKS)
    assert (block["metadata"]["annotations"], api.requests.count("update")) == ({"note": "kept", WANTED: "true"}, 1)


@pytest.mark.parametrize(("status", "error"), [(404, AddressUnavailable), (409, AddressUnavailable), (403, ApiRefused)])
def test_only_a_block_that_has_changed_is_asked_for_again(api, one, status, error):
    node_blocks(api, "two").create(PAIR)
    api.errors["update"] = ApiRefused("refused", status=status)
    with pytest.raises(error):
        obtain(one, ADDRESS)


@pytest.mark.parametrize("theirs", ["192.0.2.5/32", "192.0.2.4/31"])
def test_the_loser_of_a_race_leaves_no_block(api, theirs):
    def interfere():
        if "list" in api.requests and not api.cidrs():
            node_blocks(api, "two").create(ipset.parse(theirs))

    with pytest.raises(AddressUnavailable, match="at the same moment"):
        obtain(node_blocks(Observed(api, interfere), "one"), ADDRESS)
    assert {each["spec"]["nodeName"] for each in api.list(BLOCKS)} == {"two"}
