"""``dragoman agent status``: the internal state of the running agent."""

import click

from dragoman.cli.agent_client import ask
from dragoman.cli.formats import dump
from dragoman.cli.options import Options


@click.command("status")
@click.option("-o", "--output", type=click.Choice(["json", "yaml"]), default="json", help="Output format.")
@click.pass_obj
def status(options: Options, output: str) -> None:
    """Show the state of the running agent; exit code 1 while it is not ready."""
    answer = ask(options, "status")
    dump(answer, output)
    if not answer["ready"]:
        raise SystemExit(1)
