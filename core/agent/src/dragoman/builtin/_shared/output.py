"""The option ``-o``: tables for people, JSON and YAML for programs."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import Any

import click
import msgspec

from dragoman.cli.output import dump
from dragoman_kit.terminal import table


def output_option(*more: str) -> Callable[[Callable[..., Any]], Callable[..., Any]]:
    """Return the option ``-o`` with ``table``, ``json``, ``yaml`` and any further formats."""
    formats = click.Choice(["table", "json", "yaml", *more])
    return click.option("-o", "--output", type=formats, default="table", show_default=True, help="Output format.")


def show(columns: Sequence[str], rows: Iterable[Sequence[Any]], output: str = "table") -> None:
    """Print rows of JSON values. ``columns`` are the keys in JSON; ``failedFrees`` heads a table as FAILED FREES."""
    if output in {"json", "yaml"}:
        dump([dict(zip(columns, row, strict=True)) for row in rows], output)
    else:
        for line in table(columns, rows):
            click.echo(line)


def plain(record: object) -> Any:
    """Return a record as JSON data."""
    return msgspec.json.decode(msgspec.json.encode(record))
