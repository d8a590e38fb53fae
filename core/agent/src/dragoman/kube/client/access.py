"""Where to look for the API server. It does not import the official client, which most commands do not need."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from dragoman.aio.timeouts import DEFAULT_WAIT, WaitPolicy


@dataclass(frozen=True, slots=True, kw_only=True)
class Access:
    """Where to look, in this order: ``server`` (no credentials), ``kubeconfig``, in a pod the ``service_account``
    folder, ``$KUBECONFIG``, ``~/.kube/config``.

    ``context`` names a context of the kubeconfig. ``wait_policy`` limits how long its exec plugin may run.
    ``socket`` is a Unix socket to connect to instead of the host of ``server``. With ``service_account`` set to None,
    a pod is treated like any other machine.
    """

    server: str | None = None
    socket: Path | None = None
    kubeconfig: Path | None = None
    context: str | None = None
    service_account: Path | None = Path("/var/run/secrets/kubernetes.io/serviceaccount")
    wait_policy: WaitPolicy = DEFAULT_WAIT
