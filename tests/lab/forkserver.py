"""Start ``dragoman`` by forking a process that has already imported it: under emulation, imports take half a minute."""

from __future__ import annotations

import asyncio
import gc
import importlib
import importlib.metadata
import json
import os
import pkgutil
import socketserver
import sys
import traceback
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, NoReturn

import dragoman
import dragoman_kit
from dragoman.cli.main import main
from dragoman.config import Settings
from dragoman.kubelet.environment import prepare_environment
from dragoman_kit.schema import decode

_SOCKET = "/run/forkserver.sock"
_IMPORTED_AT_START = ("kubernetes.client.rest", "kubernetes.client.configuration", "encodings.idna")


def preload() -> None:
    """Import the agent and the plugins, and build the validators of their settings."""
    prepare_environment()
    gc.disable()
    for package in (dragoman, dragoman_kit):
        for module in pkgutil.walk_packages(package.__path__, f"{package.__name__}."):
            if not module.name.endswith("__main__"):
                importlib.import_module(module.name)
    for entry in importlib.metadata.entry_points(group="dragoman.plugins"):
        for descriptor in loaded if isinstance(loaded := entry.load(), tuple) else (loaded,):
            decode(descriptor.settings, {})
    decode(Settings, {})
    for name in _IMPORTED_AT_START:
        importlib.import_module(name)
    gc.freeze()
    gc.set_threshold(20_000)
    gc.enable()


def start(path: str = _SOCKET) -> None:
    """Fork the server, which runs until it is killed. Call it before any thread is started."""
    with _Server(path, _Supervisor) as server:
        if os.fork() == 0:
            server.serve_forever(poll_interval=60)


class Process:
    """A forked program, with the part of ``asyncio.subprocess.Process`` that the sandbox uses."""

    def __init__(self, pid: int, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.pid = pid
        self.returncode: int | None = None
        self._exit = asyncio.create_task(self._read_exit_code(reader, writer))

    def send_signal(self, number: int) -> None:
        os.kill(self.pid, number)

    async def wait(self) -> int:
        return await asyncio.shield(self._exit)

    async def _read_exit_code(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> int:
        self.returncode = int(await reader.readline())
        writer.close()
        return self.returncode


async def spawn(
    arguments: Sequence[str],
    *,
    stdout: Path,
    stderr: Path,
    environ: Mapping[str, str],
    prelude: str = "",
    server: str = _SOCKET,
) -> Process:
    """Run ``dragoman ARGUMENTS``. ``prelude`` names a function, ``module:name``, that the process calls first."""
    reader, writer = await asyncio.open_unix_connection(server)
    request = {"arguments": arguments, "outputs": [str(stdout), str(stderr)], "environ": environ, "prelude": prelude}
    writer.write(json.dumps(request).encode() + b"\n")
    return Process(int(await reader.readline()), reader, writer)


class _Server(socketserver.ForkingMixIn, socketserver.UnixStreamServer):
    pass


class _Supervisor(socketserver.StreamRequestHandler):
    """Answers a request with two lines: the process ID, and later the exit code."""

    def handle(self) -> None:
        request = json.loads(self.rfile.readline())
        if (pid := os.fork()) == 0:
            _run(request)
        self.wfile.write(b"%d\n" % pid)
        self.wfile.write(b"%d\n" % os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))


def _run(request: Mapping[str, Any]) -> NoReturn:
    code = 1
    try:
        for descriptor, path in enumerate(request["outputs"], 1):
            os.dup2(os.open(path, os.O_WRONLY | os.O_APPEND | os.O_CREAT), descriptor)
        os.environ.update(request["environ"])
        sys.path[:0] = filter(None, request["environ"].get("PYTHONPATH", "").split(os.pathsep))
        if request["prelude"]:
            pkgutil.resolve_name(request["prelude"])()
        main(request["arguments"], prog_name="dragoman")
    except SystemExit as stop:
        code = int(stop.code or 0)
    except Exception:  # noqa: BLE001 - as the interpreter would
        traceback.print_exc()
    finally:
        sys.stdout.flush()
        os._exit(code)
