"""Finds the events of the object that ``dragoman explain`` is asked about."""

from collections.abc import Sequence

from dragoman_hookspecs import ExplainSubject, JsonObject, ObjectReader
from dragoman_kit.commands.kinds import EVENTS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import text_at


def own_events(request: ExplainSubject) -> Sequence[JsonObject]:
    """Return the subject's events, without those of an earlier object of its name."""
    by_uid = _events_by_uid(request.nearby, request.subject["metadata"]["namespace"])
    return by_uid.get(text_at(request.subject, "metadata", "uid"), ())


@once_per_reader
def _events_by_uid(objects: ObjectReader, namespace: str) -> dict[str, list[JsonObject]]:
    events: dict[str, list[JsonObject]] = {}
    for event in objects.list(EVENTS, namespace) or ():
        events.setdefault(text_at(event, "involvedObject", "uid"), []).append(event)
    return events
