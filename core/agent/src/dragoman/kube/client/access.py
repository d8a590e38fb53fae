"""The options that say how to find the API server.

This module does not import the official client, which most commands do not need.
"""

from dataclasses import dataclass
from pathlib import Path

from dragoman.aio.timeouts import DEFAULT_WAIT, WaitPolicy


@dataclass(frozen=True, slots=True, kw_only=True)
class Access:
    """Where to look for the API server and the credentials.

    The order is: ``server``, ``kubeconfig``, in a pod the ``service_account``, ``$KUBECONFIG``, ``~/.kube/config``.
    """

    server: str | None = None
    """The URL of a server that is used without credentials."""
    socket: Path | None = None
    """A Unix socket to connect to instead of the host of ``server``."""
    kubeconfig: Path | None = None
    context: str | None = None
    """The name of a context in the kubeconfig."""
    service_account: Path | None = Path("/var/run/secrets/kubernetes.io/serviceaccount")
    """The folder with a pod's token. With None, a pod is treated like any other machine."""
    wait_policy: WaitPolicy = DEFAULT_WAIT
    """Limits how long the kubeconfig's exec plugin may run."""
