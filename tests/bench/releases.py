"""Compare this checkout with another installation: the agent's memory, a claim's CPU, and the start of commands.

The two take turns, and times are CPU times, so that a busy machine disturbs little. Both need their bytecode.
"""

import argparse
import asyncio
import resource
import statistics
import subprocess
import sys
from collections.abc import Mapping

from dragoman import logs
from dragoman.kubelet.environment import prepare_environment
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.sandbox import private
from tests.bench import process
lazy from dragoman_testkit.sandbox import kernel, samples
lazy from dragoman_testkit.sandbox.node import SandboxNode, make_folder, remove_folder

_PARENT = "uplink0"
_LATER_PODS = 8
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
    kernel.create_uplinks([_PARENT])

    rounds: dict[str, list[Mapping[str, float]]] = {options.python: [], sys.executable: []}
    for _ in range(options.rounds):
        for python, measured in rounds.items():
            measured.append(asyncio.run(_agent(python)) | _commands(python))

    sys.stdout.write(f"{'':60}{'other':>8}{'this':>8}\n")
    for name in rounds[sys.executable][0]:
        medians = [statistics.median(each[name] for each in measured) for measured in rounds.values()]
        sys.stdout.write(f"{name:60}{''.join(f'{median:8.1f}' for median in medians)}\n")


async def _agent(python: str) -> dict[str, float]:
    managers = {"macvlan": {"ifaces": [{"parentIfName": _PARENT, "count": 2 + _LATER_PODS}]}}
    folder = make_folder()
    try:
        async with SandboxNode(folder, settings={"deviceManagerConfigs": managers}) as node:
            device_class = samples.device_class("lan", {})
            device_class["spec"]["selectors"] = [{"cel": {"expression": f'device.driver == "{DRIVER}"'}}]
            node.api.create(device_class)
            node.api.create(samples.template("lan", "lan", {"podIfName": "net1"}))
            node.agent.python = python
            await node.agent.start()
            await asyncio.sleep(_SETTLE_SECONDS)

            figures = {"agent: start, ms": 1000 * process.precise_cpu_seconds(node.agent.pid)}
            figures["agent: first pod, ms"] = await _start_pods(node, 1)
            figures["agent: second pod, ms"] = await _start_pods(node, 1)
            memory = process.memory(node.agent.pid)
            figures["agent with two pods: resident, MB"] = memory.rss
            figures["agent with two pods: anonymous, MB"] = memory.anonymous
            figures[f"agent: each of {_LATER_PODS} more pods, ms"] = await _start_pods(node, _LATER_PODS)
            return figures
    finally:
        remove_folder(folder)


async def _start_pods(node: SandboxNode, count: int) -> float:
    """Return the agent's milliseconds of CPU for each of these further pods."""
    before = process.precise_cpu_seconds(node.agent.pid)
    for _ in range(count):
        node.api.create(samples.pod(f"pod-{len(node.api.list('pods'))}", "lan"))
    await node.until(
        lambda: all(pod.get("status", {}).get("phase") == "Running" for pod in node.api.list("pods")), "pods run"
    )
    await asyncio.sleep(_SETTLE_SECONDS)
    return 1000 * (process.precise_cpu_seconds(node.agent.pid) - before) / count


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
