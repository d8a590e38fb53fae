"""Events of controllers."""

from __future__ import annotations

import hashlib
import time
from http import HTTPStatus

from dragoman_hookspecs import ApiRefused, Cluster, JsonObject, api_path
from dragoman_kit.timestamps import format_time

_MAX_MESSAGE = 1024


def warn(cluster: Cluster, subject: JsonObject, reason: str, message: str) -> None:
    """Write a warning event, unless the same one still exists. Raises ``DragomanError``.

    ``subject`` is an object reference: ``apiVersion``, ``kind``, ``name``, ``uid`` and, if it has one, ``namespace``.
    """
    digest = hashlib.sha256(repr((subject["uid"], reason, message)).encode()).hexdigest()
    try:
        _create(cluster, digest[:20], subject, "Warning", reason, message)
    except ApiRefused as error:
        if error.status != HTTPStatus.CONFLICT:
            raise


def record_event(cluster: Cluster, subject: JsonObject, reason: str, message: str, *, is_warning: bool = False) -> None:
    """Write a new event, as for a state of which the latest one counts. Otherwise like ``warn``."""
    type_ = "Warning" if is_warning else "Normal"
    _create(cluster, f"{time.time_ns():x}", subject, type_, reason, message)


def _create(cluster: Cluster, suffix: str, subject: JsonObject, type_: str, reason: str, message: str) -> None:
    now = format_time(time.time())
    event = {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"name": f"{reason.lower()}.{suffix}"},
        "involvedObject": subject,
        "type": type_,
        "reason": reason,
        "message": message[:_MAX_MESSAGE],
        "source": {"component": "dragoman-controller"},
        "count": 1,
        "firstTimestamp": now,
        "lastTimestamp": now,
    }
    cluster.create(api_path("/api/v1/namespaces", subject.get("namespace", "default"), "events"), event)
