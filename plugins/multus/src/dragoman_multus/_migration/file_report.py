"""Prints the report of ``convert -f --report``: what in a repository can move, and the chart values that it needs.

``file_verdicts`` decides. The table is meant for one screen, and ``-o`` has everything.

To *move* is to be served by Dragoman instead of Multus, with unchanged manifests. A ``Verdict`` says whether one
document can: its *errors* prevent that, and its *doubts* are what the files leave open. ``UNSET`` stands for a
namespace that the files do not show, and is printed as a placeholder.
"""

import json
import os.path
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

from dragoman_hookspecs import ConfigWarning, Fault, JsonObject
from dragoman_kit.commands import manifests
from dragoman_kit.commands.terminal import printable, table
from dragoman_kit.documents import to_yaml
from dragoman_kit.json_access import text_at
from dragoman_kit.wording import some
from dragoman_multus._definition.network import NetworkName
from dragoman_multus._json.syntax_faults import unrendered
from dragoman_multus._migration import daemon_notes, kueue, policy_notes, repository
from dragoman_multus._migration.convert import Options
from dragoman_multus._migration.file_verdicts import UNSET, Assessment, Verdict
from dragoman_multus._migration.needed_values import needed_rules
from dragoman_multus._migration.output import Output
from dragoman_multus._pod.mentions import RENDER_FIRST

_MAX_ROWS, _MAX_NOTES = 12, 4
_PLACEHOLDER: Final = "NAMESPACE"
_KUEUE: Final = "Kueue must know the classes of these networks before you move. Without --report, the command says how."
_ANSWERS: Final = {True: "yes", False: "no", None: "unknown"}


def report_on(files: Sequence[Path], options: Options, form: str | None, namespace: str | None) -> Output:
    """Report on files. Raises ``DragomanError``.

    ``form`` is "json", "yaml", or None for the table. ``namespace``, if known, is used for objects that name none.
    """
    inputs = repository.read(files, quiet=True)
    options = replace(options, namespace=namespace or UNSET, count_vfs=True)
    with manifests.within_limits("the input"):
        assessment = Assessment(inputs, options)
        programs = list(_program_notes(inputs, options.namespace))
        prerequisites = [_KUEUE] if kueue.of_files(assessment.results, options.namespace) else []

    verdicts = assessment.verdicts
    values = _chart_values(assessment)
    caveats = [*prerequisites, *_caveats(assessment, inputs, values)]  # unlike the notes, these are never cut
    if not verdicts and not inputs.objects and not assessment.layout.unread:
        raise manifests.none_of(files, ("NetworkAttachmentDefinition", "annotated workload"), ())

    if form:
        report = {"objects": list(map(_to_json, verdicts)), "values": {"multus": values}, "notes": programs + caveats}
        text = json.dumps(report, indent=2) if form == "json" else to_yaml(report)
    else:
        sections = [_table(assessment), _notes(verdicts, programs), _values_file(values) if verdicts else [], caveats]
        text = "\n\n".join("\n".join(map(printable, lines)) for lines in sections if lines)
    text = text.replace(f"{UNSET}/", "").replace(UNSET, _PLACEHOLDER)
    # Without any verdict, the report is incomplete if the input only points to other folders (``layout.unread``).
    complete = all(verdict.can_move for verdict in verdicts) if verdicts else not assessment.layout.unread
    return Output(text=text, messages=(), complete=complete)


def _program_notes(inputs: repository.Repository, namespace: str) -> Iterator[str]:
    for manifest, note in (*policy_notes.of_files(inputs.objects, namespace), *daemon_notes.of_files(inputs.objects)):
        yield f"{manifests.title(manifest.body)}: {note}"


def _placeholders(assessment: Assessment) -> dict[Path, str]:
    """Return a placeholder for each folder whose namespace is unknown.

    Each folder gets its own, because the folders may be applied in different namespaces.
    """
    unplaced = (verdict for verdict in assessment.verdicts if verdict.namespace == UNSET)
    folders = {assessment.layout.folder(verdict.manifest) for verdict in unplaced}
    if len(folders) <= 1:
        return dict.fromkeys(folders, _PLACEHOLDER)
    top = os.path.commonpath(list(folders))
    return {folder: f"{_PLACEHOLDER}({folder.relative_to(top)})" for folder in folders}


