"""Starts, stops and reconfigures plugins, and runs their long-lived hooks, such as ``watch_devices``.

A plugin whose ``start`` fails is retried with backoff. New settings reach a plugin through its ``apply_settings`` hook.
Without that hook it is *recreated*: the old object is stopped, and a new one is started.

A *watch* is the thread that runs one long-lived hook. A plugin's *section* is its part of the settings. Each loaded
plugin is represented by its ``PluginCalls`` (``calls``), whose ``down`` says why the plugin is not started, or is "".
Only device managers have a ``type``; for other plugins it is "".
"""

import asyncio
import contextlib
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from threading import Event
from typing import Any

from loguru import logger

from dragoman.aio import overdue
from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock, SystemClock
from dragoman.plugins import LoadedPlugin, PluginSet, PluginState, PluginStatus, Sections
from dragoman.plugins.hooks.calls import PluginCalls, PluginError
from dragoman.plugins.hooks.results import WrongResult, accepted_reports
from dragoman.plugins.hooks.watches import RealClock, Watch, WatchClock
from dragoman_hookspecs import (
    ApplySettings,
    Cluster,
    Descriptor,
    DragomanError,
    HealthReport,
    NodeService,
    Record,
    RunController,
    Start,
    WatchDevices,
    WatchHealth,
)

type OnChange = Callable[[str], None]
type OnHealth = Callable[[str, Sequence[HealthReport] | None], None]
type RunRequest = Callable[[str, Event], RunController]
"""Builds the request for the controller of that name, which runs until the event is set."""


