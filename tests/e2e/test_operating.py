"""What an operator uses on a running agent: status, metrics, probes, --verify, gather, and the NodeConfig."""

import asyncio
import contextlib
import fcntl
import json
import os
import signal
import socket
import sys
import tarfile
from pathlib import Path

import pytest
import yaml

from dragoman_kit import netns
from dragoman_kit.netlink import Netlink
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually

PORT = 9473


async def metrics():
    reader, writer = await asyncio.open_connection("127.0.0.1", PORT)
    with contextlib.closing(writer):
        writer.write(b"GET /metrics HTTP/1.0\r\n\r\n")
        lines = (await reader.read()).partition(b"\r\n\r\n")[2].decode().splitlines()
    return {line.rpartition(" ")[0]: float(line.split()[-1]) for line in lines if not line.startswith("#")}


async def probe(pod_uid, endpoint):
    program, env = Path(sys.executable).with_name("dragoman-probe"), {**os.environ, "DRAGOMAN_POD_UID": pod_uid}
    process = await asyncio.create_subprocess_exec(program, endpoint, env=env, stdout=asyncio.subprocess.DEVNULL)
    return await process.wait()


async def shows(harness, *reasons):
    async def found():
        return set(reasons) <= {each["reason"] for each in (await harness.agent.ask("overview"))["problems"]}

    await eventually(found, f"the agent reports {reasons}")


def node_config(spec):
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeConfig", "metadata": {"name": "sandbox"}, "spec": spec}


@pytest.mark.variation
async def test_status_names_what_is_wrong_even_with_a_broken_settings_file(make_harness):
    harness = await make_harness(limits={"setupDevice": 0.2})
    harness.script("odd").play(setup_device="block")
    filters = {"all": {}, "lab": {"deviceManagers": ["dummy"]}, "typo": {"deviceManagers": ["dumy"]}}
    sections = {"macvlan": {"ifaces": [{"parentIfName": "absent0", "count": 1}]}, "macvlna": {}}
    harness.configure(
        pools=[{"name": name, "filter": each} for name, each in filters.items()],
        deviceManagerConfigs=harness.settings()["deviceManagerConfigs"] | sections,
    )
    await harness.start()
    harness.start_pod("odd", request=objects.request(device_class_name="odd"))
    harness.write_settings(harness.node.settings_file.read_text() + "broken: [")
    await shows(harness, "PluginDegraded", "InvalidSettings")

    status, plugins = await asyncio.gather(harness.run("status"), harness.run("plugins", "-o", "yaml"))
    harness.odd.play()
    assert status.code == 3, status.err
    assert "dummy" in {plugin["name"] for plugin in yaml.safe_load(plugins.out)}
    expected = ("manager dumy (did you mean dummy?)", "all and lab", "setup_device", "mean macvlan?", "absent0")
    assert [words for words in expected if words not in status.out] == [], status.out


async def test_metrics_verify_and_gather_agree_with_the_node(make_harness):
    harness = await make_harness(monitoring={"trafficCounters": True}, pluginConfigs={"other": {"login": "hunter2"}})
    await harness.start()
    for name in ("a", "b"):
        harness.start_pod(name, {"podIfName": "net1"})
    harness.start_pod("wrong", {"mtu": "large"})
    await harness.running("a", "b")
    await harness.attached("a", "b")
    await harness.until(lambda: harness.events("wrong", "FailedPrepare"), "a prepare fails")
    found, claim = await metrics(), harness.claim_of("b")
    assert found['dragoman_operation_duration_seconds_count{operation="attach"}'] == 2
    assert found['dragoman_operation_errors_total{operation="attach"}'] == 0
    assert found['dragoman_operation_errors_total{operation="prepare"}'] >= 1
    assert found['dragoman_devices_in_use{manager="dummy",pool=""}'] == 2
    labels = f'claim="{claim["metadata"]["name"]}",interface="net1",namespace="default",network="",pod="b"'
    assert found[f"dragoman_pod_transmit_errors_total{{{labels}}}"] == 0

    harness.api.update_status({**claim, "status": {**claim["status"], "devices": []}})
    with netns.opened(str(harness.node.pods.netns("b"))) as handle, Netlink.inside(handle) as inside:
        index = inside.link("net1").index
        inside.set_link(index, up=False)
        inside.set_link(index, ifname="mine")
    bundle = harness.node.folder / "bundle.tar.gz"
    verify, gather = await asyncio.gather(
        harness.run("allocations", "--verify", "-o", "json"), harness.run("gather", str(bundle))
    )
    assert verify.code == 3, verify.err
    rows = [
        (row["kubelet"], row["kernel"], row["claimStatus"], len(row["differences"])) for row in json.loads(verify.out)
    ]
    assert rows == [("b", "mine", "nothing", 2), ("a", "net1", "attached", 0)]
    assert (gather.code, gather.err) == (0, "")
    with tarfile.open(bundle) as archive:
        files = {Path(each.name).name: archive.extractfile(each).read() for each in archive}
    assert len(json.loads(files["allocations.json"])) == 2
    assert b"hunter2" not in b"".join([*files.values(), harness.agent.log.read_bytes()])


