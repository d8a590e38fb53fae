"""``dragoman allocations``: list, verify and release what the running agent has prepared."""

from __future__ import annotations

import time

import click

from dragoman.cli.agent_client import ask
from dragoman.cli.main import Options
from dragoman.cli.output import output_option, printable, show

COLUMNS = ("claim", "pods", "request", "device", "share", "capacity", "state", "attachment", "interface", "failure")
WIDE = (*COLUMNS, "uid", "manager", "prepared")
"""Adds the UID for ``release``, and the manager's own state."""
VERIFIED = ("claim", "device", "share", "ledger", "kernel", "kubelet", "claimStatus", "differences")


@click.group("allocations", invoke_without_command=True)
@click.option("--verify", is_flag=True, help="Compare ledger, kernel, kubelet and claim status; exit 3 if they differ.")
@output_option("wide")
@click.pass_context
def allocations(ctx: click.Context, verify: bool, output: str) -> None:
    """Show what is prepared and attached on this node. Use -o wide or -o json for all fields."""
    if ctx.invoked_subcommand is None:
        options: Options = ctx.obj
        if verify:
            ctx.exit(_verify(options, output))
        found = ask(options, "allocations")
        columns = COLUMNS if output == "table" else WIDE
        show(columns, [[row[column] for column in columns] for row in found], output)


def _verify(options: Options, output: str) -> int:
    answer = ask(options, "verify", seconds=150)
    if any(row["differences"] for row in answer["rows"]):
        # The sources are not read at one instant, so a pod that starts or stops shows up once.
        time.sleep(1)
        answer = ask(options, "verify", seconds=150)
    show(VERIFIED, [[row[column] for column in VERIFIED] for row in answer["rows"]], output)
    for source, reason in answer["unread"].items():
        click.echo(printable(f"Warning: {source} was not compared: {reason}"), err=True)
    differing = sum(bool(row["differences"]) for row in answer["rows"])
    click.echo(f"{len(answer['rows'])} checked, {differing} with differences", err=True)
    return 3 if differing else int(bool(answer["unread"]))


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
    answer = ask(options, "release", {"uid": claim, "force": force}, seconds=60)
    if not answer["released"]:
        raise click.ClickException(
            f"no claim {claim} (UID, or namespace/name) is prepared on this node; see dragoman allocations -o wide"
        )
    # An older agent does not return the claim's name.
    click.echo(f"released {', '.join(answer['released'])} of claim {answer.get('claim', claim)}")
    for taken in answer.get("taken", ()):
        click.echo(f"pod {taken['pod']} keeps running without {taken['device']}")
