"""A bridge of the node, with the whole agent and real links."""

import shutil
import subprocess

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.trial import UPLINK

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


@pytest.mark.variation
async def test_a_gateway_address_in_calicos_annotation_is_a_problem_of_the_node_until_calico_drops_it(make_trial):
    def annotate(ipv4, ipv6):
        node = trial.api.get("nodes", trial.node.name)
        annotations = {"projectcalico.org/IPv4Address": ipv4, "projectcalico.org/IPv6Address": ipv6}
        trial.api.update(node | {"metadata": node["metadata"] | {"annotations": annotations}})

    async def reported(*addresses):
        async def is_reported():
            problems = (await trial.agent.ask("overview"))["problems"]
            messages = [each["message"] for each in problems if each["reason"] == "CalicoUsesGateway"]
            return len(messages) == len(addresses) and all(f"{each} on br7" in str(messages) for each in addresses)

        await eventually(is_reported, f"the status names {addresses}")

    trial = await make_trial(deviceManagerConfigs={"bridge": {"bridges": [{"name": "br7", "create": True}]}})
    await trial.start()
    gateways = {"gatewayAddresses": ["172.30.2.1/24", "2001:db8:30::1/64"]}
    trial.apply(objects.device_class("routed", objects.manager_is("bridge"), gateways))
    trial.start_pod("app", request=objects.request("net", "routed"))
    await trial.running("app")

    annotate("172.30.2.1/24", "no address")
    await reported("172.30.2.1")
    annotate("192.0.2.10/24", "2001:db8:30:0::1/64")
    await reported("2001:db8:30::1")
    await trial.agent.kill()
    await trial.agent.start()
    await reported("2001:db8:30::1")
    annotate("192.0.2.10/24", "")
    await reported()


@pytest.mark.variation
async def test_after_a_reboot_cni0_has_no_gateway_until_the_cluster_network_has_run(make_trial):
    async def run_flannel(_pod):
        await trial.settled()
        seen.append(sh("ip -4 -oneline address show dev cni0"))
        sh("ip address add 10.244.1.1/24 dev cni0")

    seen = []
    trial = await make_trial(deviceManagerConfigs={"bridge": {"bridges": [{"name": "cni0", "create": True}]}})
    await trial.start()
    trial.node.pods.components.before_sandbox = run_flannel
    trial.apply(objects.device_class("routed", objects.manager_is("bridge"), {"gatewayAddresses": ["172.30.4.1/24"]}))
    trial.start_pod("app", request=objects.request("net", "routed"))
    await trial.running("app")

    async with trial.node.powered_off():
        sh("ip link delete cni0")
    await trial.start()
    await eventually(lambda: len(seen) == 2, "the pod's sandbox is recreated")
    await eventually(lambda: "172.30.4.1/24" in sh("ip address show dev cni0"), "the gateway is back")
    assert seen == ["", ""]
