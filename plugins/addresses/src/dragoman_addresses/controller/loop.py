"""The controller's loop: watch pools, blocks and claims, and write at most once a second what has changed."""

from __future__ import annotations

import hashlib
import threading
import time
from collections.abc import Callable, Iterator
from http import HTTPStatus
from typing import Generic, TypeVar

from dragoman_addresses.controller import claims
from dragoman_addresses.controller.status import pool_status
from dragoman_addresses.ipset import IpSet
from dragoman_addresses.pool.blocks import network_of
from dragoman_addresses.spec import API_VERSION, BLOCKS, POOLS, read_pools
from dragoman_addresses.watch import BackgroundWatch
from dragoman_hookspecs import (
    ApiRefused,
    Cluster,
    Context,
    DragomanError,
    JsonObject,
    RunController,
    api_path,
    hookimpl,
)
from dragoman_kit.timestamps import format_time

_T = TypeVar("_T")
_INTERVAL = 1.0
_RETRY = 15.0
"""Seconds between two looks at a cluster that lacks the CRDs, or this controller's rights."""


class AddressController:
    """Only reports: nodes assign addresses correctly while it is down."""

    def __init__(self, context: Context, settings: object) -> None:
        self._logger = context.logger
        self._warned: set[claims.Usage] = set()

    @hookimpl
    def run_controller(self, request: RunController) -> None:
        """Run until stopped. In a cluster that is not set up for pools it waits, and does not affect readiness."""
        reported = None
        while not request.stopped.is_set():
            try:
                request.cluster.get(f"{POOLS}?limit=1")
                self._run(request.cluster, request.stopped)
            except ApiRefused as error:
                if error.status not in (HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN):
                    raise
                if error.status != reported:
                    self._logger.info("waiting for the AddressPool CRDs and the right to read them: %s", error)
                reported = error.status
                request.stopped.wait(_RETRY)

    def _run(self, cluster: Cluster, stopped: threading.Event) -> None:
        dra = cluster.get("/apis/resource.k8s.io")["preferredVersion"]["groupVersion"]
        dirty, ended = threading.Event(), threading.Event()
        pools = _Mirror(cluster, POOLS, lambda body: body, dirty, ended)
        blocks = _Mirror(cluster, BLOCKS, network_of, dirty, ended)
        used = _Mirror(cluster, f"/apis/{dra}/resourceclaims", claims.usages, dirty, ended)
        try:
            while not stopped.wait(_INTERVAL):
                if all(each.synced(0) for each in (pools.watch, blocks.watch, used.watch)) and dirty.is_set():
                    dirty.clear()
                    usages = [usage for claim in used.values() for usage in claim]
                    errors = [
                        *_write_statuses(cluster, pools.values(), IpSet(blocks.values()), usages),
                        *self._warn(cluster, usages),
                    ]
                    if errors:
                        self._logger.warning("cannot report address usage, will retry: %s", errors[0])
                        dirty.set()
        finally:
            ended.set()

    def _warn(self, cluster: Cluster, usages: list[claims.Usage]) -> Iterator[DragomanError]:
        """Write an event for each new duplicate, and yield the errors that are worth a retry."""
        found = dict(claims.duplicates(usages))
        self._warned &= found.keys()
        for usage in found.keys() - self._warned:
            try:
                cluster.create(api_path("/api/v1/namespaces", usage.namespace, "events"), _event(usage, found[usage]))
            except ApiRefused as error:
                if error.status != HTTPStatus.CONFLICT:  # an earlier run wrote it
                    self._logger.warning("%s (no event could be written: %s)", found[usage], error)
            except DragomanError as error:
                yield error
                continue
            self._warned.add(usage)


class _Mirror(Generic[_T]):
    """Keeps of each object of a collection only what ``extract`` returns, and sets ``dirty`` when that changes."""

    def __init__(
        self,
        cluster: Cluster,
        path: str,
        extract: Callable[[JsonObject], _T],
        dirty: threading.Event,
        stopped: threading.Event,
    ) -> None:
        self._items: dict[str, _T] = {}
        self._extract = extract
        self._dirty = dirty
        self.watch = BackgroundWatch(cluster, path, self._changed, stopped)

    def values(self) -> list[_T]:
        return list(self._items.copy().values())

    def _changed(self, type_: str, body: JsonObject) -> None:
        uid = body["metadata"]["uid"]
        item = None if type_ == "DELETED" else self._extract(body) or None
        if item != self._items.get(uid):
            if item is None:
                del self._items[uid]
            else:
                self._items[uid] = item
            self._dirty.set()


def _write_statuses(
    cluster: Cluster, bodies: list[JsonObject], blocks: IpSet, usages: list[claims.Usage]
) -> Iterator[DragomanError]:
    """Write what has changed, and yield the errors: one pool that cannot be written must not hold up the others."""
    pools, used = read_pools(bodies), {usage.address for usage in usages if usage.pooled}
    for body in bodies:
        name = body["metadata"]["name"]
        status = pool_status(body, pools[name], used, blocks, _now())
        if status == body.get("status"):
            continue
        try:
            changed = body | {"apiVersion": API_VERSION, "kind": "AddressPool", "status": status}
            cluster.update(api_path(POOLS, name, "status"), changed)
        except DragomanError as error:
            outdated = isinstance(error, ApiRefused) and error.status in (HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND)
            if not outdated:  # otherwise the watch brings the newer state
                yield error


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
