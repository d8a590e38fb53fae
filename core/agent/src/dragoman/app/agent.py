"""The node agent: builds every component, starts them in order and stops them in reverse.

Start order: API client, node lock, ledger, plugins, recovery, runtime, kubelet, publishing. The sockets, the runtime
connection and the inventory survive a handover. The ledger and the engine are recreated each time this agent becomes
active.
"""

from __future__ import annotations

import asyncio
import contextlib
import gc
from collections.abc import Sequence
from dataclasses import replace

from loguru import logger

from dragoman.aio.clock import SystemClock
from dragoman.aio.tasks import Background, run_until
from dragoman.app import wiring
from dragoman.app.control_api import ControlApi
from dragoman.app.inspector import Inspector
from dragoman.app.measured import MeasuredClaims, MeasuredSandboxes
from dragoman.app.node_facts import NodeFactsTracker
from dragoman.app.operations import Operations
from dragoman.app.reload import KEPT_LAYER, LiveSettings
from dragoman.app.takeover import Takeover
from dragoman.control import forwarding, namespace_check, succession
from dragoman.control import handover as control_handover
from dragoman.control.server import ControlServer
from dragoman.handover.coordinator import Handover
from dragoman.handover.gate import Gate
from dragoman.handover.services import GatedClaims, GatedSandboxes, LocalServices
from dragoman.handover.state import State
from dragoman.hooks import Hooks
from dragoman.inventory.advertised import Advertised
from dragoman.inventory.health import HealthBoard, HealthTimes
from dragoman.inventory.publisher import Publisher
from dragoman.inventory.scanner import NodeInventory
from dragoman.kube.client.cluster import KubeCluster
from dragoman.kube.client.versions import Api
from dragoman.kube.node import NodeReader
from dragoman.kube.node_config import NodeConfigClient
from dragoman.kubelet.plugin import KubeletPlugin
from dragoman.ledger.last_health import LastHealth
from dragoman.ledger.last_inventory import LastInventory
from dragoman.ledger.ledger import Ledger
from dragoman.ledger.lock import NodeLock
from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.model.devices.publication import Publishing
from dragoman.model.errors import Unavailable
from dragoman.model.slices.limits import Server
from dragoman.monitoring.metrics import AgentMetrics
from dragoman.monitoring.problems import ReportedProblems
from dragoman.nri.plugin import NriPlugin
from dragoman.plugins import PluginSet
from dragoman.preflight.checks import Preflight
from dragoman.reconcile.engine import CurrentEngine, Engine
from dragoman_hookspecs import DragomanError

NRI_SYNC_TIMEOUT = 5.0
"""Seconds that start-up waits for the runtime to list its sandboxes. The guards protect pods even without it."""
DRIVER_KEY = "driver name"
"""Key in the ledger for the driver name under which its rows were prepared."""
DRIVER_ORIGIN_KEY = "driver name origin"
"""Key in the ledger for the settings layer that set that name."""


class DriverChanged(DragomanError):
    """The driver name changed while claims are prepared under the old one, which the layer ``origin`` had set."""

    def __init__(self, name: str, previous: str, origin: str) -> None:
        super().__init__(
            f"driverName is {name}, but claims are still prepared as {previous}: set it back, or drain the node first"
        )
        self.previous = previous
        self.origin = origin


