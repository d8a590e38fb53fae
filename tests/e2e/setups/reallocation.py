"""A named claim that is allocated anew before its pod has ended, as after a deletion without a grace period."""

import asyncio
import copy
import uuid

from dragoman_testkit import objects


async def start_first_pod(trial, device_class, parameters=None):
    """Run the pod ``first`` with the claim ``nic``."""
    configs = [objects.config(parameters)] if parameters else []
    trial.apply(objects.claim("nic", objects.devices([objects.request("net", device_class)], configs)))
    trial.apply(objects.pod("first", claims={"nic": "nic"}))
    await trial.running("first")
    await trial.until(lambda: reported_pod(trial) == "first", "the claim's status has the first pod")


async def pass_on(trial, change, pod="app"):
    """Replace the pod ``first``, without a call of the kubelet. ``change`` edits ``status.allocation.devices``."""
    components = trial.node.pods.components
    is_cached, is_allocated = asyncio.Event(), asyncio.Event()

    async def hold(_pod):
        is_cached.set()
        await is_allocated.wait()

    before, components.before_sandbox = components.before_sandbox, hold
    trial.apply(objects.pod(pod, claims={"nic": "nic"}))
    await is_cached.wait()
    components.before_sandbox = before

    status = copy.deepcopy(claim(trial)["status"])
    change(status["allocation"]["devices"])
    consumers = [consumer for consumer in status["reservedFor"] if consumer["name"] == pod]
    trial.api.update_status(claim(trial) | {"status": {}})
    trial.api.update_status(claim(trial) | {"status": {"allocation": status["allocation"], "reservedFor": consumers}})
    is_allocated.set()
    trial.delete_pod("first")
    await trial.ended("first")


def new_share(devices):
    devices["results"][0]["shareID"] = str(uuid.uuid4())


def other_device(devices):
    result = devices["results"][0]
    result["device"] = "dummy1" if result["device"] == "dummy0" else "dummy0"


def other_mtu(devices):
    devices["config"][0]["opaque"]["parameters"]["mtu"] = 1300


def claim(trial):
    return trial.api.get("resourceclaims", "nic", "default")


def reported_pod(trial):
    """Return the pod that has the device according to the claim's status, or None."""
    entries = claim(trial)["status"].get("devices") or [{}]
    return entries[0].get("data", {}).get("attachment", {}).get("podName")
