"""VLAN Networks that share a device, on a real agent. A kernel without VLAN links fails only at creating them."""

import asyncio
import json

import pytest

from dragoman_network.translate import translate
from dragoman_testkit import objects
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS

pytestmark = pytest.mark.variation


def generated(name, vlan, manager="macvlan"):
    """Return a Network, its fragment and its class."""
    spec = {"type": manager, "parent": "uplink0", "vlan": vlan}
    body = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": name}, "spec": spec}
    return body, *translate(body, objects.DRIVER).objects


def pod(network):
    body = objects.pod(network)
    body["spec"]["containers"][0]["resources"] = {"limits": {f"deviceclass.resource.kubernetes.io/{network}": 1}}
    return body


async def test_a_prepare_waits_for_the_fragment_of_a_further_network_and_refuses_a_taken_vlan(make_harness):
    harness = await make_harness(api=ApiServer(extra=EXTRA_KINDS), deviceManagerConfigs={})
    harness.apply(*generated("blue", 9, "vlan"), *generated("red", 7))
    await harness.start()
    await harness.until(lambda: len(harness.published()) == 2, "both Networks are offered")
    devices = harness.published()

    networks, fragments, classes = zip(generated("green", 8), generated("late", 9), strict=True)
    harness.apply(*networks, *classes, pod("green"), pod("late"))
    await harness.until(lambda: len(harness.api.list("resourceclaims")) == 2, "the pods are placed")
    await asyncio.sleep(1)  # The kubelet has asked by then.
    harness.apply(*fragments)

    def failures(name):
        return harness.events(name, "FailedPrepareDynamicResources")

    await harness.until(
        lambda: failures("late") and (failures("green") or harness.phase("green") == "Running"), "tried"
    )
    assert not [message for message in failures("green") if "does not serve" in message]
    assert all("VLAN 9 on uplink0 is used by" in message for message in failures("late"))
    assert harness.published() == devices

    await harness.until(lambda: "network.late." in str(harness.api.list("nodereports")), "the node reports the loser")
    rows = json.loads((await harness.run("status", "--cluster", "-o", "json")).out)["networks"]
    links = {row["name"]: (row["links"] - row["freeLinks"], row["freeLinks"]) for row in rows}
    assert [links[name] for name in ("red", "green", "late")] == [(0, 9998), (1, 9998), (1, 0)]
