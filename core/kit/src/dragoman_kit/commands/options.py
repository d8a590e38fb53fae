"""Options for a plugin's command that reads a cluster or manifests. They are named like those of kubectl."""

from pathlib import Path

import click

from dragoman_hookspecs import rules
from dragoman_kit.commands import _durations

__all__ = ["MANIFESTS", "context", "files", "kubeconfig", "namespace", "request_timeout"]

MANIFESTS = click.Path(path_type=Path, exists=True, allow_dash=True)
"""The type of an argument that names a file, a folder or - (standard input)."""


def namespace(_ctx: click.Context, _parameter: click.Parameter, value: str | None) -> str | None:
    """Check the value of ``--namespace``, as its callback. An empty one counts as not given."""
    if value and (error := rules.dns_label(value)):
        raise click.BadParameter(error)
    return value or None


def _seconds(_ctx: click.Context, _parameter: click.Parameter, value: str | None) -> float | None:
    try:
        return None if value is None else _durations.seconds(value)
    except ValueError as error:
        raise click.BadParameter(str(error)) from error


files = click.option(
    "-f",
    "--filename",
    "files",
    multiple=True,
    type=MANIFESTS,
    metavar="FILE",
    help="Read a file, a folder or - (standard input) instead of a cluster. May be repeated.",
)
kubeconfig = click.option(
    "--kubeconfig",
    type=click.Path(path_type=Path, exists=True, dir_okay=False),
    metavar="FILE",
    help="The cluster's kubeconfig. [default: from the settings, the environment or the pod]",
)
context = click.option("--context", help="A context of the kubeconfig.")
request_timeout = click.option(
    "--request-timeout",
    callback=_seconds,
    metavar="TIME",
    help="Timeout of one API request, such as 30s or 2m. [default: 60s]",
)
