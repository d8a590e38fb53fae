"""One chaos run: install, cause faults under churn, let the cluster recover, and check that nothing is left."""

import contextlib
import logging
import shutil
import time
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

from tests.chaos import installation, kernel, planted, traffic
from tests.chaos.checker import NAMESPACE, TIMEOUT, Checker
from tests.chaos.injector import Injector
from tests.chaos.loop import Loop
from tests.chaos.restores import Restores
from tests.chaos.rules import Finding
from tests.chaos.schedule import BACKUP, FENCING, RESTORE, ROUND, Fault
from tests.chaos.stateful import Stateful
from tests.chaos.workload import ON_NETWORKS, Workload
from tests.cluster.harness.nodes.cluster import LIKE_PRODUCTION, Cluster, fresh_cluster
from tests.cluster.harness.programs import agent_image, helm
from tests.cluster.harness.tools import Failed
from tests.cluster.harness.waiting import NotReached, until

NODES = 3
_KUBELET = {"crashLoopBackOff": {"maxContainerRestartPeriod": "2s"}, "syncFrequency": "10s"}
"""By default a killed agent would soon stay down for five minutes, and a failed prepare wait for over one."""
_STRIDE, _UNPACED = ROUND // 2, 2 * ROUND
"""Before every so many faults each node must have started a pod, except in short runs, which must end on time."""
_DUMPED = "nodes,pods,resourceclaims,resourceslices,addresspools,addressblocks,addressreservations,leases"

log = logging.getLogger("chaos")


@dataclass
class Outcome:
    """``begun``: the faults in order. ``done``: those that found their target, by kind. The others are by node."""

    violations: list[Finding] = field(default_factory=list)
    known: list[Finding] = field(default_factory=list)
    begun: list[Fault] = field(default_factory=list)
    done: Counter[str] = field(default_factory=Counter)
    started: Counter[str] = field(default_factory=Counter)
    forced: Counter[str] = field(default_factory=Counter)
    readings: Counter[str] = field(default_factory=Counter)


def run(
    seed: int,
    faults: Sequence[Fault],
    logs: Path,
    *,
    bug: planted.Bug | None = None,
    keep_going: bool = False,
    separate_cdi_specs: bool = False,
) -> Outcome:
    """Run until the first violation, or to the end with ``keep_going``. A failed run leaves evidence in ``logs``."""
    archives = [agent_image.archives() / f"{agent_image.STANDARD}.tar"]
    archives += [agent_image.released_archive()] * any(fault.kind == "rollback" for fault in faults)
    outcome = Outcome()
    log.info("starting %d nodes", NODES)
    with fresh_cluster(NODES, _KUBELET, archives, like_production=LIKE_PRODUCTION) as cluster:
        try:
            values = installation.values(cluster) | installation.of_a_run()
            if separate_cdi_specs or (bug and bug.separate_cdi_specs):
                values["settings.singleCdiSpec"] = False
            values |= planted.plant(bug, cluster.control_plane.disk / "planted") if bug else {}
            with Injector(cluster, values) as injector, Loop(lambda: _link_pod_logs(cluster), 2.0):
                outcome.begun, outcome.done = injector.begun, injector.done
                log.info("installing the chart")
                traffic.prepare(cluster, NAMESPACE)
                cluster.install(values, "--wait", f"--timeout={TIMEOUT}s")
                _exercise(cluster, injector, outcome, seed, faults, keep_going)
        except Exception as error:
            log.exception("the run could not go on")
            outcome.violations.append(Finding("run aborted", str(error)))
        except KeyboardInterrupt:
            outcome.violations.append(Finding("run aborted", "interrupted"))
        if outcome.violations or keep_going:
            _keep_evidence(cluster, logs)
        log.info("removing the nodes")
    return outcome


