"""The node's folders are wiped, removed, full or stalled."""

import asyncio
import os
import shutil
import time

import pytest

from dragoman.status.ledger_monitor import PROBE_INTERVAL
from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.waiting import eventually
from tests.e2e.trial import MakeTrial, Trial
from tests.support.disks import block_disk, fill, frozen, small_disk

pytestmark = pytest.mark.variation


async def test_sockets_that_are_wiped_are_recreated(trial: Trial) -> None:
    root = trial.node.kubelet.root
    shutil.rmtree(root / "plugins")
    shutil.rmtree(root / "plugins_registry")
    await trial.node.kubelet.deregistered(DRIVER)
    await eventually((root / "plugins" / DRIVER / "dra.sock").is_socket, "the DRA socket is there")
    await trial.node.kubelet.registered(DRIVER)
    trial.start_pod("served")
    await trial.running("served")


async def test_a_folder_of_cdi_specs_that_is_removed_is_recreated(trial: Trial) -> None:
    trial.start_pod("before", {"podIfName": "net1"})
    await trial.running("before")
    shutil.rmtree(trial.node.cdi_dir)
    trial.start_pod("after", {"podIfName": "net1"})
    await trial.running("after")
    trial.delete_pod("before")
    await trial.ended("before")


async def test_on_a_full_disk_pods_end_and_new_ones_wait_until_there_is_room(make_trial: MakeTrial) -> None:
    trial = await make_trial()
    with small_disk(trial.node.state_dir):
        await trial.start()
        for name in ("evicted", "later"):
            trial.start_pod(name, {"podIfName": "net1"})
        await trial.running("evicted", "later")
        fill(trial.node.state_dir / "filler")
        trial.delete_pod("evicted")
        await trial.ended("evicted")

        await trial.until(lambda: taints(trial) == {(f"{DRIVER}/ledger-unwritable", "NoSchedule")}, "all are tainted")
        trial.start_pod("new", {"podIfName": "net1"})
        await trial.until(lambda: bool(trial.scheduling("new")), "the new pod is not scheduled")
        assert {device["health"] for device in await trial.agent.ask("devices")} == {"Healthy"}
        assert "would help: free or repair the node's disk" in (await trial.run("explain", "pod/new")).out

        # A clean exit deletes the ledger's log, and the filler takes that space too.
        assert await trial.agent.terminate() == 0
        fill(trial.node.state_dir / "filler")
        await trial.start()
        trial.delete_pod("later")
        await trial.ended("later")

        (trial.node.state_dir / "filler").unlink()
        await trial.running("new")
        await trial.clean()
        assert await trial.agent.terminate() == 0


async def test_on_a_full_btrfs_the_agent_lives_on_and_pods_end(make_trial: MakeTrial) -> None:
    trial = await make_trial()
    state_dir = trial.node.state_dir
    with block_disk(state_dir, "btrfs"):
        await trial.start()
        trial.start_pod("evicted", {"podIfName": "net1"})
        await trial.running("evicted")
        for _ in range(3):  # A page needs new space once it has been written out, which also frees some.
            for path in state_dir.glob("*"):
                descriptor = os.open(path, os.O_RDONLY)
                os.fsync(descriptor)
                os.close(descriptor)
            fill(state_dir / "filler")

        trial.delete_pod("evicted")
        await trial.ended("evicted")
        assert await trial.agent.terminate() == 0


async def test_a_stalled_disk_does_not_stop_an_idle_agent(make_trial: MakeTrial) -> None:
    trial = await make_trial()
    with block_disk(trial.node.state_dir, "ext4"):
        await trial.start()
        trial.start_pod("before")
        await trial.running("before")
        await trial.attached("before")
        await asyncio.sleep(1)  # The scan after the attach may save a device list.

        with frozen(trial.node.state_dir):
            end = time.monotonic() + PROBE_INTERVAL + 1
            while time.monotonic() < end:
                await asyncio.sleep(0.5)
                assert await asyncio.wait_for(trial.agent.ask("devices"), 30)
            trial.apply(objects.pod("ordinary"))
            await trial.running("ordinary")
            assert not taints(trial)
        assert await trial.agent.terminate() == 0


def taints(trial: Trial) -> set[tuple[str, str]]:
    """Return the taints that every published device has."""
    of_devices = [{(t["key"], t["effect"]) for t in d.get("taints", ())} for d in trial.published().values()]
    return set.intersection(*of_devices)
