"""Finds the names and values that a claim or class asks for and no device has, and what was probably meant.

It starts from the *rejections* on one node. A rejection is a part of a CEL selector that is false, or fails, for some
devices. Each name that this part reads, and each value that it expects, is compared with what the devices of all nodes
publish. The names in constraints and capacity requests are checked in the same way.

A ``Read`` is one thing that a selector reads: its ``path``, such as ``("attributes", DOMAIN, "vlan")``, and the values
that it is ``expected`` to have.
"""

import json
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from typing import Final, NamedTuple

from dragoman_allocator.allocation import Check
from dragoman_allocator.cel.reads import Read, reads
from dragoman_allocator.objects import Attribute
from dragoman_allocator.reasons import Finding, RequestReasons
from dragoman_explain._causes.node_facts import ClusterFacts
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import NodeOutcome, Rejection, Report, State
from dragoman_explain._waiting.selectors import SELECTOR_CHECKS
from dragoman_hookspecs import Cause
from dragoman_kit.wording import similar_names, some

_CUTOFF: Final = 0.65
"""The least similarity, from 0 to 1, of a misspelt name. It is low enough for a three-letter name with two swapped."""
_DRIVER_CUTOFF: Final = 0.83
"""The least similarity of a misspelt driver name. It is higher, because one vendor's drivers have similar names."""
_NOUNS: Final = {"attributes": "attribute", "capacity": "capacity"}
"""The sections of a device that a selector can read, with the word for one of their entries."""
_RECREATE: Final = "(recreate the claim or template: its spec is immutable)"


class Misspelling(Cause):
    """A cause that is a guess, so the answer keeps the nodes' own reasons."""


class _Name(NamedTuple):
    """The qualified name of an attribute or a capacity."""

    section: str
    """``attributes`` or ``capacity``."""
    domain: str
    identifier: str

    @classmethod
    def of(cls, section: str, key: str, driver: str) -> _Name:
        domain, _, identifier = key.rpartition("/")
        return cls(section, domain or driver, identifier)

    def __str__(self) -> str:
        return f"{self.domain}/{self.identifier}"

    @property
    def in_cel(self) -> str:
        return f'device.{self.section}["{self.domain}"].{self.identifier}'


@dataclass(frozen=True, slots=True)
class _Published:
    """A name's ``key`` as slices spell it, and the values that devices have for an attribute."""

    key: str
    values: set[str | int]


