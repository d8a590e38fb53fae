"""The runtimes that have to behave alike: the fake in a thread, and the real one by itself on a node."""

import abc
import asyncio
import contextlib
import tempfile
import threading
from collections.abc import Coroutine, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from dragoman.aio.clock import SystemClock
from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.runtime import (
    CreateContainerError,
    FakeContainer,
    FakeRuntime,
    FakeSandbox,
    NriOptions,
    SandboxError,
    unshare_network,
)
from tests.cluster.harness.nodes.container_runtime import CONTAINERD, IS_CRIO, RUNTIME
from tests.cluster.harness.nodes.cri import Refused
from tests.cluster.harness.nodes.node import Node, fresh
from tests.cluster.shared.wire import unique

NAMESPACE = "suite"
OLD = NriOptions(dedicated_calls=False, knows_failure_policy=False, runtime_name="containerd", runtime_version="v2.1.9")
"""NRI 0.8, which containerd 2.1 speaks."""
CRIO = replace(OLD, runtime_name="cri-o", runtime_version="1.36.3")
_OF_CONTAINERD = {
    "1.7": replace(OLD, runtime_version="v1.7.24"),
    "2.1": OLD,
    "2.4": replace(OLD, dedicated_calls=True, runtime_version="v2.4.2"),
}


@dataclass(frozen=True, slots=True)
class Sandbox:
    """A sandbox that runs, or ran. ``config`` is how it was asked for."""

    id: str
    uid: str
    name: str
    config: JsonObject


class Runtime(abc.ABC):
    """``socket``: of NRI. ``options``: the NRI that it speaks. What it refuses raises ``Refused``."""

    socket: Path
    options: NriOptions
    cdi_dir: Path
    host_netns: Path

    @property
    def is_crio(self) -> bool:
        return self.options.runtime_name == CRIO.runtime_name

    @property
    def is_containerd_1(self) -> bool:
        """It reports neither its timeouts nor a pod's addresses, and no namespace with the stop event."""
        return self.options == _OF_CONTAINERD["1.7"]

    @abc.abstractmethod
    def run(self, annotations: Mapping[str, str] | None = None, *, host_network: bool = False, sysctls=None) -> Sandbox:
        """Make a sandbox of a new pod."""

    @abc.abstractmethod
    def stop(self, sandbox: Sandbox) -> None:
        """Stop it."""

    @abc.abstractmethod
    def remove(self, sandbox: Sandbox) -> None:
        """Remove it."""

    @abc.abstractmethod
    def create(self, sandbox: Sandbox, name: str = "app", cdi_devices: Sequence[str] = ()) -> str:
        """Create a container in it, and give its id."""

    @abc.abstractmethod
    def start(self, container: str) -> None:
        """Start it."""

    @abc.abstractmethod
    def variables(self, container: str) -> dict[str, str]:
        """Return a container's environment."""

    @abc.abstractmethod
    def restart(self) -> None:
        """Have it end and come back, with its pods running."""

    @abc.abstractmethod
    def place(self, path: str) -> Path:
        """Return the path under which this process finds one of the runtime's."""


class FakeSide(Runtime):
    """The stand-in, which lives in ``loop``."""

    def __init__(self, runtime: FakeRuntime, socket: Path, loop: asyncio.AbstractEventLoop) -> None:
        self.socket = socket
        self.options = runtime.options
        self.cdi_dir = socket.with_name("cdi")
        self._runtime = runtime
        self._loop = loop
        self._sandboxes: dict[str, FakeSandbox] = {}
        self._containers: dict[str, FakeContainer] = {}

    def wait[T](self, work: Coroutine[Any, Any, T]) -> T:
        """Have it do something, and give what comes of it."""
        try:
            return asyncio.run_coroutine_threadsafe(work, self._loop).result(120)
        except (SandboxError, CreateContainerError) as error:
            raise Refused(str(error)) from error

    def run(self, annotations: Mapping[str, str] | None = None, *, host_network: bool = False, sysctls=None) -> Sandbox:
        name = unique("pod")
        made = self.wait(
            self._runtime.run_sandbox(
                uid=f"uid-{name}",
                namespace=NAMESPACE,
                name=name,
                annotations=annotations or {},
                host_network=host_network,
                sysctls=sysctls,
            )
        )
        self._sandboxes[made.id] = made
        return Sandbox(made.id, made.uid, name, {})

    def stop(self, sandbox: Sandbox) -> None:
        self.wait(self._runtime.stop_sandbox(self._sandboxes[sandbox.id]))

    def remove(self, sandbox: Sandbox) -> None:
        self.wait(self._runtime.remove_sandbox(self._sandboxes[sandbox.id]))

    def create(self, sandbox: Sandbox, name: str = "app", cdi_devices: Sequence[str] = ()) -> str:
        made = self.wait(self._runtime.create_container(self._sandboxes[sandbox.id], name, cdi_devices=cdi_devices))
        self._containers[made.id] = made
        return made.id

    def start(self, container: str) -> None:
        self.wait(self._runtime.start_container(self._containers[container]))

    def variables(self, container: str) -> dict[str, str]:
        return dict(self._containers[container].env)

    def restart(self) -> None:
        self.wait(self._runtime.restart())

    def place(self, path: str) -> Path:
        return Path(path)


