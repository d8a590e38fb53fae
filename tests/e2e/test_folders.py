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
from tests.e2e.harness import Harness, MakeHarness
from tests.support.disks import block_disk, fill, frozen, small_disk

pytestmark = pytest.mark.variation


async def test_sockets_that_are_wiped_are_recreated(harness: Harness) -> None:
    root = harness.node.kubelet.root
    shutil.rmtree(root / "plugins")
    shutil.rmtree(root / "plugins_registry")
    await harness.node.kubelet.deregistered(DRIVER)
    await eventually((root / "plugins" / DRIVER / "dra.sock").is_socket, "the DRA socket is there")
    await harness.node.kubelet.registered(DRIVER)
    harness.start_pod("served")
    await harness.running("served")


async def test_a_folder_of_cdi_specs_that_is_removed_is_recreated(harness: Harness) -> None:
    harness.start_pod("before", {"podIfName": "net1"})
    await harness.running("before")
    shutil.rmtree(harness.node.cdi_dir)
    harness.start_pod("after", {"podIfName": "net1"})
    await harness.running("after")
    harness.delete_pod("before")
    await harness.ended("before")


async def test_on_a_full_disk_pods_end_and_new_ones_wait_until_there_is_room(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    with small_disk(harness.node.state_dir):
        await harness.start()
        for name in ("evicted", "later"):
            harness.start_pod(name, {"podIfName": "net1"})
        await harness.running("evicted", "later")
        fill(harness.node.state_dir / "filler")
        harness.delete_pod("evicted")
        await harness.ended("evicted")

        await harness.until(
            lambda: taints(harness) == {(f"{DRIVER}/ledger-unwritable", "NoSchedule")}, "all are tainted"
        )
        harness.start_pod("new", {"podIfName": "net1"})
        await harness.until(lambda: bool(harness.scheduling("new")), "the new pod is not scheduled")
        assert {device["health"] for device in await harness.agent.ask("devices")} == {"Healthy"}
        assert "would help: free or repair the node's disk" in (await harness.run("explain", "pod/new")).out

        # A clean exit deletes the ledger's log, and the filler takes that space too.
        assert await harness.agent.terminate() == 0
        fill(harness.node.state_dir / "filler")
        await harness.start()
        harness.delete_pod("later")
        await harness.ended("later")

        (harness.node.state_dir / "filler").unlink()
        await harness.running("new")
        await harness.clean()
        assert await harness.agent.terminate() == 0


async def test_on_a_full_btrfs_the_agent_lives_on_and_pods_end(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    state_dir = harness.node.state_dir
    with block_disk(state_dir, "btrfs"):
        await harness.start()
        harness.start_pod("evicted", {"podIfName": "net1"})
        await harness.running("evicted")
        for _ in range(3):  # A page needs new space once it has been written out, which also frees some.
            for path in state_dir.glob("*"):
                descriptor = os.open(path, os.O_RDONLY)
                os.fsync(descriptor)
                os.close(descriptor)
            fill(state_dir / "filler")

        harness.delete_pod("evicted")
        await harness.ended("evicted")
        assert await harness.agent.terminate() == 0


async def test_a_stalled_disk_does_not_stop_an_idle_agent(make_harness: MakeHarness) -> None:
    harness = await make_harness()
    with block_disk(harness.node.state_dir, "ext4"):
        await harness.start()
        harness.start_pod("before")
        await harness.running("before")
        await harness.attached("before")
        await asyncio.sleep(1)  # The scan after the attach may save a device list.

        with frozen(harness.node.state_dir):
            end = time.monotonic() + PROBE_INTERVAL + 1
            while time.monotonic() < end:
                await asyncio.sleep(0.5)
                assert await asyncio.wait_for(harness.agent.ask("devices"), 30)
            harness.apply(objects.pod("ordinary"))
            await harness.running("ordinary")
            assert not taints(harness)
        assert await harness.agent.terminate() == 0


def taints(harness: Harness) -> set[tuple[str, str]]:
    """Return the taints that every published device has."""
    of_devices = [{(t["key"], t["effect"]) for t in d.get("taints", ())} for d in harness.published().values()]
    return set.intersection(*of_devices)
