"""Parts of messages: a shortened list, the names for "did you mean", and text that can be encoded."""

import difflib
from collections.abc import Iterable, Sequence

__all__ = ["as_utf8", "similar_names", "some"]


def as_utf8(text: str) -> str:
    """Replace what UTF-8 cannot encode with ``?``. The kernel allows such bytes in the name of a link or file."""
    return text.encode(errors="replace").decode()


def some(names: Sequence[str], limit: int = 3) -> str:
    """List the first names and count the rest, so that a message stays one line: ``a, b, c and 2 more``."""
    shown = ", ".join(names[:limit])
    return f"{shown} and {len(names) - limit} more" if len(names) > limit else shown


def similar_names(name: str, known: Iterable[str], *, cutoff: float = 0.75) -> list[str]:
    """Return up to three known names that look like ``name``, the most similar first. Case is ignored.

    ``cutoff`` is the least similarity, from 0 to 1. Raise it where a match causes a warning, and does not only add a
    hint to an error.
    """
    by_lower = {candidate.lower(): candidate for candidate in known}
    return [by_lower[match] for match in difflib.get_close_matches(name.lower(), by_lower, n=3, cutoff=cutoff)]
