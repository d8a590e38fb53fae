"""A cluster whose last node is the lab's virtual machine."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from pathlib import Path
from typing import Any

from dragoman.settings.model import Limits
from dragoman_hookspecs import json_key
from tests.cluster.harness.nodes import files
from tests.cluster.harness.nodes.cluster import Cluster
from tests.cluster.harness.tools import Failed
from tests.cluster.sriov import images as guest_images
from tests.cluster.sriov.guest import SLOWDOWN, Guest


class SriovCluster(Cluster):
    """``count`` nodes run natively, and ``guest`` is one more."""

    def __init__(self, folder: Path, count: int = 1, *, lease: bool = True) -> None:
        if count >= files.MAX_NODES:
            raise Failed(f"with the SR-IOV node, a cluster has at most {files.MAX_NODES - 1} others")
        super().__init__(folder, count, lease=lease)
        self.guest = Guest(folder / files.name(count + 1), count + 1, self.control_plane, self.switch, lease=lease)

    def start(self, kubelet: Mapping[str, Any] | None = None, images: Sequence[Path] = ()) -> None:
        """Boot everything. ``kubelet`` is for the guest alone."""
        images = [*images, guest_images.archive()]
        super().start(images=images)
        self.guest.start(kubelet, images)

    def stop(self) -> None:
        try:
            self.guest.stop()
        finally:
            super().stop()

    def chart_values(self) -> dict[str, Any]:
        """Return what the chart needs for the guest, which is slow and has no kube-proxy."""
        limits = {json_key(hook): seconds * SLOWDOWN for hook, seconds in asdict(Limits()).items()}
        del limits["registerCommands"]  # it has no effect
        return {
            "apiServer.host": files.ADDRESS,
            "controller.nodeSelector": {"kubernetes.io/hostname": self.nodes[0].name},
            # A probe takes seconds of CPU time there.
            "agent.startupProbe": {"initialDelaySeconds": 40, "periodSeconds": 15, "timeoutSeconds": 120},
            "agent.readinessProbe": {"periodSeconds": 45, "timeoutSeconds": 120},
            "agent.livenessProbe": {"periodSeconds": 600, "timeoutSeconds": 120},
            "settings.limits": limits,
            "settings.draRegistrationTimeout": 5 * SLOWDOWN,
        }
