"""Runs ``dragoman`` as forks of a process that has imported it, which saves two seconds of CPU for each command.

As a program, this module is that process. It ends, with all its forks, when its standard input is closed.
"""

from __future__ import annotations

import asyncio
import ctypes
import os
import signal
import subprocess
import sys
import tempfile
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager
from pathlib import Path

from dragoman_testkit.sandbox.agent_process import AgentProcess
from dragoman_testkit.sandbox.runtime import enter_network
from tests.lab import forkserver

_NETNS, _MOUNTS = "FAULTS_NETNS", "FAULTS_MOUNTS"
_CLONE_NEWNS = 0x20000


class ForkServer:
    """The client of the server at a socket."""

    def __init__(self, socket: str) -> None:
        self._socket = socket

    async def spawn(
        self, arguments: Sequence[str], out: Path, err: Path, environ: Mapping[str, str]
    ) -> forkserver.Process:
        """Start a command, by default in the calling thread's network namespace."""
        environ = {_NETNS: f"/proc/{os.getpid()}/ns/net", **environ}
        prelude = "tests.faults.processes:enter_namespaces"
        return await forkserver.spawn(
            arguments, stdout=out, stderr=err, environ=environ, prelude=prelude, server=self._socket
        )


@asynccontextmanager
async def fork_server() -> AsyncIterator[ForkServer]:
    """Run the server."""
    with tempfile.TemporaryDirectory(dir="/tmp") as folder:  # short enough for a socket
        process = await asyncio.create_subprocess_exec(
            *(sys.executable, "-m", __name__, f"{folder}/fork.sock"),
            cwd=Path(__file__).parents[2],
            env={name: value for name, value in os.environ.items() if not name.startswith("DRAGOMAN_")},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            start_new_session=True,
        )
        try:
            assert await process.stdout.readline(), "the fork server did not start"
            yield ForkServer(f"{folder}/fork.sock")
        finally:
            process.stdin.close()
            await process.wait()


class Daemon(AgentProcess):
    """An agent or a controller of the node in ``folder``, with the settings file and log of its name."""

    def __init__(self, forks: ForkServer, folder: Path, name: str, arguments: Sequence[str] = ("agent",)) -> None:
        self.settings_file = folder / name / "settings.yaml" if name != "agent" else folder / "settings.yaml"
        super().__init__(settings=self.settings_file, log=folder / f"{name}.log", control=folder / "run/control.sock")
        self._forks = forks
        self._arguments = ["--config", str(self.settings_file), *arguments]

    async def launch(self) -> None:
        assert self.pid is None, "it runs already"
        self._process = await self._forks.spawn(self._arguments, self.log, self.log, self.environ)

    def isolate(self, *, mounts: str = "", netns: str = "") -> None:
        """Start it from now on in a mount namespace that this shell script sets up, or in another network namespace."""
        self.environ = {name: value for name, value in self.environ.items() if name not in (_MOUNTS, _NETNS)}
        self.environ |= {name: value for name, value in ((_MOUNTS, mounts), (_NETNS, netns)) if value}


def enter_namespaces() -> None:
    """Run in each fork before the command."""
    with Path(os.environ[_NETNS]).open() as namespace:
        enter_network(namespace.fileno())
    if script := os.environ.get(_MOUNTS):
        if ctypes.CDLL(None, use_errno=True).unshare(_CLONE_NEWNS):
            raise OSError(ctypes.get_errno(), "cannot create a mount namespace")
        subprocess.run(["sh", "-ec", f"mount --make-rprivate /; {script}"], check=True)


if __name__ == "__main__":
    forkserver.preload()
    forkserver.start(sys.argv[1])
    os.write(1, b"ready\n")
    sys.stdin.read()
    os.killpg(0, signal.SIGKILL)
