"""Figures with their goals, and the table of them."""

import math
import random
import statistics
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import TextIO

from dragoman_hookspecs import JsonObject

_PLACES = {"s": 2, "MB": 1, "ms": 1, "x": 2, "%": 2}
_RESAMPLES = 10_000


@dataclass(frozen=True, slots=True, kw_only=True)
class Figure:
    """One figure. ``goal``: at most so much, None where there is none yet. ``note``: how it came about."""

    key: str
    name: str
    value: float
    unit: str = ""
    goal: float | None = None
    note: str = ""

    @property
    def verdict(self) -> str:
        """Return ``met``, ``missed``, or "" without a goal. What is shown is what is judged."""
        if self.goal is None:
            return ""
        return "met" if round(self.value, self._places) <= self.goal else "missed"

    def text(self, value: float) -> str:
        """Return a value with the unit."""
        return f"{value:.{self._places}f} {self.unit}".rstrip()

    def json(self) -> JsonObject:
        """Return it as a JSON object."""
        verdict = {"goal": self.goal, "verdict": self.verdict} if self.goal is not None else {}
        return {"name": self.name, "value": self.value, "unit": self.unit, **verdict, "note": self.note}

    @property
    def _places(self) -> int:
        return _PLACES.get(self.unit, 0)


def middle(values: Sequence[float]) -> float:
    """Return the median."""
    return statistics.median(values)


def spread(values: Sequence[float], unit: str, digits: int = 1) -> str:
    """Format the median and the range."""
    return f"{middle(values):.{digits}f} {unit} ({min(values):.{digits}f} to {max(values):.{digits}f})"


def percentile(values: Sequence[float], percent: float) -> float:
    """Return the smallest value that so many percent of all do not exceed."""
    return sorted(values)[max(0, math.ceil(len(values) * percent / 100) - 1)]


def ratio_interval(ours: Sequence[float], theirs: Sequence[float]) -> tuple[float, float]:
    """Return a 95 % bootstrap interval for the ratio of the medians."""
    draw = random.Random(0).choices
    ratios = [middle(draw(ours, k=len(ours))) / middle(draw(theirs, k=len(theirs))) for _ in range(_RESAMPLES)]
    return percentile(ratios, 2.5), percentile(ratios, 97.5)


@dataclass(frozen=True, slots=True)
class Measure:
    """A field of the records that a comparison collects. ``goal`` is for the ratio."""

    field: str
    name: str
    unit: str
    goal: float | None = None

    def compare(self, label: str, ours: Sequence[object], theirs: Sequence[object]) -> Figure:
        """Return the ratio of the medians, with its interval and both sides' values in the note."""
        own, other = ([getattr(record, self.field) for record in side] for side in (ours, theirs))
        low, high = ratio_interval(own, other)
        return Figure(
            key=f"{label}.{self.field}",
            name=f"{label}: {self.name}",
            value=middle(own) / middle(other),
            unit="x",
            goal=self.goal,
            note=f"95 %: {low:.2f} to {high:.2f}; {spread(own, self.unit)} against {spread(other, self.unit)}",
        )


def write_table(out: TextIO, figures: Iterable[Figure]) -> None:
    """Write the figures in aligned columns; the notes last, since they are long."""
    rows = [("figure", "value", "goal", "", "")]
    for figure in figures:
        goal = "" if figure.goal is None else f"<= {figure.text(figure.goal)}"
        rows.append((figure.name, figure.text(figure.value), goal, figure.verdict, figure.note))
    widths = [max(len(row[column]) for row in rows) for column in range(4)]
    for name, value, goal, verdict, note in rows:
        cells = (name.ljust(widths[0]), value.rjust(widths[1]), goal.rjust(widths[2]), verdict.ljust(widths[3]), note)
        out.write("  ".join(cells).rstrip() + "\n")
