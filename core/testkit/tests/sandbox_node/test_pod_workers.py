"""Pods on a whole node: real namespaces, real links, and the agent as a process of its own."""

import asyncio
import sys
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from dragoman_hookspecs import JsonObject
from dragoman_testkit import objects
from dragoman_testkit.sandbox import kernel, samples
from dragoman_testkit.sandbox.command._view import render
from dragoman_testkit.sandbox.node import SandboxNode, make_folder, remove_folder
from dragoman_testkit.sandbox.pods import Pauses
from tests.e2e import thirdparty
from tests.support.forks import ForkedAgent

pytestmark = [pytest.mark.kernel, pytest.mark.variation]

QUICK = Pauses(prepare=0.05, sandbox=0.05, container=0.05, unprepare=0.05)


@pytest.fixture
async def node(host: str) -> AsyncIterator[SandboxNode]:
    folder = make_folder()
    try:
        async with SandboxNode(folder, settings=samples.settings(host), pauses=QUICK) as node:
            node.agent = ForkedAgent.of(node)
            node.api.create(samples.device_class("lab"))
            node.api.create(samples.template("nic", "lab", {"podIfName": "net1"}))
            yield node
    finally:
        remove_folder(folder)


def status(node: SandboxNode, pod: str = "web") -> JsonObject:
    found: JsonObject = node.api.get("pods", pod, "default").get("status") or {}
    return found


async def phase(node: SandboxNode, wanted: str, pod: str = "web") -> None:
    await node.until(lambda: status(node, pod).get("phase") == wanted, f"pod {pod} becomes {wanted}")


def bare(*command: str) -> JsonObject:
    pod = samples.pod("web", "nic", command)
    del pod["spec"]["resourceClaims"]
    del pod["spec"]["containers"][0]["resources"]
    return pod


def reasons(node: SandboxNode) -> list[str]:
    return [event["reason"] for event in node.api.list("events") if event["involvedObject"]["name"] == "web"]


async def test_a_pod_without_claims_needs_no_agent(node: SandboxNode) -> None:
    node.api.create(bare())
    await phase(node, "Running")
    (container,) = status(node)["containerStatuses"]
    assert (container["ready"], container["restartCount"], container["state"]) == (True, 0, {"running": {}})
    assert [link.name for link in kernel.links(node.pods.netns("web"))] == ["lo", "eth0"]
    await node.drain()
    assert list(node.netns_dir.iterdir()) == []


async def test_a_pod_runs_although_a_limit_has_no_value(node: SandboxNode) -> None:
    pod = bare()
    pod["spec"]["containers"][0]["resources"] = {"limits": {"memory": None}}
    node.api.create(pod)
    await phase(node, "Running")


ABSENT_NODE = """
from dataclasses import replace

import dragoman_dummy
from dragoman_hookspecs import ContainerEdits, DeviceNode, hookimpl


class WithNode(dragoman_dummy.plugin.create):
    @hookimpl
    def container_edits(self):
        return ContainerEdits(device_nodes=(DeviceNode(path="/dev/absent", type="c", major=4000, minor=1),))


plugin = replace(dragoman_dummy.plugin, create=WithNode)
"""


async def test_a_pod_runs_without_a_device_node_that_the_machine_lacks_and_its_note_names_it(node, tmp_path):
    thirdparty.install(tmp_path, "absent", ABSENT_NODE)
    node.agent.environ.update(thirdparty.path(tmp_path), DRAGOMAN_BLOCKED_PLUGINS='["dummy"]')
    await node.agent.start()
    node.api.create(samples.pod("web", "nic"))
    await phase(node, "Running")

    table = render("pods", node.api.list("pods"), "table", node.api.list("events"))

    assert "container app cannot use /dev/absent in the sandbox" in table
    await node.drain()


def with_sysctl(name, **spec):
    pod = bare()
    pod["spec"] |= {"securityContext": {"sysctls": [{"name": name, "value": "7"}]}, **spec}
    return pod


@pytest.mark.parametrize("name", ["net.ipv4.conf.eth0.tag", "net/ipv4/conf/eth0/tag"])
async def test_a_pod_gets_its_sysctls(node, name):
    node.api.create(with_sysctl(name))
    await phase(node, "Running")
    assert kernel.sysctl(node.pods.netns("web"), "ipv4", "eth0", "tag") == "7"


@pytest.mark.parametrize(
    ("pod", "cause"),
    [
        (with_sysctl("net.ipv4.conf.net1.tag"), "net/ipv4/conf/net1/tag: no such file"),
        (with_sysctl("net/../net/ipv4/conf/lo/tag"), "is not the name of a sysctl"),
        (with_sysctl("net.ipv4.conf.lo.tag", hostNetwork=True), "not allowed in host network"),
    ],
)
async def test_a_sysctl_that_cannot_be_set_fails_the_sandbox(node, pod, cause):
    node.api.create(pod)
    await node.until(lambda: "FailedCreatePodSandBox" in reasons(node), "the sandbox fails")
    assert any(cause in event["message"] for event in node.api.list("events"))
    await node.drain()
    assert list(node.netns_dir.iterdir()) == []


