"""The controller that writes a NodeConfig for each node that a ClusterConfig selects, and the ClusterConfigs' status.

It watches nodes and both kinds of config. Each change leads to a new *plan* for the whole cluster, which says for each
node which ClusterConfig its NodeConfig is to come from. What differs from the plan is queued for writing.
"""

import logging
import time
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from http import HTTPStatus
from typing import Final

from prometheus_client import CollectorRegistry, Gauge, generate_latest

from dragoman_cluster_config.objects import (
    API_VERSION,
    CLUSTER_CONFIGS,
    NODE_CONFIGS,
    NODES,
    SOURCE,
    ClusterConfig,
    NodeConfig,
    labels_of,
)
from dragoman_cluster_config.planning import ClusterState
from dragoman_cluster_config.status import STATES, problem_counts, status_of
from dragoman_hookspecs import ApiRefused, JsonObject, RunController, api_path
from dragoman_kit import controllers
from dragoman_kit.controllers import Informer, WorkQueue
from dragoman_kit.timestamps import format_time

_BATCH_SECONDS: Final = 0.5
"""How long changes are gathered into one plan."""
_ADVICE: Final = {
    "Invalid": "correct the ClusterConfig",
    "Conflicting": "change a nodeSelector so that no node matches both",
    "Rejected": "see the status of those nodes' NodeConfigs",
}
"""The end of a warning event, by the reason of the condition ``Applied``."""
_RECHECK_SECONDS: Final = 10.0
"""How long until a write is repeated if the plan still needs it, as when the object was deleted again at once."""


@dataclass(frozen=True, slots=True)
class _Key:
    """An object in a work queue."""

    kind: str
    name: str

    def __str__(self) -> str:
        return f"{self.kind} {self.name}"


@dataclass(frozen=True, slots=True)
class _Write:
    """A pending write: turn ``current`` into a NodeConfig with this source and spec. No source means delete it."""

    current: NodeConfig | None
    """The node's NodeConfig as it is now, or None if it has none."""
    source: str | None = None
    """The name of the ClusterConfig that the spec comes from."""
    spec: JsonObject | None = None


