"""What a Network's probe costs on a real node: 20 pods at once with and without it, and a plain pod behind them."""

import contextlib
import json
import os
import sys
import time
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path

from dragoman_network.translate import translate
from tests.bench.cluster.stopwatch import Stopwatch
from tests.bench.figures import middle
from tests.cluster.harness import objects
from tests.cluster.harness.api import Object
from tests.cluster.harness.case import Case
from tests.cluster.harness.driver import agent as agents
from tests.cluster.harness.nodes.node import UPLINKS, Node, fresh
from tests.cluster.harness.tools import Failed
from tests.support.switches import arp_peak, neighbour

PODS = 20
_NETWORKS: dict[str, Object] = {
    "probe": {"ranges": ["198.18.0.0/24"]},
    "no-probe": {"ranges": ["198.18.1.0/24"], "parameters": {"detectConflicts": False}},
}
_ORDER = (*_NETWORKS, *reversed(_NETWORKS))
"""The waves of one installation. The reversal cancels a steady drift of the machine."""
_CRDS = Path(__file__).parents[3] / "deploy" / "crds"
_SOCKET = "/run/stopwatch/nri.sock"
_POLL_SECONDS, _TIMEOUT = 0.1, 120.0
_MEASURES = {
    "last": f"until all {PODS} pods run, s",
    "plain": "until the plain pod runs, s",
    "calls": "the runtime's calls for sandboxes, s",
    "peak": "most ARP packets in a second",
    "probes": "probe packets",
    "errors": "CreateContainerError",
}


@dataclass(frozen=True, slots=True)
class Wave:
    """The values of ``_MEASURES`` for one wave of pods."""

    last: float
    plain: float
    calls: float
    peak: int
    probes: int
    errors: int


def bench(against: Path | None) -> int:
    """Measure and print the medians. ``against`` is the Python of another installation."""
    waves: dict[str, list[Wave]] = defaultdict(list)
    with fresh() as node:
        case = _set_up(node)
        watch = Stopwatch(node.spaces.path(_SOCKET), node.spaces.path("/run/nri/nri.sock"))
        installations = ({"other": against.absolute()} if against else {}) | {"this": Path(sys.executable)}
        for name, python in installations.items():
            agent = _agent(node, name, python)
            agent.start()
            for network in _NETWORKS:
                _wave(case, watch, network, 1)  # starts its threads and connections
            for network in _ORDER:
                waves[f"{name}, {network}"].append(wave := _wave(case, watch, network, PODS))
                sys.stderr.write(f"{name}, {network}: {wave}, load {os.getloadavg()[0]:.0f}\n")
            agent.terminate()
        watch.close()

    sys.stdout.write(f"{'':40}{''.join(f'{column:>18}' for column in waves)}\n")
    for field, title in _MEASURES.items():
        medians = (middle([getattr(wave, field) for wave in column]) for column in waves.values())
        sys.stdout.write(f"{title:40}{''.join(f'{median:18.1f}' for median in medians)}\n")
    return 0


def _set_up(node: Node) -> Case:
    """Apply the objects that the controller would generate for the Networks."""
    agents.install(node)
    node.kubectl("apply", "--server-side", f"--filename={_CRDS}")
    node.kubectl("wait", "--for=condition=Established", "--timeout=100s", f"--filename={_CRDS}")
    case = Case(node, None, "bench")
    case.open()
    for name, spec in _NETWORKS.items():
        network = {"metadata": {"name": name}, "spec": {"type": "macvlan", "parent": UPLINKS[0], **spec}}
        for body in translate(network, agents.DRIVER).objects:
            node.kubectl("apply", "--filename=-", stdin=json.dumps(body))
        case.create(objects.template(name, objects.request("net", name)))
    return case


def _agent(node: Node, name: str, python: Path) -> agents.Agent:
    settings: Object = {
        "deviceManagerConfigs": {},
        "pools": [],
        "paths": {"nriSocket": _SOCKET},
        "health": {},
        "logging": {},
    }
    agent = agents.Agent(node, name, settings)
    agent.part.command = [python, *agent.part.command[1:]]
    del agent.part.env["PYTHONPATH"]  # the test suite's own device manager
    return agent


def _wave(case: Case, watch: Stopwatch, network: str, count: int) -> Wave:
    api, claim = case.api, objects.of_template(network, "net")
    api.request("DELETE", api.path("Event"))
    watch.taken()
    with contextlib.ExitStack() as stack:
        with case.node.spaces.network():
            requests = stack.enter_context(neighbour(f"{UPLINKS[0]}-wire"))

        began = time.perf_counter()
        case.create(*(objects.pod(f"pod-{number}", claim, dnsPolicy="Default") for number in range(count)))
        # The plain pod needs no claim, so it would overtake the others if it came with them.
        while not (calls := _sandbox_calls(watch)):
            _pause(began)
        plain_began = time.perf_counter()
        case.create(objects.pod("plain", dnsPolicy="Default"))
        running_at = _wait_until_running(case, count + 1, began)

    plain = running_at.pop("plain") - plain_began
    wave = Wave(
        last=max(running_at.values()) - began,
        plain=plain,
        calls=sum(calls + _sandbox_calls(watch)),
        peak=arp_peak(requests),
        probes=sum(request.is_probe and ":" not in request.address for request in requests),
        errors=len(api.list("Event", fieldSelector="reason=Failed")),
    )
    api.request("DELETE", api.path("Pod"))
    case.until(lambda: not api.list("ResourceClaim") and not api.list("Pod"), "pods and claims are gone", _TIMEOUT)
    return wave


def _sandbox_calls(watch: Stopwatch) -> list[float]:
    return [seconds for name, seconds in watch.taken() if name == "RunPodSandbox"]


def _wait_until_running(case: Case, count: int, began: float) -> dict[str, float]:
    """Return when each pod was first seen running. The API's own times are whole seconds."""
    running_at: dict[str, float] = {}
    while len(running_at) < count:
        _pause(began)
        for pod in case.api.list("Pod", fieldSelector="status.phase=Running"):
            running_at.setdefault(pod["metadata"]["name"], time.perf_counter())
    return running_at


def _pause(began: float) -> None:
    if time.perf_counter() - began > _TIMEOUT:
        raise Failed(f"not all pods run after {_TIMEOUT:g} s")
    time.sleep(_POLL_SECONDS)
