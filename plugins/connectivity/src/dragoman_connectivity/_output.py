"""Renders the report of ``dragoman connectivity`` as text, JSON or YAML. The HTML page uses the same sentences.

A *path* is one direction from a node's test pod to another one or, without a ``destination``, to a gateway. A *finding*
is a fault that was located, and a *gap* is something that could not be tested. A node has a ``link`` only if its test
pod ran. The exit code is 0 only if nothing failed and there is no gap.
"""

import collections
import json
import textwrap
from collections.abc import Iterator, Sequence
from typing import Final

from dragoman_connectivity._model import NetworkFinding, Node, Path, Report
from dragoman_connectivity._words import counted, listed, percent
from dragoman_hookspecs import JsonObject
from dragoman_kit.commands.terminal import printable, table
from dragoman_kit.documents import to_yaml

COLUMNS: Final = ("node", "parent", "addresses", "mtu", "gateway", "peers", "loss", "rtt")
_MAX_ROWS: Final = 20
_WIDTH: Final = 120
_NEVER_TESTED: Final = ("a limit of MACs on a port", "duplicated frames", "loss that hits only TCP")
"""Faults that the command cannot detect at all."""


def text(report: Report, output: str) -> str:
    """Return the report as ``table``, ``json`` or ``yaml``."""
    if output != "table":
        return json.dumps(_data(report), indent=2) if output == "json" else to_yaml(_data(report)).rstrip()

    paragraphs = [] if report.findings else [_wrapped(conclusion(report))]
    for finding in report.findings:
        paragraphs.append(_wrapped(f"{finding.cause}: {finding.message}.") + _wrapped(finding.advice, "  "))
    paragraphs.append([line for gap in untested(report) for line in _wrapped(f"Not tested: {gap}.")])
    paragraphs += map(_wrapped, notes(report))

    if all_rows := rows(report):
        paragraphs.append(table(COLUMNS, all_rows[:_MAX_ROWS], omit_empty=True))
    if len(all_rows) > _MAX_ROWS:
        paragraphs[-1].append(f"and {counted(len(all_rows) - _MAX_ROWS, 'more node')}; -o html and -o json show all")
    return "\n\n".join("\n".join(lines) for lines in paragraphs if lines)


def fault_count(report: Report) -> str:
    """Return the start of the conclusion for a network with faults."""
    return f"{report.network} has {counted(len(report.findings), 'fault')}"


def conclusion(report: Report) -> str:
    """Return the outcome in one sentence."""
    if report.findings:
        messages = [finding.message for finding in report.findings[:2]]
        if len(report.findings) > 2:
            messages.append("and more")
        return f"{fault_count(report)}: {'; '.join(messages)}."

    tested = [node.link for node in report.nodes if node.link]
    if not report.paths:
        return f"{report.network} could not be tested."
    if report.exit_code:
        where = counted(len(report.nodes), "node")
        where = where if len(tested) == len(report.nodes) else f"{len(tested)} of {where}"
        return f"{report.network} shows no fault on {where}, but not everything was tested."

    gateways = listed(path.target.address for path in report.paths if not path.destination)
    and_gateways = f" and the gateway {gateways}" if gateways else ""
    families = listed(sorted(path.family for path in report.paths))
    mtu = min(path.target.mtu for path in report.paths if path.destination)
    return (
        f"{report.network} works: {len(tested)} nodes reach each other{and_gateways} "
        f"over {families}, with packets of {mtu} bytes."
    )


def untested(report: Report) -> Iterator[str]:
    """Yield what was not tested, and why."""
    by_problem = collections.defaultdict(list)
    for node in report.nodes:
        by_problem[node.problem].append(node.name)
    yield from (f"{listed(names)}: {problem}" for problem, names in by_problem.items() if problem)
    yield from report.gaps


def notes(report: Report) -> Iterator[str]:
    """Yield what "works" does not cover, and how far the search for address conflicts went."""
    if not report.exit_code:
        yield f"Not tested: {listed(_NEVER_TESTED)}."
    if unchecked := [node.name for node in report.nodes if node.link and node.holders is None]:
        yield (
            f"Address conflicts on {listed(unchecked)} are not ruled out. That takes an Ethernet link "
            "and the right to list events."
        )
    if report.scanned:
        yield f"Looked for other hosts on {counted(report.scanned, 'free address')}."