@pytest.mark.parametrize(("command", "wanted"), [("true", "Succeeded"), ("false", "Failed")])
async def test_a_pod_ends_with_its_containers_and_its_object_stays(
    node: SandboxNode, command: str, wanted: str
) -> None:
    node.api.create(bare(command))
    await phase(node, wanted)
    assert list(node.netns_dir.iterdir()) == []
    await node.drain()


async def test_a_pod_reports_why_it_waits_and_then_alone_sees_its_metadata(node: SandboxNode) -> None:
    node.api.create(samples.pod("web", "nic"))
    await node.until(lambda: bool(status(node).get("conditions")), "the pod is told to be unschedulable")
    (condition,) = status(node)["conditions"]
    assert (condition["type"], condition["status"], condition["reason"]) == ("PodScheduled", "False", "Unschedulable")
    assert "this node has no device" in condition["message"]
    await node.agent.start()
    await phase(node, "Running")
    reader = (sys.executable, "-m", "dragoman_metadata.cli", "show", "--pod-claim", "nic", "--get", "interface")
    assert await node.pods.container("web").exec(*reader) == "net1\n"
    assert "dra-device-attributes" not in kernel_mounts()
    await node.drain()
    assert node.api.list("resourceclaims") == []
    assert await node.agent.ask("allocations") == []


async def test_a_pod_that_is_prepared_later_starts_with_no_restart(node: SandboxNode) -> None:
    await node.agent.start()
    await node.agent.terminate()
    await node.kubelet.deregistered("net.dragoman.dev")
    node.api.create(samples.pod("web", "nic"))
    await node.until(lambda: bool(reasons(node)), "the failure is told")
    assert set(reasons(node)) == {"FailedPrepareDynamicResources"}
    await node.agent.start()
    await phase(node, "Running")
    assert status(node)["containerStatuses"][0]["restartCount"] == 0
    await node.drain()


async def test_a_pod_that_is_deleted_while_it_is_prepared_leaves_nothing(node: SandboxNode) -> None:
    await node.agent.start()
    before = sorted(link.name for link in kernel.links())
    arrived = asyncio.Event()

    async def hold(_pod: JsonObject) -> None:
        arrived.set()
        await asyncio.Event().wait()

    node.pods.components.before_sandbox = hold
    node.api.create(samples.pod("web", "nic"))
    async with asyncio.timeout(60):
        await arrived.wait()
    assert len(kernel.links()) > len(before)
    await node.drain()
    assert sorted(link.name for link in kernel.links()) == before
    assert list(node.cdi_dir.iterdir()) == []


@pytest.mark.parametrize("successor", ["web", "other"])
async def test_a_pod_that_is_deleted_just_as_its_limit_fits_leaves_the_next_pod_alone(node, successor):
    def with_limit(name):
        pod = objects.pod(name)
        pod["spec"]["containers"][0]["resources"] = {"limits": {"deviceclass.resource.kubernetes.io/uplink": 1}}
        return pod

    await node.agent.start()
    await node.until(lambda: "macvlan" in str(node.api.list("resourceslices")), "the devices are published")
    node.api.create(with_limit("web"))
    await node.until(lambda: bool(status(node).get("conditions")), "the pod is unschedulable")

    # Without an await in between, the scheduler sees all three changes at once.
    node.api.create(samples.device_class("uplink"))
    node.api.delete("pods", "web", "default")
    uid = node.api.create(with_limit(successor))["metadata"]["uid"]

    await phase(node, "Running", successor)
    (claim,) = node.api.list("resourceclaims")
    assert [owner["uid"] for owner in claim["metadata"]["ownerReferences"]] == [uid]
    await node.drain()


async def test_a_power_cut_stops_everything_without_notice_and_the_pod_starts_again(node: SandboxNode) -> None:
    await node.agent.start()
    node.api.create(samples.pod("web", "nic"))
    await phase(node, "Running")
    container = node.pods.container("web")

    async with node.powered_off():
        assert (node.agent.pid, container.running, status(node)["phase"]) == (None, False, "Pending")
        assert [path for name in ("run", "cdi", "netns") for path in (node.folder / name).iterdir()] == []
    await node.agent.start()

    await phase(node, "Running")
    assert "net1" in [link.name for link in kernel.links(node.pods.netns("web"))]
    await node.drain()


def kernel_mounts() -> str:
    return Path("/proc/self/mountinfo").read_text()
