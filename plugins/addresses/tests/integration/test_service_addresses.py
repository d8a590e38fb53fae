"""A pool whose record has the addresses of LoadBalancer Services."""

import pytest

from dragoman_addresses.model.spec import POOLS
from dragoman_hookspecs import DeviceError
from tests.objects.addresses import address_pool, with_service_addresses

from .world import OWNER, until

LAN = f"{POOLS}/lan"
IPV4 = {"cidr": "203.0.113.0/24", "start": "203.0.113.1", "end": "203.0.113.6"}
IPV6 = {"cidr": "2001:db8:1::/64", "start": "2001:db8:1::1", "end": "2001:db8:1::6"}
ALL_BUT_4 = [f"{start}{host}" for start in ("203.0.113.", "2001:db8:1::") for host in (1, 2, 3, 5, 6)]


def create(world, *spans, ranges=(IPV4, IPV6), **spec):
    world.api.create(POOLS, with_service_addresses(address_pool("lan", *ranges, **spec), *spans))


def start(world, agent, pod, **options):
    (request,) = world.schedule(pod, "a", pool="lan", **options)
    return agent.assign(request)


@pytest.mark.parametrize("spec", [{}, {"stable": True}, {"network": "blue"}], ids=str)
def test_none_is_drawn_and_the_error_of_the_full_pool_counts_them(world, spec):
    create(world, *ALL_BUT_4, **spec)
    agent = world.agent("a")

    assert set(start(world, agent, "db-0").assigned.addresses) == {"203.0.113.4/24", "2001:db8:1::4/64"}
    with pytest.raises(DeviceError, match=r"are taken: 1 by pods[^,]*, 5 by LoadBalancer Services;"):
        start(world, agent, "db-1")


def test_none_is_drawn_from_a_block_that_the_node_already_has(world):
    create(world)
    agent = world.agent("a")
    agent.release(start(world, agent, "first"))

    world.api.update(LAN, with_service_addresses(world.api.get(LAN), *ALL_BUT_4))

    assert set(start(world, agent, "second").assigned.addresses) == {"203.0.113.4/24", "2001:db8:1::4/64"}


def test_a_fixed_a_requested_and_an_earlier_stable_address_are_served(world):
    create(world, stable=True, fixed=[{"namespace": "shop", "statefulSet": "hub", "addresses": ["203.0.113.9"]}])
    agent = world.agent("a")
    earlier = start(world, agent, "db-0")
    agent.release(earlier)
    addresses = [each.partition("/")[0] for each in earlier.assigned.addresses]
    requested = next(each for each in ("203.0.113.1", "203.0.113.2") if each not in addresses)

    world.api.update(LAN, with_service_addresses(world.api.get(LAN), *addresses, requested, "203.0.113.9"))

    agent = world.agent("a", wait=10)
    assert start(world, agent, "db-0").assigned.addresses == earlier.assigned.addresses
    assert f"{requested}/24" in start(world, agent, "web", owner=None, requested=(requested,)).assigned.addresses
    assert "203.0.113.9/24" in start(world, agent, "hub-0", owner=OWNER | {"name": "hub"}).assigned.addresses


def test_they_are_not_free_and_not_reserved(world):
    def counts():
        status = world.api.get(LAN).get("status", {})
        return status.get("size"), status.get("free"), status.get("unclaimed"), status.get("reserved")

    # The node's block makes the controller count one of the two segments address by address.
    create(world, "10.1.0.7", "10.1.1.7-10.1.1.8", ranges=[{"cidr": "10.1.0.0/23"}])
    world.controller()
    until(lambda: counts() == (510, 507, 507, None), "three addresses are missing")
    start(world, world.agent("a"), "web", requested=("10.1.0.7",))

    world.api.update(LAN, with_service_addresses(world.api.get(LAN), "10.1.0.7-10.1.0.8", "10.1.1.7-10.1.1.9"))

    until(lambda: counts() == (510, 505, 505, None), "five addresses are missing")
