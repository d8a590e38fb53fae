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
from tests.e2e.trial import MakeTrial, Trial, claimed_links, holds

LONG_TIMEOUT = NriOptions(request_timeout=60.0)
"""A runtime that waits long enough for a new agent process to start."""


def own_sockets() -> dict[str, Any]:
    """Settings that give an agent sockets of its own, as in a pod."""
    return {"podUid": str(uuid.uuid4())}


async def test_a_rolling_update_fails_no_prepare_and_writes_no_slice(make_trial: MakeTrial) -> None:
    trial = await make_trial(nri=LONG_TIMEOUT, **own_sockets())
    trial.agent.forked = False  # what it publishes must not depend on its hash seed
    slow = trial.script("slow")
    await trial.start()
    trial.start_pod("before", {"podIfName": "net1", "addresses": ["192.0.2.1/24"]})
    await trial.running("before")
    slices, mac = trial.slice_versions(), trial.pod_links("before")["net1"].mac

    slow.play(setup_device="block")
    trial.start_pod("slow", request=objects.request(device_class_name="slow"))
    await eventually(lambda: slow.calls("setup_device") == 1, "a prepare is in progress")
    new = trial.another_agent("new", **own_sockets())
    taking = asyncio.create_task(new.start())
    await eventually(lambda: is_draining(trial), "the old agent is asked to hand over")
    for number in range(3):
        trial.start_pod(f"during{number}")
    slow.play()
    await taking
    everyone = ("before", "slow", "during0", "during1", "during2")
    await trial.running(*everyone)
    assert [trial.events(name, "Failed") for name in everyone if name != "slow"] == [[], [], [], []]
    assert trial.events("slow", "FailedPrepare") == []
    assert trial.pod_links("before")["net1"].mac == mac

    assert await trial.agent.terminate() == 0
    trial.delete_pod("before")
    await trial.ended("before")
    trial.start_pod("after")
    await trial.running("after")
    assert trial.events("after") == []
    await trial.node.drain()
    assert trial.slice_versions() == slices
    assert await new.terminate() == 0


async def is_draining(trial: Trial) -> bool:
    """Return whether the agent waits for its operations to end."""
    return bool((await trial.agent.ask("status"))["state"] == "draining")


@pytest.mark.variation
async def test_the_old_agent_takes_its_sockets_back_when_the_new_agent_is_killed(make_trial: MakeTrial) -> None:
    trial = await make_trial()
    slow = trial.script("slow")
    await trial.start()
    trial.start_pod("before")
    await trial.running("before")
    slices = trial.slice_versions()

    slow.play(recover_devices="block")
    new = trial.another_agent("new")
    await new.launch()
    await eventually(lambda: slow.calls("recover_devices") == 2, "the new agent recovers")
    trial.start_pod("during")
    await new.kill()
    slow.play()
    await trial.running("during")
    assert trial.events("during", "FailedPrepare") == []
    status = await trial.agent.ready()
    assert status["state"] == "active"
    assert trial.slice_versions() == slices
    await finds_new_devices(trial)
    assert await trial.agent.terminate() == 0


@pytest.mark.variation
async def test_a_handover_finishes_an_attach_and_a_pod_that_starts_meanwhile_has_its_device_first(
    make_trial: MakeTrial,
) -> None:
    trial = await make_trial(nri=LONG_TIMEOUT, **own_sockets())
    trial.node.pods.components.before_sandbox = hold = Hold()
    slow = trial.script("slow")
    await trial.start()
    hold.hold("during")
    trial.start_pod("during")
    await hold.arrived("during")
    slow.play(attach_device="block")
    trial.start_pod("slow", request=objects.request(device_class_name="slow"))
    await eventually(lambda: slow.calls("attach_device") == 1, "an attach is in progress")
    taking = asyncio.create_task(trial.another_agent("new", **own_sockets()).start())
    await eventually(lambda: is_draining(trial), "the old agent is asked to hand over")

    slow.play(recover_devices="block")
    await eventually(lambda: slow.calls("recover_devices") == 2, "the new agent recovers")
    (sandbox,) = trial.node.runtime.sandboxes.values()  # the kubelet may not know it yet
    assert len(claimed_links(sandbox.netns_path)) == 1
    hold.release("during")
    await eventually(lambda: trial.node.runtime.nri.waits, "the runtime has reported the pod to the agent")
    assert trial.events("during") == []

    slow.play()
    await taking
    await trial.running("slow", "during")
    # On a busy machine the new agent can miss the second that it has to answer for a container.
    assert [event for event in trial.events("during") if "have handed over" not in event] == []
    assert (slow.calls("attach_device"), slow.calls("detach_device")) == (1, 0)
    await trial.clean()


async def finds_new_devices(trial: Trial) -> None:
    """Check that the agent, active again, scans and publishes, and repairs what others do to its slices."""
    trial.reload(deviceManagerConfigs=trial.with_dummies(6))
    await trial.until(lambda: "dummy5" in trial.published(), "new devices are published")
    gone = trial.slices()[0]["metadata"]["name"]
    trial.api.delete("resourceslices", gone)
    await trial.until(lambda: "dummy5" in trial.published(), "the slice is back")


@pytest.mark.variation
async def test_agents_with_the_same_sockets_do_not_fight_over_them(make_trial: MakeTrial) -> None:
    trial = await make_trial()
    await trial.start()
    trial.start_pod("before")
    await trial.running("before")
    slices = trial.slice_versions()
    new = trial.another_agent("new")
    await new.start()
    sockets = inodes(trial)
    trial.start_pod("during")
    await trial.running("during")
    # Longer than the old agent takes to see that its sockets are not there.
    await holds(lambda: inodes(trial) == sockets, "the new agent's sockets stay", 1.5)
    assert await trial.agent.terminate() == 0
    assert inodes(trial) == sockets
    trial.start_pod("after")
    await trial.running("after")
    await trial.node.drain()
    assert trial.slice_versions() == slices


@pytest.mark.variation
async def test_agents_are_not_active_together_after_the_state_folder_was_wiped(make_trial: MakeTrial) -> None:
    trial = await make_trial()
    await trial.start()
    trial.start_pod("before", {"podIfName": "net1"})
    await trial.running("before")
    for path in filter(Path.is_file, trial.node.state_dir.iterdir()):
        path.unlink()  # the lock too; metadata of plugins is mounted into containers and stays
    new = trial.another_agent("new")
    await new.start()
    trial.start_pod("during")
    await trial.running("during")
    # Only an agent that handed over is found at the control socket when the other one is gone.
    await new.kill()
    status = await trial.agent.ready()
    assert status["state"] == "active"
    assert "net1" in trial.pod_links("before")
    assert await trial.agent.terminate() == 0


def inodes(trial: Trial) -> dict[Path, int]:
    """Return the sockets that the kubelet sees."""
    return {path: path.stat().st_ino for path in trial.node.kubelet.root.rglob("*.sock") if path.name[0] != "."}
