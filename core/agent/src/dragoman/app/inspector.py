"""Reads the state of the running agent for probes, metrics, the NodeConfig's status and ``dragoman status``."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from dragoman.app.reload import LiveSettings
from dragoman.app.views import allocation_views, device_views, failures, plugin_views
from dragoman.app.wiring import Clients
from dragoman.builtin._shared import diagnosis
from dragoman.builtin._shared.usage import pool_usage
from dragoman.builtin._shared.views import AllocationView, DeviceView
from dragoman.handover.coordinator import Handover
from dragoman.handover.state import State
from dragoman.hooks import Hooks
from dragoman.inventory.advertised import Advertised
from dragoman.inventory.publisher import Publisher
from dragoman.inventory.scanner import NodeInventory
from dragoman.kube.node_config import NodeConfigClient
from dragoman.kubelet.plugin import KubeletPlugin
from dragoman.ledger.ledger import Ledger
from dragoman.model.errors import Unavailable
from dragoman.model.problems import Problem
from dragoman.monitoring.metrics import AgentMetrics, Snapshot
from dragoman.monitoring.problems import ReportedProblems
from dragoman.monitoring.traffic import PodLink
from dragoman.nri.plugin import NriPlugin
from dragoman.plugins import PluginStatus
from dragoman.reconcile.engine import CurrentEngine


@dataclass(frozen=True, slots=True, kw_only=True)
class Inspector:
    """Computes from memory and never waits. ``checks`` are further sources of a problem."""

    live: LiveSettings
    node_config: NodeConfigClient
    problems: ReportedProblems
    metrics: AgentMetrics
    clients: Clients
    handover: Handover
    current: CurrentEngine
    kubelet: KubeletPlugin
    nri: NriPlugin
    hooks: Hooks
    inventory: NodeInventory
    advertised: Advertised
    publisher: Publisher
    checks: list[Callable[[], Problem | None]] = field(default_factory=list)

    @property
    def ledger(self) -> Ledger:
        """The open ledger. Raises ``Unavailable`` in an agent that is not active, as the two views of it do."""
        return self.current.engine.context.ledger

    def devices(self) -> list[DeviceView]:
        """Return the rows of ``dragoman devices``."""
        return device_views(self.advertised, self.ledger)

    def allocations(self) -> list[AllocationView]:
        """Return the rows of ``dragoman allocations``."""
        return allocation_views(self.ledger, self.current.engine.problems())

    def plugins(self) -> list[PluginStatus]:
        """Return the rows of ``dragoman plugins``."""
        return plugin_views(self.hooks.statuses(), self.inventory.degraded())

    def unready(self) -> str:
        """Return why the agent is not ready, or ""."""
        return "; ".join(map(str, self._readiness_problems()))

    def snapshot(self) -> Snapshot:
        """Return the whole state, with the problems that block readiness first."""
        settings = self.live.now
        common = Snapshot(
            problems=self.agent_problems(),
            plugins=self.plugins(),
            config_valid=not (self.live.file_error or self.live.node_config_error),
            api_requests=self.clients.kube.client.requests,
        )
        try:
            devices = self.devices()
        except Unavailable:
            return common
        return replace(
            common,
            problems=[*common.problems, *self.device_problems(devices), *self.claim_problems()],
            devices=devices,
            allocations=self.ledger.allocations(),
            pools=pool_usage((pool.name for pool in settings.pools), devices),
            pods_waiting=self.current.engine.pods_waiting(),
            links=list(self._pod_links()) if settings.monitoring.traffic_counters else (),
        )

    def agent_problems(self) -> list[Problem]:
        """Return what is wrong with the agent, its settings and its plugins. This is cheap enough to poll."""
        of_plugins = diagnosis.plugin_problems(self.plugins(), self.live.now)
        return [*self._readiness_problems(), *self._warnings(), *of_plugins]

    def device_problems(self, devices: Sequence[DeviceView]) -> list[Problem]:
        """Return what is wrong with the devices and pools."""
        known = [(each.device, each.manager) for each in self.inventory.merged().devices]
        return [*diagnosis.device_problems(devices), *diagnosis.pool_problems(self.live.now.pools, known)]

    def claim_problems(self) -> list[Problem]:
        """Return what is wrong with claims. Raises as ``ledger``."""
        engine = self.current.engine
        return [*diagnosis.claim_problems(failures(self.ledger, engine.problems())), *engine.claim_problems()]

    def _readiness_problems(self) -> Iterator[Problem]:
        yield from (problem for problem in self.problems.current() if problem.blocks_readiness)
        if self.handover.state is State.ASKING:  # it has not tried the kubelet or the runtime yet
            yield Problem(reason="NotActive", message=self.handover.reason, blocks_readiness=True)
            return
        found = [("NotActive", "" if self.handover.stands_by else self.handover.reason, "")]
        with contextlib.suppress(Unavailable):
            found.append(("Recovering", self.current.engine.rebuild.reason, ""))
            found.append(("Recovering", self.current.engine.recovery.reason, ""))
        registration, nri = self.kubelet.registration.value, self.nri.state
        if not registration.registered:
            advice = "check that the kubelet runs and paths.kubeletRoot is its root folder"
            found.append(("NotRegistered", f"not registered with the kubelet: {registration.reason}", advice))
        if not nri.connected:
            advice = "check that NRI is enabled and paths.nriSocket is its socket"
            found.append(("RuntimeDisconnected", f"not connected to the runtime: {nri.reason}", advice))
        for reason, message, advice in found:
            if message:
                yield Problem(reason=reason, message=message, advice=advice, blocks_readiness=True)

    def _warnings(self) -> Iterator[Problem]:
        live = self.live
        if live.file_error:
            advice = "correct the file; dragoman config check FILE tests it"
            yield Problem(reason="InvalidSettings", message=live.file_error, advice=advice)
        if live.node_config_error:
            message = f"the NodeConfig is rejected: {live.node_config_error}"
            yield Problem(reason="InvalidSpec", message=message, advice="correct it, or the ClusterConfig behind it")
        if live.need_restart:
            message = f"a restart is needed for {', '.join(live.need_restart)}"
            advice = f"{'drain the node, then ' if 'driverName' in live.need_restart else ''}restart the agent"
            yield Problem(reason="RestartRequired", message=message, advice=advice)
        if live.node_config and self.node_config.forbidden:
            message = "the NodeConfig cannot be read, so the last applied one stays in force"
            yield Problem(reason="NodeConfigForbidden", message=message, advice="allow list and watch on nodeconfigs")
        if error := self.publisher.state.error:
            advice = "check the API server and the agent's permissions"
            yield Problem(reason="PublishFailed", message=f"devices are not published: {error}", advice=advice)
        yield from diagnosis.publish_problems(self.publisher.state.warnings)
        yield from (problem for problem in self.problems.current() if not problem.blocks_readiness)
        yield from filter(None, (check() for check in self.checks))

    def _pod_links(self) -> Iterator[PodLink]:
        for row in self.ledger.attachments():
            allocation = self.ledger.allocation(row.key.allocation)
            if allocation and row.attached and row.attached.interface:
                yield PodLink(
                    namespace=row.pod_namespace,
                    pod=row.pod_name,
                    claim=allocation.claim.name,
                    interface=row.attached.interface,
                    netns=row.netns,
                )
