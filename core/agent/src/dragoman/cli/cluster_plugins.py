"""``dragoman plugins --cluster``: the plugins that the nodes report, with equal nodes in one row.

The source is the field ``chain`` of each node's NodeReport, in which the agent lists its plugins and their states.
"""

import datetime as dt
import re
from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

import click

from dragoman.cli.formats import show
from dragoman.cli.scope import Scope
from dragoman.plugins import PluginState
from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_kit.causes import NodeChain
from dragoman_kit.commands import kinds
from dragoman_kit.commands.reader import CompactReader
from dragoman_kit.commands.terminal import printable
from dragoman_kit.reports import NodeReport
from dragoman_kit.wording import some


class Row(NamedTuple):
    """A row of the table: a plugin in one version and state."""

    name: str
    distribution: str
    version: str
    state: str


def show_cluster(scope: Scope, output: str) -> None:
    """Print the table. Raises ``DragomanError``."""
    driver = scope.driver_name()
    with scope.connect() as cluster:
        reader = CompactReader(cluster)
        reports = reader.list(kinds.NODE_REPORTS)
    if reports is None:
        raise DragomanError("you may not list nodereports")

    rows, notes = grouped(reports, driver, reader.server_time)
    # For each row, a table shows the number of nodes and the first few. JSON and YAML list all.
    cells = [(*row, f"{len(nodes)}: {some(nodes)}" if output == "table" else nodes) for row, nodes in rows.items()]
    show([*Row._fields, "nodes"], cells, output, minor=())
    for note in notes:
        click.echo(f"Note: {printable(note)}", err=True)


def grouped(
    reports: Sequence[JsonObject], driver: str, server_time: dt.datetime | None
) -> tuple[dict[Row, list[str]], list[str]]:
    """Return the nodes of each row, and notes on the nodes whose plugins are unknown or have changed."""
    now = server_time or dt.datetime.now(dt.UTC)
    chains: dict[str, NodeChain] = {}
    remarks: dict[str, list[str]] = defaultdict(list)
    for report in NodeReport.all_in(reports, driver):
        node = report.node
        if report.has_expired(now):
            doubt = report.clock_caveat(has_server_time=server_time is not None)
            remarks[f"not checked, because the agent does not report{doubt}"].append(node)
        elif report.chain:
            chains[node] = report.chain
            for problem in report.problems:
                if problem.reason == "PackageChanged":
                    remarks[problem.message].append(node)
        else:
            remarks["not checked, because its NodeReport lists no plugins"].append(node)

    notes = [f"node {some(sorted(nodes))}: {remark}" for remark, nodes in remarks.items()]
    if not notes and not chains:
        notes = [f"no node has a NodeReport of {driver}"]
    return _rows(chains), notes


def _rows(chains: dict[str, NodeChain]) -> dict[Row, list[str]]:
    """Group the nodes by plugin, version and state. Nodes that lack another node's plugin get a row too."""
    nodes: dict[Row, set[str]] = defaultdict(set)
    nodes_by_plugin: dict[str, set[str]] = defaultdict(set)
    for node, chain in chains.items():
        for group in chain.plugins:
            for name, package in group.packages.items():
                nodes[Row(name, package, group.version, group.state)].add(node)
                nodes_by_plugin[name].add(node)

    for name, holders in nodes_by_plugin.items():
        if lacking := chains.keys() - holders:
            nodes[Row(name, "", "", PluginState.NOT_AVAILABLE.value)] = lacking
    return {row: sorted(nodes[row]) for row in sorted(nodes, key=_sort_key)}


def _sort_key(row: Row) -> Row:
    """Return a key by which version 0.1.9 comes before 0.1.10. A report may have any text as a version."""
    return row._replace(version=re.sub("[0-9]+", lambda digits: digits[0].zfill(20), row.version))
