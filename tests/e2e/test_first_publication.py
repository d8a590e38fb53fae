"""When a starting agent offers its devices: never before the kubelet can prepare them, unless they are on offer."""

import pytest

from dragoman_testkit.waiting import eventually

pytestmark = pytest.mark.variation


async def test_a_node_without_slices_publishes_once_it_is_registered_and_reports_the_wait(make_harness):
    harness = await make_harness()
    await harness.node.kubelet.stop()
    await harness.agent.launch()

    def is_reported():
        reports = harness.api.list("nodereports")
        problems = [problem for report in reports for problem in report.get("status", {}).get("problems", ())]
        return any(problem["reason"] == "NotRegistered" for problem in problems)

    await eventually(is_reported, "the node reports that it is not registered")
    harness.start_pod("waiting")

    async def is_explained():
        answer = await harness.run("explain", "pod/waiting")
        return "devices are not published, because the agent is not registered with the kubelet" in answer.out

    await eventually(lambda: harness.api.list("nodereports")[0]["status"]["chain"].get("stops"), "the wait is overdue")
    await eventually(is_explained, "explain names the cause")
    assert not harness.slices()

    await harness.node.kubelet.restart()
    await harness.running("waiting")
    assert not harness.events("waiting", "FailedPrepare")


async def test_a_restarted_agent_keeps_its_slices_current_without_the_kubelet(make_harness):
    harness = await make_harness()
    await harness.start()
    await harness.node.kubelet.stop()
    await harness.agent.kill()
    harness.configure(deviceManagerConfigs={"dummy": harness.dummies(20)})
    seen = len(harness.api.requests)

    await harness.agent.launch()
    await eventually(lambda: "dummy19" in harness.published(), "the new devices are published")
    assert not [path for verb, path in harness.api.requests[seen:] if verb.startswith("delete")]
