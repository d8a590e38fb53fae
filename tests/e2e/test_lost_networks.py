"""``explain`` names the change of settings by which a node lost a network, or never got it."""

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK
from tests.objects.selectors import spellings
from tests.support import forks

pytestmark = pytest.mark.variation
SELECTORS = {"pool": "storage", "parentIfName": UPLINK, "deviceManager": "macvlan"}
NOTHING = {"deviceManagerConfigs": {"macvlan": {"ifaces": []}}, "pools": []}


def network(**entry):
    return {
        "deviceManagerConfigs": {"macvlan": {"ifaces": [{"parentIfName": UPLINK, "count": 1} | entry]}},
        "pools": [{"name": "storage", "filter": {"parentIfNames": [UPLINK]}}],
    }


def cluster_config(name, settings):
    head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "ClusterConfig"}
    return head | {"metadata": {"name": name}, "spec": {"spec": settings}}


async def start(make_harness, settings):
    harness = await make_harness(monitoring={"heartbeat": 3}, **settings)
    for attribute, value in SELECTORS.items():
        harness.apply(objects.device_class(attribute.lower(), spellings(attribute, value)[0]))
        harness.apply(objects.claim(attribute.lower(), objects.devices([objects.request("net", attribute.lower())])))
    await harness.start()
    return harness


async def expect(harness, words):
    """The first sentence about each claim has the words, once the node or the controller has reported them."""
    await eventually(lambda: words in str([harness.api.list("nodereports"), harness.api.list("clusterconfigs")]), words)
    for attribute in SELECTORS:
        answer = await harness.run("explain", f"resourceclaim/{attribute.lower()}")
        assert words in answer.out.splitlines()[0], answer.out


async def test_a_cluster_config_that_replaces_the_lists_or_is_rejected(make_harness, tmp_path):
    harness = await start(make_harness, network())
    command = ["--config", harness.node.settings_file, "controller", "--listen=off"]
    controller = await forks.spawn(command, tmp_path / "log", tmp_path / "log", {})
    try:
        harness.apply(cluster_config("rack", NOTHING))
        await until_withdrawn(harness)
        await expect(harness, "ClusterConfig rack replaces the list")

        harness.apply(cluster_config("storage", network(colour="red")))
        await expect(harness, "ifaces[0].colour")
    finally:
        controller.kill()
        await controller.wait()


async def test_a_cluster_config_that_has_the_pool_and_is_not_applied(make_harness, tmp_path):
    harness = await start(make_harness, {"deviceManagerConfigs": {}})
    config = cluster_config("storage", network())
    config["spec"]["nodeSelector"] = {"matchLabels": {"rack": "none"}}
    harness.apply(config)
    await until_withdrawn(harness)
    answer = await harness.run("explain", "resourceclaim/pool")
    assert "ClusterConfig storage is not applied: no controller" in answer.out.splitlines()[0], answer.out

    command = ["--config", harness.node.settings_file, "controller", "--listen=off"]
    controller = await forks.spawn(command, tmp_path / "log", tmp_path / "log", {})
    try:
        await eventually(
            lambda: "matches no node" in str(harness.api.list("clusterconfigs")), "the controller's verdict"
        )
        for claim in ("pool", "devicemanager"):
            answer = await harness.run("explain", f"resourceclaim/{claim}")
            assert "storage is not applied: nodeSelector matches no node" in answer.out.splitlines()[0], answer.out
    finally:
        controller.kill()
        await controller.wait()


@pytest.mark.parametrize("shared", [False, True])
async def test_a_mistyped_parent_while_a_pod_still_uses_the_old_one(make_harness, shared):
    harness = await start(make_harness, network(shared=shared))
    harness.start_pod("old", request=objects.request("net", "pool"))
    await harness.running("old")

    harness.reload(**network(shared=shared, parentIfName="uplnik0"))

    await until_withdrawn(harness)
    await expect(harness, "uplnik0")


async def until_withdrawn(harness):
    def is_reported():
        chains = [report["status"].get("chain") or {} for report in harness.api.list("nodereports")]
        managers = [manager for chain in chains for manager in chain.get("managers", ())]
        return managers and not any(manager.get("publishes") for manager in managers)

    await harness.until(is_reported, "the node reports that it has no device for new pods")
    await harness.settled()
