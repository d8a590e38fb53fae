"""Writes Kubernetes events about definitions and pods, and fits messages to their size limit."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Final

from dragoman_hookspecs import ApiRefused, Cluster, Context, Fault, JsonObject
from dragoman_kit import controllers
from dragoman_kit.wording import as_utf8

_MAX_MESSAGE: Final = 1000


def shortened(message: str) -> str:
    """Return a message that can be sent, and fits into an event or a line of status."""
    message = as_utf8(message)
    return message if len(message) <= _MAX_MESSAGE else f"{message[: _MAX_MESSAGE - 1]}…"


def by_reason(notes: Iterable[Fault]) -> dict[str, str]:
    """Group notes by the reason of their event, and return one joined message for each reason."""
    groups: dict[str, list[str]] = {}
    for note in notes:
        groups.setdefault(getattr(note, "reason", "NetworkKeysIgnored"), []).append(str(note))
    return {reason: "; ".join(messages) for reason, messages in groups.items()}


def warn(cluster: Cluster, context: Context, subject: JsonObject, reason: str, message: str) -> None:
    """Write a warning, unless the same one still exists."""
    with _refusal_logged(context, subject):
        controllers.warn(cluster, subject, reason, shortened(message))


def record(
    cluster: Cluster, context: Context, subject: JsonObject, reason: str, message: str, *, is_warning: bool
) -> None:
    """Write a new event."""
    with _refusal_logged(context, subject):
        controllers.record_event(cluster, subject, reason, shortened(message), is_warning=is_warning)


@contextmanager
def _refusal_logged(context: Context, subject: JsonObject) -> Iterator[None]:
    """Log a refused event instead of raising, because a namespace that is being deleted takes no events."""
    try:
        yield
    except ApiRefused as error:
        context.logger.warning("no event about %s/%s: %s", subject["namespace"], subject["name"], error)