class Reconciler:
    """One run of the controller. If a watch fails, ``run`` raises, and the controller process starts a new run."""

    def __init__(self, request: RunController, logger: logging.Logger) -> None:
        self._cluster = controllers.RepairLimiter(request.cluster)
        self._stopped = request.stopped
        self._logger = logger
        self._state = ClusterState(request.check_settings)
        self._configs = self._custom_resource(CLUSTER_CONFIGS, controllers.compact)
        self._node_configs = self._custom_resource(NODE_CONFIGS, NodeConfig.of)
        self._nodes = Informer(self._cluster, NODES, transform=labels_of, on_change=self._replan)

        # Separate queues, so that an edit and its status do not wait behind the writes of a large rollout.
        self._plan_queue = WorkQueue(self._plan, logger)
        self._status_queue = WorkQueue(self._write_status, logger, workers=2)
        self._node_queue = WorkQueue(self._write_node_config, logger, workers=8)

        self._writes: dict[str, _Write] = {}
        """The NodeConfigs that differ from the plan, by node."""
        self._statuses: dict[str, tuple[ClusterConfig, JsonObject]] = {}
        """The ClusterConfigs whose status is outdated, each with its new status, by name."""
        self._refused: dict[str, str] = {}
        """Why the API server refused a NodeConfig, by node."""
        self._reasons: set[str] = set()
        """The labels that the gauge of problems has now."""

        registry = CollectorRegistry()
        self._gauge = Gauge("dragoman_cluster_configs", "ClusterConfigs by state.", ["state"], registry=registry)
        self._problems = Gauge(
            "dragoman_cluster_config_problems",
            "ClusterConfigs and NodeConfigs with a problem.",
            ["reason"],
            registry=registry,
        )
        request.metrics(lambda: generate_latest(registry).decode())
        request.ready(self._unready)

    def run(self) -> None:
        """Reconcile until stopped."""
        self._replan()
        queues = (self._plan_queue, self._status_queue, self._node_queue)
        controllers.run(self._stopped, (self._configs, self._node_configs, self._nodes), queues)

    def _custom_resource[T](self, path: str, transform: Callable[[JsonObject], T]) -> Informer[T]:
        """Return an informer that tolerates a missing CRD or permission, and records it as its ``refusal``."""
        return Informer(
            self._cluster,
            path,
            transform=transform,
            on_change=self._replan,
            tolerate={HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND},
            on_refusal=lambda error: self._logger.warning(
                "ClusterConfigs are ignored until the CRDs and RBAC rules exist: %s", error
            ),
        )

    def _unready(self) -> str:
        """Return why the controller is not ready, or ""."""
        # A cluster that does not use ClusterConfigs must not keep the other controllers from being ready.
        return "" if self._nodes.synced or self._is_idle() else "nodes and configs are being listed"

    def _is_idle(self) -> bool:
        """Return whether the controller cannot read the configs, because their CRDs or its permissions are missing."""
        return bool(self._configs.refusal or self._node_configs.refusal)

    def _replan(self, *_: object) -> None:
        self._plan_queue.add("the plan", after=_BATCH_SECONDS)

    def _plan(self, key: str) -> None:
        """Plan for the whole cluster, and queue the NodeConfigs and statuses that differ."""
        if self._is_idle():
            self._writes, self._statuses = {}, {}
            self._plan_queue.add(key, after=_RECHECK_SECONDS)
            return

        state = self._state
        now = format_time(time.time())
        state.update(self._nodes.snapshot(), self._configs.snapshot(), self._node_configs.snapshot())
        plan = state.plan()
        previous = self._writes
        writes = {}
        for node, config in state.changes(plan):
            current = state.node_configs.get(node)
            writes[node] = _Write(current, config.name, config.settings) if config else _Write(current)
        self._writes = writes

        # Queue only the writes that the previous plan did not have. An object that was just written looks unchanged in
        # the cache until its event arrives, and must not be written twice.
        for node in [node for node, write in self._writes.items() if write != previous.get(node)]:
            self._node_queue.add(_Key("NodeConfig", node))
        if self._writes and not previous:
            self._logger.info("updating %d NodeConfigs", len(self._writes))
        # Forget the refusals of writes that are no longer needed.
        for node in self._refused.copy().keys() - self._writes.keys():
            del self._refused[node]

        statuses = [
            status_of(config, plan, state.node_configs, self._refused, now) for config in state.configs.values()
        ]
        self._count(statuses)
        self._queue_statuses(statuses)

    def _count(self, statuses: Sequence[JsonObject]) -> None:
        """Update the gauges."""
        # The first condition of each status is Applied, whose reason is one of STATES.
        counts = Counter(status["conditions"][0]["reason"] for status in statuses)
        for state in STATES:
            self._gauge.labels(state.lower()).set(counts[state])

        problems = problem_counts(statuses, self._state.node_configs.values())
        for reason in self._reasons - problems.keys():
            self._problems.remove(reason)
        for reason, count in problems.items():
            self._problems.labels(reason).set(count)
        self._reasons = set(problems)

    def _queue_statuses(self, statuses: Sequence[JsonObject]) -> None:
        """Queue the statuses that differ from the stored ones. They come in the order of ``_state.configs``."""
        previous = self._statuses
        pairs = zip(self._state.configs.values(), statuses, strict=True)
        self._statuses = {
            config.name: (config, status) for config, status in pairs if status != config.raw.get("status")
        }
        for name, (config, _) in self._statuses.items():
            # If the object is unchanged, it is in the queue already, and its write or retry sends the newest status.
            if name not in previous or previous[name][0].raw != config.raw:
                self._status_queue.add(_Key("ClusterConfig", name))

    def _write_node_config(self, key: _Key) -> None:
        if (write := self._writes.get(key.name)) is None:
            return
        try:
            self._send(key.name, write)
        except ApiRefused as error:
            # A conflict or a missing object is no refusal: the cache is behind, and the watch will bring the change.
            if error.status not in {HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND}:
                self._refused[key.name] = str(error)
                self._replan()
                raise
        self._node_queue.add(key, after=_RECHECK_SECONDS)

    def _send(self, node: str, write: _Write) -> None:
        metadata: JsonObject = write.current.metadata if write.current else {"name": node}
        if write.source is None:
            self._cluster.delete(api_path(NODE_CONFIGS, node), uid=metadata["uid"])
            return

        metadata = {**metadata, "annotations": {**metadata.get("annotations", {}), SOURCE: write.source}}
        body = {"apiVersion": API_VERSION, "kind": "NodeConfig", "metadata": metadata, "spec": write.spec}
        # Replaced, not applied: a server-side apply would keep the fields that someone else has added.
        if write.current:
            self._cluster.update(api_path(NODE_CONFIGS, node), body)
        else:
            self._cluster.create(NODE_CONFIGS, body)

    def _write_status(self, key: _Key) -> None:
        """Write a ClusterConfig's status, and report a new failure in the log and as an event."""
        if (pending := self._statuses.get(key.name)) is None:
            return
        config, status = pending

        kind = {"apiVersion": API_VERSION, "kind": "ClusterConfig"}
        applied = status["conditions"][0]
        # A failure is announced once for each reason and generation. The stored status shows what was announced.
        old_conditions = (config.raw.get("status") or {}).get("conditions", ())
        announced = {(condition["reason"], condition.get("observedGeneration")) for condition in old_conditions}
        is_new = (applied["reason"], applied["observedGeneration"]) not in announced

        body = {**kind, "metadata": {"name": config.name}, "status": status}
        self._cluster.apply(api_path(CLUSTER_CONFIGS, config.name, "status"), body)
        self._status_queue.add(key, after=_RECHECK_SECONDS)

        if is_new and applied["reason"] not in {"Applied", "Progressing"}:
            self._logger.warning("ClusterConfig %s: %s", config.name, applied["message"])
            subject = {**kind, "name": config.name, "uid": config.raw["metadata"]["uid"]}
            message = f"{applied['message']}; {_ADVICE[applied['reason']]}"
            controllers.record_event(self._cluster, subject, applied["reason"], message, is_warning=True)
