"""Runs the preflight ``checks`` of the node's set-up before the agent serves, and repeats them while it is active."""

from __future__ import annotations

from dragoman.aio.tasks import Background
from dragoman.app.components import Components
from dragoman.builtin_registry import hookimpl
from dragoman.status.preflight.checks import Preflight


@hookimpl
def extend_agent(agent: Components) -> object:
    return _Checks(agent)


class _Checks:
    def __init__(self, agent: Components) -> None:
        self._preflight = Preflight(
            agent.live.now.paths,
            sandboxes=lambda: agent.current.engine.sandboxes.running(),  # noqa: PLW0108 - the engine changes
            nri=lambda: agent.nri.state,
            report=lambda problems: agent.problems.report("preflight", problems),
            clock=agent.clock,
        )

    @hookimpl
    async def before_serving(self, tasks: Background) -> None:
        try:
            await self._preflight.check()
        finally:
            tasks.start(self._preflight.run)
