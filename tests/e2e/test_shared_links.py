"""A pod whose containers have the limit of the same Network, as a chart with one ``resources`` value renders it."""

import shutil

import pytest

from dragoman_addresses.model.claims import unreported_nodes
from dragoman_kit.claims import reported_devices
from dragoman_network.translate import translate
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK
from tests.e2e.setups.boots import new_boot

pytestmark = pytest.mark.variation

LAN = {"type": "macvlan", "parent": UPLINK, "ranges": ["192.0.2.0/24"]}
CONTAINERS = ("app", "reloader")


async def start_chart(make_harness, **spec):
    resources = {"limits": {"deviceclass.resource.kubernetes.io/lan": 1}}
    containers = [{"name": name, "image": "busybox", "resources": resources} for name in CONTAINERS]
    metadata = {"name": "chart", "namespace": "default"}
    harness = await make_harness()
    harness.apply(*translate({"metadata": {"name": "lan"}, "spec": LAN | spec}, DRIVER).objects)
    await harness.start()
    harness.apply({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": containers}})
    await harness.running("chart")
    await harness.until(lambda: reported(harness), "the claim's status shows a link")
    return harness


def reported(harness):
    """Return the addresses of each link in the claim's status."""
    (claim,) = harness.api.list("resourceclaims")
    return [device.ips for device in reported_devices(claim, DRIVER) if device.ips]


async def assert_one_link(harness, address):
    await harness.settled()
    assert list(harness.pod_links("chart")) == ["lan"]
    assert reported(harness) == [(address,)]
    assert [row["interface"] for row in await harness.show("allocations")] == ["lan"]
    assert len(await harness.show("allocations", "--cluster")) == 1
    assert not unreported_nodes(*harness.api.list("resourceclaims"))
    assert (await harness.agent.ask("status"))["problems"] == []

    containers = harness.node.pods.sandbox("chart").containers
    variables = {container.name: container.env["NETWORK_LAN_IPV4"] for container in containers}
    assert variables == dict.fromkeys(CONTAINERS, address.partition("/")[0])
    for container in containers:
        (metadata,) = (mount.container_path for mount in container.mounts if mount.container_path.endswith(".json"))
        assert address in container.read(metadata).decode()


async def test_the_containers_share_one_link_through_restarts_a_lost_ledger_and_a_reboot(make_harness):
    harness = await start_chart(make_harness)
    ((address,),) = reported(harness)
    await assert_one_link(harness, address)
    assert "would both be" not in str(await harness.run("config", "check", "--cluster"))

    await harness.agent.kill()
    shutil.rmtree(harness.node.state_dir)
    await harness.start()
    await eventually(lambda: "the ledger is rebuilt" in harness.agent.log.read_text(), "the ledger is rebuilt")
    await harness.node.kubelet.restart()
    await assert_one_link(harness, address)
    assert "cannot be restored" not in harness.agent.log.read_text()

    async with harness.node.powered_off():
        new_boot(harness)
    await harness.start()
    await harness.until(lambda: all("running" in harness.container("chart", name) for name in CONTAINERS), "both run")
    await assert_one_link(harness, address)

    await harness.clean()


async def test_a_numbered_name_gives_each_container_a_link(make_harness):
    harness = await start_chart(make_harness, podIfName="lan{n}")
    assert sorted(harness.pod_links("chart")) == ["lan1", "lan2"]
