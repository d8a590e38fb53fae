"""What the standard plugins cost a node that uses only macvlan, against an agent in which they are blocked."""

import asyncio
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass

from dragoman_testkit.objects import DRIVER
from dragoman_testkit.sandbox import kernel, samples
from dragoman_testkit.sandbox.node import SandboxNode, make_folder, remove_folder
from tests.bench import process
from tests.bench.figures import Figure, Measure
from tools import distributions

PODS, WAVES = 8, 4
_PARENT = "unused0"
_USED = {"macvlan", "metadata"}
_SETTLE_SECONDS = 3.0
"""Time after which a change of links has caused its scans and reports."""
_MEASURES = (
    Measure("cpu", "CPU per claim", "ms"),
    Measure("threads", "threads", ""),
    Measure("memory", "resident memory", "MB"),
)


@dataclass(frozen=True, slots=True)
class Wave:
    """The agent's milliseconds of CPU for each claim of a wave, and its threads and megabytes afterwards."""

    cpu: float
    threads: int
    memory: float


async def unused_plugins() -> list[Figure]:
    """Compare an agent with all plugins, and one with all but ``policy``, with one that has only the used ones."""
    blocked = {
        "all plugins": [],
        "all but policy": ["policy"],
        "used": sorted(distributions.plugins().keys() - _USED),
    }
    waves: dict[str, list[Wave]] = {name: [] for name in blocked}
    kernel.create_uplinks([_PARENT])
    try:
        for name in (*blocked, *reversed(blocked)):  # this order cancels a steady drift of the machine
            waves[name] += await _waves(blocked[name])
    finally:
        await asyncio.to_thread(subprocess.run, ["ip", "link", "delete", _PARENT], check=True)

    used = waves.pop("used")
    return [measure.compare(name, measured, used) for name, measured in waves.items() for measure in _MEASURES]


async def _waves(blocked: Sequence[str]) -> list[Wave]:
    managers = {"macvlan": {"ifaces": [{"parentIfName": _PARENT, "count": PODS}]}}
    settings = {"deviceManagerConfigs": managers, "blockedPlugins": list(blocked), "logging": {"level": "info"}}
    folder = make_folder()
    try:
        async with SandboxNode(folder, settings=settings) as node:
            device_class = samples.device_class("lan", {})
            device_class["spec"]["selectors"] = [{"cel": {"expression": f'device.driver == "{DRIVER}"'}}]
            node.api.create(device_class)
            node.api.create(samples.template("lan", "lan", {"podIfName": "net1"}))
            await node.agent.start()

            await _wave(node)  # pays for imports
            return [await _wave(node) for _ in range(WAVES)]
    finally:
        remove_folder(folder)


async def _wave(node: SandboxNode) -> Wave:
    pid = node.agent.pid
    assert pid is not None, "the agent does not run"
    before = process.precise_cpu_seconds(pid)

    for number in range(PODS):
        node.api.create(samples.pod(f"pod-{number}", "lan"))
    await node.until(
        lambda: all(pod.get("status", {}).get("phase") == "Running" for pod in node.api.list("pods")), "pods run", 60
    )
    await asyncio.sleep(_SETTLE_SECONDS)
    await node.drain(60)
    await asyncio.sleep(_SETTLE_SECONDS)

    cpu = 1000 * (process.precise_cpu_seconds(pid) - before) / PODS
    return Wave(cpu, process.threads(pid), process.memory(pid).rss)
