"""Divides a Network's nodes by their parent. Each parent has one entry and one fragment, and the class selects all.

For example, with ``parent: eth1`` and a group ``{values: [old], parent: eno1}``, one fragment offers eno1 where the
label is ``old``, and another offers eth1 everywhere else. Groups that have only their own ranges change no fragment.
"""

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from dragoman_hookspecs import JsonObject
from dragoman_kit import generated, schema
from dragoman_kit.labels import LabelRequirement, LabelSelector
from dragoman_kit.link_names import split_vlan_link
from dragoman_kit.networks import VLAN_ANNOTATION, network_fragment_name
from dragoman_kit.wording import some
from dragoman_network._translation import _entries
from dragoman_network.spec import NetworkSpec


@dataclass(frozen=True, slots=True, kw_only=True)
class Link:
    """A Network on those of its nodes that have the same parent."""

    name: str
    """The Network's."""
    spec: NetworkSpec
    """The Network's, with this parent, and with a ``node_selector`` for only these nodes."""
    nodes: LabelRequirement | None
    """Which of the Network's nodes these are. None for all."""
    entry: str
    """The attribute ``entry`` of its devices."""
    is_shared: bool
    """Whether many claims share one of its devices."""
    fragment: JsonObject

    @property
    def fragment_name(self) -> str:
        """The name of its fragment, by which a node reports that it refuses the Network."""
        return str(self.fragment["metadata"]["name"])

    @property
    def wire(self) -> tuple[str, int]:
        """The parent and the VLAN as a node reports them for the Network's pods."""
        if self.spec.type in ("macvlan", "ipvlan") and not self.spec.vlan:
            return split_vlan_link(self.spec.parent)
        return self.spec.parent, self.spec.vlan or 0

    @property
    def where(self) -> str:
        """Its nodes in words, such as ``where rack is a, b``, or "" for all."""
        if self.nodes is None:
            return ""
        negation = "not " if self.nodes.operator == "NotIn" else ""
        return f"where {self.nodes.key} is {negation}{label_values(self.nodes.values)}"


def label_values(values: Iterable[str]) -> str:
    """List values of a node label for a message. An empty one, as roles have, is shown as ``""``."""
    return some([value or '""' for value in values])


def build(name: str, spec: NetworkSpec, entry_list: str, *, may_share: bool) -> tuple[Link, ...]:
    """Return the links of the Network with this name. The one with the Network's own parent comes first."""
    return tuple(
        _link(name, _narrowed(spec, parent, nodes), nodes, entry_list, may_share=may_share)
        for parent, nodes in _nodes_by_parent(spec)
    )


def _nodes_by_parent(spec: NetworkSpec) -> Iterator[tuple[str, LabelRequirement | None]]:
    by_parent: defaultdict[str, set[str]] = defaultdict(set)
    for group in spec.groups:
        by_parent[group.parent or spec.parent].update(group.values)

    # A node in no group offers the Network only if the Network's own fields give its pods a link and an address.
    if spec.has_own_link and (spec.ranges or not spec.groups_have_ranges):
        by_parent.pop(spec.parent, None)
        others = tuple(sorted(value for values in by_parent.values() for value in values))
        yield spec.parent, LabelRequirement(key=spec.group_by, operator="NotIn", values=others) if others else None
    for parent, values in sorted(by_parent.items()):
        yield parent, LabelRequirement(key=spec.group_by, operator="In", values=tuple(sorted(values)))


def _narrowed(spec: NetworkSpec, parent: str, nodes: LabelRequirement | None) -> NetworkSpec:
    if nodes is None:
        return spec
    selector = spec.node_selector or LabelSelector()
    selector = replace(selector, match_expressions=(*selector.match_expressions, nodes))
    return replace(spec, parent=parent, selectors=() if parent else spec.selectors, node_selector=selector)


def _link(name: str, spec: NetworkSpec, nodes: LabelRequirement | None, entry_list: str, *, may_share: bool) -> Link:
    entry = _entries.build(name, spec, entry_list, may_share=may_share)
    selector = schema.encode(spec.node_selector) if spec.node_selector else None
    fragment = generated.config_fragment("", {"deviceManagerConfigs": entry.settings}, selector)
    # Running pods need their devices after a reboot, so a changed fragment has another name.
    version = [json.dumps(fragment["spec"], sort_keys=True)]
    if entry.shared_vlan:
        # The entry does not name the VLAN, which the nodes must keep from other types of link.
        fragment = generated.annotated(fragment, VLAN_ANNOTATION, str(entry.shared_vlan))
        version.append(str(entry.shared_vlan))
    fragment["metadata"]["name"] = network_fragment_name(name, generated.label(*version, shown=0))
    return Link(name=name, spec=spec, nodes=nodes, entry=entry.name, is_shared=entry.is_shared, fragment=fragment)
