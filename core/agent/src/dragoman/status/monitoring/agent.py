"""Connects the metrics and probes to the agent.

It wraps the services that the kubelet and the runtime call, to measure them. For each scrape, it collects a snapshot of
the agent's state. In an upgrade, only the agent that serves the node holds the metrics port.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping, Sequence
from functools import partial

from dragoman.aio.tasks import Background
from dragoman.app.components import Components
from dragoman.builtin_registry import hookimpl
from dragoman.control.server import Call, Handler
from dragoman.model.errors import Unavailable
from dragoman.model.problems import Problem
from dragoman.model.services import Claims, Sandboxes
from dragoman.status import peers
from dragoman.status.inspector import Inspector
from dragoman.status.monitoring.listeners import Listeners
from dragoman.status.monitoring.measured import MeasuredClaims, MeasuredSandboxes
from dragoman.status.monitoring.metrics import AgentMetrics, Snapshot
from dragoman.status.monitoring.plugin_metrics import Source
from dragoman.status.monitoring.traffic import pod_links
from dragoman_hookspecs import HeldDevice


@hookimpl
def extend_agent(agent: Components) -> object:
    return Monitoring(agent)


class Monitoring:
    """Opens and closes the listeners as the settings change, and as the agent takes the node or hands it over."""

    def __init__(self, agent: Components) -> None:
        self._agent = agent
        self._inspector = Inspector(agent)
        self._metrics = AgentMetrics()
        self.listeners = Listeners(
            self._metrics,
            agent.clock,
            address=lambda: agent.live.now.monitoring.listen,
            snapshot=self._snapshot,
            unready=self._inspector.unready,
        )

    @hookimpl
    def control_methods(self) -> Mapping[str, Handler]:
        return {"metrics": self._text}

    @hookimpl
    def wrap_claims(self, claims: Claims) -> Claims:
        return MeasuredClaims(claims, self._metrics)

    @hookimpl
    def wrap_sandboxes(self, sandboxes: Sandboxes) -> Sandboxes:
        return MeasuredSandboxes(sandboxes, self._agent.current, self._metrics)

    @hookimpl
    def starting(self, tasks: Background) -> None:
        tasks.start(self.listeners.serve_port, lambda: self.listeners.serve_probes(self._agent.live.now.pod_uid))

    @hookimpl
    def serving(self) -> None:
        self.listeners.set_passive(passive=False)

    @hookimpl
    def deactivating(self) -> None:
        self.listeners.set_passive(passive=True)

    @hookimpl
    def settings_changed(self) -> None:
        self.listeners.refresh()

    @hookimpl
    def own_problem(self) -> Problem | None:
        return self.listeners.problem

    async def _text(self, _: Call) -> str:
        return await asyncio.to_thread(self._metrics.text, self._snapshot())

    def _snapshot(self) -> Snapshot:
        """Collect the state from which a scrape computes its metrics."""
        agent, live, state = self._agent, self._agent.live, self._inspector.state()
        ledger = agent.ledger.opened
        held_devices = self._held_devices()
        waiting = None
        if state.active:
            waiting = agent.builtins.use(peers.CLAIM_PROBLEMS, lambda claims: claims.tracker().pods_waiting())
        # A plugin's access to the cluster is open from its start to its stop, and so shows whether it runs.
        plugin_metrics = [
            Source(plugin.status.name, key=plugin.metrics, render=partial(render, held_devices))
            for plugin in agent.plugins
            if plugin.cluster.is_open and (render := plugin.metrics.render)
        ]

        return Snapshot(
            problems=state.problems,
            plugins=self._inspector.plugins(),
            devices=state.devices,
            allocations=agent.ledger.rows(),
            config_valid=not (live.file_error or live.node_config_error),
            pods_waiting=waiting or 0,
            api_requests=agent.clients.kube.client.requests,
            links=list(pod_links(ledger)) if ledger and live.now.monitoring.traffic_counters else (),
            plugin_metrics=plugin_metrics,
        )

    def _held_devices(self) -> Callable[[], Sequence[HeldDevice]]:
        """Return a function that lists the devices in use, for the metrics of plugins.

        The ledger's rows are read now, on the event loop. The function converts them later, in a plugin's thread.
        """
        try:
            context = self._agent.current.engine.context
        except Unavailable:
            return lambda: ()
        usable = (row for row in context.ledger.allocations() if row.serves_pods and not row.failure)
        held = [(row, context.ledger.attached(row.key), context.users(row)) for row in usable]

        def convert() -> Sequence[HeldDevice]:
            devices = []
            for row, attachment, sandboxes in held:
                pods = tuple(sorted({sandbox.pod_name for sandbox in sandboxes}))
                devices.append(HeldDevice(record=context.record(row, attachment), manager=row.manager, pods=pods))
            return devices

        return convert
