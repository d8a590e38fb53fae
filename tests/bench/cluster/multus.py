"""Dragoman beside Multus with whereabouts: 100 annotated pods at once on one macvlan network with one pool.

Each has a node of its own, and they take turns, because a machine's speed drifts. CPU time is that of the whole
machine, so that it includes the control plane and short-lived CNI programs: nothing else may run.
"""

import contextlib
import json
import os
import re
import sys
import time
from collections import Counter, deque
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from tests.bench import process
from tests.bench.figures import Measure, write_table
from tests.cluster.harness import objects
from tests.cluster.harness.api import Object
from tests.cluster.harness.case import Case
from tests.cluster.harness.driver import configs
from tests.cluster.harness.driver.agent import CDI_LAYOUTS
from tests.cluster.harness.machines.machine import fresh_disk
from tests.cluster.harness.nodes.cluster import Cluster
from tests.cluster.harness.programs import agent_image
from tests.cluster.harness.projects import multus
from tests.cluster.harness.projects.real_multus import PROGRAMS, RealMultus
from tests.cluster.harness.tools import Failed

PODS, WAVES = 100, 5
_RANGE = "198.18.0.0/24"
_COMPONENTS = frozenset({"dragoman", "macvlan", *PROGRAMS})
_POLL_SECONDS, _TIMEOUT = 0.5, 600.0
_MEASURES = (
    Measure("seconds", f"time until {PODS} pods run", "s", 1.05),
    Measure("cpu", "CPU time of the machine", "s"),
    Measure("requests", "API requests", "requests"),
    Measure("memory", "peak memory of the components", "MB"),
)


@dataclass(frozen=True, slots=True)
class Wave:
    """From the first pod's creation until all run. ``memory`` is the components' peak, in resident MB."""

    seconds: float
    cpu: float
    requests: float
    memory: float

    def __str__(self) -> str:
        return f"{self.seconds:.1f} s, CPU {self.cpu:.1f} s, {self.requests:.0f} requests, {self.memory:.0f} MB"


def bench(folder: Path) -> int:
    """Measure both and print the figures. Raises ``Failed`` if a pod lacks an address of its own."""
    with _cluster() as with_multus, _cluster() as with_dragoman:
        _wave(_warm(with_multus, "plain", objects.pod), objects.pod, PODS)  # prints the baseline
        real = RealMultus(with_multus.control_plane, folder)
        real.start()
        with_dragoman.install({"multus": {"namespaces": ["dragoman-pods"], "coexist": False}}, "--wait")
        ours = _with_network(with_dragoman, "dragoman-pods", {"type": "whereabouts", "range": _RANGE})
        theirs = _with_network(with_multus, "multus", real.ipam(range=_RANGE))
        waves: dict[str, list[Wave]] = {side: [] for side in (*CDI_LAYOUTS, "Multus")}
        order = deque(waves)
        for _ in range(WAVES):
            for side in order:
                sys.stderr.write(f"{side}\n")
                if side in CDI_LAYOUTS:
                    _configure(ours, CDI_LAYOUTS[side])
                waves[side].append(_wave(ours if side in CDI_LAYOUTS else theirs, _annotated, PODS))
            order.rotate()
    figures = (each.compare(side, waves[side], waves["Multus"]) for side in CDI_LAYOUTS for each in _MEASURES)
    write_table(sys.stdout, figures)
    return 0


@contextlib.contextmanager
def _cluster() -> Iterator[Cluster]:
    with fresh_disk() as disk:
        cluster = Cluster(disk, 1, all_in_one=True)
        try:
            cluster.start(images=[agent_image.archives() / f"{agent_image.STANDARD}.tar"])
            yield cluster
        finally:
            cluster.stop()


def _configure(case: Case, settings: Object) -> None:
    case.node.api.apply(configs.manifest("NodeConfig", case.node.name, settings))
    configs.wait_for(case.node.api, "NodeConfig", case.node.name, "Applied")


def _annotated(name: str, **spec: object) -> Object:
    return multus.annotated(name, "default/lan", **spec)


def _with_network(cluster: Cluster, namespace: str, ipam: Object) -> Case:
    cluster.api.create(multus.definition("lan", {"type": "macvlan", "master": "uplink0", "ipam": ipam}))
    return _warm(cluster, namespace, _annotated)


def _warm(cluster: Cluster, namespace: str, pod: Callable[..., Object]) -> Case:
    case = Case(cluster.control_plane, None, namespace)
    case.open()
    _wave(case, pod, 2)
    return case


def _wave(case: Case, pod: Callable[..., Object], count: int) -> Wave:
    wave = _start(case, [pod(f"pod-{number}", dnsPolicy="Default") for number in range(count)])
    sys.stderr.write(f"{case.namespace}, {count} pods: {wave}\n")
    case.api.request("DELETE", case.api.path("Pod"))
    case.until(lambda: not case.api.list("Pod") and not case.api.list("ResourceClaim"), "pods are gone", _TIMEOUT)
    time.sleep(5)  # for the garbage collection of sandboxes
    return wave


def _start(case: Case, pods: Sequence[Object]) -> Wave:
    requests, polls, memory = _requests(case), 0, 0.0
    daemons, cpu, began = _daemons(case), process.machine_cpu_seconds(), time.perf_counter()
    case.create(*pods)
    while (polls := polls + 1) and case.api.list("Pod", fieldSelector="status.phase!=Running", limit="1"):
        if time.perf_counter() - began > _TIMEOUT:
            raise Failed(f"not all pods in {case.namespace} run after {_TIMEOUT:g} s")
        memory = max(memory, _memory(case))
        time.sleep(_POLL_SECONDS)
    seconds, cpu = time.perf_counter() - began, process.machine_cpu_seconds() - cpu
    wave = Wave(seconds, cpu, _requests(case) - requests - polls, memory)
    spent = (f"{name} {seconds:.1f}" for name, seconds in (_daemons(case) - daemons).most_common())
    sys.stderr.write(f"CPU seconds of the daemons: {', '.join(spent)}\n")
    if "annotations" in pods[0]["metadata"]:
        statuses = (json.loads(each["metadata"]["annotations"][multus.STATUS]) for each in case.api.list("Pod"))
        if len({status[1]["ips"][0] for status in statuses}) != len(pods):
            raise Failed(f"pods in {case.namespace} share an address")
    return wave


def _requests(case: Case) -> float:
    counts = re.findall(r"^apiserver_request_total\{.*\} (\S+)$", case.api.raw("GET", "/metrics"), re.MULTILINE)
    return sum(map(float, counts))


def _daemons(case: Case) -> Counter[str]:
    """Return the CPU time of the node's programs and of Dragoman's, in seconds."""
    found = Counter({name: process.cpu_seconds(part.pid) for name, part in case.node.parts.items() if part.pid})
    for folder in case.node.spaces.path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if (folder / "comm").read_text().strip() == "dragoman":
                name = "agent" if "\0agent" in (folder / "cmdline").read_text() else "controller"
                ticks = (folder / "stat").read_text().rpartition(")")[2].split()[11:13]
                found[name] += sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")
    return found


def _memory(case: Case) -> float:
    pages = 0
    for folder in case.node.spaces.path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if (folder / "comm").read_text().strip() in _COMPONENTS:
                pages += int((folder / "statm").read_text().split()[1])
    return pages * os.sysconf("SC_PAGE_SIZE") / 1e6
