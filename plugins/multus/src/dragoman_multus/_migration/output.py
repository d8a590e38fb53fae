"""Runs ``dragoman multus convert`` and formats its output: converted files, a cluster's report, or its new quotas.

The parameter ``form`` is the option ``-o``: "json", "yaml", or None for the default. ``convert`` returns a ``Result``
for each input object. A cluster's report consists of ``Row`` records: one for each object that concerns Multus, and one
for each other program that the move to Dragoman affects.
"""

import json
import shlex
import shutil
import textwrap
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from dragoman_hookspecs import Cluster, Fault, JsonObject
from dragoman_kit.commands import manifests
from dragoman_kit.commands.terminal import printable, table
from dragoman_kit.documents import to_yaml
from dragoman_multus._migration import cluster_objects, daemon_notes, kept, kueue, policy_notes, programs, repository
from dragoman_multus._migration.convert import KINDS, Options, Result, convert
from dragoman_multus._migration.row import Row
from dragoman_multus._pod.mentions import RENDER_FIRST

_MIN_WIDTH, _MAX_WIDTH = 40, 100


@dataclass(frozen=True, slots=True, kw_only=True)
class Output:
    """What the command prints."""

    text: str
    """For standard output."""
    messages: Sequence[str]
    """The lines for standard error."""
    complete: bool
    """Whether everything was translated. If not, the command exits with 1."""


def of_files(files: Sequence[Path], options: Options, form: str | None) -> Output:
    """Convert manifests. Raises ``DragomanError`` if they cannot be read, or have nothing to convert."""
    inputs = repository.read(files, quiet=False)
    originals = inputs.objects
    with manifests.within_limits("the input"):  # reports running out of stack or memory as an error of the input
        converted = convert(originals, options)
        # A converted definition leaves the output, which would break whatever still refers to it by name. So undo its
        # conversion in that case. Chart values (``others``) and unparsed files (``unread``) can refer to it too.
        results = kept.keep_named(converted, [*inputs.others, *inputs.unread])
        # Several inputs can generate the same object, which is printed once.
        bodies = list({json.dumps(body): body for result in results for body in result.objects}.values())
        text = _manifests(bodies, form)
        other_notes = [*policy_notes.of_files(originals, options.namespace), *daemon_notes.of_files(originals)]
        # Undone conversions count too: once Dragoman serves their annotations, those pods also have claims.
        kueue_row = kueue.of_files(converted, options.namespace)

    relevant = [result for result in results if result.concerns_multus]
    if not relevant and not other_notes:
        kinds = (original.body.get("kind") for original in originals)
        seen = {kind for kind in kinds if isinstance(kind, str)}
        raise manifests.none_of(files, (*KINDS, "device plugin ConfigMap", "annotated workload"), seen)

    messages = [line for result in relevant for line in _messages(result)]
    messages += (_message("Note", manifest, note) for manifest, note in other_notes)
    if kueue_row:
        messages += [*(printable(f"Note: Kueue: {note}") for note in kueue_row.notes), *kueue.section(kueue_row)]
    failed = len([result for result in relevant if result.errors])
    if failed:
        if any(_is_rendered_later(manifest.body) for manifest in originals):
            messages.append(f"Note: names and namespaces may depend on Kustomize or Helm; {RENDER_FIRST}")
            messages.append("Note: annotations in chart values need no conversion; --report shows what can move")
        messages.append(f"{failed} of {len(relevant)} objects could not be converted, and are printed unchanged.")
    return Output(text=text, messages=messages, complete=not failed)


def _is_rendered_later(body: JsonObject) -> bool:
    return body.get("kind") in ("Kustomization", "HelmRelease", "Application", "ApplicationSet")


def _messages(result: Result) -> Iterator[str]:
    for label, faults in (("Error", result.errors), ("Note", result.notes)):
        yield from (_message(label, result.manifest, fault) for fault in faults)


def _message(label: str, manifest: manifests.Manifest, fault: Fault) -> str:
    return printable(f"{label}: {manifest.place(fault)}: {manifests.title(manifest.body)}: {fault}")


