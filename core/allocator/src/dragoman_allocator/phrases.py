"""Strings that remember which objects they mention, so that a report can call those objects by other names.

One answer may serve several pods whose claims have other names, or several nodes whose pools have. A ``Phrase`` allows
this without parsing the sentence:

>>> text = Phrase("leave out constraint #0 of claim ", claim_name_mention("default/web-0-nic"))
>>> with_titles(text, {(CLAIM_NAME, "default/web-0-nic"): "default/web-1-nic"})
'leave out constraint #0 of claim default/web-1-nic'

An f-string or ``str.join`` loses the mentions, so build on a phrase with ``Phrase`` and ``joined``.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Final, Self

CLAIM_NAME: Final = "claim name"
"""The kind of mention for only the name of a claim, with or without its namespace."""
POOL_NAME: Final = "pool name"
"""The kind of mention for a part of a pool's name between slashes, which is often the name of a node."""

type Titles = Mapping[tuple[str, str], str]
"""What to show in place of mentions, by their kind and name."""


@dataclass(frozen=True, slots=True)
class Mention:
    """A reference to an object within a phrase. It is shown as ``text``, unless the object has a title."""

    kind: str
    name: str
    text: str

    def __str__(self) -> str:
        return self.text


class Phrase(str):
    """A string that keeps the ``parts`` that it was joined from. A plain string counts as one without mentions."""

    parts: tuple[str | Mention, ...]

    def __new__(cls, *parts: str | Mention) -> Self:
        """Join the parts."""
        phrase = super().__new__(cls, "".join(map(str, parts)))
        phrase.parts = parts
        return phrase


def joined(separator: str, parts: Iterable[str | Mention]) -> Phrase:
    """Join parts like ``str.join``, but keep their mentions."""
    separated: list[str | Mention] = []
    for part in parts:
        separated += [separator, part]
    return Phrase(*separated[1:])


def claim_name_mention(name: str) -> Mention:
    """Mention a claim by its name alone."""
    return Mention(CLAIM_NAME, name, name)


def path(driver: str, pool: str, *device: str) -> Phrase:
    """Return ``driver/pool`` or ``driver/pool/device``."""
    return joined("/", [driver, *(Mention(POOL_NAME, part, part) for part in pool.split("/")), *device])


def with_titles(text: str, titles: Titles) -> str:
    """Return the text in which each object that has a title is called by it. Other mentions are kept."""
    if not isinstance(text, Phrase):
        return text
    parts = (
        titles.get((part.kind, part.name), part) if isinstance(part, Mention) else with_titles(part, titles)
        for part in text.parts
    )
    return Phrase(*parts)
