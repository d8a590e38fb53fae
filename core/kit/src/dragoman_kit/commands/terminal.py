"""Terminal output of commands: tables, a status line for slow work, and escaping of untrusted text."""

import json
import re
import shutil
import sys
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from typing import Final

from dragoman_kit.wording import some

__all__ = ["node_names", "printable", "status_line", "table"]

_EMPTY: Final = "-"
_INTERVAL: Final = 0.1
_ERASE_LINE: Final = "\r\x1b[K"


@contextmanager
def status_line(delay: float = 0.5) -> Iterator[Callable[[str], None]]:
    """Yield a function that shows a text on standard error in place of the last one; erase it at the end.

    Nothing is shown in the first ``delay`` seconds, or if standard error is not a terminal.
    """
    stream = sys.stderr
    is_terminal = stream.isatty()
    due = time.monotonic() + delay
    shown = False

    def show(text: str) -> None:
        nonlocal due, shown
        if is_terminal and (now := time.monotonic()) >= due:
            due = now + _INTERVAL
            shown = True
            # Only the end of a long text is shown, because a line that wraps cannot be erased.
            width = shutil.get_terminal_size().columns - 1
            stream.write(_ERASE_LINE + printable(text)[-width:])
            stream.flush()

    try:
        yield show
    finally:
        if shown:
            stream.write(_ERASE_LINE)
            stream.flush()


def printable(text: str) -> str:
    """Escape control characters, so that a name from a file or a cluster cannot drive the terminal."""
    return text if text.isprintable() else "".join(char if char.isprintable() else ascii(char)[1:-1] for char in text)


def node_names(names: Sequence[str]) -> str:
    """Name a few nodes, and count the others: ``node a``, or ``nodes a, b, c and 2 more``."""
    return f"{'nodes' if names[1:] else 'node'} {some(names)}"


def table(
    columns: Sequence[str], rows: Iterable[Sequence[object]], *, omit_empty: bool = False, max_width: int = 120
) -> list[str]:
    """Return the lines of a table with aligned columns. The column ``failedFrees`` is headed FAILED FREES.

    A missing or empty value is ``-``, a boolean is ``yes`` or ``no``, and a list of strings is joined by commas.
    ``omit_empty`` leaves out the columns in which no row has a value. A cell longer than ``max_width`` overflows its
    column, so that it does not push the other rows off the screen.
    """
    header = [re.sub(r"(?<=[a-z])(?=[A-Z])", " ", column).upper() for column in columns]

    # Turn the rows into columns, to filter and measure them. The last line turns them back into rows.
    all_columns = zip(header, *(map(_cell, row) for row in rows), strict=True)  # each with its heading first
    shown = [column for column in all_columns if not (omit_empty and set(column[1:]) == {_EMPTY})]
    widths = [max((len(cell) for cell in column if len(cell) <= max_width), default=0) for column in shown]
    return ["  ".join(map(str.ljust, line, widths, strict=True)).rstrip() for line in zip(*shown, strict=True)]


def _cell(value: object) -> str:
    match value:
        case None:
            text = ""
        case bool():
            text = "yes" if value else "no"
        case list() | tuple() if all(isinstance(item, str) for item in value):
            text = ", ".join(value)
        case list() | tuple() | dict():
            text = json.dumps(value, ensure_ascii=False) if value else ""
        case _:
            text = str(value)
    return printable(text) or _EMPTY