_HEAD_START = 1.0
"""Seconds after which the next plugin is started beside one whose ``start`` has not returned."""
_STARTING = "it is still starting"
_WATCH_CONSEQUENCES = {
    "watch_health": "the health of its devices is unknown",
    "watch_devices": "only the periodic scan finds changes",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Applied:
    """The result of a settings change."""

    down: tuple[str, ...] = ()
    """The plugins whose ``start`` failed."""
    changed: tuple[str, ...] = ()
    """The plugins with new settings."""
    recreated: tuple[str, ...] = ()
    """The types of the managers whose devices need recovery."""
    failures: Mapping[str, str] = field(default_factory=dict)
    """The plugins that keep their old settings, with the reason."""


class Lifecycle:
    """Keeps the plugins started. Callbacks of watches are called on the event loop that ``start`` ran on."""

    def __init__(
        self,
        plugins: PluginSet,
        make_calls: Callable[[LoadedPlugin], PluginCalls],
        *,
        inline: bool = False,
        clock: Clock | None = None,
        watch_clock: WatchClock | None = None,
        controllers: RunRequest | None = None,
        cluster: Cluster | None = None,
    ) -> None:
        self.served = tuple(make_calls(plugin) for plugin in plugins)
        """The loaded plugins, each with the threads that run its hooks."""
        self.on_change: list[OnChange] = []
        """Called with a manager's type when its devices should be scanned."""
        self.on_late_start: list[OnChange] = []
        """Called with a manager's type when a retry has started it."""
        self.on_health: list[OnHealth] = []
        """Called with a manager's type and its health reports, or with None if its watch has failed."""
        self.records: Callable[[str], Sequence[Record]] = lambda _: ()
        """Returns the prepared devices of the manager of that type."""
        self._plugins = plugins
        self._make_calls = make_calls
        self._inline = inline
        """For tests: whether to run everything on the event loop instead of on threads."""
        self._clock = clock or SystemClock()
        self._watch_clock = watch_clock or RealClock()
        self._controllers = controllers
        self._cluster = cluster
        self._loop: asyncio.AbstractEventLoop | None = None
        """The event loop between ``start`` and ``stop``, and otherwise None."""
        self._started: set[PluginCalls] = set()
        self._watches: dict[PluginCalls, dict[str, Watch]] = {}
        self._retries: dict[PluginCalls, asyncio.Task[None]] = {}
        """The tasks that start plugins in the background."""
        self._first_attempts: dict[PluginCalls, asyncio.Task[bool]] = {}
        self._changing = asyncio.Lock()
        """Held by ``start``, ``stop`` and ``apply_settings``, so that they do not overlap."""
        self._crashed: dict[str, str] = {}
        """Controllers that wait for a restart, with the reason."""

    async def start(self, seconds: float = overdue.TIMEOUT) -> None:
        """Start the plugins that are not running, in order. A failed start is retried until ``stop``.

        A slow plugin holds up the next for only a moment. After ``seconds`` it goes on in the background.
        """
        async with self._changing:
            loop = self._loop = asyncio.get_running_loop()
            deadline = loop.time() + seconds
            attempts: dict[PluginCalls, asyncio.Task[bool]] = {}
            for calls in self.served:
                if calls not in self._started and calls not in self._retries and self._should_run(calls):
                    attempts[calls] = self._first_attempts[calls] = asyncio.create_task(self._start_one(calls))
                    self._retries[calls] = asyncio.create_task(self._finish_start(calls, attempts[calls]))
                    await asyncio.wait([attempts[calls]], timeout=_HEAD_START)

            if attempts:
                await asyncio.wait(attempts.values(), timeout=max(deadline - loop.time(), _HEAD_START))
            for calls, attempt in attempts.items():
                if not attempt.done():
                    calls.down = _STARTING
                    attempt.add_done_callback(partial(self._first_attempt_ended, calls))

    def starting(self) -> list[PluginStatus]:
        """Return the plugins whose ``start`` is overdue and has not returned."""
        return [calls.plugin.status for calls in self.served if calls.down == _STARTING or calls.hangs_in("start")]

    def is_within_start_timeout(self) -> bool:
        """Return whether a plugin's first ``start`` is running, and has not used up its own timeout."""
        return not all(attempt.done() for attempt in self._first_attempts.values())

    async def stop(self) -> None:
        """Stop in reverse order, abandoning threads that hang. ``start`` undoes even a cancelled stop."""
        # The next leader may be running already, so no controller waits for another plugin's ``stop``.
        for watches in self._watches.values():
            if controller := watches.get("run_controller"):
                controller.stop()

        async with self._changing:
            for calls in reversed(self.served):
                await self._stop_one(calls)
                calls.close()
            self._loop = None

    async def settled(self, calls: PluginCalls) -> None:
        """Wait while a change of settings stops or starts this plugin."""
        # A plugin that is neither started nor has failed to start is in between.
        if calls not in self._started and not calls.down:
            async with self._changing:
                pass

    def not_served(self) -> list[tuple[PluginStatus, Descriptor]]:
        """Return the plugins that could not be created, or that another thread has only just created."""
        refused = self._plugins.refused
        served = {id(calls.plugin.descriptor) for calls in self.served}
        new = [(plugin.status, plugin.descriptor) for plugin in self._plugins if id(plugin.descriptor) not in served]
        return [*refused, *new]

    def statuses(self) -> Sequence[PluginStatus]:
        """Return every plugin's status, including failed starts, crashed controllers and hanging calls."""
        crashed = dict(self._crashed)
        problems: dict[PluginStatus, str] = {}
        for calls in self.served:
            status = calls.plugin.status
            problems[status] = "; ".join(filter(None, (calls.problem(), crashed.get(status.name))))

        return [
            status.became(PluginState.DEGRADED, problems[status]) if problems.get(status) else status
            for status in self._plugins.statuses
        ]

    def background_failures(self) -> dict[PluginStatus, str]:
        """Return why watches, and other hooks whose errors reach no claim, keep failing. These plugins still serve."""
        failures = {}
        for calls in self.served:
            reasons = calls.recent_bugs()
            for hook, consequence in _WATCH_CONSEQUENCES.items():
                if (watch := self._watches.get(calls, {}).get(hook)) and (reason := watch.lasting_failure()):
                    reasons.append(f"{hook} keeps failing, so {consequence}: it {reason}")
            if reasons:
                failures[calls.plugin.status] = "; ".join(reasons)
        return failures

    async def apply_settings(self, sections: Sections) -> Applied:
        """Apply each plugin's new section. A failure affects only that plugin."""
        changed, recreated, failures = [], [], {}
        async with self._changing:
            for calls in self.served:
                name = calls.plugin.status.name
                try:
                    outcome = await self._apply(calls, sections)
                except DragomanError as error:
                    failures[name] = str(error)
                    logger.bind(plugin=name).warning(f"{calls.plugin.status} keeps its settings: {error}")
                    continue
                if outcome:
                    changed.append(name)
                if outcome == "recreated":
                    recreated.append(calls.plugin.status.type)

            for calls in await self._retry_rejected(sections):
                changed.append(calls.plugin.status.name)
                recreated.append(calls.plugin.status.type)

        down = tuple(calls.plugin.status.name for calls in self.served if calls.down)
        recreated_managers = tuple(type_ for type_ in recreated if type_)
        return Applied(down=down, changed=tuple(changed), recreated=recreated_managers, failures=failures)

    async def _start_or_retry(self, calls: PluginCalls) -> None:
        if self._loop is None:
            return  # another agent is the node's active one; this one starts all plugins when it takes over
        if self._should_run(calls) and not await self._start_one(calls):
            self._retries[calls] = asyncio.create_task(self._retry(calls))

    def _should_run(self, calls: PluginCalls) -> bool:
        # Other plugins run while disabled, to serve their prepared claims, but a node service has none.
        return calls.plugin.enabled or not isinstance(calls.plugin.descriptor, NodeService)

    async def _finish_start(self, calls: PluginCalls, first_attempt: asyncio.Task[bool]) -> None:
        if not await first_attempt:
            await self._retry(calls)

    def _first_attempt_ended(self, calls: PluginCalls, attempt: asyncio.Task[bool]) -> None:
        if not attempt.cancelled() and attempt.result():
            self._announce_late_start(calls)

    def _announce_late_start(self, calls: PluginCalls) -> None:
        if type_ := calls.plugin.status.type:
            self._call_on_loop(self.on_late_start, type_)
            self._call_on_loop(self.on_change, type_)

    async def _start_one(self, calls: PluginCalls) -> bool:
        """Start a plugin and its watches, and return whether that succeeded."""
        # The plugin has access to the cluster's API only from its start to its stop.
        if self._cluster is not None:
            calls.plugin.cluster.open(self._cluster)
        if calls.plugin.has("start"):
            try:
                await calls.call("start", Start(records=self.records(calls.plugin.status.type)))
            except DragomanError as error:
                calls.plugin.cluster.close()
                calls.down = f"it is not started: {error}"
                return False

        calls.down = ""
        self._started.add(calls)
        self._start_watches(calls)
        return True

    async def _retry(self, calls: PluginCalls) -> None:
        backoff = Backoff()
        while True:
            await self._clock.sleep(backoff.next())
            if await self._start_one(calls):
                self._announce_late_start(calls)
                return

    async def _stop_one(self, calls: PluginCalls) -> None:
        for task in (self._first_attempts.pop(calls, None), self._retries.pop(calls, None)):
            if task:
                task.cancel()
        for watch in self._watches.pop(calls, {}).values():
            watch.stop()

        was_started = calls in self._started
        self._started.discard(calls)
        with contextlib.closing(calls.plugin.cluster):
            if was_started and calls.plugin.has("stop"):
                with contextlib.suppress(DragomanError):  # is in the log, and nothing else can be done
                    await calls.call("stop")
        calls.down = ""

    async def _apply(self, calls: PluginCalls, sections: Sections) -> str:
        """Apply a plugin's section of the settings, and return "changed", "recreated", or "" if it is unchanged.

        Raises ``DragomanError``. The plugin then keeps its old settings.
        """
        old = calls.plugin
        enabled, settings = await self._in_thread(lambda: sections.open(old.descriptor))  # runs the plugin's checks
        if settings == old.settings and enabled == old.enabled:
            return ""

        # Recreate a plugin whose hook cannot take the new settings. Also recreate a node service that is enabled or
        # disabled, because it runs only while it is enabled.
        has_hook = old.has("apply_settings") and calls in self._started
        is_switched = isinstance(old.descriptor, NodeService) and enabled != old.enabled
        if is_switched or (settings != old.settings and not has_hook):
            # Create the new object first, so that the old one keeps running if that fails.
            new = await self._in_thread(lambda: self._plugins.recreate(old, sections))
            await self._stop_one(calls)
            self._plugins.replace(old, new)
            calls.plugin = new
            await self._start_or_retry(calls)
            return "recreated"

        if settings != old.settings:
            request = ApplySettings(old=old.settings, new=settings, records=self.records(old.status.type))
            await calls.call("apply_settings", request)
        calls.plugin = self._plugins.update_settings(old, sections)
        return "changed"

    async def _retry_rejected(self, sections: Sections) -> list[PluginCalls]:
        """Create, start and return the plugins that were rejected before, and can be loaded with the new settings."""
        created = await self._in_thread(lambda: self._plugins.retry_rejected(sections))
        revived = [self._make_calls(plugin) for plugin in created]
        self.served = tuple(sorted((*self.served, *revived), key=lambda calls: calls.plugin.status.name))
        for calls in revived:
            await self._start_or_retry(calls)
        return revived

    async def _in_thread(self, function: Callable[[], Any]) -> Any:
        """Run a slow function, which has its own timeout, off the event loop."""
        return function() if self._inline else await asyncio.to_thread(function)

    def _start_watches(self, calls: PluginCalls) -> None:
        """Start a thread for each long-lived hook that the plugin has."""
        plugin, type_ = calls.plugin, calls.plugin.status.type

        def devices(stopped: Event) -> None:
            # Request a scan whenever the watch starts, because changes were missed while it was not running.
            self._call_on_loop(self.on_change, type_)
            request = WatchDevices(changed=lambda: self._call_on_loop(self.on_change, type_), stopped=stopped)
            plugin.call("watch_devices", request)

        def health(stopped: Event) -> None:
            report = self._health_callback(plugin, stopped)
            plugin.call("watch_health", WatchHealth(report=report, stopped=stopped))

        hooks: dict[str, Callable[[Event], object]] = {"watch_devices": devices, "watch_health": health}
        if self._controllers is not None and plugin.enabled:
            hooks["run_controller"] = self._controller(plugin, self._controllers)
        self._watches[calls] = {
            hook: Watch(
                f"{plugin.status.name}-{hook}", function, self._failure_callback(plugin, hook), self._watch_clock
            )
            for hook, function in hooks.items()
            if plugin.has(hook)
        }
        for watch in self._watches[calls].values():
            if self._inline:
                watch.run_once()
            else:
                watch.start()

    def _controller(self, plugin: LoadedPlugin, build: RunRequest) -> Callable[[Event], None]:
        name = plugin.status.name

        def run(stopped: Event) -> None:
            self._crashed.pop(name, None)
            plugin.call("run_controller", build(name, stopped))

        return run

    def _health_callback(self, plugin: LoadedPlugin, stopped: Event) -> Callable[[Sequence[HealthReport]], None]:
        def report(reports: Sequence[HealthReport]) -> None:
            try:
                accepted = accepted_reports(reports)
            except WrongResult as error:
                raise PluginError(f"watch_health of {plugin.status} sent an invalid report: {error}") from None
            if not stopped.is_set():
                self._call_on_loop(self.on_health, plugin.status.type, accepted)

        return report

    def _failure_callback(self, plugin: LoadedPlugin, hook: str) -> Callable[[str], None]:
        def failed(reason: str) -> None:
            logger.bind(plugin=plugin.status.name, hook=hook).warning(f"{hook} of {plugin.status} {reason}")
            if hook == "run_controller":
                self._crashed[plugin.status.name] = f"run_controller {reason}"
            if hook == "watch_health":
                self._call_on_loop(self.on_health, plugin.status.type, None)

        return failed

    def _call_on_loop(self, callbacks: Sequence[Callable[..., None]], *arguments: object) -> None:
        """Schedule callbacks from any thread, unless the event loop has stopped."""
        loop = self._loop
        if loop is not None:
            with contextlib.suppress(RuntimeError):
                loop.call_soon_threadsafe(_call_each, tuple(callbacks), arguments)


def _call_each(callbacks: Sequence[Callable[..., None]], arguments: tuple[object, ...]) -> None:
    for callback in callbacks:
        callback(*arguments)
