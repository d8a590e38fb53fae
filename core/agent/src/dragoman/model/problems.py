"""Something that is wrong on a node or in the cluster, with what an operator can do about it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from dragoman_hookspecs import JsonObject


@dataclass(frozen=True, slots=True, kw_only=True)
class Problem:
    """One finding of ``dragoman status``.

    ``reason`` is a CamelCase constant: it becomes a metric label and an event reason, so it never holds a name.
    """

    reason: str
    message: str
    advice: str = ""
    blocks_readiness: bool = False

    def __str__(self) -> str:
        return f"{self.message}; {self.advice}" if self.advice else self.message

    def to_json(self) -> JsonObject:
        """Return the form used in command output and in a NodeConfig's status."""
        return {"reason": self.reason, "message": self.message, "advice": self.advice}


def some(names: Sequence[str], limit: int = 3) -> str:
    """List the first few names and count the rest, so that a message stays one line."""
    return ", ".join(names[:limit]) + (f" and {len(names) - limit} more" if len(names) > limit else "")
