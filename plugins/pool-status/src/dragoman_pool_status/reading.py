"""Decodes a Kubernetes object's JSON into one of the allocator's structs, from which pools are counted."""

import msgspec

from dragoman_allocator.nulls import without_nulls
from dragoman_hookspecs import JsonObject


def read[T](body: JsonObject, kind: type[T]) -> T:
    """Read one object. Raises ``msgspec.ValidationError``."""
    try:
        # Go through JSON text, because the lean structs leave parts of it undecoded.
        return msgspec.json.decode(msgspec.json.encode(body), type=kind)
    except RecursionError:
        # Only opaque parameters and data nest this deeply, and pool status ignores them.
        return msgspec.convert(without_nulls(kind, body), kind)
