"""Settings that change while the agent runs, and how the commands show them."""

import asyncio
import json
import signal

import pytest

from dragoman.control.messages import RemoteError
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import Harness, MakeHarness, names
from tests.support.forks import Output

POOLS = [{"name": "all", "filter": {"deviceManagers": ["dummy"]}}]


def one_line(output: Output, *words: str) -> bool:
    """Return whether a command failed with one clear line that has these words."""
    return output.code == 1 and len(output.lines) == 1 and all(word in output.err for word in words)


def pool_of(device: dict[str, object]) -> object:
    attributes = device["attributes"]
    assert isinstance(attributes, dict)
    return attributes.get("pool", {}).get("string")


async def test_a_reload_changes_pools_and_devices_and_withdraws_nothing_that_is_prepared(harness: Harness) -> None:
    for name in ("a", "b", "c", "d"):
        harness.start_pod(name, {"podIfName": "net1"}, objects.request(device_class_name="dummy"))
    await harness.running("a", "b", "c", "d")
    used = {name: harness.device_of(name) for name in ("a", "b", "c", "d")}
    last = next(name for name, device in used.items() if device == "dummy3")
    for name in used.keys() - {last}:
        harness.delete_pod(name)
    await harness.ended(*(used.keys() - {last}))

    harness.reload(deviceManagerConfigs={"dummy": harness.dummies(2)}, pools=POOLS)
    await harness.until(lambda: set(harness.published()) == {"dummy0", "dummy1", "dummy3"}, "two devices are withdrawn")
    assert {name: pool_of(device) for name, device in harness.published().items()} == {
        "dummy0": "all",
        "dummy1": "all",
        "dummy3": "",  # pinned to the pool in which it was allocated, which was none
    }
    assert "net1" in harness.pod_links(last)
    await harness.agent.kill()
    await harness.start()
    assert "net1" in harness.pod_links(last)
    harness.delete_pod(last)
    await harness.ended(last)
    await harness.until(lambda: set(harness.published()) == {"dummy0", "dummy1"}, "the last one goes when it is free")
    harness.reload(deviceManagerConfigs={"dummy": harness.dummies(3)}, pools=[])
    await harness.until(lambda: set(harness.published()) == {"dummy0", "dummy1", "dummy2"}, "there are more again")
    assert pool_of(harness.published()["dummy0"]) == ""


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ({"pools": [{"name": "all", "fliter": {}}]}, "pools[0].fliter"),
        ({"deviceManagerConfigs": {"dummy": {"count": -1}}}, "deviceManagerConfigs.dummy.count"),
        ({"deviceManagerConfigs": {"dummy": {"counts": 1}}}, "deviceManagerConfigs.dummy.counts"),
    ],
)
async def test_a_bad_file_changes_nothing_and_is_reported(
    harness: Harness, change: dict[str, object], words: str
) -> None:
    published = harness.published()
    harness.reload(**change)

    async def is_reported() -> bool:
        return words in (await harness.agent.ask("status"))["settings"]["error"]

    await eventually(is_reported, "the status reports it")
    assert harness.published() == published


async def test_many_reloads_at_once_end_with_the_last_settings(harness: Harness) -> None:
    for count in (7, 1, 9, 3, 8):
        harness.reload(deviceManagerConfigs={"dummy": harness.dummies(count)})
    await harness.until(lambda: len(harness.published()) == 8, "the last settings are in force")
    harness.start_pod("served")
    await harness.running("served")
    await harness.clean()
    assert len(harness.published()) == 8


