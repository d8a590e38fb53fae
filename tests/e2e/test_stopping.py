"""Graceful shutdown leaves everything in place for the next agent."""

import json
import signal

import pytest

from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.sandbox.pods import Hold
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import Harness, MakeHarness


def files(harness: Harness) -> dict[str, bytes]:
    """Read all CDI specs and metadata."""
    return {str(path): path.read_bytes() for path in sorted(harness.node.cdi_dir.rglob("*")) if path.is_file()}


def versions(harness: Harness) -> dict[str, str]:
    """Return UID to resource version of each claim."""
    return {c["metadata"]["uid"]: c["metadata"]["resourceVersion"] for c in harness.api.list("resourceclaims")}


async def test_a_restart_changes_nothing_of_what_pods_have(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    harness.agent.forked = False  # what it publishes must not depend on its hash seed
    harness.offer_uplink()
    await harness.start()
    harness.start_pod("red", {"podIfName": "net1", "addresses": ["192.0.2.1/24"]})
    harness.start_pod("blue", request=objects.request(device_class_name="uplink"))
    await harness.running("red", "blue")
    await harness.settled()
    before = (harness.slice_versions(), harness.pod_links("red"), harness.pod_links("blue"), files(harness))
    links, rows = harness.host_links(), await harness.agent.ask("allocations")
    claims = versions(harness)

    assert await harness.agent.terminate() == 0
    await harness.node.kubelet.deregistered(DRIVER)
    sockets = [path for path in harness.node.folder.rglob("*.sock") if path.name not in ("nri.sock", "kubelet.sock")]
    assert sockets == []
    assert (harness.slice_versions(), harness.pod_links("red"), harness.pod_links("blue"), files(harness)) == before
    assert harness.host_links() == links

    for path in harness.node.cdi_dir.iterdir():
        path.unlink()  # as a reboot does
    await harness.start()
    assert await harness.agent.ask("allocations") == rows
    assert (harness.slice_versions(), harness.pod_links("red"), harness.pod_links("blue"), files(harness)) == before
    assert versions(harness) == claims
    await harness.clean()
    assert harness.slice_versions() == before[0]
    assert await harness.agent.terminate() == 0


@pytest.mark.variation
async def test_the_registration_goes_first_and_calls_in_progress_are_answered(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    slow = harness.script("slow")
    await harness.start()
    slow.play(setup_device="block")
    harness.start_pod("slow", request=objects.request(device_class_name="slow"))
    await eventually(lambda: slow.calls("setup_device") == 1, "a prepare is in progress")
    registration = harness.node.kubelet.root / "plugins_registry" / f"{DRIVER}-reg.sock"
    served = harness.node.kubelet.root / "plugins" / DRIVER / "dra.sock"
    harness.agent.send(signal.SIGTERM)
    await eventually(lambda: not registration.exists(), "the registration socket is gone")
    assert served.exists()
    slow.play()
    assert await harness.agent.wait() == 0
    assert not served.exists()
    assert "kubelet calls are still running" not in harness.agent.log.read_text()
    await harness.start()
    await harness.running("slow")
    assert slow.calls("setup_device") == 1
    await harness.clean()


@pytest.mark.variation
async def test_an_agent_that_starts_without_api_server_serves_what_it_knows_and_writes_pending_status(
    make_harness: MakeHarness,
) -> None:
    harness = await make_harness()
    harness.node.pods.components.before_sandbox = hold = Hold()
    await harness.start()
    hold.hold("unreported")
    for name in ("unreported", "ending"):
        harness.start_pod(name, {"podIfName": "net1"})
    await harness.running("ending")
    await hold.arrived("unreported")
    slices = harness.slice_versions()
    await harness.api.stop()
    hold.release("unreported")
    await harness.running("unreported")

    await harness.agent.kill()
    await harness.agent.start()
    harness.delete_pod("ending")
    await harness.ended("ending")
    assert "net1" in harness.pod_links("unreported")

    await harness.api.start()
    await harness.attached("unreported")
    harness.start_pod("new")
    await harness.running("new")
    await harness.clean()
    assert harness.slice_versions() == slices


@pytest.mark.variation
async def test_an_agent_that_starts_without_runtime_prepares_and_is_not_ready(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    await harness.node.runtime.nri.stop()
    await harness.agent.launch()
    await harness.node.kubelet.registered(DRIVER)
    await harness.until(lambda: bool(harness.published()), "the devices are published")
    harness.start_pod("early", {"podIfName": "net1"})
    await harness.until(lambda: "/guard=" in harness.waits("early"), "its container waits for the guard")
    status = await harness.run("agent", "status")
    assert status.code == 1
    assert "no NRI socket" in json.loads(status.out)["reason"]
    await harness.node.runtime.nri.start()
    await harness.running("early")
    await harness.agent.ready()
    await harness.clean()
