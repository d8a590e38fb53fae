"""Writes Kubernetes events on behalf of a controller."""

import hashlib
import time
from collections.abc import Mapping
from http import HTTPStatus

from dragoman_hookspecs import ApiRefused, Cluster, JsonObject, api_path
from dragoman_kit.timestamps import format_time

_MAX_MESSAGE = 1024
_CONTROLLER = "dragoman-controller"


def warn(
    cluster: Cluster,
    subject: JsonObject,
    reason: str,
    message: str,
    *,
    annotations: Mapping[str, str] | None = None,
    component: str = _CONTROLLER,
) -> None:
    """Write a warning event, unless the same one still exists. Raises ``DragomanError``.

    ``subject`` is an object reference: ``apiVersion``, ``kind``, ``name``, ``uid`` and, if it has one, ``namespace``.
    The event's ``annotations`` are for facts that a program needs. ``component`` is shown as its source.
    """
    # The event's name is derived from its content, so the API server refuses a duplicate with a conflict.
    digest = hashlib.sha256(repr((subject["uid"], reason, message)).encode()).hexdigest()
    event = _event(digest[:20], subject, "Warning", reason, message)
    event["source"] = {"component": component}
    if annotations:
        event["metadata"]["annotations"] = dict(annotations)
    try:
        cluster.create(_collection(subject), event)
    except ApiRefused as error:
        if error.status != HTTPStatus.CONFLICT:
            raise


def record_event(cluster: Cluster, subject: JsonObject, reason: str, message: str, *, is_warning: bool = False) -> None:
    """Write a new event even if an equal one exists. Use it for a state that readers take from the latest event.

    The arguments and errors are as for ``warn``.
    """
    type_ = "Warning" if is_warning else "Normal"
    cluster.create(_collection(subject), _event(f"{time.time_ns():x}", subject, type_, reason, message))


def _event(suffix: str, subject: JsonObject, type_: str, reason: str, message: str) -> JsonObject:
    now = format_time(time.time())
    return {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"name": f"{reason.lower()}.{suffix}"},
        "involvedObject": subject,
        "type": type_,
        "reason": reason,
        "message": message[:_MAX_MESSAGE],
        "source": {"component": _CONTROLLER},
        "count": 1,
        "firstTimestamp": now,
        "lastTimestamp": now,
    }


def _collection(subject: JsonObject) -> str:
    return api_path("/api/v1/namespaces", subject.get("namespace", "default"), "events")
