"""Misbehaving third-party plugins do not affect the agent or other plugins."""

import shutil
from collections.abc import AsyncIterator

import pytest
import pytest_asyncio

from dragoman_testkit import objects
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty
from tests.e2e.harness import Harness, MakeHarness, borrowed
from tests.e2e.workplace import workplace

LIMITS = dict.fromkeys(("setupDevice", "attachDevice", "detachDevice", "freeDevice", "discoverDevices"), 2.0)
QUIET = {"logging": {"level": "info"}}
BROKEN = {
    "broken": "plugin = 1 / 0\n",
    "leaving": "import sys\n\nsys.exit('no licence')\n",
    "misspelt": (
        "from dragoman_hookspecs import DeviceManager, hookimpl\n"
        "class Manager:\n"
        "    def __init__(self, context, settings): ...\n"
        "    @hookimpl\n"
        "    def setup_devise(self, request): ...\n"
        "plugin = DeviceManager(type='misspelt', settings_key='misspelt', create=Manager)\n"
    ),
}


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def hasty() -> AsyncIterator[Harness]:
    """A node whose agent waits but shortly for hooks."""
    async with workplace() as make:
        harness = await make(limits=LIMITS)
        harness.script("odd")
        await harness.start()
        yield harness


@pytest_asyncio.fixture(loop_scope="session")
async def limited(hasty: Harness) -> AsyncIterator[Harness]:
    async with borrowed(hasty) as harness:
        yield harness


async def statuses(harness: Harness) -> dict[str, dict[str, str]]:
    """Return what ``dragoman plugins`` shows, by name."""
    return {status["name"]: status for status in await harness.show("plugins")}


async def state_of(harness: Harness, name: str) -> str:
    found = {status["name"]: status["state"] for status in await harness.agent.ask("plugins")}
    return str(found[name])


@pytest.mark.variation
async def test_plugins_that_are_blocked_or_cannot_be_loaded_are_named_and_left_out(make_harness: MakeHarness) -> None:
    harness = await make_harness(blockedPlugins=["builtin.fragments", "dragoman-dumy"])
    folder = harness.node.folder / "site"
    for name, source in BROKEN.items():
        thirdparty.install(folder, name, source)
    thirdparty.install(folder, "future", "plugin = None\n", requires="dragoman-hookspecs>=7")
    harness.environ.update(thirdparty.path(folder))
    await harness.start()
    harness.start_pod("served")
    await harness.running("served")
    reported = await statuses(harness)
    assert {name: reported[name]["state"] for name in (*BROKEN, "future", "dummy")} == {
        "broken": "failed",
        "leaving": "failed",
        "misspelt": "failed",
        "future": "incompatible",
        "dummy": "loaded",
    }
    assert "ZeroDivisionError" in reported["broken"]["reason"]
    assert "SystemExit" in reported["leaving"]["reason"]
    assert "no licence" in reported["leaving"]["reason"]
    assert "setup_devise" in reported["misspelt"]["reason"]
    assert "setup_device" in reported["misspelt"]["reason"]
    assert ">=7" in reported["future"]["reason"]
    assert reported["broken"]["distribution"] == "dragoman-broken"
    assert [name for name, each in reported.items() if each["state"] == "blocked"] == ["builtin.fragments"]
    assert "'dragoman-dumy' has no effect; did you mean dragoman-dummy?" in harness.agent.log.read_text()


@pytest.mark.variation
async def test_the_agent_does_not_start_without_a_plugin_that_is_required(make_harness: MakeHarness) -> None:
    harness = await make_harness(**QUIET, requiredPlugins=["dragoman-absent", "dragoman-broken", "dragoman-dummy"])
    folder = harness.node.folder / "site"
    thirdparty.install(folder, "broken", BROKEN["broken"])
    harness.environ.update(thirdparty.path(folder))
    output = await harness.run("agent")
    assert output.code == 1
    error = output.lines[-1]
    assert "plugin dragoman-absent is required and not installed" in error
    assert "dragoman-broken is required and not loaded" in error
    assert "ZeroDivisionError" in error
    assert "dragoman-dummy" not in error
    assert "Traceback" not in output.err


@pytest.mark.variation
async def test_the_agent_does_not_start_with_a_version_of_metadata_that_does_not_exist(
    make_harness: MakeHarness,
) -> None:
    harness = await make_harness(**QUIET, pluginConfigs={"metadata": {"versions": ["v1", "v2"]}})
    output = await harness.run("agent")
    assert output.code == 1
    assert "pluginConfigs.metadata.versions" in output.lines[-1]
    assert "Traceback" not in output.err


