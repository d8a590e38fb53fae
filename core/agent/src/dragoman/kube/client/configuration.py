"""Finds the API server and the credentials for it, in a kubeconfig or a pod's service account, and connects to it."""

from __future__ import annotations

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

    def reload() -> credentials.Credentials:
        if not _runs_plugin(context):
            return credentials.load(context)
        return asyncio.run_coroutine_threadsafe(_load(access, context), loop).result()

    try:
        context = _context(access)
        return Transport(context, await _load(access, context), reload, connections=connections)
    except AccessError as error:
        named = access.kubeconfig or (os.environ.get("KUBECONFIG") and "KUBECONFIG")
        hint = f"check {named}" if named else "set KUBECONFIG or kubernetes.kubeconfig"
        raise Refused(f"no access to a Kubernetes API server: {error}: {hint}") from None


def _runs_plugin(context: Context) -> bool:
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
    """Return the cluster and the user from the first source that applies, in the order that ``Access`` describes."""
    if access.server:
        return Context({"server": access.server}, socket=access.socket)

    host, folder = os.environ.get("KUBERNETES_SERVICE_HOST"), access.service_account
    if access.kubeconfig or not host or folder is None:
        names = str(access.kubeconfig or os.environ.get("KUBECONFIG") or "~/.kube/config").split(os.pathsep)
        files = [Path(os.path.expanduser(name)) for name in names if name]  # noqa: PTH111 - pathlib needs a home
        return kubeconfig.load(list(filter(os.path.exists, files)) or files, access.context)

    port = os.environ.get("KUBERNETES_SERVICE_PORT") or "443"
    server = f"https://[{host}]:{port}" if ":" in host else f"https://{host}:{port}"
    cluster = {"server": server, "certificate-authority": str(folder / "ca.crt")}
    return Context(cluster, {"tokenFile": str(folder / "token")})
