"""Finds out from two label selectors alone that no node can match both."""

from collections.abc import Iterator, Mapping
from typing import Final, NamedTuple

from dragoman_kit.labels import LabelSelector


class _Values(NamedTuple):
    """The values that one label may have. None stands for its absence."""

    listed: frozenset[str | None]
    is_inverted: bool = False
    """Whether it may have all but the listed ones."""

    def common(self, other: _Values) -> _Values:
        if self.is_inverted and other.is_inverted:
            return _Values(self.listed | other.listed, is_inverted=True)
        if self.is_inverted:
            return other.common(self)
        return _Values(self.listed - other.listed if other.is_inverted else self.listed & other.listed)


_NONE: Final = _Values(frozenset())


class NodeSet(NamedTuple):
    """The nodes that a selector matches, whatever nodes there are.

    >>> red, blue = (NodeSet.of(LabelSelector(match_labels={"site": name})) for name in ("red", "blue"))
    >>> red.excludes(blue), red.excludes(NodeSet.of(None))
    (True, False)
    """

    by_label: Mapping[str, _Values]

    @classmethod
    def of(cls, selector: LabelSelector | None) -> NodeSet:
        """Return the nodes of a selector, or all for None."""
        by_label: dict[str, _Values] = {}
        for label, values in _conditions(selector or LabelSelector()):
            by_label[label] = values.common(by_label.get(label, values))
        return cls(by_label)

    def excludes(self, other: NodeSet) -> bool:
        """Return whether some label has no value that both allow."""
        for label, values in self.by_label.items():
            if label in other.by_label and values.common(other.by_label[label]) == _NONE:
                return True
        return False


def _conditions(selector: LabelSelector) -> Iterator[tuple[str, _Values]]:
    yield from ((label, _Values(frozenset([value]))) for label, value in selector.match_labels.items())
    for each in selector.match_expressions:
        yield each.key, _Values(frozenset(each.values or [None]), is_inverted=each.operator in ("NotIn", "Exists"))
