"""Terminal output of commands: a status line for slow work, and escaping of untrusted text."""

from __future__ import annotations

import shutil
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Final

_INTERVAL: Final = 0.1
_ERASE_LINE: Final = "\r\x1b[K"


@contextmanager
def status_line(delay: float = 0.5) -> Iterator[Callable[[str], None]]:
    """Yield a function that shows a text on standard error in place of the last one; erase it at the end.

    Nothing is shown in the first ``delay`` seconds, or if standard error is not a terminal.
    """
    stream, due, shown = sys.stderr, time.monotonic() + delay, False
    terminal = stream.isatty()

    def show(text: str) -> None:
        nonlocal due, shown
        if terminal and (now := time.monotonic()) >= due:
            due, shown = now + _INTERVAL, True
            # A line that wraps cannot be erased.
            stream.write(_ERASE_LINE + printable(text)[1 - shutil.get_terminal_size().columns :])
            stream.flush()

    try:
        yield show
    finally:
        if shown:
            stream.write(_ERASE_LINE)
            stream.flush()


def printable(text: str) -> str:
    """Escape control characters, so that a name from a file or a cluster cannot drive the terminal."""
    return text if text.isprintable() else "".join(c if c.isprintable() else ascii(c)[1:-1] for c in text)