def _exercise(
    cluster: Cluster, injector: Injector, outcome: Outcome, seed: int, faults: Sequence[Fault], keep_going: bool
) -> None:
    with (
        Checker(cluster, with_flows=True) as checker,
        Workload(cluster, shapes=ON_NETWORKS, seed=seed, pace=3.0, abandon=0.2, force=0.5) as load,
        Stateful(cluster) as stateful,
    ):
        outcome.started, outcome.readings = load.started, checker.readings
        outcome.forced, checker.heirs = load.forced, load.heirs

        def state_lost(node: str, interrupted: set[str]) -> None:
            checker.interrupted[node] = interrupted
            checker.state_lost[node] = time.monotonic()
            load.state_lost(node)
            stateful.state_lost(node)

        injector.on_state_lost = state_lost
        restores = Restores(cluster, injector, checker, load)
        injector.exclusive = {
            BACKUP: lambda _: restores.back_up(),
            RESTORE: lambda _: restores.restore(),
            FENCING: injector.fence_node,
        }

        def failed() -> bool:
            return bool(checker.violations or outcome.violations) and not keep_going

        marked: Counter[str] = Counter()

        def pause(fault: Fault) -> None:
            """On a busy machine nothing would ever recover, and faults would only hit programs that are starting."""
            if len(faults) > _UNPACED and fault.number % _STRIDE == 0:
                with contextlib.suppress(NotReached):
                    until(lambda: failed() or len(load.started - marked) == NODES, "each node starts a pod", 120)
                marked.update(load.started - marked)

        try:
            log.info("causing %d faults", len(faults))
            injector.run(faults, failed, pause)
            if not failed():
                log.info("waiting for the cluster to recover")
                stateful.settle()
                outcome.violations += (Finding("not recovered", f"pod {pod} has not started") for pod in load.settle())
                checker.check_recovered(0 if outcome.violations else TIMEOUT)
            if not failed():
                checker.check_blocks()
            if not failed():
                log.info("deleting all pods")
                load.drain()
                stateful.drain()
                checker.check_clean()
            if not failed() and len(faults) > _UNPACED:
                log.info("removing a node for good")
                load.start_last_pod(cluster.nodes[-1].name)
                injector.remove_for_good(cluster.nodes[-1])
                checker.check_freed()
        finally:
            outcome.violations += checker.violations
            outcome.known += checker.known


def _link_pod_logs(cluster: Cluster) -> None:
    """Hard-link the logs of Dragoman's containers, which a kubelet deletes after two restarts or with their pod."""
    for node in cluster.nodes:
        with contextlib.suppress(FileNotFoundError):
            for path in (node.disk / "log" / "pods").glob(f"{helm.NAME}_*/*/*.log"):
                pod = path.parents[1].name.split("_")[1]
                with contextlib.suppress(FileExistsError):
                    (node.disk / "logs" / f"{pod}.{path.stem}.{path.stat().st_ino}.log").hardlink_to(path)


def _keep_evidence(cluster: Cluster, logs: Path) -> None:
    for node in (cluster.control_plane, *cluster.nodes):
        folders = {"logs": node.disk / "logs", "starts": node.disk / "log" / "chaos"}
        folders |= {"state": node.spaces.path(kernel.STATE), "cdi": node.spaces.path(kernel.CDI)} if node.is_on else {}
        for name, folder in folders.items():
            with contextlib.suppress(OSError):  # not every machine has each, and files come and go
                shutil.copytree(folder, logs / node.name / name)
        with contextlib.suppress(OSError, AssertionError):
            (logs / node.name / "kernel.txt").write_text(f"{kernel.read(node.name, node.spaces.pid)}\n")
    with contextlib.suppress(Failed):
        (logs / "objects.yaml").write_text(cluster.kubectl("get", _DUMPED, "--all-namespaces", "--output=yaml"))
        (logs / "events.txt").write_text(cluster.kubectl("events", "--all-namespaces"))
        (logs / "helm.txt").write_text(cluster.helm("history", helm.NAME))
