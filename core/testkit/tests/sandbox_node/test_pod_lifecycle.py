"""A pod's readiness and its graceful end, with real processes and without an agent."""

import asyncio
import signal
import time
from pathlib import Path

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox.node import SandboxNode, make_folder, remove_folder
from dragoman_testkit.waiting import eventually

pytestmark = pytest.mark.kernel

LONG = 3600
"""Seconds for which no test waits."""


@pytest.fixture
async def node(host):
    folder = make_folder()
    try:
        async with SandboxNode(folder) as node:
            yield node
    finally:
        remove_folder(folder)


def status(node):
    return node.api.get("pods", "web", "default").get("status", {})


def readiness(node):
    return [each["status"] for each in status(node).get("conditions", ()) if each["type"] == "Ready"]


async def start(node, script, *, grace=LONG, pre_stop=0, sidecars=()):
    """Start a pod whose container ``app`` runs a script, and wait for its first line. Return that container."""
    lifecycle = {"preStop": {"sleep": {"seconds": pre_stop}}}
    app = {"name": "app", "command": ["sh", "-c", script], "lifecycle": lifecycle}
    spec = {"containers": [app, *({"name": name} for name in sidecars)], "terminationGracePeriodSeconds": grace}
    node.api.create(objects.pod("web") | {"spec": spec})
    await node.until(lambda: status(node).get("phase") == "Running", "the pod runs")
    container = node.pods.container("web", "app")
    await eventually(container.output, "the script has started")
    return container


async def delete(node, container, grace=None):
    """Delete the pod, and return the container's exit code and the seconds until the pod was gone."""
    start_time = time.monotonic()
    node.api.delete("pods", "web", "default", grace_seconds=grace)
    code = await asyncio.wait_for(container.wait(), 60)
    await node.until(lambda: not node.api.list("pods"), "the pod is gone")
    return code, time.monotonic() - start_time


async def test_a_pod_is_ready_while_all_its_containers_run(node):
    await start(node, "echo started; exec sleep infinity", sidecars=["proxy"])
    assert [each["type"] for each in status(node)["conditions"]] == ["PodScheduled", "Ready"]
    assert readiness(node) == ["True"]

    node.pods.container("web", "proxy").send(signal.SIGKILL)
    await node.until(lambda: readiness(node) == ["False"], "the pod is unready")
    assert status(node)["conditions"][1]["message"] == "containers with unready status: [proxy]"


async def test_a_pod_with_a_readiness_gate_starts_unready(node):
    pod = objects.pod("web")
    pod["spec"]["readinessGates"] = [{"conditionType": "example.com/registered"}]
    node.api.create(pod)
    await node.until(lambda: status(node).get("phase") == "Running", "the pod runs")
    assert readiness(node) == ["False"]


async def test_sigterm_ends_a_container_with_its_children(node):
    container = await start(node, "trap 'exit 7' TERM; sleep infinity & echo $!; wait")
    command_line = Path(f"/proc/{int(container.output())}/cmdline")

    code, _ = await delete(node, container)

    def has_ended():
        try:
            return not command_line.read_bytes()  # A zombie has none.
        except OSError:
            return True

    assert code == 7
    await eventually(has_ended, "the child has ended")


@pytest.mark.variation
async def test_sigterm_follows_the_pre_stop_sleep(node):
    container = await start(node, "echo started; exec sleep infinity", pre_stop=1)
    code, seconds = await delete(node, container)
    assert (code, seconds >= 1) == (128 + signal.SIGTERM, True)


@pytest.mark.variation
@pytest.mark.parametrize("pre_stop", [0, LONG])
async def test_a_container_is_killed_after_the_grace_period(node, pre_stop):
    container = await start(node, "trap '' TERM; echo started; exec sleep infinity", grace=1, pre_stop=pre_stop)
    code, seconds = await delete(node, container)
    assert (code, seconds >= 1) == (128 + signal.SIGKILL, True)


async def test_a_terminating_pod_keeps_the_readiness_that_a_test_wrote_and_can_be_deleted_by_force(node):
    container = await start(node, "trap 'echo asked' TERM; echo started; while :; do sleep 60 & wait; done")
    pod = node.api.get("pods", "web", "default")
    pod["status"]["conditions"] = [{"type": "Ready", "status": "False"}]
    node.api.update_status(pod)

    node.api.delete("pods", "web", "default", grace_seconds=None)
    await eventually(lambda: "asked" in container.output(), "the container has got SIGTERM")
    assert readiness(node) == ["False"]

    code, _ = await delete(node, container, grace=0)
    assert code == 128 + signal.SIGKILL
