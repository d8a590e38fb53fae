"""Serves the metrics and probes. For each scrape, it collects a snapshot of the agent's state.

In an upgrade, only the agent that serves the node holds the metrics port.
"""

import asyncio
from collections.abc import Callable, Sequence
from functools import partial

from dragoman.aio.clock import Clock
from dragoman.kube.client.rest import KubeClient
from dragoman.model.errors import Unavailable
from dragoman.status.claim_problems import ClaimProblems
from dragoman.status.inspector import Inspector
from dragoman.status.monitoring.listeners import Listeners
from dragoman.status.monitoring.metrics import AgentMetrics, Snapshot
from dragoman.status.monitoring.plugin_metrics import Source
from dragoman.status.monitoring.traffic import pod_links
from dragoman_hookspecs import HeldDevice


class Monitoring:
    """The source of the metrics, and the ``listeners`` that serve them. ``client``'s requests are counted."""

    def __init__(self, inspector: Inspector, metrics: AgentMetrics, client: KubeClient, clock: Clock) -> None:
        self._inspector = inspector
        self._metrics = metrics
        self._client = client
        self.listeners = Listeners(
            metrics,
            clock,
            address=lambda: inspector.live.now.monitoring.listen,
            snapshot=self._snapshot,
            unready=inspector.unready,
        )

    async def text(self) -> str:
        """Return the metrics in Prometheus's text format."""
        return await asyncio.to_thread(self._metrics.text, self._snapshot())

    def _snapshot(self) -> Snapshot:
        """Collect the state from which a scrape computes its metrics."""
        inspector = self._inspector
        live, state = inspector.live, inspector.state()
        ledger = inspector.ledger if state.active else None
        pods_waiting = inspector.isolation.call(ClaimProblems(inspector.engine()).pods_waiting) if state.active else 0
        held_devices = self._held_devices()
        # A plugin's access to the cluster is open from its start to its stop, and so shows whether it runs.
        plugin_metrics = [
            Source(plugin.status.name, key=plugin.metrics, render=partial(render, held_devices))
            for plugin in inspector.plugin_set
            if plugin.cluster.is_open and (render := plugin.metrics.render)
        ]

        return Snapshot(
            problems=state.problems,
            plugins=inspector.plugins(),
            devices=state.devices,
            allocations=ledger.allocations() if ledger else (),
            config_valid=not (live.file_error or live.node_config_error),
            pods_waiting=pods_waiting or 0,
            api_requests=self._client.requests,
            links=list(pod_links(ledger)) if ledger and live.now.monitoring.traffic_counters else (),
            plugin_metrics=plugin_metrics,
        )

    def _held_devices(self) -> Callable[[], Sequence[HeldDevice]]:
        """Return a function that lists the devices in use, for the metrics of plugins.

        The ledger's rows are read now, on the event loop. The function converts them later, in a plugin's thread.
        """
        try:
            context = self._inspector.engine().context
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
