"""The controller that keeps the EndpointSlices of Services which ask for their pods' addresses on an extra network.

It always watches Services and its own slices, but pods, claims and NodeReports only while there is such a Service or
slice. A change queues the Services that it concerns. For each, ``_slices.plan`` computes the slices, and only
differences are written.
"""

from collections.abc import Callable
from functools import partial
from http import HTTPStatus
from typing import Any

from dragoman_endpoints._claims import Link, read_links
from dragoman_endpoints._objects import Pod, Service, read_pod, read_service
from dragoman_endpoints._outages import Outage, read_outage
from dragoman_endpoints._slices import MANAGED, SERVICE_LABEL, Plan, ServiceNotice, plan, read_slice
from dragoman_hookspecs import ApiRefused, Cluster, Context, JsonObject, RunController, api_path
from dragoman_kit import controllers
from dragoman_kit.commands.kinds import RESOURCE_CLAIMS, collection_paths
from dragoman_kit.controllers import Index, Informer, WorkQueue

_SERVICES = "/api/v1/services"
_DISCOVERY = "/apis/discovery.k8s.io/v1"
_SLICES = api_path(f"{_DISCOVERY}/endpointslices", labels=MANAGED)
_REPORTS = "/apis/dragoman.dev/v1alpha1/nodereports"
_CLAIMS = tuple(collection_paths(RESOURCE_CLAIMS).values())
_BATCH_SECONDS = 0.1
"""How long changes are gathered before a Service is reconciled."""


def run(request: RunController, context: Context) -> None:
    """Run until stopped. Without the permission to read Services it waits, and does not affect readiness."""
    while not request.stopped.is_set():
        _Reconciler(request.cluster, context).wait_for_work(request)
        if not request.stopped.is_set():
            _Reconciler(request.cluster, context).run(request)


