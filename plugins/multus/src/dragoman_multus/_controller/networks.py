"""Keeps the class, fragment and pool of each definition, and reports the result on the definition."""

from __future__ import annotations

import dataclasses
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import ApiRefused, Cluster, Context, DragomanError, JsonObject, Problem, api_path
from dragoman_kit.controllers import WorkQueue
from dragoman_multus._controller import events
from dragoman_multus._controller.definitions import DEFINITION_ANNOTATION, DRIVER_LABEL, STATUS_ANNOTATION, Definition
from dragoman_multus._controller.settings import ALL, MultusSettings
from dragoman_multus._controller.watches import COLLECTIONS, Watches, annotation
from dragoman_multus._network import Network, NetworkName

_API_VERSION: Final = "k8s.cni.cncf.io/v1"
_LAST_CLAIM: Final = "multus.dragoman.dev/kept-for-claims-until"
"""On an outdated object: the creation time of the newest claim that may use it."""


class Unavailable(DragomanError):
    """A pod cannot have a network."""


class _NameTaken(DragomanError):
    """An object that somebody else created has the name of a generated one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Outcome:
    """``network`` is set once its objects exist. ``refusal`` says why they do not; ``foreign``: that is no error."""

    network: Network | None = None
    refusal: str = ""
    foreign: bool = False


class Networks:
    """Reconciles by the name of a definition. ``listeners`` get the name when ``find`` may have a new answer."""

    def __init__(self, cluster: Cluster, context: Context, settings: MultusSettings, watches: Watches) -> None:
        self.queue = WorkQueue(self._reconcile, context.logger, workers=2)
        self.listeners: list[Callable[[NetworkName], object]] = []
        self._cluster = cluster
        self._context = context
        self._settings = settings
        self._watches = watches
        self._outcomes: dict[NetworkName, _Outcome] = {}
        self._outdated: dict[NetworkName, dict[str, float]] = {}
        """When each object, by its UID, was first seen to be outdated."""
        self._problem_queue = WorkQueue(self._report_problems, context.logger)
        self.queues = (self.queue, self._problem_queue)
        watches.definitions.listeners.append(self.queue.add)
        for index in watches.generated.values():
            index.listeners.append(self.queue.add)
        watches.claims.listeners.append(self._claims_changed)

    def find(self, name: NetworkName, namespace: str) -> Network | None:
        """Return a network for pods of a namespace, or None until its objects exist. Raises ``Unavailable``."""
        if {ALL, namespace}.isdisjoint(self._settings.users(name.namespace)):
            value = f"multus.rules.{name.namespace}.usableBy"
            raise Unavailable(f"namespace {namespace} may not use network {name} (chart value {value})")
        if self._watches.definitions.first(name) is None and name not in self._outcomes:
            raise Unavailable(f"NetworkAttachmentDefinition {name} does not exist")
        outcome = self._outcomes.get(name, _Outcome())
        if outcome.foreign:
            raise Unavailable(
                f"network {name} needs Multus: {outcome.refusal}. Once the chart value multus.leftToMultus lists "
                f"{name.name}, a new pod gets all its networks from Multus"
            )
        if outcome.refusal:
            raise Unavailable(f"network {name} is refused: {outcome.refusal}")
        return outcome.network

    def _claims_changed(self, name: NetworkName) -> None:
        if name in self._outdated:
            self.queue.add(name, after=0.5)

    def _reconcile(self, name: NetworkName) -> None:
        definition = self._watches.definitions.first(name)
        wanted = {(each["kind"], each["metadata"]["name"]): each for each in (definition.objects if definition else ())}
        stored = {
            (kind, each["metadata"]["name"]): each
            for kind, index in self._watches.generated.items()
            for each in index.get(name)
        }
        try:
            for key, body in wanted.items():
                self._write(body, stored.get(key))
        except (ApiRefused, _NameTaken) as error:
            if isinstance(error, _NameTaken) or not _is_transient(error):
                self._record(name, definition, str(error))
                self._annotate(definition)
            raise
        refusals = (each for key in wanted.keys() & stored.keys() for each in _refusals(stored[key], wanted[key]))
        self._record(name, definition, next(refusals, ""))
        self._remove(name, {key: body for key, body in stored.items() if key not in wanted})
        self._annotate(definition)

    def _write(self, body: JsonObject, stored: JsonObject | None) -> None:
        collection, metadata = COLLECTIONS[body["kind"]], body["metadata"]
        path = api_path(collection, metadata["name"])
        if stored is None:
            try:
                self._cluster.create(collection, body)
            except ApiRefused as error:
                if error.status != HTTPStatus.CONFLICT:
                    raise
            else:
                return
            stored = self._cluster.get(path)
            if annotation(stored, DEFINITION_ANNOTATION) != annotation(body, DEFINITION_ANNOTATION) and (
                (stored["metadata"].get("labels") or {}).get(DRIVER_LABEL) != self._context.driver_name
            ):
                raise _NameTaken(f"{body['kind']} {metadata['name']} exists and was not generated: delete it")
        repaired = _annotated(stored, _LAST_CLAIM, "") | {"spec": body["spec"]}
        for part in ("labels", "annotations"):
            repaired["metadata"][part] = (repaired["metadata"].get(part) or {}) | metadata[part]
        if repaired != stored:
            self._cluster.update(path, body | repaired)

    def _remove(self, name: NetworkName, outdated: dict[tuple[str, str], JsonObject]) -> None:
        """Delete a class at once, because allocations have a copy. Keep the rest for the claims that hold devices."""
        now, known = time.monotonic(), self._outdated.get(name, {})
        since = {body["metadata"]["uid"]: known.get(body["metadata"]["uid"], now) for body in outdated.values()}
        if since:
            self._outdated[name] = since
        else:
            self._outdated.pop(name, None)
        claims = [each.created for each in self._watches.claims.get(name)] if outdated else []
        for (kind, object_name), body in outdated.items():
            path, uid = api_path(COLLECTIONS[kind], object_name), body["metadata"]["uid"]
            last = annotation(body, _LAST_CLAIM)
            if kind == "DeviceClass":
                self._cluster.delete(path, uid=uid)
            elif not last and (left := since[uid] + self._settings.grace_seconds - now) > 0:
                self.queue.add(name, after=left)
            elif not claims or (last and min(claims) > last):
                self._cluster.delete(path, uid=uid)
            elif not last:
                self._cluster.update(path, _annotated(body, _LAST_CLAIM, max(claims)))

    def _record(self, name: NetworkName, definition: Definition | None, error: str) -> None:
        """``error`` is about the generated objects. A busy pool's status causes many passes that change nothing."""
        if definition is None:
            self._outcomes.pop(name, None)
        else:
            network, refusal = None if error else definition.network, events.shortened(error or definition.refusal)
            outcome = _Outcome(network=network, refusal=refusal, foreign=definition.foreign)
            if outcome == self._outcomes.get(name):
                return
            self._outcomes[name] = outcome
        self._problem_queue.add("problems", after=0.2)
        for listener in self.listeners:
            listener(name)

    def _report_problems(self, _key: str) -> None:
        self._context.report_problems(
            Problem(
                reason="NetworkRefused",
                message=f"NetworkAttachmentDefinition {name} is refused: {outcome.refusal}",
                advice="correct or delete it, or list it in the chart value multus.leftToMultus",
            )
            for name, outcome in sorted(self._outcomes.copy().items())
            if outcome.refusal and not outcome.foreign
        )

    def _annotate(self, definition: Definition | None) -> None:
        if definition is None:
            return
        body, name = definition.body, definition.name
        status, reason = _status(self._outcomes[name])
        if status == annotation(body, STATUS_ANNOTATION):
            return
        if reason:
            subject = {
                "apiVersion": _API_VERSION,
                "kind": "NetworkAttachmentDefinition",
                "uid": body["metadata"]["uid"],
            }
            events.warn(self._cluster, self._context, subject | dataclasses.asdict(name), reason, status)
        path = api_path(f"/apis/{_API_VERSION}/namespaces", name.namespace, "network-attachment-definitions", name.name)
        try:
            self._cluster.update(path, _annotated(body, STATUS_ANNOTATION, status))
        except ApiRefused as error:
            if error.status not in (HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND):  # else the watch brings the change
                raise


