"""Access to the API server for commands."""

from __future__ import annotations

from contextlib import AbstractContextManager
from pathlib import Path

import click

from dragoman.aio.timeouts import DEFAULT_WAIT, WaitPolicy
from dragoman.builtin._shared import cluster_wide
from dragoman.builtin._shared.output import waiting
from dragoman.cli.main import Options
from dragoman.config import Settings
from dragoman.kube.client.access import Access
from dragoman_hookspecs import Connection, DragomanError


def cluster_settings(options: Options) -> Settings:
    """Load the settings for a command that needs only the driver name and the API server."""
    try:
        return options.load().settings
    except DragomanError:
        return cluster_wide.load(options.source)


def open_cluster(
    ctx: click.Context, kubeconfig: Path | None, context: str | None, request_timeout: float | None = None
) -> AbstractContextManager[Connection]:
    """Connect to the API server that the arguments name, or else to that of the settings."""
    from dragoman.builtin._shared.blocking_client import connected  # noqa: PLC0415 - commands on a node need no API client

    timeout = request_timeout or DEFAULT_WAIT.timeout
    wait_policy = WaitPolicy(timeout=timeout, notify=waiting(timeout))
    if kubeconfig is not None or context is not None:
        return connected(Access(kubeconfig=kubeconfig, context=context, wait_policy=wait_policy), manager="dragoman")
    settings = cluster_settings(ctx.find_object(Options) or Options()).kubernetes
    access = Access(server=settings.server, kubeconfig=settings.kubeconfig, wait_policy=wait_policy)
    return connected(access, manager="dragoman")
