"""Workloads change their links, and other programs create links with our names."""

import pytest

from dragoman_kit.netlink import Netlink
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.setups.pod_network import inside, rename
from tests.e2e.trial import Trial

pytestmark = pytest.mark.variation


async def test_a_link_that_its_pod_deleted_or_renamed_can_be_freed(trial: Trial) -> None:
    trial.start_pod("deleting", {"podIfName": "net1"})
    trial.start_pod("renaming", {"podIfName": "net1"})
    await trial.running("deleting", "renaming")
    with inside(trial, "deleting") as netlink:
        link = netlink.link("net1")
        assert link is not None
        netlink.delete_link(link.index)
    rename(trial, "renaming", "net1", "mine")
    trial.delete_pod("deleting")
    trial.delete_pod("renaming")
    await trial.ended("deleting", "renaming")
    for name in ("a", "b", "c", "d"):
        trial.start_pod(name)
    await trial.running("a", "b", "c", "d")


async def test_a_restart_keeps_a_link_that_its_pod_renamed(trial: Trial) -> None:
    trial.start_pod("renaming", {"podIfName": "net1"})
    await trial.running("renaming")
    rename(trial, "renaming", "net1", "mine")
    before = trial.pod_links("renaming")["mine"]
    await trial.agent.kill()
    await trial.start()
    assert trial.pod_links("renaming") == {"mine": before}
    assert len(trial.guards()) == 1


async def test_a_foreign_link_of_a_devices_name_is_left_alone(trial: Trial) -> None:
    with Netlink() as host:
        host.add_link("dummy3", trial.link_kind)
        foreign = host.link("dummy3")
        assert foreign is not None
        try:
            await trial.until(lambda: "dummy3" not in trial.published(), "the device is withdrawn")
            for name in ("a", "b", "c"):
                trial.start_pod(name, request=objects.request(device_class_name="dummy"))
            await trial.running("a", "b", "c")
            trial.start_pod("d", request=objects.request(device_class_name="dummy"))
            await trial.until(lambda: "rejected (in use: 3" in trial.scheduling("d"), "pod d waits for a device")
            assert host.link("dummy3") == foreign
        finally:
            host.delete_link(foreign.index)
    await trial.until(lambda: "dummy3" in trial.published(), "the device is back")
    await eventually(lambda: trial.phase("d") == "Running", "pod d gets it")
