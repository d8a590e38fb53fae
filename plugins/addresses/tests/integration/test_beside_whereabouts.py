"""Nodes and whereabouts assign from one range."""

import pytest

from dragoman_addresses.model.spec import BLOCKS, POOLS
from dragoman_hookspecs import ApiRefused, DeviceError
from tests.objects.addresses import address_pool

from .whereabouts import GROUP, IP_POOLS, RESERVATIONS, Whereabouts
from .world import PODS, Filtered, until

SUBNET, NAME, SLICE, FIRST, SECOND = "203.0.113.0/28", "203.0.113.0-28", "203.0.113.0/30", "203.0.113.1", "203.0.113.2"
WRITES = ("create", "update", "delete")
OVERLAPPING = RESERVATIONS.rpartition("/")[2]


@pytest.fixture
def whereabouts(world):
    world.api.create(POOLS, address_pool("shared", {"cidr": SUBNET, "end": SECOND}, whereabouts={}))
    return Whereabouts(world.api)


def assign(world, agent, *requested):
    return agent.assign(*world.schedule("web", "a", pool="shared", requested=requested))


def host(lease):
    return lease.assigned.addresses[0].partition("/")[0]


def without_right(world, verbs, path):
    cluster = Filtered(world.api)
    cluster.refuse(403, verbs, path)
    return cluster


@pytest.mark.variation
@pytest.mark.parametrize(
    ("network", "subnet", "ours", "later", "node", "theirs"),
    [
        ("", SUBNET, FIRST, SLICE, "b", SECOND),
        ("", SUBNET, FIRST, "203.0.113.0/24", "", SECOND),
        ("blue", SUBNET, FIRST, SLICE, "b", SECOND),
        ("blue", "2001:db8:1::/120", "2001:db8:1::1", "2001:db8:1::/112", "", "2001:db8:1::2"),
    ],
)
def test_an_ip_pool_that_is_created_later_skips_our_address(world, network, subnet, ours, later, node, theirs):
    world.api.create(POOLS, address_pool("shared", subnet, whereabouts={"networkName": network}))
    agent = world.agent("a")
    assign(world, agent, ours)
    agent.call("stop")
    assert Whereabouts(world.api, network).add("old", later, node) == theirs


def test_a_new_ip_pool_gets_our_entry_which_counts_without_the_check_of_overlapping_ranges(world, whereabouts):
    assign(world, world.agent("a", idle=3600), FIRST)
    for node, subnet in (("b", SLICE), ("c", "203.0.113.0/29")):
        whereabouts.create(subnet, node)
        until(lambda node=node: any(each.startswith(node) for each in whereabouts.entries()), "it has our entry")
    assert whereabouts.add("old", SLICE, "b", overlapping=False) == SECOND


def test_an_address_that_a_new_ip_pool_takes_at_the_same_moment_is_given_up(world, whereabouts):
    cluster = Filtered(world.api)

    def overtake(verb, path):
        if verb == "create" and OVERLAPPING in path and not whereabouts.reservations():
            (ours,) = whereabouts.entries()[NAME]
            theirs.append(whereabouts.add("old", f"{ours}/32", "b"))

    theirs, cluster.before = [], overtake
    ours = host(assign(world, world.agent("a", cluster=cluster)))
    assert sorted([ours, *theirs]) == [FIRST, SECOND]
    until(lambda: whereabouts.entries()[NAME] == {ours: "a"}, "the entry of the first attempt is gone")


def test_an_address_with_only_a_reservation_of_whereabouts_is_not_free(world, whereabouts):
    for address in (FIRST, SECOND):
        whereabouts.reserve(address, "old")
    with pytest.raises(DeviceError, match="exhausted"):
        assign(world, world.agent("a"))
    assert [each["spec"] for each in world.api.list(RESERVATIONS)] == [{"podref": "shop/old"}] * 2


def test_the_clean_up_keeps_our_entry_and_the_reservation_returns(world, whereabouts):
    agent = world.agent("a", idle=3600)
    lease = assign(world, agent, FIRST)
    for _ in range(3):
        whereabouts.clean_up()
        assert whereabouts.entries() == {NAME: {FIRST: "a"}}
        until(lambda: whereabouts.reservations() == {FIRST}, "the reservation is back")
    agent.release(lease)
    until(lambda: not whereabouts.entries(), "the entry is gone")
    assert not whereabouts.reservations()


def test_an_entry_whose_repair_met_a_conflict_is_written_in_the_next_pass(world, whereabouts):
    def conflict_once(verb, path):
        if verb == "update" and path.startswith(IP_POOLS) and not conflicts:
            conflicts.append(path)
            raise ApiRefused("conflict", status=409)

    conflicts, cluster = [], Filtered(world.api)
    assign(world, world.agent("a", idle=1, cluster=cluster), FIRST)
    cluster.before = conflict_once
    world.edit(f"{IP_POOLS}/{NAME}", allocations={})
    until(lambda: whereabouts.entries() == {NAME: {FIRST: "a"}}, "the entry is back")
    assert conflicts


