"""A named claim that is allocated anew before its pod has ended, as after a deletion without a grace period."""

import asyncio
import copy
import uuid

from dragoman_testkit import objects


async def start_first_pod(harness, device_class, parameters=None):
    """Run the pod ``first`` with the claim ``nic``."""
    configs = [objects.config(parameters)] if parameters else []
    harness.apply(objects.claim("nic", objects.devices([objects.request("net", device_class)], configs)))
    harness.apply(objects.pod("first", claims={"nic": "nic"}))
    await harness.running("first")
    await harness.until(lambda: reported_pod(harness) == "first", "the claim's status has the first pod")


async def pass_on(harness, change, pod="app"):
    """Replace the pod ``first``, without a call of the kubelet. ``change`` edits ``status.allocation.devices``."""
    components = harness.node.pods.components
    is_cached, is_allocated = asyncio.Event(), asyncio.Event()

    async def hold(_pod):
        is_cached.set()
        await is_allocated.wait()

    before, components.before_sandbox = components.before_sandbox, hold
    harness.apply(objects.pod(pod, claims={"nic": "nic"}))
    await is_cached.wait()
    components.before_sandbox = before

    status = copy.deepcopy(claim(harness)["status"])
    change(status["allocation"]["devices"])
    consumers = [consumer for consumer in status["reservedFor"] if consumer["name"] == pod]
    harness.api.update_status(claim(harness) | {"status": {}})
    harness.api.update_status(
        claim(harness) | {"status": {"allocation": status["allocation"], "reservedFor": consumers}}
    )
    is_allocated.set()
    harness.delete_pod("first")
    await harness.ended("first")


def new_share(devices):
    devices["results"][0]["shareID"] = str(uuid.uuid4())


def other_device(devices):
    result = devices["results"][0]
    result["device"] = "dummy1" if result["device"] == "dummy0" else "dummy0"


def other_mtu(devices):
    devices["config"][0]["opaque"]["parameters"]["mtu"] = 1300


def claim(harness):
    return harness.api.get("resourceclaims", "nic", "default")


def reported_pod(harness):
    """Return the pod that has the device according to the claim's status, or None."""
    entries = claim(harness)["status"].get("devices") or [{}]
    return entries[0].get("data", {}).get("attachment", {}).get("podName")
