"""What ``dragoman multus convert`` prints."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from dragoman_hookspecs import Cluster, JsonObject
from dragoman_kit import manifests
from dragoman_kit.documents import to_yaml
from dragoman_kit.terminal import printable, table
from dragoman_multus import _cluster
from dragoman_multus._convert import KINDS, Options, Result, convert


@dataclass(frozen=True, slots=True, kw_only=True)
class Output:
    """The text for standard output and the lines for standard error. ``complete``: everything was translated."""

    text: str
    messages: Sequence[str]
    complete: bool


def of_files(files: Sequence[Path], options: Options, form: str | None) -> Output:
    """Convert manifests. Raises ``DragomanError`` if they cannot be read, or have nothing to convert."""
    given = list(manifests.read(files, (*KINDS, "ConfigMap", "Pod", "Deployment", "StatefulSet", "DaemonSet", "Job")))
    with manifests.within_limits("the input"):
        results = convert(given, options)
        objects = list({json.dumps(body): body for result in results for body in result.objects}.values())
        if form == "json":
            text = json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}, indent=2)
        else:
            text = "\n---\n".join(map(to_yaml, objects))
    relevant = [result for result in results if result.concerns_multus]
    if not relevant:
        seen = {kind for each in given if isinstance(kind := each.body.get("kind"), str)}
        raise manifests.none_of(files, (*KINDS, "device plugin ConfigMap", "annotated workload"), seen)
    messages = [printable(line) for result in relevant for line in _messages(result)]
    if failed := sum(bool(result.errors) for result in relevant):
        messages.append(f"{failed} of {len(relevant)} objects could not be converted, and are printed unchanged.")
    return Output(text=text, messages=messages, complete=not failed)


def _messages(result: Result) -> Iterator[str]:
    place = f"{result.manifest.source}: {manifests.title(result.manifest.body)}"
    yield from (f"Error: {place}: {fault}" for fault in result.errors)
    yield from (f"Note: {place}: {fault}" for fault in result.notes)


def of_cluster(cluster: Cluster, options: Options, form: str | None, namespace: str | None) -> Output:
    """Report on a cluster, or on one namespace of it. Raises ``DragomanError``."""
    unreadable: list[str] = []
    results = convert(list(_cluster.read(cluster, namespace, unreadable)), options)
    rows = [_row(result) for result in results if result.concerns_multus]
    rows = [row for row in rows if namespace in (None, row["namespace"])]
    movable = sum(row["canMove"] for row in rows)
    messages = [f"Error: you may not list {kind} objects, so the report is incomplete" for kind in unreadable]
    if form:
        text = json.dumps(rows, indent=2) if form == "json" else to_yaml(rows)
    elif rows:
        text = "\n".join([*_table(rows), "", f"{movable} of {len(rows)} objects can move."])
    else:
        text = "No Multus network or annotated workload was found."
    return Output(text=text, messages=messages, complete=movable == len(rows) and not unreadable)


def _row(result: Result) -> JsonObject:
    body = result.manifest.body
    return {
        "kind": body["kind"],
        "namespace": body["metadata"].get("namespace"),
        "name": body["metadata"]["name"],
        "canMove": not result.errors,
        "errors": list(map(str, result.errors)),
        "notes": list(map(str, result.notes)),
    }


def _table(rows: Sequence[JsonObject]) -> list[str]:
    columns = ("kind", "namespace", "name", "canMove")
    cells = ([*map(row.get, columns), "; ".join(row["errors"] or row["notes"])] for row in rows)
    return table((*columns, "details"), cells)
