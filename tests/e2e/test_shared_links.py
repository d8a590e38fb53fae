"""A pod whose containers have the limit of the same Network, as a chart with one ``resources`` value renders it."""

import shutil

import pytest

from dragoman_addresses.controller.claims import unreported_nodes
from dragoman_kit.claims import reported_devices
from dragoman_network.translate import translate
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.waiting import eventually
from tests.e2e.setups.boots import new_boot
from tests.e2e.trial import UPLINK

pytestmark = pytest.mark.variation

LAN = {"type": "macvlan", "parent": UPLINK, "ranges": ["192.0.2.0/24"]}
CONTAINERS = ("app", "reloader")


async def start_chart(make_trial, **spec):
    resources = {"limits": {"deviceclass.resource.kubernetes.io/lan": 1}}
    containers = [{"name": name, "image": "busybox", "resources": resources} for name in CONTAINERS]
    metadata = {"name": "chart", "namespace": "default"}
    trial = await make_trial()
    trial.apply(*translate({"metadata": {"name": "lan"}, "spec": LAN | spec}, DRIVER).objects)
    await trial.start()
    trial.apply({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": containers}})
    await trial.running("chart")
    await trial.until(lambda: reported(trial), "the claim's status shows a link")
    return trial


def reported(trial):
    """Return the addresses of each link in the claim's status."""
    (claim,) = trial.api.list("resourceclaims")
    return [device.ips for device in reported_devices(claim, DRIVER) if device.ips]


async def assert_one_link(trial, address):
    await trial.settled()
    assert list(trial.pod_links("chart")) == ["lan"]
    assert reported(trial) == [(address,)]
    assert [row["interface"] for row in await trial.show("allocations")] == ["lan"]
    assert len(await trial.show("allocations", "--cluster")) == 1
    assert not unreported_nodes(*trial.api.list("resourceclaims"))
    assert (await trial.agent.ask("status"))["problems"] == []

    containers = trial.node.pods.sandbox("chart").containers
    variables = {container.name: container.env["NETWORK_LAN_IPV4"] for container in containers}
    assert variables == dict.fromkeys(CONTAINERS, address.partition("/")[0])
    for container in containers:
        (metadata,) = (mount.container_path for mount in container.mounts if mount.container_path.endswith(".json"))
        assert address in container.read(metadata).decode()


async def test_the_containers_share_one_link_through_restarts_a_lost_ledger_and_a_reboot(make_trial):
    trial = await start_chart(make_trial)
    ((address,),) = reported(trial)
    await assert_one_link(trial, address)
    assert "would both be" not in str(await trial.run("config", "check", "--cluster"))

    await trial.agent.kill()
    shutil.rmtree(trial.node.state_dir)
    await trial.start()
    await eventually(lambda: "the ledger is rebuilt" in trial.agent.log.read_text(), "the ledger is rebuilt")
    await trial.node.kubelet.restart()
    await assert_one_link(trial, address)
    assert "cannot be restored" not in trial.agent.log.read_text()

    async with trial.node.powered_off():
        new_boot(trial)
    await trial.start()
    await trial.until(lambda: all("running" in trial.container("chart", name) for name in CONTAINERS), "both run")
    await assert_one_link(trial, address)

    await trial.clean()


async def test_a_numbered_name_gives_each_container_a_link(make_trial):
    trial = await start_chart(make_trial, podIfName="lan{n}")
    assert sorted(trial.pod_links("chart")) == ["lan1", "lan2"]
