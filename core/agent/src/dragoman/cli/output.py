"""Output of commands: JSON and YAML, progress, and a full disk."""

from __future__ import annotations

import contextlib
import errno
import json
import os
import sys
from collections.abc import Callable, Iterator
from typing import Any

import click

FULL = frozenset({errno.ENOSPC, errno.EDQUOT, errno.EFBIG, errno.EIO})
"""Errors of a full or failing output device."""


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


def dump(value: Any, output: str) -> None:
    """Print a JSON value as ``json`` or ``yaml``."""
    if output == "yaml":
        from dragoman_kit.documents import to_yaml  # noqa: PLC0415 - not needed for --help

        click.echo(to_yaml(value), nl=False)
    else:
        click.echo(json.dumps(value, indent=2, ensure_ascii=False))
