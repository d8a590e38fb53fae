"""The life cycle of the node agent: it starts the components in order and stops them in reverse.

Start order: API client, node lock, ledger, plugins, recovery, runtime, kubelet, publishing.

During an upgrade two agents run on a node. Only the *active* one, which holds the node lock, changes devices; the other
is *passive*. A *handover* swaps these roles. The sockets, the runtime connection and the inventory survive it. The
ledger and the engine (the reconcile loop over the claims) are recreated each time this agent becomes active.

The *runtime* is the container runtime. ``parts`` holds all components.
"""

import asyncio
import contextlib
import gc
import json
from importlib.metadata import version

from loguru import logger

from dragoman.aio import overdue
from dragoman.aio.tasks import Background, run_until
from dragoman.app.components import Components
from dragoman.kube.client.rest import KubeClient
from dragoman.linux.abandoned_links import delete_abandoned_links, end_abandoned_probes
from dragoman.model.errors import Unavailable
from dragoman.model.handover import State
from dragoman.plugins import PluginSet, blocked
from dragoman.plugins.sections import section_path
from dragoman.reconcile.engine import Engine
from dragoman.reload.late_plugins import load_late_plugins
from dragoman.reload.live_settings import LiveSettings
from dragoman.reload.reloader import Reloader
from dragoman.settings import Settings
from dragoman.settings.installed import Installed
from dragoman.settings.paths import control_socket
from dragoman.settings.redaction import redact_settings
from dragoman.status.isolation import Isolation
from dragoman.status.packages import watch_packages
from dragoman.upgrade.protocol import LockRequest
from dragoman.upgrade.takeover import Takeover
from dragoman_hookspecs import DragomanError, HostPaths

NRI_SYNC_TIMEOUT = 5.0
"""Seconds that start-up waits for the runtime to list its sandboxes. Going on without the list is safe, because CDI
specs keep containers from starting without their devices."""
_SHUTDOWN_DRAIN_TIMEOUT = 5.0
"""Seconds that a shutdown waits for running operations."""