def _chart_values(assessment: Assessment) -> JsonObject:
    """Return the chart values under ``multus`` that move all that can move, and leave the rest running under Multus."""
    placeholders = _placeholders(assessment)

    def shown(namespace: str, verdict: Verdict) -> str:
        if namespace != UNSET:
            return namespace
        return placeholders.get(assessment.layout.folder(verdict.manifest), _PLACEHOLDER)

    def name_of(definition: Verdict) -> NetworkName:
        assert definition.defines
        return NetworkName(shown(definition.namespace, definition), definition.defines.name)

    # The names of the definitions that stay with Multus.
    left = {verdict.defines.name for verdict in assessment.verdicts if verdict.defines and verdict.errors}

    users: dict[NetworkName, set[str]] = defaultdict(set)  # the namespaces that use each network
    ready: set[str] = set()  # the namespaces with a workload that can move
    blocked: set[str] = set()  # the namespaces with a workload that cannot move, or is in doubt
    for verdict in assessment.verdicts:
        if verdict.defines:
            continue  # a definition, not a workload
        # Multus keeps serving a workload with any such network, so it does not decide whether its namespace is served.
        if any(name_of(use.definition).name in left for use in verdict.uses):
            continue
        namespaces = set()
        for use in verdict.uses:
            network = name_of(use.definition)
            namespace = shown(use.namespace, verdict) if use.namespace else network.namespace
            users[network].add(namespace)
            namespaces.add(namespace)
        if verdict.can_move:
            ready |= namespaces
        else:
            # A namespace that is only a placeholder is never blocked.
            blocked |= (namespaces | {verdict.namespace}) - set(placeholders.values())

    networks = [replace(verdict.network, name=name_of(verdict)) for verdict in assessment.verdicts if verdict.network]
    optional = {
        "resources": sorted({network.link.resource_name for network in networks} - {""}),
        "leftToMultus": sorted(left),
        "rules": needed_rules(networks, users),
    }
    needed = {key: value for key, value in optional.items() if value}
    return {"coexist": True, "namespaces": sorted(ready - blocked), **needed}


def _values_file(values: JsonObject) -> list[str]:
    lines = [
        "# Chart values. List a namespace only if each of its workloads can move, or is left to Multus.",
        "multus:",
    ]
    lines += (f"  {key}: {json.dumps(value)}" for key, value in values.items() if key != "rules")
    if rules := values.get("rules"):
        lines += ["  rules:", *(f"    {json.dumps(owner)}: {json.dumps(rule)}" for owner, rule in rules.items())]
    return lines


def _caveats(assessment: Assessment, inputs: repository.Repository, values: JsonObject) -> Iterator[str]:
    """Yield what the files leave open, and so what the reader must still check."""
    open_points = []
    if any(verdict.namespace == UNSET for verdict in assessment.verdicts):
        open_points.append(f"Kustomize or Helm sets the namespaces shown as ?. Fill them in for each {_PLACEHOLDER}.")
    owners = values.get("rules", ())
    if len(owners) > 1 and any(owner.startswith(_PLACEHOLDER) for owner in owners):
        open_points.append("If two rules are then for one namespace, merge their lists: Helm keeps only the last.")
    if inferred := sorted(set(map(str, assessment.inferred))):
        open_points.append(f"The namespace of {some(inferred)} is taken from the workloads that name it.")
    if repeated := [str(name) for name, versions in assessment.definitions.items() if len(versions) > 1]:
        open_points.append(f"Defined more than once, as in overlays: {some(repeated)}. The rules allow each version.")
    # The values come from the definitions and from their known users, so a doubt about either leaves a gap.
    doubted = [verdict for verdict in assessment.verdicts if verdict.doubts]
    if any(verdict.defines or not verdict.uses for verdict in doubted):
        open_points.append("The values lack what the objects marked unknown need.")
    yield from open_points

    if open_points or doubted:
        yield f"For an exact answer, {RENDER_FIRST}."
    if unread := list(dict.fromkeys(assessment.layout.unread)):
        yield f"Not checked, because the input only points to them: {some(unread)}. Add them with -f."
    if inputs.unread:
        yield f"Only searched as text, as templates or invalid: {some([file.source for file in inputs.unread], 1)}."
    yield "Files do not show all that a chart or an operator adds. Before you move, run this without -f too."


