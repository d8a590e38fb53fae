"""The settings in force, and how changed files or a changed NodeConfig replace them while the agent runs.

The files and the NodeConfig are accepted or rejected separately, so an error in one does not hold up the other.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import fields

from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.aio.wakeup import Wakeup
from dragoman.config import Loaded, Settings, last_applied
from dragoman.config.kinds import NODE_CONFIG
from dragoman.config.layers import Layer
from dragoman.config.loading import Files, Source, check
from dragoman.config.model import LIVE
from dragoman.config.validation import host_only_errors
from dragoman.config.watching import FileWatcher
from dragoman.schema.types import below
from dragoman_hookspecs import Descriptor, DragomanError, InvalidConfig, JsonObject, json_key

KEPT_LAYER = "prepared claims"
"""The origin of a driver name that ``keep_driver`` has put in force."""

Apply = Callable[[Settings], Awaitable[None]]
"""Passes settings to the plugins, or raises ``DragomanError`` and leaves the old ones in place."""


class LiveSettings:
    """Loads the files on creation (raises ``SettingsError``); ``run`` applies changes from then on.

    ``node_config`` is the NodeConfig in force and ``observed`` the last one that was tried. ``file_error`` and
    ``node_config_error`` say why the newest version of each was rejected. ``need_restart`` lists the keys whose new
    value is accepted but not in force.
    """

    def __init__(self, source: Source, clock: Clock) -> None:
        self._source = source
        self._clock = clock
        self._watcher = FileWatcher(source.main, clock)
        self._requested = Wakeup()
        self._files = source.read_files()
        self._wanted: JsonObject | None = None
        self.loaded = source.combine(self._files)
        self.node_config: JsonObject | None = None
        self.observed: JsonObject | None = None
        self.file_error = self.node_config_error = ""
        self.need_restart: tuple[str, ...] = ()
        self.on_change: list[Callable[[], None]] = []

    @property
    def now(self) -> Settings:
        """The settings in force."""
        return self.loaded.settings

    def request_reload(self) -> None:
        """Read the files again, and retry a rejected NodeConfig."""
        self._requested.set()

    def offer(self, node_config: JsonObject | None) -> None:
        """Record the node's NodeConfig as read from the API server; None if there is none."""
        if (wanted := _essentials(node_config)) != self._wanted:
            self._wanted = wanted
            self.request_reload()

    def start_with(
        self,
        candidates: Sequence[JsonObject | None],
        installed: Sequence[Descriptor],
        accept: Callable[[Settings], None],
    ) -> None:
        """Before the agent is built, put in force all keys of the first NodeConfig for which ``accept`` succeeds."""
        self._wanted = self.observed = _essentials(candidates[0])
        for candidate in map(_essentials, candidates):
            if candidate is None:
                return
            try:
                loaded = self._combine(self._files, candidate, installed)
                accept(loaded.settings)
            except DragomanError as error:
                logger.error("the NodeConfig is rejected: {}", _in_spec(error))
                self.node_config_error = self.node_config_error or _in_spec(error)
            else:
                self.loaded, self.node_config = loaded, candidate
                return

    def keep_driver(self, name: str) -> None:
        """Continue under the driver name of the prepared claims; the configured one waits for a later restart."""
        self.loaded = self.loaded.keeping(check([Layer(KEPT_LAYER, {"driverName": name})]), ["driver_name"])
        self.need_restart = ("driverName",)

    def save(self) -> None:
        """Keep the NodeConfig in force for the next start."""
        last_applied.save(self.now.paths.state_dir, self.node_config)

    async def watch_files(self) -> None:
        """Request a reload whenever the files change, until cancelled."""
        while True:
            await self._watcher.changed()
            self.request_reload()

    async def run(self, installed: Sequence[Descriptor], apply: Apply) -> None:
        """Serve reload requests, one at a time, until cancelled."""
        while True:
            await self._requested.wait(self._clock)
            await self._reload(installed, apply)
            for callback in self.on_change:
                callback()
            if self.file_error:
                logger.error("{}", self.file_error)
            if self.node_config_error:
                logger.error("the NodeConfig is rejected: {}", self.node_config_error)
            if not self.file_error and not self.node_config_error:
                waiting = ", ".join(self.need_restart)
                logger.info("settings are reloaded{}", f"; a restart is needed for {waiting}" if waiting else "")

    async def _reload(self, installed: Sequence[Descriptor], apply: Apply) -> None:
        async def attempt(files: Files, node_config: JsonObject | None) -> DragomanError | None:
            try:
                # In a thread: resolving environment variables may import plugins.
                new = await asyncio.to_thread(self._combine, files, node_config, installed)
                await apply(new.settings)
            except DragomanError as error:
                return error
            self._files, self.node_config = files, node_config
            self._adopt(new)
            await asyncio.to_thread(self.save)
            return None

        wanted, files, file_error = self._wanted, self._files, None
        try:
            files = await asyncio.to_thread(self._source.read_files)
        except DragomanError as unreadable:
            file_error = unreadable
        error = await attempt(files, wanted)
        if error and wanted == self.node_config:
            file_error, error = file_error or error, None
        elif error and files != self._files and (file_error := await attempt(files, self.node_config)):
            error = await attempt(self._files, wanted)
        self.observed = wanted
        self.file_error = f"the new settings are refused, the old ones stay: {file_error}" if file_error else ""
        self.node_config_error = _in_spec(error) if error else ""

    def _combine(self, files: Files, node_config: JsonObject | None, installed: Sequence[Descriptor]) -> Loaded:
        if node_config and (faults := host_only_errors(node_config["spec"], installed)):
            raise InvalidConfig(faults)
        return self._source.combine(files, node_config)

    def _adopt(self, new: Loaded) -> None:
        names = (field.name for field in fields(Settings) if field.name not in LIVE)
        waiting = [name for name in names if getattr(new.settings, name) != getattr(self.now, name)]
        self.loaded = new.keeping(self.loaded, waiting)
        self.need_restart = tuple(map(json_key, waiting))


def _essentials(node_config: JsonObject | None) -> JsonObject | None:
    """Drop the status and other parts whose change is no reason to reload."""
    if node_config is None:
        return None
    metadata = {key: node_config["metadata"].get(key) for key in ("name", "uid", "generation")}
    return {"kind": NODE_CONFIG, "metadata": metadata, "spec": node_config.get("spec") or {}}


def _in_spec(error: DragomanError) -> str:
    if isinstance(error, InvalidConfig):
        return "; ".join(f"{below('spec', fault.path)}: {fault.message}" for fault in error.faults)
    return str(error)