PARTS = [
    (hook, part)
    for hook in ("setup_device", "attach_device", "detach_device", "free_device")
    for part in ("block", "raise", "exit", "garbage")
    # free_device has no result to be wrong; who leaves on the way out is caught as on the way in.
    if (hook, part) not in {("free_device", "garbage"), ("free_device", "exit"), ("detach_device", "exit")}
]


@pytest.mark.variation
@pytest.mark.parametrize(("hook", "part"), PARTS)
async def test_a_hook_that_misbehaves_costs_its_own_pod_only(limited: Harness, hook: str, part: str) -> None:
    harness = limited
    harness.odd.play(**{hook: part})
    harness.start_pod("odd", request=objects.request(device_class_name="odd"))
    harness.start_pod("even", {"podIfName": "net1"})
    await harness.running("even")
    if hook == "setup_device":
        await reported(harness, "FailedPrepare", hook)
    elif hook == "attach_device":
        await reported(harness, "DeviceNotAttached", hook)
        assert "running" not in harness.container("odd")
    else:
        await harness.running("odd")
        harness.delete_pod("odd")
        await reported(harness, "FailedUnprepare", hook)
        assert not harness.guards_of("odd")
    harness.start_pod("other")
    await harness.running("other")
    harness.odd.play()
    if hook in ("setup_device", "attach_device"):
        await harness.running("odd")
    else:
        await harness.ended("odd")


async def reported(harness: Harness, reason: str, hook: str) -> None:
    """Wait for the event that names hook, plugin and device, and for the claim where it is about one."""
    # On a slow machine another hook may have missed its limit before.
    await harness.until(lambda: any(hook in message for message in harness.events("odd", reason)), f"event {reason}")
    message = next(message for message in harness.events("odd", reason) if hook in message)
    device = harness.device_of("odd")
    claim = harness.claim_of("odd")["metadata"]["name"]
    assert [word for word in ("dragoman-odd", device, claim) if word not in message] == [], message


async def test_a_scan_that_fails_or_hangs_withdraws_nothing(limited: Harness) -> None:
    harness, published = limited, limited.published()
    for part in ("raise", "garbage", "exit", "block"):
        harness.odd.play(discover_devices=part)
        before = harness.odd.calls("discover_devices")
        harness.start_pod(f"hint-{part}")  # its link is a change of the host, which managers take for a hint
        await harness.running(f"hint-{part}")
        await eventually(lambda before=before: harness.odd.calls("discover_devices") > before, "odd is scanned")  # type: ignore[misc]  # mypy has no types for defaults of lambdas

        async def is_degraded() -> bool:
            notes = {view["device"]: view["note"] for view in await harness.agent.ask("devices")}
            return "discover_devices" in notes["odd0"] and "dragoman-odd" in notes["odd0"]

        await eventually(is_degraded, "the devices are marked")
        assert harness.published() == published
        harness.start_pod(f"odd-{part}", request=objects.request(device_class_name="odd"))
        await harness.running(f"odd-{part}")
        harness.delete_pod(f"odd-{part}")
        harness.delete_pod(f"hint-{part}")
        await harness.ended(f"odd-{part}", f"hint-{part}")
        harness.odd.play()

    async def has_recovered() -> bool:
        return await state_of(harness, "odd") == "loaded"

    await eventually(has_recovered, "a scan has succeeded again", limit=120)


async def test_an_unprepare_waits_for_a_setup_that_hangs(limited: Harness) -> None:
    harness = limited
    harness.odd.play(setup_device="block")
    freed = harness.odd.calls("free_device")
    harness.start_pod("odd", request=objects.request(device_class_name="odd"))
    await reported(harness, "FailedPrepare", "setup_device")
    assert await state_of(harness, "odd") == "degraded"
    assert "setup_device" in (await statuses(harness))["odd"]["reason"]
    harness.delete_pod("odd")
    await harness.until(lambda: bool(harness.events("odd", "FailedUnprepare")), "the unprepare does not succeed")
    assert harness.odd.calls("free_device") == freed
    harness.odd.play()
    await harness.ended("odd")
    assert harness.odd.calls("free_device") > freed
    assert await state_of(harness, "odd") == "loaded"


