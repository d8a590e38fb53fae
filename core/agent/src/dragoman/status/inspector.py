"""Reads the state of the running agent for probes, metrics, the NodeConfig's status and ``dragoman status``.

During an upgrade a node has two agents, of which only the *active* one serves it and has the ledger open. A *decision*
says whether and in which pool a device is published.
"""

import contextlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Protocol

from dragoman.devices.advertised import Advertised
from dragoman.devices.health.board import HealthBoard
from dragoman.devices.publication import Decision
from dragoman.devices.publisher import Publisher
from dragoman.devices.scanner import NodeInventory
from dragoman.kubelet.plugin import KubeletPlugin
from dragoman.ledger.ledger import Ledger
from dragoman.model.errors import Unavailable
from dragoman.model.handover import State
from dragoman.model.problems import UPGRADE_BLOCKED, BlockingProblem
from dragoman.nri.plugin import NriPlugin
from dragoman.plugins import PluginSet, PluginStatus
from dragoman.plugins.hooks import Hooks
from dragoman.reconcile.engine import CurrentEngine
from dragoman.reload.fragment_watcher import Fragments
from dragoman.reload.live_settings import LiveSettings
from dragoman.settings.kinds import CLUSTER_CONFIG, NODE_CONFIG, SOURCE_ANNOTATION
from dragoman.settings.loading import layer_name
from dragoman.settings.losses import Loss
from dragoman.status import blocked_in_use, diagnosis
from dragoman.status.chain import Diagnosis, Pools, diagnose
from dragoman.status.claim_problems import ClaimProblems
from dragoman.status.isolation import Isolation
from dragoman.status.manager_progress import ManagerFacts
from dragoman.status.node_problems import ReportedProblems
from dragoman.status.rows import allocation_views, device_views, failures, plugin_views, with_background_failure
from dragoman.status.usage import pool_usage, with_networks
from dragoman.status.views import AllocationView, DeviceView, PoolUsage
from dragoman_kit.entries import ATTRIBUTE
from dragoman_kit.json_access import text_at
from dragoman_kit.reports import ReportedProblem

_MAX_LOSSES = 20
_WHILE_STARTING = "the other plugins are served meanwhile; SIGUSR1 logs where it waits"
_NOT_REGISTERED = ReportedProblem(
    reason="NotRegistered",
    message="not registered with the kubelet",
    advice="check that the kubelet runs and paths.kubeletRoot is its root folder",
)


