"""Validate ``spec.devices`` of a claim or template by the handwritten rules: requests, constraints, configuration.

*Handwritten* rules are those that Kubernetes has as Go code. It generates others from tags on its API types.
``covered`` marks an error that is dropped if a generated rule reports it too. A ``Budget`` compiles CEL expressions and
limits their estimated cost. Each check takes a plain JSON value and its path, and returns the errors.

``formats.listed`` checks a list's length and each of its items. ``formats.unique`` also rejects duplicates, and
``formats.repeated`` does only that, with ``by_rule=False`` if no generated rule does the same.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final, Self

from dragoman_allocator import names
from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation import formats, opaque, tolerations
from dragoman_allocator.validation.errors import (
    Errors,
    complaints,
    covered,
    invalid,
    not_supported,
    required,
)
from dragoman_allocator.validation.expressions import Budget, Compiler

MOST_REQUESTS: Final = 32
MOST_SUBREQUESTS: Final = 8
MOST_CONSTRAINTS: Final = 32
MOST_CONFIGS: Final = 32
MOST_SELECTORS: Final = 32

_ONE_OF: Final = "exactly one of `exactly` or `firstAvailable` is required"
_NO_REQUEST: Final = (
    "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"
)
_NO_CONSTRAINT: Final = (
    'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set'
)
_UNUSED: Final = (
    "must be referenced by at least one matchAttribute or distinctAttribute constraint targeting this request"
)


def claim(spec: JsonObject, path: str, features: Features, compiler: Compiler) -> Errors:
    """Check the spec of a claim or of a template; ``path`` is that of ``devices``."""
    devices = spec["devices"]
    constraints = devices.get("constraints", [])
    rules = _Requests(Budget(compiler), _constrained(constraints), features)
    known = References.of(spec)

    errors = formats.unique(devices.get("requests", []), f"{path}.requests", MOST_REQUESTS, rules.request)
    errors += formats.listed(
        constraints,
        f"{path}.constraints",
        MOST_CONSTRAINTS,
        lambda constraint, at: _constraint(constraint, at, known, features),
    )
    errors += formats.listed(
        devices.get("config", []),
        f"{path}.config",
        MOST_CONFIGS,
        lambda entry, at: config(entry, at, known, stored=False),
    )
    return errors + rules.budget.total(path)


@dataclass(frozen=True, slots=True)
class References:
    """What constraints, configurations and results may name: requests, and subrequests as ``request/subrequest``."""

    subrequests: dict[str, frozenset[str]]
    """The names of each request's subrequests, by the request's name."""

    @classmethod
    def of(cls, spec: JsonObject) -> Self:
        """Read the names from a claim's spec. If several requests have the same name, the last one counts."""
        subrequests = {}
        for request in spec["devices"].get("requests", []):
            subrequest_names = (subrequest.get("name", "") for subrequest in request.get("firstAvailable", []))
            subrequests[request.get("name", "")] = frozenset(subrequest_names)
        return cls(subrequests)

    def check(self, name: str, path: str) -> Errors:
        """Check that ``name`` is well formed, and names a request or subrequest of the claim."""
        parts = name.split("/")
        if len(parts) > 2:
            return [invalid(path, name, _NO_REQUEST)]

        errors = [error for part in parts for error in formats.label(part, path)]
        subrequests = self.subrequests.get(parts[0])
        if subrequests is None or not subrequests.issuperset(parts[1:]):
            errors.append(invalid(path, name, _NO_REQUEST))
        return errors


def config(value: JsonObject, path: str, known: References, *, stored: bool) -> Errors:
    """Check a configuration of a claim or of an allocation."""
    errors = formats.unique_texts(value.get("requests", []), f"{path}.requests", MOST_REQUESTS, known.check)
    return errors + opaque.configuration(value, path, stored=stored)


def selectors(entries: list[JsonObject], path: str, budget: Budget | None) -> Errors:
    """Check selectors. Pass no budget for selectors that are already stored: their expressions are not compiled."""

    def selector(value: JsonObject, at: str) -> Errors:
        if "cel" not in value:
            return [required(f"{at}.cel")]
        expression = value["cel"].get("expression", "")
        return [] if budget is None else budget.selector(expression, f"{at}.cel.expression")

    return formats.listed(entries, path, MOST_SELECTORS, selector)


