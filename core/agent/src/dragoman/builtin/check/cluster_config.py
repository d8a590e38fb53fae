"""The spec of a ClusterConfig, around the settings that it carries."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

from dragoman.config import checks

_LABEL_NAME = re.compile(r"[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?")


@dataclass(frozen=True, slots=True, kw_only=True)
class LabelRequirement:
    """A condition on one label. ``In`` and ``NotIn`` need values, the other operators take none."""

    key: str
    operator: Literal["In", "NotIn", "Exists", "DoesNotExist"]
    values: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        needed = self.operator in {"In", "NotIn"}
        mismatch = f"must {'not ' if needed else ''}be empty with operator {self.operator}"
        checks.raise_if_invalid(
            [
                ("key", _label_key(self.key)),
                ("values", mismatch if needed != bool(self.values) else None),
                *((f"values[{index}]", _label_value(value)) for index, value in enumerate(self.values)),
            ]
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class LabelSelector:
    """A Kubernetes label selector: all of its conditions must hold."""

    match_labels: Mapping[str, str] = field(default_factory=dict)
    match_expressions: tuple[LabelRequirement, ...] = ()

    def __post_init__(self) -> None:
        checks.raise_if_invalid(
            ("matchLabels", _label_key(key) or _label_value(value)) for key, value in self.match_labels.items()
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterConfigSpec:
    """Settings for a group of nodes."""

    node_selector: LabelSelector | None = None
    """The nodes to configure. An empty or missing selector matches all nodes."""
    spec: Mapping[str, Any]
    """Copied unchanged into the NodeConfig of each selected node."""


def _label_key(key: str) -> str | None:
    prefix, slash, name = key.rpartition("/")
    valid = _LABEL_NAME.fullmatch(name) and not (slash and checks.dns_subdomain(prefix))
    return None if valid else f"{key!r} is not a valid label key"


def _label_value(value: str) -> str | None:
    return None if not value or _LABEL_NAME.fullmatch(value) else f"{value!r} is not a valid label value"
