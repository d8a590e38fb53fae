"""Says why nodes do not offer a network, from what their agents report. Nothing here talks to a cluster."""

from __future__ import annotations

import difflib
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import ClassVar, Final

from dragoman_hookspecs import Cause, Fault, JsonObject
from dragoman_kit.commands.terminal import node_names
from dragoman_multus._network import Network

_PARENT_KEYS: Final = {"macvlan": "master", "ipvlan": "master", "vlan": "master", "bridge": "bridge"}
_NAMES_SHOWN: Final = 3
_LINKS_SHOWN: Final = 8


class NotOffered(Fault):
    """A note that no node offers the network, so its pods wait. ``reason`` is that of its event."""

    reason: ClassVar[str] = "NetworkNotOffered"


@dataclass(frozen=True, slots=True, kw_only=True)
class Node:
    """What an agent reports. ``links`` is None if unknown. ``withheld`` says why an entry has no device.

    ``warnings`` are those of its managers about links that they do not offer.
    """

    name: str
    links: frozenset[str] | None
    withheld: Mapping[str, str]
    warnings: tuple[str, ...]


def node_of(report: JsonObject, driver: str) -> Node | None:
    """Read a NodeReport, which may come from a file or from an older agent."""
    match report:
        case {"spec": {"driver": own, "nodeName": str(name)}, "status": dict(status)} if own == driver:
            links = frozenset(map(str, found)) if isinstance(found := status.get("links"), list) else None
            withheld, warnings = _withheld(status.get("withheld")), _warnings(status.get("problems"))
            return Node(name=name, links=links, withheld=dict(withheld), warnings=tuple(warnings))
    return None


def _withheld(groups: object) -> Iterator[tuple[str, str]]:
    for group in groups if isinstance(groups, list) else ():
        match group:
            case {"cause": str(cause), "entries": list(entries)}:
                yield from ((str(entry), cause) for entry in entries)


def _warnings(problems: object) -> Iterator[str]:
    for problem in problems if isinstance(problems, list) else ():
        match problem:
            case {"reason": "DevicesNotOffered", "message": str(message)}:
                yield message


def _refusal(network: Network, node: Node) -> str:
    """Return why a node holds back the network's device, or ""."""
    link = network.link
    if why := node.withheld.get(link.attributes.get("entry", "")):
        return why
    start = "link " if link.plugin == "host-device" else f"{link.plugin} "
    for warning in (each for each in node.warnings if each.startswith(start)):
        subject, _, why = warning.partition(" not offered: ")
        if {link.parent, str(network.name)} & set(subject.replace(",", " ").split()):
            return why
    return ""


def absences(network: Network, nodes: Sequence[Node], *, are_all: bool) -> list[Cause]:
    """Return why these nodes do not offer the network, as far as they report it, the commonest cause first.

    ``are_all``: the cluster has no other nodes. A cause that they all share then names none.
    """
    key = _parent_key(network)
    groups: defaultdict[str, list[Node]] = defaultdict(list)
    for node in sorted(nodes, key=lambda each: each.name):
        if key and node.links is not None and network.link.parent not in node.links:
            groups[""].append(node)
        elif why := _refusal(network, node):
            groups[why].append(node)
    causes = []
    for why, group in sorted(groups.items(), key=lambda item: -len(item[1])):
        names = [] if are_all and len(group) == len(nodes) else [each.name for each in group]
        if why:
            text = f"network {network.name} is not offered on {node_names(names) if names else 'any node'}: {why}"
            causes.append(Cause(text=text, advice=f"remove that cause, or change {definition(network)}", nodes=names))
        else:
            causes.append(_missing(network, key, group, names))
    return causes


def _parent_key(network: Network) -> str:
    """Return the key of the definition that names a link which must exist, or ""."""
    link = network.link
    if link.plugin == "host-device" and link.parent:
        return "device" if "ifNames" in link.settings["netdev"]["selectors"][0] else ""
    if link.plugin == "bridge" and not network.marker:
        return ""  # the agent creates it
    return _PARENT_KEYS.get(link.plugin, "") if link.parent else ""


def _missing(network: Network, key: str, nodes: Sequence[Node], names: Sequence[str]) -> Cause:
    parent, links = network.link.parent, Counter(link for node in nodes for link in node.links or () if link != "lo")
    who = f"{node_names(names)} {'lack' if names[1:] else 'lacks'}" if names else "no node has"
    advice = f'correct "{key}" in {definition(network)}, or create the link on the nodes'
    base, _, vlan = parent.rpartition(".")
    if vlan.isdecimal() and base in links:
        hint = f"there is only {base}"
        advice = f"create the VLAN link on the nodes, as with: ip link add {parent} link {base} type vlan id {vlan}"
    elif near := _near(parent, list(links)):
        hint = f"did you mean {' or '.join(near)}?"
    else:
        common = sorted(link for link, _ in links.most_common(_LINKS_SHOWN))
        more = f" and {len(links) - len(common)} more" if len(links) > len(common) else ""
        hint = f"the links there are {', '.join(common)}{more}" if common else ""
    text = f"network {network.name} needs link {parent}, which {who}{hint and f' ({hint})'}"
    return Cause(text=text, advice=advice, nodes=names)


def _near(name: str, links: Sequence[str]) -> list[str]:
    """Link names are so short that all of eth0 to eth9 are close to each, so swapped letters count for more."""
    swapped = sorted(each for each in links if sorted(each.lower()) == sorted(name.lower()))
    return swapped[:_NAMES_SHOWN] or sorted(difflib.get_close_matches(name, links, n=_NAMES_SHOWN, cutoff=0.7))


def definition(network: Network) -> str:
    """Name the object that the user wrote."""
    return f"NetworkAttachmentDefinition {network.name}"
