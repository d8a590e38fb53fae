"""Creates the network namespaces of the sandbox's pods, as a runtime and its CNI plugin do.

Each is bind-mounted to a file, its *handle*, and has ``lo`` and ``eth0``, a veth link to the host. The fake runtime
uses ``PodNetwork`` for an ordinary pod, and its two subclasses for pods with ``hostNetwork`` or ``hostUsers: false``.
"""

import asyncio
import contextlib
import ctypes
import ipaddress
import os
import socket
import subprocess
import threading
from collections.abc import Callable
from pathlib import Path

from dragoman_testkit.sandbox.runtime._rtnetlink import Rtnetlink

_MS_BIND = 0x1000
_MNT_DETACH = 0x2
_OWN = "/proc/thread-self/ns/net"
"""The network namespace of whichever thread opens this path."""

_libc = ctypes.CDLL(None, use_errno=True)


def unshare_network() -> None:
    """Move the calling thread into a new network namespace. Raises ``OSError``."""
    os.unshare(os.CLONE_NEWNET)


def enter_network(descriptor: int) -> None:
    """Move the calling thread into the namespace of that descriptor. Raises ``OSError``."""
    os.setns(descriptor, os.CLONE_NEWNET)


class PodNetwork:
    """One pod's network namespace, at ``path``. ``host_link`` is the host's end of its veth pair.

    ``create`` and ``remove`` may be called from any thread and in any order. After ``remove``, ``create`` does nothing.
    """

    def __init__(self, path: Path, host_link: str, address: str) -> None:
        self.path = path
        self._host_link = host_link
        self._address = address
        self._lock = threading.Lock()
        self._removed = False
        self._linked = False
        """Whether the veth pair exists."""

    @property
    def exists(self) -> bool:
        """Return whether the handle is there."""
        return self.path.exists()

    async def create(self) -> None:
        """Create it with ``lo`` and ``eth0`` up and a default route. Raises ``OSError`` after cleaning up."""
        try:
            # ``_create`` leaves its thread in the new namespace, so it must not run in a thread of asyncio's pool.
            await asyncio.to_thread(_in_thread, self._create)
        except BaseException:
            await self.remove()
            raise

    async def remove(self) -> None:
        """Delete the veth pair and the handle, as CNI DEL and the runtime do."""
        await asyncio.to_thread(self._remove)

    def _create(self) -> None:
        with self._lock, Rtnetlink() as host:  # Opened before the thread moves, so it stays in the host's namespace.
            if self._removed:
                return

            host_netns_fd = os.open(_OWN, os.O_RDONLY)
            try:
                self._enter_new()
                self.path.touch(exist_ok=False)
                _check(_libc.mount(_OWN.encode(), bytes(self.path), None, _MS_BIND, None), f"mount {self.path}")
                self._configure(host_netns_fd)
            finally:
                os.close(host_netns_fd)
            host.set_up(self._host_link)

    def _enter_new(self) -> None:
        unshare_network()

    def _configure(self, host: int) -> None:
        """Set up the pod's links, from inside its namespace. ``host`` is a descriptor of the host's namespace."""
        with Rtnetlink() as pod:
            pod.set_up("lo")
            pod.add_veth("eth0", self._host_link, host)
            self._linked = True
            pod.set_up("eth0")
            pod.add_address(socket.if_nametoindex("eth0"), self._address)
            # The gateway is the first address of the pod's subnet.
            pod.add_default_route(str(ipaddress.ip_interface(self._address).network[1]))

    def _remove(self) -> None:
        with self._lock:
            self._removed = True
            if self._linked:
                self._linked = False
                with contextlib.suppress(OSError), Rtnetlink() as host:
                    host.delete(self._host_link)

            # The lazy unmount works even while the handle is open. It fails with EINVAL if nothing was mounted.
            _libc.umount2(bytes(self.path), _MNT_DETACH)
            self.path.unlink(missing_ok=True)


class _HostNetwork(PodNetwork):
    """A handle of the host's namespace, as CRI-O creates one for a pod with ``hostNetwork``."""

    def __init__(self, path: Path) -> None:
        super().__init__(path, "", "")

    def _create(self) -> None:
        with self._lock:
            if not self._removed:
                self.path.touch(exist_ok=False)
                _check(_libc.mount(_OWN.encode(), bytes(self.path), None, _MS_BIND, None), f"mount {self.path}")


class _UserNetwork(PodNetwork):
    """The network namespace of a pod with ``hostUsers: false``.

    A helper process creates it inside a new user namespace, and runs until ``remove`` kills it.

    The pod's containers do not join that user namespace.
    """

    pid = 0
    _process: subprocess.Popen[bytes] | None = None

    def _enter_new(self) -> None:
        # The process reports its own PID, because /proc may belong to another PID namespace. Then it waits for input.
        script = "read -r pid _ </proc/self/stat; echo $pid; read -r _"
        command = ["unshare", "--map-root-user", "--net", "sh", "-c", script]
        self._process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)  # noqa: S603  # a fixed command
        assert self._process.stdout
        if not (pid := self._process.stdout.readline()):
            raise OSError("cannot create a user namespace for a pod with hostUsers: false")

        self.pid = int(pid)
        with Path(f"/proc/{self.pid}/ns/net").open("rb") as handle:
            enter_network(handle.fileno())

    def _remove(self) -> None:
        super()._remove()
        with self._lock:
            if self._process:
                self._process.kill()
                self._process.communicate()
            self._process, self.pid = None, 0


def _in_thread(work: Callable[[], None]) -> None:
    """Run the work in a new thread, because one that has left its namespace must not be reused."""
    failures: list[BaseException] = []

    def target() -> None:
        try:
            work()
        except BaseException as error:  # noqa: BLE001  # handed over to the caller below
            failures.append(error)

    thread = threading.Thread(target=target, name="pod-netns")
    thread.start()
    thread.join()
    if failures:
        raise failures[0]


def _check(result: int, what: str) -> None:
    if result != 0:
        number = ctypes.get_errno()
        raise OSError(number, f"{what}: {os.strerror(number)}")
