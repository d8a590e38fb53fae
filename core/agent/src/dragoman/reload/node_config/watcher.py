"""Reads the node's NodeConfig at start, and passes each later version to the agent's settings for a reload.

The last applied one is saved on disk, so that the agent can start while the API server is down.
"""

import asyncio
from collections.abc import Callable

from loguru import logger

from dragoman.aio.clock import Clock, SystemClock
from dragoman.kube.client.rest import KubeClient
from dragoman.reload.live_settings import LiveSettings
from dragoman.reload.node_config import last_applied
from dragoman.reload.node_config.client import NodeConfigClient
from dragoman.settings import Settings
from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_kit.reports import ReportedProblem

FETCH_TIMEOUT = 3.0
"""Seconds to wait for the NodeConfig before starting with the last applied one."""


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


class NodeConfigWatcher:
    """Offers each version of the NodeConfig to the settings, and passes it to ``on_seen`` with its status."""

    def __init__(
        self, live: LiveSettings, client: KubeClient, clock: Clock, on_seen: Callable[[JsonObject | None], None]
    ) -> None:
        self._live = live
        self._client = NodeConfigClient(client, clock, live.now.node)
        self._on_seen = on_seen

    async def run(self) -> None:
        """Watch until cancelled."""
        await self._client.watch(self._seen)

    def save(self) -> None:
        """Keep the NodeConfig in force for the next start."""
        last_applied.save(self._live.now.paths.state_dir, self._live.node_config)

    def problem(self) -> ReportedProblem | None:
        """Return a problem if the NodeConfig in force may be out of date, because reading it is forbidden."""
        if not (self._live.node_config and self._client.forbidden):
            return None
        message = "the NodeConfig cannot be read, so the last applied one stays in force"
        return ReportedProblem(
            reason="NodeConfigForbidden", message=message, advice="allow list and watch on nodeconfigs"
        )

    def _seen(self) -> None:
        self._live.offer(self._client.current)
        self._on_seen(self._client.current)
