"""Renders a dataclass of the plugin API as its docstring and a table of its fields, for ``docs/extend/hooks``.

A field's meaning is the docstring that follows the field. A class describes every field or none.
"""

import ast
import dataclasses
import inspect
import itertools
from annotationlib import Format, get_annotations
from typing import Any

from dragoman_hookspecs import Parameters, json_key


def describe(kind: type) -> str:
    """Return Markdown. A column that would be empty is left out. Raises ``ValueError`` for an empty meaning."""
    fields = dataclasses.fields(kind)
    meanings = _meanings(kind)
    missing = [field.name for field in fields if not meanings.get(field.name)]
    if meanings and missing:
        raise ValueError(f"{kind.__name__} gives no meaning for {', '.join(missing)}: add a docstring below each field")

    types: dict[str, str] = {}
    for base in reversed(kind.__mro__):
        types |= get_annotations(base, format=Format.STRING)

    columns = {
        "field": [f"`{field.name}`" for field in fields],
        "type": [f"`{types[field.name]}`" for field in fields],
        "default": [_default(field) for field in fields],
        "meaning": [meanings.get(field.name, "") for field in fields],
    }
    # Each column gets its heading and the rule below it. `zip` then turns the columns into rows.
    filled_columns = [[heading, "---", *cells] for heading, cells in columns.items() if any(cells)]
    lines = []
    for row in zip(*filled_columns, strict=True):
        escaped = [cell.replace("|", r"\|") for cell in row]
        lines.append("| " + " | ".join(escaped) + " |")
    table = "\n".join(lines)

    summary, *details = map(one_line, (inspect.getdoc(kind) or "").split("\n\n"))
    return "\n\n".join([summary, table, *details]) + "\n"


def field_docstrings(kind: type) -> dict[str, str]:
    """Return the docstrings of a dataclass's own and inherited fields by name, each as one line of Markdown."""
    docstrings = {}
    for base in filter(dataclasses.is_dataclass, reversed(kind.__mro__)):
        # Python discards these strings when it compiles the class, so they are read from the source.
        (definition,) = ast.parse(inspect.getsource(base)).body
        assert isinstance(definition, ast.ClassDef)
        for statements in itertools.pairwise(definition.body):
            match statements:
                case ast.AnnAssign(target=ast.Name(id=name)), ast.Expr(value=ast.Constant(value=str(text))):
                    docstrings[name] = one_line(text)
    return docstrings


def one_line(text: str) -> str:
    """Join the lines of a docstring; reST literals become Markdown code."""
    return " ".join(text.split()).replace("``", "`")


def _meanings(kind: type) -> dict[str, str]:
    """Return the table's last column by field. A field that is described elsewhere gets a link to that place."""
    meanings = field_docstrings(kind)

    for base in filter(dataclasses.is_dataclass, kind.__mro__[1:]):
        for field in dataclasses.fields(base):
            meanings[field.name] = f"see [`{base.__name__}`](#{base.__name__.lower()})"

    if kind is Parameters:
        for field in dataclasses.fields(kind):
            meanings.setdefault(field.name, f"[`{json_key(field.name)}`](../../reference/parameters.md)")
    return meanings


def _default(field: dataclasses.Field[Any]) -> str:
    """Return the default of a field, if it has one; ``…`` where it is not short."""
    if field.default is dataclasses.MISSING and field.default_factory is dataclasses.MISSING:
        return ""
    value = field.default if field.default_factory is dataclasses.MISSING else field.default_factory()
    is_short = value in (None, {}) or isinstance(value, str | int | float | tuple)
    return f"`{value!r}`" if is_short else "…"