def _status(outcome: _Outcome) -> tuple[str, str]:
    """Return the text of the annotation, and the reason of an event if it deserves one."""
    if outcome.foreign:
        return f"Left to Multus: {outcome.refusal}", "LeftToMultus"
    if outcome.refusal:
        return f"Refused: {outcome.refusal}", "NetworkRefused"
    if outcome.network and outcome.network.notes:
        return events.shortened("; ".join(["Ready", *map(str, outcome.network.notes)])), "NetworkKeysIgnored"
    return "Ready" if outcome.network else "", ""


def _refusals(stored: JsonObject, wanted: JsonObject) -> Iterator[str]:
    """Yield why the address controller refuses a pool in its present form."""
    conditions = (stored.get("status") or {}).get("conditions") or () if stored["spec"] == wanted["spec"] else ()
    for each in conditions:
        if (each["type"], each["status"]) == ("Ready", "False"):
            yield f"{wanted['kind']} {wanted['metadata']['name']}: {each.get('message') or each['reason']}"


def _annotated(body: JsonObject, key: str, value: str) -> JsonObject:
    """Return a copy with this annotation, or without it if the value is empty."""
    others = {name: each for name, each in (body["metadata"].get("annotations") or {}).items() if name != key}
    return body | {"metadata": body["metadata"] | {"annotations": others | ({key: value} if value else {})}}


def _is_transient(error: ApiRefused) -> bool:
    passing = (HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND, HTTPStatus.TOO_MANY_REQUESTS)
    return error.status in passing or error.status >= HTTPStatus.INTERNAL_SERVER_ERROR
