"""A pod is replaced while its pool has no other address. No controller runs, so no pool counts as low."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from dragoman_addresses.model.spec import POOLS
from tests.objects.addresses import address_pool

from .whereabouts import Whereabouts
from .world import OWNER, until

ONE = {"cidr": "203.0.113.0/30", "end": "203.0.113.1"}


@pytest.fixture
def threads(world):
    with ThreadPoolExecutor(64) as threads:
        yield threads
        for each in world.providers:
            each.call("stop")


def request(world, pod, pool="full"):
    return world.schedule(pod, "a", pool=pool, owner=OWNER | {"kind": "ReplicaSet"})[0]


def waiting(threads, agent, *requests):
    """Assign in the background. Returns once each claim has tried, and one has tried again."""
    attempts = [0] * len(requests)

    def counted(index):
        def host_addresses():
            attempts[index] += 1
            return ()

        return replace(requests[index], host_addresses=host_addresses)

    calls = [threads.submit(agent.assign, counted(index)) for index in range(len(requests))]
    until(lambda: any(each.done() for each in calls) or (all(attempts) and max(attempts) > 1), "the claims wait")
    return calls


@pytest.mark.variation
@pytest.mark.parametrize("new_node", "ab")
@pytest.mark.parametrize("stable", [False, True])
def test_the_new_pod_gets_the_address_once_the_old_one_has_ended(world, threads, new_node, stable):
    world.api.create(POOLS, address_pool("full", ONE, stable=stable))
    agents = {node: world.agent(node, wait=20, idle=3600) for node in "ab"}
    old = agents["a"].assign(request(world, "old"))
    (new,) = waiting(threads, agents[new_node], *world.schedule("db-0", new_node, pool="full"))
    agents["a"].release(old)
    assert new.result().assigned.addresses == old.assigned.addresses


def test_a_free_address_in_the_block_of_another_node_is_handed_over(world):
    world.api.create(POOLS, address_pool("full", "203.0.113.0/24"))
    old = world.agent("a", idle=3600).assign(request(world, "old"))
    (block,) = world.cidrs()
    world.edit(f"{POOLS}/full", ranges=[{"cidr": block}])
    new = world.agent("b", wait=20).assign(request(world, "new"))
    assert new.assigned.addresses[0].partition("/")[0] != old.assigned.addresses[0].partition("/")[0]


def test_the_new_pod_gets_the_address_that_whereabouts_releases(world, threads):
    world.api.create(POOLS, address_pool("full", ONE, whereabouts={}))
    whereabouts = Whereabouts(world.api)
    address = whereabouts.add("old", ONE["cidr"])
    (new,) = waiting(threads, world.agent("a", wait=20), request(world, "new"))
    whereabouts.delete("old")
    assert new.result().assigned.addresses == (f"{address}/30",)


@pytest.mark.variation
def test_many_pods_are_replaced_at_once_beside_those_of_an_exhausted_pool(world, threads):
    world.api.create(POOLS, address_pool("full", "203.0.113.16/29"))
    world.api.create(POOLS, address_pool("exhausted", ONE))
    agent = world.agent("a", wait=20)
    agent.assign(request(world, "only", "exhausted"))
    old = [agent.assign(request(world, "old")) for _ in range(6)]
    requests = [request(world, "new", pool) for pool in ["exhausted"] * 9 + ["full"] * 6]
    calls = waiting(threads, agent, *requests)
    agent.assign(request(world, "other", "plain"))
    for each in old:
        agent.release(each)
    assert {each.result().assigned.addresses for each in calls[9:]} == {each.assigned.addresses for each in old}
    assert not any(each.done() for each in calls[:9])
