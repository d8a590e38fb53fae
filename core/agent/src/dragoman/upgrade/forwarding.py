"""Forwards kubelet and runtime calls from a passive agent to the active one, over the control socket.

During an upgrade two agents run on a node, and either may get a call. Only the active one may serve it.
``ActiveAgent`` is the passive agent's client, and ``handlers`` are the active agent's side. An event's ``budget`` is
the seconds within which the container runtime needs the answer.
"""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

import msgspec

from dragoman.control.client import call
from dragoman.control.messages import RemoteError
from dragoman.control.server import Call, Handler
from dragoman.model.claims.claim import ClaimRef, PrepareAnswer
from dragoman.model.claims.sandboxes import Container, Sandbox
from dragoman.model.errors import Unavailable
from dragoman.model.services import ForwardedCalls


class ActiveAgent:
    """A client of the active agent. Every method raises ``Unavailable``.

    There is no timeout: callers have their own deadlines, and a dead agent's connection closes.
    """

    def __init__(self, path: Path) -> None:
        self._path = path

    async def prepare(self, claims: Sequence[ClaimRef]) -> Mapping[str, PrepareAnswer]:
        """Forward a prepare."""
        return await self._ask("prepare", {"claims": claims}, dict[str, PrepareAnswer])

    async def unprepare(self, claims: Sequence[ClaimRef]) -> Mapping[str, str]:
        """Forward an unprepare."""
        return await self._ask("unprepare", {"claims": claims}, dict[str, str])

    async def container_gate(self, sandbox: Sandbox, container: Container) -> str | None:
        """Return why the container must not be created yet, or None if it may."""
        params = {"sandbox": sandbox, "container": container}
        return await self._ask("container_gate", params, str | None)  # type: ignore[arg-type] # a union is not a type[T]

    async def run_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Forward the start of a sandbox."""
        await self._ask("run_sandbox", {"sandbox": sandbox, "budget": budget}, dict)

    async def stop_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Forward the stop of a sandbox."""
        await self._ask("stop_sandbox", {"sandbox": sandbox, "budget": budget}, dict)

    async def remove_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Forward the removal of a sandbox."""
        await self._ask("remove_sandbox", {"sandbox": sandbox, "budget": budget}, dict)

    async def _ask[T](self, method: str, params: dict[str, Any], answer: type[T]) -> T:
        try:
            return msgspec.convert(await call(self._path, method, params), answer)
        except (RemoteError, msgspec.ValidationError) as error:
            raise Unavailable(f"the active agent did not {method.replace('_', ' ')}: {error}") from error


def handlers(services: ForwardedCalls) -> Mapping[str, Handler]:
    """Return the methods that ``ActiveAgent`` calls."""

    async def prepare(call: Call) -> object:
        return await services.prepare(_param(call, "claims", list[ClaimRef]))

    async def unprepare(call: Call) -> object:
        return await services.unprepare(_param(call, "claims", list[ClaimRef]))

    async def container_gate(call: Call) -> object:
        return await services.container_gate(_param(call, "sandbox", Sandbox), _param(call, "container", Container))

    def event(serve: Callable[[Sandbox, float], Awaitable[None]]) -> Handler:
        async def handle(call: Call) -> object:
            await serve(_param(call, "sandbox", Sandbox), _param(call, "budget", float))
            return {}

        return handle

    return {
        "prepare": prepare,
        "unprepare": unprepare,
        "container_gate": container_gate,
        "run_sandbox": event(services.run_sandbox),
        "stop_sandbox": event(services.stop_sandbox),
        "remove_sandbox": event(services.remove_sandbox),
    }


def _param[T](call: Call, name: str, type_: type[T]) -> T:
    try:
        return msgspec.convert(call.params.get(name), type_)
    except msgspec.ValidationError as error:
        raise Unavailable(f"parameter {name} cannot be read: {error}") from error
