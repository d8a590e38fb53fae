"""The output of ``dragoman allocations --verify``."""

from __future__ import annotations

import time

import click

from dragoman.cli.agent_client import ask_for
from dragoman.cli.formats import plain, show
from dragoman.cli.options import Options
from dragoman.status.views import VerifyResult
from dragoman_kit.commands.terminal import printable

COLUMNS = ("claim", "device", "share", "ledger", "kernel", "kubelet", "claimStatus", "differences")


def compare(options: Options, output: str) -> int:
    """Print how ledger, kernel, kubelet and claim status compare, and return the exit code.

    The code is 3 if they differ, else 1 if a source could not be read, else 0.
    """
    answer = ask_for(VerifyResult, options, "verify", seconds=150)
    if any(row.differences for row in answer.rows):
        # The sources are not read at one instant, so a pod that starts or stops causes a brief difference. Ask again.
        time.sleep(1)
        answer = ask_for(VerifyResult, options, "verify", seconds=150)

    show(COLUMNS, [[row[column] for column in COLUMNS] for row in plain(answer.rows)], output)
    for source, reason in answer.unread.items():
        click.echo(printable(f"Warning: {source} was not compared: {reason}"), err=True)
    differing = [row for row in answer.rows if row.differences]
    click.echo(f"{len(answer.rows)} checked, {len(differing)} with differences", err=True)
    if differing:
        return 3
    return 1 if answer.unread else 0
