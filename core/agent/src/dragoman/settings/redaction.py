"""Removes what may be a secret from settings, for the log, support bundles and the ``config`` commands."""

from collections.abc import Mapping, Sequence
from dataclasses import fields, is_dataclass
from pathlib import PurePath
from typing import Any

from dragoman.settings.environment import SECTIONS
from dragoman.settings.host_only import host_only_keys, host_only_paths
from dragoman.settings.installed import section_schemas
from dragoman_hookspecs import Descriptor, JsonObject, json_key
from dragoman_kit.redaction import REDACTED, redact, redact_text
from dragoman_kit.schema import close_keys, keys, types_at

_PLACES = ("File", "Path", "Dir", "Name", "Ref", "Url")
"""The endings of keys such as ``tokenFile``, which say where a secret is and do not hold it."""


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

            misspelt = [(name,) for name in _misspelt_host_only(section, schemas[key])]
            for path in [*host_only_paths(schemas[key], section), *misspelt]:
                _hide(section, path)
    return result


def hide_credentials(values: Mapping[str, Any], installed: Sequence[Descriptor]) -> JsonObject:
    """Return the settings for the node's administrator, in which only credentials are hidden.

    Unlike ``redact_settings``, this keeps paths, addresses, empty values and the sections of unknown plugins.
    """
    result = dict(values)
    # Of the agent's own keys, only the API server's URL can hold a password.
    if access := values.get("kubernetes"):
        result["kubernetes"] = _shown(access, redact(access), "", Any)
    for part, schemas in section_schemas(installed).items():
        for key, section in values.get(part, {}).items():
            # The standard plugins' host-only fields are known to hold no credential.
            hint = Any if key in SECTIONS[part] else schemas.get(key, Any)
            result[part] = {**result[part], key: _shown(section, redact(section), "", hint)}
    return result


def _shown(value: Any, redacted: Any, key: str, hint: Any) -> Any:
    """Return ``redacted``, the result of ``redact`` for the value of ``key``, with the harmless values put back.

    ``hint`` is the value's declared type, or ``Any``.
    """
    if not value or isinstance(value, bool):
        return value
    if isinstance(value, Mapping):
        return _shown_object(value, dict.fromkeys(value, REDACTED) if redacted == REDACTED else redacted, hint)
    if isinstance(value, list | tuple):
        items = [REDACTED] * len(value) if redacted == REDACTED else redacted
        return [_shown(*pair, key, _child(hint, 0)) for pair in zip(value, items, strict=True)]

    declared = [each for each in types_at(hint) if isinstance(each, type)]
    if isinstance(value, str):
        is_place = key.endswith(_PLACES) or any(issubclass(each, PurePath) for each in declared)
        return redact_text(value) if is_place else redacted
    return value if int in declared or float in declared else redacted


def _shown_object(value: Mapping[str, Any], redacted: Mapping[str, Any], hint: Any) -> JsonObject:
    host_only, misspelt = host_only_keys(hint), _misspelt_host_only(value, hint)
    defaults = {json_key(field.name): field.default for field in fields(hint)} if is_dataclass(hint) else {}
    shown = {}
    for key, item in value.items():
        (shown_key,) = redact({key: None})  # YAML reads {password:x} as one key
        child = _child(hint, key)
        # Whatever its name, host-only text is a credential, unless it is the default, a path or a URL.
        is_credential = key in host_only and child is str and item != defaults.get(key) and not _is_location(item)
        hidden = REDACTED if is_credential or key in misspelt else redacted.get(key, REDACTED)
        shown[shown_key] = _shown(item, hidden, key, child)
    return shown


def _misspelt_host_only(section: object, hint: Any) -> list[str]:
    """Return the unknown keys that resemble a host-only one, such as ``tokn``."""
    if not isinstance(section, Mapping):
        return []
    return [key for key in section if key not in keys(hint) and close_keys(key, sorted(host_only_keys(hint)))]


def _child(hint: Any, step: str | int) -> Any:
    """Return the type of a field or item, without None. Return ``Any`` if it is unknown, or one of several."""
    types = [each for each in types_at(hint, (step,)) if each is not type(None)]
    return types[0] if len(types) == 1 else Any


def _is_location(value: object) -> bool:
    return isinstance(value, str) and (value.startswith("/") or "://" in value)


def _hide(section: Any, path: Sequence[str | int]) -> None:
    """Replace the value at a path. The path may lead through a null, which holds nothing to hide."""
    holder = section
    for step in path[:-1]:
        if not holder:
            return
        holder = holder[step]
    if holder:
        holder[path[-1]] = REDACTED
