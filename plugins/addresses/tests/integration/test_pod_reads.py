"""How often and by which verb a node reads a pod."""

import logging
from concurrent.futures import ThreadPoolExecutor

import pytest

from dragoman_addresses.model._pods import StartingPods, find_pod
from dragoman_addresses.pool._warning_checks import WarningChecks
from dragoman_hookspecs import ApiRefused, DragomanError

from .guests import INSTANCE, holders, launch
from .world import PODS, Filtered, until


@pytest.mark.parametrize("pool", ["plain", "stable"])
def test_a_pod_with_four_addresses_is_read_once_and_never_listed(world, pool):
    cluster = Filtered(world.api)
    agent = world.agent("a", cluster=cluster)
    with ThreadPoolExecutor(4) as threads:
        leases = list(threads.map(agent.assign, world.schedule("db-0", "a", pool=pool, count=4)))

    assert len({lease.assigned.addresses for lease in leases}) == 4
    assert (cluster.count("get", PODS), cluster.count("list", PODS)) == (1, 0)


@pytest.mark.parametrize("status", [403, 429, 500])
def test_a_guest_that_cannot_be_read_gets_its_reservation_at_the_next_attempt(world, status):
    cluster = Filtered(world.api)
    agent = world.agent("a", cluster=cluster)
    (request,) = world.schedule("guest", "a", owner=INSTANCE, pool="plain")
    cluster.refuse(status, ["get", "list"], PODS)
    with pytest.raises(DragomanError, match="refused"):
        agent.assign(request)
    assert world.cidrs() == set()

    cluster.refuse(status, [], PODS)
    agent.assign(request)
    assert holders(world) == ["a"]


def test_the_source_of_a_migration_is_read_afresh(world):
    agent = world.agent("a")
    source = launch(world, agent, "source", "a", pool="plain")  # It was not running yet when the node read it.
    target = launch(world, agent, "target", "a", pool="plain", is_target=True)
    assert target.assigned.addresses == source.assigned.addresses


def test_a_pod_is_read_again_for_the_next_prepare_and_for_a_new_pod_of_that_name(world):
    now = 0
    pods = StartingPods(world.api, lambda: now)
    (first,) = world.schedule("web", "a")
    assert pods.find(first).uid == first.pod_uid

    (second,) = world.schedule("web", "a")
    assert pods.find(second).uid == second.pod_uid

    world.api.delete(f"{PODS}/web")
    now = 60
    assert pods.find(second) is None


@pytest.mark.parametrize("name", ["", "..", "web/status", "100%"])
def test_a_name_that_no_pod_can_have_finds_none(world, name):
    world.schedule("web", "a")
    assert find_pod(world.api, "shop", name) is None


def test_a_check_that_keeps_failing_is_given_up(world, caplog):
    def fail():
        raise ApiRefused("try later", status=429)

    checks = WarningChecks(logging.getLogger(__name__), retry_seconds=0.1)
    checks.add(*world.schedule("web", "a"), fail)
    until(lambda: "gave up a check of the warnings for pod shop/web" in caplog.text, "the check is given up")
    checks.close()
