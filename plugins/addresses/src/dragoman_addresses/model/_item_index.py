"""Narrows the items of ``fixed`` to the few that can match a pod, so that a pod is not compared with them all."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence

from dragoman_kit.pools.fixed import FixedSpec


class ItemIndex:
    """The positions of items, by their namespace and by the one of their labels that the fewest items have."""

    def __init__(self, specs: Sequence[FixedSpec] = ()) -> None:
        counts = Counter(label for spec in specs for label in (spec.pod_labels or {}).items())
        self._positions: defaultdict[tuple[str, tuple[str, str] | None], list[int]] = defaultdict(list)
        for position, spec in enumerate(specs):
            rarest = min((spec.pod_labels or {}).items(), key=counts.__getitem__, default=None)
            self._positions[spec.namespace, rarest].append(position)

    def candidates(self, namespace: str, labels: Mapping[str, object]) -> list[int]:
        """Return the positions of the items that may match a pod, in ascending order."""
        keys = [None, *((key, value) for key, value in labels.items() if isinstance(value, str))]
        return sorted(position for key in keys for position in self._positions.get((namespace, key), ()))
