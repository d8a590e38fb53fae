"""Runs the diagnosis of ``dragoman_kit.offers`` for commands, so that all of them name the same cause."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cached_property
from typing import Final, NamedTuple

from dragoman_hookspecs import Cause, ConfigWarning, Fault, JsonObject, ObjectKind, ObjectReader, RegisterChecks
from dragoman_kit.causes import NodeCauses
from dragoman_kit.commands import kinds
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.offers import Absence, Diagnosis, Lack, Need, Nodes, Offer, Wanted, diagnose, usable_offers

__all__ = ["Finding", "Survey", "add_check", "notes", "survey"]

_EVIDENCE: Final = kinds.pattern(kinds.NODES, kinds.NODE_REPORTS, kinds.RESOURCE_SLICES, kinds.DEVICE_CLASSES)
_MAX_CAUSES: Final = 3
"""For one network. A cause may name a node's own hardware, so it can differ on every node."""
_MAX_NOTES: Final = 10


class Finding(NamedTuple):
    """A known cause for which nodes do not offer a network."""

    absence: Absence
    cause: Cause
    is_total: bool
    """Whether no node offers it."""


class Survey:
    """What the nodes publish and report for one driver. Each kind is read once, and only if it is needed.

    With ``node``, the reports of all other nodes are left out.
    """

    def __init__(self, objects: ObjectReader, driver: str, *, node: str = "") -> None:
        self._node = node
        self._objects = objects
        self._driver = driver
        self._diagnoses: dict[Need, Diagnosis] = {}

    def diagnose(self, need: Need) -> Diagnosis:
        """Return where a need is met, and why not elsewhere."""
        nodes = self.nodes if need.selector else self._unlabelled
        need = nodes.simplified(need)
        if need not in self._diagnoses:
            self._diagnoses[need] = diagnose(need, self.offers.get(need.entry, ()), nodes)
        return self._diagnoses[need]

    def usable(self, need: Need) -> list[Offer]:
        """Return the devices that a pod can get."""
        return usable_offers(need, self.offers.get(need.entry, ()), self.nodes if need.selector else self._unlabelled)

    def findings(self, wanted: Wanted) -> list[Finding]:
        """Return the known causes, the most telling first. Without the nodes' reports there are none."""
        if not self._unlabelled.reports:
            return []
        diagnosis = self.diagnose(wanted.need)
        absences = diagnosis.absences
        if wanted.need.selector and self.nodes.labels is None:
            # Any of the nodes may be one that the selector does not match.
            absences = [each for each in absences if each.lack is not Lack.NO_LINK or each.is_everywhere]

        is_total = not diagnosis.usable and all(absence.lack is not Lack.UNKNOWN for absence in absences)
        known = [absence for absence in absences if absence.lack is not Lack.UNKNOWN]
        return [Finding(absence, absence.cause(wanted.words), is_total) for absence in known[:_MAX_CAUSES]]

    @cached_property
    def nodes(self) -> Nodes:
        """The nodes that have an agent, with their labels if those can be read."""
        bodies = self._objects.list(kinds.NODES) or ()
        labels = {text_at(body, "metadata", "name"): object_at(body, "metadata", "labels") for body in bodies}
        return Nodes(self._unlabelled.reports.values(), labels or None)

    @cached_property
    def offers(self) -> dict[str, list[Offer]]:
        """The published devices by entry."""
        by_entry = defaultdict(list)
        for body in self._objects.list(kinds.RESOURCE_SLICES) or ():
            if text_at(body, "spec", "driver") == self._driver:
                for offer in Offer.all_in(body):
                    by_entry[offer.entry].append(offer)
        return dict(by_entry)

    @cached_property
    def _unlabelled(self) -> Nodes:
        bodies = self._objects.list(kinds.NODE_REPORTS) or ()
        wanted = (body for body in bodies if self._node in ("", text_at(body, "spec", "nodeName")))
        return Nodes(report for body in wanted if (report := NodeCauses.of(body, self._driver)))


@once_per_reader
def survey(objects: ObjectReader, driver: str) -> Survey:
    """Return the survey that all plugins of a command share."""
    return Survey(objects, driver)


def notes(causes: Sequence[Cause]) -> Iterator[Cause]:
    """Yield the first causes, and count the rest. One node without a NIC can be a cause for every network."""
    yield from causes[:_MAX_NOTES]
    if len(causes) > _MAX_NOTES:
        yield Cause(text=f"{len(causes) - _MAX_NOTES} more notes on nodes that do not offer a network are not shown")


def add_check(
    request: RegisterChecks,
    register: Callable[[Callable[[Sequence[JsonObject]], list[list[Fault]]]], None],
    wanted_in: Callable[[Sequence[JsonObject], ObjectReader, str], Iterable[Iterable[Wanted]]],
) -> None:
    """Let ``config check`` compare networks with the nodes, if its input has their reports, as with ``--cluster``.

    ``register(check)`` adds the check for the kind that the user writes. ``wanted_in(bodies, objects, driver)`` returns
    the needs of each such object, which may be invalid; ``objects`` has the DeviceClasses.

    A network that no node offers gets a warning. Other causes are notes, because a node may lack a wire on purpose, and
    a group of nodes may be scaled to zero.
    """
    documents = _Documents()
    remarks: list[Cause] = []

    def check(bodies: Sequence[JsonObject]) -> list[list[Fault]]:
        faults: list[list[Fault]] = [[] for _ in bodies]
        # With the reports of several drivers, it is unknown which one serves a network.
        drivers = {text_at(body, "spec", "driver") for body in documents.list(kinds.NODE_REPORTS)}
        if len(drivers) > 1:
            remarks.append(Cause(text="networks are not compared with the nodes, which run several drivers"))
        if len(drivers) != 1:
            return faults

        (driver,) = drivers
        for own, parts in zip(faults, wanted_in(bodies, documents, driver), strict=True):
            for wanted in parts:
                if wanted.need.selector and survey(documents, driver).nodes.labels is None:
                    remarks.append(Cause(text=f"the nodes of {wanted.words.title} are not checked: no Node is known"))
                for absence, cause, is_total in survey(documents, driver).findings(wanted):
                    if is_total and absence.lack is not Lack.NO_NODE:
                        own.append(ConfigWarning("", _line(cause)))
                    else:
                        remarks.append(cause)
        return faults

    request.add_matching(_EVIDENCE, documents.collect)
    register(check)
    request.add_notes(lambda: map(_line, notes(remarks)))


def _line(cause: Cause) -> str:
    return "; ".join(filter(None, (cause.text, cause.advice)))


class _Documents:
    """An ``ObjectReader`` for the documents that a check has matched."""

    def __init__(self) -> None:
        self._bodies: Sequence[JsonObject] = ()

    def collect(self, bodies: Sequence[JsonObject]) -> Iterable[Iterable[Fault]]:
        self._bodies = bodies
        return [() for _ in bodies]

    def list(self, kind: ObjectKind, namespace: str = "") -> Sequence[JsonObject]:
        return [body for body in self._bodies if body.get("kind") == kind.kind]
