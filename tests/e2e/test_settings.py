"""Settings that change while the agent runs, and how the commands show them."""

import asyncio
import json
import signal

import pytest

from dragoman.control.messages import RemoteError
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.trial import MakeTrial, Trial, names
from tests.support.forks import Output

POOLS = [{"name": "all", "filter": {"deviceManagers": ["dummy"]}}]


def one_line(output: Output, *words: str) -> bool:
    """Return whether a command failed with one clear line that has these words."""
    return output.code == 1 and len(output.lines) == 1 and all(word in output.err for word in words)


def pool_of(device: dict[str, object]) -> object:
    attributes = device["attributes"]
    assert isinstance(attributes, dict)
    return attributes.get("pool", {}).get("string")


async def test_a_reload_changes_pools_and_devices_and_withdraws_nothing_that_is_prepared(trial: Trial) -> None:
    for name in ("a", "b", "c", "d"):
        trial.start_pod(name, {"podIfName": "net1"}, objects.request(device_class_name="dummy"))
    await trial.running("a", "b", "c", "d")
    used = {name: trial.device_of(name) for name in ("a", "b", "c", "d")}
    last = next(name for name, device in used.items() if device == "dummy3")
    for name in used.keys() - {last}:
        trial.delete_pod(name)
    await trial.ended(*(used.keys() - {last}))

    trial.reload(deviceManagerConfigs={"dummy": trial.dummies(2)}, pools=POOLS)
    await trial.until(lambda: set(trial.published()) == {"dummy0", "dummy1", "dummy3"}, "two devices are withdrawn")
    assert {name: pool_of(device) for name, device in trial.published().items()} == {
        "dummy0": "all",
        "dummy1": "all",
        "dummy3": "",  # pinned to the pool in which it was allocated, which was none
    }
    assert "net1" in trial.pod_links(last)
    await trial.agent.kill()
    await trial.start()
    assert "net1" in trial.pod_links(last)
    trial.delete_pod(last)
    await trial.ended(last)
    await trial.until(lambda: set(trial.published()) == {"dummy0", "dummy1"}, "the last one goes when it is free")
    trial.reload(deviceManagerConfigs={"dummy": trial.dummies(3)}, pools=[])
    await trial.until(lambda: set(trial.published()) == {"dummy0", "dummy1", "dummy2"}, "there are more again")
    assert pool_of(trial.published()["dummy0"]) == ""


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ({"pools": [{"name": "all", "fliter": {}}]}, "pools[0].fliter"),
        ({"deviceManagerConfigs": {"dummy": {"count": -1}}}, "deviceManagerConfigs.dummy.count"),
        ({"deviceManagerConfigs": {"dummy": {"counts": 1}}}, "deviceManagerConfigs.dummy.counts"),
    ],
)
async def test_a_bad_file_changes_nothing_and_is_reported(trial: Trial, change: dict[str, object], words: str) -> None:
    published = trial.published()
    trial.reload(**change)

    async def is_reported() -> bool:
        return words in (await trial.agent.ask("status"))["settings"]["error"]

    await eventually(is_reported, "the status reports it")
    assert trial.published() == published


async def test_many_reloads_at_once_end_with_the_last_settings(trial: Trial) -> None:
    for count in (7, 1, 9, 3, 8):
        trial.reload(deviceManagerConfigs={"dummy": trial.dummies(count)})
    await trial.until(lambda: len(trial.published()) == 8, "the last settings are in force")
    trial.start_pod("served")
    await trial.running("served")
    await trial.clean()
    assert len(trial.published()) == 8


@pytest.mark.variation
async def test_slices_are_withdrawn_when_asked_for_and_not_beside_an_agent(make_trial: MakeTrial) -> None:
    trial = await make_trial()
    await trial.start()
    slices = trial.slice_versions()
    refused = await trial.run("agent", "withdraw")
    assert one_line(refused, "an agent runs", "stop it"), refused
    assert trial.slice_versions() == slices
    assert await trial.agent.terminate() == 0
    output = await trial.run("agent", "withdraw")
    assert (output.code, output.err) == (0, "")
    assert trial.slices() == []


async def test_a_change_that_needs_a_restart_is_reported_and_not_partly_applied(trial: Trial) -> None:
    published, versions = trial.published(), trial.slice_versions()
    trial.reload(driverName="other.dragoman.dev", nodeName="elsewhere")

    async def is_reported() -> bool:
        return set((await trial.agent.ask("status"))["settings"]["needRestart"]) == {"driverName", "nodeName"}

    await eventually(is_reported, "the status names them")
    status = await trial.agent.ask("status")
    assert (status["driver"], status["node"]) == ("net.dragoman.dev", "sandbox")
    trial.start_pod("served")
    await trial.running("served")
    assert (trial.published(), trial.slice_versions()) == (published, versions)


