"""Reads the readiness of holders and standbys.

Only a holder that has a standby is watched, by its name. Standbys are read once it has failed. So the cost depends on
neither the size of a namespace nor the number of standbys, and a cluster without failover pays nothing.
"""

import threading
from collections.abc import Callable
from dataclasses import dataclass

from dragoman_addresses._pod import Pod, PodRef
from dragoman_addresses.pool._pods import find_pod
from dragoman_addresses.pool.cache import ANY_REFUSAL
from dragoman_hookspecs import Cluster, api_path
from dragoman_kit.controllers import Informer


@dataclass(frozen=True, slots=True, kw_only=True)
class PodState:
    """What decides whether a pod can serve. The defaults are those of a pod that is gone."""

    is_ready: bool = False
    is_terminating: bool = True
    is_crashing: bool = False
    """Whether a container that was restarted before is down again."""
    created: str = ""

    @classmethod
    def of(cls, pod: Pod | None, uid: str) -> PodState:
        """Return the state of the pod with this UID, given the pod that has its name now."""
        if pod is None or pod.uid != uid or pod.has_ended:
            return cls()
        return cls(
            is_ready=pod.ready_status == "True" and not pod.is_terminating,
            is_terminating=pod.is_terminating,
            is_crashing=pod.is_crashing,
            created=pod.created_at,
        )


def read_pod(cluster: Cluster, pod: PodRef) -> PodState:
    """Read a pod from the API server. Raises ``DragomanError``."""
    return PodState.of(find_pod(cluster, pod.namespace, pod.name), pod.uid)


class HolderPods:
    """The watch of one pod for each reservation. ``changed`` is called with the reservation's name. Thread-safe."""

    def __init__(self, cluster: Cluster, changed: Callable[[str], object]) -> None:
        self._cluster = cluster
        self._changed = changed
        self._lock = threading.Lock()
        self._is_closed = False
        self._watches: dict[str, tuple[PodRef, Informer[PodState]]] = {}

    def watch(self, reservation: str, pod: PodRef) -> PodState | None:
        """Watch this pod instead of an earlier one. Returns None while the watch is starting or refused."""
        with self._lock:
            if self._is_closed:
                return None
            watched, informer = self._watches.get(reservation, (None, None))
            if informer is None or informer.error or watched != pod:
                if informer:
                    informer.stop()
                informer = self._start(reservation, pod)

        if not informer.synced or informer.refusal:
            return None
        return informer.get(f"{pod.namespace}/{pod.name}") or PodState()

    def forget(self, reservation: str) -> None:
        """Stop the watch for a reservation, if it has one."""
        with self._lock:
            if watch := self._watches.pop(reservation, None):
                watch[1].stop()

    def close(self) -> None:
        """Stop all watches."""
        with self._lock:
            self._is_closed = True
            for _, informer in self._watches.values():
                informer.stop()

    def _start(self, reservation: str, pod: PodRef) -> Informer[PodState]:
        informer = Informer(
            self._cluster,
            api_path("/api/v1/namespaces", pod.namespace, "pods", fields={"metadata.name": pod.name}),
            transform=lambda body: PodState.of(Pod.of(body), pod.uid),
            on_change=lambda *_: self._changed(reservation),
            tolerate=ANY_REFUSAL,
        )
        self._watches[reservation] = pod, informer
        informer.start()
        return informer
