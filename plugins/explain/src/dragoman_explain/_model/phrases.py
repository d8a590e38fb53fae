"""Strings that remember which objects they mention, so that the output can rename those objects.

A message may mention a generated object, such as a claim that was created from a template. The brief output replaces
that name with a *title*, which names what the user wrote. A ``Phrase`` allows this without parsing the sentence.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Self

from dragoman_allocator.errors import Reason

type Titles = Mapping[tuple[str, str], str]
"""What the user calls generated objects, by their kind and name."""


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
        phrase = super().__new__(cls, "".join(map(str, parts)))
        phrase.parts = parts
        return phrase


def claim_mention(name: str) -> Mention:
    """Mention the claim ``namespace/name``."""
    return Mention("ResourceClaim", name, f"claim {name}")


def device_mention(driver: str, pool: str, device: str) -> Mention:
    """Mention a device."""
    path = f"{driver}/{pool}/{device}"
    return Mention("Device", path, f"device {path}")


def joined(separator: str, parts: Iterable[str | Mention]) -> Phrase:
    """Join parts like ``str.join``, but keep their mentions."""
    separated: list[str | Mention] = []
    for part in parts:
        separated += [separator, part]
    return Phrase(*separated[1:])


def of_reason(reason: Reason, subject: str | None) -> str:
    """Return a reason as a phrase, like ``Reason.about``. The claim is left out if it is the ``subject``."""
    about: list[str | Mention] = [reason.part] if reason.part else []
    if reason.claim and reason.claim != subject:
        about.insert(0, claim_mention(reason.claim))
    return Phrase(joined(", ", about), ": ", reason.text) if about else reason.text


def with_titles(text: str | Mention, titles: Titles) -> str:
    """Return the text in which each object that has a title is called by it."""
    if isinstance(text, Mention):
        return titles.get((text.kind, text.name), text.text)
    if isinstance(text, Phrase):
        return "".join(with_titles(part, titles) for part in text.parts)
    return text


def mentions_any(text: str | Mention, titles: Titles) -> bool:
    """Return whether the text mentions an object that has a title."""
    if isinstance(text, Mention):
        return (text.kind, text.name) in titles
    return isinstance(text, Phrase) and any(mentions_any(part, titles) for part in text.parts)
