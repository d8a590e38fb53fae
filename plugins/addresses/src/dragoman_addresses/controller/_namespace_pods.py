"""Watches the pods of the namespaces in which a fixed address has a standby, or is kept for a workload.

All addresses of a namespace share one watch, which ends with the last of them. A cluster without such addresses pays
nothing.
"""

import logging
import threading
from collections.abc import Callable, Hashable, Iterable
from dataclasses import dataclass
from typing import NamedTuple

from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._workloads import Workload, workload_of
from dragoman_addresses.model.spec import ANY_REFUSAL
from dragoman_hookspecs import Cluster, JsonObject, api_path
from dragoman_kit.controllers import Index, Informer, shared

LISTING_SECONDS = 1.0
"""The time after which to ask again for pods that have not been listed yet."""
type PodKey = str | Workload
"""A pod's UID, or its workload."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PodRecord:
    """What the controller keeps of a pod that has not ended."""

    uid: str
    is_ready: bool = False
    """Its condition ``Ready``, which a terminating pod can still have."""
    is_terminating: bool = False
    is_crashing: bool = False
    """Whether a container that was restarted before is down again."""
    created: str = ""
    workload: Workload | None = None
    labels: frozenset[tuple[str, str]] = frozenset()
    """Empty without a workload. The pods of one template share this object."""

    @classmethod
    def of(cls, pod: Pod) -> PodRecord:
        """Return the record of a pod."""
        workload = workload_of(pod)
        return cls(
            uid=pod.uid,
            is_ready=pod.ready_status == "True",
            is_terminating=pod.is_terminating,
            is_crashing=pod.is_crashing,
            created=pod.created_at,
            workload=shared(workload),
            labels=shared(frozenset(pod.labels.items() if workload else ())),
        )


class _Follower(NamedTuple):
    keys: frozenset[PodKey]
    changed: Callable[[], object]


@dataclass(slots=True)
class _Watch:
    informer: Informer[PodRecord]
    pods: Index[PodKey, PodRecord]
    followers: dict[Hashable, _Follower]

    def notify(self, key: PodKey) -> None:
        for follower in self.followers.copy().values():
            if key in follower.keys:
                follower.changed()


class NamespacePods:
    """The watches of pods, by namespace. Thread-safe."""

    def __init__(self, cluster: Cluster, logger: logging.Logger) -> None:
        self._cluster = cluster
        self._logger = logger
        self._lock = threading.Lock()
        self._is_closed = False
        self._watches: dict[str, _Watch] = {}

    def follow(
        self, follower: Hashable, namespace: str, keys: Iterable[PodKey], changed: Callable[[], object]
    ) -> list[PodRecord] | None:
        """Return the pods with these keys, or None until the namespace is listed. Call ``changed`` when they change.

        This replaces the follower's earlier keys.
        """
        wanted = frozenset(keys)
        with self._lock:
            if self._is_closed:
                return None
            watch = self._watches.get(namespace)
            if watch is None or watch.informer.error:
                watch = self._start(namespace, watch.followers if watch else {})
            watch.followers[follower] = _Follower(wanted, changed)

        if not watch.informer.wait(0):
            return None
        return [pod for key in wanted for pod in watch.pods.get(key)]

    def unfollow(self, follower: Hashable) -> None:
        """Forget a follower, and stop the watch that only it has needed."""
        with self._lock:
            for namespace, watch in list(self._watches.items()):
                if watch.followers.pop(follower, None) and not watch.followers:
                    self._watches.pop(namespace).informer.stop()

    def close(self) -> None:
        """Stop all watches."""
        with self._lock:
            self._is_closed = True
            for watch in self._watches.values():
                watch.informer.stop()

    def _start(self, namespace: str, followers: dict[Hashable, _Follower]) -> _Watch:
        pods = Index[PodKey, PodRecord](lambda _, pod: [pod.uid, pod.workload] if pod.workload else [pod.uid])
        informer = Informer(
            self._cluster,
            api_path("/api/v1/namespaces", namespace, "pods"),
            transform=_record,
            indexes=[pods],
            tolerate=ANY_REFUSAL,
            on_refusal=lambda error: self._logger.warning(
                "no fixed address of namespace %s can fail over until its pods can be watched: %s", namespace, error
            ),
        )
        watch = self._watches[namespace] = _Watch(informer, pods, followers)
        pods.listeners.append(watch.notify)
        informer.start()
        return watch


def _record(body: JsonObject) -> PodRecord | None:
    pod = Pod.of(body)
    return None if pod.has_ended else PodRecord.of(pod)
