"""Both sides of an upgrade: the new agent's proof, and the old agent's report of why it is held up."""

from __future__ import annotations

from collections.abc import Mapping

from dragoman.app.components import Components
from dragoman.builtin.upgrade import succession
from dragoman.builtin.upgrade.takeover import Takeover
from dragoman.builtin_registry import hookimpl
from dragoman.control.server import Handler


@hookimpl
def extend_agent(agent: Components) -> object:
    return _Upgrade(agent)


class _Upgrade:
    def __init__(self, agent: Components) -> None:
        self._agent = agent

    @hookimpl
    def takeover(self) -> Takeover:
        return Takeover(self._agent)

    @hookimpl
    def control_methods(self) -> Mapping[str, Handler]:
        return succession.handlers(lambda found: self._agent.problems.report("successor", found))