class _Reconciler:
    """One phase of the controller, with watches of its own: either ``wait_for_work`` or ``run``."""

    def __init__(self, cluster: Cluster, context: Context) -> None:
        self._cluster = controllers.RepairLimiter(cluster)
        logger = context.logger
        self._logger = logger
        self._queue = WorkQueue(self._reconcile, logger, workers=4)
        self._notices = controllers.Notices[str](self._cluster)

        # The informers' objects by namespace. `read_service` drops the Services that ask for no extra network.
        self._services = Index[str, Service](_namespace)
        self._slices = Index[str, JsonObject](_namespace)
        self._pods = Index[str, Pod](_namespace)
        self._claims = Index[str, tuple[Link, ...]](_namespace)
        self._claims.listeners.append(self._claim_changed)
        self._pods_by_node = Index[str, Pod](lambda _, pod: [pod.node])
        self._outages = Index[str, Outage](lambda _, outage: [outage.node])
        self._outages.listeners.append(self._outage_changed)

        informer: Callable[..., Informer[Any]] = partial(
            Informer,
            cluster,
            tolerate={HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN},
            on_refusal=lambda error: logger.info("waiting for the right to watch Services and their pods: %s", error),
        )
        self._service_informer: Informer[Service] = informer(
            _SERVICES, transform=read_service, indexes=[self._services], on_change=self._enqueue
        )
        self._slice_informer = informer(
            _SLICES, transform=read_slice, indexes=[self._slices], on_change=self._slice_changed
        )
        pod_indexes = [self._pods, self._pods_by_node]
        self._member_informers = (
            informer("/api/v1/pods", transform=read_pod, indexes=pod_indexes, on_change=self._pod_changed),
            informer(*_CLAIMS, transform=partial(read_links, driver=context.driver_name), indexes=[self._claims]),
            informer(_REPORTS, transform=partial(read_outage, driver=context.driver_name), indexes=[self._outages]),
        )

    def wait_for_work(self, request: RunController) -> None:
        """Watch only Services and slices, and return once there is one of ours."""
        controllers.run(request.stopped, [self._service_informer, self._slice_informer], until=self._has_work)

    def run(self, request: RunController) -> None:
        """Reconcile, and return once no Service or slice of ours is left."""
        informers = [self._service_informer, self._slice_informer, *self._member_informers]
        controllers.run(request.stopped, informers, [self._queue], until=lambda: not self._has_work())

    def _has_work(self) -> bool:
        return bool(self._services.snapshot() or self._slices.snapshot())

    def _enqueue(self, key: str, *_: object) -> None:
        self._queue.add(key, after=_BATCH_SECONDS)

    def _slice_changed(self, key: str, old: JsonObject | None, new: JsonObject | None) -> None:
        namespace = key.partition("/")[0]
        for body in filter(None, (old, new)):
            self._enqueue(f"{namespace}/{_service_of(body)}")

    def _pod_changed(self, key: str, old: Pod | None, new: Pod | None) -> None:
        for service in self._services.get(key.partition("/")[0]):
            if service.selector and any(service.selector.matches(pod.labels) for pod in (old, new) if pod):
                self._enqueue(f"{service.namespace}/{service.name}")

    def _claim_changed(self, namespace: str) -> None:
        for service in self._services.get(namespace):
            self._enqueue(f"{namespace}/{service.name}")

    def _outage_changed(self, node: str) -> None:
        for pod in self._pods_by_node.get(node):
            self._pod_changed(f"{pod.namespace}/{pod.name}", None, pod)

    def _dead_devices(self, node: str) -> frozenset[str]:
        outage = self._outages.first(node)
        return outage.devices if outage else frozenset()

    def _reconcile(self, key: str) -> None:
        """Write and delete the slices of the Service ``namespace/name``, and report what is wrong with it."""
        namespace, _, name = key.partition("/")
        existing = {body["metadata"]["name"]: body for body in self._slices.get(namespace) if _service_of(body) == name}
        # A Service that is gone, or no longer asks for an extra network, gets the empty plan: its slices are deleted.
        wanted = Plan({})
        if service := self._service_informer.get(key):
            links = (link for claim in self._claims.get(namespace) for link in claim)
            wanted = plan(service, self._pods.get(namespace), links, existing, self._dead_devices)
        notices = list(wanted.notices)

        collection = api_path(f"{_DISCOVERY}/namespaces", namespace, "endpointslices")
        try:
            for slice_name, body in wanted.slices.items():
                if body != existing.get(slice_name):
                    self._write(collection, body, exists=slice_name in existing)
            for slice_name in existing.keys() - wanted.slices.keys():
                self._cluster.delete(api_path(collection, slice_name))
        except ApiRefused as error:
            # NotFound and Conflict only mean that the cache is behind, so they are retried without a warning.
            if error.status not in (HTTPStatus.NOT_FOUND, HTTPStatus.CONFLICT):
                advice = "check the namespace's quota and admission rules; the write is retried"
                message = f"an EndpointSlice cannot be written: {error}; {advice}"
                notices.append(ServiceNotice("EndpointSliceRefused", message))
            raise
        finally:
            self._warn(key, service, notices)

    def _write(self, collection: str, body: JsonObject, *, exists: bool) -> None:
        """Create or replace a slice. Nobody else should write it, so it is overwritten without a resourceVersion."""
        if not exists:
            try:
                self._cluster.create(collection, body)
            except ApiRefused as error:
                if error.status != HTTPStatus.CONFLICT:
                    raise
            else:
                return
        # The slice exists, even if the cache did not show it yet.
        self._cluster.update(api_path(collection, body["metadata"]["name"]), body)

    def _warn(self, key: str, service: Service | None, notices: list[ServiceNotice]) -> None:
        """Report the notices as events of the Service, and queue it again if they have to be reported again later."""
        events = []
        if service:
            subject = ("v1", "Service", service.namespace, service.name, service.uid)
            events = [controllers.Notice(*subject, notice.reason, notice.message) for notice in notices]

        delay = self._notices.report(key, events)
        if delay is not None:
            self._queue.add(key, after=delay)


def _namespace(key: str, _value: object) -> list[str]:
    return [key.partition("/")[0]]


def _service_of(body: JsonObject) -> str:
    return str(body["metadata"]["labels"].get(SERVICE_LABEL, ""))
