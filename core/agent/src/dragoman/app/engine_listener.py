"""Passes on what the reconcile loop has done to the parts that publish and report it."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass

from dragoman.devices.health.board import HealthBoard
from dragoman.reconcile.pod_reports import PodReports
from dragoman.status.device_nodes import DeviceNodeWarnings
from dragoman.status.isolation import Isolation
from dragoman.status.pod_observers import PodObservers


@dataclass(frozen=True, slots=True, kw_only=True)
class EngineListener:
    """The engine's ``Listener``. The parts that only observe are isolated, so that an error in one fails no claim."""

    isolation: Isolation
    health: HealthBoard
    pod_reports: PodReports
    pod_observers: PodObservers
    device_node_warnings: DeviceNodeWarnings
    publish_devices: Callable[[], None]

    def rows_changed(self) -> None:
        """Publish and report the devices again."""
        self.publish_devices()

    def attached_late(self, devices: Iterable[str]) -> None:
        """Change the devices' health reports, which makes the kubelet retry the waiting pod at once."""
        self.isolation.call(self.health.touch, devices)

    def lost_changed(self, lost: Mapping[str, str]) -> None:
        """Report the lost devices as unhealthy."""
        self.isolation.call(self.health.set_lost, lost)

    def claim_reconciled(self, uid: str) -> None:
        """Have the claim's pods reported, shown to the plugins, and checked for unused device nodes."""
        self.pod_reports.claim_reconciled(uid)
        self.isolation.call(self.pod_observers.claim_reconciled, uid)
        self.isolation.call(self.device_node_warnings.claim_reconciled, uid)