def _kind(verdict: Verdict) -> str:
    return text_at(verdict.manifest.body, "kind") or "file"


def _name(verdict: Verdict) -> str:
    """Return the name to show. A document without one, or with a variable in it, goes by the end of its path."""
    name = text_at(verdict.manifest.body, "metadata", "name")
    if name and not unrendered(name):
        return name
    path = Path(_source(verdict))
    return "/".join(path.parts[-3:])


def _source(verdict: Verdict) -> str:
    """Return where the document is. ``place`` locates a fault, and one without a path means the whole document."""
    return verdict.manifest.place(Fault("", ""))


def _to_json(verdict: Verdict) -> JsonObject:
    return {
        "kind": _kind(verdict),
        "namespace": None if verdict.namespace == UNSET else verdict.namespace,
        "name": _name(verdict),
        "source": _source(verdict),
        "canMove": verdict.can_move,
        "errors": list(dict.fromkeys([*verdict.errors, *verdict.doubts])),
        "notes": list(dict.fromkeys(map(str, verdict.notes))),
    }


def _table(assessment: Assessment) -> list[str]:
    verdicts = assessment.verdicts
    if not verdicts and assessment.layout.unread:
        return ["These files do not show what can move: they only point to others."]
    if not verdicts:
        return ["No Multus network or annotated workload was found."]

    counts = Counter(verdict.can_move for verdict in verdicts)
    summary = f"{counts[True]} of {len(verdicts)} objects can move as they are."
    if counts[None]:
        summary += f" For {counts[None]}, the files do not show it."
    lines = table(("kind", "namespace", "name", "canMove", "details"), map(_cells, _groups(verdicts)), max_width=40)
    return [*lines, "", f"{summary} -o yaml lists each with its file and all findings."]


def _groups(verdicts: Sequence[Verdict]) -> list[list[Verdict]]:
    """Return the rows. If there are too many, objects share one by their reason, or else by their answer."""
    by_reason: dict[object, list[Verdict]] = defaultdict(list)
    by_answer: dict[object, list[Verdict]] = defaultdict(list)
    for verdict in verdicts:
        by_reason[_kind(verdict), verdict.can_move, _reason(verdict)].append(verdict)
        by_answer[_kind(verdict), verdict.can_move].append(verdict)

    if len(verdicts) <= _MAX_ROWS:
        return [[verdict] for verdict in verdicts]
    if len(by_reason) <= _MAX_ROWS:
        return list(by_reason.values())
    return list(by_answer.values())


def _reason(verdict: Verdict) -> str:
    return next(iter(verdict.errors or verdict.doubts), "")


def _cells(group: Sequence[Verdict]) -> list[str]:
    first = group[0]
    namespaces = list(dict.fromkeys(verdict.namespace.replace(UNSET, "?") for verdict in group))
    details = _reason(first) + (" (and other reasons)" if len(set(map(_reason, group))) > 1 else "")
    return [_kind(first), some(namespaces, 1), some(list(map(_name, group)), 1), _ANSWERS[first.can_move], details]


def _notes(verdicts: Sequence[Verdict], programs: Sequence[str]) -> list[str]:
    """Return the first notes, of which probable mistakes come first. Objects with the same note share a line."""
    named_notes = [(note, _name(verdict)) for verdict in verdicts for note in verdict.notes]
    names: dict[str, list[str]] = defaultdict(list)
    for note, name in sorted(named_notes, key=lambda pair: not isinstance(pair[0], ConfigWarning)):
        if name not in names[str(note)]:
            names[str(note)].append(name)

    notes = [*(f"{some(own, 1)}: {text}" for text, own in names.items()), *programs]
    # The summary takes a line itself, so it never replaces a single note.
    if len(notes) > _MAX_NOTES + 1:
        notes[_MAX_NOTES:] = [f"-o yaml has {len(notes) - _MAX_NOTES} more notes."]
    return [f"- {note}" for note in notes]
