"""Runtime failures: NRI gone, plugins dropped, events lost or repeated."""

from functools import partial

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.sandbox.runtime import FakeSandbox
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import Harness


async def state(harness: Harness) -> dict[str, object]:
    """Return the state of the agent's connection to the runtime."""
    reported: dict[str, object] = (await harness.agent.ask("status"))["nri"]
    return reported


async def is_connected(harness: Harness) -> bool:
    return bool((await state(harness))["synchronized"])


async def is_gone(harness: Harness) -> bool:
    status = await harness.agent.ask("status")
    return not status["ready"] and f"no NRI socket at {harness.node.folder / 'nri.sock'}" in status["reason"]


async def test_without_nri_containers_wait_for_their_devices_and_start_by_themselves(harness: Harness) -> None:
    harness.start_pod("before", {"podIfName": "net1"})
    await harness.running("before")
    await harness.node.runtime.nri.stop()
    await eventually(partial(is_gone, harness), "the agent tells that it is not ready, and why")
    harness.start_pod("during", {"podIfName": "net1"})
    await harness.until(lambda: "/guard=" in harness.waits("during"), "the container of pod during waits for the guard")
    assert harness.pod_links("during") == {}
    assert "net1" in harness.pod_links("before")
    await harness.node.runtime.nri.start()
    await harness.running("during")
    assert "net1" in harness.pod_links("during")
    assert harness.api.get("pods", "during", "default")["status"]["containerStatuses"][0]["restartCount"] == 0
    await harness.agent.ready()


@pytest.mark.variation
@pytest.mark.parametrize("how", ["restart", "drop"])
async def test_pods_do_not_notice_when_the_runtime_comes_back(harness: Harness, how: str) -> None:
    harness.start_pod("before", {"podIfName": "net1"})
    harness.start_pod("ending", {"podIfName": "net1"})
    await harness.running("before", "ending")
    mac = harness.pod_links("before")["net1"].mac
    if how == "restart":
        await harness.node.runtime.restart()
    else:
        await harness.node.runtime.nri.drop_plugins()
    harness.delete_pod("ending")
    await harness.ended("ending")
    await harness.node.runtime.nri.wait_for_plugins()
    await eventually(partial(is_connected, harness), "the agent has worked through the sandboxes")
    harness.start_pod("after", {"podIfName": "net1"})
    await harness.running("after")
    assert harness.pod_links("before")["net1"].mac == mac


async def test_a_new_sandbox_of_a_pod_gets_the_device_of_the_old_one(harness: Harness) -> None:
    harness.start_pod("renewed", {"podIfName": "net1"})
    await harness.running("renewed")
    old, runtime = harness.node.pods.sandbox("renewed"), harness.node.runtime
    new = await runtime.run_sandbox(uid=old.uid, namespace=old.namespace, name=old.name)
    try:
        assert harness.pod_links("renewed") == {}
        assert new.netns_path is not None
        assert "net1" in [link.name for link in kernel.links(new.netns_path)]
        (guard,) = harness.guards()
        assert str(new.netns_path) in guard.read_text()
    finally:
        await runtime.stop_sandbox(new)
        await runtime.remove_sandbox(new)


async def test_what_a_dead_sandbox_left_is_found_when_the_runtime_comes_back(harness: Harness) -> None:
    harness.start_pod("dying", {"podIfName": "net1"})
    await harness.running("dying")
    runtime, sandbox = harness.node.runtime, harness.node.pods.sandbox("dying")
    twin = await runtime.run_sandbox(uid=sandbox.uid, namespace=sandbox.namespace, name=sandbox.name)
    await runtime.nri.stop()
    await runtime.kill_sandbox(twin)
    await runtime.nri.start()
    await eventually(lambda: "net1" in harness.pod_links("dying"), "the device is in the sandbox that lives")


async def test_a_host_network_pod_is_informed_that_it_gets_no_device(harness: Harness) -> None:
    harness.apply(
        objects.template("hosted", objects.devices([objects.request()])),
        objects.pod("hosted", templates={"nic": "hosted"}, host_network=True),
    )
    await harness.until(lambda: bool(harness.events("hosted", "DeviceNotAttached")), "an event tells it")
    assert "no network namespace of its own" in harness.events("hosted", "DeviceNotAttached")[0]
    assert harness.device_of("hosted") in harness.host_links()
    assert "running" not in harness.container("hosted")


async def stop_thrice(harness: Harness, sandbox: FakeSandbox) -> None:
    for _ in range(3):
        await harness.node.runtime.stop_sandbox(sandbox)
    await harness.node.runtime.remove_sandbox(sandbox)


async def remove_only(harness: Harness, sandbox: FakeSandbox) -> None:
    await harness.node.runtime.remove_sandbox(sandbox)


async def kill(harness: Harness, sandbox: FakeSandbox) -> None:
    await harness.node.runtime.kill_sandbox(sandbox)


async def stop_without_netns(harness: Harness, sandbox: FakeSandbox) -> None:
    harness.node.runtime.crio_order = True
    await harness.node.runtime.stop_sandbox(sandbox)
    harness.node.runtime.crio_order = False


@pytest.mark.parametrize("end", [stop_thrice, remove_only, kill, stop_without_netns])
async def test_however_a_sandbox_ends_its_pod_can_be_freed(harness: Harness, end: object) -> None:
    assert callable(end)
    harness.start_pod("ending", {"podIfName": "net1"})
    await harness.running("ending")
    await end(harness, harness.node.pods.sandbox("ending"))
    harness.delete_pod("ending")
    await harness.ended("ending")
    harness.start_pod("again", {"podIfName": "net1"})
    await harness.running("again")


async def test_a_further_pod_of_a_claim_follows_when_the_device_is_free(harness: Harness) -> None:
    harness.apply(
        objects.claim("nic", objects.devices([objects.request()], [objects.config({"podIfName": "net1"})])),
        objects.pod("first", claims={"nic": "nic"}),
    )
    await harness.running("first")
    harness.apply(objects.pod("second", claims={"nic": "nic"}))
    await harness.until(lambda: bool(harness.events("second", "DeviceNotAttached")), "an event tells why it waits")
    await harness.until(lambda: bool(harness.waits("second")), "its container waits")
    assert "default/first" in harness.events("second", "DeviceNotAttached")[0]
    assert harness.pod_links("second") == {}
    assert "running" not in harness.container("second")
    harness.delete_pod("first")
    await harness.running("second")
    assert "net1" in harness.pod_links("second")


async def test_no_container_of_a_pod_is_created_before_its_devices_are_there(harness: Harness) -> None:
    harness.odd.play(attach_device="block")
    harness.apply(
        objects.template("both", objects.devices([objects.request(device_class_name="odd")])),
        objects.pod("both", templates={"nic": "both"}, containers={"app": [{"name": "nic"}], "side": []}),
    )
    await harness.until(lambda: bool(harness.waits("both", "side")), "the container that names no claim waits as well")
    assert "NRI" in harness.waits("both", "side")
    harness.odd.play()
    await harness.running("both")
    assert harness.odd.calls("attach_device") == 1
