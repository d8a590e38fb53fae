"""Finds the values that Flux, envsubst or a template engine has yet to fill in, such as ``${VLAN}``.

In a repository, ``dragoman config check`` reports such a value as not checked instead of as an error.
"""

import re
from collections.abc import Iterator
from typing import Any, Final

_VARIABLE: Final = re.compile(r"\$\{\w|\{[{%]")
"""The start of ``${NAME}``, ``{{`` or ``{%``."""


def has_variable(text: str) -> bool:
    """Return whether any part of a text has yet to be filled in."""
    return _VARIABLE.search(text) is not None


def is_variable(body: Any, path: str) -> bool:
    """Return whether the value at a finding's path, such as ``spec.containers[0].name``, has a variable."""
    return any(not rest and has_variable(text) for text, rest in _strings_on(body, _as_keys(path)))


def is_in_variable_text(body: Any, path: str) -> bool:
    """Like ``is_variable``, for a path that may continue inside a string, as it does in a definition's JSON."""
    return any(has_variable(text) for text, _ in _strings_on(body, _as_keys(path)))


def _as_keys(path: str) -> str:
    """End each key of a path with a dot: ``spec.ports[0].name`` becomes ``spec.ports.0.name.``."""
    return path.replace("[", ".").replace("]", "") + "."


def _strings_on(value: Any, rest: str) -> Iterator[tuple[str, str]]:
    """Yield the strings that a path leads to, each with the rest of the path."""
    if isinstance(value, str):
        yield value, rest
    children = dict(enumerate(value)) if isinstance(value, list) else value
    if not isinstance(children, dict):
        return
    # A key may contain dots, so the path cannot be split.
    for key, child in children.items():
        if rest.startswith(f"{key}."):
            yield from _strings_on(child, rest.removeprefix(f"{key}."))
