"""A bridge of the node, with the whole agent and real links."""

import shutil
import subprocess

import pytest

from tests.e2e import objects
from tests.e2e.trial import UPLINK, eventually

CREATE = f"ip link add br0 up type bridge; ip link set {UPLINK} master br0"


def sh(commands):
    return subprocess.check_output(["sh", "-ec", commands], text=True)


async def test_pods_wait_for_a_bridge_that_comes_up_late_and_avoid_one_without_a_working_uplink(make_trial):
    async def shown(words):
        async def is_shown():
            return words in str(await trial.agent.ask("devices"))

        await eventually(is_shown, words)
        await trial.until(lambda: trial.published()["br0-port"].get("taints"), "the device is tainted")

    trial = await make_trial(deviceManagerConfigs={"bridge": {"bridges": [{"name": "br0", "create": True}]}})
    sh(CREATE)
    await trial.start()
    trial.apply(objects.device_class("ports", objects.manager_is("bridge")))
    trial.start_pod("app", request=objects.request("net", "ports"))
    await trial.running("app")
    sh(f"ip link set {UPLINK}-wire down")
    await shown(f"bridge br0 has no working uplink: {UPLINK} has no carrier")

    async with trial.node.powered_off():
        sh(f"ip link delete br0; ip link set {UPLINK}-wire up")
    await trial.start()
    await shown("the node's bridge br0 is gone")
    await trial.until(lambda: "br0 is gone" in str(trial.events("app")), "the pod's events give the reason")
    sh(CREATE)
    await trial.running("app")
    assert len(sh("ip -oneline link show master br0").splitlines()) == 2


@pytest.mark.variation
async def test_an_old_state_folder_leaves_a_pod_its_port(make_trial, tmp_path):
    async def copy(*_):
        await trial.settled()
        shutil.copytree(trial.node.state_dir, tmp_path / "copy")

    trial = await make_trial(deviceManagerConfigs={"bridge": {"bridges": [{"name": "br0"}]}})
    sh(CREATE)
    await trial.start()
    trial.node.pods.components.before_sandbox = copy
    trial.apply(objects.device_class("ports", objects.manager_is("bridge")))
    trial.start_pod("app", request=objects.request("net", "ports"))
    await trial.running("app")
    await trial.attached("app")
    before = trial.pod_links("app"), trial.host_links()
    await trial.agent.kill()
    shutil.rmtree(trial.node.state_dir)
    shutil.copytree(tmp_path / "copy", trial.node.state_dir)

    await trial.start()
    await eventually(lambda: "the ledger is rebuilt" in trial.agent.log.read_text(), "the ledger is rebuilt")
    await trial.settled()
    assert (trial.pod_links("app"), trial.host_links()) == before
    assert [row["attachment"] for row in await trial.agent.ask("allocations")] == ["ATTACHED"]
    await trial.node.drain()
    assert len(sh("ip -oneline link show master br0").splitlines()) == 1
