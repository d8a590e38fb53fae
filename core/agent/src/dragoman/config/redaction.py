"""Removes what may be a secret from settings before they go into the log or a support bundle."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from dragoman.config.host_only import host_only_paths
from dragoman.model.installed import section_schemas
from dragoman_hookspecs import Descriptor, JsonObject
from dragoman_kit.redaction import REDACTED, redact


def redact_settings(spec: Mapping[str, Any], installed: Sequence[Descriptor]) -> JsonObject:
    """Return the settings with their secrets hidden.

    Beyond what ``redact`` hides, these are the plugins' host-only fields and the sections of plugins that are not
    installed.
    """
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
