"""Renders the report of ``dragoman connectivity`` as one HTML page, with a matrix of which node reaches which.

A *path* is one direction from a node's test pod to another one or to a gateway. A cell of the matrix shows the paths
from its row to its column.

The page has no scripts or outside resources. It is built as a tree of elements, so that names are always escaped.
"""

import collections
from collections.abc import Iterable, Iterator, Mapping, Sequence
from importlib import resources
from typing import Final
from xml.etree.ElementTree import Element, tostring

from dragoman_connectivity import _output
from dragoman_connectivity._model import Path, Report
from dragoman_connectivity._words import counted, listed
from dragoman_kit.commands.terminal import printable

_STATES: Final = {
    "unreachable": ("✕", "no answer, not even to ARP"),
    "unresolved": ("B", "broadcasts are lost"),
    "lossy": ("L", "packet loss"),
    "filtered": ("F", "filtered"),
    "small": ("M", "large packets are lost"),
    "unknown": ("?", "not known"),
    "ok": ("✓", "works"),
}
"""The mark and the meaning of each state of a path, the gravest first."""
_FEW: Final = 16
"""With more nodes, the matrix is dense and a summary by groups comes first."""
_MAX_SPAN: Final = 1000
"""The largest ``colspan`` that HTML allows."""
_GATEWAY: Final = ""
"""The title of the gateways' column, which no node or group can have."""

type _Cells = Mapping[tuple[str, str], Sequence[Path]]
"""The paths of each cell, by the titles of its row and its column."""


def page(report: Report) -> str:
    """Return the page, in ASCII so that no shell or locale can damage it."""
    style = Element("style")
    style.text = resources.files(__package__).joinpath("_page.css").read_text("utf-8")
    head = _tag(
        "head",
        _tag("meta", charset="utf-8"),
        _tag("meta", name="viewport", content="width=device-width, initial-scale=1"),
        _tag(
            "meta", content="default-src 'none'; style-src 'unsafe-inline'", **{"http-equiv": "Content-Security-Policy"}
        ),
        _tag("title", f"Connectivity of {report.network}"),
        style,
    )
    root = _tag("html", head, _tag("body", *_conclusion(report), *_details(report)), lang="en")
    return "<!DOCTYPE html>\n" + tostring(root, method="html").decode("ascii")


def _conclusion(report: Report) -> Iterator[Element]:
    yield _tag("p", f"dragoman connectivity, in namespace {report.namespace}", class_="muted")
    yield _tag("h1", f"{_output.fault_count(report)}." if report.findings else _output.conclusion(report))
    for finding in report.findings:
        yield _tag("section", _tag("h2", f"{finding.cause}: {finding.message}."), _tag("p", finding.advice))
    if gaps := [_tag("li", f"{gap}.") for gap in _output.untested(report)]:
        yield _tag("section", _tag("h2", "Not tested"), _tag("ul", *gaps), class_="gaps")
    yield from (_tag("p", note) for note in _output.notes(report))


def _details(report: Report) -> Iterator[Element]:
    if not report.paths:
        return

    groups = _groups(report)
    names = [name for group in groups for name in group]
    legend = (_tag("span", _tag("b", mark, class_=state), meaning) for state, (mark, meaning) in _STATES.items())
    yield _tag("h2", "Who reaches whom")
    yield _tag("p", *legend, class_="legend")
    if len(names) > _FEW:
        yield _tag(
            "p", "Nodes with the same findings form a group. A cell counts the paths from its row to its column."
        )
        yield _summary(groups, report.paths)
        yield _tag("h2", "Each node")
    yield _tag("p", "Rows send and columns answer. An empty cell was not tested. Point at a cell for its details.")
    yield _tag("p", "Loss and time are those of a round trip, on the worst path of a cell or node.")
    yield _matrix(names, report.paths)

    header = _tag("tr", *(_tag("th", column.upper(), scope="col") for column in _output.COLUMNS))
    rows = (_tag("tr", *(_tag("td", cell) for cell in row)) for row in _output.rows(report))
    yield _tag("h2", "Nodes")
    yield _scrolling(header, rows, "nodes")


def _groups(report: Report) -> list[list[str]]:
    """Group the tested nodes so that nodes named in the same findings are together. The smallest group comes first.

    If there are only a few nodes, they form one group.
    """
    memberships = collections.defaultdict(list)
    finding_groups = [group for finding in report.findings for group in finding.groups]
    for index, group in enumerate(finding_groups):
        for name in group:
            memberships[name].append(index)

    names_by_membership = collections.defaultdict(list)
    for node in report.nodes:
        if node.link:
            names_by_membership[tuple(memberships[node.name])].append(node.name)

    tested = [node.name for node in report.nodes if node.link]  # Only a node whose test pod ran has a link.
    if len(tested) <= _FEW:
        return [tested]
    return sorted(names_by_membership.values(), key=len)


