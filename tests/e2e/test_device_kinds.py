"""The whole agent with devices that have no link: what pods, claim status and the commands show of a fault."""

import json

import pytest

from core.agent.tests.crash.card import Hardware
from dragoman_testkit import objects
from tests.e2e import thirdparty

pytestmark = pytest.mark.variation

MODULE = "from core.agent.tests.crash.card import card as plugin\n"


async def verify(trial):
    output = await trial.run("allocations", "--verify", "-o", "json")
    return output.code, {row["device"]: (row["kernel"], row["differences"]) for row in json.loads(output.out)}


async def test_a_fault_shows_everywhere_until_it_is_repaired(make_trial, tmp_path):
    trial = await make_trial(deviceManagerConfigs={})
    thirdparty.install(tmp_path, "card", MODULE)
    trial.environ.update(thirdparty.path(tmp_path))
    card = Hardware(trial.node.cdi_dir.parent / "card")
    card.folder.mkdir()
    await trial.start()
    trial.start_pod("app", request=objects.request(count=3))
    await trial.running("app")
    ready = [{"Ready": "True", "NetworkReady": "True"}] * 3
    await trial.until(lambda: trial.conditions(trial.claim_of("app")) == ready, "the status is written")
    assert await verify(trial) == (0, {"vfio0": ("present", []), "queue0": ("lo", []), "rdma0": ("present", [])})

    card.write("vfio0", "unplugged", "yes")
    card.write("vfio0", "group", None)
    card.write("queue0", "lease", None)
    card.write("rdma0", "vlan", None)
    await trial.until(lambda: len(trial.events("app", "DeviceLost")) == 2, "both losses are reported")
    await trial.until(lambda: trial.events("app", "DeviceDrifted"), "the drift is reported")
    await trial.until(lambda: trial.published()["vfio0"].get("taints"), "the device is tainted")
    await trial.until(
        lambda: "queue0" in card.read("lease") and "rdma0" in card.read("vlan"), "the others are repaired"
    )
    code, rows = await verify(trial)
    assert (code, rows["vfio0"], rows["queue0"]) == (3, ("absent", ["it is lost: it is unplugged"]), ("lo", []))
    status = await trial.run("status", "-o", "json")
    assert (status.code, "vfio0 is unhealthy" in status.out) == (3, True), status.out
    assert sum(pool["unhealthy"] for pool in json.loads(status.out)["pools"]) == 1

    card.write("vfio0", "unplugged", None)
    await trial.until(lambda: trial.conditions(trial.claim_of("app")) == ready, "the device is restored")
    assert (await verify(trial))[0] == 0
    await trial.clean()
