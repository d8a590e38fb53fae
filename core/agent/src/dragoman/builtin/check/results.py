"""What a check has found."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field

from dragoman.config import LayeredFault
from dragoman_hookspecs import ConfigWarning, Fault
from dragoman_kit.schema import below


@dataclass(slots=True)
class Results:
    """The number of documents checked, their errors, notes on what could not be checked, and warnings."""

    checked: int = 0
    faults: list[LayeredFault] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    def add(self, place: str, faults: Iterable[Fault], base: str = "") -> None:
        """Add the errors and warnings of one file or object, whose paths start below ``base``."""
        for fault in dict.fromkeys(faults):
            placed = LayeredFault(below(base, fault.path), fault.message, place)
            if isinstance(fault, ConfigWarning):
                self.warnings.append(str(placed))
            else:
                self.faults.append(placed)

    def note(self, place: str, text: str) -> None:
        """Add a note on one file or object."""
        self.notes.append(f"{place}: {text}")