def _constrained(constraints: Iterable[JsonObject]) -> dict[str, set[str]]:
    """Return the attributes that constraints name, by request; ``""`` stands for all requests."""
    attributes: dict[str, set[str]] = {}
    for constraint in constraints:
        attribute = constraint.get("matchAttribute", constraint.get("distinctAttribute"))
        if attribute is not None:
            for name in constraint.get("requests") or [""]:
                attributes.setdefault(name, set()).add(attribute)
    return attributes


def _constraint(value: JsonObject, path: str, known: References, features: Features) -> Errors:
    errors = formats.unique_texts(value.get("requests", []), f"{path}.requests", MOST_REQUESTS, known.check)
    for name in ("matchAttribute", "distinctAttribute"):
        if name in value:
            return errors + formats.fully_qualified(value[name], f"{path}.{name}", features)
    if features.on("DRAConsumableCapacity"):
        return [*errors, required(path, _NO_CONSTRAINT)]
    return [*errors, required(f"{path}.matchAttribute")]


@dataclass(frozen=True, slots=True)
class _Requests:
    """Checks the requests of one claim, which share a CEL cost budget and the claim's constraints."""

    budget: Budget
    constrained: dict[str, set[str]]
    """The attributes that constraints compare, by request; ``""`` stands for all requests."""
    features: Features

    def request(self, value: JsonObject, path: str) -> Errors:
        name = value.get("name", "")
        errors = formats.label(name, f"{path}.name")

        subrequests = value.get("firstAvailable", [])
        if "exactly" in value and subrequests:
            return [*errors, invalid(path, None, f"{_ONE_OF}, but multiple fields are set")]
        if subrequests:
            return errors + formats.unique(
                subrequests,
                f"{path}.firstAvailable",
                MOST_SUBREQUESTS,
                lambda subrequest, at: self._subrequest(subrequest, at, name),
            )
        if "exactly" in value:
            exactly, inner = value["exactly"], f"{path}.exactly"
            return errors + _class(exactly, inner) + self._common_fields(exactly, inner, name)
        return [*errors, required(path, _ONE_OF)]

    def _subrequest(self, value: JsonObject, path: str, parent: str) -> Errors:
        name = value.get("name", "")
        errors = formats.label(name, f"{path}.name") + covered(_class(value, path))
        return errors + self._common_fields(value, path, f"{parent}/{name}")

    def _common_fields(self, value: JsonObject, path: str, name: str) -> Errors:
        """Check the fields that an exact request and a subrequest have in common."""
        errors = selectors(value.get("selectors", []), f"{path}.selectors", self.budget)
        errors += self._derived(value.get("derivedAttributes", []), f"{path}.derivedAttributes", name)
        errors += _mode(value, path)
        for index, toleration in enumerate(value.get("tolerations", [])):
            errors += tolerations.toleration(toleration, f"{path}.tolerations[{index}]")
        capacities = value.get("capacity", {}).get("requests", {})
        return errors + formats.capacity_names(capacities, f"{path}.capacity.requests", self.features)

    def _derived(self, attributes: list[JsonObject], path: str, name: str) -> Errors:
        """Check the attributes that the request ``name`` computes with CEL. A constraint must use each of them."""
        parent = name.partition("/")[0]
        used: set[str] = set()
        for request in ("", name, parent):
            used |= self.constrained.get(request, set())

        def attribute(value: JsonObject, at: str) -> Errors:
            errors: Errors = []
            if value.get("name") and value["name"] not in used:
                errors.append(invalid(f"{at}.name", value["name"], _UNUSED))
            if expression := value.get("expression"):
                errors += self.budget.derived(expression, f"{at}.expression")
            return errors

        errors = formats.listed(attributes, path, most=None, check=attribute)
        return errors + formats.repeated((derived.get("name", "") for derived in attributes), path, by_rule=False)


def _class(value: JsonObject, path: str) -> Errors:
    name = value.get("deviceClassName", "")
    if not name:
        return [required(f"{path}.deviceClassName")]
    return complaints(f"{path}.deviceClassName", name, names.subdomain(name), formats.LONG)


def _mode(value: JsonObject, path: str) -> Errors:
    mode, count = value.get("allocationMode", ""), value.get("count", 0)
    if mode == "All":
        text = "must not be specified when allocationMode is 'All'"
        return [invalid(f"{path}.count", count, text)] if count else []
    if mode == "ExactCount":
        return [] if count > 0 else [invalid(f"{path}.count", count, "must be greater than zero")]
    return covered([not_supported(f"{path}.allocationMode", mode, ("All", "ExactCount"))])
