"""``dragoman status``: one screen with what is wrong on this node or in the cluster, and what to do."""

import contextlib
import functools
import gc
import sys
import time
from collections.abc import Callable, Iterator
from typing import Any

import click
import msgspec

from dragoman.cli import cluster_objects
from dragoman.cli.agent_client import ask_for
from dragoman.cli.formats import dump, output_option, plain
from dragoman.cli.options import Options
from dragoman.cli.scope import Scope, scope_options
from dragoman.cli.status import cluster_overview
from dragoman.cli.status.plugins import StatusPlugins
from dragoman.settings.kinds import FRAGMENTS_POOL
from dragoman.status.views import ClusterOverview, DeviceView, NetworkUsage, NodeOverview, OneNodeOverview, Overview
from dragoman_hookspecs import Cluster, DragomanError, rules
from dragoman_kit.commands.reader import CompactReader
from dragoman_kit.commands.terminal import printable, table
from dragoman_kit.reports import ReportedProblem
from dragoman_kit.wording import some

PROBLEMS_FOUND = 3
"""Exit code, as that of ``dragoman explain`` for a stuck pod; 1 means that the command itself failed."""
_BAR_WIDTH = 20
_SHOWN_PROBLEMS = 12
_NODE_INTERVAL = 1.0
"""Seconds between the updates of ``--watch`` on a node."""
_CLUSTER_INTERVAL = 5.0
"""Seconds between the updates of ``--watch`` for a cluster."""
_GC_THRESHOLD = 200_000
"""More containers than a page of claims has. Pages are then freed before the garbage collector has walked them."""
_OPTIONAL_TIMEOUT = 3.0
"""Seconds to wait for the API server when the status of this node can also be shown without it."""


def _node_name(_ctx: click.Context, _parameter: click.Parameter, value: str | None) -> str | None:
    name = None if value is None else value.removeprefix("node/")
    # ``rules.dns_subdomain`` returns what is wrong with a name, or None.
    if name is not None and (error := rules.dns_subdomain(name)):
        raise click.BadParameter(error)
    return name


@click.command("status")
@click.argument("node", required=False, callback=_node_name)
@scope_options
@click.option("-w", "--watch", is_flag=True, help="Keep the screen up to date until interrupted.")
@output_option()
@click.pass_obj
def status(options: Options, /, node: str | None, watch: bool, output: str, **where: Any) -> None:
    """Show pool and network usage, what is wrong and what to do about it. Exit code 3 if there is a problem.

    With NODE, show what the API server has about that node.
    """
    scope, plugins = Scope(options, **where), StatusPlugins()
    with contextlib.ExitStack() as stack:
        read: Callable[[], Overview] = functools.partial(_of_agent, plugins, scope)
        interval = _NODE_INTERVAL
        if node or scope.is_cluster():
            read = functools.partial(
                _of_cluster, plugins, scope.driver_name(), stack.enter_context(scope.connect()), node
            )
            interval = _CLUSTER_INTERVAL

        if watch:
            with contextlib.suppress(KeyboardInterrupt):
                _watch(read, interval, output)
            return
        overview = read()

    _print(overview, output)
    if overview.problems:
        raise SystemExit(PROBLEMS_FOUND)


def _of_agent(plugins: StatusPlugins, scope: Scope) -> Overview:
    """Return this node's overview, with its networks if it has devices from ConfigFragments.

    A *network* is what a plugin has generated such fragments from, such as a Multus definition. Only the API server
    knows the networks. If it cannot be reached, the overview is still shown, with a note.
    """
    overview = ask_for(NodeOverview, scope.options, "overview")
    if all(pool.name != FRAGMENTS_POOL for pool in overview.pools):
        return overview
    try:
        devices = ask_for(list[DeviceView], scope.options, "devices")
        with scope.connect(_OPTIONAL_TIMEOUT) as cluster:
            return plugins.of_agent(overview, devices, CompactReader(cluster))
    except DragomanError as error:
        return msgspec.structs.replace(overview, notes=(*overview.notes, f"networks are not listed: {error}"))


def _of_cluster(plugins: StatusPlugins, driver: str, cluster: Cluster, node: str | None) -> Overview:
    gc.set_threshold(_GC_THRESHOLD)
    reader = CompactReader(cluster)
    objects = cluster_objects.read(reader, driver, node)
    overview = (
        cluster_overview.node_overview(objects, driver, node) if node else cluster_overview.overview(objects, driver)
    )
    return plugins.of_cluster(overview, objects, reader, driver, node or "")


