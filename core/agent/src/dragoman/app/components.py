"""Builds and connects the parts of an agent. Nothing is started here.

The *engine* is the reconcile loop over the claims. In an upgrade a node has two agents, and a *handover* makes the new
one *active* and the old one *passive*. Only the active agent has an open ledger and an engine, so other parts reach
these through ``ledger`` and ``engine()``. The *gate* holds back or forwards calls while this agent is not active.

The parts that only observe are called through ``isolation``, so that an error in one fails no claim.
"""

import asyncio
import contextlib
from collections.abc import Sequence
from functools import partial

from dragoman.aio.clock import SystemClock
from dragoman.aio.tasks import Background
from dragoman.app import wiring
from dragoman.app.devices import NodeDevices
from dragoman.app.engine_listener import EngineListener
from dragoman.control.server import ControlServer
from dragoman.devices.health.board import HealthBoard, HealthTimes
from dragoman.devices.health.pod_events import OutageEvents
from dragoman.devices.health.store import LastHealth
from dragoman.devices.health.streams import health_services
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman.kube.cluster_networks import NetworkFinder
from dragoman.kube.events import EventWriter
from dragoman.kubelet.plugin import KubeletPlugin
from dragoman.kubelet.sockets import has_live_agent, is_listening
from dragoman.ledger.ledger import Ledger
from dragoman.ledger.lock import NodeLock
from dragoman.model.allocations.records import AttachmentRow
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.errors import Unavailable
from dragoman.nri.plugin import NriPlugin
from dragoman.plugins import PluginSet, blocked
from dragoman.plugins.hooks import Hooks
from dragoman.reconcile.engine import Engine
from dragoman.reconcile.ledger_check.runner import LedgerCheckRunner
from dragoman.reconcile.pod_reports import PodReports
from dragoman.reconcile.shared.agent_parts import AgentParts
from dragoman.reconcile.shared.current_ledger import CurrentLedger
from dragoman.reload.apply import apply_sections
from dragoman.reload.closed_networks import ClosedNetworks
from dragoman.reload.fragment_watcher import Fragments
from dragoman.reload.late_managers import LateManagers
from dragoman.reload.live_settings import LiveSettings
from dragoman.reload.node_config.watcher import NodeConfigWatcher
from dragoman.settings import Settings
from dragoman.settings.paths import control_socket, driver_lock
from dragoman.status.commands import Commands
from dragoman.status.device_nodes import DeviceNodeWarnings
from dragoman.status.inspector import Inspector
from dragoman.status.isolation import Isolation
from dragoman.status.ledger_monitor import LedgerMonitor
from dragoman.status.monitoring.measured import MeasuredClaims, MeasuredSandboxes
from dragoman.status.monitoring.metrics import AgentMetrics
from dragoman.status.monitoring.scrapes import Monitoring
from dragoman.status.node_problems import ReportedProblems
from dragoman.status.node_report.writer import NodeStatusWriter
from dragoman.status.pod_observers import PodObservers
from dragoman.status.preflight.checks import Preflight
from dragoman.upgrade import forwarding, namespace_check, protocol, succession
from dragoman.upgrade.coordinator import Handover, Node
from dragoman.upgrade.gate import Gate
from dragoman.upgrade.services import GatedClaims, GatedSandboxes, LocalServices
from dragoman.upgrade.standby import Standby
from dragoman_kit.reports import ReportedProblem

_NO_LEDGER = "this agent has not opened the ledger; it is starting or another agent is active"


