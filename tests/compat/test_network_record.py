"""The controller adds the record to a Network's class in an upgrade, and 0.1.9's removes it. Neither is an edit."""

import sys
from contextlib import asynccontextmanager

import pytest

from dragoman_kit.allocated_networks import RECORD_DRIVER
from dragoman_testkit import objects
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.compat.commits import V0_1_9
from tests.compat.recorders import KINDS
from tests.compat.releases import each_release
from tests.e2e.harness import UPLINK
from tests.e2e.workplace import workplace
from tests.support import forks

pytestmark = [pytest.mark.kernel, pytest.mark.variation, pytest.mark.asyncio(loop_scope="session")]
LAN = {
    "apiVersion": "dragoman.dev/v1alpha1",
    "kind": "Network",
    "metadata": {"name": "lan"},
    "spec": {"type": "macvlan", "parent": UPLINK, "ranges": ["192.0.2.0/24"]},
}
VERSION_ANNOTATIONS = ("precedence", "served-classes", "superseded-classes")


def has_record(config):
    return any(entry["opaque"]["driver"] == RECORD_DRIVER for entry in config)


def is_ready(harness):
    conditions = harness.api.get("networks", "lan").get("status", {}).get("conditions", ())
    return any((condition["type"], condition["status"]) == ("Ready", "True") for condition in conditions)


def version_in_force(harness):
    """Return all that an edit would change, or report."""
    device_class = harness.api.get("deviceclasses", "lan")
    others = [*harness.api.list("configfragments"), *harness.api.list("addresspools")]
    annotations = [item for body in (device_class, *others) for item in body["metadata"]["annotations"].items()]
    events = harness.api.list("events")
    return {
        "class": (
            device_class["metadata"]["uid"],
            device_class["spec"]["selectors"],
            device_class["spec"]["config"][0],
        ),
        "others": {body["metadata"]["uid"]: body["spec"] for body in others},
        "annotations": sorted(item for item in annotations if item[0].endswith(VERSION_ANNOTATIONS)),
        "conditions": harness.api.get("networks", "lan")["status"]["conditions"],
        "events": [event for event in events if event["involvedObject"]["kind"] in ("Network", "DeviceClass")],
    }


@asynccontextmanager
async def controller(harness, python):
    """Enter once this release's controller has written the class."""

    def has_written():
        classes = [body for body in harness.api.list("deviceclasses") if body["metadata"]["name"] == "lan"]
        return classes and has_record(classes[0]["spec"]["config"]) == (python == sys.executable)

    settings, log = harness.node.settings_file, harness.node.folder / "controller.log"
    process = await forks.spawn_daemon(python, settings, ["controller", "--listen=off"], log, {})
    try:
        await harness.until(has_written, "the controller has written the class")
        yield
    finally:
        process.terminate()
        await process.wait()


async def place(harness, name):
    """Create a pod, and return whether its allocation has the record."""
    harness.start_pod(name, request=objects.request("net", "lan"))

    def allocation():
        claims = (claim for claim in harness.api.list("resourceclaims") if claim["metadata"]["name"].startswith(name))
        return next((claim.get("status", {}).get("allocation") for claim in claims), None)

    await harness.until(allocation, f"pod {name} is placed")
    return has_record(allocation()["devices"]["config"])


async def assert_current(harness, *pods):
    await harness.running(*pods)
    await harness.attached(*pods)
    assert [row["network"] for row in await harness.show("allocations")] == ["lan"] * len(pods)
    assert (await harness.agent.ask("status"))["problems"] == []
    status = await harness.show("status", "--cluster")
    assert not [item for item in (*status["problems"], *status["notes"]) if "Outdated" in str(item)]


@each_release(V0_1_9)
async def test_running_and_waiting_pods_outlast_the_upgrade_and_the_rollback(released_python, release):
    async with workplace() as make:
        harness = await make(api=ApiServer(extra=KINDS), pluginConfigs={"network": {"graceSeconds": 0.5}})
        harness.agent.python = released_python
        harness.apply(LAN)
        await harness.start()
        async with controller(harness, released_python):
            await harness.until(lambda: is_ready(harness), "the Network is ready")
            assert not await place(harness, "first")
            await harness.running("first")
        before = version_in_force(harness)

        # Without an agent, a pod waits with the class that it was placed with.
        await harness.agent.terminate()
        assert not await place(harness, "second")
        async with controller(harness, sys.executable):
            harness.agent.python = sys.executable
            await harness.start()
            assert await place(harness, "third")
            await assert_current(harness, "first", "second", "third")
            for name in ("first", "second", "third"):
                assert harness.claim_of(name)["status"]["devices"][0]["data"]["podNetwork"]["name"] == "lan"
            assert version_in_force(harness) == before

        await harness.agent.terminate()
        assert await place(harness, "fourth")
        async with controller(harness, released_python):
            harness.agent.python = released_python
            await harness.start()
            await assert_current(harness, "first", "second", "third", "fourth")
            assert version_in_force(harness) == before

        slices = harness.slice_versions()
        async with controller(harness, sys.executable):
            assert await place(harness, "fifth")
            await assert_current(harness, "first", "second", "third", "fourth", "fifth")
            assert (version_in_force(harness), harness.slice_versions()) == (before, slices)
