"""What ``dragoman agent`` does around the agent itself: signals, logging, and finding the settings to start with."""

from __future__ import annotations

import asyncio
import contextlib
import json
import signal

from loguru import logger

from dragoman import logs
from dragoman.aio.clock import SystemClock
from dragoman.aio.tasks import run_until
from dragoman.app import wiring
from dragoman.app.agent import Agent, DriverChanged
from dragoman.app.reload import LiveSettings
from dragoman.config import Settings, last_applied
from dragoman.config.kinds import NODE_CONFIG
from dragoman.config.loading import Source
from dragoman.config.redaction import redact_settings
from dragoman.kube.access import Access
from dragoman.kube.client import KubeClient
from dragoman.kube.node_config import NodeConfigClient
from dragoman.plugins import PluginSet
from dragoman_hookspecs import DragomanError

FETCH_TIMEOUT = 3.0
"""Seconds to wait for the NodeConfig before starting with the last applied one."""


async def run_agent(source: Source, *, debug: bool) -> None:
    """Run until SIGTERM or SIGINT. Raises ``DragomanError`` if the agent cannot start."""
    clock = SystemClock()
    live = LiveSettings(source, clock)

    def configure_logs() -> None:
        logs.configure("debug" if debug else live.now.logging.level, live.now.logging.format)

    configure_logs()
    logs.enable_stack_dumps()
    live.on_change.append(configure_logs)
    for warning in live.loaded.warnings:
        logger.warning(warning)
    plugins = wiring.plugin_set(live.now, live.now.node)
    stopped, loop = asyncio.Event(), asyncio.get_running_loop()
    for number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(number, stopped.set)
    loop.add_signal_handler(signal.SIGHUP, live.request_reload)
    # A client of its own: the agent's is built from the driver name, which the NodeConfig may set.
    access = Access(server=live.now.kubernetes.server, kubeconfig=live.now.kubernetes.kubeconfig)
    async with contextlib.aclosing(KubeClient(access, threads=2)) as client:
        if not await run_until(stopped, client.connect()):
            return
        node_config = NodeConfigClient(client, clock, live.now.node)
        plugins = await _add_node_config(live, plugins, node_config)
        configure_logs()
        logger.info("effective settings: {}", json.dumps(redact_settings(live.loaded.effective(), plugins.descriptors)))
        try:
            await Agent(live, plugins, node_config).run(stopped)
        except DriverChanged as error:
            in_node_config = "driverName" in (live.node_config or {}).get("spec", ())
            if not in_node_config and not error.origin.startswith(NODE_CONFIG):
                raise
            # One edit of a ClusterConfig must not put the agents of all busy nodes into a crash loop.
            logger.error("{}; continuing as {}", error, error.previous)
            live.on_change[:] = [configure_logs]
            live.keep_driver(error.previous)
            await Agent(live, wiring.plugin_set(live.now, live.now.node), node_config).run(stopped)


async def _add_node_config(live: LiveSettings, plugins: PluginSet, client: NodeConfigClient) -> PluginSet:
    """Put the node's NodeConfig in force, or else the last applied one; return the plugins created for it."""
    candidates = [last_applied.read(live.now.paths.state_dir)]
    try:
        async with asyncio.timeout(FETCH_TIMEOUT):
            await client.fetch()
        candidates.insert(0, client.current)
    except (DragomanError, TimeoutError) as error:
        if candidates[0]:
            logger.warning("starting with the last applied NodeConfig: {}", str(error) or "the API server is slow")

    def accept(settings: Settings) -> None:
        nonlocal plugins
        wiring.check_sections(plugins, live.now, settings)
        plugins = wiring.plugin_set(settings, settings.node)

    live.start_with(candidates, plugins.descriptors, accept)
    live.save()
    return plugins
