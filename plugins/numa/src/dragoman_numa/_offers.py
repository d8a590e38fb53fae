"""Runs a device plugin for each resource in the settings, and keeps its tokens on the NUMA node of its devices.

The kubelet aligns a pod's CPUs with the devices of device plugins, but not with those of DRA. So for each *resource*,
an extended resource name by which pods ask for Dragoman's devices, a device plugin offers *tokens*: placeholder devices
on the same NUMA node. A device plugin here is a server of the kubelet's device plugin API, not a Dragoman plugin.

A thread reads the real devices from the node's ResourceSlices, starts and stops the device plugins, and replaces one to
which the kubelet does not connect.
"""

import hashlib
import secrets
import threading
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from dragoman_hookspecs import Context, DragomanError, Problem, api_path
from dragoman_kit.commands.kinds import RESOURCE_SLICES, collection_paths
from dragoman_kit.controllers import Informer
from dragoman_kit.files import write_atomic
from dragoman_kit.networks import numa_token
from dragoman_numa._device_plugin import DevicePlugin, Tokens
from dragoman_numa._objects import PublishedDevice, devices_of, tokens_of
from dragoman_numa._settings import NumaSettings


class Offers:
    """The node's device plugins, reconciled on a thread of its own.

    ``state_file`` has a line for each offered resource, so that a restarted agent knows those that were removed from
    the settings while pods still have their tokens.
    """

    def __init__(self, context: Context, settings: NumaSettings, state_file: Path) -> None:
        self._context = context
        self._settings = settings
        self._state_file = state_file
        self._stored = _read_resources(state_file)
        """The resources that the state file has."""
        self._registry = context.kubelet_root / "plugins_registry"
        # The hash of the driver's name tells our sockets from those of another installation on the node.
        self._socket_prefix = f"numa-{hashlib.sha256(context.driver_name.encode()).hexdigest()[:8]}-"
        self._plugins: dict[str, DevicePlugin] = {}
        self._errors: dict[str, str] = {}
        """Why the kubelet lacks a resource's tokens."""
        self._wakeup = threading.Event()
        self._is_stopped = False
        self._lock = threading.Lock()
        """Held while sockets or the state file change. It is never held during an API request, so ``stop`` is quick."""
        self._slices = self._slice_informer()

    def start(self) -> None:
        """Remove the sockets of a killed agent, and start to watch and reconcile."""
        for socket in self._registry.glob(f"{self._socket_prefix}*.sock"):
            socket.unlink(missing_ok=True)
        self._slices.start()
        threading.Thread(target=self._run, name="numa", daemon=True).start()

    def configure(self, settings: NumaSettings) -> None:
        """Apply new settings in the background."""
        self._settings = settings
        self._wakeup.set()

    def stop(self) -> None:
        """Close all sockets. The object cannot be started again."""
        with self._lock:
            self._is_stopped = True
            self._slices.stop()
            for plugin in self._plugins.values():
                plugin.close()
        self._wakeup.set()

    def _slice_informer(self) -> Informer[frozenset[PublishedDevice]]:
        own_slices = {"spec.nodeName": self._context.node_name, "spec.driver": self._context.driver_name}
        paths = [api_path(path, fields=own_slices) for path in collection_paths(RESOURCE_SLICES).values()]
        return Informer(self._context.cluster, *paths, transform=devices_of, on_change=lambda *_: self._wakeup.set())

    def _run(self) -> None:
        while not self._is_stopped:
            self._wakeup.clear()
            wanted = self._wanted()
            with self._lock:
                if not self._is_stopped:
                    self._reconcile(wanted)
            self._wakeup.wait(self._settings.check_seconds)

    def _wanted(self) -> set[str]:
        """Return the resources to offer.

        A resource that was removed from the settings stays while pods have its tokens. Without the tokens, the kubelet
        could not restart those pods' containers.
        """
        listed = set(self._settings.resources)
        removed = (self._stored | self._plugins.keys()) - listed
        if not removed:
            return listed

        try:
            path = api_path("/api/v1/pods", fields={"spec.nodeName": self._context.node_name})
            in_use = {token for pod in self._context.cluster.list(path) for token in tokens_of(pod)}
        except DragomanError as error:
            self._context.logger.debug("removed resources keep their tokens, because the pods are unknown: %s", error)
            return listed | removed
        return listed | {resource for resource in removed if numa_token(resource) in in_use}

    def _reconcile(self, wanted: set[str]) -> None:
        """Run a device plugin for each of the ``wanted`` resources and for no other, and report the problems."""
        if self._slices.error:
            self._context.logger.warning("cannot watch the node's ResourceSlices: %s", self._slices.error)
            self._slices = self._slice_informer()
            self._slices.start()

        self._store(wanted)
        for resource in self._plugins.keys() - wanted:
            self._plugins.pop(resource).close()
        for resource in wanted:
            self._offer(resource)
        self._context.report_problems(self._problems())

    def _store(self, resources: set[str]) -> None:
        try:
            if not resources:
                self._state_file.unlink(missing_ok=True)
            elif resources != self._stored:
                write_atomic(self._state_file, "".join(f"{resource}\n" for resource in sorted(resources)).encode())
        except OSError as error:
            self._context.logger.warning("cannot write %s: %s", self._state_file, error.strerror)
        else:
            self._stored = resources

    def _offer(self, resource: str) -> None:
        """Update a resource's device plugin. Create it if it is missing, or if the kubelet has stayed away from it."""
        if plugin := self._plugins.get(resource):
            if plugin.is_watched:
                self._errors.pop(resource, None)
            if plugin.unwatched_seconds() < self._settings.check_seconds:
                plugin.offer(self._tokens(resource))
                return
            self._errors[resource] = plugin.refusal or f"it has not connected to the socket in {self._registry}"
            self._plugins.pop(resource).close()

        # Use a new socket name each time: the kubelet never reconnects to a socket, and delays a name that has failed.
        socket = self._registry / f"{self._socket_prefix}{secrets.token_hex(4)}.sock"
        try:
            plugin = DevicePlugin(numa_token(resource), socket, self._tokens(resource), self._wakeup.set)
        except DragomanError as error:
            self._errors[resource] = str(error)
        else:
            self._plugins[resource] = plugin

    def _numa_nodes(self, resource: str) -> set[int | None]:
        """Return the NUMA nodes of a resource's devices. None stands for a device whose NUMA node is unknown."""
        devices = (device for slice_devices in self._slices.snapshot().values() for device in slice_devices)
        return {device.numa_node for device in devices if device.belongs_to(resource)}

    def _tokens(self, resource: str) -> Tokens | None:
        """Return a resource's tokens, which have no NUMA node if the resource's devices are on several.

        Return None until the devices are known, so that no pod starts before its NUMA node is known.
        """
        if not (nodes := self._numa_nodes(resource)):
            return None
        return Tokens(nodes.pop() if len(nodes) == 1 else None)

    def _problems(self) -> Iterator[Problem]:
        for resource in sorted(set(self._settings.resources)):
            if error := self._errors.get(resource):
                yield Problem(
                    reason="NumaTokensNotOffered",
                    message=f"the kubelet lacks the tokens of {resource}, so their pods cannot start here: {error}",
                    advice="it is retried; check that the kubelet runs, and read its log",
                )

            nodes = self._numa_nodes(resource)
            if len(nodes) > 1:
                names = ", ".join(sorted("unknown" if node is None else str(node) for node in nodes))
                yield Problem(
                    reason="ResourceSpansNumaNodes",
                    message=f"pods with {resource} are not aligned, because its devices are on the NUMA nodes {names}",
                    advice="define a resource for each NUMA node's cards, or remove it from plugins.numa.resources",
                )


def _read_resources(path: Path) -> set[str]:
    """Return the resources in the state file. Damaged lines are left out."""
    resources = set()
    lines = path.read_text(errors="replace").splitlines() if path.exists() else []
    for line in lines:
        with suppress(ValueError):
            numa_token(line)  # raises for a line that names no resource
            resources.add(line)
    return resources