def _summary(groups: Sequence[Sequence[str]], paths: Sequence[Path]) -> Element:
    """Return the table with a row and a column for each group of nodes."""
    titles = [f"Group {number}" for number in range(1, len(groups) + 1)]
    cells = _cells(paths, {name: title for title, group in zip(titles, groups, strict=True) for name in group})
    columns = _columns(titles, cells)

    rows = []
    for title, group in zip(titles, groups, strict=True):
        members = _tag("details", _tag("summary", f"{title}: {listed(group, 3)}"), ", ".join(group))
        row = _tag("tr", _tag("th", members, scope="row"))
        for column in columns:
            states = _states(cells.get((title, column), ()))
            cell = _tag("td")
            for state, (mark, _meaning) in _STATES.items():
                if states[state]:
                    cell.append(_tag("b", f"{mark} {states[state]}", class_=state))
            row.append(cell)
        rows.append(row)

    sizes = {title: _tag("small", counted(len(group), "node")) for title, group in zip(titles, groups, strict=True)}
    header = (_tag("th", column, sizes[column], scope="col") if column else _tag("th", "gateway") for column in columns)
    return _scrolling(_tag("tr", _tag("td"), *header), rows, "summary")


def _matrix(names: Sequence[str], paths: Sequence[Path]) -> Element:
    """Return the table with a row and a column for each node."""
    cells = _cells(paths, {name: name for name in names})
    columns = _columns(names, cells)
    position = {name: index for index, name in enumerate(columns)}
    tested = collections.defaultdict(list)
    for source, destination in cells:
        tested[source].append(position[destination])

    # In each row, ``filled`` counts the columns so far. The untested columns between two cells become one wide gap.
    rows = []
    for name in names:
        row = _tag("tr", _tag("th", name, scope="row"))
        filled = 0
        for index in sorted(tested[name]):
            row.extend(list(_gap(index - filled)))
            row.append(_cell(cells[name, columns[index]], is_dense=len(names) > _FEW))
            filled = index + 1
        row.extend(list(_gap(len(columns) - filled)))
        rows.append(row)

    header = _tag("tr", _tag("td"), *(_tag("th", _tag("span", column or "gateway"), scope="col") for column in columns))
    return _scrolling(header, rows, "matrix dense" if len(names) > _FEW else "matrix")


def _cells(paths: Iterable[Path], title_of: Mapping[str, str]) -> _Cells:
    cells = collections.defaultdict(list)
    for path in paths:
        cells[title_of[path.source], title_of[path.destination] if path.destination else _GATEWAY].append(path)
    return cells


def _columns(titles: Sequence[str], cells: _Cells) -> list[str]:
    return [_GATEWAY, *titles] if any(column == _GATEWAY for _, column in cells) else list(titles)


def _gap(columns: int) -> Iterator[Element]:
    """Yield empty cells that span many columns, so that the page grows with the paths, not the square of the nodes."""
    for start in range(0, columns, _MAX_SPAN):
        yield _tag("td", colspan=str(min(_MAX_SPAN, columns - start)), class_="gap")


def _states(paths: Iterable[Path]) -> collections.Counter[str]:
    return collections.Counter(str(state) for path in paths for state in path.states)


def _cell(paths: Sequence[Path], *, is_dense: bool) -> Element:
    present = _states(paths)
    states = [state for state in _STATES if present[state] and state != "ok"] or ["ok"]
    lines = [" to ".join(paths[0].ends), *(f"{path.target.address}: {_describe(path)}" for path in paths)]
    marks = _tag("div", *(_tag("b", _STATES[state][0], class_=state) for state in states))
    figures = () if is_dense else (_output.worst_loss(paths), _output.worst_round_trip(paths))
    return _tag("td", marks, *(_tag("small", figure) for figure in figures), title="\n".join(map(printable, lines)))


def _describe(path: Path) -> str:
    result = path.result
    facts = [
        *(_STATES[state][1] for state in path.states),
        f"no answer to {listed(result.failed)}" if result.failed and result.neighbour is not False else "",
        f"{result.largest} bytes pass" if result.largest else "",
        f"{path.count.lost} of {path.count.sent} packets lost" if path.count else "",
        _output.worst_round_trip([path]),
    ]
    return "; ".join(filter(None, facts))


def _scrolling(header: Element, rows: Iterable[Element], kind: str) -> Element:
    table = _tag("table", _tag("thead", header), _tag("tbody", *rows), class_=kind)
    return _tag("div", table, class_="scrolling", tabindex="0")


def _tag(tag: str, /, *children: Element | str, **attributes: str) -> Element:
    """Return an element. An attribute's name loses a final underscore, as in ``class_``."""
    element = Element(tag, {key.removesuffix("_"): value for key, value in attributes.items()})
    for child in children:
        if isinstance(child, Element):
            element.append(child)
        elif len(element):
            element[-1].tail = printable(child)
        else:
            element.text = printable(child)
    return element
