"""Finds the values that Flux, envsubst or a template engine has yet to fill in."""

from __future__ import annotations

import re
from typing import Any, Final

_VARIABLE: Final = re.compile(r"\$\{\w|\{[{%]")


def has_variable(text: str) -> bool:
    """Return whether any part of a text has yet to be filled in."""
    return _VARIABLE.search(text) is not None


def is_variable(body: Any, path: str) -> bool:
    """Return whether the value at a finding's path, such as ``spec.containers[0].name``, has a variable."""
    return _is_variable(body, path.replace("[", ".").replace("]", "") + ".")


def _is_variable(value: Any, rest: str) -> bool:
    if not rest:
        return isinstance(value, str) and has_variable(value)
    children = dict(enumerate(value)) if isinstance(value, list) else value
    # A key may contain dots, so the path cannot be split.
    for key, child in children.items() if isinstance(children, dict) else ():
        if rest.startswith(f"{key}.") and _is_variable(child, rest.removeprefix(f"{key}.")):
            return True
    return False
