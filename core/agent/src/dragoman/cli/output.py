"""Command output: tables for people, JSON and YAML for programs."""

from __future__ import annotations

import contextlib
import errno
import json
import os
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any

import click

from dragoman_kit.terminal import table

FULL = frozenset({errno.ENOSPC, errno.EDQUOT, errno.EFBIG, errno.EIO})
"""Errors of a full or failing output device."""


def output_option(*more: str) -> Callable[[Callable[..., Any]], Callable[..., Any]]:
    """Return the option ``-o`` with ``table``, ``json``, ``yaml`` and any further formats."""
    formats = click.Choice(["table", "json", "yaml", *more])
    return click.option("-o", "--output", type=formats, default="table", show_default=True, help="Output format.")


@contextlib.contextmanager
def complete() -> Iterator[None]:
    """Exit with a one-line error if the output could not be written in full."""
    try:
        try:
            yield
        finally:
            # A flush at interpreter exit would fail too late to be reported.
            if sys.stdout is not None:
                sys.stdout.flush()
    except OSError as error:
        if error.errno not in FULL:
            raise
        with contextlib.suppress(OSError):
            click.echo(f"Error: cannot write: {error.strerror}", err=True)
        # Otherwise the interpreter retries the flush at exit and prints its own error.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        raise SystemExit(1) from None


def waiting(timeout: float) -> Callable[[str], None]:
    """Return a callback that reports a slow operation and its timeout in seconds."""
    return lambda what: click.echo(f"Waiting for {what}, {timeout:g} s at most", err=True)


def show(columns: Sequence[str], rows: Iterable[Sequence[Any]], output: str = "table") -> None:
    """Print rows of JSON values. ``columns`` are the keys in JSON; ``failedFrees`` heads a table as FAILED FREES."""
    if output in {"json", "yaml"}:
        dump([dict(zip(columns, row, strict=True)) for row in rows], output)
    else:
        for line in table(columns, rows):
            click.echo(line)


def plain(record: object) -> Any:
    """Return a record as JSON data."""
    import msgspec  # noqa: PLC0415 - not needed for --help

    return msgspec.json.decode(msgspec.json.encode(record))


def dump(value: Any, output: str) -> None:
    """Print a JSON value as ``json`` or ``yaml``."""
    if output == "yaml":
        from dragoman_kit.documents import to_yaml  # noqa: PLC0415 - not needed for --help

        click.echo(to_yaml(value), nl=False)
    else:
        click.echo(json.dumps(value, indent=2, ensure_ascii=False))
