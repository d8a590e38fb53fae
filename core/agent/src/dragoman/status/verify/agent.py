"""Answers ``dragoman allocations --verify`` on the agent's control socket, by running the ``comparison``."""

from __future__ import annotations

from collections.abc import Mapping

from dragoman.app.components import Components
from dragoman.builtin_registry import hookimpl
from dragoman.control.server import Call, Handler
from dragoman.status.verify.comparison import Verification
from dragoman.status.views import VerifyResult


@hookimpl
def extend_agent(agent: Components) -> object:
    return _Verify(agent)


class _Verify:
    def __init__(self, agent: Components) -> None:
        self._agent = agent

    @hookimpl
    def control_methods(self) -> Mapping[str, Handler]:
        return {"verify": self._verify}

    async def _verify(self, _: Call) -> VerifyResult:
        engine = self._agent.current.engine
        return await Verification(engine.context, self._agent.clients, list(engine.sandboxes.running())).run()
