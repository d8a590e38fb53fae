"""``FakeRuntime``, the container runtime of the sandbox and of tests.

Its pods have real network namespaces, its NRI messages are real, and CDI devices must resolve. It does what a kubelet
asks of containerd, in containerd's order or in CRI-O's, and fails where and how these fail.
"""

import asyncio
import contextlib
import itertools
import uuid
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from types import TracebackType

from dragoman.aio.clock import Clock
from dragoman.nri._proto import nri_pb2 as pb
from dragoman.nri.ttrpc import CallError
from dragoman_testkit.sandbox.cdi import CdiMount, CdiRegistry, Edits, Unresolvable
from dragoman_testkit.sandbox.runtime._confinement import User
from dragoman_testkit.sandbox.runtime._container import CreateContainerError, FakeContainer
from dragoman_testkit.sandbox.runtime._netns import PodNetwork, _HostNetwork, _UserNetwork
from dragoman_testkit.sandbox.runtime._nri import NriOptions, NriServer
from dragoman_testkit.sandbox.runtime._sysctls import SysctlError, write_sysctls

_KUBELET_LABELS = ("name", "namespace", "uid")
"""The pod's fields that a kubelet adds to a pod sandbox as the labels ``io.kubernetes.pod.<field>``."""


class SandboxError(Exception):
    """The sandbox could not be created; the kubelet tries again with another."""


@dataclass(slots=True, eq=False)
class FakeSandbox:
    """A pod sandbox. ``network`` is None for a pod in the host's network, except on CRI-O."""

    id: str
    uid: str
    """The pod's UID."""
    namespace: str
    """The pod's Kubernetes namespace."""
    name: str
    annotations: Mapping[str, str]
    network: PodNetwork | None
    ips: tuple[str, ...]
    ready: bool = False
    """Whether it has started completely, and has not been stopped or killed since."""
    stopped: bool = False
    containers: list[FakeContainer] = field(default_factory=list)
    runtime_handler: str = ""
    has_process: bool = True
    """Whether NRI messages give it a process ID. With CRI-O they do not."""
    labels: Mapping[str, str] = field(default_factory=dict)

    @property
    def netns_path(self) -> Path | None:
        """The path of its network namespace, whether or not that still exists."""
        return self.network.path if self.network else None

    def message(self, *, with_netns: bool) -> pb.PodSandbox:
        """Return the pod sandbox as an NRI message. ``with_netns`` includes the path of its network namespace."""
        namespaces = [pb.LinuxNamespace(type="ipc"), pb.LinuxNamespace(type="uts")]
        if self.network and with_netns:
            namespaces.append(pb.LinuxNamespace(type="network", path=str(self.network.path)))
        return pb.PodSandbox(
            id=self.id,
            name=self.name,
            uid=self.uid,
            namespace=self.namespace,
            annotations=self.annotations,
            labels={**self.labels, **{f"io.kubernetes.pod.{key}": getattr(self, key) for key in _KUBELET_LABELS}},
            runtime_handler=self.runtime_handler,
            linux=pb.LinuxPodSandbox(namespaces=namespaces),
            ips=self.ips,
            pid=self._pid() if self.has_process else 0,
        )

    def _pid(self) -> int:
        if isinstance(self.network, _UserNetwork):  # a pod with a user namespace of its own
            return self.network.pid
        return 1 if self.ready else 0  # all that matters is whether it has a process


