"""A reservation follows its pool, and the error of a full pool counts the reservations in it."""

import pytest

from dragoman_addresses.model._reservations import OUTSIDE_POOL, RESERVATIONS
from dragoman_addresses.model.spec import POOLS
from dragoman_hookspecs import DeviceError
from dragoman_kit import generated
from tests.objects.addresses import address_pool

from .world import OWNER, PODS, identity, until

pytestmark = pytest.mark.variation

STABLE = f"{POOLS}/stable"
OLD = [{"cidr": "192.0.2.0/28"}, {"cidr": "2001:db8::/64"}]
NEW = [{"cidr": "203.0.113.0/28"}, {"cidr": "2001:db8:1::/64"}]


def scaled_down(world, pod="db-0", pool="stable"):
    agent = world.agent("a")
    lease = agent.assign(*world.schedule(pod, "a", pool=pool))
    world.api.delete(f"{PODS}/{pod}")
    agent.release(lease)
    until(lambda: reservation(world, pod)["spec"].get("nodeName") is None, "it is released")
    return lease


def reservation(world, pod="db-0"):
    return next((each for each in world.api.list(RESERVATIONS) if f".{pod}." in each["metadata"]["name"]), None)


def is_counting(world):
    return generated.annotation(reservation(world), OUTSIDE_POOL)


def restart_controller(world, **settings):
    world.stop_controllers()
    world.controller(**settings)


def make_generated(world, **annotations):
    body = world.api.get(STABLE)
    body["metadata"]["annotations"] = {generated.ORIGIN_ANNOTATION: "network stable"} | annotations
    world.api.update(STABLE, generated.with_digest(body))


def test_only_the_unheld_address_that_has_left_the_pool_is_freed(world):
    _, ipv6 = scaled_down(world).assigned.addresses
    running = world.agent("b").assign(*world.schedule("db-1", "b"))
    kept = {address.partition("/")[0] for address in (ipv6, *running.assigned.addresses)}
    world.controller(retention_seconds=0.2)

    world.edit(STABLE, ranges=[NEW[0], OLD[1]])
    until(lambda: {cidr.partition("/")[0] for cidr in world.cidrs()} == kept, "the IPv4 address is free")

    world.edit(STABLE, ranges=NEW)
    until(lambda: world.holders() == ["b"] and len(world.cidrs()) == 2, "the reservation is gone")


def test_the_time_goes_on_through_a_restart_of_the_controller_and_another_edit(world):
    scaled_down(world)
    world.edit(STABLE, ranges=NEW)
    world.controller()
    before = until(lambda: is_counting(world), "the time has begun").partition('"since"')[2]

    world.edit(STABLE, detectConflicts=True)
    restart_controller(world)
    until(lambda: '"poolGeneration": 3' in is_counting(world), "the edit is seen")
    assert is_counting(world).endswith(before)

    restart_controller(world, retention_seconds=0.5)
    until(lambda: not world.cidrs(), "the addresses are free")


def test_a_range_that_returns_in_time_keeps_its_addresses(world):
    first = scaled_down(world)
    world.controller()
    world.edit(STABLE, ranges=NEW)
    until(lambda: is_counting(world), "the time has begun")

    world.edit(STABLE, ranges=OLD)
    until(lambda: not is_counting(world), "the time has stopped")
    assert identity(world.agent("b").assign(*world.schedule("db-0", "b"))) == identity(first)


def delete(world):
    world.api.delete(STABLE)


def make_invalid(world):
    world.edit(STABLE, ranges=[{"cidr": "203.0.113.0/28", "start": "10.0.0.1"}])


def overlap(world):
    world.edit(STABLE, ranges=[{"cidr": "198.51.100.0/24"}])
    body = world.api.get(STABLE)
    world.api.delete(STABLE)  # so that it is the newer pool
    world.api.create(POOLS, body | {"metadata": {"name": "stable"}})


def retire(world):
    world.edit(STABLE, ranges=NEW)
    make_generated(world, **{"dragoman.dev/retired": "true"})


def edit_ranges_by_hand(world):
    make_generated(world)
    world.edit(STABLE, ranges=NEW)


def turn_stable_off_by_hand(world):
    make_generated(world)
    world.edit(STABLE, stable=False)


@pytest.mark.parametrize(
    "change", [delete, make_invalid, overlap, retire, edit_ranges_by_hand, turn_stable_off_by_hand]
)
def test_a_pool_that_is_not_in_force_frees_nothing(world, change):
    world.api.create(POOLS, address_pool("control", "198.18.0.0/24", stable=True))
    scaled_down(world)
    scaled_down(world, "db-1", "control")
    before = reservation(world)
    change(world)
    world.controller(retention_seconds=0)
    until(lambda: all("status" in pool for pool in world.api.list(POOLS)), "the controller has seen the pools")

    world.edit(f"{POOLS}/control", ranges=[{"cidr": "198.18.1.0/24"}])
    until(lambda: not reservation(world, "db-1"), "a later edit of another pool has freed its address")
    assert reservation(world) == before


def test_a_replica_that_starts_during_a_hand_edit_does_not_lose_its_address(world):
    first = scaled_down(world)
    edit_ranges_by_hand(world)
    (request,) = world.schedule("db-0", "b")
    agent = world.agent("b")
    with pytest.raises(DeviceError, match=r"edited by hand.*make the change in network stable"):
        agent.assign(request)
    agent.call("stop")

    world.edit(STABLE, ranges=OLD, stable=False)
    assert identity(world.agent("b", request.lease).assign(request)) == identity(first)


def test_a_full_pool_counts_what_fills_it_and_names_no_pod(world):
    ranges = [{"cidr": "192.0.2.0/28", "end": "192.0.2.2"}]
    world.edit(STABLE, ranges=ranges)
    scaled_down(world, "db-0")
    scaled_down(world, "db-1")
    world.edit(STABLE, ranges=NEW)
    world.api.create(POOLS, address_pool("next", *ranges, stable=True))

    def refusal():
        with pytest.raises(DeviceError, match="is exhausted") as refused:
            world.agent("c").assign(*world.schedule("db-9", "c", pool="next"))
        return str(refused.value)

    message = refusal()
    assert "are taken: 2 by reservations of other pools, such as stable; 'kubectl get addressreservations'" in message
    assert "delete pods" not in message

    world.edit(f"{POOLS}/next", ranges=[ranges[0] | {"end": "192.0.2.5"}])
    scaled_down(world, "db-2", "next")
    agent = world.agent("b")
    agent.assign(*world.schedule("db-3", "b", pool="next"))
    agent.assign(*world.schedule("web", "b", pool="next", owner=OWNER | {"kind": "ReplicaSet"}))
    message = refusal()
    assert (
        "1 by pods or their nodes' blocks, 1 by pods with stable addresses, "
        "1 by reservations for pods that are not running, 2 by reservations of other pools"
    ) in message
    assert "delete pods" in message
    assert not any(name in message for name in ("shop", "db-", "web"))