@pytest.mark.variation
async def test_slices_are_withdrawn_when_asked_for_and_not_beside_an_agent(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    await harness.start()
    slices = harness.slice_versions()
    refused = await harness.run("agent", "withdraw")
    assert one_line(refused, "an agent runs", "stop it"), refused
    assert harness.slice_versions() == slices
    assert await harness.agent.terminate() == 0
    output = await harness.run("agent", "withdraw")
    assert (output.code, output.err) == (0, "")
    assert harness.slices() == []


async def test_a_change_that_needs_a_restart_is_reported_and_not_partly_applied(harness: Harness) -> None:
    published, versions = harness.published(), harness.slice_versions()
    harness.reload(driverName="other.dragoman.dev", nodeName="elsewhere")

    async def is_reported() -> bool:
        return set((await harness.agent.ask("status"))["settings"]["needRestart"]) == {"driverName", "nodeName"}

    await eventually(is_reported, "the status names them")
    status = await harness.agent.ask("status")
    assert (status["driver"], status["node"]) == ("net.dragoman.dev", "sandbox")
    harness.start_pod("served")
    await harness.running("served")
    assert (harness.published(), harness.slice_versions()) == (published, versions)


async def test_commands_report_what_the_agent_knows_as_table_and_as_json(harness: Harness) -> None:
    harness.start_pod("red", {"podIfName": "net1"})
    await harness.running("red")
    device, claim = harness.device_of("red"), harness.claim_of("red")["metadata"]
    commands = ("devices", "allocations", "plugins")
    found, (row,), _ = await asyncio.gather(*map(harness.show, commands))
    views = {view["device"]: view for view in found}
    assert names([{"name": name} for name in views]) == set(harness.published())
    assert views[device]["holders"] == [f"default/{claim['name']}"]
    assert views["uplink0-mv"]["capacity"] == {"links": {"total": "4", "free": "4"}}
    assert (row["uid"], row["device"], row["interface"], row["pods"]) == (claim["uid"], device, "net1", ["red"])
    *tables, status = await asyncio.gather(*map(harness.run, commands), harness.run("agent", "status"))
    for table in tables:
        assert (table.code, table.err) == (0, "")
        assert table.out.splitlines()[0].isupper()
    assert device in tables[0].out
    assert claim["name"] in tables[1].out
    assert status.code == 0
    assert json.loads(status.out)["ready"]


async def test_a_claim_can_be_released_and_a_running_pod_keeps_its_device_unless_that_is_forced(
    harness: Harness,
) -> None:
    harness.start_pod("red", {"podIfName": "net1"})
    await harness.running("red")
    unknown = await harness.run("allocations", "release", "no-such-uid")
    assert one_line(unknown, "no-such-uid", "dragoman allocations"), unknown
    device, claim = harness.device_of("red"), harness.claim_of("red")["metadata"]
    name = f"default/{claim['name']}"
    refused = await harness.run("allocations", "release", claim["uid"])
    assert one_line(refused, name, device, "pod default/red", "delete the pod", "--force"), refused
    assert "net1" in harness.pod_links("red")
    released = await harness.run("allocations", "release", "--force", name)
    assert (released.code, released.err) == (0, "")
    assert released.out.splitlines() == [
        f"released {device} of claim {name}",
        f"pod default/red keeps running without {device}",
    ]
    assert await harness.agent.ask("allocations") == []
    assert "net1" not in harness.pod_links("red")
    await harness.until(lambda: not harness.claim_of("red")["status"].get("devices"), "the status is taken back")


async def test_the_agent_itself_refuses_a_release_without_force(harness: Harness) -> None:
    harness.start_pod("red", {"podIfName": "net1"})
    await harness.running("red")
    uid = harness.claim_of("red")["metadata"]["uid"]
    with pytest.raises(RemoteError, match="delete the pod first"):
        await harness.agent.ask("release", {"uid": uid})
    device = harness.device_of("red")
    assert (await harness.agent.ask("release", {"uid": uid, "force": True}))["released"] == [device]
    assert (await harness.agent.ask("release", {"uid": uid}))["released"] == []


async def test_a_signal_writes_all_stacks_to_the_log(harness: Harness) -> None:
    harness.odd.play(setup_device="block")
    harness.start_pod("odd", request=objects.request(device_class_name="odd"))
    await eventually(lambda: harness.odd.calls("setup_device") > 0, "a hook hangs")
    before = harness.agent.log.stat().st_size
    harness.agent.send(signal.SIGUSR1)
    await eventually(lambda: b"scripted.py" in harness.agent.log.read_bytes()[before:], "the hanging hook is shown")
    await harness.agent.ready()


@pytest.mark.variation
async def test_a_raised_log_level_traces_a_device_with_claim_plugin_pod_and_request(make_harness: MakeHarness) -> None:
    harness = await make_harness(logging={"level": "error"})
    await harness.start()
    assert harness.agent.log.read_text() == ""
    harness.reload(logging={"level": "info", "format": "json"})
    await eventually(lambda: harness.agent.log.stat().st_size > 0, "the new level is in force")
    harness.start_pod("red", {"podIfName": "net1"})
    await harness.running("red")
    uid, device = harness.claim_of("red")["metadata"]["uid"], harness.device_of("red")
    harness.delete_pod("red")
    await harness.ended("red")
    assert await harness.agent.terminate() == 0
    records = [json.loads(line) for line in harness.agent.log.read_text().splitlines()]
    about = [record for record in records if uid in record["claim"]]
    of_device = [record for record in about if record["device"] == device]
    assert [(r["plugin"], r["pod"], r["request"].partition("-")[0]) for r in of_device] == [
        ("dragoman-dummy", "default/red", "run"),
        ("dragoman-dummy", "default/red", "stop"),
    ]
    assert {r["request"].partition("-")[0] for r in about} == {"prepare", "run", "stop", "unprepare"}
    calls = [r["message"] for r in records if r["request"] == about[0]["request"]]
    assert len(calls) == 3  # begin, what became of the claim, end with the time that it took
