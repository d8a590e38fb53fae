"""API server failures: deleted slices, dropped watches, rejected requests, outages."""

import asyncio

import pytest

from dragoman.kube.client.continuity import LONG_OUTAGE, SETTLE_SECONDS
from dragoman.kube.client.reflector import MAX_DELAY_UNREACHABLE
from dragoman_testkit import objects
from dragoman_testkit.sandbox.pods import Hold
from dragoman_testkit.waiting import eventually
from tests.e2e.setups.multus import reported
from tests.e2e.trial import MakeTrial, Trial, holds

pytestmark = pytest.mark.variation

TIMEOUT = 20.0
"""Seconds for what the agent does after 1.2 at most, on a machine that has other things to do. What it may not do at
once it does after 30."""


async def test_a_deleted_slice_is_recreated_at_once(trial: Trial) -> None:
    published = trial.published()
    for slice_ in trial.slices():
        trial.api.delete("resourceslices", slice_["metadata"]["name"])
    await trial.until(lambda: trial.published() == published, "the slices are back", TIMEOUT)


async def test_slices_that_a_kubelet_wipes_at_its_start_are_back_at_once(trial: Trial) -> None:
    published, before = trial.published(), trial.slice_versions()
    await trial.node.kubelet.restart()
    await trial.until(lambda: not trial.slice_versions().keys() & before.keys(), "the kubelet wipes the slices")
    await trial.until(lambda: trial.published() == published, "the slices are back", TIMEOUT)
    await trial.node.kubelet.registered("net.dragoman.dev")
    trial.start_pod("later")
    await trial.running("later")


async def test_what_happens_while_a_watch_is_cut_or_expired_is_seen(trial: Trial) -> None:
    published = trial.published()
    trial.api.faults.cut_watches()
    trial.api.delete("resourceslices", trial.slices()[0]["metadata"]["name"])
    trial.api.compact()
    await trial.until(lambda: trial.published() == published, "the slices are back")
    trial.api.faults.expire_after = 0
    trial.api.create({"apiVersion": "v1", "kind": "Event", "metadata": {"name": "news", "namespace": "default"}})
    await eventually(lambda: trial.api.faults.expire_after is None, "the watch is answered with 410")
    trial.api.delete("resourceslices", trial.slices()[0]["metadata"]["name"])
    await trial.until(lambda: trial.published() == published, "the slices are back")


async def test_fields_that_the_server_drops_are_named(trial: Trial) -> None:
    published = trial.published()
    trial.api.faults.off = {"DRAConsumableCapacity"}
    trial.api.delete("resourceslices", trial.slices()[0]["metadata"]["name"])
    await trial.until(lambda: bool(trial.slices()), "the slice is back")
    assert "allowMultipleAllocations" not in trial.published()["uplink0-mv"]

    async def is_reported() -> bool:
        warnings = (await trial.agent.ask("status"))["published"]["warnings"]
        return any("uplink0-mv" in warning and "DRAConsumableCapacity" in warning for warning in warnings)

    await eventually(is_reported, "the status names device and feature gate")
    trial.api.faults.clear()
    trial.api.delete("resourceslices", trial.slices()[0]["metadata"]["name"])
    await trial.until(lambda: trial.published() == published, "the slices are whole again")


async def test_pods_work_without_the_api_server_and_status_is_written_later(trial: Trial) -> None:
    trial.node.pods.components.before_sandbox = hold = Hold()
    hold.hold("prepared")
    for name in ("running", "ending", "prepared"):
        trial.start_pod(name)
    await trial.running("running", "ending")
    await hold.arrived("prepared")
    await trial.settled()
    await trial.api.stop()
    hold.release("prepared")
    await trial.running("prepared")
    trial.delete_pod("ending")
    await trial.ended("ending")
    trial.start_pod("new")
    await trial.until(lambda: bool(trial.events("new", "FailedPrepare")), "a new pod cannot be prepared")
    assert "API server" in trial.events("new", "FailedPrepare")[0]
    assert trial.conditions(trial.claim_of("prepared")) == [{"Ready": "True", "NetworkReady": "False"}]
    for slice_ in trial.slices():
        trial.api.delete("resourceslices", slice_["metadata"]["name"])

    await trial.api.start()
    await trial.running("new")
    for name in ("prepared", "new"):
        await trial.attached(name)
    await trial.until(lambda: "dummy0" in trial.published(), "the slices are back")


