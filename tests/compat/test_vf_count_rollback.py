"""To an agent of 0.1.3, the count of VFs is an ordinary node tag."""

import pytest

from dragoman_testkit.sandbox import kernel
from tests.compat.releases import V0_1_3, each_release
from tests.e2e.setups.vf_count import NICS, SETTINGS, count, start_pod
from tests.e2e.workplace import workplace

pytestmark = [pytest.mark.kernel, pytest.mark.soak, pytest.mark.extended, pytest.mark.asyncio(loop_scope="session")]


@each_release(V0_1_3)
async def test_the_earlier_agent_keeps_prepares_and_frees_counted_claims(released_python):
    async with workplace() as make:
        trial = await make(**SETTINGS)
        kernel.furnish(NICS)
        start_pod(trial, "running", 3)
        await trial.start()
        await trial.running("running")
        await trial.agent.terminate()
        start_pod(trial, "allocated", 1)
        await trial.until(lambda: trial.api.get("pods", "allocated", "default")["spec"].get("nodeName"), "it is bound")

        trial.agent = trial.another_agent("old")
        trial.agent.python = released_python
        await trial.start()
        await trial.until(lambda: count(trial) is None, "the earlier agent publishes")
        await trial.running("running", "allocated")
        assert {"net1", "net2", "net3"} <= set(trial.pod_links("running"))
        trial.delete_pod("running")
        trial.delete_pod("allocated")
        await trial.ended("running", "allocated")
        start_pod(trial, "plain", 4, counted=False)
        await trial.running("plain")
