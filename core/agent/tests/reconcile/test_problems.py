"""Problems of claims and pods that leave no failed row."""

from dataclasses import replace

import pytest

from dragoman.model.claims.claim import AllocationResult, StatusEntry
from dragoman.status.claim_problems import ClaimProblems
from dragoman_hookspecs import DeviceError
from tests.fakes.node import opaque

from .sandboxworld import prepared, run


@pytest.fixture(autouse=True)
def tracked(node):
    node.tracker = ClaimProblems(node.engine)


def shown(node):
    return [each.reason for each in node.tracker.current()], node.tracker.pods_waiting()


async def failed(node):
    claim = node.claim("a", "dummy0")
    node.hooks.fail("setup_device", DeviceError("the firmware says no"))
    assert (await node.prepare(claim)).error
    assert shown(node) == (["PrepareFailed"], 1)
    return claim


async def test_a_failed_prepare_is_shown_until_it_succeeds(node):
    claim = await failed(node)
    (problem,) = node.tracker.current()
    for part in ("default/a", "a-pod", "the firmware says no"):
        assert part in problem.message
    await node.prepare(claim)
    assert shown(node) == ([], 0)


async def test_a_failed_prepare_is_forgotten_when_the_kubelet_gives_the_claim_up(node):
    await node.unprepare(await failed(node))
    assert shown(node) == ([], 0)


async def test_a_failed_prepare_outlasts_the_kubelets_retry_interval_but_not_its_silence(node):
    await failed(node)
    await node.clock.advance(90 + 45)
    assert shown(node) == (["PrepareFailed"], 1)
    await node.clock.advance(60)
    assert shown(node) == ([], 0)


async def test_a_pod_counts_once_however_many_of_its_claims_fail(node):
    first = await failed(node)
    await node.prepare(node.claim("b", "no-such-device", reserved_for=first.reserved_for))
    assert shown(node) == (["PrepareFailed"] * 2, 1)


async def test_a_claim_that_cannot_be_read_counts_as_one_waiting_pod(node):
    node.source.away = True
    await node.prepare(node.claim("a", "dummy0"))
    assert shown(node) == (["PrepareFailed"], 1)


async def test_a_pod_that_waits_for_another_pods_device_is_shown(node):
    claim = await prepared(node, pods=("one", "two"))
    first, second = node.sandbox(claim, "one"), node.sandbox(claim, "two")
    await run(node, first)
    await run(node, second)
    assert shown(node) == (["PodWaiting"], 1)
    await node.sandboxes.stop_sandbox(first, 1)
    assert shown(node) == ([], 0)


@pytest.mark.parametrize("name", ["net.dragomann.dev", "Net.Dragoman.dev", "dragoman.dev", "net.dragoman.io"])
async def test_a_misspelt_driver_is_refused_unless_that_driver_exists(node, name):
    claim = node.claim("a", "dummy0", config=(replace(opaque({"locked": ["*"]}, source="FromClass"), driver=name),))
    assert f"opaque.driver {name}," in (await node.prepare(claim)).error
    assert shown(node) == (["PrepareFailed"], 1)

    node.source.drivers.add(name)
    assert not (await node.prepare(claim)).error


async def test_a_misspelt_driver_is_accepted_in_a_claim_that_was_prepared_before(node):
    claim = node.claim("a", "dummy0", config=(replace(opaque({}), driver="net.dragoman.io"),))
    (result,) = claim.results
    entry = StatusEntry(driver=result.driver, pool=result.pool, device=result.device, data={})
    node.source.put(replace(claim, entries=(entry,)))
    assert not (await node.prepare(claim)).error


async def test_parameters_of_other_drivers_are_accepted(node):
    similar = "net2.dragoman.dev"
    config = (
        replace(opaque({}), driver="gpu.example.com"),
        replace(opaque({}), driver=similar),
        replace(opaque({}, "other"), driver="net3.dragoman.dev"),
    )
    claim = node.claim("a", "dummy0", config=config)
    other = AllocationResult(request="other", driver=similar, pool="p", device="d")
    node.source.put(replace(claim, results=(*claim.results, other)))
    assert not (await node.prepare(claim)).error
    assert (node.events.events, shown(node)) == ([], ([], 0))
