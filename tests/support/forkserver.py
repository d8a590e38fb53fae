"""Imports ``dragoman`` once, and forks it for each request. As a program, it has its socket as standard input.

A request is one byte with four descriptors: a connection, standard output, standard error and a network namespace.
The connection then carries a ``Request`` as JSON, and two lines back: the process ID, and later the exit code.
"""

import contextlib
import ctypes
import gc
import importlib
import importlib.metadata
import json
import multiprocessing
import os
import pkgutil
import signal
import socket
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import NoReturn

from dragoman.cli import descriptors
from dragoman.cli.main import main
from dragoman.kubelet.environment import prepare_environment
from dragoman.settings import Settings
from dragoman_hookspecs import Inventory
from dragoman_kit.schema import decode, type_errors
from dragoman_testkit.sandbox.runtime import enter_network

_LAZY_IMPORTS = ("dynaconf", "kubernetes.client.rest", "kubernetes.client.configuration", "encodings.idna")
_PR_SET_PDEATHSIG = 1


@dataclass(frozen=True)
class Request:
    """``prelude`` names a function, ``module:name``, that the process calls before the command."""

    arguments: Sequence[str]
    environ: Mapping[str, str]
    cwd: str
    prelude: str


def preload() -> None:
    """Import the agent and the plugins, and build the validators that each start needs."""
    prepare_environment()
    gc.disable()
    plugins = {entry.module.partition(".")[0] for entry in importlib.metadata.entry_points(group="dragoman.plugins")}
    for name in ("dragoman", "dragoman_kit", *sorted(plugins - {"dragoman_testkit"})):
        for module in pkgutil.walk_packages(importlib.import_module(name).__path__, f"{name}."):
            if not module.name.endswith("__main__"):
                importlib.import_module(module.name)
    for name in _LAZY_IMPORTS:
        importlib.import_module(name)
    descriptors.installed()
    decode(Settings, {})
    type_errors(Inventory, Inventory(devices=()))
    gc.freeze()
    gc.set_threshold(20_000)
    gc.enable()


def serve(requests: socket.socket) -> NoReturn:
    """Exit when the other end is closed, which kills all forks."""
    while files := socket.recv_fds(requests, 1, 4)[1]:
        multiprocessing.get_context("fork").Process(target=_supervise, args=(requests, *files)).start()
        for file in files:
            os.close(file)
    os._exit(0)


def _supervise(requests: socket.socket, connection: int, stdout: int, stderr: int, namespace: int) -> None:
    _die_with_parent()
    requests.close()
    if not os.path.samestat(os.fstat(namespace), Path("/proc/self/ns/net").stat()):  # entering needs privileges
        enter_network(namespace)
    os.dup2(stdout, 1)
    os.dup2(stderr, 2)
    for file in (stdout, stderr, namespace):
        os.close(file)
    with socket.socket(fileno=connection) as client, contextlib.suppress(BrokenPipeError):
        with client.makefile() as lines:
            request = Request(**json.loads(lines.readline()))
        process = multiprocessing.get_context("fork").Process(target=_run, args=(request, client))
        process.start()
        client.sendall(b"%d\n" % process.pid)
        process.join()
        client.sendall(b"%d\n" % process.exitcode)


def _run(request: Request, client: socket.socket) -> None:
    _die_with_parent()
    client.close()
    os.setsid()
    os.chdir(request.cwd)
    os.environ.clear()
    os.environ.update(request.environ)
    sys.path[:0] = filter(None, request.environ.get("PYTHONPATH", "").split(os.pathsep))
    if request.prelude:
        pkgutil.resolve_name(request.prelude)()
    main(request.arguments, prog_name="dragoman")


def _die_with_parent() -> None:
    ctypes.CDLL(None).prctl(_PR_SET_PDEATHSIG, signal.SIGKILL)


if __name__ == "__main__":
    given = socket.socket(fileno=os.dup(0))
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
    preload()
    serve(given)
