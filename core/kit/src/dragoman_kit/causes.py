"""Why a device is missing or unhealthy: managers build such a *cause*, and commands read it back from the cluster.

A cause is a ``Problem``. ``link_outage`` and ``not_offered`` build the common ones. The agent writes its causes to its
NodeReport, each with a sentence for people and optional ``facts`` for programs. ``NodeCauses`` reads them, and decides
by the facts alone. A plugin may send no facts; the sentence is then shown as it is. ``reports`` reads a whole report.

``DeviceOutage`` is the annotation by which a pod's event records when one of its devices did not work.
"""

import contextlib
import functools
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

import msgspec

from dragoman_hookspecs import JsonObject, Problem
from dragoman_kit._chain import NodeChain
from dragoman_kit._problems import UNKNOWN, Facts, OptionalFacts, ReportedProblem, read_facts, read_problems
from dragoman_kit.json_access import list_at
from dragoman_kit.wording import as_utf8

__all__ = [
    "ENTRY_CONFLICT",
    "HOST_USES_LINK",
    "ON_SOME_LINKS",
    "DeviceOutage",
    "NodeCauses",
    "NodeChain",
    "link_outage",
    "not_offered",
]

HOST_USES_LINK: Final = "HostUsesLink"
"""The reason of the cause that a Network leaves a link alone, because the node itself uses it."""
ENTRY_CONFLICT: Final = "EntryConflict"
"""The reason of the cause that an entry or a Network has lost a link, a VLAN or addresses to an earlier one."""
ON_SOME_LINKS: Final = "/some-links"
"""Among the withheld entries, follows the name of a fragment whose Network can still use another link of the node."""
_OUTAGE: Final = "dragoman.dev/outage"


def link_outage(message: str, *, down: Sequence[str] = (), no_carrier: Sequence[str] = ()) -> Problem:
    """Return the cause ``NoCarrier``, or ``LinkDown`` if all of the links are switched off, with advice for each."""
    steps = []
    if no_carrier:
        steps.append(f"check the cable and the switch port of {' and '.join(no_carrier)}")
    if down:
        steps.append(f"bring {' and '.join(down)} up on the node, unless the outage is intended")
    return Problem(
        reason="NoCarrier" if no_carrier else "LinkDown",
        message=as_utf8(message),
        advice=as_utf8(", or ".join(steps)),
        links=tuple(map(as_utf8, (*no_carrier, *down))),
    )


