"""Reads the node's NodeConfig at start, and passes each later version to the agent's settings for a reload.

The last applied one is saved on disk, so that the agent can start while the API server is down.
"""

from __future__ import annotations

import asyncio

from loguru import logger

from dragoman.aio.clock import SystemClock
from dragoman.aio.tasks import Background
from dragoman.app.components import Components
from dragoman.builtin_registry import hookimpl
from dragoman.kube.client.rest import KubeClient
from dragoman.model.problems import Problem
from dragoman.reload.node_config import last_applied
from dragoman.reload.node_config.client import NodeConfigClient
from dragoman.settings import Settings
from dragoman.status import peers
from dragoman_hookspecs import DragomanError, JsonObject

FETCH_TIMEOUT = 3.0
"""Seconds to wait for the NodeConfig before starting with the last applied one."""


@hookimpl
async def node_configs(settings: Settings, client: KubeClient) -> list[JsonObject | None]:
    """Return the NodeConfigs to try at start: the API server's if it answers, then the saved one. Each may be None."""
    reader = NodeConfigClient(client, SystemClock(), settings.node)
    saved = last_applied.read(settings.paths.state_dir)
    try:
        async with asyncio.timeout(FETCH_TIMEOUT):
            await reader.fetch()
    except (DragomanError, TimeoutError) as error:
        if saved:
            logger.warning("starting with the last applied NodeConfig: {}", str(error) or "the API server is slow")
        return [saved]
    return [reader.current, saved]


@hookimpl
def extend_agent(agent: Components) -> object:
    return _NodeConfig(agent)


class _NodeConfig:
    def __init__(self, agent: Components) -> None:
        self._agent = agent
        self._client = NodeConfigClient(agent.side_client, agent.clock, agent.live.now.node)
        self.settings_changed()

    @hookimpl
    def settings_changed(self) -> None:
        """Keep the NodeConfig in force for the next start."""
        last_applied.save(self._agent.live.now.paths.state_dir, self._agent.live.node_config)

    @hookimpl
    def starting(self, tasks: Background) -> None:
        tasks.start(lambda: self._client.watch(self._seen))

    @hookimpl
    def own_problem(self) -> Problem | None:
        if not (self._agent.live.node_config and self._client.forbidden):
            return None
        message = "the NodeConfig cannot be read, so the last applied one stays in force"
        return Problem(reason="NodeConfigForbidden", message=message, advice="allow list and watch on nodeconfigs")

    def _seen(self) -> None:
        self._agent.live.offer(self._client.current)
        self._agent.builtins.use(peers.NODE_STATUS, lambda status: status.node_config_seen(self._client.current))
