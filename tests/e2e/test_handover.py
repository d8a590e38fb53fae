"""Two agents on one node, as in a rolling update: one is active, and the node is served all the time."""

import asyncio
import uuid
from pathlib import Path
from typing import Any

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox.pods import Hold
from dragoman_testkit.sandbox.runtime import NriOptions
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import Harness, MakeHarness, claimed_links, holds

LONG_TIMEOUT = NriOptions(request_timeout=60.0)
"""A runtime that waits long enough for a new agent process to start."""


def own_sockets() -> dict[str, Any]:
    """Settings that give an agent sockets of its own, as in a pod."""
    return {"podUid": str(uuid.uuid4())}


async def test_a_rolling_update_fails_no_prepare_and_writes_no_slice(make_harness: MakeHarness) -> None:
    harness = await make_harness(nri=LONG_TIMEOUT, **own_sockets())
    harness.agent.forked = False  # what it publishes must not depend on its hash seed
    slow = harness.script("slow")
    await harness.start()
    harness.start_pod("before", {"podIfName": "net1", "addresses": ["192.0.2.1/24"]})
    await harness.running("before")
    slices, mac = harness.slice_versions(), harness.pod_links("before")["net1"].mac

    slow.play(setup_device="block")
    harness.start_pod("slow", request=objects.request(device_class_name="slow"))
    await eventually(lambda: slow.calls("setup_device") == 1, "a prepare is in progress")
    new = harness.another_agent("new", **own_sockets())
    taking = asyncio.create_task(new.start())
    await eventually(lambda: is_draining(harness), "the old agent is asked to hand over")
    for number in range(3):
        harness.start_pod(f"during{number}")
    slow.play()
    await taking
    everyone = ("before", "slow", "during0", "during1", "during2")
    await harness.running(*everyone)
    assert [harness.events(name, "Failed") for name in everyone if name != "slow"] == [[], [], [], []]
    assert harness.events("slow", "FailedPrepare") == []
    assert harness.pod_links("before")["net1"].mac == mac

    assert await harness.agent.terminate() == 0
    harness.delete_pod("before")
    await harness.ended("before")
    harness.start_pod("after")
    await harness.running("after")
    assert harness.events("after") == []
    await harness.node.drain()
    assert harness.slice_versions() == slices
    assert await new.terminate() == 0


async def is_draining(harness: Harness) -> bool:
    """Return whether the agent waits for its operations to end."""
    return bool((await harness.agent.ask("status"))["state"] == "draining")


@pytest.mark.variation
async def test_the_old_agent_takes_its_sockets_back_when_the_new_agent_is_killed(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    slow = harness.script("slow")
    await harness.start()
    harness.start_pod("before")
    await harness.running("before")
    slices = harness.slice_versions()

    slow.play(recover_devices="block")
    new = harness.another_agent("new")
    await new.launch()
    await eventually(lambda: slow.calls("recover_devices") == 2, "the new agent recovers")
    harness.start_pod("during")
    await new.kill()
    slow.play()
    await harness.running("during")
    assert harness.events("during", "FailedPrepare") == []
    status = await harness.agent.ready()
    assert status["state"] == "active"
    assert harness.slice_versions() == slices
    await finds_new_devices(harness)
    assert await harness.agent.terminate() == 0


@pytest.mark.variation
async def test_a_handover_finishes_an_attach_and_a_pod_that_starts_meanwhile_has_its_device_first(
    make_harness: MakeHarness,
) -> None:
    harness = await make_harness(nri=LONG_TIMEOUT, **own_sockets())
    harness.node.pods.components.before_sandbox = hold = Hold()
    slow = harness.script("slow")
    await harness.start()
    hold.hold("during")
    harness.start_pod("during")
    await hold.arrived("during")
    slow.play(attach_device="block")
    harness.start_pod("slow", request=objects.request(device_class_name="slow"))
    await eventually(lambda: slow.calls("attach_device") == 1, "an attach is in progress")
    taking = asyncio.create_task(harness.another_agent("new", **own_sockets()).start())
    await eventually(lambda: is_draining(harness), "the old agent is asked to hand over")

    slow.play(recover_devices="block")
    await eventually(lambda: slow.calls("recover_devices") == 2, "the new agent recovers")
    (sandbox,) = harness.node.runtime.sandboxes.values()  # the kubelet may not know it yet
    assert len(claimed_links(sandbox.netns_path)) == 1
    hold.release("during")
    await eventually(lambda: harness.node.runtime.nri.waits, "the runtime has reported the pod to the agent")
    assert harness.events("during") == []

    slow.play()
    await taking
    await harness.running("slow", "during")
    # On a busy machine the new agent can miss the second that it has to answer for a container.
    assert [event for event in harness.events("during") if "have handed over" not in event] == []
    assert (slow.calls("attach_device"), slow.calls("detach_device")) == (1, 0)
    await harness.clean()


async def finds_new_devices(harness: Harness) -> None:
    """Check that the agent, active again, scans and publishes, and repairs what others do to its slices."""
    harness.reload(deviceManagerConfigs=harness.with_dummies(6))
    await harness.until(lambda: "dummy5" in harness.published(), "new devices are published")
    gone = harness.slices()[0]["metadata"]["name"]
    harness.api.delete("resourceslices", gone)
    await harness.until(lambda: "dummy5" in harness.published(), "the slice is back")


@pytest.mark.variation
async def test_agents_with_the_same_sockets_do_not_fight_over_them(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    await harness.start()
    harness.start_pod("before")
    await harness.running("before")
    slices = harness.slice_versions()
    new = harness.another_agent("new")
    await new.start()
    sockets = inodes(harness)
    harness.start_pod("during")
    await harness.running("during")
    # Longer than the old agent takes to see that its sockets are not there.
    await holds(lambda: inodes(harness) == sockets, "the new agent's sockets stay", 1.5)
    assert await harness.agent.terminate() == 0
    assert inodes(harness) == sockets
    harness.start_pod("after")
    await harness.running("after")
    await harness.node.drain()
    assert harness.slice_versions() == slices


@pytest.mark.variation
async def test_agents_are_not_active_together_after_the_state_folder_was_wiped(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    await harness.start()
    harness.start_pod("before", {"podIfName": "net1"})
    await harness.running("before")
    for path in filter(Path.is_file, harness.node.state_dir.iterdir()):
        path.unlink()  # the lock too; metadata of plugins is mounted into containers and stays
    new = harness.another_agent("new")
    await new.start()
    harness.start_pod("during")
    await harness.running("during")
    # Only an agent that handed over is found at the control socket when the other one is gone.
    await new.kill()
    status = await harness.agent.ready()
    assert status["state"] == "active"
    assert "net1" in harness.pod_links("before")
    assert await harness.agent.terminate() == 0


def inodes(harness: Harness) -> dict[Path, int]:
    """Return the sockets that the kubelet sees."""
    return {path: path.stat().st_ino for path in harness.node.kubelet.root.rglob("*.sock") if path.name[0] != "."}
