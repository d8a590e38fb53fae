"""The result of ``dragoman config diff``: its records, which are also the JSON output, and its text for people.

A *layer* is one source of settings, such as a file or the NodeConfig.
"""

import json
from collections.abc import Iterator
from typing import Any

import msgspec
from msgspec import field

from dragoman_kit.wording import some


class _Record(msgspec.Struct, rename="camel"):
    pass


class Setting(_Record):
    """A merged value that changes, and the ``layer`` that decides it afterwards. None is a value that is not set."""

    path: str
    before: Any
    after: Any
    layer: str
    needs_restart: bool


class Field(_Record):
    """A field of an object that changes. None is a value that is not set, or secret."""

    path: str
    before: Any
    after: Any


class Overridden(_Record):
    """An edit without effect, and the ``layer`` that hides it."""

    path: str
    layer: str


class Group(_Record):
    """Nodes whose settings change alike. A device is listed if any of them has it."""

    nodes: list[str] = field(default_factory=list)
    settings: list[Setting] = field(default_factory=list)
    overridden: list[Overridden] = field(default_factory=list)
    """Edits that a higher layer hides."""
    problems: list[str] = field(default_factory=list)
    """Layers and fragments that the agents would newly refuse."""
    removed_pools: list[str] = field(default_factory=list)
    removed_entries: list[str] = field(default_factory=list)
    withdrawn_devices: list[str] = field(default_factory=list)
    moved_devices: dict[str, str] = field(default_factory=dict)
    """The new pool of each device that changes its pool."""
    undecided_devices: list[str] = field(default_factory=list)
    """Devices of which only the node can know whether they stay, and in which pool."""
    undecided_classes: list[str] = field(default_factory=list)
    """Classes that may be left without a device."""
    may_add_devices: bool = False
    """Whether the nodes may publish devices that they do not publish now."""


class EmptiedClass(_Record):
    """A class that loses all its devices on ``nodes``. It has devices on ``other_nodes`` too."""

    name: str
    nodes: list[str]
    other_nodes: int
    """The number of other nodes on which it has devices."""
    may_get_others: bool
    """Whether the new settings may give it other devices on these nodes."""
    is_network: bool = False
    """Whether it is generated from the Network of its name."""


class Report(_Record):
    """Everything that a change would do to the cluster."""

    objects: dict[str, str] = field(default_factory=dict)
    """For each object that differs, whether it is ``created``, ``changed`` or ``deleted``."""
    fields: dict[str, list[Field]] = field(default_factory=dict)
    """The changed fields, by object."""
    users: dict[str, list[str]] = field(default_factory=dict)
    """The pods that use each object that differs."""
    unknown: list[str] = field(default_factory=list)
    """Changes whose effect is not worked out."""
    groups: list[Group] = field(default_factory=list)
    changes_generated_settings: bool = False
    """Whether controllers would change fragments, which ``groups`` leaves out."""
    classes: list[EmptiedClass] = field(default_factory=list)
    consequences: list[str] = field(default_factory=list)
    """Further effects of the change, as sentences."""
    pods: list[str] = field(default_factory=list)
    """The pods that keep their devices, but could not get them again."""
    notes: list[str] = field(default_factory=list)
    """What was not compared."""

    @property
    def differs(self) -> bool:
        """Whether anything would change."""
        return bool(self.objects or self.groups or self.classes or self.consequences)


def lines(report: Report) -> Iterator[str]:
    """Yield the text without the notes; nothing if there is no difference."""
    for title, action in report.objects.items():
        yield f"{title}: {action}"
        for changed in report.fields.get(title, ()):
            yield from _field(changed)
        if pods := report.users.get(title):
            yield f"  pods that use it: {some(pods, 10)}"

    sections = [(_nodes(group.nodes), list(_settings(group))) for group in report.groups]
    sections += [("Consequences", list(_consequences(report))), ("Only the nodes can know", list(_unknowns(report)))]
    sections.append(("Changes whose effect is unknown", report.unknown))
    if report.differs and not (report.groups or report.changes_generated_settings):
        yield "No node's settings change."
    for heading, content in sections:
        if content:
            yield from ("", f"{heading}:", *(f"  {line}" for line in content))


def _field(changed: Field) -> Iterator[str]:
    if changed.before is not None:
        yield f"  - {changed.path}: {json.dumps(changed.before, ensure_ascii=False)}"
    if changed.after is not None:
        yield f"  + {changed.path}: {json.dumps(changed.after, ensure_ascii=False)}"
    elif changed.before is None:
        yield f"  ! {changed.path} changes"


def _nodes(names: list[str]) -> str:
    return f"node {names[0]}" if len(names) == 1 else f"{len(names)} nodes ({some(names)})"


def _settings(group: Group) -> Iterator[str]:
    for setting in group.settings:
        remark = f"  # {setting.layer}{'; needs a restart' if setting.needs_restart else ''}"
        if setting.before is not None:
            yield f"- {setting.path}: {json.dumps(setting.before)}{remark if setting.after is None else ''}"
        if setting.after is not None:
            yield f"+ {setting.path}: {json.dumps(setting.after)}{remark}"
    yield from (f"! {edit.path} does not change here, because {edit.layer} sets it" for edit in group.overridden)
    yield from (f"! {problem}" for problem in group.problems)


def _consequences(report: Report) -> Iterator[str]:
    for group in report.groups:
        moved = [f"{device} to {pool or 'no pool'}" for device, pool in group.moved_devices.items()]
        for heading, names in (
            ("pools that go", group.removed_pools),
            ("entries that go", group.removed_entries),
            ("devices no longer offered", group.withdrawn_devices),
            ("devices that change their pool", moved),
        ):
            if names:
                yield f"{heading} on {_nodes(group.nodes)}: {some(names, 6)}"

    for emptied in report.classes:
        effect = "loses all its present devices" if emptied.may_get_others else "is left without devices"
        rest = f"other nodes that have some: {emptied.other_nodes}" if emptied.other_nodes else "no other node has any"
        kind = "network" if emptied.is_network else "class"
        yield f"{kind} {emptied.name} {effect} on {_nodes(emptied.nodes)}; {rest}"

    yield from report.consequences
    if report.pods:
        yield f"pods that keep their devices, but could not get them again: {some(report.pods, 10)}"


def _unknowns(report: Report) -> Iterator[str]:
    for group in report.groups:
        where = f"on {_nodes(group.nodes)}"
        if group.may_add_devices:
            yield f"which devices the new settings find {where}, and whether the managers there accept them"
        if group.undecided_devices:
            yield f"whether these devices stay {where}, and in which pool: {some(group.undecided_devices, 6)}"
        if group.undecided_classes:
            yield f"whether these classes keep a device {where}: {some(group.undecided_classes, 6)}"
