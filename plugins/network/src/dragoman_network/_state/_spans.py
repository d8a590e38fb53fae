"""Finds the pools whose ranges may overlap given ones, without looking at all pools."""

import bisect
import threading
from collections import defaultdict

from dragoman_kit.pools.overlap import Footprint

type _Span = tuple[int, int, str]
"""The first address of a range, the one after its last, and the pool's name."""


class SpanIndex:
    """The footprints of pools, by name and by their addresses. Thread-safe.

    Spans of about the same size are kept in one sorted list. A span of fewer than 256 addresses that reaches into a
    range begins at most 256 before it, so each list is searched by bisection, even if some pools contain others.
    """

    def __init__(self) -> None:
        self._footprints: dict[str, Footprint] = {}
        self._by_size: defaultdict[int, list[_Span]] = defaultdict(list)
        """By the next power of two above their size."""
        self._lock = threading.Lock()

    def get(self, name: str) -> Footprint | None:
        """Return a pool's footprint."""
        return self._footprints.get(name)

    def set(self, name: str, footprint: Footprint | None) -> None:
        """Replace a pool's footprint, or remove it with None."""
        with self._lock:
            if footprint == (old := self._footprints.get(name)):
                return
            for size, span in _spans(name, old):
                del self._by_size[size][bisect.bisect_left(self._by_size[size], span)]
            for size, span in _spans(name, footprint):
                bisect.insort(self._by_size[size], span)
            if footprint is None:
                del self._footprints[name]
            else:
                self._footprints[name] = footprint

    def near(self, footprint: Footprint) -> frozenset[str]:
        """Return the pools with a range whose span overlaps that of one of these ranges."""
        names: list[str] = []
        with self._lock:
            for wanted in (usable.span for usable in footprint.ranges):
                for size, spans in self._by_size.items():
                    first, last = (bisect.bisect_left(spans, (start,)) for start in (wanted.start - size, wanted.stop))
                    names += (name for _, stop, name in spans[first:last] if stop > wanted.start)
        return frozenset(names)


def _spans(name: str, footprint: Footprint | None) -> list[tuple[int, _Span]]:
    spans = (usable.span for usable in (footprint.ranges if footprint else ()))
    return [(1 << (span.stop - span.start).bit_length(), (span.start, span.stop, name)) for span in spans]
