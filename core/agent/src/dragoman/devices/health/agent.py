"""Connects the ``HealthBoard``, which knows the health of every device, to the rest of the agent.

The agent calls ``extend_agent`` once, and then calls the hooks of the object that it returns.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterable, Mapping

from dragoman.aio.tasks import Background
from dragoman.app.components import Components
from dragoman.builtin_registry import hookimpl
from dragoman.devices.health.board import HealthBoard, HealthTimes
from dragoman.devices.health.pod_events import OutageEvents
from dragoman.devices.health.store import LastHealth
from dragoman.devices.health.streams import health_services
from dragoman.kubelet.rpc import Handler
from dragoman.model.allocations.descriptions import is_available
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.errors import Unavailable
from dragoman_hookspecs import Taint


@hookimpl
def extend_agent(agent: Components) -> object:
    return DeviceHealth(agent)


class DeviceHealth:
    """Passes lost devices to the board, and its reports to the kubelet, the slices and the pods' events."""

    def __init__(self, agent: Components) -> None:
        self._agent = agent
        self.board = HealthBoard(
            hooks=agent.hooks,
            inventory=agent.devices.inventory,
            clock=agent.clock,
            driver=agent.live.now.driver_name,
            times=HealthTimes(resend=agent.live.now.health.interval),
            last=LastHealth(agent.ledger.meta, agent.ledger.set_meta),
            on_outage=OutageEvents(agent.clock, self._users, agent.enqueue).report,
        )
        self.board.on_change(agent.devices_changed)

    @hookimpl
    def kubelet_services(self, stopping: asyncio.Event) -> Mapping[str, Handler]:
        return health_services(self.board, self._agent.live.now.node, self._agent.clock, stopping)

    @hookimpl
    def activating(self, tasks: Background) -> None:
        tasks.start(self.board.run)

    @hookimpl
    def devices_lost(self, lost: Mapping[str, str]) -> None:
        self.board.set_lost(lost)

    @hookimpl
    def devices_attached_late(self, devices: Iterable[str]) -> None:
        # A changed health report makes the kubelet retry the waiting pod at once.
        self.board.touch(devices)

    @hookimpl
    def device_taints(self) -> Mapping[str, Taint]:
        return self.board.taints()

    def _users(self, device: str) -> list[Sandbox]:
        """Return the pod sandboxes that have the device now."""
        try:
            context = self._agent.current.engine.context
        except Unavailable:
            return []  # this agent does not serve the node at present
        users = []
        for row in self._agent.ledger.rows():
            if row.key.device == device and is_available(row, context.ledger.attached(row.key)):
                users += context.users(row)
        return users
