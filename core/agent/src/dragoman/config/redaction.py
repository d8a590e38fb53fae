"""Removes what may be a secret from settings before they go into the log or a support bundle."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from dragoman.config.validation import section_schemas
from dragoman.schema.host_only import host_only_paths
from dragoman_hookspecs import Descriptor, JsonObject

REDACTED = "<redacted>"

_SECRET_WORD = r"passw(?:or)?d|passphrase|secret|token|credential|authorization|psk|(?:api|access|private)[-_]?key"  # noqa: S105
_SECRET_KEY = re.compile(rf"(?i:{_SECRET_WORD}|(?<!settings)[-_]key$)|(?<!settings)Key$")
_SECRET_TEXT = re.compile(
    rf"(?<=://)[^/\s]{{1,512}}(?=@)|(?<=Bearer )\S+|\beyJ[\w-]+\.[\w.-]+|(?:{_SECRET_WORD})\w{{0,32}}(?:=|: ).+",
    re.IGNORECASE,
)


def redact(value: Any) -> Any:
    """Copy JSON data without the values of secret-looking keys, passwords in URLs and bearer tokens."""
    if isinstance(value, Mapping):
        return {key: REDACTED if _SECRET_KEY.search(key) else redact(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [redact(item) for item in value]
    return _SECRET_TEXT.sub(REDACTED, value) if isinstance(value, str) else value


def redact_settings(spec: Mapping[str, Any], installed: Sequence[Descriptor]) -> JsonObject:
    """As ``redact``; also hide the plugins' host-only fields, and the sections of plugins that are not installed."""
    result: JsonObject = redact(spec)
    for part, schemas in section_schemas(installed).items():
        for key, section in (result.get(part) or {}).items():
            if key not in schemas:
                result[part][key] = REDACTED
                continue
            for *parents, last in list(host_only_paths(schemas[key], section)):
                holder = section
                for step in parents:
                    holder = holder and holder[step]
                if holder:
                    holder[last] = REDACTED
    return result
