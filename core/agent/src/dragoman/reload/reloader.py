"""Replaces the settings in force by changed files or a changed NodeConfig.

The files and the NodeConfig are accepted or rejected separately, so an error in one does not hold up the other.

``live`` holds the state: ``live.node_config`` and ``live.local.files`` are in force, and ``live.wanted`` is the newest
NodeConfig from the API server.
"""

import asyncio
from collections.abc import Awaitable, Callable, Mapping

from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.reload.live_settings import LiveSettings
from dragoman.settings import Loaded, Settings
from dragoman.settings.installed import Installed
from dragoman.settings.layers import walk
from dragoman.settings.loading import Files
from dragoman.settings.verdict import evaluate
from dragoman_hookspecs import DragomanError, JsonObject, json_key
from dragoman_kit.schema import dotted

type Apply = Callable[[Settings], Awaitable[None]]
"""Passes settings to the plugins, or raises ``DragomanError`` and leaves the old ones in place."""


class Reloader:
    """The background loops that watch the settings files and reload the settings.

    ``find_plugins`` looks for plugins that were installed meanwhile, and may block.
    """

    def __init__(self, live: LiveSettings, clock: Clock, find_plugins: Callable[[], Installed], apply: Apply) -> None:
        self._live = live
        self._clock = clock
        self._find_plugins = find_plugins
        self._apply = apply

    async def watch_files(self) -> None:
        """Request a reload whenever the files change, until cancelled."""
        while True:
            await self._live.watcher.changed()
            self._live.requested.set()

    async def run(self) -> None:
        """Serve reload requests, one at a time, until cancelled."""
        live = self._live
        while True:
            await live.requested.wait(self._clock)
            try:
                async with live.changing:
                    await self._reload(await asyncio.to_thread(self._find_plugins))
            except RuntimeError:  # No thread could be started. This loop is restarted, and must not lose the request.
                live.requested.set()
                raise
            live.notify()
            if not live.file_error and not live.node_config_error:
                waiting = ", ".join(live.waiting)
                logger.info("settings are reloaded{}", f"; a restart is needed for {waiting}" if waiting else "")

    async def _reload(self, installed: Installed) -> None:
        """Try the newest files with the newest NodeConfig. If that fails, try each with the other's old version."""
        live, local = self._live, self._live.local
        wanted = live.wanted
        files = local.files
        file_error = None
        try:
            files = await live.watcher.read_settled(local.source.read_files)
        except DragomanError as unreadable:
            file_error = unreadable

        node_config_error = None
        if error := await self._attempt(files, wanted, installed):
            # Decide which of the two is to blame.
            files_changed = files != local.files
            node_config_changed = wanted != live.node_config
            if files_changed and node_config_changed:
                node_config_error = error
                file_error = await self._attempt(files, live.node_config, installed)
                if file_error:
                    node_config_error = await self._attempt(local.files, wanted, installed)
            elif node_config_changed:
                node_config_error = error
            elif files_changed or not wanted:
                file_error = file_error or error
            else:
                # Nothing has changed, so a plugin that was installed meanwhile refuses the NodeConfig.
                node_config_error = error

        live.observed = wanted
        live.report(installed, refusal=file_error, rejection=node_config_error)

    async def _attempt(
        self, files: Files, node_config: JsonObject | None, installed: Installed
    ) -> DragomanError | None:
        """Put this combination in force, or return why it is refused."""
        live, local = self._live, self._live.local
        in_force = live.loaded.raw, live.without_node_config
        try:
            # In a thread, because resolving environment variables may import plugins.
            verdict = await asyncio.to_thread(evaluate, local.source, files, node_config, installed, in_force)
            new = verdict.accepted()
            await self._apply(new.settings)
        except DragomanError as error:
            return error

        if files != local.files:
            local.files = files
            local.files_error = ""
            live.without_node_config = (await asyncio.to_thread(local.source.combine, files)).raw
        live.node_config = node_config
        self._adopt(new)
        return None

    def _adopt(self, new: Loaded) -> None:
        """Put the new settings in force, except for the keys that need a restart."""
        live = self._live
        waiting = new.settings.need_restart(live.now)
        live.loaded = new.keeping(live.loaded, waiting)
        live.need_restart = tuple(map(json_key, waiting))
        live.after_restart = new.settings if waiting else None

        in_force = dict(walk(live.loaded.effective()))
        live.waiting = {
            dotted(path): value
            for path, value in walk(new.effective())
            if not isinstance(value, Mapping) and value != in_force.get(path)
        }
