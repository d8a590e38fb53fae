"""``dragoman agent``: run the node agent."""

import click

from dragoman.cli.lazy import LazyGroup
from dragoman.kubelet.environment import prepare_environment


@click.group("agent", cls=LazyGroup, invoke_without_command=True)
@click.pass_context
def agent(ctx: click.Context) -> None:
    """Run the node agent until SIGTERM. SIGHUP reloads the settings, SIGUSR1 logs all thread stacks."""
    if ctx.invoked_subcommand is None:
        prepare_environment()
        from dragoman.app import startup  # noqa: PLC0415 - gRPC reads that environment at import

        startup.main(ctx.obj.source, debug=ctx.obj.debug)
