"""Real processes that start with broken settings, or without the section that a device in use needs."""

import contextlib
import json
import signal
import sys

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox.agent_process import spawn
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty
from tests.e2e.setups.configs import populate
from tests.e2e.thirdparty import Script
from tests.e2e.trial import UPLINK

pytestmark = pytest.mark.variation


async def test_a_holder_outlives_the_removal_of_its_section_and_a_restart_with_broken_files(make_trial):
    trial = await make_trial()
    site = trial.node.folder / "site"
    site.mkdir()
    trial.environ.update(thirdparty.path(site))
    await trial.start()

    async def error():
        return (await trial.agent.ask("status"))["settings"]["error"]

    odd = Script(site, "odd", trial.link_kind)
    spec = {"deviceManagerConfigs": {"odd": odd.section()}}
    trial.apply(
        {"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeConfig", "metadata": {"name": "sandbox"}, "spec": spec},
        objects.device_class("odd", objects.manager_is("odd")),
    )
    trial.start_pod("holder", {"podIfName": "net1"}, objects.request(device_class_name="odd"))
    await trial.running("holder")
    devices = {"dummy0", "dummy1", "dummy2", "dummy3", trial.device_of("holder")}

    await trial.agent.kill()
    trial.api.delete("nodeconfigs", "sandbox")
    good = trial.node.settings_file.read_text()
    trial.write_settings("{{{")
    await trial.start()
    await trial.until(lambda: set(trial.published()) == devices, "only the free device of odd is withdrawn")
    assert "dragoman_config_valid 0.0" in await trial.agent.ask("metrics")
    assert "running on the last good settings" in trial.agent.log.read_text()
    (problem,) = json.loads((await trial.run("status", "-o", "json")).out)["problems"]
    assert (problem["reason"], "last good settings" in problem["message"]) == ("InvalidSettings", True)

    await trial.agent.kill()
    await trial.start()
    trial.write_settings(good)
    trial.agent.send(signal.SIGHUP)

    async def is_corrected():
        return not await error()

    await eventually(is_corrected, "the agent returns to its files")
    assert "net1" in trial.pod_links("holder")
    await trial.clean()
    assert odd.calls("free_device") == 1


async def test_the_controller_runs_although_the_agents_settings_have_an_error(tmp_path):
    async with ApiServer() as api:
        populate(api)
        settings = {
            "kubernetes": {"server": api.url},
            "paths": {"stateDir": str(tmp_path)},
            "requiredPlugins": ["dummy"],
            "pools": [{"name": "x", "fliter": {}}],
        }
        (path := tmp_path / "settings.yaml").write_text(json.dumps(settings))
        process = await spawn(sys.executable, path, ["controller", "--listen=off"], tmp_path / "log", {})
        try:
            await eventually(lambda: bool(api.list("nodeconfigs") or process.returncode), "it writes NodeConfigs")
            assert process.returncode is None, (tmp_path / "log").read_text()
        finally:
            with contextlib.suppress(ProcessLookupError):
                process.kill()
            await process.wait()
    assert "pools[0].fliter" in (tmp_path / "log").read_text()


async def test_too_many_devices_are_not_built_at_a_first_start_or_at_a_reload(make_trial):
    too_many = {"ifaces": [{"parentIfName": UPLINK, "count": 10**9}]}
    trial = await make_trial()
    trial.configure(deviceManagerConfigs={"dummy": trial.dummies(1), "macvlan": too_many})
    await trial.start()
    assert set(trial.published()) == {"dummy0"}
    assert "at most 65536" in str((await trial.agent.ask("overview"))["problems"])

    async def is_refused():
        return "dummy.count: gives this manager" in (await trial.agent.ask("status"))["settings"]["error"]

    trial.reload(deviceManagerConfigs={"dummy": trial.dummies(10**9)})
    await eventually(is_refused, "the change is refused")
    trial.reload(deviceManagerConfigs={"macvlan": {"ifaces": [{"parentIfName": "absent", "count": 5000}]}})
    await eventually(lambda: "gives this manager 5000 devices" in trial.agent.log.read_text(), "the agent warns")
