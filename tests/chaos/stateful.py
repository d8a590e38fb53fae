"""A StatefulSet with stable addresses, whose pods are recreated on whichever node the scheduler picks."""

import contextlib
import logging
import threading
import time
from typing import TYPE_CHECKING

from tests.chaos.checker import STATEFUL, TIMEOUT
from tests.chaos.loop import Loop
from tests.chaos.rules import STABLE_LINK
from tests.chaos.workload import STABLE, address_pool
from tests.cluster.harness import objects
from tests.cluster.harness.api import ApiError, Object
from tests.cluster.harness.waiting import NotReached, until

if TYPE_CHECKING:
    from tests.cluster.harness.nodes.cluster import Cluster

log = logging.getLogger("chaos")

_NAME, REPLICAS = "db", 2
_PACE = 12.0
"""Seconds from one deleted pod to the next."""


class Stateful:
    """A context manager that keeps deleting the oldest running pod."""

    def __init__(self, cluster: Cluster) -> None:
        self._api = cluster.connect().within(STATEFUL)
        self._churning = True
        self._due = 0.0
        self._doubtful: set[str] = set()
        """UIDs of the pods whose node may have lost their record."""
        self._lost: set[str] = set()
        """Nodes that have lost their state since the last look."""
        self._lock = threading.Lock()
        self._loop = Loop(self._step, 2.0)

    def __enter__(self) -> Stateful:
        for manifest in _manifests():
            self._api.apply(manifest)
        self._loop.__enter__()
        return self

    def __exit__(self, *_: object) -> None:
        with contextlib.closing(self._api):
            self._loop.__exit__()

    def state_lost(self, node: str) -> None:
        """Recreate the pods that a node cannot restore."""
        with self._lock:
            self._lost.add(node)

    def settle(self) -> None:
        """End the churn. ``Checker.check_recovered`` waits for the pods."""
        self._churning = False
        with contextlib.suppress(NotReached):
            until(lambda: not (self._lost or self._doubtful), "the pods without a record are gone", TIMEOUT)

    def drain(self) -> None:
        """Delete the StatefulSet and turn ``stable`` off, which must free its addresses without the retention time."""
        self._churning = False
        until(lambda: self._api.delete("StatefulSet", _NAME) or True, "the StatefulSet is deleted")
        until(lambda: self._api.patch("AddressPool", _NAME, {"spec": {"stable": False}}), "the pool is not stable")

    def _step(self) -> None:
        with self._lock, contextlib.suppress(OSError, ApiError):
            pods = {pod["metadata"]["uid"]: pod for pod in self._api.list("Pod")}
            running = [pod for pod in pods.values() if _runs(pod)]
            claims = self._api.list("ResourceClaim")
            entries = (each for claim in claims for each in claim.get("status", {}).get("devices", ()))
            recorded = {each.get("data", {}).get("attachment", {}).get("podUID") for each in entries}
            self._doubtful |= {uid for uid in pods.keys() - recorded if pods[uid]["spec"].get("nodeName") in self._lost}
            self._lost.clear()
            self._doubtful &= pods.keys()
            doomed = [pods[uid] for uid in self._doubtful if "deletionTimestamp" not in pods[uid]["metadata"]]
            if self._churning and running and time.monotonic() > self._due:
                self._due = time.monotonic() + _PACE
                doomed.append(min(running, key=lambda pod: pod["metadata"]["creationTimestamp"]))
            for pod in doomed:
                log.debug("deleting pod %s on %s", pod["metadata"]["name"], pod["spec"].get("nodeName"))
                self._api.delete("Pod", pod["metadata"]["name"])


def _runs(pod: Object) -> bool:
    return pod["status"]["phase"] == "Running" and "deletionTimestamp" not in pod["metadata"]


def _manifests() -> list[Object]:
    config = objects.config({"podIfName": STABLE_LINK, "addressFrom": {"pool": _NAME}})
    name = {"name": "CHAOS_POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}
    container = objects.container("app", STABLE_LINK) | {"env": [name, {"name": "CHAOS_LINKS", "value": STABLE_LINK}]}
    labels = {"app": _NAME}
    pod = objects.pod(_NAME, objects.of_template(_NAME, STABLE_LINK), containers=[container])
    spec = {
        "replicas": REPLICAS,
        "podManagementPolicy": "Parallel",
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod["spec"]},
    }
    return [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": STATEFUL}},
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default"}},
        address_pool(_NAME, next(STABLE.subnets(new_prefix=29)), stable=True),
        objects.template(_NAME, objects.request("net", "shared"), config=[config]),
        {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": _NAME}, "spec": spec},
    ]
