"""The options and output of ``dragoman allocations release``."""

import click

from dragoman.cli.agent_client import ask_for
from dragoman.cli.options import Options
from dragoman.status.views import ReleaseResult


@click.command("release")
@click.argument("claim", metavar="UID|NAMESPACE/NAME")
@click.option("--force", is_flag=True, help="Also take devices from a running pod, which keeps running.")
@click.pass_obj
def release(options: Options, claim: str, force: bool) -> None:
    """Free the devices of a claim; dragoman allocations -o wide shows the UIDs.

    Links return to the host from what the ledger recorded, files are removed and the rows deleted, also where the
    device manager that prepared them is not installed any more. What only such a plugin could remove stays on the node,
    and is listed. A claim whose device a running pod has is refused: delete the pod first, or use --force.
    """
    answer = ask_for(ReleaseResult, options, "release", {"uid": claim, "force": force}, seconds=60)
    if not answer.released:
        raise click.ClickException(
            f"no claim {claim} (UID, or namespace/name) is prepared on this node; see dragoman allocations -o wide"
        )
    click.echo(f"released {', '.join(answer.released)} of claim {answer.claim}")
    for taken in answer.taken:
        click.echo(f"pod {taken.pod} keeps running without {taken.device}")
    for left in answer.left:
        click.echo(f"left on the node: {left}")
