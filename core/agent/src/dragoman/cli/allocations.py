"""``dragoman allocations``: list, verify and release what agents have prepared."""

from __future__ import annotations

import time
from collections.abc import Sequence
from typing import Any

import click

from dragoman.builtin._shared.views import AllocationView, ReleaseResult, VerifyResult
from dragoman.cli.agent_client import ask_for
from dragoman.cli.main import Options
from dragoman.cli.output import output_option, plain, show
from dragoman.cli.scope import Listing, listing_options
from dragoman.monitoring import cluster_devices
from dragoman_kit.terminal import printable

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
VERIFIED = ("claim", "device", "share", "ledger", "kernel", "kubelet", "claimStatus", "differences")
_NODE_ONLY = (
    "From the API server: a device has no state until its node has prepared it. Only the node knows devices that are "
    "still being prepared or freed, and why a prepare fails (see dragoman status --cluster)."
)


@click.group("allocations", invoke_without_command=True)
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
            ctx.exit(_verify(options, output))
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


def _verify(options: Options, output: str) -> int:
    answer = ask_for(VerifyResult, options, "verify", seconds=150)
    if any(row.differences for row in answer.rows):
        # The sources are not read at one instant, so a pod that starts or stops shows up once.
        time.sleep(1)
        answer = ask_for(VerifyResult, options, "verify", seconds=150)
    show(VERIFIED, [[row[column] for column in VERIFIED] for row in plain(answer.rows)], output)
    for source, reason in answer.unread.items():
        click.echo(printable(f"Warning: {source} was not compared: {reason}"), err=True)
    differing = sum(bool(row.differences) for row in answer.rows)
    click.echo(f"{len(answer.rows)} checked, {differing} with differences", err=True)
    return 3 if differing else int(bool(answer.unread))


@allocations.command("release")
@click.argument("claim", metavar="UID|NAMESPACE/NAME")
@click.option("--force", is_flag=True, help="Also take devices from a running pod, which keeps running.")
@click.pass_obj
def release(options: Options, claim: str, force: bool) -> None:
    """Free the devices of a claim; dragoman allocations -o wide shows the UIDs.

    Links return to the host from what the ledger recorded, files are removed and the rows deleted, also where the
    device manager that prepared them is not installed any more. A claim whose device a running pod has is refused:
    delete the pod first, or use --force.
    """
    answer = ask_for(ReleaseResult, options, "release", {"uid": claim, "force": force}, seconds=60)
    if not answer.released:
        raise click.ClickException(
            f"no claim {claim} (UID, or namespace/name) is prepared on this node; see dragoman allocations -o wide"
        )
    # An older agent does not return the claim's name.
    click.echo(f"released {', '.join(answer.released)} of claim {answer.claim or claim}")
    for taken in answer.taken:
        click.echo(f"pod {taken.pod} keeps running without {taken.device}")
