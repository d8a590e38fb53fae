"""The handover protocol: three calls on one connection, which stays open while the new agent lives.

``surroundings`` returns the namespaces that the active agent sees. ``handover`` (``pid``, ``version``) returns once the
lock is free. ``serving`` reports that the new agent has recovered and owns the control socket.
"""

from __future__ import annotations

import os
from collections.abc import Mapping
from pathlib import Path
from typing import Protocol

import msgspec

from dragoman.control.client import Connection
from dragoman.control.messages import RemoteError, UnknownMethod
from dragoman.control.namespace_check import NamespaceCheck, Namespaces, compare
from dragoman.control.server import Call, Handler
from dragoman.model.errors import Refused
from dragoman.model.services import NewAgent

RESPONSE_TIMEOUT = 60.0
"""Seconds that the new agent waits for the lock: longer than the old one takes to drain."""


class Holder(Protocol):
    """The agent that holds the node lock."""

    async def hand_over(self, new_agent: NewAgent, name: str) -> None:
        """Release the lock. Raises ``DragomanError`` if that is not possible now."""

    async def new_agent_serves(self, new_agent: NewAgent) -> None:
        """Record that the new agent is active."""


class OldAgent:
    """The new agent's end of the connection."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    async def serving(self) -> None:
        """Tell the holder that this agent is active. Raises ``Unavailable`` or ``RemoteError``."""
        await self._connection.call("serving", seconds=RESPONSE_TIMEOUT)

    def close(self) -> None:
        """Close the connection, so that the old agent tries to take the lock back."""
        self._connection.close()


class LockRequest:
    """Asks the agent at a control socket for the lock of the node."""

    def __init__(
        self, path: Path, version: str, namespaces: Namespaces, response_timeout: float = RESPONSE_TIMEOUT
    ) -> None:
        self._path = path
        self._version = version
        self._namespaces = namespaces
        self._response_timeout = response_timeout

    async def ask(self) -> OldAgent:
        """Ask the active agent to release the lock. The caller still has to acquire it.

        Raises ``Unavailable`` without an answer, ``Refused`` with the agent's reason, and, before asking,
        ``NamespaceMismatch`` or ``DeviceError`` from the namespace check.
        """
        connection = await Connection.open(self._path)
        try:
            await self._compare(connection)
            params = {"pid": os.getpid(), "version": self._version}
            await connection.call("handover", params, seconds=self._response_timeout)
        except RemoteError as error:
            connection.close()
            raise Refused(f"the active agent does not hand over now: {error}") from error
        except BaseException:
            connection.close()
            raise
        return OldAgent(connection)

    async def _compare(self, connection: Connection) -> None:
        async def fetch() -> NamespaceCheck:
            answer = await connection.call("surroundings", seconds=self._response_timeout)
            try:
                return msgspec.convert(answer, NamespaceCheck)
            except msgspec.ValidationError as error:
                raise Refused(f"the active agent sent a list of namespaces that cannot be read: {error}") from error

        try:
            await compare(fetch, self._namespaces)
        except RemoteError as error:
            # An older agent may lack the method, and an update from it must still work.
            if error.kind != UnknownMethod.__name__:
                raise


def handlers(holder: Holder) -> Mapping[str, Handler]:
    """Return the methods that ``LockRequest`` and ``OldAgent`` call."""

    async def hand_over(call: Call) -> object:
        pid, version = call.params.get("pid"), call.params.get("version")
        await holder.hand_over(call.peer, f"process {pid} of release {version}")
        return {"released": True}

    async def serving(call: Call) -> object:
        await holder.new_agent_serves(call.peer)
        return {}

    return {"handover": hand_over, "serving": serving}
