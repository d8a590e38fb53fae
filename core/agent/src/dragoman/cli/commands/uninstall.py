"""``dragoman uninstall``: remove what agents leave behind, on one node or on all."""

import asyncio
import signal
from pathlib import Path

import click

from dragoman.aio.clock import SystemClock
from dragoman.aio.timeouts import DEFAULT_WAIT
from dragoman.cli.connection import cluster_settings, configured_access, named_access
from dragoman.cli.options import Options
from dragoman.cli.uninstall.cluster import Uninstaller
from dragoman.cli.uninstall.node import remove_files
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman.reload.node_config import last_applied
from dragoman_hookspecs.values import DURATION
from dragoman_kit.commands import options as common_options
from dragoman_kit.commands.reader import ClusterReader


class _Duration(click.types.FloatParamType):
    name = "duration"

    def convert(self, value: object, param: click.Parameter | None, ctx: click.Context | None) -> float:
        return float(super().convert(DURATION.normalise(value), param, ctx))


@click.group("uninstall")
def uninstall() -> None:
    """Remove what agents leave behind. Refuses while claims are in use."""


@uninstall.command("node")
@click.option(
    "--timeout", type=_Duration(), default=30.0, show_default=True, help="Time to wait for the agent to stop."
)
@click.pass_obj
def node(options: Options, timeout: float) -> None:
    """Delete the ledger, sockets and other files of this node's stopped agent."""
    # The NodeConfig that the agent applied last is loaded too, because it may set the driver name in the files' names.
    settings = last_applied.load_with(options.load).settings
    asyncio.run(remove_files(settings, SystemClock(), timeout))
    click.echo("the agent's files are removed")


@uninstall.command("cluster")
@click.option("--namespace", "-n", default="dragoman", show_default=True, help="Namespace of the agents' DaemonSet.")
@click.option("--daemonset", default="dragoman-agent", show_default=True, help="Name of the DaemonSet.")
@click.option("--timeout", type=_Duration(), default=180.0, show_default=True, help="Time to wait for the nodes.")
@click.option("--undo", is_flag=True, help="Start the agents again that this command has stopped.")
@common_options.kubeconfig
@common_options.context
@common_options.request_timeout
@click.pass_obj
def cluster(
    options: Options,
    *,
    namespace: str,
    daemonset: str,
    timeout: float,
    undo: bool,
    kubeconfig: Path | None,
    context: str | None,
    request_timeout: float | None,
) -> None:
    """Stop all agents, clean their nodes and delete the slices. `helm uninstall` runs this first."""
    settings = cluster_settings(options)
    access = named_access(kubeconfig, context) or configured_access(settings)

    async def run() -> None:
        async with KubeClient(access, timeout=request_timeout or DEFAULT_WAIT.timeout) as client:
            clock = SystemClock()
            reader = ClusterReader(KubeCluster(client, clock, asyncio.get_running_loop(), manager="dragoman"))
            uninstaller = Uninstaller(
                client=client,
                reader=reader,
                clock=clock,
                driver=settings.driver_name,
                namespace=namespace,
                name=daemonset,
            )
            if not undo:
                await _stop_agents(uninstaller, timeout)
            elif await uninstaller.undo():
                click.echo("the agents are starting again")
            else:
                click.echo("nothing to undo: the agents were not stopped for an uninstall")

    asyncio.run(run())


async def _stop_agents(uninstaller: Uninstaller, seconds: float) -> None:
    stopped = asyncio.Event()
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopped.set)
    for nodes in await uninstaller.run(seconds, stopped):
        click.echo(f"not cleaned within {seconds:g} s, so the state folder stays: {nodes}", err=True)
    click.echo("the agents are stopped and their slices are deleted")
