"""Real processes that start with broken settings, or without the section that a device in use needs."""

import contextlib
import json
import signal
import sys

import pytest
import yaml

from dragoman_testkit import objects
from dragoman_testkit.sandbox.agent_process import spawn
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty
from tests.e2e.harness import UPLINK
from tests.e2e.setups.configs import populate
from tests.e2e.thirdparty import Script

pytestmark = pytest.mark.variation


async def test_a_holder_outlives_the_removal_of_its_section_and_a_restart_with_broken_files(make_harness):
    harness = await make_harness()
    site = harness.node.folder / "site"
    site.mkdir()
    harness.environ.update(thirdparty.path(site))
    await harness.start()

    async def error():
        return (await harness.agent.ask("status"))["settings"]["error"]

    odd = Script(site, "odd", harness.link_kind)
    spec = {"deviceManagerConfigs": {"odd": odd.section()}}
    harness.apply(
        {"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeConfig", "metadata": {"name": "sandbox"}, "spec": spec},
        objects.device_class("odd", objects.manager_is("odd")),
    )
    harness.start_pod("holder", {"podIfName": "net1"}, objects.request(device_class_name="odd"))
    await harness.running("holder")
    devices = {"dummy0", "dummy1", "dummy2", "dummy3", harness.device_of("holder")}

    await harness.agent.kill()
    harness.api.delete("nodeconfigs", "sandbox")
    good = harness.node.settings_file.read_text()
    harness.write_settings("{{{")
    await harness.start()
    await harness.until(lambda: set(harness.published()) == devices, "only the free device of odd is withdrawn")
    assert "dragoman_config_valid 0.0" in await harness.agent.ask("metrics")
    assert "running on the last good settings" in harness.agent.log.read_text()
    (problem,) = json.loads((await harness.run("status", "-o", "json")).out)["problems"]
    assert (problem["reason"], "last good settings" in problem["message"]) == ("InvalidSettings", True)

    await harness.agent.kill()
    await harness.start()
    harness.write_settings(good)
    harness.agent.send(signal.SIGHUP)

    async def is_corrected():
        return not await error()

    await eventually(is_corrected, "the agent returns to its files")
    assert "net1" in harness.pod_links("holder")
    await harness.clean()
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


async def test_too_many_devices_are_not_built_at_a_first_start_or_at_a_reload(make_harness):
    too_many = {"ifaces": [{"parentIfName": UPLINK, "count": 10**9}]}
    harness = await make_harness()
    harness.configure(deviceManagerConfigs={"dummy": harness.dummies(1), "macvlan": too_many})
    await harness.start()
    assert set(harness.published()) == {"dummy0"}
    assert "at most 65536" in str((await harness.agent.ask("overview"))["problems"])

    async def is_refused():
        return "dummy.count: gives this manager" in (await harness.agent.ask("status"))["settings"]["error"]

    harness.reload(deviceManagerConfigs={"dummy": harness.dummies(10**9)})
    await eventually(is_refused, "the change is refused")
    harness.reload(deviceManagerConfigs={"macvlan": {"ifaces": [{"parentIfName": "absent", "count": 5000}]}})
    await eventually(lambda: "gives this manager 5000 devices" in harness.agent.log.read_text(), "the agent warns")


async def test_config_show_hides_a_token_and_says_what_waits_for_a_restart(make_harness):
    harness = await make_harness(pluginConfigs={"vault": {"token": "hunter2"}})
    await harness.start()
    settings = yaml.safe_load(harness.node.settings_file.read_text())

    async def reload(token, reason):
        settings["pluginConfigs"]["vault"]["token"] = token
        harness.write_settings(json.dumps(settings))
        harness.agent.send(signal.SIGHUP)

        async def message():
            problems = (await harness.agent.ask("overview"))["problems"]
            return next((problem["message"] for problem in problems if problem["reason"] == reason), None)

        return await eventually(message, f"the agent reports {reason}")

    settings.setdefault("limits", {})["assignAddresses"] = 22
    assert await reload("hunter2", "RestartRequired") == "a restart is needed for limits.assignAddresses"
    assert "pluginConfigs.vault.token: has the placeholder" in await reload("<redacted>", "InvalidSettings")
    assert "hunter2" in next(harness.node.folder.rglob("last-good-settings.json")).read_text()

    settings["deviceManagerConfigs"]["macvaln"] = {}  # keeps the new token from coming into force
    await reload("hunter3", "InvalidSettings")
    on_disk, in_force = await harness.run("config", "show"), await harness.run("config", "show", "--in-force")
    assert "on disk it is 22.0, which waits for a restart" in on_disk.err
    assert "on disk it is another value" in on_disk.err
    assert "a restart is needed for limits.assignAddresses" in in_force.err
    assert "hunter" not in on_disk.out + on_disk.err + in_force.out + in_force.err
