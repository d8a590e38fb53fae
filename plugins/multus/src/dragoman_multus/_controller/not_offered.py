"""Explains why nodes publish no device for a Multus network, from their NodeReports. Nothing here talks to a cluster.

``NodeCauses`` is one node's report. It has the node's ``links``, or None if those are unknown, and in ``withheld`` the
problem for each entry of the settings whose devices the node does not publish. So a node has one of two causes: it
reports a problem for the network's entry, or it lacks the link that the definition names as its parent.
"""

import shlex
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from typing import ClassVar, Final

from dragoman_hookspecs import Cause, Fault, Problem
from dragoman_kit.causes import NodeCauses, link_hint
from dragoman_kit.commands.terminal import node_names
from dragoman_multus._definition.network import Network

_PARENT_KEYS: Final = {"macvlan": "master", "ipvlan": "master", "vlan": "master", "bridge": "bridge"}
"""For each CNI plugin, the key of its configuration that names the parent link."""
_BEFORE_A_MISSING_LINK: Final = ("LinkDeleted", "PluginMissing")
"""Causes that matter more than the absence of the link, which would suggest a wrong name in the definition."""


@dataclass(frozen=True, slots=True)
class NotOffered(Fault):
    """A note that no node offers the network, so its pods wait."""

    reason: ClassVar[str] = "NetworkNotOffered"
    """The reason of the event that reports it."""
    advice: str


def why_not_offered(network: Network, nodes: Sequence[NodeCauses], *, are_all: bool) -> list[Cause]:
    """Return why these nodes do not offer the network, as far as they report it, the commonest cause first.

    ``are_all`` means that the cluster has no other nodes. A cause that they all share then names no node.
    """
    key = _parent_key(network)
    entry = network.link.attributes.get("entry", "")

    # Group the nodes by the problem that they report. The key None has those that lack the parent link.
    groups: defaultdict[Problem | None, list[NodeCauses]] = defaultdict(list)
    for node in sorted(nodes, key=lambda node: node.name):
        reported = node.withheld.get(entry)
        lacks_link = bool(key) and node.links is not None and network.link.parent not in node.links
        if reported and reported.reason in _BEFORE_A_MISSING_LINK:
            groups[reported].append(node)
        elif lacks_link:
            groups[None].append(node)
        elif reported:
            groups[reported].append(node)

    causes = []
    for reported, group in sorted(groups.items(), key=lambda item: -len(item[1])):
        names = [] if are_all and len(group) == len(nodes) else [node.name for node in group]
        causes.append(_withheld(network, reported, names) if reported else _missing(network, key, group, names))
    return causes


def _withheld(network: Network, reported: Problem, names: Sequence[str]) -> Cause:
    where = node_names(names) if names else "any node"
    return Cause(
        text=f"network {network.name} is not offered on {where}: {reported.message}",
        advice=reported.advice or f"remove that cause, or change {definition(network)}",
        nodes=names,
    )


def _parent_key(network: Network) -> str:
    """Return the key of the definition that names a link which must exist, or ""."""
    link = network.link
    if link.plugin == "host-device" and link.parent:
        # host-device can also name its device by MAC or PCI address, which the reports do not list.
        return "device" if "ifNames" in link.settings["netdev"]["selectors"][0] else ""
    if link.plugin == "bridge" and not network.marker:
        return ""  # The agent creates the bridge, unless KubeVirt's marker says that it exists on some nodes.
    return _PARENT_KEYS.get(link.plugin, "") if link.parent else ""


def _missing(network: Network, key: str, nodes: Sequence[NodeCauses], names: Sequence[str]) -> Cause:
    """Return the cause for nodes that lack the parent link, with a hint from the links that they have."""
    parent = network.link.parent
    who = "no node has"
    if names:
        who = f"{node_names(names)} {'lack' if len(names) > 1 else 'lacks'}"
    advice = f'correct "{key}" in {definition(network)}, or create the link on the nodes'

    base, _, vlan = parent.rpartition(".")
    if vlan.isdecimal() and any(base in (node.links or ()) for node in nodes if base != "lo"):
        hint = f"there is only {base}"
        command = shlex.join(["ip", "link", "add", parent, "link", base, "type", "vlan", "id", vlan])
        advice = f"create the VLAN link on the nodes, as with: {command}"
    else:
        hint = link_hint(parent, nodes)

    text = f"network {network.name} needs link {parent}, which {who}"
    if hint:
        text += f" ({hint})"
    return Cause(text=text, advice=advice, nodes=names)


def definition(network: Network) -> str:
    """Return the kind and name of the object that the user wrote, for a message."""
    return f"NetworkAttachmentDefinition {network.name}"
