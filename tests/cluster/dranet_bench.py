"""Dragoman beside dranet on one node: 16 pods at once, each taking a host link with a name and an address.

Only one driver runs at a time, since each would react to the other's pods and links.
"""

from __future__ import annotations

import os
import signal
import sys
import time
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

from tests.bench import process
from tests.bench.figures import Figure, middle, spread, write_table
from tests.cluster import agent as agents
from tests.cluster import files, objects
from tests.cluster.api import Object
from tests.cluster.case import Case
from tests.cluster.node import Node, fresh
from tests.cluster.part import Part
from tests.cluster.tools import Failed

PODS = 16
WAVES = 3
"""Measured waves of pods in each of a driver's two turns."""
_ADDRESS = "192.0.2.10/24"
_POLL_SECONDS, _START_TIMEOUT = 0.1, 120.0
_SETTLE_SECONDS = 3.0
"""Both drivers rescan and publish shortly after links have moved, which is part of a claim's cost."""


@dataclass(frozen=True, slots=True)
class Wave:
    """The measures of one wave of pods."""

    start: float
    """Seconds until the last pod runs."""
    median: float
    """Seconds until the median pod runs."""
    cpu: float
    """Milliseconds of CPU for one claim's whole life."""
    memory: float
    """Resident MB while the pods run."""

    def __str__(self) -> str:
        return f"last pod {self.start:.1f} s, median {self.median:.1f} s, CPU {self.cpu:.0f} ms, {self.memory:.1f} MB"


@dataclass(frozen=True, slots=True)
class Driver:
    """A driver's process and the parameters of its claims."""

    name: str
    part: Part
    parameters: Object
    waves: list[Wave] = field(default_factory=list)


def bench(binary: Path) -> int:
    """Measure both drivers and print the figures. Raises ``Failed`` if a pod lacks its link."""
    if not binary.is_file():
        raise Failed(f"{binary}: no such file; --dranet takes the path of a dranet binary")
    with fresh() as node:
        case, ours, theirs = _set_up(node, binary.resolve())
        for driver in (ours, theirs, theirs, ours):  # this order cancels a steady drift of the machine
            driver.part.start(node.spaces)
            _wave(case, driver, 1)  # warms up
            for _ in range(WAVES):
                driver.waves.append(_wave(case, driver, PODS))
                sys.stderr.write(f"{driver.name}: {driver.waves[-1]}, load {os.getloadavg()[0]:.0f}\n")
            driver.part.end(signal.SIGTERM)
    write_table(sys.stdout, _figures(ours.waves, theirs.waves))
    return 0


def _set_up(node: Node, binary: Path) -> tuple[Case, Driver, Driver]:
    links = (f"link add bench{n} up type veth peer name wire{n}\nlink set wire{n} up\n" for n in range(PODS))
    node.run("ip", "-batch", "-", stdin="".join(links))
    agents.install(node)
    settings = {
        "deviceManagerConfigs": {"netdev": {"selectors": [{"ifNames": ["bench*"], "drivers": ["veth"]}]}},
        "pools": [{"name": "bench", "filter": {"deviceManagers": ["netdev"]}}],
        "health": {},
        "logging": {},
    }
    agent = agents.Agent(node, settings=settings)
    del agent.part.env["PYTHONPATH"]  # the test suite's own device manager
    agent.start()  # writes its settings, credentials and bytecode
    agent.terminate()
    case = Case(node, agent, "bench")
    case.open()
    ours = Driver(agents.DRIVER, agent.part, {"podIfName": "net1", "addresses": [_ADDRESS]})
    theirs = Driver("dra.net", _dranet(node, binary), {"interface": {"name": "net1", "addresses": [_ADDRESS]}})
    for driver in (ours, theirs):
        selectors = [{"cel": {"expression": f'device.driver == "{driver.name}"'}}]
        node.api.apply(objects.device_class(driver.name) | {"spec": {"selectors": selectors}})
        config = {"opaque": {"driver": driver.name, "parameters": driver.parameters}}
        case.create(objects.template(driver.name, objects.request("net", driver.name), config=[config]))
    return case, ours, theirs


