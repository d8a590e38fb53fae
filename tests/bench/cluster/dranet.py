"""Dragoman beside dranet on one node: 16 pods at once, each taking a host link with a name and an address.

Only one driver runs at a time, since each would react to the other's pods and links. They take many short turns,
because a virtual machine's speed can halve within minutes.
"""

import os
import signal
import sys
import time
from dataclasses import dataclass, field
from pathlib import Path

from tests.bench import process
from tests.bench.figures import Measure, middle, write_table
from tests.cluster.harness import objects
from tests.cluster.harness.api import Object
from tests.cluster.harness.case import Case
from tests.cluster.harness.driver import agent as agents
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.nodes import files
from tests.cluster.harness.nodes.node import Node, fresh
from tests.cluster.harness.tools import Failed

PODS = 16
TURNS, WAVES = 8, 2
"""How many turns each driver gets, and how many waves of pods are measured in each."""
_ADDRESS = "192.0.2.10/24"
_POLL_SECONDS, _START_TIMEOUT = 0.1, 120.0
_SETTLE_SECONDS = 3.0
"""Both drivers rescan and publish shortly after links have moved, which is part of a claim's cost."""
_MEASURES = (
    Measure("start", f"start of the last of {PODS} pods", "s", 1.05),
    Measure("median", "start of the median pod", "s", 1.05),
    Measure("machine_cpu", "CPU time of the machine", "s"),
    Measure("cpu", "CPU per claim", "ms", 1.3),
    Measure("memory", "resident memory", "MB", 1.58),
)


@dataclass(frozen=True, slots=True)
class Wave:
    """The measures of one wave of pods."""

    start: float
    """Seconds until the last pod runs."""
    median: float
    """Seconds until the median pod runs."""
    machine_cpu: float
    """Seconds of CPU of all programs until the last pod runs."""
    cpu: float
    """Milliseconds of CPU for one claim's whole life."""
    memory: float
    """Resident MB while the pods run."""

    def __str__(self) -> str:
        times = f"last pod {self.start:.1f} s, median {self.median:.1f} s"
        return f"{times}, machine {self.machine_cpu:.1f} s, CPU {self.cpu:.0f} ms, {self.memory:.1f} MB"


@dataclass(frozen=True, slots=True)
class Driver:
    """A driver's process and the parameters of its claims."""

    name: str
    part: Part
    parameters: Object
    waves: list[Wave] = field(default_factory=list)


def bench(binary: Path, against: Path | None = None) -> int:
    """Measure the drivers and print the figures. Raises ``Failed`` if a pod lacks its link.

    ``against`` is the Python of another installation of Dragoman, which then runs in place of the second CDI layout.
    """
    if not binary.is_file():
        raise Failed(f"{binary}: no such file; --dranet takes the path of a dranet binary")
    with fresh() as node:
        case, ours, theirs = _set_up(node, binary.resolve(), against)
        # Every second round is reversed, which cancels a steady drift of the machine.
        for driver in (*ours, theirs, theirs, *reversed(ours)) * (TURNS // 2):
            driver.part.start(node.spaces)
            _wave(case, driver)  # starts its threads and connections
            for _ in range(WAVES):
                driver.waves.append(_wave(case, driver))
                sys.stderr.write(f"{driver.part.name}: {driver.waves[-1]}, load {os.getloadavg()[0]:.0f}\n")
            driver.part.end(signal.SIGTERM)
    figures = (each.compare(driver.part.name, driver.waves, theirs.waves) for driver in ours for each in _MEASURES)
    write_table(sys.stdout, figures)
    return 0


def _set_up(node: Node, binary: Path, against: Path | None) -> tuple[Case, list[Driver], Driver]:
    links = (f"link add bench{n} up type veth peer name wire{n}\nlink set wire{n} up\n" for n in range(PODS))
    node.run("ip", "-batch", "-", stdin="".join(links))
    agents.install(node)
    settings = {
        "deviceManagerConfigs": {"netdev": {"selectors": [{"ifNames": ["bench*"], "drivers": ["veth"]}]}},
        "pools": [{"name": "bench", "filter": {"deviceManagers": ["netdev"]}}],
        "health": {},
        "logging": {},
    }
    ours = []
    variants = {"default": {}, "other": {}} if against else agents.CDI_LAYOUTS
    for name, setting in variants.items():
        agent = agents.Agent(node, name, settings | setting)
        if against and name == "other":
            agent.part.command = [against.absolute(), *agent.part.command[1:]]
        del agent.part.env["PYTHONPATH"]  # the test suite's own device manager
        agent.start()  # writes its settings, credentials and bytecode
        agent.terminate()
        ours.append(Driver(agents.DRIVER, agent.part, {"podIfName": "net1", "addresses": [_ADDRESS]}))
    case = Case(node, None, "bench")
    case.open()
    theirs = Driver("dra.net", _dranet(node, binary), {"interface": {"name": "net1", "addresses": [_ADDRESS]}})
    for driver in (ours[0], theirs):  # both variants use one class and template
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


def _wave(case: Case, driver: Driver) -> Wave:
    api, pid = case.api, driver.part.pid
    assert pid, f"{driver.name} runs"
    case.until(lambda: _published(case, driver) == PODS, f"{driver.name} publishes {PODS} devices")
    names = [f"pod-{number}" for number in range(PODS)]
    claim, script = objects.of_template(driver.name, "net"), f"ip address show net1 2>&1; {objects.FOREVER}"
    cpu, machine, began = process.cpu_seconds(pid), process.machine_cpu_seconds(), time.perf_counter()
    case.create(*(objects.pod(name, claim, script=script, dnsPolicy="Default") for name in names))
    starts = _starts(case, PODS, began)
    machine = process.machine_cpu_seconds() - machine
    time.sleep(_SETTLE_SECONDS)
    memory = process.memory(pid).rss
    for name in names:
        if _ADDRESS not in (shown := case.log(name)):
            raise Failed(f"{driver.name}: pod {name} started without {_ADDRESS} on net1: {shown}")
    api.request("DELETE", api.path("Pod"))
    case.until(lambda: not api.list("ResourceClaim") and not api.list("Pod"), "pods and claims are gone")
    time.sleep(_SETTLE_SECONDS)
    return Wave(max(starts), middle(starts), machine, 1000 * (process.cpu_seconds(pid) - cpu) / PODS, memory)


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
