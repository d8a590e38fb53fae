"""Reloads the settings after SIGHUP, a change of the files, or a new NodeConfig."""

from __future__ import annotations

import asyncio
import functools

from dragoman.aio.tasks import Background
from dragoman.app.components import Components
from dragoman.builtin.reload.apply import apply_sections
from dragoman.builtin.reload.reloader import Reloader
from dragoman.builtin_registry import hookimpl
from dragoman.config import Settings
from dragoman.model.installed import Installed


@hookimpl
def extend_agent(agent: Components) -> object:
    return _Reload(agent)


class _Reload:
    def __init__(self, agent: Components) -> None:
        self._agent = agent

    @hookimpl
    def starting(self, tasks: Background) -> None:
        agent = self._agent

        def recover(manager: str) -> None:
            tasks.start(functools.partial(agent.recover_manager, manager))

        async def apply(new: Settings) -> None:
            extended = await asyncio.to_thread(agent.live.extend, new)
            await apply_sections(agent.hooks, agent.plugins, agent.live, extended, recover)

        reloader = Reloader(agent.live, agent.clock, self._find_plugins, apply)
        tasks.start(reloader.watch_files, reloader.run)

    def _find_plugins(self) -> Installed:
        self._agent.plugins.find_new()
        return self._agent.plugins.installed
