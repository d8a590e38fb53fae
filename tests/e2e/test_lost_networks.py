"""``explain`` names the change of settings by which a node lost a network, or never got it."""

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.trial import UPLINK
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


async def start(make_trial, settings):
    trial = await make_trial(monitoring={"heartbeat": 3}, **settings)
    for attribute, value in SELECTORS.items():
        trial.apply(objects.device_class(attribute.lower(), spellings(attribute, value)[0]))
        trial.apply(objects.claim(attribute.lower(), objects.devices([objects.request("net", attribute.lower())])))
    await trial.start()
    return trial


async def expect(trial, words):
    """The first sentence about each claim has the words, once the node or the controller has reported them."""
    await eventually(lambda: words in str([trial.api.list("nodereports"), trial.api.list("clusterconfigs")]), words)
    for attribute in SELECTORS:
        answer = await trial.run("explain", f"resourceclaim/{attribute.lower()}")
        assert words in answer.out.splitlines()[0], answer.out


async def test_a_cluster_config_that_replaces_the_lists_or_is_rejected(make_trial, tmp_path):
    trial = await start(make_trial, network())
    command = ["--config", trial.node.settings_file, "controller", "--listen=off"]
    controller = await forks.spawn(command, tmp_path / "log", tmp_path / "log", {})
    try:
        trial.apply(cluster_config("rack", NOTHING))
        await until_withdrawn(trial)
        await expect(trial, "ClusterConfig rack replaces the list")

        trial.apply(cluster_config("storage", network(colour="red")))
        await expect(trial, "ifaces[0].colour")
    finally:
        controller.kill()
        await controller.wait()


async def test_a_cluster_config_that_has_the_pool_and_is_not_applied(make_trial, tmp_path):
    trial = await start(make_trial, {"deviceManagerConfigs": {}})
    config = cluster_config("storage", network())
    config["spec"]["nodeSelector"] = {"matchLabels": {"rack": "none"}}
    trial.apply(config)
    await until_withdrawn(trial)
    answer = await trial.run("explain", "resourceclaim/pool")
    assert "ClusterConfig storage is not applied: no controller" in answer.out.splitlines()[0], answer.out

    command = ["--config", trial.node.settings_file, "controller", "--listen=off"]
    controller = await forks.spawn(command, tmp_path / "log", tmp_path / "log", {})
    try:
        await eventually(lambda: "matches no node" in str(trial.api.list("clusterconfigs")), "the controller's verdict")
        for claim in ("pool", "devicemanager"):
            answer = await trial.run("explain", f"resourceclaim/{claim}")
            assert "storage is not applied: nodeSelector matches no node" in answer.out.splitlines()[0], answer.out
    finally:
        controller.kill()
        await controller.wait()


@pytest.mark.parametrize("shared", [False, True])
async def test_a_mistyped_parent_while_a_pod_still_uses_the_old_one(make_trial, shared):
    trial = await start(make_trial, network(shared=shared))
    trial.start_pod("old", request=objects.request("net", "pool"))
    await trial.running("old")

    trial.reload(**network(shared=shared, parentIfName="uplnik0"))

    await until_withdrawn(trial)
    await expect(trial, "uplnik0")


async def until_withdrawn(trial):
    def is_reported():
        chains = [report["status"].get("chain") or {} for report in trial.api.list("nodereports")]
        managers = [manager for chain in chains for manager in chain.get("managers", ())]
        return managers and not any(manager.get("publishes") for manager in managers)

    await trial.until(is_reported, "the node reports that it has no device for new pods")
    await trial.settled()
