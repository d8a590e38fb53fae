"""Pods that a release has started, and that are refused from their next sandbox on."""

import contextlib
import shutil
import sys

import pytest

from dragoman_network.translate import translate
from dragoman_testkit import objects
from dragoman_testkit.sandbox.pods._status import pod_spec
from dragoman_testkit.sandbox.runtime import CreateContainerError
from dragoman_testkit.waiting import eventually
from tests.compat.commits import V0_1_7, V0_1_8
from tests.compat.releases import each_release
from tests.e2e.harness import UPLINK
from tests.e2e.setups.boots import new_boot
from tests.policy import packets
from tests.policy.sites import POLICIES, app, flows, make_site, pod, policy

pytestmark = [
    pytest.mark.kernel,
    pytest.mark.nftables,
    pytest.mark.asyncio(loop_scope="session"),
    pytest.mark.variation,
]

OUTSIDE, VPN, RAW = 1, 10, 20
REFUSALS = {"vpn": "has NET_ADMIN", "raw": "may have NET_RAW", "kata": "runs under Kata"}


async def start_pods(site):
    site.create(pod("vpn", VPN), securityContext={"capabilities": {"add": ["NET_ADMIN"]}})
    site.create(pod("raw", RAW), {"linkPlugins": {"sourceCheck": {}}})
    kata = objects.pod("kata", templates={"nic": "kata"})
    kata["spec"]["runtimeClassName"] = "kata"
    devices = objects.devices([objects.request("lan", "lan")], [objects.config({"podIfName": "lan"})])
    site.harness.apply(objects.template("kata", devices), kata)
    await site.harness.running(*REFUSALS)


async def restart_containers(harness, names=tuple(REFUSALS)):
    """Prepare each pod again, as a restarted kubelet does, and start another container in its sandbox."""
    kubelet, runtime = harness.node.kubelet, harness.node.runtime
    for name in names:
        spec = pod_spec(harness.api.get("pods", name, "default"), [("nic", harness.claim_of(name))])
        await kubelet.prepare_pod(spec)
        devices = kubelet.cdi_devices(spec, "app")

        async def starts(name=name, devices=devices):
            with contextlib.suppress(CreateContainerError):
                await runtime.create_container(harness.node.pods.sandbox(name), "app", cdi_devices=devices)
                return True
            return False

        await eventually(starts, f"a container of {name} starts")
        assert "lan" in harness.pod_links(name)


@each_release(V0_1_8)
async def test_a_networks_pod_outlasts_its_taken_address_and_a_policy_that_would_hold_it_back(released_python, release):
    async with make_site() as site:
        harness = site.harness
        harness.agent.python = released_python
        # The outside host has this address too.
        spec = {"type": "macvlan", "parent": UPLINK, "podIfName": "lan", "ranges": ["192.0.2.1-192.0.2.1/24"]}
        harness.apply(*translate({"metadata": {"name": "home"}, "spec": spec}, objects.DRIVER).objects)
        site.put(policy("typo", {"podSelector": {}}, networks="hmoe"))
        await harness.start()
        harness.start_pod("web", request=objects.request("net", "home"))
        await harness.running("web")
        await harness.attached("web")

        await harness.agent.terminate()
        harness.agent.python = sys.executable
        await harness.start()
        await restart_containers(harness, ["web"])

        await harness.agent.kill()
        shutil.rmtree(harness.node.state_dir)
        await harness.start()
        await harness.node.kubelet.restart()
        await harness.node.kubelet.registered(objects.DRIVER)
        await restart_containers(harness, ["web"])

        packets.run(harness.node.pods.netns("web"), "ip", "link", "delete", "lan")
        await eventually(lambda: any(link.addresses for link in harness.pod_links("web").values()), "the link returns")
        assert list(harness.pod_links("web")["lan"].addresses) == ["192.0.2.1/24"]


@each_release(V0_1_7)
async def test_they_keep_their_links_and_their_containers_restart(released_python, release):
    async with make_site(enabled=False) as site:  # as the chart of that release had it
        harness = site.harness
        harness.agent.python = released_python
        site.put(policy("vpn", app("vpn") | {"ingress": [{"ports": [{"port": 80}]}]}))
        await harness.start()
        await start_pods(site)
        found = await harness.run("config", "check", "--cluster")
        assert "Pod default/vpn: would not start again" in found.out
        assert "Pod default/raw: would not start again" in found.out

        # The new agent's rights may arrive after the agent.
        await harness.agent.terminate()
        harness.agent.python = sys.executable
        harness.configure(pluginConfigs={"policy": {"nft": str(site.program)}})
        site.api.faults.fail(403, path=POLICIES, count=10_000)
        await harness.start()
        await restart_containers(harness)
        site.api.faults.clear()
        await site.expect(allowed=flows(OUTSIDE, VPN, 80), forbidden=flows(OUTSIDE, VPN, 81))

        await harness.agent.kill()
        shutil.rmtree(harness.node.state_dir)
        await harness.start()
        await harness.node.kubelet.restart()
        await harness.node.kubelet.registered(objects.DRIVER)
        await restart_containers(harness)

        for name in REFUSALS:
            packets.run(harness.node.pods.netns(name), "ip", "link", "delete", "lan")
            await eventually(lambda name=name: "lan" in harness.pod_links(name), f"the link of {name} returns")
        await restart_containers(harness)

        async with harness.node.powered_off():
            new_boot(harness)
        await harness.start()
        for name, reason in REFUSALS.items():
            await site.held_back(name, reason)
