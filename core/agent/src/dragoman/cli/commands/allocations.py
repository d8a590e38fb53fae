"""``dragoman allocations``: list what agents have prepared."""

import time
from collections.abc import Sequence
from typing import Any

import click

from dragoman.cli import cluster_devices
from dragoman.cli.agent_client import ask_for
from dragoman.cli.formats import output_option, plain, show
from dragoman.cli.lazy import LazyGroup
from dragoman.cli.options import Options
from dragoman.cli.scope import Listing, listing_options
from dragoman.status.views import AllocationView, VerifyResult
from dragoman_kit.commands import options as kit_options
from dragoman_kit.commands.terminal import printable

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
"""The columns of every output but the plain table. They add the UID that ``release`` takes, and the manager's state."""
_MINOR = ("request", "pool", "share", "capacity")
"""The columns that a narrow terminal shows only with ``-o wide``."""
_VERIFY_COLUMNS = ("claim", "device", "share", "ledger", "kernel", "kubelet", "claimStatus", "differences")
_NODE_ONLY = (
    "From the API server: a device has no state until its node has prepared it. Only the node knows devices that are "
    "still being prepared or freed, and why a prepare fails (see dragoman status --cluster)."
)


@click.group("allocations", cls=LazyGroup, invoke_without_command=True)
@click.option("--verify", is_flag=True, help="Compare ledger, kernel, kubelet and claim status; exit 3 if they differ.")
@click.option(
    "-n", "--namespace", metavar="NAME", callback=kit_options.namespace, help="Only this namespace. [default: all]"
)
@click.option("-A", "--all-namespaces", is_flag=True, help="All namespaces, even with -n.")
@listing_options
@output_option("wide")
@click.pass_context
def allocations(
    ctx: click.Context, /, verify: bool, namespace: str | None, all_namespaces: bool, output: str, **where: Any
) -> None:
    """Show what is prepared and attached on this node or in the cluster. Use -o wide or -o json for all fields."""
    options: Options = ctx.obj
    listing = Listing.of(options, **where)
    columns = COLUMNS if output == "table" else WIDE
    namespace = None if all_namespaces else namespace

    # Three cases: an action on the node (``--verify`` or a subcommand), the cluster's list, or this node's list.
    if verify or ctx.invoked_subcommand:
        action = ctx.invoked_subcommand or "--verify"
        if namespace:
            raise click.UsageError(f"-n filters the list, and does not apply to {action}")
        if listing.names_the_cluster:
            raise click.UsageError(f"{action} works only on the node: run it in the agent's pod, without these options")
        if ctx.invoked_subcommand is None:
            ctx.exit(_compare(options, output))
    elif listing.scope.is_cluster():
        listed = listing.read(namespace)
        rows = cluster_devices.allocations(listed.claims, listed.devices, listed.driver)
        selected = [(node, row) for node, row in rows if listing.node in {None, node}]
        selected.sort(key=lambda node_and_row: node_and_row[0])
        show(("node", *columns), [[node, *_cells(row, columns)] for node, row in selected], output, _MINOR)
        click.echo(_NODE_ONLY, err=True)
    else:
        local_rows = ask_for(list[AllocationView], options, "allocations")
        in_namespace = [row for row in local_rows if namespace in {None, row.claim.partition("/")[0]}]
        show(columns, [_cells(row, columns) for row in in_namespace], output, _MINOR)


def _cells(row: AllocationView, columns: Sequence[str]) -> list[Any]:
    fields = plain(row)
    return [fields[column] for column in columns]


def _compare(options: Options, output: str) -> int:
    """Print how ledger, kernel, kubelet and claim status compare, and return the exit code.

    The code is 3 if they differ, else 1 if a source could not be read, else 0.
    """
    answer = ask_for(VerifyResult, options, "verify", seconds=150)
    if any(row.differences for row in answer.rows):
        # The sources are not read at one instant, so a pod that starts or stops causes a brief difference. Ask again.
        time.sleep(1)
        answer = ask_for(VerifyResult, options, "verify", seconds=150)

    show(_VERIFY_COLUMNS, [[row[column] for column in _VERIFY_COLUMNS] for row in plain(answer.rows)], output)
    for source, reason in answer.unread.items():
        click.echo(printable(f"Warning: {source} was not compared: {reason}"), err=True)
    differing = [row for row in answer.rows if row.differences]
    click.echo(f"{len(answer.rows)} checked, {len(differing)} with differences", err=True)
    if differing:
        return 3
    return 1 if answer.unread else 0