class HandoverState(Protocol):
    """This agent's role on the node."""

    @property
    def state(self) -> State:
        """Whether this agent is active, passive, or on its way from one to the other."""

    @property
    def reason(self) -> str:
        """Why this agent is not active, or "" if it is."""

    @property
    def stands_by(self) -> bool:
        """Whether this agent has handed over, and would serve again if the new agent exited."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeState:
    """The problems, devices and pools of a node. An agent that is not ``active`` has no devices and pools."""

    problems: Sequence[ReportedProblem]
    """All problems, those that block readiness first."""
    active: bool = False
    devices: Sequence[DeviceView] = ()
    pools: tuple[PoolUsage, ...] = ()
    notes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Inspector:
    """A read-only view of the running agent. It computes everything from memory, and never waits."""

    live: LiveSettings
    fragments: Fragments
    plugin_set: PluginSet
    hooks: Hooks
    inventory: NodeInventory
    advertised: Advertised
    publisher: Publisher
    health: HealthBoard
    kubelet: KubeletPlugin
    nri: NriPlugin
    handover: HandoverState
    engine: CurrentEngine
    reported: ReportedProblems
    polled_problems: Callable[[], Iterable[ReportedProblem]]
    """Returns the problems of the parts that do not report theirs."""
    isolation: Isolation
    """For reads of the fragments and the claim tracker. An error there must not hide the rest of the node's state."""

    @property
    def ledger(self) -> Ledger:
        """The open ledger. If the agent is not active, this raises ``Unavailable``, as do the methods that use it."""
        return self.engine().context.ledger

    def decisions(self) -> Sequence[Decision]:
        """Return whether and how each device is published. Raises ``Unavailable`` if the agent is not active."""
        self.engine()
        return self.advertised.publication().decisions

    def devices(self, decisions: Sequence[Decision]) -> list[DeviceView]:
        """Return the rows of ``dragoman devices``."""
        views = device_views(decisions, self.inventory.degraded(), self.health.reports(), self.ledger.of_device)
        return with_networks(views, self.isolation.call(self.fragments.entry_networks) or {})

    def allocations(self) -> list[AllocationView]:
        """Return the rows of ``dragoman allocations``."""
        return allocation_views(self.ledger, self.engine().problems())

    def plugins(self) -> list[PluginStatus]:
        """Return the rows of ``dragoman plugins``."""
        failing = self.hooks.background_failures()
        return [with_background_failure(status, failing.get(status, "")) for status in self.serving_plugins()]

    def serving_plugins(self) -> list[PluginStatus]:
        """Return the plugins' states without failures in the background, which keep none from serving claims."""
        return plugin_views(self.hooks.statuses(), self.inventory.degraded())

    def unready(self) -> str:
        """Return why the agent is not ready, or ""."""
        return "; ".join(map(str, self._readiness_problems()))

    def is_starting(self) -> bool:
        """Return whether plugins are starting or recovering in the background, and are still within their timeouts."""
        return self.hooks.is_within_start_timeout() or self.engine().recovery.is_running

    def state(self) -> NodeState:
        """Return what ``dragoman status`` shows."""
        problems = self.agent_problems()
        try:
            decisions = self.decisions()
            devices = self.devices(decisions)
        except Unavailable:
            return NodeState(problems=problems)

        chain = self.chain(decisions)
        return NodeState(
            problems=[*problems, *self.device_problems(devices), *chain.pool_problems, *self.claim_problems()],
            notes=chain.notes,
            active=True,
            devices=devices,
            pools=pool_usage((pool.name for pool in self.live.now.pools), devices),
        )

    def agent_problems(self) -> list[ReportedProblem]:
        """Return what is wrong with the agent, its settings and its plugins. This is cheap enough to poll."""
        of_plugins = diagnosis.plugin_problems(self.plugins(), self.live.now)
        reported = diagnosis.reported_by_plugins(self.plugin_set)
        return [*self._readiness_problems(), *self._warnings(), *of_plugins, *reported]

    def device_problems(self, devices: Sequence[DeviceView]) -> list[ReportedProblem]:
        """Return what is wrong with the devices."""
        # A device may come from a fragment that was generated from another object, its *origin*, such as a Multus
        # definition. Messages name that object. The device's ``ATTRIBUTE`` is the name of its entry in the settings.
        by_entry = self.isolation.call(self.fragments.entry_origins) or {}
        origins = {}
        for known in self.inventory.merged().devices:
            if origin := by_entry.get(str(known.device.attributes.get(ATTRIBUTE))):
                origins[known.device.name] = origin
        return list(diagnosis.device_problems(devices, origins))

    def chain(self, decisions: Sequence[Decision]) -> Diagnosis:
        """Return how far each manager and pool gets on the way to a published device, and what stops them."""
        live, inventory = self.live, self.inventory
        facts = ManagerFacts(
            plugins=self.serving_plugins(),
            sections=live.now.device_manager_configs,
            descriptors=self.plugin_set.descriptors,
            decisions=decisions,
            warnings=inventory.warnings_by_manager(),
            links=inventory.link_names(),
            losses=list(self._losses()),
            unlisted={known.device.name for known in inventory.merged().devices if not known.seen},
            in_pod=bool(live.now.pod_uid),
        )

        # The devices of ConfigFragments have their own pools.
        placement = live.placement()
        own: list[Decision] = []
        added: list[Decision] = []
        for decision in facts.decisions:
            if placement and placement.pools(decision.device, decision.manager):
                added.append(decision)
            else:
                own.append(decision)
        added_pools = self.isolation.call(self.fragments.pools) or ()

        agent_problems = list(self._warnings())
        if self.publisher.state.waits_for_kubelet:
            agent_problems.append(_NOT_REGISTERED)
        result = diagnose(facts, Pools(live.now.pools, own), Pools(added_pools, added), agent_problems)
        # Every node's report has these notes, and generated settings can repeat one mistake for each namespace.
        notes = [str(loss) for loss in facts.losses[:_MAX_LOSSES]]
        if left_out := len(facts.losses) - len(notes):
            notes.append(f"the settings have {left_out} more warnings; dragoman config check lists them")
        return replace(result, notes=(*result.notes, *notes))

    def _losses(self) -> Iterator[Loss]:
        """Yield the settings that a later source of settings (a *layer*) overrides."""
        return (replace(loss, layer=self._layer_title(loss.layer)) for loss in self.live.loaded.losses)

    def _layer_title(self, layer: str) -> str:
        """Return a layer's name for messages.

        The NodeConfig's layer is named after the ClusterConfig behind it, if any, since that is what the user wrote.
        The NodeConfig's own name is left out, so that the message is the same on all nodes.
        """
        node_config = self.live.node_config or {}
        if layer != layer_name(node_config):
            return layer
        source = text_at(node_config, "metadata", "annotations", SOURCE_ANNOTATION)
        return f"{CLUSTER_CONFIG} {source}" if source else NODE_CONFIG

    def claim_problems(self) -> list[ReportedProblem]:
        """Return what is wrong with claims. Raises ``Unavailable`` if the agent is not active."""
        engine = self.engine()
        others = self.isolation.call(ClaimProblems(engine).current) or ()
        return [*diagnosis.claim_problems(failures(self.ledger, engine.problems())), *others]

    def _readiness_problems(self) -> Iterator[ReportedProblem]:
        """Yield the problems that make the agent not ready."""
        yield from (problem for problem in self.reported.current() if isinstance(problem, BlockingProblem))
        # An agent that is still asking another for the node has not tried the kubelet or the runtime yet.
        handover = self.handover
        if handover.state is State.ASKING:
            yield _readiness_problem("NotActive", handover.reason)
            return

        # An old agent that *stands by* has handed over, but stays ready in case the new one fails.
        if handover.reason and not handover.stands_by:
            yield _readiness_problem("NotActive", handover.reason)
        for status in self.plugin_set.loading:
            yield _readiness_problem("Recovering", f"{status} is still loading: {status.reason}", _WHILE_STARTING)
        for status in self.hooks.starting():
            yield _readiness_problem("Recovering", f"{status} is still starting", _WHILE_STARTING)
        for reason in self._recovery_reasons():
            yield _readiness_problem("Recovering", reason)

        registration, nri = self.kubelet.registration.value, self.nri.state
        if not registration.registered:
            message = f"{_NOT_REGISTERED.message}: {registration.reason}"
            yield _readiness_problem(_NOT_REGISTERED.reason, message, _NOT_REGISTERED.advice)
        if not nri.connected:
            advice = "check that NRI is enabled and paths.nriSocket is its socket"
            yield _readiness_problem("RuntimeDisconnected", f"not connected to the runtime: {nri.reason}", advice)

    def _recovery_reasons(self) -> list[str]:
        """Return why the rebuild of a lost ledger, and the recovery of the devices, have not finished."""
        try:
            engine = self.engine()
        except Unavailable:
            return []
        return [reason for reason in (engine.rebuild.reason, engine.recovery.reason) if reason]

    def _warnings(self) -> Iterator[ReportedProblem]:
        """Yield the agent's problems that do not block readiness."""
        live = self.live
        if live.file_error:
            advice = "correct the file; dragoman config check FILE tests it"
            yield ReportedProblem(reason="InvalidSettings", message=live.file_error, advice=advice)
        if live.node_config_error:
            message = f"the NodeConfig is rejected: {live.node_config_error}"
            yield ReportedProblem(
                reason="InvalidSpec", message=message, advice="correct it, or the ClusterConfig behind it"
            )
        # Generated settings can repeat one mistake many times, and every node's report has these problems.
        for fault in live.loaded.empty_values[:_MAX_LOSSES]:
            message = f"{self._layer_title(fault.layer)}: {fault.path}: {fault.message}"
            yield ReportedProblem(reason="EmptyValue", message=message, advice="until then, that part offers nothing")
        for fault in live.loaded.controller_sections:
            message = f"{self._layer_title(fault.layer)}: {fault.path}: {fault.message}"
            yield ReportedProblem(
                reason="ControllerSettingsIgnored", message=message, advice="the other settings apply"
            )
        yield from self._restart_problems()

        if error := self.publisher.state.error:
            advice = "check the API server and the agent's permissions"
            yield ReportedProblem(reason="PublishFailed", message=f"devices are not published: {error}", advice=advice)
        yield from diagnosis.publish_problems(self.publisher.warnings)

        yield from (problem for problem in self.reported.current() if not isinstance(problem, BlockingProblem))
        yield from self.polled_problems()

    def _restart_problems(self) -> list[ReportedProblem]:
        """Return that settings wait for a restart, or else why a restart would do harm."""
        live = self.live
        # While an upgrade waits, its own problems say what to do. A restart would bypass the new agent's checks.
        if not live.need_restart or any(problem.reason == UPGRADE_BLOCKED for problem in self.reported.current()):
            return []

        with contextlib.suppress(Unavailable):  # A passive agent has no ledger.
            after_restart = live.after_restart or live.now
            if in_use := list(blocked_in_use.problems(self.plugin_set.statuses, self.ledger, after_restart)):
                return in_use

        message = f"a restart is needed for {', '.join(live.waiting)}"
        advice = "drain the node, then restart the agent" if "driverName" in live.need_restart else "restart the agent"
        return [ReportedProblem(reason="RestartRequired", message=message, advice=advice)]


def _readiness_problem(reason: str, message: str, advice: str = "") -> ReportedProblem:
    return BlockingProblem(reason=reason, message=message, advice=advice)
