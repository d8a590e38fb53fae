"""Removes what may be a secret from settings before they go into the log or a support bundle."""

from collections.abc import Mapping, Sequence
from typing import Any

from dragoman.settings.host_only import host_only_paths
from dragoman.settings.installed import section_schemas
from dragoman_hookspecs import Descriptor, JsonObject
from dragoman_kit.redaction import REDACTED, redact


def redact_settings(spec: Mapping[str, Any], installed: Sequence[Descriptor]) -> JsonObject:
    """Return the settings with their secrets hidden.

    ``redact`` hides the values that look like secrets. This also hides the plugins' *host-only* fields, which name
    paths, programs and credentials. If a plugin is not installed, its fields are unknown, so its whole section is
    hidden.
    """
    result: JsonObject = redact(spec)
    for part, schemas in section_schemas(installed).items():
        for key, section in (result.get(part) or {}).items():
            if key not in schemas:
                result[part][key] = REDACTED
                continue

            for path in list(host_only_paths(schemas[key], section)):
                _hide(section, path)
    return result


def _hide(section: Any, path: Sequence[str | int]) -> None:
    """Replace the value at a path. The path may lead through a null, which holds nothing to hide."""
    holder = section
    for step in path[:-1]:
        if not holder:
            return
        holder = holder[step]
    if holder:
        holder[path[-1]] = REDACTED