def worst_loss(paths: Sequence[Path]) -> str:
    """Return the highest loss, or "" if none was measured."""
    losses = [path.count.loss for path in paths if path.count]
    return percent(max(losses)) if losses else ""


def worst_round_trip(paths: Sequence[Path]) -> str:
    """Return the longest round-trip time, or "" if none was measured."""
    times = [path.result.round_trip_ms for path in paths if path.result.round_trip_ms is not None]
    return f"{max(times):.2f} ms" if times else ""


def rows(report: Report) -> list[tuple[str, ...]]:
    """Return the cells of ``COLUMNS`` for each node that was tested, those with the most failures first."""
    by_source = collections.defaultdict(list)
    for path in report.paths:
        by_source[path.source].append(path)
    failures = collections.Counter(path.source for path in report.paths if not path.works)
    nodes = sorted((node for node in report.nodes if node.link), key=lambda node: -failures[node.name])
    return [_row(node, by_source[node.name]) for node in nodes]


def _row(node: Node, paths: Sequence[Path]) -> tuple[str, ...]:
    assert node.link
    peers = {path.destination for path in paths if path.destination}
    failing = {path.destination for path in paths if path.destination and not path.works}
    return (
        node.name,
        node.parent,
        ", ".join(cidr.partition("/")[0] for cidr in node.link.addresses),
        str(node.link.mtu),
        ", ".join(dict.fromkeys(path.states[0] for path in paths if not path.destination)),
        f"{len(peers - failing)}/{len(peers)} ok" if peers else "",
        worst_loss(paths),
        worst_round_trip(paths),
    )


def _wrapped(sentence: str, indent: str = "") -> list[str]:
    return textwrap.wrap(
        printable(sentence),
        _WIDTH,
        initial_indent=indent,
        subsequent_indent="  ",
        break_long_words=False,
        break_on_hyphens=False,
    )


def _data(report: Report) -> JsonObject:
    return {
        "network": report.network,
        "namespace": report.namespace,
        "works": not report.exit_code,
        "conclusion": conclusion(report),
        "findings": list(map(_finding, report.findings)),
        "notTested": list(untested(report)),
        "neverTested": list(_NEVER_TESTED),
        "scannedAddresses": report.scanned,
        "nodes": list(map(_node, report.nodes)),
        "paths": list(map(_path, report.paths)),
    }


def _finding(finding: NetworkFinding) -> JsonObject:
    return {
        "cause": str(finding.cause),
        "message": finding.message,
        "advice": finding.advice,
        "groups": list(map(list, finding.groups)),
        "families": list(finding.families),
        "largestPacket": finding.largest,
        "policies": list(finding.policies),
        "place": finding.place,
        "direction": finding.direction,
        "loss": None if finding.loss is None else round(finding.loss, 4),
        "macs": {address: list(macs) for address, macs in finding.macs.items()},
    }


def _node(node: Node) -> JsonObject:
    return {
        "name": node.name,
        "problem": node.problem or None,
        "parent": node.parent or None,
        "vlan": node.vlan or None,
        "addresses": list(node.link.addresses) if node.link else [],
        "mtu": node.link.mtu if node.link else None,
        "mac": node.link.mac if node.link and node.link.mac else None,
        "conflictsChecked": node.holders is not None,
        "carrier": node.link.carrier if node.link else None,
        "carrierLosses": node.carrier_losses,
    }


def _path(path: Path) -> JsonObject:
    count = path.result.count
    return {
        "from": path.source,
        "to": path.destination,
        "address": path.target.address,
        "family": path.family,
        "state": str(path.states[0]),
        "states": list(map(str, path.states)),
        "neighbour": path.result.neighbour,
        "resolves": path.result.resolves,
        "passed": list(path.result.passed),
        "failed": list(path.result.failed),
        "mtu": path.target.mtu,
        "largestPacket": path.result.largest,
        "sent": count.sent if count else None,
        "received": count.received if count else None,
        "answered": count.answered if count else None,
        "loss": round(path.count.loss, 4) if path.count else None,
        "roundTripMs": path.result.round_trip_ms,
        "macs": list(path.result.macs),
    }