def _watch(read: Callable[[], Overview], interval: float, output: str) -> None:
    """Print the overview whenever it changes, until interrupted."""
    shown = None
    while True:
        started = time.monotonic()
        try:
            overview = read()
        except DragomanError as error:
            advice = "remove the cause, or wait: the command keeps trying"
            overview = Overview(problems=(ReportedProblem(reason="Unreachable", message=str(error), advice=advice),))

        if overview != shown:
            if output == "table" and sys.stdout.isatty():
                click.clear()
            elif shown and output != "json":
                click.echo("---")
            _print(overview, output)
            shown = overview

        # What a round has read is in reference cycles, which Python would leave for dozens of rounds.
        gc.collect()

        # Listing a large cluster is expensive. Pause four times as long as it took, but for a minute at most.
        time.sleep(max(interval, min(60, 4 * (time.monotonic() - started))))


def _print(overview: Overview, output: str) -> None:
    if output == "table":
        click.echo("\n".join(screen(overview)))
    else:
        dump(plain(overview), output)


def screen(overview: Overview) -> Iterator[str]:
    """Yield the lines for the overview of a node or a cluster."""
    if isinstance(overview, NodeOverview):
        state = click.style("ready", fg="green") if overview.ready else click.style("not ready", fg="red")
        yield f"Node {overview.node}, driver {overview.driver}: {state}, {_count(overview.claims, 'claim')}\n"
    elif isinstance(overview, OneNodeOverview):
        yield f"Node {overview.node}, driver {overview.driver}: {_count(overview.claims, 'claim')}\n"
    elif isinstance(overview, ClusterOverview):
        counts = f"{_count(overview.nodes, 'node')} with devices, {_count(overview.claims, 'claim')}"
        yield f"Cluster, driver {overview.driver}: {counts}\n"

    # Nobody has written the default pool of fragments, and the table of networks has its devices.
    if pools := [pool for pool in overview.pools if pool.name != FRAGMENTS_POOL or not overview.networks]:
        names = {FRAGMENTS_POOL: "(networks and fragments)"}
        rows = [
            (names.get(pool.name, pool.name), pool.devices, pool.in_use, pool.unhealthy, _bar(pool.percent_used))
            for pool in pools
        ]
        yield from table(("pool", "devices", "inUse", "unhealthy", "usage"), rows)
        yield ""
    if overview.networks:
        yield from table(("network", "nodes", "freeLinks", "freeAddresses"), map(_network_row, overview.networks))
        yield ""
    yield from _findings(overview)


def _findings(overview: Overview) -> Iterator[str]:
    problems, notes = overview.problems, overview.notes
    yield f"{_count(len(problems), 'problem')}:" if problems else "No problems found."
    for problem in problems[:_SHOWN_PROBLEMS]:
        yield f"  {click.style(printable(problem.reason), fg='yellow')}: {printable(problem.message)}"
        if problem.advice:
            yield f"    -> {printable(problem.advice)}"
    if len(problems) > _SHOWN_PROBLEMS:
        yield f"  and {len(problems) - _SHOWN_PROBLEMS} more; -o yaml shows all"

    if notes:
        yield f"\n{_count(len(notes), 'note')}:"
        yield from (f"  {printable(note)}" for note in notes[:_SHOWN_PROBLEMS])
    if len(notes) > _SHOWN_PROBLEMS:
        yield "  -o yaml shows all"
    if isinstance(overview, ClusterOverview) and overview.unreported_nodes:
        yield f"\nNo report from node {some(overview.unreported_nodes)}: run dragoman status there."


def _network_row(network: NetworkUsage) -> tuple[object, ...]:
    links, addresses = _free(network.free_links, network.links), _free(network.free_addresses, network.addresses)
    nodes = network.nodes if network.selected_nodes is None else f"{network.nodes}/{network.selected_nodes}"
    return network.name, nodes, links, addresses


def _free(free: int | None, total: int | None) -> str | None:
    return None if free is None else f"{free} of {total}"


def _bar(percent: int) -> str:
    filled = "#" * round(percent * _BAR_WIDTH / 100)
    return f"[{filled.ljust(_BAR_WIDTH, '.')}] {percent:3d}%"


def _count(number: int, noun: str) -> str:
    return f"{number} {noun}{'' if number == 1 else 's'}"