def not_offered(reason: str, headline: str, evidence: str, *, link: str = "", entries: Iterable[str] = ()) -> Problem:
    """Return a cause for ``Inventory.with_causes`` whose message is ``headline: evidence``. Empty names are dropped."""
    return Problem(
        reason=reason,
        message=as_utf8(f"{headline}: {evidence}"),
        evidence=as_utf8(evidence),
        links=(as_utf8(link),) if link else (),
        entries=tuple(filter(None, entries)),
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class DeviceOutage:
    """A period in which a pod's device did not work, as the pod's events record it."""

    device: str
    cause: str
    began: str
    """The start, in RFC 3339."""
    ended: str = ""
    """The end, in RFC 3339. Empty in the event that reports the start."""

    @classmethod
    def of(cls, annotations: Mapping[str, str]) -> DeviceOutage | None:
        """Read an event's annotations. Return None for another kind of event, or a malformed one."""
        try:
            return msgspec.json.decode(annotations.get(_OUTAGE, ""), type=cls)
        except msgspec.DecodeError, UnicodeError:
            return None

    def annotations(self) -> dict[str, str]:
        """Return the annotations of its event."""
        return {_OUTAGE: msgspec.json.encode(self).decode()}

    @property
    def period(self) -> str:
        """The times in words, such as ``from … to …``."""
        if self.began == self.ended:
            return f"for a moment at {self.began}"
        return f"from {self.began} to {self.ended}" if self.ended else f"from {self.began}, with no end reported"


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeCauses:
    """Why the node ``name`` lacks usable devices, according to its NodeReport.

    A cause that a plugin gave as text alone has the reason ``Unknown``.
    """

    name: str
    links: frozenset[str] | None
    """The node's links, or None if they are unknown."""
    unhealthy: Mapping[str, Problem]
    """Why devices are unhealthy, by device."""
    withheld: Mapping[str, Problem]
    """Why devices are withheld, by entry of the settings."""
    warnings: tuple[str, ...]
    """Managers' warnings that came as text alone, so that it is unknown which entry they concern."""
    absent: Mapping[tuple[str, str], Problem]
    """Why no device is in some device pool or from some manager, by a key such as ``("pool", "fast")``.

    The first part of a key is the attribute ``pool`` or ``deviceManager``.
    """
    left_to_host: Mapping[str, Problem] = field(default_factory=dict)
    """The causes ``HOST_USES_LINK``, by entry. Unlike ``withheld``, this also has entries with other devices."""

    @property
    def conflicts(self) -> set[str]:
        """The entries that have lost all devices to a conflict, and the fragments of Networks that have lost any."""
        lost = (key for key, cause in self.withheld.items() if cause.reason == ENTRY_CONFLICT)
        return {key.removesuffix(ON_SOME_LINKS) for key in lost}

    @classmethod
    def of(cls, report: JsonObject, driver: str) -> NodeCauses | None:
        """Read a report, or return None if it is another driver's. Malformed parts, as in a file, are skipped."""
        match report:
            case {"spec": {"driver": own, "nodeName": str(name)}, "status": dict(status)} if own == driver:
                return causes_in(name, status, read_problems(status.get("problems")))
        return None


def causes_in(node: str, status: JsonObject, problems: Sequence[ReportedProblem]) -> NodeCauses:
    """Read the causes from a report's status, whose ``problems`` have been read already."""
    links = status.get("links")
    withheld = _by_name(status.get("withheld"), "entries")
    return NodeCauses(
        name=node,
        links=_link_set(tuple(map(str, links))) if isinstance(links, list) else None,
        unhealthy=_by_name(status.get("unhealthy"), "devices"),
        withheld=withheld,
        warnings=tuple(problem.message for problem in problems if _is_text_only_warning(problem)),
        absent=_absent(problems),
        left_to_host=_left_to_host(problems, withheld),
    )


@functools.lru_cache(maxsize=64)
def _link_set(names: tuple[str, ...]) -> frozenset[str]:
    """Return one set for all nodes with the same links. That saves memory: with 300 VLANs a set takes 35 kB."""
    return frozenset(names)


def _by_name(groups: object, key: str) -> dict[str, Problem]:
    """Return the cause for each name that the report's groups list under ``key``."""
    causes: dict[str, Problem] = {}
    for group in list_at(groups):
        match group:
            case {"cause": str(message)} if message:
                cause = _as_cause(message, read_facts(group.get("facts")))
                causes |= dict.fromkeys(map(str, list_at(group, key)), cause)
    return causes


def _as_cause(message: str, facts: OptionalFacts) -> Problem:
    """Return a cause with its facts, or with only its message if the facts are missing or invalid."""
    if facts:
        with contextlib.suppress(ValueError):
            return Problem(
                reason=facts.reason or UNKNOWN,
                message=as_utf8(message),
                advice=facts.advice,
                links=facts.links,
                entries=facts.entries,
                evidence=facts.evidence,
            )
    return Problem(reason=UNKNOWN, message=as_utf8(message))


def _absent(problems: Iterable[ReportedProblem]) -> dict[tuple[str, str], Problem]:
    """Return ``NodeCauses.absent`` from the report's problems about empty pools and missing managers."""
    causes: dict[tuple[str, str], Problem] = {}
    for problem in problems:
        facts = problem.facts
        if facts and problem.message and (facts.pool or facts.missing_managers):
            cause = _as_cause(problem.message, Facts(reason=problem.reason, advice=problem.advice))
            if problem.reason == "EmptyPool" and facts.pool:
                causes["pool", facts.pool] = cause
            for manager in facts.missing_managers:
                causes.setdefault(("deviceManager", manager), cause)
    return causes


def _left_to_host(problems: Iterable[ReportedProblem], withheld: Mapping[str, Problem]) -> dict[str, Problem]:
    causes = {entry: cause for entry, cause in withheld.items() if cause.reason == HOST_USES_LINK}
    for problem in problems:
        if problem.facts and problem.message and problem.facts.reason == HOST_USES_LINK:
            causes |= dict.fromkeys(problem.facts.entries, _as_cause(problem.message, problem.facts))
    return causes


def _is_text_only_warning(problem: ReportedProblem) -> bool:
    return problem.reason == "DevicesNotOffered" and (not problem.facts or problem.facts == Facts())
