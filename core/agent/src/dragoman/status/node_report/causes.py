"""Builds the part of a NodeReport that says why the node offers no usable device, for ``explain`` and controllers.

It lists the node's links, its unhealthy devices, and the *entries* (named items in a manager's settings) that have no
published device. Each list is bounded, and a note says what did not fit.

A ``Decision`` says whether a device is published, or has the ``refusal`` if not.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

import msgspec

from dragoman.devices.publication import Decision
from dragoman.model.causes import devices_not_offered
from dragoman.model.devices.host_links import moved_link
from dragoman.status.api_objects import CauseGroup, DeviceCauses
from dragoman.status.views import DeviceView
from dragoman_hookspecs import Health
from dragoman_kit._problems import OptionalFacts
from dragoman_kit.entries import ATTRIBUTE
from dragoman_kit.redaction import redact_text
from dragoman_kit.reports import ReportedProblem

_MAX_LINKS, _MAX_CAUSES, _MAX_NAMES, _MAX_TEXT = 512, 20, 256, 512
"""The report's limits: links, causes in each list, names for each cause, and characters of a cause's message."""
_OF_A_POD: Final = re.compile(r"(?!enx).*(-[0-9a-f]{6}|[0-9a-f]{7}(_h)?)")
"""The names of host links that were created for a pod, which CNI plugins and the managers end with a hash.

Listing these links would cost a write of the report for each pod. ``enx`` and a MAC is udev's name for a real NIC.
"""


def device_causes(
    links: Sequence[str] | None,
    decisions: Sequence[Decision],
    devices: Sequence[DeviceView],
    warnings: Sequence[ReportedProblem],
    left_out: Mapping[str, ReportedProblem],
) -> DeviceCauses:
    """Return the causes for the NodeReport.

    ``links`` are the names of the host's links, or None if they cannot be read. ``warnings`` come from the managers'
    scans. ``left_out`` has the entries of ConfigFragments that were not passed to a manager, each with the reason.
    """
    unhealthy = {
        device.device: ReportedProblem(reason="DeviceUnhealthy", message=device.note, facts=device.facts)
        for device in devices
        if device.published and device.health is Health.UNHEALTHY
    }
    withheld = _withheld_entries(decisions, warnings, left_out)
    notes = [*_overflow_note(unhealthy, "unhealthy devices"), *_overflow_note(withheld, "entries without a device")]

    own_links = None if links is None else _own_links(links, decisions, warnings)
    if own_links and len(own_links) > _MAX_LINKS:
        own_links = None  # With a truncated list, readers would conclude that the node lacks the other links.
        notes.append(
            f"the NodeReport cannot list more than {_MAX_LINKS} links, so a network's events may not name a missing one"
        )

    return DeviceCauses(
        notes=tuple(notes),
        links=own_links,
        unhealthy=tuple(CauseGroup(cause=why, facts=facts, devices=names) for why, facts, names in _grouped(unhealthy)),
        withheld=tuple(CauseGroup(cause=why, facts=facts, entries=names) for why, facts, names in _grouped(withheld)),
    )


def _own_links(
    links: Sequence[str], decisions: Sequence[Decision], warnings: Sequence[ReportedProblem]
) -> tuple[str, ...]:
    """Return the names of the node's own links, without those that were created for pods."""
    # Leave out the links of devices and those with a pod's hash. A host link that a device moves into its pod is added
    # back, because it belongs to the node even while it is away.
    created = {decision.device.attributes.get("kernelIfName") for decision in decisions}
    names = {name for name in links if name not in created and not _OF_A_POD.fullmatch(name)}
    names |= {link for decision in decisions if (link := moved_link(decision.device))}

    # A link that a manager names is the node's own, even if its name ends like a hash, as br-100200 does.
    parents = {link for decision in decisions for link in decision.device.depends_on}
    at_fault = {link for warning in warnings if warning.facts for link in warning.facts.links}
    names |= (parents | at_fault).intersection(links)
    return tuple(sorted(names))


def _withheld_entries(
    decisions: Sequence[Decision], warnings: Sequence[ReportedProblem], left_out: Mapping[str, ReportedProblem]
) -> dict[str, ReportedProblem]:
    """Return a cause for each entry that has no published device."""
    causes, offered = {}, set()
    # A manager's warning overrides a device's refusal, and ``left_out`` overrides both.
    for decision in decisions:
        entry = str(decision.device.attributes.get(ATTRIBUTE, ""))
        if decision.refusal:
            causes[entry] = devices_not_offered(decision.refusal)
        else:
            offered.add(entry)

    for warning in warnings:
        if facts := warning.facts:
            # The entries are removed from the facts, so that equal causes of different entries are grouped as one.
            shared = devices_not_offered(facts.evidence or warning.message, msgspec.structs.replace(facts, entries=()))
            causes |= dict.fromkeys(facts.entries, shared)

    causes |= left_out
    return {entry: cause for entry, cause in causes.items() if entry and entry not in offered}


def _overflow_note(causes: Mapping[str, ReportedProblem], what: str) -> Iterator[str]:
    """Yield a note if the causes do not all fit into the report."""
    listed = sum(len(names) for _, _, names in _grouped(causes))
    if count := len(causes) - listed:
        yield f"the NodeReport has no room for the causes of {count} of {len(causes)} {what}; run dragoman status there"


def _grouped(causes: Mapping[str, ReportedProblem]) -> Iterator[tuple[str, OptionalFacts, tuple[str, ...]]]:
    """Group devices or entries by their cause. Yield each group's message, facts and names, while there is room."""
    names_by_cause = defaultdict(list)
    for name in sorted(causes):
        names_by_cause[causes[name]].append(name)

    # A cause with many names is split into chunks. Sorting by offset lists every cause's first chunk before any second.
    chunks = []
    for cause, names in names_by_cause.items():
        chunks += [(offset, cause) for offset in range(0, len(names), _MAX_NAMES)]
    chunks.sort(key=lambda chunk: chunk[0])

    for offset, cause in chunks[:_MAX_CAUSES]:
        names = names_by_cause[cause][offset : offset + _MAX_NAMES]
        yield redact_text(cause.message)[:_MAX_TEXT], cause.facts, tuple(names)
