"""When a starting agent offers its devices: never before the kubelet can prepare them, unless they are on offer."""

import pytest

from dragoman_testkit.waiting import eventually

pytestmark = pytest.mark.variation


async def test_a_node_without_slices_publishes_once_it_is_registered_and_reports_the_wait(make_trial):
    trial = await make_trial()
    await trial.node.kubelet.stop()
    await trial.agent.launch()

    def is_reported():
        reports = trial.api.list("nodereports")
        problems = [problem for report in reports for problem in report.get("status", {}).get("problems", ())]
        return any(problem["reason"] == "NotRegistered" for problem in problems)

    await eventually(is_reported, "the node reports that it is not registered")
    trial.start_pod("waiting")

    async def is_explained():
        answer = await trial.run("explain", "pod/waiting")
        return "devices are not published, because the agent is not registered with the kubelet" in answer.out

    await eventually(lambda: trial.api.list("nodereports")[0]["status"]["chain"].get("stops"), "the wait is overdue")
    await eventually(is_explained, "explain names the cause")
    assert not trial.slices()

    await trial.node.kubelet.restart()
    await trial.running("waiting")
    assert not trial.events("waiting", "FailedPrepare")


async def test_a_restarted_agent_keeps_its_slices_current_without_the_kubelet(make_trial):
    trial = await make_trial()
    await trial.start()
    await trial.node.kubelet.stop()
    await trial.agent.kill()
    trial.configure(deviceManagerConfigs={"dummy": trial.dummies(20)})
    seen = len(trial.api.requests)

    await trial.agent.launch()
    await eventually(lambda: "dummy19" in trial.published(), "the new devices are published")
    assert not [path for verb, path in trial.api.requests[seen:] if verb.startswith("delete")]
