"""``dragoman agent withdraw``: deletes the slices of this node."""

import asyncio
from pathlib import Path

import click

from dragoman.aio.clock import SystemClock
from dragoman.aio.timeouts import DEFAULT_WAIT
from dragoman.cli.options import Options
from dragoman.control.client import AgentUnreachable, Connection
from dragoman.devices.slices.controller import SlicePublisher
from dragoman.kube.client.access import Access
from dragoman.kube.clients import KubeClients
from dragoman.kubelet.sockets import remove_dead_sockets
from dragoman.reload.node_config import last_applied
from dragoman.settings import Settings
from dragoman_kit.commands import options as kit_options


@click.command("withdraw")
@kit_options.request_timeout
@click.pass_obj
def withdraw(options: Options, request_timeout: float | None) -> None:
    """Delete this node's ResourceSlices, to uninstall. Stopping the agent leaves them in place."""
    settings = last_applied.load_with(options.load).settings  # with the NodeConfig that the agent applied last
    if asyncio.run(_is_running(options.control_socket)):
        raise click.ClickException("an agent runs on this node and would publish its slices again: stop it first")
    remove_dead_sockets(settings.paths.kubelet_root, settings.driver_name)
    asyncio.run(_withdraw(settings, request_timeout or DEFAULT_WAIT.timeout))


async def _is_running(path: Path) -> bool:
    """Return whether an agent is listening, even one that is too busy to answer."""
    try:
        (await Connection.open(path)).close()
    except AgentUnreachable:
        return False
    return True


async def _withdraw(settings: Settings, seconds: float) -> None:
    node = settings.node
    access = Access(server=settings.kubernetes.server, kubeconfig=settings.kubernetes.kubeconfig)
    kube = KubeClients.build(access, driver=settings.driver_name, node=node, clock=SystemClock(), timeout=seconds)
    slices = SlicePublisher(kube.client, kube.versions, SystemClock(), driver=settings.driver_name, node=node)
    try:
        await kube.client.connect()
        await slices.withdraw()
    finally:
        await slices.aclose()
        await kube.client.aclose()
    click.echo(f"the slices of node {node} are deleted")
