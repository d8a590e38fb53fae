"""Rows in aligned columns."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

from dragoman_kit.terminal import printable


def table(columns: Sequence[str], rows: Iterable[Sequence[Any]]) -> str:
    """Lay out rows under a header. An empty column is omitted, and a missing value is ``-``."""
    lines = [[name.upper() for name in columns], *([_cell(value) for value in row] for row in rows)]
    filled = [column for column in zip(*lines, strict=True) if len(lines) == 1 or set(column[1:]) != {"-"}]
    widths = [max(map(len, column)) for column in filled]
    return "\n".join("  ".join(map(str.ljust, line, widths)).rstrip() for line in zip(*filled, strict=True))


def _cell(value: Any) -> str:
    if value is None or value == "":
        return "-"
    return printable(str(value))
