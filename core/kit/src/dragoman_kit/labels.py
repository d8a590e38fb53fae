"""Kubernetes label selectors, as dataclasses that ``schema.decode`` can read from settings and objects."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Literal

from dragoman_hookspecs import Fault, InvalidConfig, rules

__all__ = ["LabelRequirement", "LabelSelector"]

_NAME = re.compile(r"[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?")


@dataclass(frozen=True, slots=True, kw_only=True)
class LabelRequirement:
    """A condition on one label. ``In`` and ``NotIn`` need values, the other operators take none."""

    key: str
    operator: Literal["In", "NotIn", "Exists", "DoesNotExist"]
    values: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        needs_values = self.operator in {"In", "NotIn"}
        mismatch = f"must {'not ' if needs_values else ''}be empty with operator {self.operator}"
        _raise_if_invalid(
            [
                ("key", _key_error(self.key)),
                ("values", mismatch if needs_values != bool(self.values) else None),
                *((f"values[{index}]", _value_error(value)) for index, value in enumerate(self.values)),
            ]
        )

    def matches(self, labels: Mapping[str, str]) -> bool:
        """Return whether an object with these labels meets the condition."""
        has_label = labels.get(self.key) in self.values if self.values else self.key in labels
        if self.operator in {"In", "Exists"}:
            return has_label
        return not has_label


@dataclass(frozen=True, slots=True, kw_only=True)
class LabelSelector:
    """A Kubernetes label selector: all of its conditions must hold."""

    match_labels: Mapping[str, str] = field(default_factory=dict)
    match_expressions: tuple[LabelRequirement, ...] = ()

    def __post_init__(self) -> None:
        _raise_if_invalid(
            ("matchLabels", _key_error(key) or _value_error(value)) for key, value in self.match_labels.items()
        )

    def matches(self, labels: Mapping[str, str]) -> bool:
        """Return whether it selects an object with these labels."""
        return self.match_labels.items() <= labels.items() and all(
            requirement.matches(labels) for requirement in self.match_expressions
        )


def _key_error(key: str) -> str | None:
    prefix, slash, name = key.rpartition("/")
    bad_prefix = slash and rules.dns_subdomain(prefix)
    return None if _NAME.fullmatch(name) and not bad_prefix else f"{key!r} is not a valid label key"


def _value_error(value: str) -> str | None:
    return None if not value or _NAME.fullmatch(value) else f"{value!r} is not a valid label value"


def _raise_if_invalid(errors: Iterable[tuple[str, str | None]]) -> None:
    if faults := [Fault(path, message) for path, message in errors if message]:
        raise InvalidConfig(faults)