class RealSide(Runtime):
    """The real runtime on a node of its own."""

    options = CRIO if IS_CRIO else _OF_CONTAINERD[CONTAINERD]

    def __init__(self, node: Node) -> None:
        self.node = node
        self.socket = node.spaces.path("/run/nri/nri.sock")
        self.cdi_dir = node.spaces.path("/run/cdi")
        self.host_netns = Path(f"/proc/{node.spaces.pid}/ns/net")
        self._cri = node.runtime.cri

    def run(self, annotations: Mapping[str, str] | None = None, *, host_network: bool = False, sysctls=None) -> Sandbox:
        name = unique("pod")
        config = self._cri.config(f"uid-{name}", NAMESPACE, name, annotations or {}, host=host_network)
        config["linux"]["sysctls"] = sysctls or {}
        return Sandbox(self._cri.run_sandbox(config), f"uid-{name}", name, config)

    def stop(self, sandbox: Sandbox) -> None:
        self._cri.stop_sandbox(sandbox.id)

    def remove(self, sandbox: Sandbox) -> None:
        self._cri.remove_sandbox(sandbox.id)

    def create(self, sandbox: Sandbox, name: str = "app", cdi_devices: Sequence[str] = ()) -> str:
        return self._cri.create_container(sandbox.id, name, sandbox.config, cdi_devices)

    def start(self, container: str) -> None:
        self._cri.start_container(container)

    def variables(self, container: str) -> dict[str, str]:
        spec = self._cri.inspect(container)["runtimeSpec"]
        return dict(each.split("=", 1) for each in spec["process"]["env"])

    def restart(self) -> None:
        self.node.parts[RUNTIME].end()
        self.node.parts[RUNTIME].start(self.node.spaces)

    def place(self, path: str) -> Path:
        # A link of the node's that begins with a slash would be followed to this machine's.
        return self.node.spaces.path(path.removeprefix("/var"))


@contextlib.contextmanager
def fake(options: NriOptions) -> Iterator[Runtime]:
    """Return the stand-in, in a thread whose network is its own."""
    loop = asyncio.new_event_loop()
    ready = threading.Event()

    def live() -> None:
        unshare_network()
        ready.set()
        loop.run_forever()

    thread = threading.Thread(target=live, name="runtime")
    thread.start()
    ready.wait()
    with tempfile.TemporaryDirectory(prefix="runtime-", dir="/tmp") as folder:
        socket, netns, cdi = (Path(folder, name) for name in ("nri.sock", "netns", "cdi"))
        cdi.mkdir()
        made = FakeRuntime(
            nri_socket=socket,
            cdi_dirs=[cdi],
            netns_dir=netns,
            clock=SystemClock(),
            options=options,
            crio_order=options == CRIO,
        )
        side = FakeSide(made, socket, loop)
        side.host_netns = Path(f"/proc/self/task/{thread.native_id}/ns/net")
        try:
            side.wait(made.start())
            yield side
            side.wait(made.close())
        finally:
            loop.call_soon_threadsafe(loop.stop)
            thread.join()
            loop.run_until_complete(loop.shutdown_default_executor())
            loop.close()


@contextlib.contextmanager
def real() -> Iterator[RealSide]:
    """Yield the real runtime, on a node with nothing else."""
    with fresh([RUNTIME]) as node:
        yield RealSide(node)
