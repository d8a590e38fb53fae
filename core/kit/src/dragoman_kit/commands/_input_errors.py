"""Wording for the errors of commands whose input files hold no Kubernetes objects."""

from collections.abc import Sequence


def listed(names: Sequence[str], word: str) -> str:
    """Join names, with ``word`` before the last: ``a, b or c``."""
    *first, last = names
    return f"{', '.join(first)} {word} {last}" if first else last


def hint_for_text(text: str) -> str:
    """Return advice for a document that was read as one string, or ""."""
    if text.startswith("NAME"):
        return "; use kubectl get -o yaml, not its table"
    if text.startswith(("//", "/*")):
        return "; remove the comment, which JSON does not allow"
    return "; replace its no-break spaces with ordinary ones" if "\N{NO-BREAK SPACE}" in text else ""
