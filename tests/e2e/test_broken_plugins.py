"""A new agent does not take over if a plugin is broken that works in the old one, or is blocked while pods use it."""

import uuid

import pytest
import pytest_asyncio

from dragoman_testkit.waiting import eventually
from tests.e2e import breakage
from tests.e2e.breakage import Breakage
from tests.e2e.upgrading import NewAgent, handovers
from tests.e2e.workplace import workplace

SAMPLE = (
    Breakage("policy", "lazy", "policy"),  # beside a working link plugin of its entry point
    Breakage("addresses", "create", "addressPools"),  # beside a working provider
    Breakage("network", "import"),  # a service
)
TABLE = [
    pytest.param(
        row, id=str(row), marks=pytest.mark.variation if row in SAMPLE else [pytest.mark.soak, pytest.mark.extended]
    )
    for row in breakage.table()
]


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def node():
    async with workplace() as make:
        harness = await make(podUid=str(uuid.uuid4()), logging={"level": "info"}, blockedPlugins=[])
        await harness.start()
        yield harness


@pytest.mark.parametrize("row", TABLE)
async def test_the_upgrade_stops(node, row):
    new = NewAgent(node)
    row.apply_to(new.process)
    cause = "a bug in its constructor" if row.way == "create" else "No module named"
    try:
        await new.waits(f"plugin {row.plugin} cannot be loaded", cause)
    finally:
        await new.process.close()
    assert handovers(node.agent) == 0


@pytest.mark.variation
async def test_a_broken_part_that_is_disabled_does_not_stop_the_upgrade(make_harness):
    harness = await make_harness(pluginConfigs={"cniIpam": {"enabled": False}}, blockedPlugins=[])
    await harness.start()
    new = NewAgent(harness)
    Breakage("addresses", "create", "cniIpam").apply_to(new.process)

    await new.process.start()

    assert "a bug in its constructor" in new.process.log.read_text()
    assert handovers(harness.agent) == 1


@pytest.mark.variation
async def test_turning_off_a_plugin_in_use_is_one_problem_that_names_the_pods_and_the_setting(make_harness):
    harness = await make_harness(podUid=str(uuid.uuid4()))
    await harness.start()
    for pod in ("a", "b"):
        harness.start_pod(pod)
    await harness.running("a", "b")

    async def reports_only(reason):
        async def is_reported():
            found[:] = (await harness.agent.ask("overview"))["problems"]
            return reason in [problem["reason"] for problem in found]

        found = []
        await eventually(is_reported, f"the agent reports {reason}")
        (problem,) = found
        return f"{problem['message']}; {problem['advice']}"

    # As the chart does it: the ConfigMap changes for all agents, and then a new pod comes.
    harness.reload(blockedPlugins=["dragoman-dummy"])
    alone = await reports_only("PluginInUse")
    assert "pod default/a, pod default/b" in alone
    assert "plugins.dummy.enabled" in alone
    assert "restart" not in alone

    new = NewAgent(harness)
    await new.waits(alone)
    assert (await reports_only("UpgradeBlocked")).startswith(f"the new agent cannot replace the old one: {alone}")

    for pod in ("a", "b"):
        harness.delete_pod(pod)
    await harness.ended("a", "b")
    await eventually(lambda: handovers(harness.agent) == 1, "the new agent takes over")
