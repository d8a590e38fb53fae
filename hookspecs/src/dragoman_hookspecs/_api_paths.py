"""Builds paths and selectors for the Kubernetes API, so that a name is never read as part of the URL's syntax."""

import re
from collections.abc import Mapping
from typing import Final
from urllib.parse import quote, urlencode

from dragoman_hookspecs.errors import ApiRefused

_LABEL_NAME: Final = r"[A-Za-z0-9](?:[-\w.]{0,61}[A-Za-z0-9])?"
_LABEL_KEY: Final = re.compile(rf"(?:[-a-z0-9.]{{1,253}}/)?{_LABEL_NAME}", re.ASCII)
_LABEL_VALUE: Final = re.compile(rf"(?:{_LABEL_NAME})?", re.ASCII)
_BAD_REQUEST: Final = 400


def api_path(
    base: str, *segments: str, fields: Mapping[str, str] | None = None, labels: Mapping[str, str] | None = None
) -> str:
    """Append escaped names, and selectors for equal ``fields`` and ``labels``, to a trusted path.

    ``api_path("/api/v1/namespaces", namespace, "pods", fields={"spec.nodeName": node})``. Raises ``ApiRefused`` with
    status 400 for a name or label that no object can have.
    """
    path = "/".join([base, *map(_segment, segments)])
    query = {"fieldSelector": field_selector(fields or {}), "labelSelector": label_selector(labels or {})}
    encoded = urlencode({key: value for key, value in query.items() if value}, errors="replace")
    return f"{path}?{encoded}" if encoded else path


def field_selector(fields: Mapping[str, str]) -> str:
    """Return the selector for objects with all these field values, which may be any text."""
    # A backslash escapes the characters that have a meaning in a selector: itself, the comma and the equals sign.
    return ",".join(name + "=" + re.sub(r"[\\,=]", r"\\\g<0>", value) for name, value in fields.items())


def label_selector(labels: Mapping[str, str]) -> str:
    """Return the selector for objects with all these labels. Raises ``ApiRefused``: this syntax has no escapes."""
    for key, value in labels.items():
        if not (_LABEL_KEY.fullmatch(key) and _LABEL_VALUE.fullmatch(value)):
            rule = "a name or value has up to 63 letters, digits, '-', '_' and '.'"
            raise ApiRefused(f"{key!r}: {value!r} cannot be a label: {rule}", status=_BAD_REQUEST)
    return ",".join(f"{key}={value}" for key, value in labels.items())


def _segment(name: str) -> str:
    """Return an object's name as one segment of a path. Raises ``ApiRefused``."""
    # Escaping would not do for these: the API server decodes a path before it splits it.
    if name in ("", ".", "..") or "/" in name or "%" in name or not name.isprintable():
        rule = "a name is printable text without '/' and '%', and is not empty, '.' or '..'"
        raise ApiRefused(f"{name!r} cannot be the name of an object or namespace: {rule}", status=_BAD_REQUEST)
    return quote(name, safe=":")
