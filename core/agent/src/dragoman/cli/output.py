"""Turns output that a full or failing disk has cut short into an error."""

import contextlib
import errno
import os
import sys
from collections.abc import Iterator

import click

WRITE_ERRNOS = frozenset({errno.ENOSPC, errno.EDQUOT, errno.EFBIG, errno.EIO})
"""Errors of a full or failing output device."""


@contextlib.contextmanager
def reporting_write_errors() -> Iterator[None]:
    """Exit with a one-line error if the output could not be written in full."""
    try:
        try:
            yield
        finally:
            # A flush at interpreter exit would fail too late to be reported.
            if sys.stdout is not None:
                sys.stdout.flush()
    except OSError as error:
        if error.errno not in WRITE_ERRNOS:
            raise
        with contextlib.suppress(OSError):
            click.echo(f"Error: cannot write: {error.strerror}", err=True)
        # Otherwise the interpreter retries the flush at exit and prints its own error.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        raise SystemExit(1) from None
