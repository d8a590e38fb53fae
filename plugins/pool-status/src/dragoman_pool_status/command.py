"""Defines the command ``dragoman pools`` and its options. The module ``show`` does the work."""

from typing import Any

import click

from dragoman_hookspecs import Connect
from dragoman_kit.commands import options
lazy from dragoman_pool_status import show


def command(connect: Connect) -> click.Command:
    """Build the command; ``connect`` connects to a cluster."""

    @click.command("pools")
    @options.files
    @options.kubeconfig
    @options.context
    @options.request_timeout
    @click.option("--driver", help="Only the pools of this driver.")
    @click.option("--pool", help="Only pools of this name.")
    @click.option(
        "--partition-attribute",
        metavar="NAME",
        help="The attribute that names the type of a partition, for drivers that declare none.",
    )
    @click.option("--holders", is_flag=True, help="Also list the claims that hold devices, and pending evictions.")
    @click.option("-o", "--output", type=click.Choice(["table", "json", "yaml"]), default="table", show_default=True)
    def pools(output: str, **arguments: Any) -> None:
        """Count each node's free devices, for any DRA driver."""
        report = show.report(show.Question(**arguments), connect)
        click.echo({"table": report.table, "json": report.json, "yaml": report.yaml}[output]())
        if report.note:
            click.echo(f"Note: {report.note}", err=True)

    return pools
