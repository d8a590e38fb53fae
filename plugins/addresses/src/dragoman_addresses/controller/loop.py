"""The controller: counts addresses at most once a second, and queues the statuses and events that follow."""

from __future__ import annotations

import hashlib
import threading
import time
from collections.abc import Callable
from http import HTTPStatus
from typing import TypeVar

from dragoman_addresses.controller import claims
from dragoman_addresses.controller.status import pool_status
from dragoman_addresses.ipset import IpSet
from dragoman_addresses.pool.blocks import network_of
from dragoman_addresses.spec import API_VERSION, BLOCKS, POOLS, RefusedPool, read_pools
from dragoman_hookspecs import ApiRefused, Cluster, Context, JsonObject, Problem, RunController, api_path, hookimpl
from dragoman_kit import controllers
from dragoman_kit.controllers import Informer, WorkQueue
from dragoman_kit.timestamps import format_time

_T = TypeVar("_T")
_BATCH_SECONDS = 1.0
_CLAIMS = tuple(f"/apis/resource.k8s.io/{version}/resourceclaims" for version in ("v1", "v1beta2", "v1beta1"))


class AddressController:
    """Only reports: nodes assign addresses correctly while it is down."""

    def __init__(self, context: Context, settings: object) -> None:
        self._context = context

    @hookimpl
    def run_controller(self, request: RunController) -> None:
        """Run until stopped. In a cluster that is not set up for pools it waits, and does not affect readiness."""
        _Reconciler(request.cluster, self._context).run(request.stopped)


class _Reconciler:
    def __init__(self, cluster: Cluster, context: Context) -> None:
        self._cluster = cluster
        self._logger = logger = context.logger
        self._report_problems = context.report_problems
        self._pools = self._informer(lambda body: body, POOLS)
        self._blocks = self._informer(network_of, BLOCKS)
        self._usages = self._informer(lambda claim: claims.usages(claim) or None, *_CLAIMS)
        self._count_queue = WorkQueue(self._count, logger)
        self._status_queue = WorkQueue(self._write_status, logger, workers=2)
        self._event_queue = WorkQueue(self._write_event, logger)
        self._outdated: dict[str, JsonObject] = {}
        """Pools with the status that they should have."""
        self._duplicates: dict[claims.Usage, str] = {}

    def run(self, stopped: threading.Event) -> None:
        queues = (self._count_queue, self._status_queue, self._event_queue)
        controllers.run(stopped, (self._pools, self._blocks, self._usages), queues)

    def _informer(self, transform: Callable[[JsonObject], _T | None], *paths: str) -> Informer[_T]:
        return Informer(
            self._cluster,
            *paths,
            transform=transform,
            on_change=lambda *_: self._count_queue.add("address usage", after=_BATCH_SECONDS),
            tolerate={HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN},
            on_refusal=lambda error: self._logger.info(
                "waiting for the AddressPool CRDs and the right to read them: %s", error
            ),
        )

    def _count(self, _key: str) -> None:
        bodies, blocks = self._pools.snapshot(), IpSet(self._blocks.snapshot().values())
        usages = [usage for claim in self._usages.snapshot().values() for usage in claim]
        pools, used = read_pools(bodies.values()), {usage.address for usage in usages if usage.pooled}
        self._report_problems(_refusal(name, pool) for name, pool in pools.items() if isinstance(pool, RefusedPool))
        statuses = {name: pool_status(body, pools[name], used, blocks, _now()) for name, body in bodies.items()}
        self._outdated = {
            name: bodies[name] | {"apiVersion": API_VERSION, "kind": "AddressPool", "status": status}
            for name, status in statuses.items()
            if status != bodies[name].get("status")
        }
        for name in self._outdated:
            self._status_queue.add(name)
        known, self._duplicates = self._duplicates, dict(claims.duplicates(usages))
        for usage in self._duplicates.keys() - known.keys():
            self._event_queue.add(usage)

    def _write_status(self, name: str) -> None:
        if (body := self._outdated.get(name)) is None:
            return
        try:
            self._cluster.update(api_path(POOLS, name, "status"), body)
        except ApiRefused as error:
            if error.status not in (HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND):  # else the watch brings the change
                raise

    def _write_event(self, usage: claims.Usage) -> None:
        if (message := self._duplicates.get(usage)) is None:
            return
        try:
            self._cluster.create(api_path("/api/v1/namespaces", usage.namespace, "events"), _event(usage, message))
        except ApiRefused as error:
            if error.status != HTTPStatus.CONFLICT:  # an earlier run wrote it
                self._logger.warning("%s (no event could be written: %s)", message, error)


def _refusal(name: str, pool: RefusedPool) -> Problem:
    message = f"AddressPool {name} is refused: {pool.message}"
    return Problem(reason="AddressPoolRefused", message=message, advice="correct or delete it")


def _event(usage: claims.Usage, message: str) -> JsonObject:
    pod = {"apiVersion": "v1", "kind": "Pod", "namespace": usage.namespace, "name": usage.pod, "uid": usage.pod_uid}
    return {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"name": f"duplicate-address.{hashlib.sha256(repr(usage).encode()).hexdigest()[:20]}"},
        "involvedObject": pod,
        "type": "Warning",
        "reason": "DuplicateAddress",
        "message": message,
        "source": {"component": "dragoman-controller"},
        "count": 1,
        "firstTimestamp": _now(),
        "lastTimestamp": _now(),
    }


def _now() -> str:
    return format_time(time.time())
