"""The calls on the control socket with which a new agent takes the node over from the running one, as in an upgrade.

Only the agent that holds the *node lock* serves. The new agent makes two calls on one connection, which stays open
while it lives. If the connection closes, the old agent takes the lock back.

1. ``handover`` (parameters ``pid`` and ``version``) returns once the old agent has released the lock.
2. ``serving`` reports that the new agent has recovered the devices and owns the control socket.
"""

import os
from collections.abc import Mapping
from pathlib import Path
from typing import Protocol

from dragoman.control.client import Connection
from dragoman.control.messages import RemoteError
from dragoman.control.server import Call, Handler
from dragoman.model.errors import Refused
from dragoman.model.services import NewAgent

RESPONSE_TIMEOUT = 60.0
"""Seconds that the new agent waits for the lock. That is longer than the old one takes to finish its running work."""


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

    def __init__(self, path: Path, version: str, response_timeout: float = RESPONSE_TIMEOUT) -> None:
        self._path = path
        self._version = version
        self._response_timeout = response_timeout

    async def ask(self) -> OldAgent:
        """Ask the active agent to release the lock. The caller still has to acquire it.

        Raises ``Unavailable`` without an answer, ``Refused`` with the agent's reason, or as ``check``.
        """
        connection = await Connection.open(self._path)
        try:
            await self.check(connection)
            params = {"pid": os.getpid(), "version": self._version}
            await connection.call("handover", params, seconds=self._response_timeout)
        except RemoteError as error:
            connection.close()
            raise Refused(f"the active agent does not hand over now: {error}") from error
        except BaseException:
            connection.close()
            raise
        return OldAgent(connection)

    async def check(self, connection: Connection) -> None:
        """Raise to abandon the request before it is sent. A subclass may ask the active agent questions here."""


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
