"""``dragoman allocations``: list what agents have prepared."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import click

from dragoman.builtin._shared import cluster_devices
from dragoman.builtin._shared.agent_client import ask_for
from dragoman.builtin._shared.output import output_option, plain, show
from dragoman.builtin._shared.scope import Listing, listing_options
from dragoman.builtin._shared.views import AllocationView
from dragoman.builtin.verify.command import compare
from dragoman.cli.lazy import LazyGroup
from dragoman.cli.main import Options

COLUMNS = (
    "claim",
    "pods",
    "request",
    "device",
    "pool",
    "share",
    "capacity",
    "state",
    "attachment",
    "interface",
    "failure",
)
WIDE = (*COLUMNS, "uid", "podUIDs", "manager", "parameters", "prepared")
"""Adds the UID for ``release``, and the manager's own state."""
_NODE_ONLY = (
    "From the API server: a device has no state until its node has prepared it. Only the node knows devices that are "
    "still being prepared or freed, and why a prepare fails (see dragoman status --cluster)."
)


@click.group("allocations", cls=LazyGroup, invoke_without_command=True)
@click.option("--verify", is_flag=True, help="Compare ledger, kernel, kubelet and claim status; exit 3 if they differ.")
@listing_options
@output_option("wide")
@click.pass_context
def allocations(ctx: click.Context, /, verify: bool, output: str, **where: Any) -> None:
    """Show what is prepared and attached on this node or in the cluster. Use -o wide or -o json for all fields."""
    options: Options = ctx.obj
    listing, columns = Listing.of(options, **where), COLUMNS if output == "table" else WIDE
    if verify or ctx.invoked_subcommand:
        if listing.names_the_cluster:
            what = ctx.invoked_subcommand or "--verify"
            raise click.UsageError(f"{what} works only on the node: run it in the agent's pod, without these options")
        if ctx.invoked_subcommand is None:
            ctx.exit(compare(options, output))
    elif listing.scope.is_cluster():
        found = listing.read()
        rows = cluster_devices.allocations(found.claims, found.devices, found.driver)
        ours = sorted((each for each in rows if listing.node in {None, each[0]}), key=lambda each: each[0])
        show(("node", *columns), [[node, *_cells(row, columns)] for node, row in ours], output)
        click.echo(_NODE_ONLY, err=True)
    else:
        show(columns, [_cells(row, columns) for row in ask_for(list[AllocationView], options, "allocations")], output)


def _cells(row: AllocationView, columns: Sequence[str]) -> list[Any]:
    fields = plain(row)
    return [fields[column] for column in columns]
