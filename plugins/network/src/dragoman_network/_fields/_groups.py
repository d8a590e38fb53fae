"""A Network's groups of nodes, which differ in the value of one label, and have their own parent or ranges."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Annotated, Final

from dragoman_hookspecs import InvalidConfig, rules
from dragoman_hookspecs.values import IpAddress
from dragoman_kit.labels import LabelRequirement
from dragoman_network._fields import _formats

MAX_GROUPS: Final = 64
MAX_RANGES: Final = 64
"""Of a Network and its groups together, because they are in one AddressPool."""
_MAX_VALUES: Final = 1024
"""Of all groups together."""
_MAX_PARENTS: Final = 16
"""Every agent receives the fragment of each parent, and the scheduler compares every device with each."""

type _Findings = Iterator[tuple[str, str | None]]


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeGroup:
    """Nodes on which the Network has another parent, or other addresses."""

    values: tuple[str, ...]
    """The values that the label `groupBy` has on these nodes."""
    parent: str = ""
    """Replaces the Network's `parent` or `selectors`."""
    ranges: tuple[Annotated[str, _formats.RANGE], ...] = ()
    """Replaces the Network's `ranges`."""
    gateways: tuple[IpAddress, ...] = ()
    """The routers of these ranges. Pods reach the subnets of other groups through them."""


def size_errors(groups: Sequence[NodeGroup], own_ranges: int) -> _Findings:
    """Yield the limits that the groups exceed together."""
    counts = (
        (
            "ranges, with those of the Network",
            own_ranges + sum(len(group.ranges) for group in groups),
            MAX_RANGES,
        ),
        ("gateways", sum(len(group.gateways) for group in groups), MAX_RANGES),
        ("values", sum(len(group.values) for group in groups), _MAX_VALUES),
        ("different parents", len({group.parent for group in groups if group.parent}), _MAX_PARENTS),
    )
    for what, count, limit in counts if groups else ():
        yield "groups", f"can have at most {limit} {what}, not {count}" if count > limit else None


def errors(group_by: str, groups: Sequence[NodeGroup], *, has_own_link: bool, has_own_ranges: bool) -> _Findings:
    """Yield the path and the message, or None, of each check. The Network checks the ranges together with its own."""
    if not groups:
        yield "groupBy", "needs groups" if group_by else None
        return
    if group_by:
        yield "groupBy", _label_error(group_by)
    else:
        yield "groupBy", "is required with groups: the key of a node label, such as example.com/rack"

    needs_ranges = not has_own_ranges and any(group.ranges for group in groups)
    first_group: dict[str, int] = {}
    for index, group in enumerate(groups):
        found = _group_errors(group, needs_parent=not has_own_link, needs_ranges=needs_ranges)
        yield from ((f"groups[{index}]{path}", message) for path, message in found)
        for position, value in enumerate(group.values):
            first = first_group.setdefault(value, index)
            repeated = f"{value!r} is in groups[{first}] already" if first != index else None
            yield f"groups[{index}].values[{position}]", repeated or _label_error("key", [value])


def parent_error(parent: str) -> str | None:
    """Return why a text cannot be a ``parent``, or None."""
    is_pattern = any(character in parent for character in "*?[")
    return "takes no wildcards; use selectors" if is_pattern else rules.interface_name(parent)


def _group_errors(group: NodeGroup, *, needs_parent: bool, needs_ranges: bool) -> _Findings:
    if not group.values:
        yield ".values", "needs at least one value of the label"
    if group.parent:
        yield ".parent", parent_error(group.parent)
    elif needs_parent:
        yield ".parent", "is required, because the Network has no parent of its own"
    if group.ranges:
        return
    if group.gateways:
        yield ".gateways", "needs ranges in the same group"
    elif needs_ranges:
        yield ".ranges", "is required, because other groups have ranges and the Network has none of its own"
    elif not (group.parent or needs_parent):
        yield "", "changes nothing; give it a parent or ranges, or remove it"


def _label_error(key: str, label_values: Sequence[str] = ()) -> str | None:
    try:
        LabelRequirement(key=key, operator="In" if label_values else "Exists", values=tuple(label_values))
    except InvalidConfig as error:
        return error.faults[0].message
    return None
