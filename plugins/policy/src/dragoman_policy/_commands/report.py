"""Formats the verdicts of ``dragoman policy check`` as a table, JSON or YAML, and chooses its exit code.

A *verdict* says whether one connection, a *flow*, is allowed. It has two *sides*: the sender's egress and the
receiver's ingress. It is *enforced* if real traffic follows it; a side's *doubts* say why it may not.
"""

import json
from collections.abc import Iterator, Sequence
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_kit.commands.terminal import printable, table
from dragoman_kit.documents import to_yaml
from dragoman_policy._commands.verdicts import End, Flow, Side, Verdict
from dragoman_policy._names import display_name
from dragoman_policy._policy import Direction

_ALLOWED, _DENIED, _UNDECIDED = 0, 3, 4
_COLUMNS: Final = ("network", "from", "to", "port", "egress", "ingress", "verdict")


def exit_code(verdicts: Sequence[Verdict]) -> int:
    """Return 0 for allowed or 3 for denied if that answer holds on every path, and otherwise 4."""
    if not all(verdict.enforced for verdict in verdicts) or len({verdict.allowed for verdict in verdicts}) > 1:
        return _UNDECIDED
    return _ALLOWED if verdicts[0].allowed else _DENIED


def text(verdicts: Sequence[Verdict], output: str) -> str:
    """Return the verdicts as ``table``, ``json`` or ``yaml``."""
    if output != "table":
        rows = list(map(_data, verdicts))
        return json.dumps(rows, indent=2) if output == "json" else to_yaml(rows).rstrip()

    sides = [side for verdict in verdicts for side in (verdict.egress, verdict.ingress)]
    remarks = [f"Warning: {doubt}" for side in sides for doubt in side.doubts]
    remarks += (f"Warning: {route}" for verdict in verdicts for route in verdict.missing_routes)
    remarks += (f"Note: {note}" for verdict in verdicts for note in verdict.notes)

    paragraphs = [tuple(table(_COLUMNS, map(_row, verdicts)))]
    for verdict in verdicts:
        paragraphs.extend(_explanations(verdict))
    paragraphs.append(tuple(dict.fromkeys(remarks)))
    return "\n\n".join("\n".join(map(printable, lines)) for lines in dict.fromkeys(paragraphs) if lines)


def _row(verdict: Verdict) -> list[object]:
    flow = verdict.flow
    word = "allowed" if verdict.allowed else "denied"
    if verdict.allowed and verdict.missing_routes:
        word += ", but no route"
    return [
        _network(flow),
        flow.source.address,
        flow.destination.address,
        f"{flow.port}/{flow.protocol}" if flow.port else flow.protocol,
        _cell(flow.source, verdict.egress, Direction.EGRESS),
        _cell(flow.destination, verdict.ingress, Direction.INGRESS),
        word if verdict.enforced else f"{word}, but see the warning",
    ]


def _network(flow: Flow) -> str:
    if shared := flow.source.shared_networks(flow.destination):
        return display_name(shared)
    return " to ".join(display_name(end.endpoint.networks) for end in (flow.source, flow.destination) if end.endpoint)


def _cell(end: End, side: Side, direction: Direction) -> str:
    """Return the EGRESS or INGRESS cell: the rules that allow the flow, "isolated" or "open"."""
    if side.isolated_by:
        return ", ".join(f"{match.policy} {direction}[{match.rule}]" for match in side.allowed_by) or "isolated"
    return "open" if end.endpoint else ""


def _explanations(verdict: Verdict) -> Iterator[tuple[str, ...]]:
    """Yield a paragraph for each end that denies the flow, with a line for each rule that does not match."""
    for direction, end, side in (
        (Direction.EGRESS, verdict.flow.source, verdict.egress),
        (Direction.INGRESS, verdict.flow.destination, verdict.ingress),
    ):
        if end.endpoint and not side.allows:
            link = f" on {end.endpoint.interface}" if end.endpoint.interface else ""
            lines = [f"Pod {end.endpoint.pod.key} is isolated for {direction}{link}:"]
            for miss in side.misses:
                rule = "" if miss.rule is None else f"{direction}[{miss.rule}] "
                lines.append(f"  {miss.policy} {rule}{miss.reason}")
            yield tuple(lines)


def _data(verdict: Verdict) -> JsonObject:
    flow = verdict.flow
    return {
        "from": _end(flow.source),
        "to": _end(flow.destination),
        "protocol": flow.protocol,
        "port": flow.port or None,
        "allowed": verdict.allowed,
        "enforced": verdict.enforced,
        "egress": _side(verdict.egress),
        "ingress": _side(verdict.ingress),
        "notes": [*verdict.missing_routes, *verdict.notes],
    }


def _end(end: End) -> JsonObject:
    link = end.endpoint
    return {
        "address": end.address or None,
        "namespace": link.pod.namespace if link else None,
        "pod": link.pod.name if link else None,
        "interface": link.interface if link and link.interface else None,
        "network": display_name(link.networks) if link else None,
    }


def _side(side: Side) -> JsonObject:
    return {
        "allowed": side.allows,
        "isolatedBy": list(side.isolated_by),
        "allowedBy": [match._asdict() for match in side.allowed_by],
        "misses": [miss._asdict() for miss in side.misses],
        "warnings": list(side.doubts),
    }
