"""The entry point of ``dragoman agent``: sets up logging and signals, chooses the settings, and runs the agent.

The plugins are first created from the node's files and environment alone. Once the API server is connected, they are
created again if the NodeConfig changes their settings. A *section* is one plugin's part of the settings, and the
*extension* adds entries to the sections, as ConfigFragments do.
"""

import asyncio
import contextlib
import signal
from collections.abc import Iterable

from loguru import logger

from dragoman import logs
from dragoman.aio.clock import SystemClock
from dragoman.aio.tasks import run_until
from dragoman.app import wiring
from dragoman.app.agent import Agent
from dragoman.kube.client.access import Access
from dragoman.kube.client.continuity import Continuity
from dragoman.kube.client.rest import KubeClient
from dragoman.plugins import PluginSet, Sections, blocked
from dragoman.plugins.sections import section_path
from dragoman.reconcile.shared.current_ledger import DriverChanged
from dragoman.reload.fragment_watcher import saved_extension
from dragoman.reload.kept_sections import KeptSections
from dragoman.reload.live_settings import LiveSettings
from dragoman.reload.node_config import last_applied
from dragoman.reload.node_config.watcher import node_configs
from dragoman.settings import Settings
from dragoman.settings.kinds import NODE_CONFIG
from dragoman.settings.last_good import LocalLayers
from dragoman.settings.loading import Source
from dragoman.status.isolation import Isolation
from dragoman.status.node_report.report import report_exit
from dragoman_hookspecs import DragomanError, Fault, InvalidConfig, JsonObject


def main(source: Source, *, debug: bool) -> None:
    """Run until SIGTERM or SIGINT. Raises ``DragomanError`` if the agent cannot start."""
    try:
        asyncio.run(_run(source, debug=debug))
    except DragomanError as error:
        # Without settings there is no way to the API server. No failure of the report may hide the error.
        with Isolation().step("report of the failed start"), contextlib.suppress(DragomanError):
            _report_failed_start(source, error)
        raise


def _report_failed_start(source: Source, error: DragomanError) -> None:
    # Load the settings with the saved copy of the last NodeConfig on top, since that may set the driver name.
    settings = last_applied.load_with(LocalLayers(source).load).settings
    # If that name has changed, the cluster knows the previous one. "" means the name in the settings.
    asyncio.run(report_exit(settings, error, driver=error.previous if isinstance(error, DriverChanged) else ""))


async def _run(source: Source, *, debug: bool) -> None:
    clock = SystemClock()
    live = LiveSettings(source, clock)

    def configure_logs() -> None:
        logs.configure("debug" if debug else live.now.logging.level, live.now.logging.format)

    configure_logs()
    logs.enable_stack_dumps()
    live.on_change.append(configure_logs)

    loader = _PluginLoader(live)
    live.start_locally(loader.load)

    stopped, loop = asyncio.Event(), asyncio.get_running_loop()
    for signal_number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(signal_number, stopped.set)
    loop.add_signal_handler(signal.SIGHUP, live.request_reload)

    # This needs a separate client: the agent's own clients depend on the driver name, which the NodeConfig may set.
    access = Access(server=live.now.kubernetes.server, kubeconfig=live.now.kubernetes.kubeconfig)
    continuity = Continuity(SystemClock(), runs_on_every_node=True)
    async with contextlib.aclosing(KubeClient(access, threads=2, continuity=continuity)) as client:
        if not await run_until(stopped, client.connect()):
            return

        isolation, installed = Isolation(), loader.plugins.installed
        if not blocked.is_blocked(blocked.FRAGMENTS, live.now.blocked_plugins):
            live.extension = isolation.call(saved_extension, live.now, installed)
        candidates: list[JsonObject | None] = [None]
        if not blocked.is_blocked(blocked.NODE_CONFIG, live.now.blocked_plugins):
            with isolation.step("first read of the NodeConfig"):
                candidates = await node_configs(live.now, client)
        live.start_with(candidates, installed, loader.accept)
        plugins = loader.finish()
        configure_logs()

        try:
            await Agent(live, plugins, client, isolation).run(stopped)
        except DriverChanged as error:
            # The driver name differs from the one under which the ledger's claims were prepared. That is fatal, unless
            # a NodeConfig sets the new name or had set the old one.
            sets_new_name = "driverName" in (live.node_config or {}).get("spec", ())
            had_set_old_name = error.origin.startswith(NODE_CONFIG)
            if not (sets_new_name or had_set_old_name):
                raise

            # One edit of a ClusterConfig must not put the agents of all busy nodes into a crash loop.
            logger.error("{}; continuing as {}", error, error.previous)
            live.on_change[:] = [configure_logs]  # drops the listeners of the agent that has failed
            live.keep_driver(error.previous)
            loader.accept(live.now)
            await Agent(live, loader.finish(), client, isolation).run(stopped)


class _PluginLoader:
    """Creates the plugins for each set of settings that start-up tries, to see whether they accept it."""

    plugins: PluginSet

    def __init__(self, live: LiveSettings) -> None:
        self._live = live
        self._loaded_for: tuple[Settings, Sections] | None = None

    def load(self, settings: Settings, removing: Iterable[str] = ()) -> None:
        """Create the plugins, unless they exist with these settings. Raises ``StartupRefused``.

        ``removing`` are the paths of sections that the settings no longer have. Their plugins are disabled, and keep
        their last section, so that their devices can still be freed.
        """
        sections = self._live.kept.sections(self._live.extend(settings), removing)
        if self._loaded_for != (settings, sections):
            self.plugins = wiring.plugin_set(settings, settings.node, sections)
            self._loaded_for = settings, sections

    def accept(self, settings: Settings) -> None:
        """Create the plugins. Raises ``DragomanError`` if one that worked refuses its new section, as at a reload."""
        self.load(settings)

        # Find the plugins that refuse a section other than the one with which they last worked. That is an error,
        # unless the new section only removes settings.
        sections = Sections.of(self._live.extend(settings))
        working = self._live.kept.working
        reasons = {section_path(descriptor): status.reason for status, descriptor in self.plugins.refused}
        changed = [path for path in reasons if path in working and sections.configured(path) != working[path]]
        if refused := [path for path in changed if not self._live.is_removal(path, sections.configured(path))]:
            raise InvalidConfig(Fault(path, reasons[path]) for path in refused)

        self.load(settings, removing=changed)

    def finish(self) -> PluginSet:
        """Return the plugins for the settings that were accepted last. Raises ``StartupRefused``."""
        assert self._loaded_for is not None
        # Only now, because the NodeConfig may turn a broken part off. Nor may this error select older settings.
        self.plugins.require_creation(wiring.required_imports())
        _, sections = self._loaded_for
        self._live.kept = KeptSections.of(self.plugins, sections)
        return self.plugins
