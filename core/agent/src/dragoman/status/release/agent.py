"""Answers ``dragoman allocations release`` on the agent's control socket: frees the devices of a claim by hand."""

from __future__ import annotations

from collections.abc import Mapping

from dragoman.app.components import Components
from dragoman.builtin_registry import hookimpl
from dragoman.control.server import Call, Handler
from dragoman.status.views import ReleaseResult, TakenDevice


@hookimpl
def extend_agent(agent: Components) -> object:
    return _Release(agent)


class _Release:
    def __init__(self, agent: Components) -> None:
        self._agent = agent

    @hookimpl
    def control_methods(self) -> Mapping[str, Handler]:
        return {"release": self._release}

    async def _release(self, call: Call) -> ReleaseResult:
        """Release claim ``uid``, a UID or ``namespace/name``; from a running pod only with ``force``."""
        claim, force = str(call.params.get("uid", "")), call.params.get("force") is True
        async with self._agent.gate.operation(f"release {claim}"):
            released = await self._agent.current.engine.claims.release(claim, from_pods=force)
        taken = tuple(TakenDevice(pod=device.pod, device=device.device) for device in released.taken)
        return ReleaseResult(claim=released.claim, released=tuple(released.devices), taken=taken)