def of_cluster(cluster: Cluster, options: Options, form: str | None, namespace: str | None) -> Output:
    """Report on a cluster, or on one namespace of it. Raises ``DragomanError``."""
    survey = cluster_objects.Survey(cluster)
    results = convert(list(cluster_objects.read(survey, namespace)), options)
    object_rows = [_row(result) for result in results if result.concerns_multus]
    object_rows = [row for row in object_rows if namespace in (None, row.namespace)]

    affected = list(programs.find(survey, namespace))
    if kueue_row := kueue.of_cluster(survey, results):
        affected.append(kueue_row)
    rows = [*object_rows, *affected]

    if form:
        listed = [row.to_json() for row in rows]
        text = json.dumps(listed, indent=2) if form == "json" else to_yaml(listed)
    else:
        to_apply = [*kueue.section(kueue_row), *_quota_section(affected, namespace)]
        text = "\n\n".join([_table(object_rows), *_paragraphs(affected), *to_apply])
    complete = not survey.denied and not any(row.errors for row in rows)
    return Output(text=text, messages=_denials(survey), complete=complete)


def of_quotas(cluster: Cluster, form: str | None, namespace: str | None) -> Output:
    """Return the replacement quotas that a cluster lacks, for ``kubectl apply``. Raises ``DragomanError``."""
    survey = cluster_objects.Survey(cluster)
    quotas = [quota for row in programs.quotas(survey, namespace) for quota in row.replacements]
    messages = _denials(survey)
    if not messages and not quotas:
        messages = ["No quota needs a replacement."]
    return Output(text=_manifests(quotas, form), messages=messages, complete=not survey.denied)


def _manifests(objects: Sequence[JsonObject], form: str | None) -> str:
    if form == "json":
        return json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}, indent=2)
    return "\n---\n".join(map(to_yaml, objects))


def _denials(survey: cluster_objects.Survey) -> list[str]:
    return [f"Error: you may not list {kind} objects, so the report is incomplete" for kind in sorted(survey.denied)]


def _row(result: Result) -> Row:
    return Row.of(result.manifest.body, errors=list(map(str, result.errors)), notes=list(map(str, result.notes)))


def _table(rows: Sequence[Row]) -> str:
    if not rows:
        return "No Multus network or annotated workload was found."
    cells = ([row.kind, row.namespace, row.name, not row.errors, "; ".join(row.errors or row.notes)] for row in rows)
    summary = f"{sum(not row.errors for row in rows)} of {len(rows)} objects can move."
    return "\n".join([*table(("kind", "namespace", "name", "canMove", "details"), cells), "", summary])


def _paragraphs(rows: Sequence[Row]) -> Iterator[str]:
    """Yield a heading, the objects and the advice. Objects with the same advice share a paragraph."""
    titles_by_text: dict[tuple[str, ...], list[str]] = {}  # a key is the heading, followed by the lines of advice
    for row in rows:
        heading = f"{row.program} (blocks the move)" if row.errors else row.program
        name = "/".join(filter(None, (row.namespace, row.name)))
        titles_by_text.setdefault((heading, *row.errors, *row.notes), []).append(f"{row.kind} {name}")

    width = max(min(shutil.get_terminal_size().columns, _MAX_WIDTH), _MIN_WIDTH)
    wrapper = textwrap.TextWrapper(
        width, initial_indent="  - ", subsequent_indent="    ", break_long_words=False, break_on_hyphens=False
    )
    for (heading, *advice), titles in titles_by_text.items():
        texts = (f"Found: {', '.join(titles)}", *advice)
        yield "\n".join([heading, *(wrapper.fill(printable(text)) for text in texts)])


def _quota_section(rows: Sequence[Row], namespace: str | None) -> list[str]:
    quotas = [quota for row in rows for quota in row.replacements]
    if not quotas:
        return []
    scope = f" -n {shlex.quote(namespace)}" if namespace else ""
    command = f"dragoman multus convert --quotas{scope} | kubectl apply -f -"
    return [f"# The replacement quotas. To apply them:\n# {command}\n{_manifests(quotas, form=None)}"]