@pytest.mark.variation
async def test_the_port_follows_the_active_agent_and_each_probe_reaches_its_own(make_harness):
    harness = await make_harness(podUid="old")
    harness.api.faults.fail(403, path="nodeconfigs", count=10**6)
    with socket.create_server(("127.0.0.1", PORT)):
        await harness.start()
        await shows(harness, "PortUnavailable")
        assert [await probe(uid, "readyz") for uid in ("old", "new")] == [0, 1]

    async def is_served():
        return (await harness.agent.ask("status"))["monitoringPort"] == PORT

    harness.agent.send(signal.SIGHUP)
    await eventually(is_served, "the first agent has the port")
    await harness.another_agent("new", podUid="new").start()
    await eventually(is_served, "the second agent has the port")
    assert (await metrics())["dragoman_ready"] == 1
    assert [await probe("new", "readyz"), await probe("old", "readyz"), await probe("old", "healthz")] == [0, 0, 0]


@pytest.mark.variation
async def test_a_status_that_another_program_keeps_removing_is_written_a_few_times_and_then_waits(make_harness):
    harness = await make_harness()
    harness.apply(node_config({}))
    await harness.start()
    removed = []

    def remove_status():
        if (body := harness.api.get("nodeconfigs", "sandbox")).get("status"):
            removed.append(harness.api.update_status(body | {"status": {}}))
        return "keeps changing the status of NodeConfig sandbox" in harness.agent.log.read_text()

    await eventually(remove_status, "the agent logs the fight")
    assert 3 <= len(removed) <= 10


@pytest.mark.variation
async def test_a_new_driver_name_in_the_node_config_waits_while_claims_are_prepared(make_harness):
    harness = await make_harness()
    await harness.start()
    harness.start_pod("red", {"podIfName": "net1"})
    await harness.running("red")
    await harness.agent.kill()
    harness.apply(node_config({"driverName": "other.example.com", "deviceManagerConfigs": {"dummy": {"count": 6}}}))
    assert (await harness.start())["driver"] == "net.dragoman.dev"
    await harness.until(lambda: "status" in harness.api.get("nodeconfigs", "sandbox"), "the status is written")
    status = harness.api.get("nodeconfigs", "sandbox")["status"]
    assert (status["conditions"][0]["reason"], status["devices"]["published"]) == ("RestartRequired", 6)
    assert [condition["type"] for condition in status["conditions"]] == ["Applied", "Healthy"]
    shown = await harness.run("config", "show")
    assert "deviceManagerConfigs.dummy.count is 6 (from NodeConfig sandbox); on disk it is 4" in shown.err


@pytest.mark.variation
async def test_a_change_that_one_plugin_refuses_is_taken_back_from_the_others(harness):
    before = await harness.agent.ask("settings")
    harness.apply(node_config({"deviceManagerConfigs": {"dummy": {"count": 1}, "odd": {"count": 1001}}}))
    await harness.until(lambda: harness.events("sandbox", "InvalidSpec"), "an event reports it")
    assert harness.events("sandbox", "InvalidSpec")[0].startswith("spec.deviceManagerConfigs.odd: ")
    applied, _, stalled = harness.api.get("nodeconfigs", "sandbox")["status"]["conditions"]
    assert (stalled["type"], stalled["status"], stalled["message"]) == ("Stalled", "True", applied["message"])
    assert await harness.agent.ask("settings") == before
    await harness.until(lambda: "dummy3" in harness.published(), "all dummy devices are published")
    harness.api.delete("nodeconfigs", "sandbox")


@pytest.mark.variation
async def test_a_failed_attach_is_counted_and_shown(harness):
    harness.odd.play(attach_device="refuse")
    harness.start_pod("odd", request=objects.request(device_class_name="odd"))
    await shows(harness, "ClaimFailing")

    async def is_counted():
        return 'errors_total{operation="attach"} 1.0' in await harness.agent.ask("metrics")

    await eventually(is_counted, "the error is counted")
    assert "dragoman_pods_waiting 1.0" in await harness.agent.ask("metrics")


@pytest.mark.variation
async def test_a_driver_name_that_the_node_config_drops_stays_while_claims_are_prepared(make_harness):
    harness = await make_harness(driverName="other.example.com")
    harness.apply(node_config({"driverName": "net.dragoman.dev"}))
    await harness.start()
    harness.start_pod("red")
    await harness.running("red")
    harness.api.delete("nodeconfigs", "sandbox")
    await shows(harness, "RestartRequired")
    for _ in range(2):
        await harness.agent.kill()
        status = await harness.start()
        assert (status["driver"], status["settings"]["needRestart"]) == ("net.dragoman.dev", ["driverName"])


@pytest.mark.variation
async def test_an_agent_that_waits_for_the_lock_reports_its_rejected_settings(make_harness):
    harness = await make_harness()
    harness.apply(node_config({"deviceManagerConfigs": {"dummy": {"count": -1}}}))

    async def is_served():
        with contextlib.suppress(OSError):
            return bool(await metrics())

    with (harness.node.state_dir / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        await harness.agent.launch()
        await eventually(is_served, "the agent serves metrics")
        found = await metrics()
    assert (found["dragoman_config_valid"], found['dragoman_problems{reason="InvalidSpec"}']) == (0, 1)
