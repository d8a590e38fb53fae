"""Keeps the claim template that converted pods name, or reports why they cannot have it."""

from __future__ import annotations

import hashlib
import json
import math
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from http import HTTPStatus
from typing import Final, NamedTuple

from dragoman_hookspecs import ApiRefused, Cluster, Context, InvalidConfig, JsonObject, api_path
from dragoman_kit.controllers import WorkQueue
from dragoman_multus._admission import MAX_LENGTH, REQUEST_ANNOTATION, template_name
from dragoman_multus._annotation import parse_annotation
from dragoman_multus._claims import claim_spec
from dragoman_multus._controller import events
from dragoman_multus._controller.definitions import DRIVER_LABEL
from dragoman_multus._controller.networks import Networks, Unavailable
from dragoman_multus._controller.settings import MultusSettings
from dragoman_multus._controller.watches import CLAIM_ANNOTATION, Pod, Template, TemplateName, Watches, annotation
from dragoman_multus._names import NETWORKS_ANNOTATION
from dragoman_multus._network import NetworkName
from dragoman_multus._objects import DRA_VERSION

_SETTLE_SECONDS: Final = 1
_REPEAT_SECONDS: Final = 600
_UNAVAILABLE: Final = "NetworkUnavailable"


class _Notice(NamedTuple):
    pod: str
    uid: str
    reason: str
    message: str


@dataclass(frozen=True, slots=True, kw_only=True)
class _Request:
    """The claim for an annotation, with its notes and the extended resources that it replaces."""

    spec: JsonObject
    notes: str
    resources: frozenset[str]