class Agent:
    """One agent process of a node.

    ``run`` asks for the node lock. Whenever this agent gains or gives up that lock, the ``Handover`` in ``parts`` calls
    the public methods from ``open_ledger`` to ``close_ledger``.
    """

    def __init__(self, live: LiveSettings, plugins: PluginSet, side_client: KubeClient, isolation: Isolation) -> None:
        parts = Components(live, plugins, side_client, isolation, node=self)
        self._parts = parts
        self._until_shutdown = Background(parts.clock)
        """The background tasks that run as long as the process."""
        self._while_active = Background(parts.clock)
        """The background tasks that stop when this agent turns passive."""
        self._runtime: Background | None = None
        """The task that keeps the connection to the runtime, once it has been started."""
        self._serving = False
        """Whether the sockets for the kubelet have been opened."""

        parts.hooks.on_late_start(lambda type_: self._while_active.start(lambda: parts.recover_manager(type_)))
        live.on_change.append(self._settings_changed)
        for warning in (*parts.block_effects, *blocked.ineffective_blocks(live.now.blocked_plugins, plugins.installed)):
            logger.warning("{}", warning)
        with isolation.step("log of the settings"):
            settings = redact_settings(live.loaded.effective(), plugins.descriptors)
            logger.info("effective settings: {}", json.dumps(settings))
        self._save_node_config()

    async def run(self, stopped: asyncio.Event) -> None:
        """Serve until ``stopped`` is set. Raises the error that prevented becoming or staying the active agent."""
        try:
            if await run_until(stopped, self._start()):
                await stopped.wait()
        finally:
            await self._stop()

    async def _start(self) -> None:
        parts = self._parts
        await parts.clients.kube.client.connect()
        self._start_reporting()
        if not self._is_blocked(blocked.NODE_CONFIG):
            self._until_shutdown.start(parts.node_config.run)
        reloader = Reloader(parts.live, parts.clock, self._find_plugins, self._apply_settings)
        self._until_shutdown.start(reloader.watch_files, reloader.run)
        self._until_shutdown.start(
            lambda: load_late_plugins(parts.live, parts.plugins, parts.clock, self._apply_settings)
        )

        await self._take_node()

    def _start_reporting(self) -> None:
        parts, tasks = self._parts, self._until_shutdown
        listeners = parts.monitoring.listeners
        tasks.start(listeners.serve_port, lambda: listeners.serve_probes(parts.live.now.pod_uid))
        tasks.start(parts.node_status.run, lambda: watch_packages(parts.plugins, parts.problems, parts.clock))

    async def _take_node(self) -> None:
        """Become the active agent. If another one runs, first prove that this one can replace it."""
        parts, settings = self._parts, self._parts.live.now
        if self._is_blocked(blocked.UPGRADE):
            await parts.handover.take(LockRequest(control_socket(settings), version("dragoman")))
            return

        if settings.pod_uid:  # outside a pod there is no rollout to follow
            self._until_shutdown.start(parts.standby.run)
        clients = parts.clients
        await Takeover(parts.handover, parts.inspector, clients.kube.client, clients.links, parts.clock).run()

    def _is_blocked(self, name: str) -> bool:
        return blocked.is_blocked(name, self._parts.live.now.blocked_plugins)

    async def open_ledger(self) -> None:
        """Open the ledger and build the engine on it. Raises ``DriverChanged`` or ``LedgerTooNew``."""
        parts = self._parts
        ledger = await parts.ledger.open(parts.live.loaded, parts.clients.cdi)
        parts.devices.facts.load(ledger)
        parts.build_engine(ledger)

    async def recover(self) -> None:
        """Delete what a crash has left of new links, start the plugins and reconcile every claim in the ledger.

        Slow plugins share one timeout, after which they go on in the background.
        """
        parts = self._parts
        await asyncio.to_thread(delete_abandoned_links)
        await asyncio.to_thread(end_abandoned_probes, HostPaths(proc=parts.clients.settings.paths.proc))
        timeout = overdue.next_timeout()
        deadline = parts.clock.monotonic() + timeout
        await parts.hooks.start(timeout)
        await parts.engine().recovery.recover(max(deadline - parts.clock.monotonic(), overdue.SHORT_TIMEOUT))

    async def serve_control_socket(self) -> None:
        """Start listening on the control socket."""
        await self._parts.control.publish()

    async def become_active(self) -> None:
        """Connect to the runtime, register with the kubelet, then publish."""
        parts, tasks, engine = self._parts, self._while_active, self._parts.engine()
        tasks.start(parts.devices.facts.run, parts.devices.inventory.run, engine.context.status.run)
        tasks.start(lambda: parts.ledger_monitor.run(engine.context.ledger))
        parts.ledger_check.begin()
        if not self._is_blocked(blocked.FRAGMENTS):
            parts.fragments.start(tasks)
        tasks.start(parts.health.run, parts.pod_observers.run)

        if self._runtime:
            await self.catch_up()  # an agent that has been active before is still connected to the runtime
        else:
            await self._connect_runtime()
        await parts.devices.inventory.wait_first()
        with parts.isolation.step("preflight check"):
            await parts.preflight.check()
        tasks.start(parts.preflight.run)
        self._save_settings()

        await parts.kubelet.serve()
        parts.kubelet.register()
        self._serving = True
        tasks.start(lambda: self._publish(engine), *engine.background(), parts.ledger_check.run)
        parts.monitoring.listeners.set_passive(passive=False)
        parts.standby.role_changed.set()

        gc.collect()
        # What start-up has allocated lives as long as the process, so hide it from the garbage collector. Scanning it
        # would cost each collection 100 ms.
        gc.freeze()
        logger.info("node {} is served as driver {}", parts.live.now.node, parts.live.now.driver_name)

    async def _connect_runtime(self) -> None:
        parts = self._parts
        self._runtime = Background(parts.clock)
        self._runtime.start(parts.nri.run)
        if parts.live.now.paths.nri_socket.exists():
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(NRI_SYNC_TIMEOUT):
                    await parts.nri.wait_for(lambda state: state.synchronized)

    async def catch_up(self) -> None:
        """Process the sandboxes that started or stopped while a handover held back the runtime's calls."""
        if self._parts.nri.state.synchronized:  # otherwise the list is stale, and the next connection brings a new one
            await self._parts.sandboxes.resynchronize()

    async def _publish(self, engine: Engine) -> None:
        """Publish once the ledger is complete. Publishing earlier would withdraw the devices that are in pods."""
        await engine.rebuild.done()
        await self._parts.devices.node_publisher.run(self._parts.kubelet.wait_registered)

    def _find_plugins(self) -> Installed:
        self._parts.plugins.find_new()
        return self._parts.plugins.installed

    async def _apply_settings(self, new: Settings) -> None:
        extended = await asyncio.to_thread(self._parts.live.extend, new)
        await self._parts.apply_settings(extended, self._until_shutdown)

    def _settings_changed(self) -> None:
        """Update what depends on the settings, after a reload that was accepted or not."""
        parts = self._parts
        parts.devices.inventory.managers_changed()
        parts.devices.publisher.schedule()
        parts.fragments.settings_changed()
        parts.monitoring.listeners.refresh()
        parts.node_status.refresh()
        self._save_node_config()
        self._save_settings()

    def _save_node_config(self) -> None:
        if not self._is_blocked(blocked.NODE_CONFIG):
            self._parts.isolation.call(self._parts.node_config.save)

    def _save_settings(self) -> None:
        """Save the settings, as a fallback for a later start at which they have an error.

        A passive agent saves nothing, because it has not shown that the settings work.
        """
        parts = self._parts
        with contextlib.suppress(Unavailable):  # raised by ``engine()`` in a passive agent
            managers = {row.manager for row in parts.ledger.rows()}
            # While a lost ledger is being rebuilt, rows are still missing, so any manager may be in use.
            if parts.engine().rebuild.reason:
                managers = {plugin.status.type for plugin in parts.plugins}

            # The saved copy keeps the removed settings of plugins that are in use, so that their devices can be freed.
            # Plugins other than managers have the type "". They count as in use if any claim is prepared.
            types_in_use = {"", *managers} if managers else set()
            in_use = [plugin for plugin in parts.plugins if plugin.status.type in types_in_use]
            parts.live.save_as_good([section_path(plugin.descriptor) for plugin in in_use])
            parts.late_managers.save()

    async def become_passive(self) -> None:
        """Stop everything that changes devices, slices or claim status. The sockets stay open."""
        parts = self._parts
        parts.monitoring.listeners.set_passive(passive=True)
        parts.standby.role_changed.set()
        parts.device_node_warnings.cancel()
        parts.ledger_check.end()
        parts.pod_reports.cancel()

        await self._while_active.stop()
        await parts.kubelet.pause()
        await parts.clients.slices.pause()
        with contextlib.suppress(Unavailable):
            await parts.engine().drain()
        await parts.hooks.stop()

    async def close_ledger(self) -> None:
        """Close the ledger if it is open."""
        self._parts.drop_engine()
        self._parts.ledger.close()

    async def _stop(self) -> None:
        """Stop the components in reverse order. Devices, files, CDI guards, ledger rows and slices stay."""
        parts = self._parts
        await parts.handover.begin_shutdown()
        await self._until_shutdown.stop()
        if self._serving:
            await parts.kubelet.stop()
        if self._runtime is not None:
            await self._runtime.stop()

        await parts.handover.interrupt()
        if parts.handover.state in {State.ACTIVE, State.DRAINING}:
            parts.gate.close()
            with contextlib.suppress(DragomanError):
                await parts.gate.drain(parts.clock, _SHUTDOWN_DRAIN_TIMEOUT)
            await self.become_passive()

        await parts.handover.stop()
        await parts.control.close()
        await parts.events.aclose()
        await parts.clients.close()
        logger.info("the agent has stopped; devices, files and slices stay as they are")
