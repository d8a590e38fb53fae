"""What the agent and the controller do with the plugins that the chart's init container has installed or refused."""

import subprocess
import sys
import uuid

import pytest
from click.testing import CliRunner

from dragoman.cli.plugin_images.__main__ import main
from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty
from tests.e2e.upgrading import NewAgent, handovers, readiness
from tests.e2e.wheels import write_plugin, write_wheel
from tests.e2e.workplace import workplace

pytestmark = pytest.mark.variation

MANAGER = """
import dataclasses, dragoman_dummy
plugin = dataclasses.replace(dragoman_dummy.plugin, type={type!r}, settings_key={key!r})
"""


@pytest.fixture(scope="module")
def installed(tmp_path_factory):
    """The folder that the init container fills, here for the second time, as after a reboot."""
    images, target = tmp_path_factory.mktemp("wheels"), tmp_path_factory.mktemp("plugins")
    write_plugin(images / "good", "import baud" + MANAGER.format(type="good", key="good"), requires=["baud"])
    write_wheel(images / "good", "baud")
    write_plugin(images / "ahead", MANAGER.format(type="macvlan", key="ahead"))
    write_plugin(images / "crashing", "import libgone")
    write_wheel(images / "acme-tty", "acme-tty", requires=["parity"], plugin="tty")
    (target / "dragoman_good").mkdir()
    result = CliRunner().invoke(main, [f"--target={target}", *map(str, images.iterdir())])
    assert result.exit_code == 0, result.output
    return target


async def test_broken_images_stop_an_upgrade_but_not_a_lone_agent(installed):
    def new_agent(**settings):
        agent = NewAgent(harness, **settings)
        agent.process.environ.update(thirdparty.path(installed))
        return agent

    async def states(agent):
        async def is_ready():
            return (await readiness(agent.uid))[0]

        await eventually(is_ready, "the new agent serves")
        return {plugin["name"]: plugin["state"] for plugin in await agent.process.ask("plugins")}

    async with workplace() as make:
        harness = await make(podUid=str(uuid.uuid4()), logging={"level": "info"})
        await harness.start()
        second = new_agent()

        await second.waits("No module named 'libgone'", "acme-tty 1.0 requires parity", "belongs to plugin macvlan")
        assert handovers(harness.agent) == 0

        await harness.agent.close()
        found = await states(second)
        assert [found[name] for name in ("ahead", "crashing", "acme-tty")] == ["duplicate", "failed", "incompatible"]
        assert {found["good"], found["macvlan"]} <= {"loaded", "disabled"}

        # Neither a failure that both agents have nor a disabled entry holds up the next upgrade.
        third = new_agent(blockedPlugins=["dragoman-acme-tty"])
        await third.process.launch()
        assert (await states(third))["acme-tty"] == "blocked"


def test_a_controller_with_a_broken_image_does_not_start(installed, tmp_path):
    (settings := tmp_path / "settings.yaml").write_text(
        f"""
        blockedPlugins: [dragoman-ahead, dragoman-crashing]
        paths: {{stateDir: {tmp_path}}}
        kubernetes: {{kubeconfig: {tmp_path / "absent"}}}
        """
    )
    command = [sys.executable, "-m", "dragoman", f"--config={settings}", "controller", "--listen=off"]

    done = subprocess.run(command, env=thirdparty.path(installed), capture_output=True, text=True, check=False)

    assert done.returncode == 1
    assert "start refused: plugin acme-tty of acme-tty cannot be loaded: acme-tty 1.0 requires parity" in done.stderr
