"""A bridge of the node, with the whole agent and real links."""

import shutil
import subprocess

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK

CREATE = f"ip link add br0 up type bridge; ip link set {UPLINK} master br0"


def sh(commands):
    return subprocess.check_output(["sh", "-ec", commands], text=True)


async def test_pods_wait_for_a_bridge_that_comes_up_late_and_avoid_one_without_a_working_uplink(make_harness):
    async def shown(words):
        async def is_shown():
            return words in str(await harness.agent.ask("devices"))

        await eventually(is_shown, words)
        await harness.until(lambda: harness.published()["br0-port"].get("taints"), "the device is tainted")

    harness = await make_harness(deviceManagerConfigs={"bridge": {"bridges": [{"name": "br0", "create": True}]}})
    sh(CREATE)
    await harness.start()
    harness.apply(objects.device_class("ports", objects.manager_is("bridge")))
    harness.start_pod("app", request=objects.request("net", "ports"))
    await harness.running("app")
    sh(f"ip link set {UPLINK}-wire down")
    await shown(f"bridge br0 has no working uplink: {UPLINK} has no carrier")

    async with harness.node.powered_off():
        sh(f"ip link delete br0; ip link set {UPLINK}-wire up")
    await harness.start()
    await shown("the node's bridge br0 is gone")
    await harness.until(lambda: "br0 is gone" in str(harness.events("app")), "the pod's events give the reason")
    sh(CREATE)
    await harness.running("app")
    assert len(sh("ip -oneline link show master br0").splitlines()) == 2


@pytest.mark.variation
async def test_an_old_state_folder_leaves_a_pod_its_port(make_harness, tmp_path):
    async def copy(*_):
        await harness.settled()
        shutil.copytree(harness.node.state_dir, tmp_path / "copy")

    harness = await make_harness(deviceManagerConfigs={"bridge": {"bridges": [{"name": "br0"}]}})
    sh(CREATE)
    await harness.start()
    harness.node.pods.components.before_sandbox = copy
    harness.apply(objects.device_class("ports", objects.manager_is("bridge")))
    harness.start_pod("app", request=objects.request("net", "ports"))
    await harness.running("app")
    await harness.attached("app")
    before = harness.pod_links("app"), harness.host_links()
    await harness.agent.kill()
    shutil.rmtree(harness.node.state_dir)
    shutil.copytree(tmp_path / "copy", harness.node.state_dir)

    await harness.start()
    await eventually(lambda: "the ledger is rebuilt" in harness.agent.log.read_text(), "the ledger is rebuilt")
    await harness.settled()
    assert (harness.pod_links("app"), harness.host_links()) == before
    assert [row["attachment"] for row in await harness.agent.ask("allocations")] == ["ATTACHED"]
    await harness.node.drain()
    assert len(sh("ip -oneline link show master br0").splitlines()) == 1


@pytest.mark.variation
async def test_a_gateway_address_in_calicos_annotation_is_a_problem_of_the_node_until_calico_drops_it(make_harness):
    def annotate(ipv4, ipv6):
        node = harness.api.get("nodes", harness.node.name)
        annotations = {"projectcalico.org/IPv4Address": ipv4, "projectcalico.org/IPv6Address": ipv6}
        harness.api.update(node | {"metadata": node["metadata"] | {"annotations": annotations}})

    async def reported(*addresses):
        async def is_reported():
            problems = (await harness.agent.ask("overview"))["problems"]
            messages = [each["message"] for each in problems if each["reason"] == "CalicoUsesGateway"]
            return len(messages) == len(addresses) and all(f"{each} on br7" in str(messages) for each in addresses)

        await eventually(is_reported, f"the status names {addresses}")

    harness = await make_harness(deviceManagerConfigs={"bridge": {"bridges": [{"name": "br7", "create": True}]}})
    await harness.start()
    gateways = {"gatewayAddresses": ["172.30.2.1/24", "2001:db8:30::1/64"]}
    harness.apply(objects.device_class("routed", objects.manager_is("bridge"), gateways))
    harness.start_pod("app", request=objects.request("net", "routed"))
    await harness.running("app")

    annotate("172.30.2.1/24", "no address")
    await reported("172.30.2.1")
    annotate("192.0.2.10/24", "2001:db8:30:0::1/64")
    await reported("2001:db8:30::1")
    await harness.agent.kill()
    await harness.agent.start()
    await reported("2001:db8:30::1")
    annotate("192.0.2.10/24", "")
    await reported()


@pytest.mark.variation
async def test_after_a_reboot_cni0_has_no_gateway_until_the_cluster_network_has_run(make_harness):
    async def run_flannel(_pod):
        await harness.settled()
        seen.append(sh("ip -4 -oneline address show dev cni0"))
        sh("ip address add 10.244.1.1/24 dev cni0")

    seen = []
    harness = await make_harness(deviceManagerConfigs={"bridge": {"bridges": [{"name": "cni0", "create": True}]}})
    await harness.start()
    harness.node.pods.components.before_sandbox = run_flannel
    harness.apply(objects.device_class("routed", objects.manager_is("bridge"), {"gatewayAddresses": ["172.30.4.1/24"]}))
    harness.start_pod("app", request=objects.request("net", "routed"))
    await harness.running("app")

    async with harness.node.powered_off():
        sh("ip link delete cni0")
    await harness.start()
    await eventually(lambda: len(seen) == 2, "the pod's sandbox is recreated")
    await eventually(lambda: "172.30.4.1/24" in sh("ip address show dev cni0"), "the gateway is back")
    assert seen == ["", ""]
