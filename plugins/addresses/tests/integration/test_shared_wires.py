"""The pools of two Multus definitions with host-local have one range on one wire."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from dragoman_addresses.model.spec import POOLS, read_pools
from dragoman_hookspecs import DeviceError
from dragoman_kit import generated
from tests.objects.addresses import address_pool

from .world import OWNER, identity, until

ETH1 = ("eth1", 0)


def pool(name, addresses="203.0.113.0/30", link=ETH1, **spec):
    body = address_pool(name, addresses, **{"network": name, "allowOverlap": True} | spec)
    return generated.with_link(body, *link) if link else body


def request(world, name, pod, node, owner=None, **options):
    return world.schedule(pod, node, pool=name, owner=owner, **options)[0]


def address(lease):
    return lease.assigned.addresses[0].partition("/")[0]


def move_to(world, name, link):
    world.api.update(f"{POOLS}/{name}", generated.with_link(world.api.get(f"{POOLS}/{name}"), *link))


@pytest.mark.parametrize(
    ("other", "skips"),
    [
        (pool("green"), True),
        (pool("green", "203.0.0.0/16"), True),
        (pool("green", "203.0.113.4/30"), False),
        (pool("green", link=("eth2", 0)), False),
        (pool("green", link=("eth1", 7)), False),
        (pool("green", link=("", 0)), False),
        (pool("green", link=None), False),
        (pool("green", network="blue"), False),
        (pool("green", whereabouts={}), False),
        (generated.annotated(pool("green"), generated.RETIRED_ANNOTATION, "true"), False),
        (generated.annotated(pool("green"), "network.dragoman.dev/network", "green"), False),
    ],
)
def test_only_pools_of_host_local_on_one_named_parent_and_vlan_skip_each_other(other, skips):
    pools = read_pools([pool("blue"), other])
    expected = [("green",), ("blue",)] if skips else [(), ()]
    assert [pools[name].other_networks for name in ("blue", "green")] == expected


def test_each_copy_of_a_definition_knows_the_other_networks():
    pools = read_pools([pool(f"{network}-{copy}", network=network) for network in "abc" for copy in range(100)])
    assert {(each.network, "".join(each.other_networks)) for each in pools.values()} == {
        ("a", "bc"),
        ("b", "ac"),
        ("c", "ab"),
    }


@pytest.mark.variation
def test_nodes_that_fill_the_range_at_once_assign_each_address_once(world):
    for name in ("blue", "green"):
        world.api.create(POOLS, pool(name, "203.0.113.0/28"))
    agents = {node: world.agent(node, wait=20) for node in "abc"}
    pods = [("abc"[number % 3], ("blue", "green")[number % 2], f"web-{number}") for number in range(14)]
    requests = [(agents[node], request(world, name, pod, node)) for node, name, pod in pods]

    with ThreadPoolExecutor(len(requests)) as threads:
        leases = list(threads.map(lambda each: each[0].assign(each[1]), requests))

    assert set(map(address, leases)) == {f"203.0.113.{host}" for host in range(1, 15)}
    with pytest.raises(DeviceError, match=r"all 14 IPv4 addresses .* are taken: 14 by pods"):
        world.agent("a", *leases[::3]).assign(request(world, "blue", "late", "a"))


@pytest.mark.variation
@pytest.mark.parametrize("stable", [False, True])
@pytest.mark.parametrize("with_controller", [False, True])
def test_an_address_passes_to_the_other_pool_once_its_pod_has_ended(world, stable, with_controller):
    one = {"cidr": "203.0.113.0/30", "end": "203.0.113.1"}
    world.api.create(POOLS, pool("blue", one))
    world.api.create(POOLS, pool("green", one, stable=stable))
    old_node = world.agent("a", idle=3600)
    old = old_node.assign(request(world, "blue", "web", "a"))
    if with_controller:
        world.controller()
        until(lambda: world.api.get(f"{POOLS}/green").get("status", {}).get("unclaimed") == 0, "green is counted")
    replica = request(world, "green", "db-0", "b", OWNER)
    with pytest.raises(DeviceError, match="exhausted"):
        world.agent("b").assign(replica)

    old_node.release(old)

    assert address(world.agent("b", wait=20).assign(replica)) == "203.0.113.1"


def test_a_block_from_before_the_pools_knew_each_other_gives_no_second_pod_an_address(world):
    world.api.create(POOLS, pool("blue"))
    world.api.create(POOLS, pool("green", link=None))
    green_node = world.agent("b", idle=3600)
    world.agent("a").assign(request(world, "blue", "web", "a", requested=("203.0.113.1",)))
    green_node.release(green_node.assign(request(world, "green", "twin", "b", requested=("203.0.113.1",))))

    move_to(world, "green", ETH1)

    assert address(green_node.assign(request(world, "green", "next", "b"))) == "203.0.113.2"


@pytest.mark.variation
def test_a_stable_address_that_both_pools_have_assigned_stays_with_each_replica(world):
    one = {"cidr": "203.0.113.0/30", "end": "203.0.113.1"}
    world.api.create(POOLS, pool("blue", one, stable=True))
    world.api.create(POOLS, pool("green", one, link=("eth2", 0), stable=True))
    agent = world.agent("a", wait=20)
    replicas = {"blue": "db-0", "green": "db-1"}
    before = {name: agent.assign(request(world, name, pod, "a", OWNER)) for name, pod in replicas.items()}
    world.controller()
    until(lambda: world.api.get(f"{POOLS}/green").get("status"), "green is counted")

    move_to(world, "green", ETH1)
    until(lambda: world.api.get(f"{POOLS}/blue")["status"].get("otherNetworks") == ["green"], "blue knows of green")

    for name, pod in replicas.items():
        agent.release(before[name])
        assert identity(agent.assign(request(world, name, pod, "a", OWNER))) == identity(before[name])
