"""Starts ``dragoman`` as a fork of a process that has imported it. The imports are most of a command's CPU time.

A fork is a real process, with the caller's network namespace, folder and environment. But it has every module loaded,
and shares its hash seed with the other forks, so a test about starting needs a new interpreter.
"""

import asyncio
import atexit
import contextlib
import dataclasses
import functools
import json
import os
import signal
import socket
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path

from dragoman_testkit.sandbox import agent_process
from dragoman_testkit.sandbox.node import SandboxNode
from tests.support import forkserver

_OWN_NETWORK = Path("/proc/thread-self/ns/net")


@dataclasses.dataclass(frozen=True, slots=True, kw_only=True)
class Output:
    """What a command wrote, and its exit code."""

    code: int
    out: str
    err: str

    @property
    def lines(self) -> list[str]:
        """The lines of the error output."""
        return self.err.splitlines()


class Process:
    """A fork, with the part of ``asyncio.subprocess.Process`` that tests use."""

    def __init__(self, pid: int, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.pid = pid
        self.returncode: int | None = None
        self._exit = asyncio.create_task(self._read_exit_code(reader, writer))

    def send_signal(self, number: int) -> None:
        if self.returncode is not None:
            raise ProcessLookupError
        with contextlib.suppress(ProcessLookupError):  # its exit code is on the way
            os.kill(self.pid, number)

    def terminate(self) -> None:
        self.send_signal(signal.SIGTERM)

    def kill(self) -> None:
        self.send_signal(signal.SIGKILL)

    async def wait(self) -> int:
        return await asyncio.shield(self._exit)

    async def _read_exit_code(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> int:
        with contextlib.closing(writer):
            self.returncode = int(await reader.readline())
        return self.returncode


class ForkServer:
    """The client of a server that lives as long as this process. The first request starts it."""

    _requests: socket.socket | None = None

    def fork_this_process(self) -> None:
        """Start the server now, with this process's imports. Call it before any thread is started."""
        self._requests, theirs = socket.socketpair()
        with theirs:
            if os.fork() == 0:
                self._requests.close()
                forkserver.serve(theirs)

    def connect(self, stdout: Path, stderr: Path) -> socket.socket:
        """Return the connection for one command, which will run in the calling thread's network namespace."""
        if self._requests is None:
            self._start()
        ours, theirs = socket.socketpair()
        with theirs, stdout.open("ab") as out, stderr.open("ab") as err, _OWN_NETWORK.open() as namespace:
            socket.send_fds(self._requests, [b"."], [file.fileno() for file in (theirs, out, err, namespace)])
        return ours

    def _start(self) -> None:
        self._requests, theirs = socket.socketpair()
        with theirs:
            command, root = [sys.executable, "-m", forkserver.__name__], Path(__file__).parents[2]
            process = subprocess.Popen(command, stdin=theirs, cwd=root, start_new_session=True)
        atexit.register(process.wait)
        atexit.register(self._requests.close)


SERVER = ForkServer()


async def spawn(
    arguments: Sequence[object], stdout: Path, stderr: Path, environ: Mapping[str, str], prelude: str = ""
) -> Process:
    """Start ``dragoman ARGUMENTS``, with its output appended to the files. See ``Request`` for ``prelude``."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("DRAGOMAN_")}
    request = forkserver.Request(list(map(str, arguments)), inherited | dict(environ), str(Path.cwd()), prelude)
    reader, writer = await asyncio.open_unix_connection(sock=SERVER.connect(stdout, stderr))
    writer.write(json.dumps(dataclasses.asdict(request)).encode() + b"\n")
    return Process(int(await reader.readline()), reader, writer)


async def spawn_daemon(
    python: str, settings: Path, arguments: Sequence[str], log: Path, environ: Mapping[str, str], *, prelude: str = ""
) -> Process | asyncio.subprocess.Process:
    """Like the sandbox's ``spawn``, which still starts the commands of another interpreter."""
    if python != sys.executable:
        return await agent_process.spawn(python, settings, arguments, log, environ)
    return await spawn(["--config", settings, *arguments], log, log, environ, prelude)


async def run(arguments: Sequence[object], environ: Mapping[str, str], seconds: float = 120) -> Output:
    """Run a command. One that takes too long, such as an agent that should have refused to start, is killed."""
    with tempfile.NamedTemporaryFile("r") as out, tempfile.NamedTemporaryFile("r") as err:
        process = await spawn(arguments, Path(out.name), Path(err.name), environ)
        try:
            await asyncio.wait_for(process.wait(), seconds)
        except TimeoutError:
            process.kill()
        return Output(code=await process.wait(), out=out.read(), err=err.read())


class ForkedAgent(agent_process.AgentProcess):
    """An agent that is forked, unless ``forked`` is false or it has another ``python``."""

    arguments: Sequence[str] = ("agent",)
    forked = True
    prelude = ""

    @classmethod
    def of(cls, node: SandboxNode) -> ForkedAgent:
        """Return a replacement for the node's agent."""
        return cls(settings=node.settings_file, log=node.agent.log, control=node.folder / "run" / "control.sock")

    async def launch(self) -> None:
        assert self.pid is None, "it runs already"
        start = functools.partial(spawn_daemon, prelude=self.prelude) if self.forked else agent_process.spawn
        self._process = await start(self.python, self._settings, self.arguments, self.log, self.environ)
