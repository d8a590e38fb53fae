"""Builds and connects the parts of an agent, and lets the built-ins extend them. Nothing is started here.

The *engine* is the reconcile loop over the claims. In an upgrade a node has two agents, and a *handover* makes the new
one *active* and the old one *passive*. Only the active agent has an open ledger and an engine, so other parts reach
these through ``ledger`` and ``current``. The *gate* holds back or forwards calls while this agent is not active.

Built-ins are called through ``builtin_hooks``. ``first`` returns the first answer, and ``merged`` joins all answers.
"""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import AsyncIterator, Sequence
from dataclasses import replace
from importlib.metadata import version

from dragoman.aio.clock import SystemClock
from dragoman.aio.tasks import Background
from dragoman.app import builtin_hooks, wiring
from dragoman.app.current_ledger import CurrentLedger
from dragoman.app.devices import NodeDevices
from dragoman.builtin_registry import Builtins
from dragoman.control.server import ControlServer
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman.kube.cluster_networks import NetworkFinder
from dragoman.kubelet.plugin import KubeletPlugin
from dragoman.kubelet.sockets import has_live_agent, is_listening
from dragoman.ledger.ledger import Ledger
from dragoman.ledger.lock import NodeLock
from dragoman.model.claims.status import Event
from dragoman.model.errors import Unavailable
from dragoman.model.problems import Problem
from dragoman.nri.plugin import NriPlugin
from dragoman.plugins import PluginSet
from dragoman.plugins.blocked import block_effects
from dragoman.plugins.hooks import Hooks
from dragoman.reconcile.engine import CurrentEngine, Engine
from dragoman.reconcile.ledger_check.runner import LedgerCheckRunner
from dragoman.reconcile.pod_reports import PodReports
from dragoman.reload.apply import apply_sections
from dragoman.reload.late_managers import LateManagers
from dragoman.reload.live_settings import LiveSettings
from dragoman.reload.settings_extension import ApplyExtension, SettingsExtension
from dragoman.settings import Settings
from dragoman.status.ledger_monitor import LedgerMonitor
from dragoman.status.node_problems import ReportedProblems
from dragoman.upgrade import forwarding
from dragoman.upgrade import protocol as control_handover
from dragoman.upgrade.coordinator import Handover, Node
from dragoman.upgrade.gate import Gate
from dragoman.upgrade.services import GatedClaims, GatedSandboxes, LocalServices
from dragoman_hookspecs import Fault, InvalidConfig


def load_builtins(settings: Settings) -> Builtins:
    """Import the built-ins that are not blocked."""
    builtins = Builtins(builtin_hooks)
    builtins.load(blocked=settings.blocked_plugins)
    return builtins