class Agent:
    """One agent of a node."""

    def __init__(self, live: LiveSettings, plugins: PluginSet, node_config: NodeConfigClient) -> None:
        settings = live.now
        self._live = live
        self._node_config = node_config
        self._metrics = AgentMetrics()
        self._clock = SystemClock()
        self._node = settings.node
        self._ledger: Ledger | None = None
        self._server = Server()
        self._work = Background(self._clock)
        self._runtime: Background | None = None
        self._serving = False

        self.hooks = Hooks(plugins, wiring.limits(settings), cluster=self._plugin_cluster)
        self.hooks.on_late_start(lambda type_: self._work.start(lambda: self._recover_manager(type_)))
        self._plugins = plugins
        self._clients = wiring.Clients.build(settings, self._node, self._clock)
        self._current = CurrentEngine()
        self._gate = Gate()
        self.problems = ReportedProblems(self._node, self._clients.kube.events.enqueue, self._clock)
        self._build_publishing()
        self._build_services()

    def _build_publishing(self) -> None:
        settings = self._live.now
        self._inventory = NodeInventory(
            hooks=self.hooks,
            topology=self._clients.links.topology,
            rows=self._rows,
            clock=self._clock,
            times=wiring.scan_times(settings),
            last=LastInventory(self._meta, self._set_meta),
        )
        self._health = HealthBoard(
            hooks=self.hooks,
            inventory=self._inventory,
            clock=self._clock,
            driver=settings.driver_name,
            times=HealthTimes(resend=settings.health.interval),
            last=LastHealth(self._meta, self._set_meta),
        )
        self._advertised = Advertised(
            hooks=self.hooks, inventory=self._inventory, health=self._health, rows=self._rows, rules=self._rules
        )
        reader = NodeReader(self._clients.kube.client, self._clock, self._node)
        self._facts = NodeFactsTracker(reader, self._inventory, self._clock)
        self._publisher = Publisher(
            source=self._advertised.publication,
            sink=self._clients.kube.slices,
            first=self._facts.wait_first,
            clock=self._clock,
        )
        self._clients.kube.slices.on_change(self._publisher.republish)
        self._clients.kube.versions.on_server_change(self._server_changed)
        self._inventory.on_change(self._publisher.schedule)
        self._inventory.on_change(self._current.retry_now)
        self._health.on_change(self._publisher.schedule)
        self._facts.on_change(self._publisher.schedule)

    def _build_services(self) -> None:
        settings, clock = self._live.now, self._clock
        path = wiring.control_socket(settings)
        active = forwarding.ActiveAgent(path)
        self._claims = GatedClaims(self._gate, self._current, active, clock)
        self._sandboxes = GatedSandboxes(self._gate, self._current, active, clock)
        claims = MeasuredClaims(self._claims, self._metrics)
        self._kubelet = KubeletPlugin(wiring.kubelet(settings, self._node), claims, self._health, clock)
        self._nri = NriPlugin(
            MeasuredSandboxes(self._sandboxes, self._current, self._metrics),
            socket=settings.paths.nri_socket,
            name=settings.nri.name,
            idx=settings.nri.index,
            clock=clock,
        )
        self._preflight = Preflight(
            settings.paths,
            sandboxes=lambda: self._current.engine.sandboxes.running(),  # noqa: PLW0108 - the engine changes
            nri=lambda: self._nri.state,
            report=lambda found: self.problems.report("preflight", found),
            clock=clock,
        )
        self._takeover = Takeover(self._live, self._clients, lambda: inspector)
        self._handover = Handover(
            node=self,
            gate=self._gate,
            lock=NodeLock(settings.paths.state_dir, clock, also=wiring.driver_lock(settings)),
            asker=self._takeover,
            clock=clock,
            unfinished=self.hooks.unfinished,
            other_agent=self._takeover.other_agent,
        )
        inspector = self._inspector()
        self._operations = Operations(inspector, self._plugins, clock, self._recover_manager)
        self._health.on_change(self._operations.status.refresh)
        api = ControlApi(
            inspector, self._gate, self._plugins, self._operations.listeners, lambda: self._status_queue.pending
        )
        local = LocalServices(self._gate, self._current, self._current, self._inventory.wait_first)
        self._control = ControlServer(
            path,
            {
                **forwarding.handlers(local),
                **control_handover.handlers(self._handover),
                **succession.handlers(lambda found: self.problems.report("successor", found)),
                **namespace_check.handlers(self._clients.links, self._attachments),
                **api.handlers(),
            },
        )

    def _inspector(self) -> Inspector:
        return Inspector(
            node_config=self._node_config,
            metrics=self._metrics,
            clients=self._clients,
            live=self._live,
            problems=self.problems,
            handover=self._handover,
            current=self._current,
            kubelet=self._kubelet,
            nri=self._nri,
            hooks=self.hooks,
            inventory=self._inventory,
            advertised=self._advertised,
            publisher=self._publisher,
        )

    # --- lifecycle -------------------------------------------------------------------------------------------------

    async def run(self, stopped: asyncio.Event) -> None:
        """Serve until ``stopped`` is set. Raises the error that prevented becoming or staying the active agent."""
        try:
            if await run_until(stopped, self._start()):
                await stopped.wait()
        finally:
            await self._stop()

    async def _start(self) -> None:
        await self._clients.kube.client.connect()
        self._operations.start()
        await self._takeover.run()

    async def _stop(self) -> None:
        """Stop in reverse. Devices, files, guards, rows and slices stay."""
        await self._handover.begin_shutdown()
        await self._operations.stop()
        if self._serving:
            await self._kubelet.stop()
        if self._runtime is not None:
            await self._runtime.stop()
        await self._handover.interrupt()
        if self._handover.state in {State.ACTIVE, State.DRAINING}:
            self._gate.close()
            with contextlib.suppress(DragomanError):
                await self._gate.drain(self._clock, 5.0)
            await self.become_passive()
        await self._handover.stop()
        await self._control.close()
        await self._clients.kube.close()
        logger.info("the agent has stopped; devices, files and slices stay as they are")

    async def open_ledger(self) -> None:
        """Open the ledger and build the engine on it. Raises ``DriverChanged`` or ``LedgerTooNew``."""
        settings = self._live.now
        self._ledger = Ledger.open(settings.paths.state_dir, wiring.boot_id(settings), expected=await self._has_specs())
        previous = self._ledger.meta(DRIVER_KEY)
        if previous not in {None, settings.driver_name} and self._ledger.allocations():
            raise DriverChanged(settings.driver_name, str(previous), self._ledger.meta(DRIVER_ORIGIN_KEY) or "")
        self._ledger.set_meta(DRIVER_KEY, settings.driver_name)
        if (origin := self._live.loaded.origin("driverName")) not in {KEPT_LAYER, self._ledger.meta(DRIVER_ORIGIN_KEY)}:
            self._ledger.set_meta(DRIVER_ORIGIN_KEY, origin)
        self._facts.load(self._ledger)
        context = replace(
            self._clients.engine_context(self._ledger, self.hooks, self._node, self._advertised.find),
            on_rows_changed=self._rows_changed,
            on_freed=self._inventory.returned,
            on_late_attach=self._health.touch,
            on_lost=self._health.set_lost,
            resync_runtime=self._nri.resync,
        )
        self.hooks.set_records(context.records)
        self._status_queue = context.status
        self._current.set(Engine(context, orphan_grace=settings.orphans.grace_time))

    async def _has_specs(self) -> bool:
        """Return whether devices may be prepared: each has a CDI spec until it is freed or the host reboots."""
        try:
            return bool(await self._clients.cdi.present())
        except DragomanError:
            return True  # an unreadable folder is no proof that the node is fresh

    async def recover(self) -> None:
        """Start the plugins and reconcile every claim in the ledger."""
        await self.hooks.start()
        await self._current.engine.recovery.recover()

    async def serve_control_socket(self) -> None:
        """Start listening on the control socket."""
        await self._control.publish()

    async def become_active(self) -> None:
        """Connect to the runtime (with a timeout), register with the kubelet, then publish."""
        self._work.start(self._facts.run, self._inventory.run, self._health.run, self._status_queue.run)
        if self._runtime is None:
            self._runtime = Background(self._clock)
            self._runtime.start(self._nri.run)
            if self._live.now.paths.nri_socket.exists():
                with contextlib.suppress(TimeoutError):
                    async with asyncio.timeout(NRI_SYNC_TIMEOUT):
                        await self._nri.wait_for(lambda state: state.synchronized)
        else:
            await self.catch_up()
        await self._inventory.wait_first()
        await self._preflight.check()
        self._work.start(self._preflight.run)
        self._operations.save_settings()
        await self._kubelet.serve()
        self._kubelet.register()
        self._serving = True
        engine = self._current.engine
        self._work.start(lambda: self._publish(engine), *engine.background())
        self._operations.listeners.set_passive(False)
        gc.collect()
        gc.freeze()  # what start-up allocated lives as long as the process; collecting it costs 100 ms each time
        logger.info("node {} is served as driver {}", self._node, self._live.now.driver_name)

    async def catch_up(self) -> None:
        """Process the sandboxes that started or stopped while the gate was closed."""
        if self._nri.state.synchronized:  # otherwise the list is stale, and the next connection brings a new one
            await self._sandboxes.resynchronize()

    async def become_passive(self) -> None:
        """Stop everything that changes devices, slices or claim status. The sockets stay open."""
        self._operations.listeners.set_passive(True)
        await self._work.stop()
        await self._kubelet.pause()
        await self._clients.kube.slices.pause()
        with contextlib.suppress(Unavailable):
            await self._current.engine.drain()
        await self.hooks.stop()

    async def close_ledger(self) -> None:
        """Close the ledger if it is open."""
        self._current.set(None)
        ledger, self._ledger = self._ledger, None
        if ledger is not None:
            ledger.close()

    async def _recover_manager(self, type_: str) -> None:
        """Recover the devices of a manager that was recreated or started late."""
        with contextlib.suppress(Unavailable):  # a passive agent recovers everything when it becomes active
            async with self._gate.operation(f"recover the devices of {type_}"):
                await self._current.engine.recovery.recover_manager(type_)

    async def _publish(self, engine: Engine) -> None:
        """Publish once the ledger is complete, or devices that are in pods would be withdrawn."""
        await engine.rebuild.done()
        await self._discover_server()
        await self._publisher.run()

    async def _discover_server(self) -> None:
        """Wait for the API server's version, which decides the fields that slices may have."""
        while True:
            try:
                api = await self._clients.kube.versions.renew()
            except Unavailable as error:
                self._publisher.fail(str(error))
                await self._clock.sleep(1.0)
            else:
                self._server = Server(minor=api.server[1])
                return

    def _server_changed(self, api: Api) -> None:
        """Retry pending writes after the API server came back or changed its version."""
        self._server = Server(minor=api.server[1])
        self._publisher.republish()
        self._status_queue.retry_now()

    def _plugin_cluster(self) -> KubeCluster:
        return KubeCluster(self._clients.kube.client, self._clock, asyncio.get_running_loop(), manager="dragoman-agent")

    def _rows_changed(self) -> None:
        self._publisher.schedule()
        self._operations.status.refresh()

    def _rows(self) -> Sequence[AllocationRow]:
        return self._ledger.allocations() if self._ledger else ()

    def _attachments(self) -> Sequence[AttachmentRow]:
        if self._ledger is None:
            raise Unavailable(f"this agent is {self._handover.state} ({self._handover.reason}); ask again")
        return self._ledger.attachments()

    def _meta(self, key: str) -> str | None:
        return self._ledger.meta(key) if self._ledger else None

    def _set_meta(self, key: str, value: str) -> None:
        if self._ledger:
            self._ledger.set_meta(key, value)

    def _rules(self) -> Publishing:
        driver, pools = self._live.now.driver_name, self._live.now.pools
        return Publishing(node=self._node, driver=driver, pools=pools, server=self._server, labels=self._facts.labels)
