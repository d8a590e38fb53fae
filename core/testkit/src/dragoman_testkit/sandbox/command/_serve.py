"""Runs the node of ``dragoman sandbox`` with its agent and controller, and cleans up when a signal stops it."""

import asyncio
import contextlib
import functools
import os
import shlex
import signal
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import click
import yaml

from dragoman.control import sandboxes
from dragoman.control.server import ControlServer
from dragoman.kubelet.environment import prepare_environment
from dragoman_hookspecs import JsonObject
from dragoman_kit.documents import to_yaml
from dragoman_testkit.sandbox import deployments, kernel, samples
from dragoman_testkit.sandbox.agent_process import spawn
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command import _extensions, _settings
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from dragoman_testkit.sandbox.command._requests import Requests
from dragoman_testkit.sandbox.node import SandboxNode, make_folder, remove_folder

_NORMAL_STATES = frozenset({"loaded", "disabled", "blocked"})
"""The states of a plugin that are not worth a message."""

_WELCOME = """
A node is running; its files are in {folder}. In another terminal:

    export DRAGOMAN_CONFIG={folder}/settings.yaml

    dragoman devices                                     what the node has
    dragoman sandbox apply -f {folder}/example.yaml
    dragoman sandbox get pods                            also claims, slices, classes, events; -o json, -o yaml
    dragoman sandbox exec example -- ip address          what the pod sees
    dragoman sandbox exec example -- dragoman-metadata show
    dragoman allocations                                 who has what
    dragoman explain pod example                         what a pod got, or why it waits
    dragoman sandbox host -- ip link                     what the host sees
    dragoman sandbox agent kill                          and start again: pods do not notice
    dragoman sandbox delete pod example

Ctrl-C stops the pods and the agent, and removes everything."""


def serve(settings_file: Path | None) -> None:
    """Run a node until SIGINT, SIGTERM or SIGHUP. Raises ``DragomanError``."""
    prepare_environment()
    link_kind = kernel.create_uplinks([*samples.UPLINKS, *_settings.EXAMPLE_UPLINKS])
    settings = _settings.read(settings_file) if settings_file else _settings.default(link_kind)
    for note in settings.notes:
        click.echo(f"Note: {note}", err=True)
    asyncio.run(_run_node(settings))


async def _run_node(settings: _settings.SandboxSettings) -> None:
    stopped = asyncio.Event()
    _on_signals(stopped.set)
    async with contextlib.AsyncExitStack() as stack:
        folder = make_folder()
        stack.callback(remove_folder, folder)

        click.echo("starting the API server, the kubelet and the runtime …")
        api = ApiServer(extra=EXTRA_KINDS, unix_socket=folder / sandboxes.API_SOCKET)
        node = SandboxNode(folder, settings=settings.main, api=api)
        (folder / "conf.d").mkdir()
        for name, drop_in in settings.drop_ins.items():
            (folder / "conf.d" / name).write_text(to_yaml(drop_in), "utf-8")
        await stack.enter_async_context(node)

        classes = [*settings.pools, samples.ANY]
        for name in dict.fromkeys(classes):
            node.api.create(samples.device_class(name))
        for obj in _extensions.objects(settings.main):
            node.api.create(obj)
        (folder / "example.yaml").write_text(_example(classes[0]))

        admit = functools.partial(_extensions.admit_pod, settings.main)
        server = ControlServer(folder / "sandbox.sock", Requests(node, admit).handlers())
        await server.publish()
        stack.push_async_callback(server.close)
        stack.enter_context(sandboxes.announced(folder))  # so that commands find this sandbox without DRAGOMAN_CONFIG

        await _first_completed(stopped.wait(), node.run(), _run_processes(node, admit))

        click.echo("\nstopping the pods and the agent …")
        if node.agent.pid is None and node.api.list("pods"):  # Only the agent can free the pods' devices.
            await node.agent.start()
        await node.drain()


def _on_signals(stop: Callable[[], None]) -> None:
    def hang_up() -> None:
        # The terminal is gone, and a write to it would fail in the middle of the cleanup.
        with Path(os.devnull).open("wb") as null:
            for stream in (sys.stdout, sys.stderr):
                os.dup2(null.fileno(), stream.fileno())
        stop()

    loop = asyncio.get_running_loop()
    for number in (signal.SIGINT, signal.SIGTERM):
        loop.add_signal_handler(number, stop)
    if signal.getsignal(signal.SIGHUP) is not signal.SIG_IGN:  # under nohup it keeps running
        loop.add_signal_handler(signal.SIGHUP, hang_up)


async def _run_processes(node: SandboxNode, admit: Callable[[JsonObject], JsonObject]) -> None:
    click.echo(f"starting the agent (log: {node.agent.log}) …")
    await node.agent.start()

    # Without a plugin that needs it, the controller exits at once, which does no harm.
    arguments = ["controller", "--listen", "off"]
    controller = await spawn(sys.executable, node.settings_file, arguments, node.folder / "controller.log", {})
    try:
        click.echo(_WELCOME.format(folder=shlex.quote(str(node.folder))))
        for status in await node.agent.ask("plugins"):
            if status["state"] not in _NORMAL_STATES:
                click.echo(f"\nPlugin {status['name']} is {status['state']}: {status['reason']}")
        await deployments.run(node.api, admit)
    finally:
        with contextlib.suppress(ProcessLookupError):
            controller.kill()
        await controller.wait()


async def _first_completed(*awaitables: Any) -> None:
    tasks = [asyncio.ensure_future(awaitable) for awaitable in awaitables]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in done:
            task.result()
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


def _example(class_name: str) -> str:
    parameters = {"podIfName": "net1", "addresses": ["192.0.2.10/24"]}
    objects = [samples.template("example", class_name, parameters), samples.pod("example", "example")]
    return yaml.safe_dump_all(objects, sort_keys=False)
