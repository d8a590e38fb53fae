"""The kind ConfigMap, and the API server's validation of it."""

import base64
import re
from collections.abc import Iterator
from typing import Final

from dragoman_allocator import names
from dragoman_hookspecs import JsonObject
from dragoman_kit.wording import as_utf8
from dragoman_testkit.sandbox.apiserver.errors import Cause, bad_request
from dragoman_testkit.sandbox.apiserver.resources import Resource

CONFIG_MAPS: Final = Resource(group="", plural="configmaps", kind="ConfigMap")
_MAX_BYTES: Final = 2**20
_KEY: Final = re.compile(r"(?!\.$|\.\.)[-._a-zA-Z0-9]{1,253}")
_KEY_RULE: Final = "a key has up to 253 letters, digits, '-', '_' and '.', is not '.' and does not start with '..'"


def check_config_map(new: JsonObject, old: JsonObject | None) -> Iterator[Cause]:
    """Yield the reasons to refuse a write. Raises ``StatusError`` for a ConfigMap that cannot be decoded."""
    texts, binaries = _strings(new, "data"), _strings(new, "binaryData")
    try:
        size = sum(len(base64.b64decode(re.sub(r"[\r\n]", "", value), validate=True)) for value in binaries.values())
    except ValueError as error:
        raise bad_request(f"binaryData: a value is not base64: {error}") from error
    size += sum(len(as_utf8(value).encode()) for value in texts.values())

    for why in names.subdomain(new["metadata"]["name"]):
        yield Cause("metadata.name", "FieldValueInvalid", why)
    for field, values in (("data", texts), ("binaryData", binaries)):
        for key in values:
            if not _KEY.fullmatch(key):
                yield Cause(f"{field}[{key}]", "FieldValueInvalid", _KEY_RULE)
    for key in sorted(texts.keys() & binaries.keys()):
        yield Cause(f"data[{key}]", "FieldValueInvalid", "duplicate of key present in binaryData")
    if size > _MAX_BYTES:
        yield Cause("[]", "FieldValueTooLong", f"Too long: may not be more than {_MAX_BYTES} bytes")
    if old is not None and old.get("immutable"):
        yield from _changes(new, old)


def _changes(new: JsonObject, immutable: JsonObject) -> Iterator[Cause]:
    for field in ("immutable", "data", "binaryData"):
        if (new.get(field) or None) != (immutable.get(field) or None):
            yield Cause(field, "FieldValueForbidden", "Forbidden: field is immutable when `immutable` is set")


def _strings(config_map: JsonObject, field: str) -> dict[str, str]:
    values = config_map.get(field) or {}
    if not isinstance(values, dict):
        raise bad_request(f"{field}: must be an object")
    for key, value in values.items():
        if not isinstance(value, str | None):
            raise bad_request(f"{field}[{key}] of a ConfigMap must be a string, not {value!r}")
    return {key: value or "" for key, value in values.items()}
