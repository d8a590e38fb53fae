"""The reconcile loop: watches fill a cache, and each pass writes the difference between the cache and the plan."""

from __future__ import annotations

import datetime as dt
import itertools
import logging
import queue
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from http import HTTPStatus
from typing import Final

from prometheus_client import CollectorRegistry, Gauge, generate_latest

from dragoman_cluster_config.objects import API_VERSION, CLUSTER_CONFIGS, NODE_CONFIGS, NODES, SOURCE, ClusterConfig
from dragoman_cluster_config.planning import ClusterState, Plan
from dragoman_cluster_config.status import STATES, problem_counts, status_of
from dragoman_hookspecs import ApiRefused, DragomanError, JsonObject, RunController, api_path
from dragoman_kit.timestamps import format_time

_WATCHED: Final = (CLUSTER_CONFIGS, NODE_CONFIGS, NODES)
_WRITERS: Final = 8
_PASS: Final = 2.0
"""Seconds after which a pass stops writing, so that an edit during a large rollout is seen soon."""
_TICK: Final = 0.5
"""Seconds over which events are gathered into one pass."""
_RETRY: Final = 10.0
"""Seconds before an object is written again, unless its watch shows a change first."""


class Reconciler:
    """One run of the controller. If a watch fails, ``run`` raises and the host starts a new one."""

    def __init__(self, request: RunController, logger: logging.Logger) -> None:
        self._cluster = request.cluster
        self._stopped = request.stopped
        self._logger = logger
        self._state = ClusterState(request.check_settings)
        self._events: queue.SimpleQueue[tuple[str, str, JsonObject]] = queue.SimpleQueue()
        self._unsynced = set(_WATCHED)
        self._idle = False
        self._written: dict[tuple[str, str], float] = {}
        """When each object was written. Until its event arrives the cache is stale, and a failure needs a pause."""
        self._refused: dict[str, str] = {}
        self._reasons: set[str] = set()
        registry = CollectorRegistry()
        self._gauge = Gauge("dragoman_cluster_configs", "ClusterConfigs by state.", ["state"], registry=registry)
        self._problems = Gauge(
            "dragoman_cluster_config_problems",
            "ClusterConfigs and NodeConfigs with a problem.",
            ["reason"],
            registry=registry,
        )
        request.metrics(lambda: generate_latest(registry).decode())
        request.ready(lambda: "nodes and configs are being listed" if self._unsynced and not self._idle else "")

    def run(self) -> None:
        """Reconcile until stopped."""
        if not self._wait_for_crds():
            return
        ended = threading.Event()
        with ThreadPoolExecutor(len(_WATCHED) + _WRITERS, "cluster-config") as threads:
            watches = [threads.submit(self._watch, path, ended) for path in _WATCHED]
            try:
                more = False
                while not self._stopped.wait(0 if more else _TICK):
                    for watch in watches:
                        if watch.done():
                            watch.result()
                    due = any([self._take_events(), self._expire_writes(), more])
                    more = due and not self._unsynced and self._reconcile(threads)
            finally:
                ended.set()

    def _wait_for_crds(self) -> bool:
        """A cluster that does not use ClusterConfigs must not keep the other controllers from being ready."""
        while not self._stopped.is_set():
            try:
                for path in (CLUSTER_CONFIGS, NODE_CONFIGS):
                    self._cluster.get(f"{path}?limit=1")
            except ApiRefused as error:
                if not self._idle:
                    self._logger.warning("ClusterConfigs are ignored until the CRDs and RBAC rules exist: %s", error)
                self._idle = True
                self._stopped.wait(_RETRY)
            else:
                self._idle = False
                return True
        return False

    def _watch(self, path: str, ended: threading.Event) -> None:
        self._cluster.watch(path, lambda type_, raw: self._events.put((path, type_, raw)), ended)

    def _take_events(self) -> bool:
        changed = False
        for _ in range(self._events.qsize()):
            path, type_, raw = self._events.get()
            if type_ == "SYNCED":
                self._unsynced.discard(path)
                changed = True
            else:
                name = raw["metadata"]["name"]
                self._written.pop((path, name), None)
                changed |= self._state.update(path, name, None if type_ == "DELETED" else raw)
        return changed

    def _expire_writes(self) -> bool:
        before, oldest = len(self._written), time.monotonic() - _RETRY
        self._written = {key: at for key, at in self._written.items() if at > oldest}
        return len(self._written) < before

    def _reconcile(self, threads: ThreadPoolExecutor) -> bool:
        """Run one pass; return whether another is due at once."""
        plan = self._state.plan()
        changes = dict(self._state.changes(plan))
        self._refused = {node: reason for node, reason in self._refused.items() if node in changes}
        self._write_statuses(plan, threads)
        # Nodes that were refused go last, or they could fill every pass.
        due = (node for node in sorted(changes, key=self._refused.__contains__) if self._is_due(NODE_CONFIGS, node))
        results: list[DragomanError | None] = []
        deadline = time.monotonic() + _PASS
        while (batch := list(itertools.islice(due, 4 * _WRITERS))) and time.monotonic() < deadline:
            results += threads.map(lambda node: self._write_node_config(node, changes[node]), batch)
        errors = list(filter(None, results))
        if errors:
            self._logger.warning(
                "cannot write %d of %d NodeConfigs, retrying: %s", len(errors), len(results), errors[0]
            )
            self._stopped.wait(_TICK)
        elif results:
            self._logger.info("wrote %d NodeConfigs", len(results))
        return bool(errors or batch)

    def _is_due(self, path: str, name: str) -> bool:
        return (path, name) not in self._written

    def _write_node_config(self, node: str, config: ClusterConfig | None) -> DragomanError | None:
        if self._stopped.is_set():
            return None  # another replica may be the leader by now
        current = self._state.node_configs.get(node)
        metadata: JsonObject = current.metadata if current else {"name": node}
        try:
            if config is None:
                self._cluster.delete(api_path(NODE_CONFIGS, node), uid=metadata["uid"])
                return None
            metadata = {**metadata, "annotations": {**metadata.get("annotations", {}), SOURCE: config.name}}
            body = {"apiVersion": API_VERSION, "kind": "NodeConfig", "metadata": metadata, "spec": config.settings}
            # Replaced, not applied: a server-side apply would keep the fields that someone else has added.
            if current:
                self._cluster.update(api_path(NODE_CONFIGS, node), body)
            else:
                self._cluster.create(NODE_CONFIGS, body)
        except ApiRefused as error:
            if error.status not in {HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND}:
                self._refused[node] = str(error)
                return error
        except DragomanError as error:
            return error
        finally:
            self._written[NODE_CONFIGS, node] = time.monotonic()
        return None

    def _write_statuses(self, plan: Plan, threads: ThreadPoolExecutor) -> None:
        now, configs = format_time(dt.datetime.now(dt.UTC)), self._state.configs.values()
        statuses = [status_of(config, plan, self._state.node_configs, self._refused, now) for config in configs]
        counts = Counter(status["conditions"][0]["reason"] for status in statuses)
        for state in STATES:
            self._gauge.labels(state.lower()).set(counts[state])
        problems = problem_counts(statuses, self._state.node_configs.values())
        for reason in self._reasons - problems.keys():
            self._problems.remove(reason)
        for reason, count in problems.items():
            self._problems.labels(reason).set(count)
        self._reasons = set(problems)
        list(threads.map(self._write_status, configs, statuses, itertools.repeat(now)))

    def _write_status(self, config: ClusterConfig, status: JsonObject, now: str) -> None:
        old = config.raw.get("status") or {}
        if status == old or not self._is_due(CLUSTER_CONFIGS, config.name) or self._stopped.is_set():
            return
        self._written[CLUSTER_CONFIGS, config.name] = time.monotonic()
        kind, applied = {"apiVersion": API_VERSION, "kind": "ClusterConfig"}, status["conditions"][0]
        announced = {(each["reason"], each.get("observedGeneration")) for each in old.get("conditions", ())}
        is_new = (applied["reason"], applied["observedGeneration"]) not in announced
        try:
            body = {**kind, "metadata": {"name": config.name}, "status": status}
            self._cluster.apply(api_path(CLUSTER_CONFIGS, config.name, "status"), body)
            if is_new and applied["reason"] not in {"Applied", "Progressing"}:
                self._logger.warning("ClusterConfig %s: %s", config.name, applied["message"])
                subject = {**kind, "name": config.name, "uid": config.raw["metadata"]["uid"]}
                self._cluster.create("/api/v1/namespaces/default/events", _event(subject, applied, now))
        except DragomanError as error:
            self._logger.warning("cannot report the status of ClusterConfig %s: %s", config.name, error)


def _event(subject: JsonObject, condition: JsonObject, now: str) -> JsonObject:
    return {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"generateName": "clusterconfig-"},
        "involvedObject": subject,
        "type": "Warning",
        "reason": condition["reason"],
        "message": condition["message"][:1024],
        "count": 1,
        "firstTimestamp": now,
        "lastTimestamp": now,
        "source": {"component": "dragoman-controller"},
    }
