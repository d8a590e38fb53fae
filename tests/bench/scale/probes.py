"""Measurements of the scheduler, of Dragoman's programs and of its commands. Each returns its figures by unit."""

import contextlib
import http.client
import math
import os
import ssl
import statistics
import time
from collections.abc import Callable, Sequence

from tests.bench.process import memory, peak_memory, precise_cpu_seconds
from tests.bench.scale.results import CPU, LOAD, MEAN, MEDIAN, PEAK, RECEIVED, Figures
from tests.bench.scale.site import SCHEDULER, TIMEOUT, Site
from tests.cluster.harness import objects
from tests.cluster.harness.api import Object
from tests.cluster.harness.waiting import NotReached, until

_NEVER = 90
"""Seconds after which a pod counts as never scheduled."""
_QUIET_SECONDS, _QUIET_CPU, _QUIET_BYTES = 4, 0.15, 20_000
_HAS_FINDINGS = 3
_SCHEDULER_PORT, _PROFILE_SECONDS = 10259, 25


def create_gated(site: Site, pods: Sequence[Object]) -> list[str]:
    """Create pods that wait for ``scheduling``, and return their names once they have their claims."""
    for pod in pods:
        pod["spec"]["schedulingGates"] = [{"name": "example.com/benchmark"}]
        site.api.create(pod)

    def has_claims(name: str) -> bool:
        pod = site.api.get("Pod", name)
        return len(pod["spec"].get("resourceClaims", ())) == len(pod["status"].get("resourceClaimStatuses", ()))

    names = [pod["metadata"]["name"] for pod in pods]
    for name in names:
        until(lambda name=name: has_claims(name), f"pod {name} has its claims", TIMEOUT)
    return names


def start_scheduler(site: Site, first_pod: str) -> None:
    """Return once it has read the cluster, which the binding of a new pod with that name shows."""
    site.start(SCHEDULER)
    create_gated(site, [objects.pod(first_pod)])
    _schedule(site, first_pod, TIMEOUT)


def plain_scheduling(site: Site, prefix: str = "plain") -> Figures:
    """Start the scheduler, and measure pods without claims, whose names begin with ``prefix``."""
    start_scheduler(site, prefix)
    return scheduling(site, create_gated(site, [objects.pod(f"{prefix}-{number}") for number in range(10)]))


def scheduling(site: Site, pods: Sequence[str]) -> Figures:
    """Measure the scheduler's CPU time for each pod, one at a time. It is infinite if one is never scheduled."""
    try:
        costs = [1000 * _schedule(site, pod, _NEVER) for pod in pods]
    except NotReached:
        costs = [math.inf]
    return _of_scheduler(site, costs)


def alternating_scheduling(site: Site, pairs: Sequence[Sequence[str]]) -> tuple[Figures, Figures]:
    """Measure the first and the second pods of the pairs, which take turns at going first."""
    costs = {}
    for number, pair in enumerate(pairs):
        for pod in reversed(pair) if number % 2 else pair:
            costs[pod] = 1000 * _schedule(site, pod, _NEVER)
    firsts, seconds = ([costs[pod] for pod in pods] for pods in zip(*pairs, strict=True))
    return _of_scheduler(site, firsts), _of_scheduler(site, seconds)


def _of_scheduler(site: Site, costs: Sequence[float]) -> Figures:
    peak, (load, _, _) = peak_memory(site.pid(SCHEDULER)), os.getloadavg()
    return {MEDIAN: statistics.median(costs), MEAN: statistics.fmean(costs), PEAK: peak, LOAD: load}


def profile_scheduler(site: Site, pods: Sequence[str]) -> None:
    """Schedule pods while the scheduler records its CPU profile, and save that among the logs for ``go tool pprof``."""
    # The scheduler signs its own certificate, and is reached only in the network namespace of the benchmark's machine.
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    connection = http.client.HTTPSConnection("127.0.0.1", _SCHEDULER_PORT, context=context, timeout=TIMEOUT)
    with site.node.spaces.network():
        connection.connect()

    with contextlib.closing(connection):
        target = f"/debug/pprof/profile?seconds={_PROFILE_SECONDS}"
        connection.request("GET", target, headers={"Authorization": "Bearer admin"})
        scheduling(site, pods)
        response = connection.getresponse()
        profile = response.read()
    assert response.status == http.HTTPStatus.OK, profile
    (site.node.disk / "logs/scheduler.pprof").write_bytes(profile)


def _schedule(site: Site, pod: str, timeout: float) -> float:
    before = precise_cpu_seconds(site.pid(SCHEDULER))
    site.api.patch("Pod", pod, {"spec": {"schedulingGates": None}})
    until(lambda: site.api.get("Pod", pod)["spec"].get("nodeName"), f"pod {pod} is scheduled", timeout)
    return precise_cpu_seconds(site.pid(SCHEDULER)) - before


def settle(site: Site, program: str) -> None:
    """Wait until the agent or the controller hardly computes or receives anything."""

    def is_quiet() -> bool:
        cpu, received = precise_cpu_seconds(site.pid(program)), site.meters[program].received
        time.sleep(_QUIET_SECONDS)
        computes = precise_cpu_seconds(site.pid(program)) - cpu > _QUIET_CPU
        return not computes and site.meters[program].received - received < _QUIET_BYTES

    until(is_quiet, f"the {program} is idle", TIMEOUT)


def watch(site: Site, program: str) -> Callable[[], Figures]:
    """Return a function that measures the agent or the controller from now. Peak memory counts from its start."""
    pid, traffic = site.pid(program), _watch_traffic(site, program)
    before = precise_cpu_seconds(pid)
    return lambda: {CPU: precise_cpu_seconds(pid) - before, "MB": memory(pid).rss, PEAK: peak_memory(pid), **traffic()}


def start(site: Site, program: str, is_done: Callable[[], object] = lambda: True) -> Figures:
    """Measure the agent or the controller from its start until it is idle."""
    site.start(program)
    measure = watch(site, program)
    settle(site, program)
    while not is_done():
        until(is_done, f"the {program} has done its work", TIMEOUT)
        settle(site, program)
    return measure()


def command(site: Site, *words: str) -> Figures:
    """Measure one run of ``dragoman``."""
    traffic, peak = _watch_traffic(site, "command"), 0.0
    log = site.node.disk / f"logs/{words[0]}.log"
    arguments = [site.python, "-m", "dragoman", *words, f"--kubeconfig={site.kubeconfig}"]
    with log.open("w") as output, site.node.spaces.start(arguments, stdout=output, stderr=output) as process:
        # The peak in a child's resource usage is at least that of its parent.
        while not (exited := os.wait4(process.pid, os.WNOHANG))[0]:
            with contextlib.suppress(IndexError):  # it is just exiting
                peak = peak_memory(process.pid)
            time.sleep(0.05)
    _, status, usage = exited
    assert os.waitstatus_to_exitcode(status) in (0, _HAS_FINDINGS), log.read_text()
    return {CPU: usage.ru_utime + usage.ru_stime, PEAK: peak, **traffic()}


def _watch_traffic(site: Site, client: str) -> Callable[[], Figures]:
    meter = site.meters[client]
    requests, received = site.requests(client), meter.received
    return lambda: {"requests": site.requests(client) - requests, RECEIVED: (meter.received - received) / 1000}