def test_with_the_rights_of_the_last_release_pods_start_and_get_reservations_after_the_upgrade(world, whereabouts):
    agent = world.agent("a", cluster=without_right(world, (*WRITES, "list", "watch"), OVERLAPPING))
    lease = assign(world, agent, FIRST)
    until(lambda: world.reasons("a") == ["WhereaboutsNotWritable"], "the missing right is reported")
    agent.call("stop")
    assert (whereabouts.entries(), whereabouts.reservations()) == ({NAME: {FIRST: "a"}}, set())
    world.agent("a", lease)
    until(lambda: whereabouts.reservations() == {FIRST}, "the running pod has a reservation")


def test_what_a_crash_left_is_removed_although_the_lease_the_block_and_the_pool_are_gone(world, whereabouts):
    agent = world.agent("a")
    assign(world, agent, FIRST)
    agent.call("stop")
    for each in (f"{POOLS}/shared", *(f"{BLOCKS}/{block['metadata']['name']}" for block in world.api.list(BLOCKS))):
        world.api.delete(each)
    whereabouts.add("old", SUBNET)
    world.agent("a", idle=1)
    until(lambda: whereabouts.entries() == {NAME: {SECOND: "old"}}, "our entry is gone")
    assert whereabouts.reservations() == {SECOND}


def test_the_next_holder_replaces_what_a_lost_node_left_and_keeps_it_when_that_node_returns(world, whereabouts):
    lost = world.agent("a")
    lease = assign(world, lost, FIRST)
    assign(world, lost, SECOND)
    lost.call("stop")
    for each in world.api.list(BLOCKS):
        world.api.delete(f"{BLOCKS}/{each['metadata']['name']}")
    assign(world, world.agent("b"), FIRST)
    (taken,) = (each for each in world.api.list(RESERVATIONS) if each["spec"]["containerid"].endswith("/b"))
    world.agent("a", lease)
    until(lambda: SECOND not in whereabouts.entries()[NAME], "the node has looked")
    assert (whereabouts.entries(), world.api.list(RESERVATIONS)) == ({NAME: {FIRST: "b"}}, [taken])


STATUS = {"annotations": {"k8s.v1.cni.cncf.io/network-status": f'[{{"ips": ["{FIRST}"]}}]'}}
CLAIMS = {"resourceClaims": [{"name": "gpu", "resourceClaimName": "gpu"}]}


@pytest.mark.parametrize(("metadata", "spec"), [({}, {}), (STATUS, CLAIMS)])
def test_without_the_right_to_write_nothing_is_assigned_beside_a_pod_of_whereabouts(world, whereabouts, metadata, spec):
    world.api.create(PODS, {"metadata": {"name": "old", **metadata}, "spec": spec})
    whereabouts.add("old", SUBNET)
    with pytest.raises(DeviceError, match=r"whereabouts also assigns .*pod shop/old.*writeWhereabouts=true"):
        assign(world, world.agent("a", cluster=without_right(world, WRITES, GROUP)))


def test_without_the_right_to_write_stale_entries_are_skipped_and_a_duplicate_is_reported(world, whereabouts):
    world.api.create(PODS, {"metadata": {"name": "moved"}, "spec": CLAIMS})
    whereabouts.add("moved", SUBNET)
    agent = world.agent("a", idle=1, cluster=without_right(world, WRITES, GROUP))
    lease = assign(world, agent)
    assert host(lease) == SECOND
    until(lambda: world.reasons("a") == ["WhereaboutsNotWritable"], "the risk is reported")
    assert whereabouts.add("new", SUBNET) == SECOND
    until(lambda: world.reasons("a") == ["AddressAssignedByWhereabouts"], "the duplicate is reported")
    agent.release(lease)
    until(lambda: not world.reasons("a"), "the problem has ended")


def test_a_stable_address_stays_out_of_its_reach_between_two_pods(world, whereabouts):
    world.edit(f"{POOLS}/shared", stable=True)
    agent = world.agent("a")
    whereabouts.add("old", SUBNET)
    with pytest.raises(DeviceError, match=f"whereabouts has assigned the requested address {FIRST}"):
        agent.assign(*world.schedule("db-1", "a", pool="shared", requested=(FIRST,)))
    lease = agent.assign(*world.schedule("db-0", "a", pool="shared"))
    agent.release(lease)
    until(lambda: None in world.holders(), "the pod has ended")
    assert (host(lease), whereabouts.add("next", SUBNET)) == (SECOND, "203.0.113.3")
    assert host(agent.assign(*world.schedule("db-0", "a", pool="shared"))) == SECOND


def test_the_addresses_of_whereabouts_do_not_count_as_free(world, whereabouts):
    whereabouts.add("old", SUBNET)
    for pod in ("far", "farther"):
        Whereabouts(world.api, "other").add(pod, SUBNET)
    world.controller()
    until(lambda: world.api.get(f"{POOLS}/shared").get("status", {}).get("free") == 1, "one of two is free")
