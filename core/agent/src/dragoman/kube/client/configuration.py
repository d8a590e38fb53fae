"""Finds the API server and the credentials for it, in a kubeconfig or a pod's service account, and connects to it."""

import asyncio
import os
from pathlib import Path

from dragoman.kube.client import credentials, kubeconfig
from dragoman.kube.client.access import Access
from dragoman.kube.client.errors import AccessError
from dragoman.kube.client.kubeconfig import Context
from dragoman.kube.client.transport import Transport
from dragoman.model.errors import Refused


async def open_transport(access: Access, *, connections: int) -> Transport:
    """Load the configuration and the first credentials. Raises ``Refused`` if they are unusable."""
    loop = asyncio.get_running_loop()

    def reload(context: Context) -> credentials.Credentials:
        """Load new credentials. The transport calls this in a request's thread, never in the event loop."""
        if not _runs_plugin(context):
            return credentials.load(context)
        return asyncio.run_coroutine_threadsafe(_load(access, context), loop).result()

    try:
        context = _context(access)
        return Transport(context, await _load(access, context), lambda: reload(context), connections=connections)
    except AccessError as error:
        raise Refused(f"no access to a Kubernetes API server: {error}: {_hint(access)}") from None


def _hint(access: Access) -> str:
    if access.kubeconfig:
        return f"check {access.kubeconfig}"
    if os.environ.get("KUBECONFIG"):
        return "check KUBECONFIG"
    return "set KUBECONFIG or kubernetes.kubeconfig"


def _runs_plugin(context: Context) -> bool:
    """Return whether the kubeconfig gets its credentials from an exec plugin or an auth provider."""
    return "exec" in context.user or "auth-provider" in context.user


async def _load(access: Access, context: Context) -> credentials.Credentials:
    """Load the credentials. A plugin may block, so it runs in a thread and with a timeout."""
    if not _runs_plugin(context):
        return credentials.load(context)
    what = "the kubeconfig's exec plugin"
    try:
        return await access.wait_policy.run_blocking(f"{what} to return credentials", lambda: credentials.load(context))
    except TimeoutError:
        raise AccessError(f"{what} returned no credentials within {access.wait_policy.timeout:g} s") from None


def _context(access: Access) -> Context:
    """Return the cluster and the user from the first source that applies.

    The order is: an explicit server, an explicit kubeconfig, a pod's service account, ``$KUBECONFIG``, the default one.
    """
    if access.server:
        return Context({"server": access.server}, socket=access.socket)

    host, folder = os.environ.get("KUBERNETES_SERVICE_HOST"), access.service_account
    if access.kubeconfig or not host or folder is None:
        names = str(access.kubeconfig or os.environ.get("KUBECONFIG") or "~/.kube/config").split(os.pathsep)
        # Unlike pathlib, ``expanduser`` does not raise for a user without a home folder.
        files = [Path(os.path.expanduser(name)) for name in names if name]  # noqa: PTH111
        existing = list(filter(os.path.exists, files))
        return kubeconfig.load(existing or files, access.context)  # if none exists, the error names the first

    port = os.environ.get("KUBERNETES_SERVICE_PORT") or "443"
    server = f"https://[{host}]:{port}" if ":" in host else f"https://{host}:{port}"
    cluster = {"server": server, "certificate-authority": str(folder / "ca.crt")}
    return Context(cluster, {"tokenFile": str(folder / "token")})
