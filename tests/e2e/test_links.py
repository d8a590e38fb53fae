"""Workloads change their links, and other programs create links with our names."""

import pytest

from dragoman_kit.netlink import Netlink
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import Harness
from tests.e2e.setups.pod_network import inside, rename

pytestmark = pytest.mark.variation


async def test_a_link_that_its_pod_deleted_or_renamed_can_be_freed(harness: Harness) -> None:
    harness.start_pod("deleting", {"podIfName": "net1"})
    harness.start_pod("renaming", {"podIfName": "net1"})
    await harness.running("deleting", "renaming")
    with inside(harness, "deleting") as netlink:
        link = netlink.link("net1")
        assert link is not None
        netlink.delete_link(link.index)
    rename(harness, "renaming", "net1", "mine")
    harness.delete_pod("deleting")
    harness.delete_pod("renaming")
    await harness.ended("deleting", "renaming")
    for name in ("a", "b", "c", "d"):
        harness.start_pod(name)
    await harness.running("a", "b", "c", "d")


async def test_a_restart_keeps_a_link_that_its_pod_renamed(harness: Harness) -> None:
    harness.start_pod("renaming", {"podIfName": "net1"})
    await harness.running("renaming")
    rename(harness, "renaming", "net1", "mine")
    before = harness.pod_links("renaming")["mine"]
    await harness.agent.kill()
    await harness.start()
    assert harness.pod_links("renaming") == {"mine": before}
    assert len(harness.guards()) == 1


async def test_a_foreign_link_of_a_devices_name_is_left_alone(harness: Harness) -> None:
    with Netlink() as host:
        host.add_link("dummy3", harness.link_kind)
        foreign = host.link("dummy3")
        assert foreign is not None
        try:
            await harness.until(lambda: "dummy3" not in harness.published(), "the device is withdrawn")
            for name in ("a", "b", "c"):
                harness.start_pod(name, request=objects.request(device_class_name="dummy"))
            await harness.running("a", "b", "c")
            harness.start_pod("d", request=objects.request(device_class_name="dummy"))
            await harness.until(lambda: "rejected (in use: 3" in harness.scheduling("d"), "pod d waits for a device")
            assert host.link("dummy3") == foreign
        finally:
            host.delete_link(foreign.index)
    await harness.until(lambda: "dummy3" in harness.published(), "the device is back")
    await eventually(lambda: harness.phase("d") == "Running", "pod d gets it")
