"""Two routers, each with a claim for a fixed address on the left and one on the right."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from dragoman_addresses.model._reservations import RESERVATIONS
from dragoman_addresses.pool.reservations import _fixed_links
from dragoman_hookspecs import DeviceError

from .fixed import create, end, host, item, schedule
from .world import CLAIMS, DRIVER, PODS, Filtered, until


@pytest.fixture(autouse=True)
def pools(world):
    create(world, item(50), name="left")
    create(world, item(60), name="right", network="other")


def router(world, name, node, **of_left):
    """Return the requests for its left and its right link."""
    requests = [schedule(world, name, node, pool=pool)[0] for pool in ("left", "right")]
    for request, more in zip(requests, (of_left, {}), strict=True):
        path = f"{CLAIMS}/{request.allocation.claim_name}"
        claim = world.api.get(path)
        parameters = {"addressFrom": {"pool": request.lease.source}} | more
        config = [{"source": "FromClass", "opaque": {"driver": DRIVER, "parameters": parameters}}]
        devices = claim["status"]["allocation"]["devices"] | {"config": config}
        deallocated = world.api.update(f"{path}/status", claim | {"status": {}})
        world.api.update(f"{path}/status", deallocated | {"status": {"allocation": {"devices": devices}}})

    pod = world.api.get(f"{PODS}/{name}")
    claims = [{"name": each.lease.source, "resourceClaimName": each.allocation.claim_name} for each in requests]
    world.api.update(f"{PODS}/{name}/status", pod | {"status": {"resourceClaimStatuses": claims}})
    return [replace(request, pod_uid=pod["metadata"]["uid"]) for request in requests]


def test_the_pod_that_has_one_address_gets_the_other(world):
    (left_a, right_a), (left_b, right_b) = router(world, "one", "a"), router(world, "two", "b")
    first, second = world.agent("a"), world.agent("b")
    leases = [first.assign(left_a)]
    with pytest.raises(DeviceError, match=r"together.*203\.0\.113\.50.*in use by pod shop/one on node a"):
        second.assign(right_b)
    leases.append(first.assign(right_a))
    assert list(map(host, leases)) == [50, 60]

    for lease in leases:
        end(world, first, lease)
    assert [host(second.assign(request)) for request in (left_b, right_b)] == [50, 60]


def test_the_later_claim_leaves_a_free_address_alone_until_the_earlier_one_has_its_own(world, monkeypatch):
    monkeypatch.setattr(_fixed_links, "_TURN_SECONDS", 600)
    (left_a, _), (_, right_b) = router(world, "one", "a"), router(world, "two", "b")
    seen = Filtered(world.api)
    with ThreadPoolExecutor(1) as thread:
        later = thread.submit(world.agent("b", cluster=seen).assign, right_b)
        until(lambda: seen.count("get", f"{RESERVATIONS}/shop.203.0.113.50") >= 2, "it waits for its turn")
        world.agent("a").assign(left_a)
        with pytest.raises(DeviceError, match="in use by pod shop/one"):
            later.result(60)
    assert world.holders() == ["a"]


def test_a_pod_whose_earlier_claim_is_late_still_gets_both(world, monkeypatch):
    monkeypatch.setattr(_fixed_links, "_TURN_SECONDS", 0.1)
    (left_a, right_a), (left_b, _) = router(world, "one", "a"), router(world, "two", "b")
    first = world.agent("a")
    assert host(first.assign(right_a)) == 60
    with pytest.raises(DeviceError, match="in use by pod shop/one"):
        world.agent("b").assign(left_b)
    assert host(first.assign(left_a)) == 50


def test_a_link_that_asks_for_another_address_holds_nothing_back(world):
    agent = world.agent("a")
    agent.assign(*schedule(world, "hub", "a", pool="left"))
    _, right = router(world, "one", "a", requestedAddresses=["203.0.113.201"])
    assert host(agent.assign(right)) == 60
