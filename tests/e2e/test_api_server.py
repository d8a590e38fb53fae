"""API server failures: deleted slices, dropped watches, rejected requests, outages."""

import asyncio

import pytest

from dragoman.kube.client.continuity import LONG_OUTAGE, SETTLE_SECONDS
from dragoman.kube.client.reflector import MAX_DELAY_UNREACHABLE
from dragoman_testkit import objects
from dragoman_testkit.sandbox.pods import Hold
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import Harness, MakeHarness, holds
from tests.e2e.setups.multus import reported

pytestmark = pytest.mark.variation

TIMEOUT = 20.0
"""Seconds for what the agent does after 1.2 at most, on a machine that has other things to do. What it may not do at
once it does after 30."""


async def test_a_deleted_slice_is_recreated_at_once(harness: Harness) -> None:
    published = harness.published()
    for slice_ in harness.slices():
        harness.api.delete("resourceslices", slice_["metadata"]["name"])
    await harness.until(lambda: harness.published() == published, "the slices are back", TIMEOUT)


async def test_slices_that_a_kubelet_wipes_at_its_start_are_back_at_once(harness: Harness) -> None:
    published, before = harness.published(), harness.slice_versions()
    await harness.node.kubelet.restart()
    await harness.until(lambda: not harness.slice_versions().keys() & before.keys(), "the kubelet wipes the slices")
    await harness.until(lambda: harness.published() == published, "the slices are back", TIMEOUT)
    await harness.node.kubelet.registered("net.dragoman.dev")
    harness.start_pod("later")
    await harness.running("later")


async def test_what_happens_while_a_watch_is_cut_or_expired_is_seen(harness: Harness) -> None:
    published = harness.published()
    harness.api.faults.cut_watches()
    harness.api.delete("resourceslices", harness.slices()[0]["metadata"]["name"])
    harness.api.compact()
    await harness.until(lambda: harness.published() == published, "the slices are back")
    harness.api.faults.expire_after = 0
    harness.api.create({"apiVersion": "v1", "kind": "Event", "metadata": {"name": "news", "namespace": "default"}})
    await eventually(lambda: harness.api.faults.expire_after is None, "the watch is answered with 410")
    harness.api.delete("resourceslices", harness.slices()[0]["metadata"]["name"])
    await harness.until(lambda: harness.published() == published, "the slices are back")


async def test_fields_that_the_server_drops_are_named(harness: Harness) -> None:
    published = harness.published()
    harness.api.faults.off = {"DRAConsumableCapacity"}
    harness.api.delete("resourceslices", harness.slices()[0]["metadata"]["name"])
    await harness.until(lambda: bool(harness.slices()), "the slice is back")
    assert "allowMultipleAllocations" not in harness.published()["uplink0-mv"]

    async def is_reported() -> bool:
        warnings = (await harness.agent.ask("status"))["published"]["warnings"]
        return any("uplink0-mv" in warning and "DRAConsumableCapacity" in warning for warning in warnings)

    await eventually(is_reported, "the status names device and feature gate")
    harness.api.faults.clear()
    harness.api.delete("resourceslices", harness.slices()[0]["metadata"]["name"])
    await harness.until(lambda: harness.published() == published, "the slices are whole again")


async def test_pods_work_without_the_api_server_and_status_is_written_later(harness: Harness) -> None:
    harness.node.pods.components.before_sandbox = hold = Hold()
    hold.hold("prepared")
    for name in ("running", "ending", "prepared"):
        harness.start_pod(name)
    await harness.running("running", "ending")
    await hold.arrived("prepared")
    await harness.settled()
    await harness.api.stop()
    hold.release("prepared")
    await harness.running("prepared")
    harness.delete_pod("ending")
    await harness.ended("ending")
    harness.start_pod("new")
    await harness.until(lambda: bool(harness.events("new", "FailedPrepare")), "a new pod cannot be prepared")
    assert "API server" in harness.events("new", "FailedPrepare")[0]
    assert harness.conditions(harness.claim_of("prepared")) == [{"Ready": "True", "NetworkReady": "False"}]
    for slice_ in harness.slices():
        harness.api.delete("resourceslices", slice_["metadata"]["name"])

    await harness.api.start()
    await harness.running("new")
    for name in ("prepared", "new"):
        await harness.attached(name)
    await harness.until(lambda: "dummy0" in harness.published(), "the slices are back")


@pytest.mark.soak
@pytest.mark.extended
async def test_after_a_restore_what_was_lost_is_written_again_and_new_claims_wait(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    harness.apply(objects.device_class("lan", objects.manager_is("dummy"), {"reportAs": {"name": "red/lan"}}))
    await harness.start()
    harness.node.pods.components.before_sandbox = hold = Hold()
    hold.hold("web")
    harness.start_pod("web", {"podIfName": "net1"}, objects.request("net", "lan"))
    await hold.arrived("web")
    backup = harness.api.snapshot()
    hold.release("web")
    await harness.attached("web")
    harness.reload(deviceManagerConfigs={"dummy": harness.dummies(200)})
    await harness.until(lambda: "dummy199" in harness.published(), "the pool has a new generation")

    await harness.api.stop(for_now=True)
    harness.api.restore(backup, bump_revision=1000)
    assert "dummy199" not in harness.published()
    assert not reported(harness, "web")
    await asyncio.sleep(LONG_OUTAGE + 2 * MAX_DELAY_UNREACHABLE)
    await harness.api.start()

    harness.start_pod("new")
    await holds(lambda: harness.phase("new") != "Running", "the new pod waits", SETTLE_SECONDS - 1)
    await harness.attached("web", "new")
    await harness.until(lambda: bool(reported(harness, "web")), "the pod has its annotation again")
    await harness.until(lambda: "dummy199" in harness.published(), "the slices are current")


async def test_a_slice_that_is_refused_does_not_cost_the_others(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    await harness.start()
    harness.api.faults.fail(422, verb="create", path="resourceslices", count=99, message="too odd")
    harness.reload(deviceManagerConfigs={"dummy": harness.dummies(200)})
    await harness.until(lambda: len(harness.published()) > 4, "the slices that are not refused are published")

    async def is_reported() -> bool:
        return "too odd" in (await harness.agent.ask("status"))["published"]["error"]

    await eventually(is_reported, "the status tells the refusal")
    written = harness.slice_versions()
    harness.api.faults.clear()
    harness.reload(deviceManagerConfigs={"dummy": harness.dummies(201)})
    await harness.until(lambda: len(harness.published()) == 201, "after a change it is tried again")
    assert set(written) < set(harness.slice_versions())


@pytest.mark.soak
@pytest.mark.extended
async def test_a_node_whose_watches_get_no_answer_reports_that(harness: Harness) -> None:
    def is_reported() -> bool:
        return "WatchFailing" in str(harness.api.list("nodereports"))

    harness.api.faults.hang(verb="watch", count=1000)
    harness.api.faults.cut_watches()
    await harness.until(is_reported, "the report has the problem", 150)
    harness.api.faults.clear()
    await harness.until(lambda: not is_reported(), "the watches work again")


@pytest.mark.soak
@pytest.mark.extended
async def test_an_idle_agent_backs_off_from_an_overloaded_server(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    await harness.start()
    harness.api.faults.fail(429, reason="TooManyRequests", count=10**6, retry_after=1)
    harness.api.faults.cut_watches()
    await asyncio.sleep(20)

    seen = len(harness.api.requests)
    await asyncio.sleep(60)
    assert 0 < len(harness.api.requests) - seen <= 50

    harness.api.faults.clear()
    harness.start_pod("later")
    await harness.running("later")
