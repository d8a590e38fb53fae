"""Renders a text table, under the name of earlier releases. New code uses ``dragoman_kit.commands.terminal.table``."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

from dragoman_kit.commands import terminal


def table(columns: Sequence[str], rows: Iterable[Sequence[Any]]) -> str:
    """Return a table without its empty columns."""
    return "\n".join(terminal.table(columns, rows, omit_empty=True))
