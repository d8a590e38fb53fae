"""Which namespaces may use a Network, a DeviceClass or an AddressPool.

Each has the keys ``namespaces`` and ``namespaceSelector``. A namespace that is listed *or* selected has access. An
object with neither key is open to all.
"""

import contextlib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Final

from dragoman_hookspecs import InvalidConfig, JsonObject, rules
from dragoman_kit import schema
from dragoman_kit.labels import LabelRequirement, LabelSelector
from dragoman_kit.wording import some

__all__ = ["KEYS", "NamespaceAccess", "selector_error"]

KEYS: Final = ("namespaces", "namespaceSelector")
_NAME_LABEL: Final = "kubernetes.io/metadata.name"
"""Kubernetes gives every namespace its name as this label."""


@dataclass(frozen=True, slots=True)
class NamespaceAccess:
    """The namespaces that are listed or selected. Without names and a selector, there are none."""

    names: tuple[str, ...] = ()
    selector: LabelSelector | None = None

    @classmethod
    def of(cls, fields: Mapping[str, Any]) -> NamespaceAccess | None:
        """Read the two keys of a ``spec`` or of parameters, or return None if both are missing.

        The input may be invalid. A name or a selector that cannot be read admits nobody.
        """
        if not any(key in fields for key in KEYS):
            return None
        written = schema.normalise(tuple[str, ...], fields.get("namespaces"), [])
        listed = written if isinstance(written, list | tuple) else [written]
        names = tuple(name for name in listed if isinstance(name, str) and not rules.dns_label(name))

        with contextlib.suppress(InvalidConfig):
            selector = schema.decode(LabelSelector, fields.get("namespaceSelector") or {})
            return cls(names, None if selector_error(selector) else selector)
        return cls(names)

    @property
    def is_closed(self) -> bool:
        """Whether no namespace can have access."""
        return not (self.names or self.selector)

    def needs_labels(self, namespace: str) -> bool:
        """Return whether the labels of a namespace decide about its access."""
        return self.selector is not None and namespace not in self.names

    def admits(self, namespace: str, labels: Mapping[str, str]) -> bool:
        """Return whether a namespace with these labels has access."""
        is_selected = self.selector is not None and self.selector.matches({**labels, _NAME_LABEL: namespace})
        return is_selected or namespace in self.names

    def covers(self, other: NamespaceAccess | None) -> bool:
        """Return True if every namespace of ``other`` has access here too, whatever its labels. None stands for all."""
        if other is None or not set(other.names) <= set(self.names):
            return False
        if other.selector is None:
            return True
        conditions = _conditions(other.selector)
        by_name = (each.values for each in conditions if (each.key, each.operator) == (_NAME_LABEL, "In"))
        if any(set(names) <= set(self.names) for names in by_name):
            return True
        return self.selector is not None and set(_conditions(self.selector)) <= set(conditions)

    def within(self, other: NamespaceAccess | None) -> NamespaceAccess:
        """Return the namespaces that have access both here and in ``other``. None stands for all.

        One selector cannot always express that. If both sides have a selector, a namespace is left out that one side
        only lists and the other only selects.
        """
        if other is None:
            return self
        names = tuple(name for name in self.names if name in other.names)
        if not (self.selector or other.selector) or self.is_closed or other.is_closed:
            return NamespaceAccess(names)

        conditions = [
            condition
            for side in (self, other)
            for condition in (_conditions(side.selector) if side.selector else [_one_of(_NAME_LABEL, side.names)])
        ]
        return NamespaceAccess(names, LabelSelector(match_expressions=tuple(dict.fromkeys(conditions))))

    def written_into(self, fields: Mapping[str, Any]) -> JsonObject:
        """Return a ``spec`` or parameters with this access. An empty list of names closes the object."""
        result = {key: value for key, value in fields.items() if key not in KEYS}
        if self.names or not self.selector:
            result["namespaces"] = list(self.names)
        if self.selector:
            result["namespaceSelector"] = schema.encode(self.selector)
        return result

    def __str__(self) -> str:
        """Describe the namespaces, as in ``red, or those with the labels team=blue``."""
        conditions = ",".join(map(_text, _conditions(self.selector))) if self.selector else ""
        parts = some(sorted(self.names), 6), conditions and f"those with the labels {conditions}"
        return ", or ".join(filter(None, parts)) or "none"


def selector_error(selector: LabelSelector | None) -> str | None:
    """Return an error for an empty ``namespaceSelector``, which a missing template variable can leave."""
    if selector is not None and not _conditions(selector):
        return "is empty, which would match every namespace; give it a label, or remove the key"
    return None


def _conditions(selector: LabelSelector) -> list[LabelRequirement]:
    return [*(_one_of(key, [value]) for key, value in selector.match_labels.items()), *selector.match_expressions]


def _one_of(key: str, values: Iterable[str]) -> LabelRequirement:
    return LabelRequirement(key=key, operator="In", values=tuple(values))


def _text(condition: LabelRequirement) -> str:
    """Return a condition as ``kubectl get --selector`` takes it."""
    key, values = condition.key, condition.values
    match condition.operator:
        case "Exists":
            return key
        case "DoesNotExist":
            return f"!{key}"
        case "In" if len(values) == 1:
            return f"{key}={values[0]}"
    return f"{key} {condition.operator.lower()} ({','.join(values)})"
