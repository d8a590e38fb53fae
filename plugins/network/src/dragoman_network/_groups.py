"""A Network's groups of nodes, which differ in the value of one label, and have their own parent or ranges."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Annotated, Final

from dragoman_hookspecs import InvalidConfig, rules
from dragoman_hookspecs.values import IpAddress
from dragoman_kit.labels import LabelRequirement
from dragoman_network import _formats

if TYPE_CHECKING:
    from dragoman_network.spec import NetworkSpec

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


def size_errors(spec: NetworkSpec) -> _Findings:
    """Yield the limits that the groups exceed together."""
    groups = spec.groups
    counts = (
        (
            "ranges, with those of the Network",
            len(spec.ranges) + sum(len(group.ranges) for group in groups),
            MAX_RANGES,
        ),
        ("gateways", sum(len(group.gateways) for group in groups), MAX_RANGES),
        ("values", sum(len(group.values) for group in groups), _MAX_VALUES),
        ("different parents", len({group.parent for group in groups if group.parent}), _MAX_PARENTS),
    )
    for what, count, limit in counts if groups else ():
        yield "groups", f"can have at most {limit} {what}, not {count}" if count > limit else None


def errors(spec: NetworkSpec) -> _Findings:
    """Yield the path and the message, or None, of each check. The Network checks the ranges together with its own."""
    if not spec.groups:
        yield "groupBy", "needs groups" if spec.group_by else None
        return
    if spec.group_by:
        yield "groupBy", _label_error(spec.group_by)
    else:
        yield "groupBy", "is required with groups: the key of a node label, such as example.com/rack"

    first_group: dict[str, int] = {}
    for index, group in enumerate(spec.groups):
        yield from ((f"groups[{index}]{path}", message) for path, message in _group_errors(spec, group))
        for position, value in enumerate(group.values):
            first = first_group.setdefault(value, index)
            repeated = f"{value!r} is in groups[{first}] already" if first != index else None
            yield f"groups[{index}].values[{position}]", repeated or _label_error("key", [value])

    if spec.groups_have_ranges:
        why = "cannot be combined with ranges in groups, because the scheduler may choose a node that lacks the address"
        yield from ((key, why) for key, value in (("stable", spec.stable), ("fixed", spec.fixed)) if value)


def parent_error(parent: str) -> str | None:
    """Return why a text cannot be a ``parent``, or None."""
    is_pattern = any(character in parent for character in "*?[")
    return "takes no wildcards; use selectors" if is_pattern else rules.interface_name(parent)


def _group_errors(spec: NetworkSpec, group: NodeGroup) -> _Findings:
    if not group.values:
        yield ".values", "needs at least one value of the label"
    if group.parent:
        yield ".parent", parent_error(group.parent)
    elif not spec.has_own_link:
        yield ".parent", "is required, because the Network has no parent of its own"
    if group.ranges:
        return
    if group.gateways:
        yield ".gateways", "needs ranges in the same group"
    elif spec.groups_have_ranges and not spec.ranges:
        yield ".ranges", "is required, because other groups have ranges and the Network has none of its own"
    elif not group.parent and spec.has_own_link:
        yield "", "changes nothing; give it a parent or ranges, or remove it"


def _label_error(key: str, label_values: Sequence[str] = ()) -> str | None:
    try:
        LabelRequirement(key=key, operator="In" if label_values else "Exists", values=tuple(label_values))
    except InvalidConfig as error:
        return error.faults[0].message
    return None
