"""Finds ClusterConfigs that conflict in any cluster, because one selects every node of the other.

Each condition of a selector is about one label. So selectors are compared label by label, by trying the values that
they mention, one that they do not, and the label's absence.
"""

import itertools
from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from dragoman_hookspecs import ConfigWarning
from dragoman_kit.labels import LabelRequirement, LabelSelector

_OF_EVERY_AGENT: Final = (
    LabelRequirement(key="kubernetes.io/os", operator="In", values=("linux",)),
    LabelRequirement(key="kubernetes.io/hostname", operator="Exists"),
)
"""The labels that every node with an agent has."""
_UNMENTIONED: Final = "?"
"""Not a valid label value, so no selector has it."""


class Config(NamedTuple):
    """A ClusterConfig, and where it is written."""

    place: str
    name: str
    selector: LabelSelector


def warnings(configs: Sequence[Config]) -> Iterator[tuple[str, ConfigWarning]]:
    """Yield a place and a warning for each conflicting pair. It is no error: the two may be for different clusters."""
    for first, second in itertools.combinations(configs, 2):
        if first.name == second.name:  # copies, as in overlays
            continue
        for narrow, wide in ((second, first), (first, second)):
            if _covers(wide.selector, narrow.selector):
                text = (
                    f"overlaps ClusterConfig {wide.name}, which selects all of these nodes too, so the newer of the "
                    "two changes no node; make the selectors exclude each other, or use a ConfigFragment"
                )
                yield narrow.place, ConfigWarning("spec.nodeSelector", text)
                break


def _covers(wide: LabelSelector, narrow: LabelSelector) -> bool:
    """Return whether ``wide`` selects every agent's node that ``narrow`` selects."""
    premises = [*_conditions(narrow), *_OF_EVERY_AGENT]
    wanted = _conditions(wide)
    conditions = [*premises, *wanted]
    values = {_UNMENTIONED}.union(*(condition.values for condition in conditions))
    for key in {condition.key for condition in conditions}:
        samples = [{}, *({key: value} for value in values)]
        # Without a possible sample, ``narrow`` selects no node at all, which is no conflict.
        possible = [labels for labels in samples if _hold(premises, key, labels)]
        if not possible or not all(_hold(wanted, key, labels) for labels in possible):
            return False
    return True


def _conditions(selector: LabelSelector) -> list[LabelRequirement]:
    equal = (LabelRequirement(key=key, operator="In", values=(value,)) for key, value in selector.match_labels.items())
    return [*equal, *selector.match_expressions]


def _hold(conditions: Sequence[LabelRequirement], key: str, labels: dict[str, str]) -> bool:
    return all(condition.matches(labels) for condition in conditions if condition.key == key)