class Components:
    """All parts of one agent, connected to each other. Built-ins get this object through ``extend_agent``.

    ``live`` holds the settings, and ``live.now`` are those in force. ``side_client`` is a second API client, for
    requests that must not delay the preparing of a claim. ``node`` has the steps that a handover calls.
    """

    def __init__(self, live: LiveSettings, plugins: PluginSet, side_client: KubeClient, node: Node) -> None:
        self.live = live
        self.plugins = plugins
        self.side_client = side_client
        builtins = load_builtins(live.now)
        self.builtins = builtins
        # Warnings about what the settings have switched off with ``blockedPlugins``.
        self.block_effects = tuple(block_effects(live.now.blocked_plugins))

        self.clock = SystemClock()
        self.clients = wiring.Clients.build(live.now, live.now.node, self.clock, side_client.continuity)
        loop = asyncio.get_running_loop()
        self.cluster = KubeCluster(self.clients.kube.client, self.clock, loop, manager="dragoman-agent")
        self.hooks = Hooks(plugins, live.now.limits, cluster=self.cluster)

        self.ledger = CurrentLedger(live.now)
        self.ledger_monitor = LedgerMonitor(self.clock, self._ledger_problem_changed)
        self.current = CurrentEngine()
        self.late_managers = LateManagers(plugins, self.hooks, self.current, live.now.paths.state_dir)
        self.ledger_check = LedgerCheckRunner(self.current, self.hooks.addresses, self.clients.kube.node_claims)
        self.pod_reports = PodReports(self.current, self.hooks, self.cluster, self.clients.cdi, self.clock)
        self.gate = Gate()
        self.problems = ReportedProblems(lambda new: builtins.call(builtin_hooks.problems_reported, problems=new))

        self.devices = NodeDevices(
            live,
            self.clients,
            self.hooks,
            self.ledger,
            self.late_managers,
            taints=lambda: builtins.merged(builtin_hooks.device_taints),
            amend=lambda published: builtins.merged(
                builtin_hooks.amend_devices, published=published, rows=self.ledger.rows()
            ),
            is_ledger_unwritable=lambda: self.ledger_monitor.problem is not None,
        )
        self._networks = NetworkFinder(self.clients.kube.client, self.clock, lambda: self.devices.facts.current)

        self.devices.inventory.on_change(self.devices_changed)
        self.devices.inventory.on_change(self.current.retry_now)
        self.clients.kube.versions.on_server_change(lambda _: self._retry_status())
        side_client.continuity.on_reconnect(self._check_status)

        builtins.instantiate(builtin_hooks.extend_agent, agent=self)
        self._build_adapters()
        self._build_handover(node)

    def _build_adapters(self) -> None:
        """Build the endpoints that the kubelet and the container runtime call."""
        settings, clock, builtins = self.live.now, self.clock, self.builtins
        active = forwarding.ActiveAgent(wiring.control_socket(settings))
        claims = GatedClaims(self.gate, self.current, active, clock)
        self.sandboxes = GatedSandboxes(self.gate, self.current, active, clock)

        self.kubelet = KubeletPlugin(
            wiring.kubelet(settings, settings.node),
            builtins.first(builtin_hooks.wrap_claims, claims=claims) or claims,
            lambda stopping: builtins.merged(builtin_hooks.kubelet_services, stopping=stopping),
            clock,
        )
        self.nri = NriPlugin(
            builtins.first(builtin_hooks.wrap_sandboxes, sandboxes=self.sandboxes) or self.sandboxes,
            socket=settings.paths.nri_socket,
            name=settings.nri.name,
            idx=settings.nri.index,
            clock=clock,
        )

    def _build_handover(self, node: Node) -> None:
        """Build the handover between agents, and the control socket over which they talk."""
        settings, socket = self.live.now, wiring.control_socket(self.live.now)
        # A built-in may replace the plain request for the lock with a procedure of its own.
        self.takeover = self.builtins.first(builtin_hooks.takeover)
        self.handover = Handover(
            node=node,
            gate=self.gate,
            lock=NodeLock(settings.paths.state_dir, self.clock, also=wiring.driver_lock(settings)),
            asker=self.takeover or control_handover.LockRequest(socket, version("dragoman")),
            clock=self.clock,
            unfinished=self.hooks.unfinished,
            # An agent with other folders holds other lock files, so it can only be noticed by its sockets.
            other_agent=lambda: (
                is_listening(socket) or has_live_agent(settings.paths.kubelet_root, settings.driver_name)
            ),
        )

        # ``current`` serves both the calls for claims and those for sandboxes.
        local = LocalServices(
            self.gate, claims=self.current, sandboxes=self.current, scanned=self.devices.inventory.wait_first
        )
        self.control = ControlServer(
            socket,
            {
                **self.builtins.merged(builtin_hooks.control_methods),
                **forwarding.handlers(local),
                **control_handover.handlers(self.handover),
            },
        )

    def build_engine(self, ledger: Ledger) -> Engine:
        """Return a reconcile loop over the ledger that was just opened."""
        settings, builtins, devices = self.live.now, self.builtins, self.devices
        context = replace(
            self.clients.engine_context(ledger, self.hooks, settings.node, devices.advertised.find, events=self),
            wants_single_spec=lambda: self.live.now.single_cdi_spec,
            on_rows_changed=self.devices_changed,
            wait_for_rescan=devices.inventory.wait_for_rescan,
            on_freed=devices.inventory.returned,
            on_late_attach=lambda names: builtins.notify(builtin_hooks.devices_attached_late, devices=names),
            on_lost=lambda lost: builtins.notify(builtin_hooks.devices_lost, lost=lost),
            on_reconciled=self._claim_reconciled,
            container_blockers=self.pod_reports.container_blockers,
            resync_runtime=self.nri.resync,
            complete_parameters=self._networks.complete,
        )
        self.hooks.set_records(context.records)

        engine = Engine(context, orphan_grace=settings.orphans.grace_time)
        engine.status_check.on_changed = self.pod_reports.repeat
        engine.claims.before_new_claim = self.side_client.continuity.wait_settled
        engine.claims.on_prepared = lambda ref, claim, failure: builtins.notify(
            builtin_hooks.prepare_ended, ref=ref, claim=claim, failure=failure
        )
        engine.claims.on_unprepare = lambda ref: builtins.notify(builtin_hooks.unprepare_started, ref=ref)
        return engine

    def is_starting(self) -> bool:
        """Return whether plugins are starting or recovering in the background, and are still within their timeouts."""
        return self.hooks.is_within_start_timeout() or self.current.engine.recovery.is_running

    def own_problems(self) -> list[Problem]:
        """Return what is wrong with the ledger check, the pod reports, the watches and each built-in."""
        watches = self.side_client.continuity.watch_failures
        core_problems = filter(None, (self.ledger_check.problem(), self.pod_reports.problem(), watches.problem()))
        return [*core_problems, *self.builtins.call(builtin_hooks.own_problem)]

    def enqueue(self, event: Event) -> None:
        """Emit a Kubernetes event."""
        self.builtins.notify(builtin_hooks.emit_event, event=event)

    def devices_changed(self) -> None:
        """Publish again, and notify the built-ins."""
        self.devices.publisher.schedule()
        self.builtins.notify(builtin_hooks.devices_changed)

    async def apply_settings(self, extended: Settings, tasks: Background) -> None:
        """Pass settings to the plugins, and recover recreated managers in ``tasks``. Raises ``InvalidConfig``."""

        def recover(manager: str) -> None:
            tasks.start(lambda: self.recover_manager(manager))

        await apply_sections(self.hooks, self.plugins, self.live, extended, recover)

    @contextlib.asynccontextmanager
    async def changing_extension(self, tasks: Background) -> AsyncIterator[ApplyExtension]:
        """Yield a function that tries to put a settings extension in force, and hold back reloads meanwhile.

        An extension adds entries to the managers' settings, as ConfigFragments do. The function returns the errors if a
        manager refuses them. After the block, the devices are scanned and published again.
        """

        async def apply(extension: SettingsExtension) -> Sequence[Fault]:
            extended = await asyncio.to_thread(extension.extend, self.live.now)
            try:
                await self.apply_settings(extended, tasks)
            except InvalidConfig as error:
                return error.faults
            self.live.extension = extension
            return ()

        async with self.live.changing:
            yield apply
        self.live.notify()

    async def recover_manager(self, type_: str) -> None:
        """Recover the devices of a manager that was recreated or started late."""
        with contextlib.suppress(Unavailable):  # a passive agent recovers everything when it becomes active
            async with self.gate.operation(f"recover the devices of {type_}"):
                await self.current.engine.recovery.recover_manager(type_)

    def _ledger_problem_changed(self) -> None:
        self.problems.report("ledger", filter(None, [self.ledger_monitor.problem]))
        self.devices_changed()

    def _claim_reconciled(self, uid: str) -> None:
        self.pod_reports.claim_reconciled(uid)
        self.builtins.notify(builtin_hooks.claim_reconciled, uid=uid)

    def _check_status(self, since: float) -> None:
        """After an interruption of the API server, check whether it has lost status writes made around ``since``."""
        with contextlib.suppress(Unavailable):
            self.current.engine.status_check.request(since)

    def _retry_status(self) -> None:
        """Retry the pending writes of claim status, because the API server is back or was upgraded."""
        with contextlib.suppress(Unavailable):
            self.current.engine.context.status.retry_now()
