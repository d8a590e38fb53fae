"""Causes the faults of a schedule on a cluster, each in a thread of its own."""

import contextlib
import json
import logging
import shutil
import signal
import tempfile
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path
from typing import Any

from tests.chaos import api_servers, kernel, processes
from tests.chaos.loop import Loop
from tests.chaos.lost_nodes import controller_nodes, fence_node, lose_node
from tests.chaos.overload import overloaded
from tests.chaos.schedule import LOSS, Fault
from tests.chaos.supervisor import NETWORK, POWER, Supervisor
from tests.cluster.harness.api import Api, ApiError
from tests.cluster.harness.nodes.cluster import Cluster
from tests.cluster.harness.nodes.cluster_network import PROXY
from tests.cluster.harness.nodes.container_runtime import RUNTIME
from tests.cluster.harness.nodes.node import Node
from tests.cluster.harness.programs import agent_image, helm
from tests.cluster.harness.waiting import until

log = logging.getLogger("chaos")

_QUICK = ("--disable-openapi-validation", "--skip-schema-validation")
"""Options of Helm. The chart has tests of its own, and these checks cost seconds each time."""
_AFTER_STATE = 60.0
"""Seconds for a node to rebuild its ledger, and for the workload to replace the pods that it could not restore."""
_HOLDS = {
    "kill-kubelet": "kubelet",
    "kill-runtime": RUNTIME,
    "partition": NETWORK,
    "reboot": POWER,
    "full-state-disk": kernel.STATE,
    "full-cdi-disk": kernel.CDI,
}
"""The faults that only hold something of a node down."""


