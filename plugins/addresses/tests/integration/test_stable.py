"""Stable and requested addresses as pods move between nodes."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from dragoman_addresses.model._reservations import RESERVATIONS, Reservation
from dragoman_addresses.model.blocks import NodeBlocks
from dragoman_addresses.model.spec import BLOCKS, POOLS
from dragoman_hookspecs import (
    DeviceError,
    DragomanError,
)
from dragoman_kit.pools import ipset
from tests.objects.addresses import NODES, OUT_OF_SERVICE, address_pool, claim

from .world import CLAIMS, DRIVER, OWNER, PODS, SETS, identity, until


@pytest.mark.variation
@pytest.mark.parametrize("claim", [None, "uplink"])
def test_each_device_keeps_its_addresses_and_mac_on_another_node(world, claim):
    a, b = world.agent("a"), world.agent("b", wait=20)
    first = [a.assign(each) for each in world.schedule("db-0", "a", claim=claim, count=2)]
    other = a.assign(*world.schedule("db-1", "a"))
    assert len({part for each in (*first, other) for part in (*each.assigned.addresses, each.assigned.mac)}) == 9
    for lease in first:
        a.release(lease)
    second = [
        b.assign(each) for each in reversed(world.schedule("web" if claim else "db-0", "b", claim=claim, count=2))
    ]
    assert list(map(identity, reversed(second))) == list(map(identity, first))


@pytest.mark.variation
def test_a_pod_without_an_identity_gets_an_ordinary_address_that_is_not_reserved(world):
    a, b = world.agent("a"), world.agent("b")
    kept = a.assign(*world.schedule("db-0", "a"))
    a.release(kept)
    owner = OWNER | {"kind": "ReplicaSet"}
    leases = [b.assign(*world.schedule("db-7", "b", owner=owner)) for _ in range(13)]
    assert len({each.assigned.addresses[0] for each in (kept, *leases)}) == 14
    assert {each.assigned.mac for each in leases} == {None}
    assert len(world.holders()) == 1


def test_a_reservation_that_was_taken_since_it_was_read_is_not_deleted(world):
    a = world.agent("a")
    a.release(a.assign(*world.schedule("db-0", "a")))
    (unused,) = map(Reservation, world.api.list(RESERVATIONS))
    a.assign(*world.schedule("db-0", "a"))
    unused.delete_if_unused(world.api)
    (kept,) = world.api.list(RESERVATIONS)
    assert "deletionTimestamp" not in kept["metadata"]


def test_after_a_forced_deletion_the_pod_waits_until_the_node_is_out_of_service(world, caplog):
    world.controller()
    a, b = world.agent("a"), world.agent("b")
    old = a.assign(*world.schedule("db-0", "a"))
    a.call("stop")
    (request,) = world.schedule("db-0", "b")
    with pytest.raises(DeviceError, match="pod db-0 may still be in use by an earlier pod on node a"):
        b.assign(request)
    b.call("stop")

    world.edit(f"{NODES}/a", taints=[{"key": OUT_OF_SERVICE, "effect": "NoExecute"}])
    assert identity(world.agent("b", wait=20).assign(request)) == identity(old)

    returned = world.agent("a", old)
    until(lambda: "was taken from this node" in caplog.text, "the old node notices")
    returned.release(old)
    with pytest.raises(DeviceError, match="earlier pod on node b"):
        world.agent("c").assign(*world.schedule("db-0", "c"))


def test_a_deleted_node_loses_only_the_addresses_of_pods_that_are_gone(world):
    a = world.agent("a")
    for pod in ("db-0", "db-1"):
        a.assign(*world.schedule(pod, "a"))
    a.call("stop")
    world.api.delete(f"{NODES}/a")
    world.api.delete(f"{PODS}/db-1")
    world.controller(grace_seconds=0.2)
    until(lambda: world.holders() == ["a", None], "the second is released")


def test_a_node_whose_reservation_was_released_by_mistake_holds_it_again(world):
    world.agent("a").assign(*world.schedule("db-0", "a"))
    (body,) = world.api.list(RESERVATIONS)
    world.api.update(
        f"{RESERVATIONS}/{body['metadata']['name']}",
        body | {"metadata": body["metadata"] | {"labels": {}}, "spec": body["spec"] | {"nodeName": ""}},
    )
    until(lambda: world.holders() == ["a"], "the node has noticed")


def test_after_a_lost_ledger_only_addresses_that_no_pod_can_have_are_released(world):
    a = world.agent("a")
    leases = [a.assign(*world.schedule(f"db-{number}", "a")) for number in range(3)]
    a.call("stop")
    for name in ("db-1", "db-2"):
        world.api.delete(f"{PODS}/{name}")
    a = world.agent("a", unrecorded=lambda: [leases[1].assigned.addresses[0].partition("/")[0]])
    until(lambda: world.holders() == ["a", "a", None], "the last is released")
    assert identity(a.assign(*world.schedule("db-2", "a"))) == identity(leases[2])
    assert world.holders() == ["a"] * 3


class Crashing:
    """A connection that carries out so many writes, loses the answer to the last, and is dead from then on."""

    def __init__(self, api, writes):
        self._api, self.writes = api, writes

    def __getattr__(self, verb):
        def call(*arguments, **options):
            answer = getattr(self._api, verb)(*arguments, **options) if self.writes > 0 else None
            self.writes -= verb in ("create", "update", "delete")
            if self.writes <= 0:
                raise DragomanError("no answer")
            return answer

        return getattr(self._api, verb) if verb == "watch" else call


@pytest.mark.variation
@pytest.mark.parametrize("writes", [1, 2, 3, 4])
def test_an_agent_that_dies_at_any_write_leaks_nothing(world, writes):
    (request,) = world.schedule("db-0", "a")
    dying = world.agent("a", cluster=Crashing(world.api, writes))
    with pytest.raises(DragomanError, match="no answer"):
        dying.assign(request)
    dying.call("stop")
    (request_on_b,) = world.schedule("db-0", "b")
    world.agent("a", request.lease).release(request.lease)
    lease = world.agent("b", wait=20).assign(request_on_b)
    assert {each.partition("/")[0] for each in world.cidrs()} == {
        each.partition("/")[0] for each in lease.assigned.addresses
    }


def test_an_interrupted_attempt_does_not_wait_for_an_address_that_another_node_won(world):
    (request,) = world.schedule("db-0", "a")
    dying = world.agent("a", cluster=Crashing(world.api, 2))
    with pytest.raises(DragomanError, match="no answer"):
        dying.assign(request)
    dying.call("stop")
    (lost,) = map(ipset.parse, world.cidrs())
    NodeBlocks(world.api, "b", DRIVER).create(won := ipset.enclosing(lost.start, 2))
    lease = world.agent("a", request.lease).assign(request)
    assert ipset.number(lease.assigned.addresses[0]) not in won


def test_a_pool_whose_network_is_edited_does_not_assign_its_addresses_again(world):
    (request,) = world.schedule("web", "a", pool="plain")
    world.edit(path := f"{POOLS}/plain", ranges=[{"cidr": "198.51.100.0/24", "start": "198.51.100.254"}])
    (address,) = world.agent("a").assign(request).assigned.addresses
    body = world.api.get(name := f"{CLAIMS}/{request.allocation.claim_name}")
    data = {"apiVersion": "status.dragoman.dev/v1", "config": {"addressFrom": {"pool": "plain"}}}
    entry = {"driver": DRIVER, "pool": "a", "device": "mv0", "data": data | {"addresses": {"addresses": [address]}}}
    world.api.update(f"{name}/status", body | {"status": body["status"] | {"devices": [entry]}})
    world.api.update(f"{path}/status", world.api.get(path) | {"status": {"size": 1}})
    world.edit(path, network="blue")
    (second,) = world.schedule("api", "b", pool="plain")
    with pytest.raises(DeviceError, match="check that dragoman controller runs"):
        world.agent("b").assign(second)
    world.controller()
    until(lambda: world.api.get(path)["status"].get("network") == "blue", "the controller has seen the change")
    with pytest.raises(DeviceError, match="is exhausted"):
        world.agent("b").assign(second)


def test_of_nodes_that_race_for_one_owner_only_one_wins(world):
    attempts = [(world.agent(node), *world.schedule("db-0", node)) for node in "abc"]
    with ThreadPoolExecutor(3) as threads:
        results = [threads.submit(provider.assign, request) for provider, request in attempts]
    assert sorted(type(each.exception()).__name__ for each in results) == [
        "AddressUnavailable",
        "AddressUnavailable",
        "NoneType",
    ]


@pytest.mark.variation
def test_a_replica_that_is_slow_to_terminate_keeps_its_addresses_and_one_that_runs_without_them_does_not(world):
    world.controller(retention_seconds=0)
    a = world.agent("a", wait=20)
    leases = [a.assign(*world.schedule(f"db-{number}", "a")) for number in range(2)]
    for path in (f"{PODS}/db-0", f"{PODS}/db-1"):
        pod = world.api.update(f"{path}/status", world.api.get(path) | {"status": {"phase": "Running"}})
        world.api.update(path, pod | {"metadata": pod["metadata"] | {"finalizers": ["example.com/slow"]}})
    world.api.delete(f"{PODS}/db-0")
    for lease in leases:
        a.release(lease)

    def names():
        return [each["metadata"]["name"].split(".")[1] for each in world.api.list(RESERVATIONS)]

    until(lambda: "db-1" not in names(), "the running replica's addresses are freed")
    assert names() == ["db-0"]


@pytest.mark.variation
def test_addresses_are_freed_when_their_owner_is_gone_but_not_by_a_scale_down_or_while_in_use(world):
    world.controller(retention_seconds=0)
    a = world.agent("a", wait=20)
    leases = [a.assign(*world.schedule(f"db-{number}", "a")) for number in range(2)]
    named = a.assign(*world.schedule("web", "a", claim="uplink"))
    world.edit(f"{SETS}/db", replicas=0)
    for number, lease in enumerate(leases):
        world.api.delete(f"{PODS}/db-{number}")
        a.release(lease)
    until(lambda: world.holders() == [None, None, "a"], "the pods have ended")
    world.api.delete(f"{CLAIMS}/uplink")
    a.release(named)
    until(lambda: world.holders() == [None, None] and len(world.cidrs()) == 4, "only the claim's addresses are freed")

    returned = a.assign(*world.schedule("db-1", "a"))
    assert identity(returned) == identity(leases[1])
    world.api.delete(f"{SETS}/db")
    until(lambda: world.holders() == ["a"], "db-0 is freed")
    world.api.delete(f"{PODS}/db-1")
    a.release(returned)
    until(lambda: not world.holders() and not world.cidrs(), "all are freed")


@pytest.mark.variation
def test_a_pool_that_is_no_longer_stable_frees_unheld_addresses_at_once_and_a_deleted_pool_keeps_them(world):
    world.api.create(POOLS, address_pool("deleted", "203.0.113.0/24", stable=True))
    a = world.agent("a")
    ended = [a.assign(*world.schedule("db-0", "a", pool=pool)) for pool in ("stable", "deleted")]
    running = a.assign(*world.schedule("web", "a", claim="uplink"))
    world.api.delete(f"{PODS}/db-0")
    world.api.delete(f"{SETS}/db")
    for lease in ended:
        a.release(lease)
    world.controller()

    world.api.delete(f"{POOLS}/deleted")
    until(lambda: world.reasons("") == ["AddressPoolMissing"], "the reservation without a pool is reported")
    assert len(world.holders()) == 3  # The StatefulSet is gone, but its retention time is not over.

    world.edit(f"{POOLS}/stable", stable=False)
    until(lambda: world.holders() == [None, "a"], "the unheld reservation is deleted")
    a.release(running)
    until(lambda: [each["spec"]["pool"] for each in world.api.list(RESERVATIONS)] == ["deleted"], "and the other")

    world.api.create(POOLS, address_pool("deleted", "203.0.113.0/24", stable=True))
    until(lambda: not world.reasons(""), "the problem clears")


@pytest.mark.parametrize("node", ["a", pytest.param("b", marks=pytest.mark.variation)])
def test_the_pool_of_a_renamed_definition_does_not_assign_the_address_of_a_running_pod(world, node):
    only = {"cidr": "203.0.113.0/24", "start": "203.0.113.9", "end": "203.0.113.9"}
    world.api.create(POOLS, address_pool("lan", only, network="lan"))
    agents = {name: world.agent(name) for name in "ab"}
    old = agents["a"].assign(*world.schedule("old", "a", pool="lan"))
    if node == "b":  # Only the controller can tell another node.
        reported = claim("old", *old.assigned.addresses, pool="lan", network="lan", namespace="shop")
        spec = {"devices": {"requests": [{"name": "net", "exactly": {"deviceClassName": "lan"}}]}}
        stored = world.api.create(CLAIMS, {"metadata": reported["metadata"], "spec": spec})
        world.api.update(f"{CLAIMS}/old-nic/status", stored | {"status": reported["status"]})
        world.controller()
        until(lambda: world.api.get(f"{POOLS}/lan").get("status", {}).get("used"), "the controller runs")

    world.api.delete(f"{POOLS}/lan")
    renamed = address_pool("office", only, network="office")
    renamed["metadata"]["annotations"] = {"dragoman.dev/origin": "network shop/office"} if node == "b" else {}
    world.api.create(POOLS, renamed)

    with pytest.raises(DeviceError, match="is exhausted"):
        agents[node].assign(*world.schedule("new", node, pool="office"))


def test_a_claim_that_returns_within_the_retention_time_keeps_its_address_even_if_blocks_were_deleted(world):
    a = world.agent("a", wait=20)
    first = a.assign(*world.schedule("web", "a", claim="uplink"))
    world.api.delete(f"{CLAIMS}/uplink")
    a.release(first)
    until(lambda: world.holders() == [None], "it is released")
    before = world.cidrs()
    for block in world.api.list(BLOCKS):
        world.api.delete(f"{BLOCKS}/{block['metadata']['name']}")
    world.controller()
    until(lambda: world.cidrs() == before, "the blocks are back")
    assert identity(a.assign(*world.schedule("web", "a", claim="uplink"))) == identity(first)


def test_an_excluded_or_newly_requested_address_replaces_the_kept_one(world):
    a = world.agent("a", wait=20)
    first = a.assign(*world.schedule("db-0", "a", requested=("192.0.2.5", "2001:db8::5")))
    assert first.assigned.addresses == ("192.0.2.5/28", "2001:db8::5/64")
    with pytest.raises(DeviceError, match=r"192\.0\.2\.5 is in use by pod shop/db-0 on node a"):
        world.agent("b").assign(*world.schedule("db-1", "b", requested=("192.0.2.5",)))
    a.release(first)
    ranges = [{"cidr": "192.0.2.0/28", "start": "192.0.2.9", "end": "192.0.2.9"}, {"cidr": "2001:db8::/64"}]
    world.edit(f"{POOLS}/stable", ranges=ranges)
    second = world.agent("c", wait=20).assign(*world.schedule("db-0", "c", requested=("2001:db8::6",)))
    assert identity(second) == (("192.0.2.9/28", "2001:db8::6/64"), first.assigned.mac)
    assert world.cidrs() == {"192.0.2.9/32", "2001:db8::6/128"}


def test_a_requested_address_is_taken_from_another_nodes_block_once_it_is_free(world):
    a, b = world.agent("a"), world.agent("b", wait=20)
    leases = [a.assign(*world.schedule(f"web-{number}", "a", pool="plain")) for number in range(2)]
    assert len(world.cidrs()) == 1
    (request,) = world.schedule("web", "b", pool="plain", requested=(leases[0].assigned.addresses[0].split("/")[0],))
    for node in (a, world.agent("c")):
        with pytest.raises(DeviceError, match="is in use on node a"):
            node.assign(request)
    a.release(leases[0])
    assert b.assign(request).assigned.addresses == leases[0].assigned.addresses
    assert {each["spec"]["cidr"]: each["spec"]["nodeName"] for each in world.api.list(BLOCKS)} == {
        lease.assigned.addresses[0].replace("/24", "/32"): node for lease, node in zip(leases, "ba", strict=True)
    }


@pytest.mark.parametrize(
    ("address", "message"),
    [("198.51.100.255", "is excluded from"), ("2001:db8::1", "is in no range of"), ("198.51.100.9", "static address")],
)
def test_an_address_that_the_pool_cannot_assign_is_refused(world, address, message):
    (request,) = world.schedule("web", "a", pool="plain", requested=(address,))
    with pytest.raises(DeviceError, match=message):
        world.agent("a").assign(replace(request, in_use=("198.51.100.9/24",)))
