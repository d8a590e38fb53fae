"""Provides the node with its pods, and with the reasons for which policy refuses them.

Those reasons are also stored on disk, so that a restarted agent can start a prepared pod in an API outage.
"""

import contextlib
import threading
from collections.abc import Callable

import msgspec

from dragoman_hookspecs import ApiRefused, Context, DragomanError, Pod, api_path
from dragoman_kit import files
from dragoman_kit.controllers import Informer
from dragoman_policy._node.policies import REFUSALS
from dragoman_policy._pods import PodInfo, read_pod


class NodePods:
    """The node's pods that have claims. Nothing is watched before ``start``. Thread-safe."""

    def __init__(
        self,
        context: Context,
        on_change: Callable[[str, PodInfo | None, PodInfo | None], object],
        on_refusal: Callable[[ApiRefused], object],
    ) -> None:
        self.informer = Informer(
            context.cluster,
            api_path("/api/v1/pods", fields={"spec.nodeName": context.node_name}),
            transform=read_pod,
            on_change=on_change,
            tolerate=REFUSALS,
            on_refusal=on_refusal,
        )
        self._never_started = threading.Semaphore()
        self._saving = threading.Lock()
        self._path = context.state_dir / "pods.json"
        self._stored: dict[str, str] = {}
        """The ``obstacle`` of each pod on disk, by its UID."""
        with contextlib.suppress(OSError, msgspec.DecodeError):
            self._stored = msgspec.json.decode(self._path.read_bytes(), type=dict[str, str])

    def start(self) -> None:
        """Start the watch, unless that is done."""
        if self._never_started.acquire(blocking=False):
            self.informer.start()

    def get(self, pod: Pod) -> PodInfo | None:
        """Return a pod if the watch has it."""
        watched = self.informer.get(f"{pod.namespace}/{pod.name}")
        return watched if watched and watched.uid == pod.uid else None

    def obstacle(self, pod: Pod) -> str | None:
        """Return the bypass for which a selected pod is refused, "" if it has none, or None if the pod is unknown."""
        watched = self.get(pod)
        return watched.obstacle if watched else self._stored.get(pod.uid)

    def save(self) -> None:
        """Write the obstacles to disk if they have changed. Raises ``DragomanError``."""
        with self._saving:
            obstacles = {pod.uid: pod.obstacle for pod in self.informer.snapshot().values()}
            if self.informer.synced and obstacles != self._stored:
                try:
                    files.write_atomic(self._path, msgspec.json.encode(obstacles), durable=False)
                except OSError as error:
                    raise DragomanError(f"cannot store the list of pods: {error}") from error
                self._stored = obstacles
