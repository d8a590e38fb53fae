#!/usr/bin/env python3
"""Write the generated files: parts of the pages in ``docs/``, CRDs, schemas, chart files and a picture.

A part stands between ``<!-- generated: <name or path> -->`` and ``<!-- end -->``. ``python tools/docs.py``
rewrites the parts; with ``--check`` nothing is written, and the exit code is 1 if a page differs.
"""

import argparse
import ast
import dataclasses
import enum
import functools
import inspect
import re
import sys
import textwrap
from annotationlib import Format, get_annotations
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from types import ModuleType
from typing import Any

import chart_files
import config_crds
import field_tables
import network_admission
import screenshot
import settings_schema
import workspace_files

import dragoman_hookspecs
from dragoman.model.allocations import states
from dragoman.plugins.blocked import EFFECTS
from dragoman.reconcile import decide
from dragoman.reconcile.addresses.roles import rules as role_rules
from dragoman.settings.model import Limits
from dragoman.status.monitoring import metrics
from dragoman_hookspecs import hooks

WORKSPACE = Path(__file__).resolve().parent.parent
FOLDER = WORKSPACE / "docs"
_PART = re.compile(r"(<!-- generated: (?P<name>[\w./-]+) -->\n)(?P<text>.*?)(<!-- end -->\n)", re.DOTALL)
"""A generated part. Group 1 is its opening marker, and group 4 its closing one."""
_QUESTIONS = ("When", "How often", "May already be true", "Never", "Raises")
"""The labelled paragraphs of a hook's docstring, such as ``When: …``."""
HOOK_MODULES = {sys.modules[hook.spec.__module__] for hook in hooks.HOOKS.values()}
"""The modules of specifications, each of which has a page in ``docs/extend/hooks``."""
type Transitions = Mapping[Any, frozenset[Any]]


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the command; return its exit code."""
    parser = argparse.ArgumentParser(description="write the generated parts of the documentation")
    parser.add_argument("--check", action="store_true", help="compare with what is there and write nothing")
    options = parser.parse_args(arguments)

    # The wanted text of each file. A later generator gets the texts so far, which may not be on disk yet.
    wanted = {WORKSPACE / name: make() for name, make in FILES.items()}
    wanted |= chart_files.files(wanted)
    pages = sorted([*FOLDER.rglob("*.md"), *FOLDER.parent.glob("plugins/*/README.md")])
    wanted |= {page: updated(page.read_text("utf-8")) for page in pages}
    wanted |= workspace_files.files(wanted)

    stale = [path for path, text in wanted.items() if not path.exists() or path.read_text("utf-8") != text]
    for path in stale:
        sys.stdout.write(f"{'differs' if options.check else 'written'}: {path.relative_to(WORKSPACE)}\n")
        if not options.check:
            path.write_text(wanted[path], "utf-8")
    return 1 if options.check and stale else 0


def updated(page: str) -> str:
    """Return a page with its generated parts updated."""
    return _PART.sub(lambda part: f"{part[1]}\n{content(part['name'])}\n{part[4]}", page)


def content(name: str) -> str:
    """Return one part: one of ``PARTS``, or a file of the workspace as a code block."""
    if name in PARTS:
        return PARTS[name]()
    path = WORKSPACE / name
    return f"```{path.suffix.removeprefix('.').replace('py', 'python')}\n{path.read_text('utf-8')}```\n"


def hooks_page(module: ModuleType) -> str:
    """Describe a module of specifications: its hooks with their requests, and then its other types."""
    _title, _, introduction = (inspect.getdoc(module) or "").partition(".\n\n")
    specs = [hook.spec for hook in hooks.HOOKS.values() if inspect.getmodule(hook.spec) is module]
    requests = {request_of(spec) for spec in specs}
    others = [kind for kind in value_types() if inspect.getmodule(kind) is module and kind not in requests]
    file = Path(inspect.getfile(module)).relative_to(WORKSPACE)

    parts = [
        introduction.replace("``", "`") + "\n",
        f"The source is [`{file.name}`](../../../{file}). All hooks follow [the same rules](../hooks.md), "
        "and share [these types](types.md).\n",
        *map(chapter, specs),
    ]
    if others:
        parts += ["## Types\n", *(f"### `{kind.__name__}`\n\n{field_tables.describe(kind)}" for kind in others)]
    return "\n".join(parts)


def request_of(spec: Callable[..., Any]) -> type | None:
    """Return the class of a hook's request, or None if it takes none."""
    parameter = inspect.signature(spec).parameters.get("request")
    return parameter.annotation if parameter else None


