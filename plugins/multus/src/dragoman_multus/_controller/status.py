"""Reports on a NetworkAttachmentDefinition whether it is ready, refused or left to Multus, by annotation and events."""

import dataclasses
import json
import time
from collections.abc import Iterator
from dataclasses import dataclass
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import ApiRefused, Cluster, Context, Fault, JsonObject, Problem, api_path
from dragoman_kit.generated import annotated, annotation
from dragoman_kit.networks import STATUS_ANNOTATION, NetworkState, NetworkStatus
from dragoman_multus._controller import events
from dragoman_multus._controller.definitions import Definition
from dragoman_multus._controller.not_offered import NotOffered
from dragoman_multus._definition.network import DefaultRouteMoved, FlowChanged, Network, NetworkName

_API_VERSION: Final = "k8s.cni.cncf.io/v1"
_MAX_WRITES: Final = 3
"""How many times the same status is written as an annotation that gets removed again, before events are used."""
_RENEW_SECONDS: Final = 1800
"""The interval at which the event with the status is renewed: half of the time for which the API server keeps it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Outcome:
    """The result of reconciling a definition. It gives the status, and is also read when pods ask for the network."""

    network: Network | None = None
    """Set if pods may use the network."""
    is_pending: bool = False
    """Whether pods must still wait for the network's class to be written."""
    refusal: str = ""
    """Why pods may not use the network."""
    foreign: bool = False
    """Whether the definition is left to Multus, in which case the refusal is no error."""
    counted_as: str = ""
    """The extended resource whose quotas count its devices."""
    notes: tuple[Fault, ...] = ()

    @property
    def text(self) -> str:
        """The status, or "" if no namespace in the chart value ``multus.namespaces`` may use the definition."""
        if self.refusal:
            state = NetworkState.LEFT_TO_MULTUS if self.foreign else NetworkState.REFUSED
            return str(NetworkStatus(state, self.refusal))
        ready = NetworkStatus(NetworkState.READY, "; ".join(map(str, self.notes)))
        return events.shortened(str(ready)) if self.network else ""

    @property
    def reason(self) -> str:
        """The reason of an event that has the status as its message."""
        if self.refusal:
            return "LeftToMultus" if self.foreign else "NetworkRefused"
        return "NetworkReady"

    def problems(self, name: NetworkName) -> Iterator[Problem]:
        """Yield what ``dragoman status`` shows."""
        if self.refusal and not self.foreign:
            yield Problem(
                reason="NetworkRefused",
                message=f"NetworkAttachmentDefinition {name} is refused: {self.refusal}",
                advice="correct or delete it, or list it in the chart value multus.leftToMultus",
            )
        for note in self.notes:
            if isinstance(note, NotOffered):
                yield Problem(reason="NetworkNotOffered", message=note.message, advice=note.advice)


@dataclass(slots=True)
class _Attempts:
    """The writes of one status to one version of a definition."""

    version: tuple[str, ...]
    """The definition's UID, the status and the definition's spec. If any of them changes, the count starts again."""
    count: int = 0
    event_due: float = 0.0
    """The monotonic time at which to renew the event with the status, or 0 if none has been written."""


class StatusWriter:
    """Writes the status as an annotation, and as an event if the definition's owner removes or refuses that.

    The SR-IOV operator, for one, restores the annotations of its definitions at each change.
    """

    def __init__(self, cluster: Cluster, context: Context) -> None:
        self._cluster = cluster
        self._context = context
        self._attempts: dict[NetworkName, _Attempts] = {}

    def forget(self, name: NetworkName) -> None:
        """Drop what is known about a deleted definition."""
        self._attempts.pop(name, None)

    def write(self, definition: Definition, outcome: Outcome) -> float | None:
        """Write the status. If an event must be renewed, return the seconds after which to call this again."""
        name, body, text = definition.name, definition.body, outcome.text
        if text == annotation(body, STATUS_ANNOTATION):
            return None

        version = (body["metadata"]["uid"], text, json.dumps(body.get("spec")))
        attempts = self._attempts.get(name)
        if attempts is None or attempts.version != version:
            self._warn(definition, outcome)
            attempts = _Attempts(version)
            self._attempts[name] = attempts
        if attempts.count < _MAX_WRITES and self._annotate(definition, text, attempts):
            return None

        # The annotation does not stay, so fall back to an event. Setting the count stops further annotations.
        attempts.count = _MAX_WRITES
        if not text:
            return None
        if attempts.event_due <= time.monotonic():
            if not attempts.event_due:
                self._context.logger.info("the status of %s does not stay, so it is shown as an event", name)
            subject, is_warning = _subject(definition), bool(outcome.refusal)
            events.record(self._cluster, self._context, subject, outcome.reason, text, is_warning=is_warning)
            attempts.event_due = time.monotonic() + _RENEW_SECONDS
        return attempts.event_due - time.monotonic()

    def _warn(self, definition: Definition, outcome: Outcome) -> None:
        """Write a warning event for a refusal, or else for each kind of note."""
        # ``FlowChanged`` notes that traffic takes another path than under Multus, which is no mistake of the author.
        notes = [note for note in outcome.notes if not isinstance(note, FlowChanged)]
        # Only a pod shows whether the cluster has IPv6, so an IPv6 default route is an event of the pods.
        notes = [note for note in notes if not isinstance(note, DefaultRouteMoved) or 4 in note.versions]
        warnings = {outcome.reason: outcome.text} if outcome.refusal else events.by_reason(notes)
        for reason, message in warnings.items():
            events.warn(self._cluster, self._context, _subject(definition), reason, message)

    def _annotate(self, definition: Definition, text: str, attempts: _Attempts) -> bool:
        """Write the annotation. Return False if admission refuses or removes it.

        The caller must then fall back to an event at once, because no watch event will cause another attempt.
        """
        name = definition.name
        path = api_path(f"/apis/{_API_VERSION}/namespaces", name.namespace, "network-attachment-definitions", name.name)
        try:
            stored = self._cluster.update(path, annotated(definition.body, STATUS_ANNOTATION, text))
        except ApiRefused as error:
            if error.status in (HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND):
                # The definition has changed or is gone. The watch will report that, so no fallback is needed.
                return True
            if is_transient(error):
                raise
            self._context.logger.warning("cannot annotate %s: %s", name, error)
            return False
        attempts.count += 1
        return annotation(stored, STATUS_ANNOTATION) == text


def is_transient(error: ApiRefused) -> bool:
    """Return whether the same request may succeed later."""
    transient = (HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND, HTTPStatus.TOO_MANY_REQUESTS, HTTPStatus.UNAUTHORIZED)
    return error.status in transient or error.status >= HTTPStatus.INTERNAL_SERVER_ERROR


def _subject(definition: Definition) -> JsonObject:
    kind = {"apiVersion": _API_VERSION, "kind": "NetworkAttachmentDefinition"}
    return kind | {"uid": definition.body["metadata"]["uid"]} | dataclasses.asdict(definition.name)
