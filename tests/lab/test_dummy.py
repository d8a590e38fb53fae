"""Real dummy links, which many kernels that run the other tests lack."""

import pytest

from tests.lab.node import eventually


@pytest.mark.extended
async def test_a_dummy_link_survives_a_restart_of_the_agent_and_is_restored_when_deleted(lab):
    pools = [{"name": "fast-net", "filter": {"deviceManagers": ["dummy"]}}]
    await lab.offer("dummy0", "dummy2", deviceManagerConfigs={"dummy": {"enabled": True, "count": 3}}, pools=pools)
    lab.start_pod("app", {"podIfName": "net1", "addresses": ["192.0.2.1/24"]})
    await lab.running("app")

    await lab.agent.kill()
    await lab.agent.start()

    [link] = await lab.ip("link show net1", "app")
    assert link["linkinfo"]["info_kind"] == "dummy"
    assert await lab.pings("app", "192.0.2.1")
    assert [row["device"] for row in await lab.show("allocations")] == ["dummy0"]

    await lab.sh("ip link delete net1", "app")
    await lab.until(lambda: lab.events("app", "DeviceLost"), "the loss is reported")
    await eventually(lambda: lab.pings("app", "192.0.2.1"), "the link is back with its address")
