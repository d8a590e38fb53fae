"""``dragoman agent``: run the node agent, show its state, or withdraw its slices."""

from __future__ import annotations

import asyncio
import contextlib
from pathlib import Path

import click

from dragoman.cli.agent_client import ask
from dragoman.cli.main import Options
from dragoman.cli.output import dump
from dragoman.config import Settings
from dragoman.control.client import AgentUnreachable, Connection
from dragoman.kubelet.environment import prepare_environment
from dragoman.kubelet.sockets import remove_dead_sockets
from dragoman_hookspecs import DragomanError


@click.group("agent", invoke_without_command=True)
@click.pass_context
def agent(ctx: click.Context) -> None:
    """Run the node agent until SIGTERM. SIGHUP reloads the settings, SIGUSR1 logs all thread stacks."""
    if ctx.invoked_subcommand is None:
        prepare_environment()
        from dragoman.app import startup  # noqa: PLC0415 - gRPC reads that environment at import

        try:
            asyncio.run(startup.run_agent(ctx.obj.source, debug=ctx.obj.debug))
        except DragomanError as error:
            with contextlib.suppress(DragomanError):  # without settings there is no way to the API server
                asyncio.run(startup.report_failed_start(ctx.obj.load_applied().settings, error))
            raise


@agent.command("status")
@click.option("-o", "--output", type=click.Choice(["json", "yaml"]), default="json", help="Output format.")
@click.pass_obj
def status(options: Options, output: str) -> None:
    """Show the state of the running agent; exit code 1 while it is not ready."""
    answer = ask(options, "status")
    dump(answer, output)
    if not answer["ready"]:
        raise SystemExit(1)


@agent.command("withdraw")
@click.pass_obj
def withdraw(options: Options) -> None:
    """Delete this node's ResourceSlices, to uninstall. Stopping the agent leaves them in place."""
    settings = options.load_applied().settings
    if asyncio.run(_is_running(options.control_socket)):
        raise click.ClickException("an agent runs on this node and would publish its slices again: stop it first")
    remove_dead_sockets(settings.paths.kubelet_root, settings.driver_name)
    asyncio.run(_withdraw(settings))


async def _is_running(path: Path) -> bool:
    """Return whether an agent is listening, even one that is too busy to answer."""
    try:
        (await Connection.open(path)).close()
    except AgentUnreachable:
        return False
    return True


async def _withdraw(settings: Settings) -> None:
    from dragoman.aio.clock import SystemClock  # noqa: PLC0415 - with the next
    from dragoman.kube.client.access import Access  # noqa: PLC0415 - imports the official client
    from dragoman.kube.clients import KubeClients  # noqa: PLC0415 - as above

    node = settings.node
    access = Access(server=settings.kubernetes.server, kubeconfig=settings.kubernetes.kubeconfig)
    kube = KubeClients.build(access, driver=settings.driver_name, node=node, clock=SystemClock())
    try:
        await kube.client.connect()
        await kube.slices.withdraw()
    finally:
        await kube.close()
    click.echo(f"the slices of node {node} are deleted")
