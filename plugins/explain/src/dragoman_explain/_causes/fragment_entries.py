"""Says why a node has no device of an entry that a hand-written ConfigFragment has."""

from collections import defaultdict
from functools import cached_property
from typing import Final

from dragoman_explain._fragments import wanted_in
from dragoman_hookspecs import DragomanError, ObjectReader, Problem
from dragoman_kit.commands import kinds, offers
from dragoman_kit.offers import Absence, Lack, Wanted, Words

_BYSTANDER: Final = "NotConfigured"
"""The reason for a node that was never meant to have the entry."""


class FragmentEntries:
    """The entries of hand-written fragments. They are read, and each is diagnosed, only when a subject asks for one."""

    def __init__(self, objects: ObjectReader, driver: str) -> None:
        self._objects = objects
        self._driver = driver
        self._problems: dict[str, dict[str, Problem]] = {}

    def __contains__(self, entry: str) -> bool:
        return entry in self._by_entry

    def why_absent(self, entry: str, node: str) -> Problem | None:
        """Return why a node publishes no device of the entry, or None if that is unknown."""
        if entry not in self:
            return None
        survey = offers.survey(self._objects, self._driver)
        if entry not in self._problems:
            problems = self._problems[entry] = {}
            for need, words in self._by_entry[entry]:
                for absence in survey.diagnose(need).absences:
                    if absence.lack in (Lack.NO_LINK, Lack.WITHHELD):
                        problems |= dict.fromkeys(absence.nodes, _problem(absence, words))
        if problem := self._problems[entry].get(node):
            return problem

        parts = self._by_entry[entry]
        if any(not need.selector or node in survey.nodes.selected(need.selector) for need, _ in parts):
            return None
        if node not in survey.nodes.reports:
            return None
        need, words = parts[0]
        matches = "does not match" if survey.nodes.selected(need.selector) else "matches no node"
        message = f"{words.title} does not apply: its nodeSelector {matches}"
        return Problem(reason=_BYSTANDER, message=message, advice="correct nodeSelector, or label the nodes")

    @cached_property
    def _by_entry(self) -> dict[str, list[Wanted]]:
        by_entry = defaultdict(list)
        try:
            fragments = self._objects.list(kinds.CONFIG_FRAGMENTS) or ()
        except DragomanError:
            return {}
        for wanted in (wanted for body in fragments for wanted in wanted_in(body)):
            by_entry[wanted.need.entry].append(wanted)
        return dict(by_entry)


def _problem(absence: Absence, words: Words) -> Problem:
    hint = f" ({absence.hint})" if absence.hint else ""
    message = f"{words.title} is not offered: {absence.why}{hint}"
    return Problem(reason=absence.reason or "NoParent", message=message, advice=absence.cause(words).advice)
