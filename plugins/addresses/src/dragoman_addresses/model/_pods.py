"""Reads pods from the API server, for the addresses that are kept beyond a pod's life in an AddressReservation.

``StartingPods`` shows who owns a device's pod, such as a StatefulSet, and remembers the answer briefly. A read that
decides a release or a migration uses ``find_pod`` or ``find_holder_pod``, which never answer from memory.
"""

import threading
import time
from collections.abc import Callable
from concurrent.futures import Future
from typing import NamedTuple

from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._reservations import Holder, find
from dragoman_hookspecs import AssignAddresses, Cluster, api_path, rules

_NAMESPACES = "/api/v1/namespaces"
_PREPARE_SECONDS = 45.0
"""The kubelet's timeout for preparing the claims of a pod."""


def find_pod(cluster: Cluster, namespace: str, name: str) -> Pod | None:
    """Return a pod that has not ended. Raises ``DragomanError``."""
    if rules.dns_subdomain(name):  # It returns what is wrong with the name, so no pod can have this one.
        return None

    # While its cache of pods fills, an API server refuses lists with 429, but answers a get.
    if (body := find(cluster, api_path(_NAMESPACES, namespace, "pods", name))) is None:
        return None
    pod = Pod.of(body)
    return None if pod.has_ended else pod


def list_pods(cluster: Cluster, path: str) -> list[Pod]:
    """Return the pods under a path that have not ended. Raises ``DragomanError``."""
    return [pod for pod in map(Pod.of, cluster.list(path)) if not pod.has_ended]


def is_running(cluster: Cluster, namespace: str, name: str) -> bool:
    """Return whether a pod of that name runs, and is not terminating. Raises ``DragomanError``."""
    pod = find_pod(cluster, namespace, name)
    return pod is not None and pod.is_running


def find_holder_pod(cluster: Cluster, namespace: str, holder: Holder) -> Pod | None:
    """Return the holder's pod if it still exists, so that its kubelet may run it. Raises ``DragomanError``."""
    pod = find_pod(cluster, namespace, holder.pod)
    return pod if pod and pod.uid == holder.pod_uid else None


class _Read(NamedTuple):
    result: Future[Pod | None]
    started_at: float


class StartingPods:
    """Reads a pod once for all the devices that are prepared for it, to learn what owns the pod. Thread-safe."""

    def __init__(self, cluster: Cluster, clock: Callable[[], float] = time.monotonic) -> None:
        self._cluster = cluster
        self._clock = clock
        self._lock = threading.Lock()
        self._reads: dict[str, _Read] = {}
        """By pod UID."""

    def find(self, request: AssignAddresses) -> Pod | None:
        """Return the pod that the request names, like ``find_pod``. Raises ``DragomanError``.

        Callers that arrive during a read share its result or its error. An error is not kept for later callers.
        """
        now = self._clock()
        own_read = _Read(Future(), now)
        with self._lock:
            self._reads = {uid: read for uid, read in self._reads.items() if now - read.started_at < _PREPARE_SECONDS}
            read = self._reads.setdefault(request.pod_uid, own_read)

        if read is own_read:
            try:
                read.result.set_result(find_pod(self._cluster, request.allocation.claim_namespace, request.pod_name))
            except BaseException as error:  # noqa: BLE001 - raised below, in every caller
                with self._lock:
                    self._reads.pop(request.pod_uid, None)
                read.result.set_exception(error)

        return read.result.result()
