"""Chooses the API server that a command talks to, and connects to it.

The options ``--kubeconfig`` and ``--context`` win, then the settings, then the environment. If none names a cluster,
a running ``dragoman sandbox`` is used.
"""

import os
from contextlib import AbstractContextManager
from dataclasses import replace
from pathlib import Path

import click

from dragoman.aio.timeouts import DEFAULT_WAIT, WaitPolicy
from dragoman.cli.formats import waiting
from dragoman.cli.options import Options
from dragoman.control import sandboxes
from dragoman.kube.client.access import Access
from dragoman.settings import Settings, cluster_wide
from dragoman_hookspecs import Connection, DragomanError
lazy from dragoman.kube.blocking_client import connected


def cluster_settings(options: Options) -> Settings:
    """Load the settings for a command that needs only the driver name and the API server.

    If they are invalid, load them as the controller does, which ignores errors in the parts that only agents use.
    """
    try:
        return options.load().settings
    except DragomanError:
        return cluster_wide.load(options.source)


def open_cluster(
    ctx: click.Context, kubeconfig: Path | None, context: str | None, request_timeout: float | None = None
) -> AbstractContextManager[Connection]:
    """Connect to the API server that the arguments name, or else the settings, the environment or a sandbox."""
    timeout = request_timeout or DEFAULT_WAIT.timeout
    access = named_access(kubeconfig, context) or _default_access(ctx)
    wait_policy = WaitPolicy(timeout=timeout, notify=waiting(timeout))
    return connected(replace(access, wait_policy=wait_policy), manager="dragoman")


def named_access(kubeconfig: Path | None, context: str | None) -> Access | None:
    """Return the API server that ``--kubeconfig`` and ``--context`` name, or None if neither names one."""
    if kubeconfig is None and context is None:
        return None
    return _preferring_kubeconfig(Access(kubeconfig=kubeconfig, context=context))


def configured_access(settings: Settings) -> Access:
    """Return the API server that the settings name, or else the environment."""
    return _preferring_kubeconfig(Access(server=settings.kubernetes.server, kubeconfig=settings.kubernetes.kubeconfig))


def _preferring_kubeconfig(access: Access) -> Access:
    """Let a context or ``$KUBECONFIG`` win over a pod's service account.

    A CI job often runs in a pod of one cluster, and works on another.
    """
    if access.context or os.environ.get("KUBECONFIG"):
        return replace(access, service_account=None)
    return access


def _default_access(ctx: click.Context) -> Access:
    """Return the API server for a command without ``--kubeconfig`` and ``--context``."""
    options = ctx.find_object(Options) or Options()
    access = configured_access(cluster_settings(options))
    if options.config is not None:
        # ``--config`` may name a sandbox's settings file. The socket of its API server is then in the same folder.
        socket = options.config.with_name(sandboxes.API_SOCKET)
        return replace(access, socket=socket) if socket.is_socket() else access

    if access.server or access.kubeconfig or _environment_names_a_cluster():
        if folders := sandboxes.running():
            _note(ctx, f"using your cluster; for the sandbox, {' or '.join(map(sandboxes.export, folders))}")
    elif folder := sandboxes.only():
        _note(ctx, f"there is no kubeconfig, so using the sandbox in {folder}")
        return Access(server="http://sandbox", socket=folder / sandboxes.API_SOCKET)
    return access


def _environment_names_a_cluster() -> bool:
    # Unlike pathlib, ``expanduser`` does not raise for a user without a home folder.
    default = os.path.lexists(os.path.expanduser("~/.kube/config"))  # noqa: PTH111
    return default or any(map(os.environ.get, ("KUBECONFIG", "KUBERNETES_SERVICE_HOST")))


def _note(ctx: click.Context, text: str) -> None:
    """Print a note only once, although a command may connect several times."""
    if ctx.meta.get(__name__) != text:
        ctx.meta[__name__] = text
        click.echo(f"Note: {text}", err=True)
