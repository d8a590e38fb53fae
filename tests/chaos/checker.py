"""Checks a cluster from outside while the workload runs. It reads kernels, files and the API, and asks no agent."""

import contextlib
import logging
import math
import sqlite3
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import TYPE_CHECKING

from tests.chaos import kernel, rules, traffic
from tests.chaos.history import UNRECORDED, Lenders, StableLinks
from tests.chaos.loop import Loop
from tests.chaos.rules import Finding
from tests.cluster.harness.scenarios import flows

if TYPE_CHECKING:
    from tests.cluster.harness.api import Api
    from tests.cluster.harness.nodes.cluster import Cluster

NAMESPACE = "chaos"
"""Of the workload."""
STATEFUL = "chaos-stateful"
"""The namespace of the StatefulSet, whose pods' names repeat."""
TIMEOUT = 300.0
"""Seconds for a cluster to recover or to clean up. A kubelet retries after up to 90 s, and may need two attempts."""

_GROUP = "/apis/dragoman.dev/v1alpha1"

log = logging.getLogger("chaos")


class Checker:
    """A context manager that checks continuously. ``readings`` counts how often each node was read.

    ``with_flows`` needs ``traffic.prepare``.
    """

    def __init__(self, cluster: Cluster, *, with_flows: bool = False) -> None:
        self.readings: Counter[str] = Counter()
        self.state_lost: dict[str, float] = {}
        """When each node last lost its state folder, or got an old copy."""
        self.interrupted: dict[str, set[str]] = {}
        """By node, the claims whose attach looks interrupted in the old state folder that was put back."""
        self.heirs: set[str] = set()
        """The pods that have taken a named claim over from a pod without a grace period."""
        self._agent_away: dict[str, float] = {}
        """When each node was last seen without an agent that is connected to its runtime."""
        self.restored_at = -math.inf
        """When etcd was last restored; infinity while that goes on."""
        self._rescheduled: set[str] = set()
        """Pods whose allocation a restore has undone."""
        self._stable = StableLinks()
        self._cluster = cluster
        self._findings: dict[Finding, None] = {}
        self._lock = threading.RLock()
        self._grants: dict[tuple[str, str], rules.Grant] = {}
        self._last_run: dict[str, float] = {}
        self._offsets: Counter[str] = Counter()
        self._lenders = Lenders()
        self._with_flows = with_flows
        self._verdicts = traffic.Verdicts()
        self._unprobed: dict[str, kernel.Reading] = {}
        self._stack = contextlib.ExitStack()

    def __enter__(self) -> Checker:
        # Two threads, so that the kernels are read while the API server hangs.
        api = self._stack.enter_context(self._connection())
        self._stack.enter_context(Loop(lambda: self._check_api(api), 2.0))
        self._stack.enter_context(Loop(self._check_kernels, 1.0))
        if self._with_flows:
            self._stack.enter_context(Loop(self._check_flows, 0.2))
        return self

    def __exit__(self, *_: object) -> None:
        self._stack.close()

    @property
    def violations(self) -> list[Finding]:
        """Return what fails the run."""
        return [each for each in list(self._findings) if not each.known]

    @property
    def known(self) -> list[Finding]:
        """Return the documented limits that the run has met."""
        return [each for each in list(self._findings) if each.known]

    def check_recovered(self, timeout: float = TIMEOUT) -> None:
        """Require that every pod runs, its claims' status matches the kernel, and every node publishes devices."""
        since = time.monotonic()

        def problems(api: Api) -> Iterator[str]:
            pods, claims = api.list("Pod"), api.list("ResourceClaim")
            for name in (pod["metadata"]["name"] for pod in (*pods, *api.within(STATEFUL).list("Pod"))):
                if self._last_run.get(name, 0) < since:
                    yield f"pod {name} does not run"
            readings = self._read_all()
            yield from rules.wrong_status(readings, pods, claims)
            yield from rules.wrong_annotation(readings, pods)
            for reading in readings if self._with_flows else ():
                if not (targets := traffic.targets(reading)):
                    yield f"{reading.node} runs no pod that a network policy selects"
                for target in set(targets) - self._verdicts.isolated:
                    yield f"pod {target.pod} does not follow its network policy"
            publishing = {
                each["spec"].get("nodeName") for each in api.list("ResourceSlice") if each["spec"].get("devices")
            }
            yield from (
                f"{node.name} publishes no device" for node in self._cluster.nodes if node.name not in publishing
            )

        self._eventually("not recovered", problems, timeout)

    def check_blocks(self, timeout: float = 60.0) -> None:
        """Require that the pooled addresses of running pods are in their nodes' blocks. Call it after recovery."""

        def problems(api: Api) -> Iterator[str]:
            readings, blocks = self._read_all(), api.request("GET", f"{_GROUP}/addressblocks")["items"]
            for reading in readings:
                yield from rules.outside_blocks(reading, blocks)

        self._eventually("address outside its block", problems, timeout)

    def check_connected(self) -> None:
        """Require that each node has one agent, which is connected to its runtime. A pod's status shows that late."""

        def problems(_: Api) -> Iterator[str]:
            serving = {reading.node for reading in self._read_all() if reading.agents == 1 and reading.nri}
            yield from (f"{node.name} has no agent" for node in self._cluster.nodes if node.name not in serving)

        self._eventually("not recovered", problems, TIMEOUT)

    def check_temporary_port(self, *, is_open: bool) -> None:
        """Require that the pods that stay follow the policy from after a backup, or no longer do."""

        def problems(_: Api) -> Iterator[str]:
            for reading in self._read_all():
                residents = [target for target in traffic.targets(reading) if "-resident-" in target.pod]
                if is_open and not residents:
                    yield f"{reading.node} does not run its pod that stays"
                for target in residents:
                    if flows.passes(self._cluster.switch, target.address, traffic.TEMPORARY_PORT, 1.0) != is_open:
                        yield f"port {traffic.TEMPORARY_PORT} of {target.pod} is {'closed' if is_open else 'open'}"

        rule, timeout = ("not recovered", TIMEOUT) if is_open else ("restore not noticed", 60.0)
        self._eventually(rule, problems, timeout)

    def expect_restore(self, scheduled: set[str]) -> None:
        """Note that etcd goes back to a time at which only these pods had their allocations."""
        self.restored_at = math.inf
        running = {namespace.pod for reading in self._read_all() for namespace in reading.namespaces}
        self._rescheduled |= running.union(pod for pod, _ in self._grants) - scheduled

    def check_clean(self, timeout: float = TIMEOUT) -> None:
        """Require that nothing is left once the workload's pods have been deleted."""

        def problems(api: Api) -> Iterator[str]:
            yield from _left_in_api(api)
            for node in self._cluster.nodes:
                reading = kernel.read(node.name, node.spaces.pid)
                yield from rules.left_in_kernel(reading, state_lost=node.name in self.state_lost)
                yield from (f"{node.name} has {each}" for each in kernel.files(node.spaces.path("/")))

        self._eventually("left behind", problems, timeout)

    def check_freed(self, timeout: float = TIMEOUT) -> None:
        """Require that nothing is left in the API after a node with pods has been removed for good."""
        self._eventually("left behind", _left_in_api, timeout)

    def _eventually(self, rule: str, problems: Callable[[Api], Iterator[str]], timeout: float) -> None:
        deadline, logged = time.monotonic() + timeout, []
        with self._connection() as api:
            while True:
                try:
                    found = list(problems(api))
                except (OSError, sqlite3.DatabaseError) as error:
                    found = [f"the cluster cannot be read: {error}"]
                if not found or time.monotonic() > deadline:
                    break
                if found != logged:
                    log.debug("waiting, %d to go: %s", len(logged := found), "; ".join(found[:3]))
                time.sleep(1)
        self._check_starts()
        self._report(Finding(rule, message) for message in found)

    def _check_kernels(self) -> None:
        now, readings = time.monotonic(), self._read_all()
        for reading in readings:
            self.readings[reading.node] += 1
            self._last_run |= {each.pod: now for each in reading.namespaces if each.pod}
            state_lost = self.state_lost.get(reading.node, -math.inf)
            interrupted = self.interrupted.get(reading.node, ()) if now - state_lost < UNRECORDED else ()
            if not reading.nri:
                self._agent_away[reading.node] = now
            self._report(rules.without_device(reading, self._grants, interrupted, self._excused_heirs(reading.node)))
            self._report(self._lenders.see(reading, now, state_lost))
            self._report(self._stable.see(reading))
            self._unprobed[reading.node] = reading
        first = rules.holdings(readings)
        if any(len(holders) > 1 for holders in first.values()):
            outdated = [node for node, at in self.state_lost.copy().items() if now - at < UNRECORDED]
            second = rules.holdings(self._read_all())
            self._report(rules.held_twice(first, second, outdated, restored=now - self.restored_at < UNRECORDED))
        self._check_starts()

    def _check_flows(self) -> None:
        for node in self._cluster.nodes:
            if reading := self._unprobed.pop(node.name, None):
                # A list, so that no probe waits while the lock is held.
                self._report(list(traffic.probe(self._cluster, node, reading, self._verdicts)))

    def _check_api(self, api: Api) -> None:
        with contextlib.suppress(OSError, AssertionError):  # an API server that starts refuses requests, too
            pods, claims = api.list("Pod"), api.list("ResourceClaim")
            grants = rules.grants(pods, claims) | self._grants
            self._grants = {(pod, link): grant for (pod, link), grant in grants.items() if pod not in self._rescheduled}
            self._report(rules.allocated_twice(claims))

    def _check_starts(self) -> None:
        with self._lock:
            for node in self._cluster.nodes:
                path = Path(node.disk, "log", Path(kernel.STARTS).name, "starts")
                with contextlib.suppress(FileNotFoundError), path.open("rb") as file:
                    file.seek(self._offsets[node.name])
                    lines = [line for line in file if line.endswith(b"\n")]
                    self._offsets[node.name] += sum(map(len, lines))
                    records = map(bytes.decode, lines)
                    self._report(rules.started_without(node.name, records, self._excused_heirs(node.name)))

    def _excused_heirs(self, node: str) -> set[str]:
        was_away = time.monotonic() < self._agent_away.get(node, -math.inf) + UNRECORDED
        return self.heirs if was_away else set()

    def _read_all(self) -> list[kernel.Reading]:
        found = []
        for node in self._cluster.nodes:
            # A node that is off has no namespaces, which it asserts.
            with contextlib.suppress(OSError, AssertionError):
                found.append(kernel.read(node.name, node.spaces.pid))
        return found

    def _report(self, findings: Iterable[Finding]) -> None:
        with self._lock:
            for finding in findings:
                if finding not in self._findings:
                    self._findings[finding] = None
                    log.log(logging.INFO if finding.known else logging.ERROR, "FOUND %s", finding)

    def _connection(self) -> contextlib.closing[Api]:
        return contextlib.closing(self._cluster.connect().within(NAMESPACE))


def _left_in_api(api: Api) -> Iterator[str]:
    namespaces = (api, api.within(STATEFUL))
    yield from (f"pod {pod['metadata']['name']} still exists" for each in namespaces for pod in each.list("Pod"))
    claims = [claim for each in namespaces for claim in each.list("ResourceClaim")]
    ours = (api.request("GET", f"{_GROUP}/address{kind}")["items"] for kind in ("pools", "blocks", "reservations"))
    yield from rules.left_in_api(claims, *ours)
