"""Reports the Networks whose new pods this node refuses, although it may publish their device.

Only the NodeReport tells the controller of such a Network, and thousands may be refused at once. A report holds few
causes, but many names for each. So the first causes are given in full, and the other Networks share a general one.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

from dragoman_hookspecs import Problem
from dragoman_kit.causes import ENTRY_CONFLICT, ON_SOME_LINKS, not_offered
from dragoman_kit.wording import some

_MOST_DETAILED: Final = 6


class Refusal(NamedTuple):
    """Why a fragment's Network cannot use some of its parents on this node."""

    manager: str
    network: str
    fragment: str
    """The name of the object."""
    evidence: str
    general_evidence: str
    """The same without names, so that it fits other Networks too."""
    is_total: bool
    """Whether no parent is left."""


class Refusals:
    """All of a node's refusals, grouped by cause."""

    def __init__(self, refusals: Iterable[Refusal] = ()) -> None:
        self._groups: defaultdict[tuple[str, str], list[Refusal]] = defaultdict(list)
        for refusal in refusals:
            is_detailed = len(self._groups) < _MOST_DETAILED or (refusal.manager, refusal.evidence) in self._groups
            self._groups[refusal.manager, refusal.evidence if is_detailed else refusal.general_evidence].append(refusal)

    def causes(self) -> Iterator[tuple[str, Problem]]:
        """Yield each cause with its manager."""
        for (manager, evidence), group in self._groups.items():
            yield manager, _cause(manager, evidence, group)

    def withheld(self) -> Iterator[tuple[Problem, list[str]]]:
        """Yield each cause with the names of its fragments. One that still has a parent ends in ``ON_SOME_LINKS``.

        They are not among the cause's own ``entries``, of which a report has only a few.
        """
        for (manager, evidence), group in self._groups.items():
            names = [each.fragment if each.is_total else each.fragment + ON_SOME_LINKS for each in group]
            yield _cause(manager, evidence, group), names


def _cause(manager: str, evidence: str, group: Iterable[Refusal]) -> Problem:
    networks = some(list(dict.fromkeys(each.network for each in group)))
    return not_offered(ENTRY_CONFLICT, f"{manager} devices of network {networks} are not offered", evidence)
