"""Prints a command's results in the format that ``-o`` selects: tables for people, JSON and YAML for programs."""

import json
import shutil
import sys
from collections.abc import Callable, Collection, Iterable, Sequence
from typing import Any

import click
import msgspec

from dragoman.cli import narrow_tables
from dragoman_kit.commands.terminal import table
lazy from dragoman_kit.documents import to_yaml


def output_option(*more: str) -> Callable[[Callable[..., Any]], Callable[..., Any]]:
    """Return the option ``-o`` with ``table``, ``json``, ``yaml`` and any further formats."""
    formats = click.Choice(["table", "json", "yaml", *more])
    return click.option("-o", "--output", type=formats, default="table", show_default=True, help="Output format.")


def show(
    columns: Sequence[str],
    rows: Iterable[Sequence[Any]],
    output: str = "table",
    minor: Collection[str] | None = None,
    late: Collection[str] = (),
) -> None:
    """Print rows of JSON values. ``columns`` are the keys in JSON; ``failedFrees`` heads a table as FAILED FREES.

    With ``minor``, a plain table is fitted to the terminal, and may lose those columns, or show the ``late`` ones last.
    """
    if output in {"json", "yaml"}:
        dump([dict(zip(columns, row, strict=True)) for row in rows], output)
    elif output == "table" and minor is not None and sys.stdout.isatty():
        width = shutil.get_terminal_size().columns
        click.echo("\n".join(narrow_tables.fitted(columns, list(rows), minor, width, late)))
    else:
        for line in table(columns, rows):
            click.echo(line)


def plain(record: object) -> Any:
    """Return a record as JSON data."""
    return msgspec.json.decode(msgspec.json.encode(record))


def waiting(timeout: float) -> Callable[[str], None]:
    """Return a callback that reports a slow operation and its timeout in seconds."""
    return lambda what: click.echo(f"Waiting for {what}, {timeout:g} s at most", err=True)


def dump(value: Any, output: str) -> None:
    """Print a JSON value as ``json`` or ``yaml``."""
    if output == "yaml":
        click.echo(to_yaml(value), nl=False)
    else:
        # A file name that is not UTF-8 has surrogates, which must become JSON's escapes instead of raw bytes.
        click.echo(json.dumps(value, indent=2, ensure_ascii=False).encode(errors="backslashreplace").decode())
