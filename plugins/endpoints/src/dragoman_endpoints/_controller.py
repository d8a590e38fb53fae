"""Watches Services, and pods and claims only while a Service needs them. Writes only differences."""

from __future__ import annotations

import time
from collections.abc import Callable
from functools import partial
from http import HTTPStatus
from typing import Generic, TypeVar

from dragoman_endpoints._claims import read_links
from dragoman_endpoints._objects import Pod, Service, read_pod, read_service
from dragoman_endpoints._slices import MANAGED, SERVICE_LABEL, Notice, Plan, plan, read_slice
from dragoman_hookspecs import ApiRefused, Cluster, Context, JsonObject, RunController, api_path
from dragoman_kit import controllers
from dragoman_kit.controllers import Informer, WorkQueue

T = TypeVar("T")

_SERVICES = "/api/v1/services"
_DISCOVERY = "/apis/discovery.k8s.io/v1"
_SLICES = api_path(f"{_DISCOVERY}/endpointslices", labels=MANAGED)
_CLAIMS = tuple(f"/apis/resource.k8s.io/{version}/resourceclaims" for version in ("v1", "v1beta2", "v1beta1"))
_BATCH_SECONDS = 0.1
_REPEAT_SECONDS = 600.0
"""Events expire, so those of a lasting mistake are written again."""


def run(request: RunController, context: Context) -> None:
    """Run until stopped. Without the right to read Services it waits, and does not affect readiness."""
    while not request.stopped.is_set():
        idle = _Reconciler(request.cluster, context)
        controllers.run(request.stopped, [idle.services.informer, idle.slices.informer], until=idle.has_work)
        if not request.stopped.is_set():
            _Reconciler(request.cluster, context).run(request)


class _Index(Generic[T]):
    """An informer whose objects can be listed by namespace."""

    def __init__(
        self,
        informer: Callable[..., Informer[T]],
        transform: Callable[[JsonObject], T | None],
        changed: Callable[[str, str, T], None],
    ) -> None:
        self.informer = informer(transform=transform, on_change=self._apply)
        self._changed = changed
        self._namespaces: dict[str, dict[str, T]] = {}

    def __bool__(self) -> bool:
        return bool(self._namespaces)

    def within(self, namespace: str) -> dict[str, T]:
        return self._namespaces.get(namespace, {}).copy()

    def _apply(self, key: str, old: T | None, new: T | None) -> None:
        namespace, _, name = key.partition("/")
        objects = self._namespaces.setdefault(namespace, {})
        if new is not None:
            objects[name] = new
        elif objects.pop(name, None) is not None and not objects:
            del self._namespaces[namespace]
        for each in (old, new):
            if each is not None:
                self._changed(namespace, name, each)


class _Reconciler:
    def __init__(self, cluster: Cluster, context: Context) -> None:
        self._cluster = controllers.RepairLimiter(cluster)
        self._logger = logger = context.logger
        self._queue = WorkQueue(self._reconcile, logger, workers=4)
        self._warned: dict[str, dict[tuple[str, Notice], float]] = {}
        informer = partial(
            Informer,
            cluster,
            tolerate={HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN},
            on_refusal=lambda error: logger.info("waiting for the right to watch Services and their pods: %s", error),
        )
        self.services = _Index(partial(informer, _SERVICES), read_service, self._service_changed)
        self.slices = _Index(partial(informer, _SLICES), read_slice, self._slice_changed)
        self._pods = _Index(partial(informer, "/api/v1/pods"), read_pod, self._pod_changed)
        links = partial(read_links, driver=context.driver_name)
        self._claims = _Index(partial(informer, *_CLAIMS), links, self._claim_changed)

    def has_work(self) -> bool:
        return bool(self.services or self.slices)

    def run(self, request: RunController) -> None:
        informers = [each.informer for each in (self.services, self.slices, self._pods, self._claims)]
        controllers.run(request.stopped, informers, [self._queue], until=lambda: not self.has_work())

    def _service_changed(self, namespace: str, name: str, _service: object) -> None:
        self._queue.add(f"{namespace}/{name}", after=_BATCH_SECONDS)

    def _slice_changed(self, namespace: str, _name: str, body: JsonObject) -> None:
        self._service_changed(namespace, _service_of(body), None)

    def _pod_changed(self, namespace: str, _name: str, pod: Pod) -> None:
        for name, service in self.services.within(namespace).items():
            if service.selector and service.selector.matches(pod.labels):
                self._service_changed(namespace, name, service)

    def _claim_changed(self, namespace: str, _name: str, _links: object) -> None:
        for name, service in self.services.within(namespace).items():
            self._service_changed(namespace, name, service)

    def _reconcile(self, key: str) -> None:
        namespace, _, name = key.partition("/")
        existing = {each: body for each, body in self.slices.within(namespace).items() if _service_of(body) == name}
        wanted = Plan({})
        if service := self.services.informer.get(key):
            links = (link for claim in self._claims.within(namespace).values() for link in claim)
            wanted = plan(service, self._pods.within(namespace).values(), links, existing)
        notices = list(wanted.notices)
        collection = api_path(f"{_DISCOVERY}/namespaces", namespace, "endpointslices")
        try:
            for each, body in wanted.slices.items():
                if body != existing.get(each):
                    self._write(collection, body, exists=each in existing)
            for each in existing.keys() - wanted.slices.keys():
                self._cluster.delete(api_path(collection, each))
        except ApiRefused as error:
            if error.status not in (HTTPStatus.NOT_FOUND, HTTPStatus.CONFLICT):  # those are a cache that lags
                notices.append(Notice("EndpointSliceRefused", f"an EndpointSlice cannot be written: {error}"))
            raise
        finally:
            self._warn(key, service, notices)

    def _write(self, collection: str, body: JsonObject, *, exists: bool) -> None:
        """Nobody else should write these slices, so they are overwritten without a resourceVersion."""
        if not exists:
            try:
                self._cluster.create(collection, body)
            except ApiRefused as error:
                if error.status != HTTPStatus.CONFLICT:
                    raise
            else:
                return
        self._cluster.update(api_path(collection, body["metadata"]["name"]), body)

    def _warn(self, key: str, service: Service | None, notices: list[Notice]) -> None:
        due = self._warned.pop(key, {})
        if service is None or not notices:
            return
        subject = {"apiVersion": "v1", "kind": "Service", "namespace": service.namespace}
        subject |= {"name": service.name, "uid": service.uid}
        due = {(service.uid, each): due.get((service.uid, each), 0.0) for each in notices}
        for (uid, notice), moment in due.items():
            if moment <= time.monotonic():
                controllers.warn(self._cluster, subject, notice.reason, notice.message)
                due[uid, notice] = time.monotonic() + _REPEAT_SECONDS
        self._warned[key] = due
        self._queue.add(key, after=_REPEAT_SECONDS)


def _service_of(body: JsonObject) -> str:
    return str(body["metadata"]["labels"].get(SERVICE_LABEL, ""))