class FakeRuntime:
    """The runtime of one node; an async context manager. Closing it removes what it created.

    With ``crio_order`` it behaves like CRI-O: the network namespace is gone before plugins learn that the sandbox
    stops, a pod in the host's network has a path to the host's namespace, and sandboxes have no process.
    """

    def __init__(
        self,
        *,
        nri_socket: Path,
        cdi_dirs: Sequence[Path],
        netns_dir: Path,
        clock: Clock,
        options: NriOptions | None = None,
        crio_order: bool = False,
    ) -> None:
        self.sandboxes: dict[str, FakeSandbox] = {}
        self.cdi = CdiRegistry(cdi_dirs)
        self.options = options or NriOptions()
        self.nri = NriServer(nri_socket, self.options, clock, self._pods, self._containers)
        """The runtime's NRI server. Call its ``stop`` and ``start`` to go without NRI for a while."""
        self.crio_order = crio_order
        self.confines = False
        """Whether a non-root container runs as its user, and sees only its own device nodes. Needs real root."""
        self.chained_plugin: Callable[[Path, str], None] | None = None
        """Called like a chained CNI plugin, with a new pod's network namespace and address, before NRI plugins are."""
        self._netns_dir = netns_dir
        self._numbers = itertools.count(2)
        """Numbers the pods' addresses in 10.244.0.0/16."""

    async def __aenter__(self) -> FakeRuntime:
        await self.start()
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, traceback: TracebackType | None
    ) -> None:
        await self.close()

    async def start(self) -> None:
        """Listen for plugins."""
        self._netns_dir.mkdir(parents=True, exist_ok=True)
        await self.nri.start()

    async def close(self) -> None:
        """Close the plugins' connections, kill the processes and remove the namespaces, without events."""
        await self.nri.stop()
        await asyncio.gather(*map(self._discard, tuple(self.sandboxes.values())))

    async def restart(self) -> None:
        """Restart. Pods keep running, and are listed to the plugins that reconnect."""
        await self.nri.stop()
        await self.nri.start()

    async def run_sandbox(  # noqa: PLR0913  # the fields of CRI's request
        self,
        *,
        uid: str,
        namespace: str,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        host_network: bool = False,
        host_users: bool = True,
        runtime_handler: str = "",
        sysctls: Mapping[str, str] | None = None,
    ) -> FakeSandbox:
        """Create a sandbox's network, set its sysctls, then notify plugins. Raises ``SandboxError``."""
        sandbox = self._new_sandbox(
            uid, namespace, name, annotations or {}, host_network=host_network, host_users=host_users
        )
        sandbox.labels = labels or {}
        sandbox.runtime_handler = runtime_handler
        sandbox.has_process = not self.crio_order
        self.sandboxes[sandbox.id] = sandbox

        try:
            if sandbox.network:
                await sandbox.network.create()
                if self.chained_plugin and not host_network:
                    self.chained_plugin(sandbox.network.path, sandbox.ips[0])
            write_sysctls(None if host_network else sandbox.netns_path, sysctls or {})
            await self.nri.happen(pb.RUN_POD_SANDBOX, sandbox.message(with_netns=True))
        except SysctlError as error:
            await self._discard(sandbox)
            raise SandboxError(f"failed to start sandbox: {error}") from error
        except CallError as error:
            # A plugin has refused. Earlier plugins have seen the start, so all get the stop and remove events.
            with contextlib.suppress(SandboxError):
                await self.stop_sandbox(sandbox)
            await self.remove_sandbox(sandbox)
            raise SandboxError(f"NRI RunPodSandbox failed: {_go_text(error)}") from error
        except BaseException:
            await self._discard(sandbox)
            raise

        sandbox.ready = True
        return sandbox

    async def stop_sandbox(self, sandbox: FakeSandbox) -> None:
        """Stop a pod sandbox's containers, notify the plugins, and remove its network. A second call does nothing.

        With ``crio_order`` the network is removed first, and a plugin's error raises ``SandboxError``.
        """
        if sandbox.stopped:
            return
        sandbox.ready, sandbox.stopped = False, True
        await _stop_containers(sandbox)

        if self.crio_order:
            if sandbox.network:
                await sandbox.network.remove()
            try:
                # CRI-O still reports the path that it has just removed.
                await self.nri.happen(pb.STOP_POD_SANDBOX, sandbox.message(with_netns=True))
            except CallError as error:
                raise SandboxError(_go_text(error)) from error
            return

        await self._notify(pb.STOP_POD_SANDBOX, sandbox, with_netns=_network_exists(sandbox))
        if sandbox.network:
            await sandbox.network.remove()

    async def remove_sandbox(self, sandbox: FakeSandbox) -> None:
        """Remove a pod sandbox, and notify the plugins once its network is gone.

        If it was never stopped, only containerd sends the stop event first.
        """
        if not self.crio_order:
            await self.stop_sandbox(sandbox)
        sandbox.ready, sandbox.stopped = False, True
        await self._discard(sandbox)
        await self._notify(pb.REMOVE_POD_SANDBOX, sandbox, with_netns=self.crio_order)

    async def kill_sandbox(self, sandbox: FakeSandbox) -> None:
        """Destroy a pod sandbox and its network without any event."""
        sandbox.ready = False
        await self._discard(sandbox)

    async def create_container(
        self,
        sandbox: FakeSandbox,
        name: str,
        *,
        cdi_devices: Sequence[str] = (),
        argv: Sequence[str] = ("sleep", "infinity"),
        user: User | None = None,
    ) -> FakeContainer:
        """Create a container: resolve its CDI devices, and then ask the plugins. Raises ``CreateContainerError``."""
        edits = self._edits(cdi_devices)
        container_id = uuid.uuid4().hex
        message = pb.Container(
            id=container_id, pod_sandbox_id=sandbox.id, name=name, mounts=_mounts(edits.sorted_mounts())
        )

        try:
            pod = sandbox.message(with_netns=_network_exists(sandbox))
            edits.env |= await self.nri.create_container(pod, message)
        except CallError as error:
            raise CreateContainerError(f"failed to get NRI adjustment for container: {_go_text(error)}") from error

        container = FakeContainer(container_id, name, argv, edits, sandbox.netns_path, user if self.confines else None)
        sandbox.containers.append(container)
        return container

    async def start_container(self, container: FakeContainer) -> None:
        """Start the container's process. Raises ``RunContainerError`` if the source of a mount is missing."""
        await container.start()

    def _edits(self, cdi_devices: Sequence[str]) -> Edits:
        """Return what the CDI devices add to a container. A node without device numbers must exist on the host."""
        try:
            edits = self.cdi.resolve(cdi_devices)
        except Unresolvable as error:
            raise CreateContainerError(f"CDI device injection failed: {error}") from error
        for path, host_path in edits.device_nodes.items():
            if path not in edits.device_numbers and not Path(host_path).exists():
                raise CreateContainerError(f"CDI device injection failed: no such file or directory: {host_path}")
        return edits

    def _new_sandbox(
        self,
        uid: str,
        namespace: str,
        name: str,
        annotations: Mapping[str, str],
        *,
        host_network: bool,
        host_users: bool,
    ) -> FakeSandbox:
        sandbox_id = uuid.uuid4().hex
        if host_network:
            handle = _HostNetwork(self._netns_dir / str(uuid.uuid4())) if self.crio_order else None
            return FakeSandbox(sandbox_id, uid, namespace, name, annotations, handle, ("127.0.0.1",))

        number = next(self._numbers)
        address = f"10.244.{number // 256 % 256}.{number % 256}"
        path = self._netns_dir / f"cni-{uuid.uuid4()}"
        kind = PodNetwork if host_users else _UserNetwork
        network = kind(path, f"veth{sandbox_id[:8]}", f"{address}/16")
        return FakeSandbox(sandbox_id, uid, namespace, name, annotations, network, (address,))

    def _pods(self) -> list[pb.PodSandbox]:
        """Return the pod sandboxes to list to a new plugin. A stopped one is listed until it is removed."""
        return [
            sandbox.message(with_netns=True) for sandbox in self.sandboxes.values() if sandbox.ready or sandbox.stopped
        ]

    def _containers(self) -> list[pb.Container]:
        return [
            pb.Container(
                id=container.id,
                pod_sandbox_id=sandbox.id,
                name=container.name,
                pid=container.pid or 0,
                mounts=_mounts(container.mounts),
            )
            for sandbox in self.sandboxes.values()
            for container in sandbox.containers
        ]

    async def _notify(self, event: int, sandbox: FakeSandbox, *, with_netns: bool) -> None:
        """Send an event that cannot be refused: containerd logs a plugin's error and continues."""
        try:
            await self.nri.happen(event, sandbox.message(with_netns=with_netns))
        except CallError as error:
            self.nri.dropped.append(f"ignored: {error}")

    async def _discard(self, sandbox: FakeSandbox) -> None:
        """Stop a pod sandbox's containers, remove its network and forget it, without any event."""
        await _stop_containers(sandbox)
        if sandbox.network:
            await sandbox.network.remove()
        self.sandboxes.pop(sandbox.id, None)


async def _stop_containers(sandbox: FakeSandbox) -> None:
    while sandbox.containers:
        await sandbox.containers.pop().stop()


def _network_exists(sandbox: FakeSandbox) -> bool:
    return sandbox.network is not None and sandbox.network.exists


def _go_text(error: CallError) -> str:
    """Format an error as a runtime written in Go does."""
    names = {2: "Unknown", 12: "Unimplemented", 13: "Internal"}
    return f"rpc error: code = {names.get(error.code, error.code)} desc = {error}"


def _mounts(mounts: Sequence[CdiMount]) -> list[pb.Mount]:
    return [pb.Mount(destination=mount.container_path, source=mount.host_path) for mount in mounts]
