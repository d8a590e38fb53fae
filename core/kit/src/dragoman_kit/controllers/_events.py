"""Warning events of controllers."""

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
    now = format_time(time.time())
    event = {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"name": f"{reason.lower()}.{digest[:20]}"},
        "involvedObject": subject,
        "type": "Warning",
        "reason": reason,
        "message": message[:_MAX_MESSAGE],
        "source": {"component": "dragoman-controller"},
        "count": 1,
        "firstTimestamp": now,
        "lastTimestamp": now,
    }
    try:
        cluster.create(api_path("/api/v1/namespaces", subject.get("namespace", "default"), "events"), event)
    except ApiRefused as error:
        if error.status != HTTPStatus.CONFLICT:
            raise
