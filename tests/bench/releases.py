"""Compare this checkout with another installation: the agent's memory, a claim's CPU, and the start of commands.

The two take turns, and times are CPU times, so that a busy machine disturbs little. Both need their bytecode.
"""

import argparse
import asyncio
import resource
import statistics
import subprocess
import sys
import time
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager

from dragoman import logs
from dragoman.kubelet.environment import prepare_environment
from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox import private
from tests.bench import process
from tests.objects.addresses import address_pool
lazy from dragoman_testkit.sandbox import kernel, samples
lazy from dragoman_testkit.sandbox.node import SandboxNode, make_folder, remove_folder

_PARENT = "uplink0"
_LATER_PODS = 8
_HOST_LINKS = [f"bench{number}" for number in range(16)]
_POOL_PODS = 25
_SETTLE_SECONDS = 3.0
"""Time after which a change of links has caused its scans and reports."""
_COMMANDS = (
    "--version",
    "--help",
    "plugins",
    "config show",
    "config check deploy/examples/sriov.yaml",
)


def main() -> None:
    """Print the median of each measure, for the other installation and for this one."""
    parser = argparse.ArgumentParser(prog="python -m tests.bench.releases", description=__doc__)
    parser.add_argument("python", help="the interpreter of the other installation")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    private.enter()
    prepare_environment()  # before the lazy imports, which import gRPC
    logs.configure("error")
    kernel.create_uplinks([_PARENT, *_HOST_LINKS])

    rounds: dict[str, list[Mapping[str, float]]] = {options.python: [], sys.executable: []}
    for _ in range(options.rounds):
        for python, measured in rounds.items():
            figures = asyncio.run(_agent(python)) | asyncio.run(_host_links(python)) | asyncio.run(_pool(python))
            measured.append(figures | _commands(python))

    sys.stdout.write(f"{'':60}{'other':>8}{'this':>8}\n")
    for name in rounds[sys.executable][0]:
        medians = [statistics.median(each[name] for each in measured) for measured in rounds.values()]
        sys.stdout.write(f"{name:60}{''.join(f'{median:8.1f}' for median in medians)}\n")


@asynccontextmanager
async def _node(python: str, managers: JsonObject, parameters: JsonObject) -> AsyncIterator[SandboxNode]:
    """Yield a node whose agent is idle, and whose pods get these parameters."""
    folder = make_folder()
    try:
        async with SandboxNode(folder, settings={"deviceManagerConfigs": managers}) as node:
            node.api.create(samples.device_class(samples.ANY))
            node.api.create(samples.template("lan", samples.ANY, {"podIfName": "net1"} | parameters))
            node.agent.python = python
            await node.agent.start()
            await asyncio.sleep(_SETTLE_SECONDS)
            yield node
    finally:
        remove_folder(folder)


async def _agent(python: str) -> dict[str, float]:
    managers = {"macvlan": {"ifaces": [{"parentIfName": _PARENT, "count": 2 + _LATER_PODS}]}}
    async with _node(python, managers, {}) as node:
        figures = {"agent: start, ms": 1000 * process.precise_cpu_seconds(node.agent.pid)}
        figures["agent: first pod, ms"] = await _cost_of_start(node, 1)
        figures["agent: second pod, ms"] = await _cost_of_start(node, 1)
        memory = process.memory(node.agent.pid)
        figures["agent with two pods: resident, MB"] = memory.rss
        figures["agent with two pods: anonymous, MB"] = memory.anonymous
        figures[f"agent: each of {_LATER_PODS} more pods, ms"] = await _cost_of_start(node, _LATER_PODS)
        return figures


async def _host_links(python: str) -> dict[str, float]:
    """Measure the claims of the comparison with dranet."""
    managers = {"netdev": {"selectors": [{"ifNames": _HOST_LINKS, "drivers": ["veth"]}]}}
    async with _node(python, managers, {"addresses": ["192.0.2.10/24"]}) as node:
        milliseconds, _ = await _wave(node, len(_HOST_LINKS))
        return {f"agent: each of {len(_HOST_LINKS)} claims of a host's link, ms": milliseconds}


async def _pool(python: str) -> dict[str, float]:
    managers = {"macvlan": {"ifaces": [{"parentIfName": _PARENT, "count": _POOL_PODS, "shared": True}]}}
    async with _node(python, managers, {"addressFrom": {"pool": "lan"}}) as node:
        node.api.create(address_pool("lan", "192.0.2.0/24"))
        milliseconds, seconds = await _wave(node, _POOL_PODS)
        return {
            f"agent: each of {_POOL_PODS} claims of a hand-written pool, ms": milliseconds,
            "until their pods run, s by the clock": seconds,
        }


async def _wave(node: SandboxNode, count: int) -> tuple[float, float]:
    """Return the agent's milliseconds of CPU for each claim in its whole life, and the seconds of the start."""
    await _start_pods(node, 1)  # The first claim pays for imports.
    await _end_pods(node)

    before = process.precise_cpu_seconds(node.agent.pid)
    seconds = await _start_pods(node, count)
    await _end_pods(node)
    return 1000 * (process.precise_cpu_seconds(node.agent.pid) - before) / count, seconds


async def _cost_of_start(node: SandboxNode, count: int) -> float:
    """Return the agent's milliseconds of CPU for each of these further pods."""
    before = process.precise_cpu_seconds(node.agent.pid)
    await _start_pods(node, count)
    return 1000 * (process.precise_cpu_seconds(node.agent.pid) - before) / count


async def _start_pods(node: SandboxNode, count: int) -> float:
    """Start further pods, let the agent settle, and return the seconds after which all were running."""
    began = time.monotonic()
    for _ in range(count):
        node.api.create(samples.pod(f"pod-{len(node.api.stored('pods'))}", "lan"))
    await node.until(
        lambda: all(pod.get("status", {}).get("phase") == "Running" for pod in node.api.stored("pods")), "pods run"
    )
    seconds = time.monotonic() - began
    await asyncio.sleep(_SETTLE_SECONDS)
    return seconds


async def _end_pods(node: SandboxNode) -> None:
    await node.drain()
    await asyncio.sleep(_SETTLE_SECONDS)


def _commands(python: str) -> dict[str, float]:
    figures = {}
    for command in _COMMANDS:
        before = _cpu_of_children()
        subprocess.run([python, "-m", "dragoman", *command.split()], check=True, stdout=subprocess.DEVNULL)
        figures[f"dragoman {command}, ms"] = 1000 * (_cpu_of_children() - before)
    return figures


def _cpu_of_children() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


if __name__ == "__main__":
    main()
