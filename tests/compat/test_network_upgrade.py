"""Neither an upgrade from the last release nor the rollback to it is an edit of a Network."""

import sys

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.compat.commits import LAST
from tests.compat.controller import controller
from tests.compat.recorders import KINDS
from tests.compat.releases import each_release
from tests.e2e.harness import UPLINK
from tests.e2e.workplace import workplace
from tests.objects.addresses import load_balancer

pytestmark = [pytest.mark.kernel, pytest.mark.variation, pytest.mark.asyncio(loop_scope="session")]
LAN = {
    "apiVersion": "dragoman.dev/v1alpha1",
    "kind": "Network",
    "metadata": {"name": "lan"},
    "spec": {"type": "macvlan", "parent": UPLINK, "ranges": ["192.0.2.0/24"], "namespaces": ["default"]},
}
VERSION_ANNOTATIONS = ("precedence", "served-classes", "superseded-classes", "record", "retired")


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
        "class": (device_class["metadata"]["uid"], device_class["spec"]),
        "others": {body["metadata"]["uid"]: body["spec"] for body in others},
        "annotations": sorted(item for item in annotations if item[0].endswith(VERSION_ANNOTATIONS)),
        "conditions": harness.api.get("networks", "lan")["status"]["conditions"],
        "events": [event for event in events if event["involvedObject"]["kind"] in ("Network", "DeviceClass")],
    }


async def place(harness, name):
    def is_allocated():
        claims = (claim for claim in harness.api.list("resourceclaims") if claim["metadata"]["name"].startswith(name))
        return any(claim.get("status", {}).get("allocation") for claim in claims)

    harness.start_pod(name, request=objects.request("net", "lan"))
    await harness.until(is_allocated, f"pod {name} is placed")


async def assert_current(harness, *pods):
    await harness.running(*pods)
    await harness.attached(*pods)
    assert [row["network"] for row in await harness.show("allocations")] == ["lan"] * len(pods)
    assert (await harness.agent.ask("status"))["problems"] == []
    status = await harness.show("status", "--cluster")
    assert not [item for item in (*status["problems"], *status["notes"]) if "Outdated" in str(item)]


@each_release(LAST)
async def test_running_and_waiting_pods_outlast_the_upgrade_and_the_rollback(released_python, release):
    async with workplace() as make:
        harness = await make(api=ApiServer(extra=KINDS), pluginConfigs={"network": {"graceSeconds": 0.5}})
        harness.agent.python = released_python
        harness.apply(LAN, load_balancer("ingress", "192.0.2.240"))
        await harness.start()
        async with controller(harness, released_python):
            await harness.until(lambda: is_ready(harness), "the Network is ready")
            await harness.until(lambda: "serviceAddresses" in str(harness.api.list("addresspools")), "it has a record")
            await place(harness, "first")
            await harness.running("first")
        before = version_in_force(harness)

        # Without an agent, a pod waits with the class that it was placed with.
        await harness.agent.terminate()
        await place(harness, "second")
        async with controller(harness, sys.executable):
            harness.agent.python = sys.executable
            await harness.start()
            await place(harness, "third")
            await assert_current(harness, "first", "second", "third")
            for name in ("first", "second", "third"):
                assert harness.claim_of(name)["status"]["devices"][0]["data"]["podNetwork"]["name"] == "lan"
            assert version_in_force(harness) == before

        await harness.agent.terminate()
        await place(harness, "fourth")
        async with controller(harness, released_python):
            harness.agent.python = released_python
            await harness.start()
            await assert_current(harness, "first", "second", "third", "fourth")
            assert version_in_force(harness) == before

        slices = harness.slice_versions()
        async with controller(harness, sys.executable):
            await place(harness, "fifth")
            await assert_current(harness, "first", "second", "third", "fourth", "fifth")
            assert (version_in_force(harness), harness.slice_versions()) == (before, slices)
