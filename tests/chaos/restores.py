"""The faults that back up etcd and restore it, and the check that the agents have noticed.

Other faults come between the two, but none overlaps them: an agent that is down during a restore cannot keep other
nodes from assigning its pods' addresses.
"""

import contextlib
import itertools
import logging
import time
from typing import TYPE_CHECKING

from tests.chaos import stateful, traffic
from tests.chaos.checker import NAMESPACE, STATEFUL, TIMEOUT, Checker
from tests.cluster.harness.nodes import etcd
from tests.cluster.harness.programs import helm
from tests.cluster.harness.waiting import until

if TYPE_CHECKING:
    from tests.chaos.injector import Injector
    from tests.chaos.workload import Workload
    from tests.cluster.harness.api import Api
    from tests.cluster.harness.nodes.cluster import Cluster

log = logging.getLogger("chaos")


class Restores:
    """Every second restore bumps the revision."""

    def __init__(self, cluster: Cluster, injector: Injector, checker: Checker, workload: Workload) -> None:
        self._cluster = cluster
        self._injector = injector
        self._checker = checker
        self._workload = workload
        self._bumps = itertools.cycle((False, True))
        self._scheduled: set[str] = set()
        """The pods that have a node in the backup."""

    def back_up(self) -> None:
        """Take a snapshot, and then open a port which the restore has to close again."""
        self._wait_for_agents()
        with contextlib.closing(self._cluster.connect().within(NAMESPACE)) as api:
            # Nobody would remember a reservation that the backup lacks, if its pod is just being replaced.
            until(lambda: _reservations(api) == stateful.REPLICAS, "the StatefulSet has its addresses", TIMEOUT)
            self._scheduled = {pod["metadata"]["name"] for pod in api.list("Pod") if pod["spec"].get("nodeName")}
            etcd.back_up(self._cluster.control_plane)
            api.create(traffic.temporary_policy())

    def restore(self) -> None:
        """Follow the steps in docs/operate/maintain-nodes.md."""
        self._wait_for_agents()
        self._checker.check_temporary_port(is_open=True)
        self._advance_watches()
        bump_revision = next(self._bumps)
        log.info("restoring etcd %s --bump-revision", "with" if bump_revision else "without")
        with self._workload.going_back(self._scheduled):
            self._checker.expect_restore(self._scheduled)
            with self._injector.control_plane_down(self._cluster.control_programs):
                etcd.restore(self._cluster.control_plane, bump_revision=bump_revision)
            self._checker.restored_at = time.monotonic()
            self._injector.restart_kubelets()
        self._checker.check_temporary_port(is_open=False)
        self._checker.check_blocks()

    def _advance_watches(self) -> None:
        """A restored server refuses to resume from a revision that it has passed, and that alone makes agents list."""
        with contextlib.closing(self._cluster.connect().within(NAMESPACE)) as api:
            policy = traffic.temporary_policy()
            api.patch(policy["kind"], policy["metadata"]["name"], {"metadata": {"labels": {"restore": "next"}}})

    def _wait_for_agents(self) -> None:
        """Also for the end of a rollout, because the token of a pod that the backup lacks becomes invalid."""
        nodes = self._cluster.nodes
        with contextlib.closing(self._cluster.connect().within(helm.NAME)) as api:

            def are_ready() -> bool:
                status = api.get("DaemonSet", f"{helm.NAME}-agent")["status"]
                pods = api.list("Pod", labelSelector="app.kubernetes.io/component=agent")
                return {len(pods), status.get("updatedNumberScheduled"), status["numberReady"]} == {len(nodes)}

            until(are_ready, "each node has one agent, which is ready", TIMEOUT)
        self._checker.check_connected()


def _reservations(api: Api) -> int:
    return sum(body["metadata"]["name"].startswith(f"{STATEFUL}.") for body in api.list("AddressReservation"))
