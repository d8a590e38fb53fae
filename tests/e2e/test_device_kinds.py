"""The whole agent with devices that have no link: what pods, claim status and the commands show of a fault."""

import json

import pytest

from core.agent.tests.crash.card import Hardware
from dragoman_testkit import objects
from tests.e2e import thirdparty

pytestmark = pytest.mark.variation

MODULE = "from core.agent.tests.crash.card import card as plugin\n"


async def verify(harness):
    output = await harness.run("allocations", "--verify", "-o", "json")
    return output.code, {row["device"]: (row["kernel"], row["differences"]) for row in json.loads(output.out)}


async def test_a_fault_shows_everywhere_until_it_is_repaired(make_harness, tmp_path):
    harness = await make_harness(deviceManagerConfigs={})
    thirdparty.install(tmp_path, "card", MODULE)
    harness.environ.update(thirdparty.path(tmp_path))
    card = Hardware(harness.node.cdi_dir.parent / "card")
    card.folder.mkdir()
    await harness.start()
    harness.start_pod("app", request=objects.request(count=3))
    await harness.running("app")
    ready = [{"Ready": "True", "NetworkReady": "True"}] * 3
    await harness.until(lambda: harness.conditions(harness.claim_of("app")) == ready, "the status is written")
    assert await verify(harness) == (0, {"vfio0": ("present", []), "queue0": ("lo", []), "rdma0": ("present", [])})

    card.write("vfio0", "unplugged", "yes")
    card.write("vfio0", "group", None)
    card.write("queue0", "lease", None)
    card.write("rdma0", "vlan", None)
    await harness.until(lambda: len(harness.events("app", "DeviceLost")) == 2, "both losses are reported")
    await harness.until(lambda: harness.events("app", "DeviceDrifted"), "the drift is reported")
    await harness.until(lambda: harness.published()["vfio0"].get("taints"), "the device is tainted")
    await harness.until(
        lambda: "queue0" in card.read("lease") and "rdma0" in card.read("vlan"), "the others are repaired"
    )
    code, rows = await verify(harness)
    assert (code, rows["vfio0"], rows["queue0"]) == (3, ("absent", ["it is lost: it is unplugged"]), ("lo", []))
    status = await harness.run("status", "-o", "json")
    assert (status.code, "vfio0 is unhealthy" in status.out) == (3, True), status.out
    assert sum(pool["unhealthy"] for pool in json.loads(status.out)["pools"]) == 1

    card.write("vfio0", "unplugged", None)
    await harness.until(lambda: harness.conditions(harness.claim_of("app")) == ready, "the device is restored")
    assert (await verify(harness))[0] == 0
    await harness.clean()
