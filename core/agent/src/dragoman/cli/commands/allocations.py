"""``dragoman allocations``: list what agents have prepared."""

import time
from collections.abc import Sequence
from typing import Any

import click

from dragoman.cli import cluster_devices
from dragoman.cli.agent_client import ask_for, on_a_node
from dragoman.cli.formats import output_option, plain, show
from dragoman.cli.lazy import LazyGroup
from dragoman.cli.options import Options
from dragoman.cli.scope import Listing, listing_options
from dragoman.model.allocations.states import AllocationState
from dragoman.status.views import AllocationView, LinkCounters, VerifyResult
from dragoman_kit import titles
from dragoman_kit.commands import options as kit_options
from dragoman_kit.commands.terminal import printable

COLUMNS = ("claim", "pods", "network", "device", "parent", "interface", "addresses", "state", "failure")
"""The columns of the plain table."""
_OPTIONAL = ("network", "device", "parent", "interface", "addresses", "state")
"""Those that it leaves out if no row has a value."""
WIDE = (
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
    *("uid", "podUIDs", "manager", "parameters", "prepared", "network", "parent", "addresses"),
)
"""The columns of every output but the plain table. They add the UID that ``release`` takes, and the manager's state."""
_VERIFY_COLUMNS = ("claim", "device", "share", "ledger", "kernel", "kubelet", "claimStatus", "differences")
_COUNTER_COLUMNS = {
    "namespace": "namespace",
    "pod": "pod",
    "interface": "interface",
    "rxBytes": "receiveBytes",
    "rxErrors": "receiveErrors",
    "rxDrops": "receiveDrops",
    "txBytes": "transmitBytes",
    "txErrors": "transmitErrors",
    "txDrops": "transmitDrops",
}
"""The columns of the plain table of ``--counters``, each with its key in JSON."""
_NODE_ONLY = (
    "From the API server: a device has no state until its node has prepared it. Only the node knows devices that are "
    "still being prepared or freed, and why a prepare fails (see dragoman status --cluster)."
)


@click.group("allocations", cls=LazyGroup, invoke_without_command=True)
@click.option("--verify", is_flag=True, help="Compare ledger, kernel, kubelet and claim status; exit 3 if they differ.")
@click.option("--counters", is_flag=True, help="Show the bytes, errors and drops of each link on this node.")
@click.option(
    "-n", "--namespace", metavar="NAME", callback=kit_options.namespace, help="Only this namespace. [default: all]"
)
@click.option("-A", "--all-namespaces", is_flag=True, help="All namespaces, even with -n.")
@listing_options
@output_option("wide")
@click.pass_context
def allocations(
    ctx: click.Context,
    /,
    *,
    verify: bool,
    counters: bool,
    namespace: str | None,
    all_namespaces: bool,
    output: str,
    **where: Any,
) -> None:
    """Show what is prepared and attached on this node or in the cluster. Use -o wide or -o json for all fields."""
    options: Options = ctx.obj
    listing = Listing.of(options, **where)
    namespace = None if all_namespaces else namespace

    # Four cases: an action on the node (``--verify`` or a subcommand), its counters, the cluster's list, or its own.
    if verify or ctx.invoked_subcommand:
        action = ctx.invoked_subcommand or "--verify"
        if counters:
            raise click.UsageError(f"--counters does not go with {action}")
        if namespace:
            raise click.UsageError(f"-n filters the list, and does not apply to {action}")
        if listing.names_the_cluster:
            raise click.UsageError(f"{action} works only on the node: run it in the agent's pod, without these options")
        if ctx.invoked_subcommand is None:
            ctx.exit(_compare(options, output))
    elif counters:
        if listing.names_the_cluster:
            raise click.UsageError(f"only a node has the counters, so run this {on_a_node('allocations --counters')}")
        _show_counters(options, namespace, output)
    elif listing.scope.is_cluster():
        listed = listing.read(namespace)
        rows = cluster_devices.allocations(listed.claims, listed.devices, listed.driver)
        selected = [(node, row) for node, row in rows if listing.node in {None, node}]
        selected.sort(key=lambda node_and_row: node_and_row[0])
        _show(("node",), [{"node": node} | plain(row) for node, row in selected], output)
        click.echo(_NODE_ONLY, err=True)
    else:
        local_rows = ask_for(list[AllocationView], options, "allocations")
        in_namespace = [row for row in local_rows if namespace in {None, row.claim.partition("/")[0]}]
        _show((), plain(in_namespace), output)


def _show(first: Sequence[str], rows: Sequence[dict[str, Any]], output: str) -> None:
    columns = [*first, *WIDE]
    if output == "table":
        rows = [row | _brief(row) for row in rows]
        hidden = {column for column in _OPTIONAL if not any(row[column] for row in rows)}
        if all(row["interface"] in (None, row["network"]) for row in rows):
            hidden.add("interface")
        columns = [column for column in (*first, *COLUMNS) if column not in hidden]
    # The name of a limit's claim alone nearly fills a terminal.
    show(columns, [[row[column] for column in columns] for row in rows], output, minor=(), late=("claim", "failure"))


def _brief(row: dict[str, Any]) -> dict[str, Any]:
    """Return the cells that the plain table shortens."""
    state = row["attachment"] if row["state"] == AllocationState.PREPARED else None
    return {"device": "" if titles.is_generated(row["device"]) else row["device"], "state": state or row["state"]}


def _show_counters(options: Options, namespace: str | None, output: str) -> None:
    links = [link for link in ask_for(list[LinkCounters], options, "counters") if namespace in {None, link.namespace}]
    links.sort(key=lambda link: (link.namespace, link.pod, link.interface))
    columns = _COUNTER_COLUMNS if output == "table" else {key: key for key in LinkCounters.__struct_encode_fields__}
    show(list(columns), [[row[key] for key in columns.values()] for row in plain(links)], output)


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
