"""Words for lists, percentages and counts in the messages of ``dragoman connectivity``."""

from collections.abc import Iterable

from dragoman_kit.wording import some


def listed(names: Iterable[object], limit: int = 4) -> str:
    """Return ``a, b and c``, or ``a, b, c and 7 more`` beyond the limit."""
    words = list(dict.fromkeys(map(str, names)))
    if len(words) > limit:
        return some(words, limit - 1)
    if not words:
        return ""
    *others, last = words
    return " and ".join(part for part in (", ".join(others), last) if part)


def percent(share: float) -> str:
    """Return ``30 %``, or ``1.5 %`` for a small share."""
    return f"{round(100 * share, 1 if share < 0.1 else 0):g} %"


def counted(number: int, noun: str) -> str:
    """Return ``1 node`` or ``2 nodes``."""
    if number == 1:
        return f"{number} {noun}"
    return f"{number} {noun}es" if noun.endswith("s") else f"{number} {noun}s"
