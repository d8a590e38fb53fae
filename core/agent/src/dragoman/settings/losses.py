"""The ways in which a layer of settings takes away devices that an earlier layer offers.

Each such *loss* is valid and may be intended, so it is a warning of ``config check`` and a note in ``status``.

A layer is one source of settings, such as a file. A later layer's list replaces the earlier one, unless it contains the
*marker* ``dynaconf_merge``.
"""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

from dragoman.settings import list_items
from dragoman_kit.redaction import redact
from dragoman_kit.schema import dotted
from dragoman_kit.wording import some

type _Path = tuple[str | int, ...]
MERGE: Final = "dynaconf_merge"


@dataclass(frozen=True, slots=True)
class Loss:
    """A warning that the value at ``path`` in the named ``layer`` takes something away from an earlier layer."""

    path: _Path
    layer: str

    @property
    def message(self) -> str:
        """The warning with its advice, without its place."""
        raise NotImplementedError

    def __str__(self) -> str:
        return f"{self.layer}: {dotted(self.path)}: {self.message}"


@dataclass(frozen=True, slots=True)
class ReplacedList(Loss):
    """The pools or entries of the layer ``lower`` that are gone because their list is replaced."""

    lower: str
    items: Sequence[Any]
    is_file: bool
    """Whether the later layer is a file."""

    @property
    def labels(self) -> str:
        """The first few dropped items, as text for the message."""
        return some([list_items.label(item) for item in self.items], 5)

    @property
    def advice(self) -> str:
        """How to keep the dropped items."""
        if self.is_file:
            return f"to keep both, add the item {MERGE} to the later list"
        return "to keep both, list them together or use a ConfigFragment"

    @property
    def message(self) -> str:
        """The warning with its advice, without its place."""
        return f"replaces the list of {self.lower}, which drops {self.labels}; {self.advice}"


@dataclass(frozen=True, slots=True)
class IgnoredMerge(Loss):
    """A ``dynaconf_merge`` inside an item of a list. Items are never merged, so it extends nothing."""

    values: Sequence[Any]
    """The other items of the list that has the marker."""
    lower: str = ""
    """The layer with an earlier version of the item, if there is one."""
    dropped: Sequence[Any] = ()
    """The values that only the earlier version has."""

    @property
    def message(self) -> str:
        """The warning with its advice, without its place."""
        cause = f"{MERGE} has no effect inside an item of a list"
        if not self.dropped:
            return f"{cause}; remove it, and list all values here"
        labels = some([list_items.label(value) for value in self.dropped], 5)
        whole_list = json.dumps(redact([*self.dropped, *self.values]), ensure_ascii=False)
        return f"{cause}, so this drops {labels} of {self.lower}; to keep both, write {whole_list}"


@dataclass(frozen=True, slots=True)
class UnpooledEntries(Loss):
    """The entries of one manager in the layer ``lower`` that none of the later layer's pools can match."""

    lower: str
    labels: Sequence[str]
    pool_filter: Mapping[str, Sequence[str]]
    """A filter that would match them."""

    @property
    def message(self) -> str:
        """The warning with its advice, without its place."""
        fields = ", ".join(
            f"{key}: {json.dumps(values, ensure_ascii=False)}" for key, values in self.pool_filter.items()
        )
        return (
            f"no pool matches {some(self.labels, 5)} of {self.lower}, so those devices are not published; "
            f"to keep them, add a pool with the filter {{{fields}}}, or put the new network in a ConfigFragment"
        )


def ignored_merges(
    layer: str, path: _Path, items: Sequence[Any], earlier: Mapping[str, tuple[str, Any]]
) -> Iterator[IgnoredMerge]:
    """Yield a loss for each marker inside one of a list's ``items``, where it has no effect.

    ``earlier`` has the items of the list that this one replaces, each with its layer. Its keys are the items' labels,
    such as their names.
    """
    for index, item in enumerate(items):
        lower, old_item = earlier.get(list_items.label(without_markers(item)), ("", None))
        for inner_path, values, old_values in _lists_with_marker(item, old_item, (*path, index)):
            dropped = [value for value in old_values if value not in values]
            yield IgnoredMerge(inner_path, layer, values, lower, dropped)


def without_markers(value: Any) -> Any:
    """Return a value without the item ``dynaconf_merge`` in any of its lists."""
    if isinstance(value, list):
        return [without_markers(item) for item in value if item != MERGE]
    if isinstance(value, Mapping):
        return {key: without_markers(inner) for key, inner in value.items()}
    return value


def _lists_with_marker(value: Any, old: Any, path: _Path) -> Iterator[tuple[_Path, list[Any], list[Any]]]:
    """Yield each list in ``value`` that has the marker: its path, its other items, and the items there in ``old``."""
    if isinstance(value, Mapping):
        for key, inner in value.items():
            yield from _lists_with_marker(inner, old.get(key) if isinstance(old, Mapping) else None, (*path, key))
    elif isinstance(value, list):
        if MERGE in value:
            yield path, without_markers(value), old if isinstance(old, list) else []
        for index, inner in enumerate(value):
            yield from _lists_with_marker(inner, None, (*path, index))