class Misspellings:
    """Finds misspelt names and values by comparison with the devices of all nodes.

    What only one node lacks is not misspelt.
    """

    def __init__(self, cluster: ClusterState, facts: ClusterFacts) -> None:
        self._facts = facts
        self._slices = cluster.slices
        self._by_driver: dict[str, dict[_Name, _Published]] = {}

    def find(self, report: Report, explained: Collection[str], correct: Collection[str]) -> list[Cause]:
        """Return the causes for a pod, claim or template that fits on no node.

        The ``explained`` nodes are skipped, because a plugin or its settings already account for the missing devices
        there. The names and values in ``correct`` are known to exist.
        """
        nodes = [node for node in report.nodes if node.node not in explained]
        if report.state is State.FITS or report.blocked or not nodes:
            return []

        # Examine one node: one on which a selector fails with an error, or else the one that comes nearest to fitting.
        node = next((candidate for candidate in nodes if candidate.fatal), nodes[0])
        # A class that a plugin has generated is skipped, because the user has not typed its selectors.
        generated = {origin.name for origin in report.origins if origin.kind == "DeviceClass"}
        causes: list[Cause] = []
        for rejection in _decisive_rejections(node):
            if rejection.device_class not in generated:
                for read in reads(rejection.program):
                    if not any(value in correct for value in read.expected):
                        causes += self._of_selector(rejection, read, _values_in_class(report, rejection), correct)

        for request in node.unsatisfied_requests:
            if not request.fits and request.device_class not in generated:
                causes += self._of_request(request)
        return list(dict.fromkeys(causes))

    def _of_selector(
        self, rejection: Rejection, read: Read, in_class: Collection[str], correct: Collection[str]
    ) -> Iterator[Cause]:
        """Check one thing that a selector reads: the driver, an attribute or a capacity.

        ``in_class`` are the values that devices of the request's class have, as CEL literals.
        """
        match read.path:
            case ["driver"]:
                drivers = {slice_.spec.driver for slice_ in self._slices}
                # A driver that is unlike all others is not installed, or publishes nothing.
                near = [driver for driver in read.expected if similar_names(driver, drivers, cutoff=_DRIVER_CUTOFF)]
                yield from _unknown_values(rejection, "driver", near, drivers)
            case [section, domain, identifier] if section in _NOUNS:
                name = _Name(section, domain, identifier)
                published = self._published({*rejection.drivers, domain})
                if name in published:
                    yield from _unknown_values(rejection, identifier, read.expected, published[name].values, in_class)
                    return
                meant = _nearest(name, {*published, *self._declared(domain)} - {name})
                # A known identifier is no typo, but it may still stand in the wrong section or domain.
                if meant and (meant.identifier == identifier or identifier not in correct):
                    yield _unknown_name(rejection, name, meant)

    def _declared(self, domain: str) -> Iterator[_Name]:
        """Yield the attributes of the driver's managers, also of those that publish no device."""
        if domain == self._facts.driver:
            for identifiers in self._facts.attributes.values():
                yield from (_Name("attributes", domain, identifier) for identifier in identifiers or ())

    def _of_request(self, request: RequestReasons) -> Iterator[Cause]:
        """Check the names in constraints and capacity requests that the best-fitting device lacks.

        That is done only if the device passes the selectors.
        """
        for device in request.devices[:1]:
            if SELECTOR_CHECKS.isdisjoint(other.check for other in device.findings):
                for finding in device.findings:
                    driver, _pool, _name = device.device
                    yield from self._of_finding(request.request, finding, driver)

    def _of_finding(self, request: str, finding: Finding, driver: str) -> Iterator[Cause]:
        """Check the names in a ``finding``, which is one check that a device of this driver fails."""
        if finding.check is Check.CONSTRAINT:
            name = _Name.of("attributes", finding.data["attribute"], driver)
            meant = _nearest(name, self._of_driver(driver))
            if meant and meant != name and meant.section == name.section:
                yield Misspelling(
                    text=f"a constraint compares the attribute {name}, which no device for request {request} has "
                    f"(did you mean {meant}?)",
                    advice=f"use a name that the devices of all its requests have {_RECREATE}",
                )

        # "missing" lists the capacities that the request asks for and the device lacks.
        for key in finding.data.get("missing", ()):
            keys = {name: entry.key for name, entry in self._of_driver(driver).items() if name.section == "capacity"}
            # Before Kubernetes 1.38, a request must spell it as the slice does, with or without the domain.
            if key in keys.values():
                continue
            if meant := _nearest(_Name.of("capacity", key, driver), keys):
                yield Misspelling(
                    text=f"request {request} asks for the capacity {key}, which no device for it has "
                    f"(did you mean {keys[meant]}?)",
                    advice=f"write {keys[meant]} in capacity.requests {_RECREATE}",
                )

    def _published(self, drivers: Iterable[str]) -> dict[_Name, _Published]:
        merged: dict[_Name, _Published] = {}
        for driver in sorted(drivers):
            for name, entry in self._of_driver(driver).items():
                merged.setdefault(name, _Published(entry.key, set())).values.update(entry.values)
        return merged

    def _of_driver(self, driver: str) -> dict[_Name, _Published]:
        """Return the attributes and capacities that one driver's devices have."""
        if driver not in self._by_driver:
            published = self._by_driver[driver] = {}
            specs = [slice_.spec for slice_ in self._slices if slice_.spec.driver == driver]
            for device in (listed for spec in specs for listed in spec.devices or ()):
                for key, attribute in (device.attributes or {}).items():
                    entry = published.setdefault(_Name.of("attributes", key, driver), _Published(key, set()))
                    entry.values.update(_values(attribute))
                for key in device.capacity or ():
                    published[_Name.of("capacity", key, driver)] = _Published(key, set())
        return self._by_driver[driver]


