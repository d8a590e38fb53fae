"""Checks before a handover that both agents see the same network namespaces.

The *handover* is the step of an upgrade in which a new agent takes the node's lock from the *active* one, which serves.

A new agent outside the host's namespace, or without the pods' namespace mounts, would consider every device lost. Mount
namespaces are not compared, because each container has its own.

A namespace is identified by its *cookie*, a number that the kernel does not reuse until the next boot.
"""

import os
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Protocol

import msgspec

from dragoman.control.client import Connection
from dragoman.control.server import Call, Handler
from dragoman.model.allocations.records import AttachmentRow
from dragoman.model.errors import Refused
from dragoman.upgrade.protocol import RESPONSE_TIMEOUT, LockRequest
from dragoman_hookspecs import DeviceError, DragomanError, Netns


class NamespaceMismatch(DragomanError):
    """Two agents of a node see different network namespaces. One of them is deployed wrongly."""


class Namespaces(Protocol):
    """Looks at network namespaces. Both methods raise ``DeviceError``."""

    async def own_netns(self) -> Netns:
        """Return the namespace that this agent works in."""

    async def same_netns(self, namespace: Netns) -> bool:
        """Return whether the path names the namespace with that cookie, as this agent sees it."""


class PodNamespace(msgspec.Struct, frozen=True):
    """The network namespace of a running pod that has devices."""

    path: str
    cookie: str
    pod: str


class NamespaceCheck(msgspec.Struct, frozen=True):
    """The active agent's answer to the control method ``surroundings``."""

    pid: int
    network: str
    """The cookie of its own network namespace."""
    living: tuple[PodNamespace, ...]
    """The namespaces of the pods with devices, as far as they still exist."""


def handlers(namespaces: Namespaces, attachments: Callable[[], Sequence[AttachmentRow]]) -> Mapping[str, Handler]:
    """Return the active agent's side of the check: the method ``surroundings`` of its control socket.

    ``attachments`` returns the ledger's rows about devices in pods. It raises ``Unavailable`` unless this agent is
    active.
    """

    async def surroundings(_: Call) -> object:
        row_by_namespace = {row.netns: row for row in attachments()}
        living = [
            PodNamespace(row.netns_path, row.netns_cookie, f"{row.pod_namespace}/{row.pod_name}")
            for row in row_by_namespace.values()
            if await _exists(namespaces, row.netns)
        ]
        return NamespaceCheck(os.getpid(), (await namespaces.own_netns()).cookie, tuple(living))

    return {"surroundings": surroundings}


class CheckedLockRequest(LockRequest):
    """Asks for the lock only if this agent sees the namespaces that the active one lists in ``surroundings``."""

    def __init__(
        self, path: Path, version: str, namespaces: Namespaces, response_timeout: float = RESPONSE_TIMEOUT
    ) -> None:
        super().__init__(path, version, response_timeout)
        self._namespaces = namespaces

    async def check(self, connection: Connection) -> None:
        """Compare the namespaces with the active agent's. Raises ``NamespaceMismatch`` or ``DeviceError``."""

        async def fetch() -> NamespaceCheck:
            answer = await connection.call("surroundings", seconds=self._response_timeout)
            try:
                return msgspec.convert(answer, NamespaceCheck)
            except msgspec.ValidationError as error:
                raise Refused(f"the active agent sent a list of namespaces that cannot be read: {error}") from error

        await compare(fetch, self._namespaces)


async def compare(fetch: Callable[[], Awaitable[NamespaceCheck]], namespaces: Namespaces) -> None:
    """Compare with the active agent's view. Raises ``NamespaceMismatch`` or ``DeviceError``."""
    theirs = await fetch()
    if (await namespaces.own_netns()).cookie != theirs.network:
        raise NamespaceMismatch(
            f"this agent is in another network namespace than the active one (process {theirs.pid}), so nothing is "
            "taken over: run it in the network namespace of the host (hostNetwork: true); if it is the active one "
            "that is not there, stop that first (delete its pod)"
        )

    unseen = [pod for pod in theirs.living if not await namespaces.same_netns(Netns(path=pod.path, cookie=pod.cookie))]
    if not unseen:
        return

    # A pod may have ended meanwhile. One that is still listed now should have been visible.
    again = await fetch()
    if unseen := [pod for pod in unseen if pod in again.living]:
        raise NamespaceMismatch(_not_seen(unseen, theirs.pid))


async def _exists(namespaces: Namespaces, namespace: Netns) -> bool:
    # The new agent need not see what this one cannot see either.
    with suppress(DeviceError):
        return await namespaces.same_netns(namespace)
    return False


def _not_seen(unseen: Sequence[PodNamespace], pid: int) -> str:
    first = unseen[0]
    others = f" (and {len(unseen) - 1} more)" if len(unseen) > 1 else ""
    if first.path.startswith("/proc/"):
        remedy = "run it in the process namespace of the host (hostPID: true)"
    else:
        remedy = f"mount {Path(first.path).parent} of the host into it, with mountPropagation: HostToContainer"
    return (
        f"this agent does not see the network namespace {first.path} of pod {first.pod}{others}, which the active "
        f"one (process {pid}) sees and has devices in, so nothing is taken over: {remedy}"
    )
