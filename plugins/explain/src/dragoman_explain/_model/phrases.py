"""Mentions of the objects that the output may call by other names; the allocator's ``phrases`` has the mechanism.

A message may mention a generated object, such as a claim that was created from a template. The brief output replaces
that name with a *title*, which names what the user wrote.
"""

from dragoman_allocator.errors import Reason
from dragoman_allocator.phrases import CLAIM_NAME, Mention, Phrase, Titles, joined


def claim_mention(name: str) -> Mention:
    """Mention the claim ``namespace/name``."""
    return Mention("ResourceClaim", name, f"claim {name}")


def device_mention(driver: str, pool: str, device: str) -> Mention:
    """Mention a device."""
    path = f"{driver}/{pool}/{device}"
    return Mention("Device", path, f"device {path}")


def renamed_claim(namespace: str, old: str, new: str) -> Titles:
    """Return the titles that show every mention of one claim as that of another."""
    old_path, new_path = f"{namespace}/{old}", f"{namespace}/{new}"
    return {
        ("ResourceClaim", old_path): claim_mention(new_path).text,
        (CLAIM_NAME, old_path): new_path,
        (CLAIM_NAME, old): new,
    }


def of_reason(reason: Reason, subject: str | None) -> str:
    """Return a reason as a phrase, like ``Reason.about``. The claim is left out if it is the ``subject``."""
    about: list[str | Mention] = [reason.part] if reason.part else []
    if reason.claim and reason.claim != subject:
        about.insert(0, claim_mention(reason.claim))
    return Phrase(joined(", ", about), ": ", reason.text) if about else reason.text


def mentions_any(text: str | Mention, titles: Titles) -> bool:
    """Return whether the text mentions an object that has a title."""
    if isinstance(text, Mention):
        return (text.kind, text.name) in titles
    return isinstance(text, Phrase) and any(mentions_any(part, titles) for part in text.parts)
