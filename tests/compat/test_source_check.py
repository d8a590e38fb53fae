"""An agent of release 0.1.2 does not start a pod without the source check that its class demands."""

import pytest

from tests.compat.releases import V0_1_2
from tests.e2e import objects
from tests.e2e.workplace import workplace

pytestmark = [
    pytest.mark.kernel,
    pytest.mark.nftables,
    pytest.mark.extended,
    pytest.mark.asyncio(loop_scope="session"),
    pytest.mark.variation,
]


@pytest.mark.parametrize("release", [V0_1_2], ids=lambda release: release[:7])
async def test_the_pod_waits_for_the_upgrade(released_python):
    async with workplace() as make:
        trial = await make()
        trial.offer_uplink()
        trial.apply(objects.device_class("red", objects.manager_is("macvlan"), {"linkPlugins": {"sourceCheck": {}}}))
        current, trial.agent.python = trial.agent.python, released_python
        await trial.start()
        trial.start_pod("app", request=objects.request("net", "red"))
        await trial.until(lambda: "sourceCheck: no link plugin" in str(trial.events("app")), "the pod says why")
        assert trial.phase("app") == "Pending"

        await trial.agent.kill()
        trial.agent.python = current
        await trial.agent.start()
        await trial.running("app")
