"""``dragoman agent``: run the node agent."""

import click

from dragoman.cli.lazy import LazyGroup
from dragoman.kubelet.environment import prepare_environment
lazy from dragoman.app import startup
lazy from dragoman.cli import malloc


@click.group("agent", cls=LazyGroup, invoke_without_command=True)
@click.pass_context
def agent(ctx: click.Context) -> None:
    """Run the node agent until SIGTERM. SIGHUP reloads the settings, SIGUSR1 logs all thread stacks."""
    if ctx.invoked_subcommand is None:
        malloc.use_one_arena()
        prepare_environment()  # before the first use of `startup`, which imports gRPC
        startup.main(ctx.obj.source, debug=ctx.obj.debug)