def _dranet(node: Node, binary: Path) -> Part:
    command: list[str | Path] = [
        binary,
        "--cloud-provider-hint=NONE",  # or it looks for the metadata servers of clouds
        "--profile-provider=none",
        f"--hostname-override={files.NODE}",
        f"--kubeconfig={node.disk / 'admin.kubeconfig'}",
        # Its default filter hides veth links.
        '--filter="dra.net/ifName" in attributes && attributes["dra.net/ifName"].StringValue.startsWith("bench")',
    ]
    log = node.disk / "logs" / "dranet.log"

    def started() -> bool:
        return "driver started" in log.read_text().rpartition("Received shutdown signal")[2]

    node.parts["dranet"] = Part("dranet", command, log=log, ready=started, env={"TMPDIR": str(node.disk)})
    return node.parts["dranet"]


def _wave(case: Case, driver: Driver, pods: int) -> Wave:
    api, pid = case.api, driver.part.pid
    assert pid, f"{driver.name} runs"
    case.until(lambda: _published(case, driver) == PODS, f"{driver.name} publishes {PODS} devices")
    names = [f"pod-{number}" for number in range(pods)]
    claim, script = objects.of_template(driver.name, "net"), f"ip address show net1 2>&1; {objects.FOREVER}"
    cpu, began = process.cpu_seconds(pid), time.perf_counter()
    case.create(*(objects.pod(name, claim, script=script, dnsPolicy="Default") for name in names))
    starts = _starts(case, pods, began)
    time.sleep(_SETTLE_SECONDS)
    memory = process.memory(pid).rss
    for name in names:
        if _ADDRESS not in (shown := case.log(name)):
            raise Failed(f"{driver.name}: pod {name} started without {_ADDRESS} on net1: {shown}")
    api.request("DELETE", api.path("Pod"))
    case.until(lambda: not api.list("ResourceClaim") and not api.list("Pod"), "pods and claims are gone")
    time.sleep(_SETTLE_SECONDS)
    return Wave(max(starts), middle(starts), 1000 * (process.cpu_seconds(pid) - cpu) / pods, memory)


def _starts(case: Case, pods: int, began: float) -> list[float]:
    """Return the seconds after which each pod was first seen running. The API's own times are whole seconds."""
    starts: list[float] = []
    while len(starts) < pods:
        time.sleep(_POLL_SECONDS)
        running = len(case.api.list("Pod", fieldSelector="status.phase=Running"))
        if (elapsed := time.perf_counter() - began) > _START_TIMEOUT:
            raise Failed(f"only {running} of {pods} pods run after {_START_TIMEOUT:g} s")
        starts += [elapsed] * (running - len(starts))
    return starts


def _published(case: Case, driver: Driver) -> int:
    slices = case.node.api.list("ResourceSlice", fieldSelector=f"spec.driver={driver.name}")
    return sum(len(each["spec"].get("devices", ())) for each in slices)


def _figures(ours: Sequence[Wave], theirs: Sequence[Wave]) -> list[Figure]:
    figures = []
    for key, name, unit, goal in (
        ("start", f"start of the last of {PODS} pods", "s", 1.05),
        ("median", "start of the median pod", "s", 1.05),
        ("cpu", "CPU per claim", "ms", 1.3),
        ("memory", "resident memory", "MB", 1.7),
    ):
        sides = [[getattr(wave, key) for wave in waves] for waves in (ours, theirs)]
        note = " against ".join(spread(each, unit) for each in sides)
        ratio = middle(sides[0]) / middle(sides[1])
        figures.append(Figure(key=key, name=f"{name}, against dranet", value=ratio, unit="x", goal=goal, note=note))
    return figures