class Templates:
    """Reconciles by the name of a template. Pods with the same annotation share one."""

    def __init__(
        self, cluster: Cluster, context: Context, settings: MultusSettings, watches: Watches, networks: Networks
    ) -> None:
        self.queue = WorkQueue(self._reconcile, context.logger, workers=4)
        self._cluster = cluster
        self._context = context
        self._settings = settings
        self._watches = watches
        self._networks = networks
        self._unused_since: dict[TemplateName, float] = {}
        self._due: dict[TemplateName, dict[_Notice, float]] = {}
        watches.templates.listeners.append(self.queue.add)
        watches.pods.listeners.append(self._pods_changed)
        networks.listeners.append(self._network_changed)

    def _pods_changed(self, name: TemplateName) -> None:
        # No pod waits for a template that exists, so the replicas of a rollout can share one pass.
        self.queue.add(name, after=1 if self._watches.templates.first(name) else 0)

    def _network_changed(self, network: NetworkName) -> None:
        for index in (self._watches.pods, self._watches.templates):
            for name, each in index.snapshot().items():
                if network.name in each.text or "\\" in each.text:  # JSON can spell a name with escapes
                    self.queue.add(name)

    def _reconcile(self, name: TemplateName) -> None:
        pods, stored = self._watches.pods.get(name), self._watches.templates.first(name)
        if pods or stored is None:
            self._unused_since.pop(name, None)
        elif self._has_expired(name):
            self._delete(stored)
            return
        texts = dict.fromkeys([*([stored.text] if stored else []), *(pod.text for pod in pods)])
        text = next((each for each in texts if len(each) <= MAX_LENGTH and template_name(each) == name.name), None)
        try:
            request = None if text is None else self._request(text, name.namespace)
            if text is not None and request:
                self._write(name, text, request.spec, stored)
        except Unavailable as error:
            if stored:
                self._delete(stored)
            waiting = [pod for pod in pods if not pod.has_claim]
            self._report(name, [_Notice(pod.name, pod.uid, _UNAVAILABLE, str(error)) for pod in waiting])
        else:
            self._report(name, [event for pod in pods for event in _remarks(pod, text, request)])

    def _has_expired(self, name: TemplateName) -> bool:
        now = time.monotonic()
        if (left := self._unused_since.setdefault(name, now) + self._settings.idle_seconds - now) > 0:
            self.queue.add(name, after=left)
        return left <= 0

    def _request(self, text: str, namespace: str) -> _Request | None:
        """Return None while a network is not ready yet. Raises ``Unavailable``."""
        if not self._settings.serves(namespace):
            raise Unavailable(
                f"the pod was converted, but the chart value multus.namespaces does not list {namespace}: recreate it "
                "from its original manifest"
            )
        try:
            attachments = parse_annotation(text, namespace)
            if not attachments:
                raise InvalidConfig.at("networks", "is empty")
            found = {each.network: self._networks.find(each.network, namespace) for each in attachments}
            networks = {name: network for name, network in found.items() if network}
            if len(networks) < len(found):
                return None
            claim = claim_spec(attachments, networks, self._context.driver_name)
        except InvalidConfig as error:
            raise Unavailable(f"the annotation {NETWORKS_ANNOTATION} is refused: {error}") from error
        except Unavailable:
            raise
        except Exception as error:
            # One tenant's pod must not stop the others.
            self._context.logger.exception("cannot translate an annotation in namespace %s", namespace)
            raise Unavailable(f"dragoman-multus has a bug: {error!r}") from error
        resources = frozenset(each.link.resource_name for each in networks.values())
        return _Request(spec=claim.spec, notes="; ".join(map(str, claim.notes)), resources=resources)

    def _write(self, name: TemplateName, text: str, spec: JsonObject, stored: Template | None) -> None:
        """Create the template, or replace it, because its spec is immutable. Raises ``Unavailable``."""
        claim_hash = hashlib.sha256(json.dumps(spec, sort_keys=True).encode()).hexdigest()[:20]
        if stored and (stored.text, stored.claim_hash) == (text, claim_hash):
            return
        if stored:
            self._delete(stored)
        metadata = {
            "name": name.name,
            "labels": {DRIVER_LABEL: self._context.driver_name},
            "annotations": {REQUEST_ANNOTATION: text, CLAIM_ANNOTATION: claim_hash},
        }
        body = {
            "apiVersion": DRA_VERSION,
            "kind": "ResourceClaimTemplate",
            "metadata": metadata,
            "spec": {"spec": spec},
        }
        try:
            self._cluster.create(_path(name.namespace), body)
        except ApiRefused as error:
            if error.status in (HTTPStatus.FORBIDDEN, HTTPStatus.UNPROCESSABLE_ENTITY, HTTPStatus.BAD_REQUEST):
                self.queue.add(name, after=30)  # a quota or a policy may change
                raise Unavailable(f"ResourceClaimTemplate {name.name} cannot be created: {error}") from error
            if error.status != HTTPStatus.CONFLICT:
                raise
            self._replace_unlabelled(name)

    def _replace_unlabelled(self, name: TemplateName) -> None:
        """Delete a template of this name that has lost its label. Otherwise the cache was merely behind."""
        found = self._cluster.get(_path(*name))
        if annotation(found, CLAIM_ANNOTATION) and DRIVER_LABEL not in (found["metadata"].get("labels") or {}):
            self._cluster.delete(_path(*name), uid=found["metadata"]["uid"])
            self.queue.add(name)

    def _delete(self, template: Template) -> None:
        try:
            self._cluster.delete(_path(*template.name), uid=template.uid)
        except ApiRefused as error:
            if error.status != HTTPStatus.CONFLICT:  # it was replaced, which the watch reports
                raise

    def _report(self, name: TemplateName, notices: Sequence[_Notice]) -> None:
        """Write the events that are due. Those of waiting pods are repeated, because events expire."""
        now, known = time.monotonic(), self._due.get(name, {})
        # A pod that is applied together with its definition may be seen first.
        due = {each: known.get(each, now + _SETTLE_SECONDS) for each in notices}
        if due:
            self._due[name] = due
        else:
            self._due.pop(name, None)
        for notice in [each for each in due if due[each] <= now]:
            subject = {"apiVersion": "v1", "kind": "Pod", "namespace": name.namespace, "name": notice.pod}
            events.warn(self._cluster, self._context, subject | {"uid": notice.uid}, notice.reason, notice.message)
            due[notice] = now + _REPEAT_SECONDS if notice.reason == _UNAVAILABLE else math.inf
        if (soonest := min(due.values(), default=math.inf)) < math.inf:
            self.queue.add(name, after=soonest - now)


def _path(namespace: str, *name: str) -> str:
    return api_path(f"/apis/{DRA_VERSION}/namespaces", namespace, "resourceclaimtemplates", *name)


def _remarks(pod: Pod, text: str | None, request: _Request | None) -> Iterator[_Notice]:
    if pod.text != text:
        message = f"its annotation is not that of template {pod.template.name}: add a space to it and recreate the pod"
        yield _Notice(pod.name, pod.uid, _UNAVAILABLE, message)
    elif request:
        if request.notes:
            yield _Notice(pod.name, pod.uid, "NetworkKeysIgnored", request.notes)
        if unused := sorted(set(pod.limits) - request.resources):
            message = f"its limit for {', '.join(unused)} was removed, but none of its networks gives it such a device"
            yield _Notice(pod.name, pod.uid, "ResourceLimitRemoved", message)
