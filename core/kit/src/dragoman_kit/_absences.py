"""The causes for which nodes do not offer a network, and their wording. ``offers`` finds them."""

import enum
import shlex
from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from typing import Final

from dragoman_hookspecs import Cause
from dragoman_kit.causes import NodeCauses
from dragoman_kit.link_names import split_vlan_link
from dragoman_kit.wording import similar_names, some

_NAMES_SHOWN: Final = 3
_LINKS_SHOWN: Final = 8


class Lack(enum.IntEnum):
    """A kind of cause. The lower it is, the nearer the node comes to offering the network."""

    UNHEALTHY = enum.auto()
    SMALL_MTU = enum.auto()
    WITHHELD = enum.auto()
    """The node reports why, such as a missing manager, a rival, or a link that it keeps for itself."""
    NO_LINK = enum.auto()
    NO_NODE = enum.auto()
    """The selector matches no node that has an agent."""
    UNKNOWN = enum.auto()
    """Nothing shows why, as while the node has not read the fragment yet."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Words:
    """What the user calls the parts of a network."""

    title: str
    """Such as ``network lan``."""
    link_key: str = "the link's name"
    """Where the link is named."""
    selector_key: str = "nodeSelector"
    """What chooses the nodes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Absence:
    """The nodes that do not offer a network for the same cause."""

    lack: Lack
    nodes: tuple[str, ...] = ()
    """In alphabetical order."""
    is_everywhere: bool = False
    """Whether these are all nodes that are to offer the network."""
    is_narrowed: bool = False
    """Whether a selector leaves out other nodes, which may well have the link."""
    evidence: str = ""
    """What holds on these nodes, unless they lack the link."""
    reason: str = ""
    """The reason of the cause that the nodes report, if they do."""
    link: str = ""
    """The link that they lack."""
    hint: str = ""
    """What they have instead."""
    advice: str = ""

    @property
    def why(self) -> str:
        """The cause as a clause that can follow "on this node,"."""
        if self.lack is Lack.NO_LINK:
            return f"there is no link {self.link}"
        return self.evidence or "the agent publishes no device, and reports no cause"

    def among(self, nodes: Collection[str]) -> Absence | None:
        """Return the part that concerns these nodes, or None."""
        kept = tuple(node for node in self.nodes if node in nodes)
        return replace(self, nodes=kept, is_everywhere=self.is_everywhere and kept == self.nodes) if kept else None

    def summary(self, words: Words, names: int = _NAMES_SHOWN) -> str:
        """Return the cause for a reader who knows the network, with at most this many names of nodes."""
        if self.lack is Lack.NO_NODE:
            return f"{words.selector_key} matches no node"
        # Only a node knows why it leaves its own link at a small MTU.
        if not self.is_everywhere or (self.lack is Lack.SMALL_MTU and self.reason):
            return f"on {self._nodes(names)}, {self.why}"

        if self.lack is Lack.NO_LINK:
            text = f"{self._none} has {self.link}"
        elif self.lack is Lack.UNHEALTHY:
            text = f"no node has a healthy device; on {self._nodes(names)}: {self.why}"
        else:
            text = self.why if self.lack is Lack.SMALL_MTU else f"no node offers it: {self.why}"
        return "; ".join(filter(None, (text, self.hint, self.advice)))

    def cause(self, words: Words) -> Cause:
        """Return the cause as a sentence about the network, with advice. It names no nodes if it holds for all."""
        if self.lack is Lack.NO_NODE:
            text = f"{words.title} is not offered: {self.summary(words)}"
            advice = f"correct {words.selector_key}, or label the nodes"
        elif self.lack is Lack.NO_LINK:
            verb = "lack" if len(self.nodes) > 1 else "lacks"
            lacking = f"{self._none} has" if self.is_everywhere else f"{self._nodes()} {verb}"
            text = f"{words.title} needs link {self.link}, which {lacking}" + (f" ({self.hint})" if self.hint else "")
            advice = f"correct {words.link_key}, or create the link on the nodes"
        else:
            state = "usable" if self.lack in (Lack.SMALL_MTU, Lack.UNHEALTHY) else "offered"
            text = f"{words.title} is not {state} on {'any node' if self.is_everywhere else self._nodes()}: {self.why}"
            advice = f"remove that cause, or change {words.title}"
        return Cause(text=text, advice=self.advice or advice, nodes=() if self.is_everywhere else self.nodes)

    @property
    def _none(self) -> str:
        return "none of its nodes" if self.is_narrowed else "no node"

    def _nodes(self, names: int = _NAMES_SHOWN) -> str:
        return f"{'nodes' if len(self.nodes) > 1 else 'node'} {some(self.nodes, names)}"


def missing_link_advice(missing: str, nodes: Sequence[NodeCauses]) -> tuple[str, str]:
    """Return a hint from the links that these nodes have instead, and advice. Both may be ""."""
    links: Counter[str] = Counter()
    for own, count in Counter(node.links or frozenset() for node in nodes).items():
        links.update(dict.fromkeys(own - {"lo"}, count))

    trunk, vlan = split_vlan_link(missing)
    if vlan and trunk in links:
        command = shlex.join(["ip", "link", "add", missing, "link", trunk, "type", "vlan", "id", str(vlan)])
        return f"there is only {trunk}", f"create the VLAN link on the nodes, as with: {command}"

    # Link names are so short that eth0 to eth9 are all similar, so a name with swapped letters comes first.
    swapped = sorted(link for link in links if sorted(link.lower()) == sorted(missing.lower()))
    if near := swapped[:_NAMES_SHOWN] or sorted(similar_names(missing, sorted(links), cutoff=0.7)):
        return f"did you mean {' or '.join(near)}?", ""

    commonest_first = sorted(links, key=lambda link: (-links[link], link))
    shown = [*sorted(commonest_first[:_LINKS_SHOWN]), *commonest_first[_LINKS_SHOWN:]]
    return f"the links there are {some(shown, _LINKS_SHOWN)}" if shown else "", ""
