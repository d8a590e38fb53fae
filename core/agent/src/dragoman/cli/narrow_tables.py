"""Fits a wide table to the terminal without cutting a value: it leaves out minor columns, and wraps the last ones."""

import itertools
import textwrap
from collections.abc import Collection, Sequence
from typing import Any, Final

from dragoman_kit.commands.terminal import table

_GAP: Final = 2
_INDENT: Final = "    "
_NARROWEST: Final = 24
"""The least width in which the last column is wrapped. With less, its values go below their row."""


def fitted(
    columns: Sequence[str],
    rows: Sequence[Sequence[Any]],
    minor: Collection[str],
    width: int,
    late: Collection[str] = (),
) -> list[str]:
    """Return the lines of a table. If it is too wide, its ``minor`` and its empty columns are left out.

    The ``late`` columns then move to the end. The values of columns that still do not fit go below their row, each
    after its column's name.
    """
    lines = table(columns, rows)
    if max(map(len, lines)) <= width:
        return lines

    kept = [
        index
        for index, column in enumerate(columns)
        if column not in minor and (not rows or any(row[index] not in (None, "", [], {}) for row in rows))
    ]
    kept.sort(key=lambda index: columns[index] in late)
    cells = [table([columns[index]], [[row[index]] for row in rows]) for index in kept]  # each with its heading first
    widths = [max(map(len, column)) + _GAP for column in cells]
    fitting = max(1, sum(end - _GAP <= width for end in itertools.accumulate(widths)))  # a number of columns
    room = width - sum(widths[:fitting])
    headings = [column[0] for column in cells[fitting:]]
    longest_word = max(len(word) for cell in cells[-1] for word in cell.split())
    wraps_last_column = len(headings) == 1 and room >= max(_NARROWEST, longest_word)

    lines = []
    for number, line in enumerate(zip(*cells, strict=True)):
        start, rest = "".join(map(str.ljust, line[:fitting], widths, strict=False)), line[fitting:]
        if wraps_last_column:
            lines += _wrapped(rest[0], width, start, " " * len(start))
            continue
        lines.append(start.rstrip())
        is_header = number == 0
        for heading, value in zip(headings, rest, strict=True):
            if not is_header and value != "-":
                lines += _wrapped(value, width, f"{_INDENT}{heading.lower()}: ", _INDENT)
    return lines


def _wrapped(text: str, width: int, start: str, margin: str) -> list[str]:
    return textwrap.wrap(
        text, width, initial_indent=start, subsequent_indent=margin, break_long_words=False, break_on_hyphens=False
    )