def _values(attribute: Attribute) -> list[str | int]:
    scalars = [value for value in (attribute.string, attribute.int_, attribute.bool_) if value is not None]
    return [*scalars, *(attribute.strings or ()), *(attribute.ints or ())]


def _decisive_rejections(node: NodeOutcome) -> list[Rejection]:
    """Return the rejections that are errors, or that leave a request no device that it could wait for."""
    if errors := [rejection for rejection in node.rejections if rejection.error]:
        return errors
    # A device that fits, or that fails only a check after the selectors, shows that the selectors are right.
    if any(request.fits or request.causes.keys() - SELECTOR_CHECKS for request in node.unsatisfied_requests):
        return []
    # If the user may not read everything, any of the node's rejections may be the decisive one.
    unsatisfied = {(request.claim, request.request) for request in node.unsatisfied_requests}
    return [
        rejection
        for rejection in node.rejections
        if node.limited_by_rbac or (rejection.claim, rejection.request) in unsatisfied
    ]


def _values_in_class(report: Report, rejection: Rejection) -> set[str]:
    """Return the values, as CEL literals, that the rejecting selector has read from devices on any node.

    A request's own selector sees only the devices of its class. For a class's selector the result is empty.
    """
    if rejection.device_class:
        return set()
    literals: set[str] = set()
    for node in report.nodes:
        for other in node.rejections:
            if (other.claim, other.selector, other.part) == (rejection.claim, rejection.selector, rejection.part):
                literals.update(*other.values.values())
    return literals


def _nearest(name: _Name, known: Collection[_Name]) -> _Name | None:
    """Return the name with the most similar identifier, if possible in the same section and domain."""
    similar = similar_names(name.identifier, sorted({other.identifier for other in known}), cutoff=_CUTOFF)
    namesakes = sorted(other for other in known if other.identifier in similar[:1])
    return min(namesakes, key=lambda other: (other.section != name.section, other.domain != name.domain), default=None)


def _unknown_name(rejection: Rejection, name: _Name, meant: _Name) -> Cause:
    """Return the cause for a selector that reads ``name`` in place of ``meant``. It shows only what differs."""
    if meant.section != name.section:
        written, hint = name.identifier, f"the {_NOUNS[meant.section]} {meant.identifier}"
    elif meant.domain != name.domain:
        written, hint = str(name), str(meant)
    else:
        written, hint = name.identifier, meant.identifier

    fails = f", and fails with '{rejection.error}'" if rejection.error else ""
    return Misspelling(
        text=f"{_owner(rejection)} reads the {_NOUNS[name.section]} {written}, which no device of "
        f"{some(sorted(rejection.drivers))} has (did you mean {hint}?){fails}",
        advice=f"if so, write {meant.in_cel} in {_place(rejection)}",
    )


def _unknown_values(
    rejection: Rejection,
    what: str,
    expected: Collection[str],
    known: Collection[str | int],
    in_class: Collection[str] = (),
) -> Iterator[Cause]:
    """Yield a cause for each value that a selector expects of ``what``, unless a device has one of those values.

    ``known`` are the values of all devices. Hints prefer those in ``in_class``, which the class's devices have.
    """
    if not known or any(wanted in known for wanted in expected):
        return

    candidates = [candidate for candidate in known if _literal(candidate) in in_class] or known
    owners = "they" if len(candidates) == len(known) else "those of its class"
    literals = {str(candidate): _literal(candidate) for candidate in candidates}
    for value in expected:
        if similar := similar_names(value, sorted(literals), cutoff=_CUTOFF):
            hint = f"did you mean {literals[similar[0]]}?"
        else:
            hint = f"{owners} have {some(sorted(literals.values()))}"
        yield Misspelling(
            text=f"{_owner(rejection)} selects {what} {_literal(value)}, which no device has ({hint})",
            advice=f"correct {_place(rejection)}; if it is right, check why no node publishes such a device",
        )


def _literal(value: str | int) -> str:
    return json.dumps(value, ensure_ascii=False)


def _owner(rejection: Rejection) -> str:
    return f"class {rejection.device_class}" if rejection.device_class else f"request {rejection.request}"


def _place(rejection: Rejection) -> str:
    return rejection.selector if rejection.device_class else f"{rejection.selector} {_RECREATE}"
