"""Renders a dataclass of the plugin API as its docstring and a table of its fields.

In the docstring, a sentence that starts with a field's name and a colon begins that field's meaning. The meaning ends
at the next such sentence, or with the paragraph. All other text stays outside the table. A docstring gives
a meaning to every field or to none.
"""

from __future__ import annotations

import dataclasses
import inspect
import re
from typing import Any

from dragoman_hookspecs import Parameters, json_key


def describe(kind: type) -> str:
    """Return Markdown. A column that would be empty is left out. Raises ``ValueError`` for an empty meaning."""
    paragraphs, meanings = _split(kind)
    for base in kind.__mro__[1:]:
        if dataclasses.is_dataclass(base):
            inherited = f"see [`{base.__name__}`](#{base.__name__.lower()})"
            meanings = {field.name: inherited for field in dataclasses.fields(base)} | meanings
    fields = dataclasses.fields(kind)
    if kind is Parameters:
        meanings |= {each.name: f"[`{json_key(each.name)}`](parameters.md)" for each in fields if each.name != "own"}
    missing = [field.name for field in fields if field.name not in meanings]
    if meanings and missing:
        raise ValueError(
            f"the docstring of {kind.__name__} gives no meaning for {', '.join(missing)}: "
            f"add a sentence for each, such as '``{missing[0]}``: what it holds.'"
        )
    columns = {
        "field": [f"`{field.name}`" for field in fields],
        "type": [f"`{field.type}`" for field in fields],
        "default": [_default(field) for field in fields],
        "meaning": [meanings.get(field.name, "") for field in fields],
    }
    rows = zip(*([heading, "---", *cells] for heading, cells in columns.items() if any(cells)), strict=True)
    table = "\n".join("| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |" for row in rows)
    return "\n\n".join([*paragraphs[:1], table, *paragraphs[1:]]) + "\n"


def _split(kind: type) -> tuple[list[str], dict[str, str]]:
    """Return the docstring's general paragraphs, and the meanings by field."""
    names = "|".join(field.name for field in dataclasses.fields(kind))
    paragraphs: list[str] = []
    meanings: dict[str, str] = {}
    for paragraph in (inspect.getdoc(kind) or "").replace("``", "`").split("\n\n"):
        general, *rest = re.split(rf"(?:^|(?<=\.) )`({names})`: ", " ".join(paragraph.split()))
        paragraphs += [general] if general else []
        meanings |= zip(rest[::2], rest[1::2], strict=True)
    return paragraphs, meanings


def _default(field: dataclasses.Field[Any]) -> str:
    """Return the default of a field, if it has one; ``…`` where it is not short."""
    if field.default is dataclasses.MISSING and field.default_factory is dataclasses.MISSING:
        return ""
    value = field.default if field.default_factory is dataclasses.MISSING else field.default_factory()
    return f"`{value!r}`" if value in (None, {}) or isinstance(value, str | int | float | tuple) else "…"
