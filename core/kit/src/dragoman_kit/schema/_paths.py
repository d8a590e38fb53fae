"""Formats the paths of errors, and suggests keys for a misspelt one."""

from collections.abc import Iterable

from dragoman_kit.wording import similar_names

type Segment = str | int
"""One step of a path: the key of an object, or the index in a list."""


def close_keys(key: str, known: Iterable[str]) -> list[str]:
    """Return up to three keys that a misspelt one may stand for, the closest first."""
    return similar_names(key.replace("_", ""), known, cutoff=0.6)


def unknown_key(key: str, known: Iterable[str]) -> str:
    """Return the message for an unknown key, with suggestions."""
    known = list(known)
    outer, dot, inner = key.partition(".")
    if dot and inner and outer in known:
        *parents, leaf = key.split(".")
        nested = "".join(f"{parent}: {{" for parent in parents) + f"{leaf}: …" + "}" * len(parents)
        return f"is not a known key; a dot does not nest keys, so write {nested}"
    if close := close_keys(key, known):
        return f"is not a known key; did you mean {' or '.join(close)}?"
    return f"is not a known key; known are {', '.join(known)}" if known else "is not a known key; none is known here"


def dotted(path: Iterable[Segment]) -> str:
    """Format a path as ``pools[1].filter.vendorIDs[0]``; a key that is not an identifier is quoted in brackets."""
    text = ""
    for segment in path:
        if isinstance(segment, int):
            text += f"[{segment}]"
        elif segment.replace("-", "_").isidentifier():
            text += f".{segment}" if text else segment
        else:
            text += f'["{segment}"]'
    return text


def below(prefix: str, path: str) -> str:
    """Join two formatted paths."""
    needs_dot = prefix and path and not path.startswith("[")
    return f"{prefix}.{path}" if needs_dot else prefix + path
