"""Saves memory in large clusters by keeping equal parts of objects only once, such as the attributes of devices."""

import contextlib
from collections.abc import Iterator

import msgspec

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import object_at, objects_at


class SharedParts:
    """Interns the repetitive parts of objects. Nothing may change an object after ``share``."""

    def __init__(self) -> None:
        self._by_json: dict[bytes, object] = {}

    def share(self, body: JsonObject) -> None:
        """Replace parts of an object with the equal ones of earlier objects."""
        with contextlib.suppress(RecursionError, UnicodeEncodeError):  # a claim's parameters can hold anything
            for owner, key in _repetitive_parts(body):
                if key in owner:
                    owner[key] = self._by_json.setdefault(msgspec.json.encode(owner[key]), owner[key])


def _repetitive_parts(body: JsonObject) -> Iterator[tuple[JsonObject, str]]:
    for entry in objects_at(body, "metadata", "managedFields"):
        yield entry, "fieldsV1"
    match body["kind"]:
        case "ResourceSlice":
            for device in objects_at(body, "spec", "devices"):
                yield from ((device, "attributes"), (device, "capacity"))
        case "ResourceClaim":
            yield from ((body, "spec"), (object_at(body, "status", "allocation", "devices"), "config"))
        case "Node":
            yield object_at(body, "status"), "images"
