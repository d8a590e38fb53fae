"""Fake containers: real processes in the pod's network namespace, with the edits of their CDI devices."""

import asyncio
import contextlib
import os
import signal
import tempfile
from collections.abc import Sequence
from pathlib import Path, PurePosixPath

from dragoman_testkit.sandbox.cdi import Edits
from dragoman_testkit.sandbox.runtime import _confinement
from dragoman_testkit.sandbox.runtime._device_nodes import DeviceNodes
from dragoman_testkit.sandbox.runtime._mounts import inside

_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
_CLOSE_STDIN = ("/bin/sh", "-c", 'exec "$@" </dev/null', "sh")
"""A command prefix that runs the rest of the command line with /dev/null as its standard input."""


class CreateContainerError(Exception):
    """The container could not be created; the kubelet tries again every few seconds and counts no restart."""


class RunContainerError(Exception):
    """The container could not be started; the kubelet counts a failed run."""


class FakeContainer:
    """A container of the fake runtime. ``netns`` is the path of its pod's namespace, or None for the host's network.

    The sources of its mounts are opened when it starts, and stay open. So a file that is replaced later is still the
    old one inside, a mounted folder shows the new file, and a mounted namespace lives until the container ends.
    With a ``user``, its processes run as that user and see only its own device nodes.
    """

    def __init__(
        self,
        container_id: str,
        name: str,
        argv: Sequence[str],
        edits: Edits,
        netns: Path | None,
        user: _confinement.User | None = None,
    ) -> None:
        self.id = container_id
        self.name = name
        self.env = {"PATH": _PATH, **edits.env}
        self.device_nodes = edits.device_nodes
        self._argv = tuple(argv)
        nodes = DeviceNodes(edits)
        self.node_problems = [] if user else nodes.problems
        """Why the container does not get some of its device nodes."""
        self._prefix = _confinement.prefix(user, edits) if user else nodes.prefix()
        """The command that runs before the container's own, to set up its device nodes and its user. May be empty."""
        self.mounts = edits.sorted_mounts()
        self._netns = netns
        self._held: dict[str, int] = {}
        """An open descriptor of each mount's source, by the path in the container."""
        self._output = tempfile.TemporaryFile()  # noqa: SIM115  # closed with the container
        self._process: asyncio.subprocess.Process | None = None

    @property
    def running(self) -> bool:
        """Return whether its process runs."""
        return self._process is not None and self._process.returncode is None

    @property
    def pid(self) -> int | None:
        """Return the id of its process while it runs."""
        return self._process.pid if self._process and self._process.returncode is None else None

    async def start(self) -> None:
        """Open the sources of the mounts, and run the process. Raises ``RunContainerError``."""
        try:
            for mount in self.mounts:
                self._held[mount.container_path] = os.open(mount.host_path, os.O_PATH | os.O_CLOEXEC)
        except OSError as error:
            self._release()
            text = f"failed to fulfil mount request: open {error.filename}: {(error.strerror or '').lower()}"
            raise RunContainerError(text) from error

        if not self.mounts and not self._prefix:
            self._process = await self._spawn(self._argv, self._output.fileno())
            return

        # As under runc, the mounts must exist when this returns. The wrappers that set them up inherit a pipe as their
        # standard input. ``_CLOSE_STDIN`` runs after them and closes the pipe, which is the signal that they are done.
        self._process = await self._spawn((*_CLOSE_STDIN, *self._argv), self._output.fileno(), asyncio.subprocess.PIPE)
        assert self._process.stdin
        await self._process.stdin.wait_closed()

        # The wrappers mount by path. If a source has vanished meanwhile, their failure is not the command's exit.
        if vanished := [mount.host_path for mount in self.mounts if not os.access(mount.host_path, os.F_OK)]:
            await _kill(self._process)
            self._release()
            raise RunContainerError(f"failed to fulfil mount request: {vanished[0]} has vanished")

    async def wait(self) -> int:
        """Wait until its process exits, and return the exit code. For a signal, that is 128 plus its number."""
        assert self._process, "the container was not started"
        was_running = self.running
        code = await self._process.wait()
        if was_running:  # As with PID 1 of a real container, its children end with it.
            _kill_group(self._process)
        return code if code >= 0 else 128 - code

    def send(self, number: signal.Signals) -> None:
        """Send a signal to its process, if that runs."""
        if pid := self.pid:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, number)

    def output(self) -> str:
        """Return what its process has written so far."""
        # The process shares the file's position, so it must not be moved.
        descriptor = self._output.fileno()
        return os.pread(descriptor, os.fstat(descriptor).st_size, 0).decode()

    async def exec(self, *argv: str) -> str:
        """Run a command beside its process and return its output. Raises ``OSError`` if it fails."""
        process = await self._spawn(argv, asyncio.subprocess.PIPE)
        try:
            output, _ = await process.communicate()
        finally:
            await _kill(process)
        if process.returncode:
            raise OSError(f"{' '.join(argv)} exited with {process.returncode}: {output.decode()}")
        return output.decode()

    def resolve(self, path: str) -> Path:
        """Return the host path behind a path of its mounts. Raises ``FileNotFoundError`` for any other path."""
        for mount in reversed(self.mounts):  # innermost first
            if PurePosixPath(path).is_relative_to(mount.container_path) and mount.container_path in self._held:
                inner = PurePosixPath(path).relative_to(mount.container_path)
                return Path(f"/proc/self/fd/{self._held[mount.container_path]}") / inner
        raise FileNotFoundError(f"container {self.name} has no {path}")

    def read(self, path: str) -> bytes:
        """Read a file as the container sees it. Raises ``OSError``."""
        return self.resolve(path).read_bytes()

    async def stop(self) -> None:
        """Kill its process and release its mounts. Idempotent."""
        if self._process:
            await _kill(self._process)
        self._release()
        self._output.close()

    def _release(self) -> None:
        while self._held:
            os.close(self._held.popitem()[1])

    async def _spawn(
        self, argv: Sequence[str], output: int, stdin: int = asyncio.subprocess.DEVNULL
    ) -> asyncio.subprocess.Process:
        enter = ("nsenter", f"--net={self._netns}", "--") if self._netns else ()
        return await asyncio.create_subprocess_exec(
            *enter,
            *inside(self.mounts, (*self._prefix, *argv)),
            env=self.env,
            stdin=stdin,
            stdout=output,
            stderr=asyncio.subprocess.STDOUT,
            process_group=0,
        )


async def _kill(process: asyncio.subprocess.Process) -> None:
    if process.returncode is None:
        _kill_group(process)
    await process.wait()


def _kill_group(process: asyncio.subprocess.Process) -> None:
    """Kill a process with its children, which would keep the pod's network namespace alive."""
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
