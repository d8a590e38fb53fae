"""A ``Problem`` in the form in which it is stored and shown: in a NodeReport, a NodeConfig, and the JSON of commands.

A plugin's ``Problem`` is flat, and checked when it is built. The stored form wraps it in the agent's own words, and
keeps its fields as ``facts``. For example, if the device ``nic0`` has the cause
``Problem(reason="NoCarrier", message="eth1 has no carrier", links=("eth1",))``, the agent reports::

    reason: DeviceUnhealthy
    message: "nic0 is unhealthy: eth1 has no carrier"
    facts: {reason: NoCarrier, links: [eth1]}
"""

from typing import Final

import msgspec

from dragoman_kit.json_access import object_at, text_at

UNKNOWN: Final = "Unknown"
"""The reason of a problem of which only the text is known."""


class Facts(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The details of a problem for programs: the fields of a plugin's ``Problem``, and the agent's own.

    Plugins may send none, so their absence proves nothing.
    """

    reason: str = ""
    links: tuple[str, ...] = ()
    entries: tuple[str, ...] = ()
    evidence: str = ""
    advice: str = ""
    claim_uid: str = msgspec.field(default="", name="claimUID")
    """Set for a problem of one claim. Its events go to the claim's pods and not to the Node."""
    pod_uids: tuple[str, ...] = msgspec.field(default=(), name="podUIDs")
    addresses: tuple[str, ...] = ()
    pool: str = ""
    """The device pool that is empty."""
    missing_managers: tuple[str, ...] = msgspec.field(default=(), name="missingManagers")
    """The types of managers that have settings, but no plugin."""


type OptionalFacts = Facts | msgspec.UnsetType
NO_FACTS: Final = msgspec.UNSET
"""Stands for missing facts. It is false, and left out of JSON."""


class ReportedProblem(msgspec.Struct, frozen=True, kw_only=True):
    """A problem as an agent or the controller reports it, and as ``dragoman status`` shows it."""

    reason: str
    """A CamelCase constant. It becomes a metric label and an event reason, so it never holds a name."""
    message: str
    advice: str = ""
    facts: OptionalFacts = NO_FACTS
    """False if only the text is known."""

    @property
    def claim_uid(self) -> str:
        """The UID of the claim that it concerns, or ""."""
        return self.facts.claim_uid if self.facts else ""

    def __str__(self) -> str:
        return f"{self.message}; {self.advice}" if self.advice else self.message


def read_problems(stored: object) -> tuple[ReportedProblem, ...]:
    """Read a list of problems. Of a malformed problem, the valid fields are kept."""
    problems = converted(stored or (), tuple[ReportedProblem, ...])
    if problems is not None:
        return problems
    return tuple(map(_salvaged, stored if isinstance(stored, list) else [stored]))


def read_facts(stored: object) -> OptionalFacts:
    """Read facts. Malformed ones count as missing, since a part of them could mislead."""
    return converted(stored, Facts) or NO_FACTS


def converted[T](stored: object, kind: type[T]) -> T | None:
    """Return JSON data as this type, or None if it does not fit."""
    try:
        return msgspec.convert(stored, kind)
    except msgspec.ValidationError, UnicodeError:
        return None


def _salvaged(stored: object) -> ReportedProblem:
    # Dropping it would make its node look healthy.
    return ReportedProblem(
        reason=text_at(stored, "reason") or UNKNOWN,
        message=text_at(stored, "message") or "the NodeReport has a problem that cannot be read",
        advice=text_at(stored, "advice"),
        facts=read_facts(object_at(stored).get("facts")),
    )
