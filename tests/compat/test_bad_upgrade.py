"""A released agent keeps the node when today's agent cannot serve it."""

import uuid

import pytest
import yaml

from tests.compat.releases import FIRST, SECOND, each_release
from tests.e2e.upgrading import NewAgent
from tests.e2e.workplace import workplace

pytestmark = [pytest.mark.kernel, pytest.mark.asyncio(loop_scope="session")]


@pytest.mark.usefixtures("released_python")
@each_release(FIRST, SECOND)
async def test_wrong_paths_are_found_without_the_old_agents_help(request, release):
    async with workplace() as make:
        trial = await make(podUid=str(uuid.uuid4()))
        old = trial.agent
        old.python = request.getfixturevalue("released_python")
        known = {key: value for key, value in trial.settings().items() if key != "monitoring"}  # a later key
        trial.write_settings(yaml.safe_dump(known))
        await trial.start()
        trial.start_pod("before")
        await trial.running("before")

        new = NewAgent(trial, {"stateDir": "state2", "cdiDir": "cdi2", "nriSocket": "nri2.sock"})
        await new.waits("does not keep its ledger in", "is not the old agent's CDI folder", "no NRI socket at")

        trial.start_pod("after")
        await trial.running("after")
        assert (await old.ready())["state"] == "active"
        assert "draining" not in old.log.read_text()
        await trial.clean()