async def test_commands_report_what_the_agent_knows_as_table_and_as_json(trial: Trial) -> None:
    trial.start_pod("red", {"podIfName": "net1"})
    await trial.running("red")
    device, claim = trial.device_of("red"), trial.claim_of("red")["metadata"]
    commands = ("devices", "allocations", "plugins")
    found, (row,), _ = await asyncio.gather(*map(trial.show, commands))
    views = {view["device"]: view for view in found}
    assert names([{"name": name} for name in views]) == set(trial.published())
    assert views[device]["holders"] == [f"default/{claim['name']}"]
    assert views["uplink0-mv"]["capacity"] == {"links": {"total": "4", "free": "4"}}
    assert (row["uid"], row["device"], row["interface"], row["pods"]) == (claim["uid"], device, "net1", ["red"])
    *tables, status = await asyncio.gather(*map(trial.run, commands), trial.run("agent", "status"))
    for table in tables:
        assert (table.code, table.err) == (0, "")
        assert table.out.splitlines()[0].isupper()
    assert device in tables[0].out
    assert claim["name"] in tables[1].out
    assert status.code == 0
    assert json.loads(status.out)["ready"]


async def test_a_claim_can_be_released_and_a_running_pod_keeps_its_device_unless_that_is_forced(trial: Trial) -> None:
    trial.start_pod("red", {"podIfName": "net1"})
    await trial.running("red")
    unknown = await trial.run("allocations", "release", "no-such-uid")
    assert one_line(unknown, "no-such-uid", "dragoman allocations"), unknown
    device, claim = trial.device_of("red"), trial.claim_of("red")["metadata"]
    name = f"default/{claim['name']}"
    refused = await trial.run("allocations", "release", claim["uid"])
    assert one_line(refused, name, device, "pod default/red", "delete the pod", "--force"), refused
    assert "net1" in trial.pod_links("red")
    released = await trial.run("allocations", "release", "--force", name)
    assert (released.code, released.err) == (0, "")
    assert released.out.splitlines() == [
        f"released {device} of claim {name}",
        f"pod default/red keeps running without {device}",
    ]
    assert await trial.agent.ask("allocations") == []
    assert "net1" not in trial.pod_links("red")
    await trial.until(lambda: not trial.claim_of("red")["status"].get("devices"), "the status is taken back")


async def test_the_agent_itself_refuses_a_release_without_force(trial: Trial) -> None:
    trial.start_pod("red", {"podIfName": "net1"})
    await trial.running("red")
    uid = trial.claim_of("red")["metadata"]["uid"]
    with pytest.raises(RemoteError, match="delete the pod first"):
        await trial.agent.ask("release", {"uid": uid})
    device = trial.device_of("red")
    assert (await trial.agent.ask("release", {"uid": uid, "force": True}))["released"] == [device]
    assert (await trial.agent.ask("release", {"uid": uid}))["released"] == []


async def test_a_signal_writes_all_stacks_to_the_log(trial: Trial) -> None:
    trial.odd.play(setup_device="block")
    trial.start_pod("odd", request=objects.request(device_class_name="odd"))
    await eventually(lambda: trial.odd.calls("setup_device") > 0, "a hook hangs")
    before = trial.agent.log.stat().st_size
    trial.agent.send(signal.SIGUSR1)
    await eventually(lambda: b"scripted.py" in trial.agent.log.read_bytes()[before:], "the hanging hook is shown")
    await trial.agent.ready()


@pytest.mark.variation
async def test_a_raised_log_level_traces_a_device_with_claim_plugin_pod_and_request(make_trial: MakeTrial) -> None:
    trial = await make_trial(logging={"level": "error"})
    await trial.start()
    assert trial.agent.log.read_text() == ""
    trial.reload(logging={"level": "info", "format": "json"})
    await eventually(lambda: trial.agent.log.stat().st_size > 0, "the new level is in force")
    trial.start_pod("red", {"podIfName": "net1"})
    await trial.running("red")
    uid, device = trial.claim_of("red")["metadata"]["uid"], trial.device_of("red")
    trial.delete_pod("red")
    await trial.ended("red")
    assert await trial.agent.terminate() == 0
    records = [json.loads(line) for line in trial.agent.log.read_text().splitlines()]
    about = [record for record in records if uid in record["claim"]]
    of_device = [record for record in about if record["device"] == device]
    assert [(r["plugin"], r["pod"], r["request"].partition("-")[0]) for r in of_device] == [
        ("dragoman-dummy", "default/red", "run"),
        ("dragoman-dummy", "default/red", "stop"),
    ]
    assert {r["request"].partition("-")[0] for r in about} == {"prepare", "run", "stop", "unprepare"}
    calls = [r["message"] for r in records if r["request"] == about[0]["request"]]
    assert len(calls) == 3  # begin, what became of the claim, end with the time that it took
