"""Health on its way from a manager to the kubelet and the scheduler."""

from collections.abc import AsyncIterator

import pytest
import pytest_asyncio

from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import Harness
from tests.e2e.workplace import workplace

pytestmark = pytest.mark.variation


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def watched() -> AsyncIterator[Harness]:
    """A node with a manager that watches the health of its two devices, and one that does not."""
    async with workplace() as make:
        harness = await make()
        script = harness.script("odd")
        harness.script("plain")
        script.play(health={"odd0": ["Healthy", "", 30.0], "odd1": ["Healthy", "", 30.0]})
        await harness.start()
        yield harness


def seen(harness: Harness, device: str) -> tuple[str, str]:
    """Return state and message as the kubelet shows them."""
    return harness.node.kubelet.health().get((DRIVER, "sandbox", device), ("", ""))


def taints(harness: Harness, device: str) -> list[str]:
    return [f"{taint['key']}:{taint['effect']}" for taint in harness.published()[device].get("taints") or ()]


async def test_an_unhealthy_device_is_shown_and_gets_no_new_pod_until_it_is_well(watched: Harness) -> None:
    harness = watched
    for device in ("odd0", "odd1", "dummy0"):
        await eventually(
            lambda device=device: seen(harness, device) == ("Healthy", ""), f"the kubelet knows of {device}"
        )  # type: ignore[misc]  # mypy has no types for defaults of lambdas
    harness.start_pod("user", request=objects.request(device_class_name="odd"))
    await harness.running("user")
    assert harness.device_of("user") == "odd0"
    slices = harness.slice_versions()

    harness.odd.play(health={"odd0": ["Unhealthy", "no carrier", 30.0], "odd1": ["Healthy", "", 30.0]})
    await eventually(
        lambda: seen(harness, "odd0") == ("Unhealthy", "no carrier"), "the kubelet shows it with the reason"
    )
    await harness.until(lambda: taints(harness, "odd0") == [f"{DRIVER}/unhealthy:NoSchedule"], "the device is tainted")
    assert taints(harness, "odd1") == []
    assert seen(harness, "odd1") == ("Healthy", "")
    views = {view["device"]: view for view in await harness.show("devices")}
    assert (views["odd0"]["health"], views["odd0"]["note"]) == ("Unhealthy", "no carrier")
    spec = next(iter(harness.node.kubelet.pods.values()))
    (status,) = harness.node.kubelet.pod_status(spec)["app"]
    assert [(entry["health"], entry["message"]) for entry in status["resources"]] == [("Unhealthy", "no carrier")]
    assert slices.keys() == harness.slice_versions().keys()

    slices = harness.slice_versions()
    await harness.agent.kill()
    harness.odd.play()  # the sensors take a while
    await harness.start()
    assert taints(harness, "odd0") == [f"{DRIVER}/unhealthy:NoSchedule"]
    assert harness.slice_versions() == slices
    harness.odd.play(health={"odd0": ["Unhealthy", "no carrier", 30.0], "odd1": ["Healthy", "", 30.0]})
    await eventually(lambda: seen(harness, "odd0") == ("Unhealthy", "no carrier"), "the next agent tells the same")
    assert taints(harness, "odd0") == [f"{DRIVER}/unhealthy:NoSchedule"]
    harness.delete_pod("user")
    await harness.ended("user")


async def test_a_report_is_repeated_before_it_expires_and_silence_is_unknown(watched: Harness) -> None:
    harness = watched
    harness.odd.play(health={"odd1": ["Healthy", "", 3.0]})
    await eventually(lambda: seen(harness, "odd1")[0] == "Healthy", "the kubelet knows that it is healthy")
    harness.odd.play(health="raise")
    await eventually(lambda: seen(harness, "odd1")[0] == "Unknown", "a watch that fails says nothing of its devices")
    assert "odd" in seen(harness, "odd1")[1]
    assert seen(harness, "dummy0") == ("Healthy", "")
    assert taints(harness, "odd1") == []
    harness.odd.play(health={"odd1": ["Healthy", "", 1.0]})
    await eventually(lambda: seen(harness, "odd1")[0] == "Healthy", "the watch is begun again")
    harness.odd.play()
    await eventually(lambda: seen(harness, "odd1")[0] == "Unknown", "a manager that is silent for too long")


async def test_devices_of_a_manager_that_cannot_be_scanned_are_unknown_until_it_can(watched: Harness) -> None:
    harness, published = watched, watched.published()
    await eventually(lambda: seen(harness, "plain0") == ("Healthy", ""), "a scan vouches for devices without a watch")
    harness.scripts["plain"].play(discover_devices="raise")
    harness.start_pod("hint", request=objects.request(device_class_name="dummy"))
    await eventually(lambda: seen(harness, "plain0")[0] == "Unknown", "a scan that fails vouches for nothing")
    assert "discover_devices is broken" in seen(harness, "plain0")[1]
    assert harness.published() == published
    harness.scripts["plain"].play()
    await eventually(lambda: seen(harness, "plain0") == ("Healthy", ""), "the next scan does")
    await harness.clean()


async def test_a_plugins_problem_shows_in_status_until_it_clears_and_the_agent_stays_ready(watched):
    async def shown():
        return [
            each["message"]
            for each in (await watched.agent.ask("overview"))["problems"]
            if each["reason"] == "FanStopped"
        ]

    async def is_shown():
        return await shown() == ["plugin odd: fan 2 stands still"]

    async def is_cleared():
        return not await shown()

    watched.odd.play(problems=[["FanStopped", "fan 2 stands still"]])
    await eventually(is_shown, "status shows the problem")
    assert (await watched.agent.ask("status"))["ready"]
    watched.odd.play()
    await eventually(is_cleared, "the problem has cleared")