class Injector:
    """A context manager that supervises the machines. ``values``: of the installed chart.

    ``begun`` lists the faults so far, and ``done`` counts by kind those that found their target.
    ``on_state_lost`` gets the name of a node whose state folder has just been emptied or replaced, and the claims
    whose attach now looks interrupted. ``exclusive`` has a function for each kind of fault that overlaps no other.
    """

    def __init__(self, cluster: Cluster, values: Mapping[str, Any]) -> None:
        self.begun: list[Fault] = []
        self.done: Counter[str] = Counter()
        self.on_state_lost: Callable[[str, set[str]], None] = lambda *_: None
        self.exclusive: dict[str, Callable[[Fault], None]] = {}
        self._cluster = cluster
        self._values = dict(values)
        self._control_plane = Supervisor(cluster.control_plane)
        self._workers = {node.name: Supervisor(node) for node in cluster.nodes}
        self._over = threading.Event()
        # Helm leaves a release locked if it loses the API server half way, so those two never overlap. Rollouts do.
        self._api = threading.Lock()
        self._turns = dict.fromkeys(("upgrade", "rollback"), threading.Lock())
        self._turns |= dict.fromkeys(("api-outage", "freeze-api-server", "restart-api-servers"), threading.Lock())
        self._turns[LOSS] = threading.Lock()
        self._turns["overload"] = threading.Lock()
        self._state_faults: set[int] = set()
        self._stack = contextlib.ExitStack()

    def __enter__(self) -> Injector:
        self._cluster.on_each_node(lambda node: self._workers[node.name].prepare())
        for supervisor in (self._control_plane, *self._workers.values()):
            self._stack.enter_context(Loop(supervisor.converge, 1.0))
        return self

    def __exit__(self, *_: object) -> None:
        self._stack.close()

    def run(self, faults: Sequence[Fault], abort: Callable[[], object], pause: Callable[[Fault], None]) -> None:
        """Cause the faults at their times, until ``abort()`` is true, and return when all have ended.

        ``pause`` is called before each fault. The schedule's clock stands still during it, and during exclusive faults.
        """
        start, running = time.monotonic(), []
        with ThreadPoolExecutor(max(len(faults), 1)) as threads:
            try:
                for fault in faults:
                    time.sleep(max(0, start + fault.at - time.monotonic()))
                    before = time.monotonic()
                    pause(fault)
                    if fault.kind in self.exclusive:
                        wait(running)
                    if abort() or any(each.done() and each.exception() for each in running):
                        break
                    self.begun.append(fault)
                    if fault.kind in self.exclusive:
                        log.info("%s", fault)
                        self.exclusive[fault.kind](fault)
                        self.done[fault.kind] += 1
                    else:
                        running.append(threads.submit(self._cause, fault))
                    start += time.monotonic() - before
                else:
                    time.sleep(2)
            finally:
                self._over.set()
        for each in running:
            each.result()

    def remove_for_good(self, node: Node) -> None:
        """Switch a node off and delete its Node object."""
        self._stack.enter_context(self._workers[node.name].down(POWER))
        self._cluster.api.delete("Node", node.name)

    def fence_node(self, fault: Fault) -> None:
        """Fence the fault's node, or the next one if it has the controller, which alone remembers the fencing."""
        nodes = self._cluster.nodes
        with contextlib.closing(self._cluster.connect()) as api:
            spared = controller_nodes(api)
            node = next(node for node in (*nodes[fault.node :], *nodes) if node.name not in spared)
            fence_node(api, self._workers[node.name])

    @contextlib.contextmanager
    def control_plane_down(self, programs: Sequence[str]) -> Iterator[None]:
        """Kill these programs. Afterwards start them, and wait for the API server."""
        with self._api:
            with contextlib.ExitStack() as stack:
                for program in reversed(programs):
                    stack.enter_context(self._control_plane.down(program))
                yield
            # On a busy machine it may give up on its own start, and is restarted.
            with contextlib.closing(self._cluster.connect()) as api:
                until(lambda: _is_ready(api), "the API server is ready", 900)

    def restart_kubelets(self) -> None:
        """Restart the kubelet and kube-proxy of each node."""
        for supervisor in self._workers.values():
            with supervisor.down("kubelet"), supervisor.down(PROXY):
                pass

    def _cause(self, fault: Fault) -> None:
        with self._turns.get(fault.kind, contextlib.nullcontext()):
            # On a slow machine these queue up, and the run must still end.
            if self._over.is_set() and self.done[fault.kind]:
                log.info("%s (skipped: its turn came after the end)", fault)
                return
            with self._context(fault, self._cluster.nodes[fault.node]) as hit:
                log.info("%s%s", fault, " (no target)" if hit is False else "")
                self._over.wait(fault.seconds)
            log.debug("#%d has ended", fault.number)
            self.done[fault.kind] += hit is not False

    def _context(self, fault: Fault, node: Node) -> contextlib.AbstractContextManager[bool | None]:
        if fault.kind in _HOLDS:
            return self._workers[node.name].down(_HOLDS[fault.kind])
        return {
            "kill-agent": lambda: self._signal([node], "agent", signal.SIGKILL),
            "freeze-agent": lambda: self._signal([node], "agent", signal.SIGSTOP),
            "kill-controller": lambda: self._signal(self._cluster.nodes, "controller", signal.SIGKILL),
            "api-outage": lambda: self.control_plane_down(self._cluster.api_servers),
            "freeze-api-server": lambda: api_servers.one_frozen(self._cluster.control_plane),
            "restart-api-servers": lambda: api_servers.restarted_in_turn(self._cluster.control_plane, self._api),
            "overload": lambda: overloaded(self._cluster.control_plane),
            "delete-node": lambda: self._delete_node(node),
            LOSS: lambda: self._lose_node(node),
            "upgrade": lambda: self._upgrade(fault),
            "rollback": self._rollback,
            "lost-state": lambda: self._replace_state(fault, node, with_copy=False),
            "old-state": lambda: self._replace_state(fault, node, with_copy=True),
        }[fault.kind]()

    @contextlib.contextmanager
    def _signal(self, nodes: Sequence[Node], role: str, number: signal.Signals) -> Iterator[bool]:
        """Signal Dragoman's processes as soon as there is one: an earlier fault may have removed it."""
        with contextlib.ExitStack() as stack:
            while not (handles := processes.open_handles(stack, nodes, role)) and not self._over.wait(0.5):
                pass
            processes.send(handles, number)
            stack.callback(processes.send, handles, signal.SIGCONT)
            yield bool(handles)

    @contextlib.contextmanager
    def _delete_node(self, node: Node) -> Iterator[None]:
        with self._api, contextlib.closing(self._cluster.connect()) as api:
            until(lambda: api.delete("Node", node.name) or True, f"{node.name} is deleted")
        yield
        with self._workers[node.name].down("kubelet"):
            pass  # it registers only when it starts

    @contextlib.contextmanager
    def _lose_node(self, node: Node) -> Iterator[None]:
        yield  # first, so that the log has the fault's beginning
        with contextlib.closing(self._cluster.connect()) as api:
            lose_node(api, self._workers[node.name], returns_tainted=self.done[LOSS] % 2 == 0)

    @contextlib.contextmanager
    def _replace_state(self, fault: Fault, node: Node, *, with_copy: bool) -> Iterator[None]:
        """Empty the state and CDI folders, or put back a copy of the state folder from the fault's beginning."""
        # The recovery under test is that of the current agent, so no rollback may overlap it.
        with self._turns["rollback"]:
            self._state_faults.add(fault.number)
        try:
            until(lambda: not self._has_released_agent(node), "the rollback is undone", 900)
            with tempfile.TemporaryDirectory() as copy:
                if with_copy:
                    with self._agents_stopped(node, then=signal.SIGCONT):
                        shutil.copytree(node.spaces.path(kernel.STATE), copy, dirs_exist_ok=True)
                yield
                with self._agents_stopped(node, then=signal.SIGKILL):
                    for folder in (kernel.STATE,) if with_copy else (kernel.STATE, kernel.CDI):
                        _empty(node.spaces.path(folder))
                    shutil.copytree(copy, node.spaces.path(kernel.STATE), dirs_exist_ok=True)
                    interrupted = kernel.interrupted_attaches(node.spaces.path("/"))
            self.on_state_lost(node.name, interrupted)
            self._over.wait(_AFTER_STATE)
        finally:
            self._state_faults.remove(fault.number)

    def _has_released_agent(self, node: Node) -> bool:
        """Ask for pods, not processes: one whose container is down just now starts it again."""
        with contextlib.closing(self._cluster.connect().within(helm.NAME)) as api:
            pods = api.list("Pod", fieldSelector=f"spec.nodeName={node.name}")
        return f"{agent_image.REPOSITORY}:{agent_image.RELEASED}" in json.dumps([pod["spec"] for pod in pods])

    @contextlib.contextmanager
    def _agents_stopped(self, node: Node, *, then: signal.Signals) -> Iterator[None]:
        while True:
            with self._workers[node.name].powered() as is_on, contextlib.ExitStack() as stack:
                if is_on:
                    handles = processes.open_handles(stack, [node], "agent")
                    processes.send(handles, signal.SIGSTOP)
                    stack.callback(processes.send, handles, then)
                    time.sleep(0.1)  # a system call that has begun still ends
                    yield
                    return
            time.sleep(0.5)

    @contextlib.contextmanager
    def _upgrade(self, fault: Fault) -> Iterator[None]:
        with self._api:
            self._cluster.install(self._values | {"agent.podAnnotations": {"fault": str(fault.number)}}, *_QUICK)
        yield

    @contextlib.contextmanager
    def _rollback(self) -> Iterator[None]:
        """Go back to the last release's chart and image, and after a while forward with ``helm rollback``."""
        until(lambda: not self._state_faults, "no node is losing its state", 900)
        values = self._values | {"image.tag": agent_image.RELEASED}
        with self._api:
            revision = json.loads(self._cluster.helm("status", helm.NAME, "--output=json"))["version"]
            self._cluster.install(values, *_QUICK, chart=agent_image.released_chart())
        yield
        with self._api:
            self._cluster.helm("rollback", helm.NAME, str(revision))


def _empty(folder: Path) -> None:
    for path in folder.iterdir():
        shutil.rmtree(path) if path.is_dir() else path.unlink()


def _is_ready(api: Api) -> bool:
    with contextlib.suppress(ApiError):
        return api.raw("GET", "/readyz") == "ok"
    return False
