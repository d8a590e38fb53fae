"""Starts and stops the node of ``dragoman sandbox``."""

from __future__ import annotations

import asyncio
import contextlib
import os
import signal
import sys
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import click
import yaml

from dragoman.config.loading import check_file
from dragoman.control.server import ControlServer
from dragoman.kubelet.environment import prepare_environment
from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox import deployments, kernel, samples
from dragoman_testkit.sandbox.agent_process import spawn
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._requests import Requests
from dragoman_testkit.sandbox.node import SandboxNode, make_folder, remove_folder

_EXAMPLE_UPLINKS = ("eth1", "eth2")
"""The links that ``deploy/settings.yaml`` and ``deploy/examples`` expect."""

_OF_THE_SANDBOX = frozenset({"driverName", "nodeName", "podUid", "kubernetes", "paths"})
"""Settings of a node that would lead the agent out of the sandbox, to the node's own ledger or cluster."""

_WELL = frozenset({"loaded", "disabled", "blocked"})

_WELCOME = """
A node is running; its files are in {folder}. In another terminal:

    export DRAGOMAN_CONFIG={folder}/settings.yaml

    dragoman devices                                     what the node has
    dragoman sandbox apply -f {folder}/example.yaml
    dragoman sandbox get pods                            also claims, slices, classes, events; -o json, -o yaml
    dragoman sandbox exec example -- ip address          what the pod sees
    dragoman sandbox exec example -- dragoman-metadata show
    dragoman allocations                                 who has what
    dragoman sandbox host -- ip link                     what the host sees; run pools and explain this way
    dragoman sandbox agent kill                          and start again: pods do not notice
    dragoman sandbox delete pod example

Ctrl-C stops the pods and the agent, and removes everything."""


def keep(given: Path | None) -> None:
    """Run a node until SIGINT, SIGTERM or SIGHUP. Raises ``DragomanError``."""
    prepare_environment()
    settings = _default_settings(kernel.create_uplinks([*samples.UPLINKS, *_EXAMPLE_UPLINKS]))
    if given is not None:
        taken, passed_over = read_settings(given)
        if passed_over:
            click.echo(f"Note: {given}: {', '.join(passed_over)}: ignored, the sandbox has its own", err=True)
        settings = {"logging": settings["logging"], **taken}
    asyncio.run(_keep(settings))


def _default_settings(link_kind: str) -> JsonObject:
    """Return the demo's pools, and the pool ``storage`` of the examples."""
    settings, (exclusive, shared) = samples.settings(link_kind), _EXAMPLE_UPLINKS
    settings["deviceManagerConfigs"]["macvlan"]["ifaces"] += [
        {"parentIfName": exclusive, "count": 2},
        {"parentIfName": shared, "count": 16, "shared": True},
    ]
    settings["pools"].append({"name": "storage", "filter": {"parentIfNames": [exclusive, shared]}})
    return settings


def read_settings(file: Path) -> tuple[JsonObject, Sequence[str]]:
    """Read settings for a sandbox, and name those of the node itself that are passed over. Raises ``DragomanError``."""
    raw = check_file(file).raw
    return {key: raw[key] for key in raw if key not in _OF_THE_SANDBOX}, sorted(_OF_THE_SANDBOX.intersection(raw))


async def _keep(settings: JsonObject) -> None:
    # The agent has no pod here, so only its heartbeat shows that it is alive.
    settings = {**settings, "monitoring": {"heartbeat": 3, **(settings.get("monitoring") or {})}}
    stopped = asyncio.Event()
    _on_signals(stopped.set)
    async with contextlib.AsyncExitStack() as stack:
        folder = make_folder()
        stack.callback(remove_folder, folder)
        click.echo("starting the API server, the kubelet and the runtime …")
        node = SandboxNode(folder, settings=settings, api=ApiServer(extra=[deployments.RESOURCE]))
        await stack.enter_async_context(node)
        classes = [*(pool["name"] for pool in settings.get("pools") or ()), samples.ANY]
        for name in dict.fromkeys(classes):
            node.api.create(samples.device_class(name))
        (folder / "example.yaml").write_text(_example(classes[0]))
        server = ControlServer(folder / "sandbox.sock", Requests(node).handlers())
        await server.publish()
        stack.push_async_callback(server.close)
        await _either(stopped.wait(), node.run(), _serve(node))
        click.echo("\nstopping the pods and the agent …")
        if node.agent.pid is None and node.api.list("pods"):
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


async def _serve(node: SandboxNode) -> None:
    click.echo(f"starting the agent (log: {node.agent.log}) …")
    await node.agent.start()
    # Without a controller plugin it exits at once, which does no harm.
    arguments = ["controller", "--listen", "off"]
    controller = await spawn(sys.executable, node.settings_file, arguments, node.folder / "controller.log", {})
    try:
        click.echo(_WELCOME.format(folder=node.folder))
        for status in await node.agent.ask("plugins"):
            if status["state"] not in _WELL:
                click.echo(f"\nPlugin {status['name']} is {status['state']}: {status['reason']}")
        await deployments.run(node.api)
    finally:
        with contextlib.suppress(ProcessLookupError):
            controller.kill()
        await controller.wait()


async def _either(*awaitables: Any) -> None:
    tasks = [asyncio.ensure_future(each) for each in awaitables]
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