@pytest.mark.variation
async def test_a_pod_that_is_deleted_while_its_device_hangs_on_the_way_in_leaves_nothing(limited: Harness) -> None:
    harness = limited
    harness.odd.play(attach_device="block")
    harness.start_pod("odd", request=objects.request(device_class_name="odd"))
    await harness.until(lambda: bool(harness.waits("odd")), "its container waits")
    harness.delete_pod("odd")
    await harness.until(lambda: bool(harness.events("odd", "FailedUnprepare")), "the unprepare does not succeed")
    harness.odd.play()
    await harness.ended("odd")


@pytest.mark.variation
async def test_a_device_that_cannot_be_brought_back_is_not_created_twice(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    harness.script("odd")
    await harness.start()
    harness.start_pod("odd", {"podIfName": "net1"}, request=objects.request(device_class_name="odd"))
    await harness.running("odd")
    harness.odd.play(detach_device="refuse")
    runtime, old = harness.node.runtime, harness.node.pods.sandbox("odd")
    new = await runtime.run_sandbox(uid=old.uid, namespace=old.namespace, name=old.name)
    assert "net1" in harness.pod_links("odd")  # it should be in the new sandbox, and the old one does not give it away
    await harness.agent.kill()
    await harness.start()
    assert harness.device_of("odd") not in harness.host_links()
    harness.odd.play()
    await eventually(lambda: "net1" in {link.name for link in kernel.links(new.network.path)}, "the new sandbox has it")
    assert harness.pod_links("odd") == {}
    await runtime.stop_sandbox(new)
    await runtime.remove_sandbox(new)
    await harness.clean()


@pytest.mark.variation
async def test_devices_of_a_plugin_that_was_uninstalled_can_be_released(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    harness.script("odd")
    await harness.start()
    links = harness.host_links()
    harness.start_pod("odd", {"podIfName": "net1"}, request=objects.request(device_class_name="odd"))
    await harness.running("odd")
    published = harness.published()
    await harness.agent.kill()
    shutil.rmtree(harness.node.folder / "site" / "dragoman_odd-1.2.3.dist-info")
    await harness.start()
    assert "net1" in harness.pod_links("odd")
    assert (await statuses(harness))["odd"]["state"] == "not-available"
    assert harness.published().keys() == published.keys() - {"odd0", "odd1"} | {harness.device_of("odd")}
    uid = harness.claim_of("odd")["metadata"]["uid"]
    harness.delete_pod("odd")
    await harness.until(lambda: bool(harness.events("odd", "FailedUnprepare")), "the unprepare names what is missing")
    message = harness.events("odd", "FailedUnprepare")[0]
    assert "dragoman-odd 1.2.3" in message
    assert f"dragoman allocations release {uid}" in message
    (row,) = await harness.show("allocations")
    assert "dragoman-odd" in row["failure"]
    released = await harness.run("allocations", "release", uid)
    assert (released.code, released.err) == (0, "")
    first, left = released.out.splitlines()
    assert first == f"released {row['device']} of claim {row['claim']}"
    (link,) = harness.host_links() - links
    assert left.startswith(f"left on the node: link {link}, and whatever dragoman-odd has set up")
    await harness.ended("odd")
    assert await harness.agent.ask("allocations") == []
    remaining = published.keys() - {"odd0", "odd1"}
    await harness.until(lambda: harness.published().keys() == remaining, "what was held is withdrawn when it is free")


async def test_a_plugin_that_is_switched_off_serves_what_it_has_until_that_is_free(limited: Harness) -> None:
    harness = limited
    harness.start_pod("odd", {"podIfName": "net1"}, request=objects.request(device_class_name="odd"))
    await harness.running("odd")
    sections = harness.settings()["deviceManagerConfigs"]
    harness.reload(deviceManagerConfigs={**sections, "odd": {**sections["odd"], "enabled": False}})
    await harness.until(lambda: "odd1" not in harness.published(), "what is free is withdrawn")
    assert "odd0" in harness.published()
    assert await state_of(harness, "odd") == "disabled"
    harness.delete_pod("odd")
    await harness.ended("odd")
    await harness.until(lambda: "odd0" not in harness.published(), "the other one goes when it is free")


@pytest.mark.variation
async def test_the_agent_ends_although_a_plugin_hangs(make_harness: MakeHarness) -> None:
    harness = await make_harness(limits={"stop": 0.3})
    script = harness.script("odd")
    await harness.start()
    script.play(stop="block", discover_devices="block")
    assert await harness.agent.terminate(limit=25.0) == 0  # the scan alone may take 30
