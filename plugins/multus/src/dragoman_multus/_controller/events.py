"""Warning events about definitions and pods."""

from __future__ import annotations

from typing import Final

from dragoman_hookspecs import ApiRefused, Cluster, Context, JsonObject
from dragoman_kit import controllers

_MAX_MESSAGE: Final = 1000


def shortened(message: str) -> str:
    """Return a message that can be sent, and fits into an event or a line of status."""
    message = message.encode(errors="replace").decode()
    return message if len(message) <= _MAX_MESSAGE else f"{message[: _MAX_MESSAGE - 1]}…"


def warn(cluster: Cluster, context: Context, subject: JsonObject, reason: str, message: str) -> None:
    """Write an event. A refusal, as in a namespace that is being deleted, is only logged."""
    try:
        controllers.warn(cluster, subject, reason, shortened(message))
    except ApiRefused as error:
        context.logger.warning("no event about %s/%s: %s", subject["namespace"], subject["name"], error)