@pytest.mark.soak
@pytest.mark.extended
async def test_after_a_restore_what_was_lost_is_written_again_and_new_claims_wait(make_trial: MakeTrial) -> None:
    trial = await make_trial()
    trial.apply(objects.device_class("lan", objects.manager_is("dummy"), {"reportAs": {"name": "red/lan"}}))
    await trial.start()
    trial.node.pods.components.before_sandbox = hold = Hold()
    hold.hold("web")
    trial.start_pod("web", {"podIfName": "net1"}, objects.request("net", "lan"))
    await hold.arrived("web")
    backup = trial.api.snapshot()
    hold.release("web")
    await trial.attached("web")
    trial.reload(deviceManagerConfigs={"dummy": trial.dummies(200)})
    await trial.until(lambda: "dummy199" in trial.published(), "the pool has a new generation")

    await trial.api.stop(for_now=True)
    trial.api.restore(backup, bump_revision=1000)
    assert "dummy199" not in trial.published()
    assert not reported(trial, "web")
    await asyncio.sleep(LONG_OUTAGE + 2 * MAX_DELAY_UNREACHABLE)
    await trial.api.start()

    trial.start_pod("new")
    await holds(lambda: trial.phase("new") != "Running", "the new pod waits", SETTLE_SECONDS - 1)
    await trial.attached("web", "new")
    await trial.until(lambda: bool(reported(trial, "web")), "the pod has its annotation again")
    await trial.until(lambda: "dummy199" in trial.published(), "the slices are current")


async def test_a_slice_that_is_refused_does_not_cost_the_others(make_trial: MakeTrial) -> None:
    trial = await make_trial()
    await trial.start()
    trial.api.faults.fail(422, verb="create", path="resourceslices", count=99, message="too odd")
    trial.reload(deviceManagerConfigs={"dummy": trial.dummies(200)})
    await trial.until(lambda: len(trial.published()) > 4, "the slices that are not refused are published")

    async def is_reported() -> bool:
        return "too odd" in (await trial.agent.ask("status"))["published"]["error"]

    await eventually(is_reported, "the status tells the refusal")
    written = trial.slice_versions()
    trial.api.faults.clear()
    trial.reload(deviceManagerConfigs={"dummy": trial.dummies(201)})
    await trial.until(lambda: len(trial.published()) == 201, "after a change it is tried again")
    assert set(written) < set(trial.slice_versions())


@pytest.mark.soak
@pytest.mark.extended
async def test_a_node_whose_watches_get_no_answer_reports_that(trial: Trial) -> None:
    def is_reported() -> bool:
        return "WatchFailing" in str(trial.api.list("nodereports"))

    trial.api.faults.hang(verb="watch", count=1000)
    trial.api.faults.cut_watches()
    await trial.until(is_reported, "the report has the problem", 150)
    trial.api.faults.clear()
    await trial.until(lambda: not is_reported(), "the watches work again")


@pytest.mark.soak
@pytest.mark.extended
async def test_an_idle_agent_backs_off_from_an_overloaded_server(make_trial: MakeTrial) -> None:
    trial = await make_trial()
    await trial.start()
    trial.api.faults.fail(429, reason="TooManyRequests", count=10**6, retry_after=1)
    trial.api.faults.cut_watches()
    await asyncio.sleep(20)

    seen = len(trial.api.requests)
    await asyncio.sleep(60)
    assert 0 < len(trial.api.requests) - seen <= 50

    trial.api.faults.clear()
    trial.start_pod("later")
    await trial.running("later")