def chapter(spec: Callable[..., Any]) -> str:
    """Describe one hook: its signature, what it does, its answers to the ``_QUESTIONS``, and its request."""
    request = request_of(spec)
    parameters = f"self, request: {request.__name__}" if request else "self"
    result = get_annotations(spec, format=Format.STRING)["return"]
    purpose, answers = answers_of(inspect.getdoc(spec) or "")

    lines = [
        f"## `{spec.__name__}`\n",
        "```python",
        f"def {spec.__name__}({parameters}) -> {result}: ...",
        "```\n",
    ]
    lines += [f"{purpose}\n", *(f"- *{question}*: {answer}" for question, answer in answers), ""]
    if request:
        lines.append(field_tables.describe(request))
    return "\n".join(lines)


def answers_of(docstring: str) -> tuple[str, list[tuple[str, str]]]:
    """Split a hook's docstring into its purpose and its answers to the ``_QUESTIONS``."""
    pattern = re.compile(rf"^({'|'.join(_QUESTIONS)}): ", re.MULTILINE)
    # Splitting by a pattern with a group yields the text before it, and then each question followed by its answer.
    purpose, *rest = pattern.split(docstring)
    pairs = zip(rest[::2], rest[1::2], strict=True)
    return one_line(purpose), [(question, one_line(answer)) for question, answer in pairs]


def shared_types() -> str:
    """Describe the types that belong to no module of specifications."""
    kinds = (kind for kind in value_types() if inspect.getmodule(kind) not in HOOK_MODULES)
    return "\n".join(f"## `{kind.__name__}`\n\n{field_tables.describe(kind)}" for kind in kinds)


def hook_timeouts() -> str:
    """List the hooks that the agent calls by their default timeout."""
    by_seconds: dict[float, list[str]] = {}
    for name, seconds in dataclasses.asdict(Limits()).items():
        if name != "register_commands":  # only the command line calls it, with a fixed timeout
            by_seconds.setdefault(seconds, []).append(f"`{name}`")
    rows = [f"| {seconds:g} s | {', '.join(names)} |" for seconds, names in sorted(by_seconds.items())]
    return "\n".join(["| timeout | hooks |", "|---|---|", *rows, ""])


def value_types() -> list[type]:
    """Return the dataclasses of the plugin API, in alphabetical order."""
    public = (getattr(dragoman_hookspecs, name) for name in sorted(dragoman_hookspecs.__all__))
    return list(filter(is_value, public))


def is_value(kind: object) -> bool:
    """Return whether ``kind`` is a dataclass with fields."""
    return isinstance(kind, type) and dataclasses.is_dataclass(kind) and bool(dataclasses.fields(kind))


def one_line(text: str) -> str:
    """Join the lines of a paragraph; reST literals become Markdown code."""
    return " ".join(text.split()).replace("``", "`")


def machine(kind: type[enum.StrEnum], transitions: Transitions) -> str:
    """Draw a state machine of the ledger's rows from its ``transitions``, and list what each state means."""
    arrows = []
    for state, next_states in transitions.items():
        arrows += [f"    {node(state)} --> {node(next_state)}" for next_state in sorted(next_states, key=node)]
    meanings = [
        f"| `{name}` | {meaning} | {successors(transitions[kind(name)])} |" for name, meaning in meanings_of(kind)
    ]
    head = ["| state | meaning on disk | next |", "|---|---|---|"]
    return "\n".join(["```mermaid", "stateDiagram-v2", *arrows, "```\n", *head, *meanings, ""])