class Components:
    """All parts of one agent. Each gets the others that it needs, and none gets this object.

    ``live`` holds the settings, and ``live.now`` are those in force. ``side_client`` is a second API client, for
    requests that must not delay the preparing of a claim. ``node`` has the steps that a handover calls.
    """

    def __init__(
        self, live: LiveSettings, plugins: PluginSet, side_client: KubeClient, isolation: Isolation, node: Node
    ) -> None:
        settings = live.now
        self.live = live
        self.plugins = plugins
        self.side_client = side_client
        self.isolation = isolation
        self.block_effects = tuple(blocked.block_effects(settings.blocked_plugins))
        """What the settings have turned off with ``blockedPlugins``."""

        self.clock = SystemClock()
        self.clients = wiring.Clients.build(settings, settings.node, self.clock, side_client.continuity)
        client = self.clients.kube.client
        cluster = KubeCluster(client, self.clock, asyncio.get_running_loop(), manager="dragoman-agent")
        self.hooks = Hooks(plugins, settings.limits, cluster=cluster)
        self.events = EventWriter(client, self.clock, driver=settings.driver_name, node=settings.node)
        self.problems = ReportedProblems(lambda new: isolation.call(self.node_status.events.warn, new))
        self._metrics = AgentMetrics()

        self.gate = Gate()
        self.ledger = CurrentLedger(settings)
        self._engine: Engine | None = None
        self.ledger_monitor = LedgerMonitor(self.clock, self._ledger_problem_changed)
        self.ledger_check = LedgerCheckRunner(self.engine, self.hooks.addresses, self.clients.kube.node_claims)
        self.late_managers = LateManagers(plugins, self.hooks, self.engine, settings.paths.state_dir)
        self.pod_reports = PodReports(self.engine, self.hooks, cluster, self.clients.cdi, self.clock)
        self.clients.kube.versions.on_server_change(lambda _: self._retry_status())
        side_client.continuity.on_reconnect(self._check_status)

        self._build_devices()
        self._build_adapters()
        self._build_handover(node)
        self._build_status()
        self._build_control_socket()

    def _build_devices(self) -> None:
        """Build the parts that find and publish the devices, and watch their health."""
        live, clock, isolation = self.live, self.clock, self.isolation
        self.devices = NodeDevices(
            live,
            self.clients,
            self.hooks,
            self.ledger,
            self.late_managers,
            taints=lambda: isolation.call(self.health.taints) or {},
            is_ledger_unwritable=lambda: self.ledger_monitor.problem is not None,
        )
        self._networks = NetworkFinder(self.clients.kube.client, clock, lambda: self.devices.facts.current)
        self.health: HealthBoard = HealthBoard(
            hooks=self.hooks,
            inventory=self.devices.inventory,
            clock=clock,
            driver=live.now.driver_name,
            times=HealthTimes(resend=live.now.health.interval),
            last=LastHealth(self.ledger.meta, self.ledger.set_meta),
            on_outage=OutageEvents(clock, self._users, self.events.enqueue).report,
        )
        self.fragments = Fragments(
            live,
            self.plugins,
            self.devices.facts,
            self.side_client,
            clock,
            apply_settings=self.apply_settings,
            report=partial(self.problems.report, "fragments"),
        )
        self._closed_networks = ClosedNetworks(live, self.fragments.client, self.devices.inventory)

        self.health.on_change(self._devices_changed)
        self.devices.inventory.on_change(self._devices_changed)
        self.devices.inventory.on_change(self._retry_lost_devices)

    def _build_adapters(self) -> None:
        """Build the endpoints that the kubelet and the container runtime call."""
        settings, clock = self.live.now, self.clock
        active = forwarding.ActiveAgent(control_socket(settings))
        claims = GatedClaims(self.gate, lambda: self.engine().claims, active, clock)
        self.sandboxes = GatedSandboxes(self.gate, lambda: self.engine().sandboxes, active, clock)

        self.kubelet = KubeletPlugin(
            wiring.kubelet(settings, settings.node),
            MeasuredClaims(claims, self._metrics),
            lambda stopping: health_services(self.health, settings.node, clock, stopping),
            clock,
        )
        self.nri = NriPlugin(
            MeasuredSandboxes(self.sandboxes, self.engine, self._metrics),
            socket=settings.paths.nri_socket,
            name=settings.nri.name,
            idx=settings.nri.index,
            clock=clock,
        )

    def _build_handover(self, node: Node) -> None:
        """Build the parts that pass the node from one agent to the next."""
        settings = self.live.now
        self.handover = Handover(
            node=node,
            gate=self.gate,
            lock=NodeLock(settings.paths.state_dir, self.clock, also=driver_lock(settings)),
            clock=self.clock,
            unfinished=self.hooks.unfinished,
            # An agent with other folders holds other lock files, so it can only be noticed by its sockets.
            other_agent=lambda: (
                is_listening(control_socket(settings))
                or has_live_agent(settings.paths.kubelet_root, settings.driver_name)
            ),
        )
        self.standby = Standby(
            self.side_client,
            self.clock,
            node=settings.node,
            pod_uid=settings.pod_uid,
            state=lambda: self.handover.state,
            end=self.handover.end_standby,
        )

    def _build_status(self) -> None:
        """Build the parts that observe the agent, and report to the cluster and to Prometheus."""
        live, clock, clients, paths = self.live, self.clock, self.clients, self.live.now.paths
        self.inspector = Inspector(
            live=live,
            fragments=self.fragments,
            plugin_set=self.plugins,
            hooks=self.hooks,
            inventory=self.devices.inventory,
            advertised=self.devices.advertised,
            publisher=self.devices.publisher,
            health=self.health,
            kubelet=self.kubelet,
            nri=self.nri,
            handover=self.handover,
            engine=self.engine,
            reported=self.problems,
            polled_problems=self._polled_problems,
            isolation=self.isolation,
        )
        self.monitoring = Monitoring(self.inspector, self._metrics, clients.kube.client, clock)
        self.node_status: NodeStatusWriter = NodeStatusWriter(
            self.inspector, self.side_client, self.events, clock, self.block_effects
        )
        self.node_config = NodeConfigWatcher(live, self.side_client, clock, self.node_status.node_config_seen)
        self.preflight = Preflight(
            paths,
            sandboxes=lambda: self.engine().sandboxes.running(),  # noqa: PLW0108 - the engine changes
            nri=lambda: self.nri.state,
            report=partial(self.problems.report, "preflight"),
            clock=clock,
        )

        self.device_node_warnings = DeviceNodeWarnings(self.engine, clients.cdi, self.side_client, clock)
        self.pod_observers = PodObservers(self.engine, self.hooks, clock)

    def _build_control_socket(self) -> None:
        """Build the socket on which commands and another agent call this one."""
        commands = Commands(
            inspector=self.inspector,
            monitoring=self.monitoring,
            kube=self.clients.kube,
            links=self.clients.links,
            pod_resources=self.clients.pod_resources,
            notes=self.block_effects,
            operation=self.gate.operation,
        )
        local = LocalServices(
            self.gate,
            claims=lambda: self.engine().claims,
            sandboxes=lambda: self.engine().sandboxes,
            scanned=self.devices.inventory.wait_first,
        )
        handlers = {**commands.handlers(), **forwarding.handlers(local), **protocol.handlers(self.handover)}
        if not blocked.is_blocked(blocked.UPGRADE, self.live.now.blocked_plugins):
            handlers |= succession.handlers(partial(self.problems.report, "successor"))
            handlers |= namespace_check.handlers(self.clients.links, self._attachments)
        self.control = ControlServer(control_socket(self.live.now), handlers)

    def engine(self) -> Engine:
        """Return the engine. Raises ``Unavailable`` while the ledger is closed."""
        if self._engine is None:
            raise Unavailable(_NO_LEDGER)
        return self._engine

    def build_engine(self, ledger: Ledger) -> None:
        """Build the reconcile loop over the ledger that was just opened."""
        settings = self.live.now
        listener = EngineListener(
            isolation=self.isolation,
            health=self.health,
            pod_reports=self.pod_reports,
            pod_observers=self.pod_observers,
            device_node_warnings=self.device_node_warnings,
            publish_devices=self._devices_changed,
        )
        parts = AgentParts(
            advertised=self.devices.advertised,
            inventory=self.devices.inventory,
            continuity=self.side_client.continuity,
            ledger_check=self.ledger_check,
            cluster_networks=self._networks,
            networks=self._closed_networks,
            runtime=self.nri,
            pod_reports=self.pod_reports,
            listener=listener,
            wants_single_spec=lambda: self.live.now.single_cdi_spec,
        )

        context = self.clients.engine_context(ledger, self.hooks, settings.node, self.events, parts)
        self.hooks.set_records(context.records)
        self._engine = Engine(context, orphan_grace=settings.orphans.grace_time)

    def drop_engine(self) -> None:
        """Forget the engine, before its ledger is closed."""
        self._engine = None
        self.ledger_check.drop()

    async def apply_settings(self, extended: Settings, tasks: Background) -> None:
        """Pass settings to the plugins, and recover recreated managers in ``tasks``. Raises ``InvalidConfig``."""

        def recover(manager: str) -> None:
            tasks.start(lambda: self.recover_manager(manager))

        await apply_sections(self.hooks, self.plugins, self.live, extended, recover)

    async def recover_manager(self, type_: str) -> None:
        """Recover the devices of a manager that was recreated or started late."""
        with contextlib.suppress(Unavailable):  # a passive agent recovers everything when it becomes active
            async with self.gate.operation(f"recover the devices of {type_}"):
                await self.engine().recovery.recover_manager(type_)

    def _users(self, device: str) -> list[tuple[Sandbox, str]]:
        return self._engine.users(device) if self._engine else []

    def _attachments(self) -> Sequence[AttachmentRow]:
        if self.ledger.opened is None:
            raise Unavailable(f"this agent is {self.handover.state} ({self.handover.reason}); ask again")
        return self.ledger.opened.attachments()

    def _polled_problems(self) -> list[ReportedProblem]:
        problems = (
            self.ledger_check.problem(),
            self.pod_reports.problem(),
            self.side_client.continuity.watch_failures.problem(),
            self.monitoring.listeners.problem,
            self.node_config.problem(),
            self.node_status.report.problem,
        )
        return [*filter(None, problems), *self.isolation.problems()]

    def _devices_changed(self) -> None:
        """Publish and report again, because the inventory, the ledger's rows or a device's health has changed."""
        self.devices.publisher.schedule()
        self.node_status.refresh()
        with self.isolation.step("inventory_problems"):
            self.problems.report("inventory", self.devices.inventory.warnings())

    def _ledger_problem_changed(self) -> None:
        self.problems.report("ledger", filter(None, [self.ledger_monitor.problem]))
        self._devices_changed()

    def _retry_lost_devices(self) -> None:
        if self._engine:
            self._engine.retry_now()

    def _check_status(self, since: float) -> None:
        """After an interruption of the API server, check whether it has lost status writes made around ``since``."""
        with contextlib.suppress(Unavailable):
            self.engine().status_check.request(since)

    def _retry_status(self) -> None:
        """Retry the pending writes of claim status, because the API server is back or was upgraded."""
        with contextlib.suppress(Unavailable):
            self.engine().context.status.retry_now()