def node(state: enum.StrEnum | None) -> str:
    """Return the name of a state in the diagram. None, for no row in the ledger, is both the start and the end."""
    return "[*]" if state is None else state.value


def successors(states_: frozenset[enum.StrEnum | None]) -> str:
    """Name the states that may follow."""
    return ", ".join(sorted(f"`{state}`" if state else "row deleted" for state in states_))


def roles() -> str:
    """Draw how the role of a link changes, and render the rules that change it."""
    arrows = [f"    {node(old)} --> {node(new)}: {cause}" for (old, new), cause in role_rules.TRANSITIONS.items()]
    table = steps([(rule.when, rule.step) for rule in role_rules.RULES], role_rules.Step)
    return "\n".join(["```mermaid", "stateDiagram-v2", *arrows, "```\n", table])


def steps(table: list[tuple[str, str]], kind: type[enum.StrEnum]) -> str:
    """Render rules, each a condition and a step, and what each step does."""
    rules = [f"| {number} | {when} | {step} |" for number, (when, step) in enumerate(table, 1)]
    actions = [f"| {name} | {meaning} |" for name, meaning in meanings_of(kind)]
    return "\n".join(
        ["| | when | step |", "|---|---|---|", *rules, "", "| step | what it does |", "|---|---|", *actions, ""]
    )


def meanings_of(kind: type[enum.StrEnum]) -> Iterator[tuple[str, str]]:
    """Read the docstrings that follow the members of an enumeration."""
    (definition,) = ast.parse(textwrap.dedent(inspect.getsource(kind))).body
    assert isinstance(definition, ast.ClassDef)
    for member, text in zip(definition.body, definition.body[1:], strict=False):
        match member, text:
            case ast.Assign(value=ast.Constant(value=str(name))), ast.Expr(value=ast.Constant(value=str(meaning))):
                yield name, one_line(meaning)


def blocked_builtins() -> str:
    """List what stops working without each built-in."""
    rows = [f"| `{name}` | {effect} |" for name, effect in EFFECTS.items()]
    return "\n".join(["| built-in | when it is blocked |", "|---|---|", *rows, ""])


def agent_metrics() -> str:
    """List the agent's metrics."""
    rows = ["| metric | type | labels | meaning |", "|---|---|---|---|"]
    for name, (labels, meaning) in metrics.FAMILIES.items():
        kind = {"total": "counter", "seconds": "histogram"}.get(name.rpartition("_")[2], "gauge")
        rows.append(f"| `{name}` | {kind} | {', '.join(labels)} | {meaning} |")
    return "\n".join([*rows, ""])


FILES: Mapping[str, Callable[[], str]] = {
    "deploy/crds/nodeconfigs.yaml": config_crds.node_config,
    "deploy/crds/clusterconfigs.yaml": config_crds.cluster_config,
    "deploy/crds/configfragments.yaml": config_crds.config_fragment,
    "deploy/crds/networks.yaml": config_crds.network,
    "deploy/chart/files/network-checks.yaml": network_admission.render,
    "deploy/settings.schema.json": settings_schema.editor_schema,
    "docs/images/explain.svg": screenshot.explain,
}
"""The files that are generated whole, each with the function that returns its content."""
PARTS: Mapping[str, Callable[[], str]] = {
    "settings": settings_schema.reference,
    "plugins": workspace_files.plugin_table,
    "metrics": agent_metrics,
    "blocked": blocked_builtins,
    **{module.__name__: functools.partial(hooks_page, module) for module in HOOK_MODULES},
    "types": shared_types,
    "timeouts": hook_timeouts,
    "steps": lambda: steps([(rule.when, rule.action) for rule in decide.RULES], decide.Action),
    "roles": roles,
    "allocations": lambda: machine(states.AllocationState, states.ALLOCATION_TRANSITIONS),
    "attachments": lambda: machine(states.AttachmentState, states.ATTACHMENT_TRANSITIONS),
}
"""The generated parts of pages, by the name in their marker."""


if __name__ == "__main__":
    raise SystemExit(main())
