"""Builds the tags and names of the links that Dragoman creates.

A *tag* says which manager created a link, and for which allocation. It is stored in the link's alias, so Dragoman can
tell its own links from all others, whatever their names and namespaces.
"""

import hashlib
import re

from dragoman_hookspecs import Allocation
from dragoman_hookspecs.rules import INTERFACE_NAME_BYTES, dns_label, interface_name
from dragoman_kit.host.identity import ALIAS_PREFIX

__all__ = ["device_name", "digest", "fitting_name", "is_staging_name", "owner", "staging_name", "tag"]

_ALIAS_BYTES = 255
"""IFALIASZ of the kernel, without the closing zero byte."""
_DNS_LABEL_LENGTH = 63


def digest(text: str, length: int) -> str:
    """Return a stable hash of ``length`` hex digits."""
    return hashlib.sha256(text.encode(errors="surrogateescape")).hexdigest()[:length]


def owner(driver_name: str, manager: str) -> str:
    """Return the tag prefix of one manager of one driver, so that two drivers can share a node."""
    return f"{manager}-{digest(f'{driver_name}/{manager}', 8)}"


def tag(owner_: str, allocation: Allocation) -> str:
    """Return the tag of an allocation's link: owner, claim UID, request, device and, of a shareable device, share."""
    parts = [owner_, allocation.claim_uid, allocation.request, allocation.device.name, allocation.share_id or ""]
    text = "/".join(parts).rstrip("/")
    if len(ALIAS_PREFIX) + len(text) <= _ALIAS_BYTES:
        return text
    return "/".join([owner_, allocation.claim_uid, digest(text, 32)])


def staging_name(tag_: str) -> str:
    """Return the temporary name of a link that is not tagged yet."""
    return f"drg{digest(tag_, INTERFACE_NAME_BYTES - 3)}"


def is_staging_name(name: str) -> bool:
    """Return whether a link of that name is one that some manager is still creating."""
    return re.fullmatch("drg[0-9a-f]{12}", name) is not None


def fitting_name(stem: str, suffix: str = "") -> str:
    """Join stem and suffix to an interface name. An invalid or long result is shortened and gets a hash."""
    name = stem + suffix
    if interface_name(name) is None:  # This check returns an error, or None for a valid name.
        return name

    plain = "".join(char if char.isascii() and char.isalnum() else "-" for char in stem)
    room = INTERFACE_NAME_BYTES - len(suffix) - 4
    short = f"{plain[:room]}{digest(name, 4)}{suffix}"
    if interface_name(short) is None:
        return short
    # The suffix itself is too long or invalid, so it is only hashed.
    return f"{plain[:7]}{digest(name, 8)}"


def device_name(stem: str, suffix: str = "") -> str:
    """Join stem and suffix to a DNS label. An invalid or long result is rewritten and gets a hash."""
    label = _label(stem)
    room = _DNS_LABEL_LENGTH - len(suffix)
    if label and label == stem and len(label) <= room:
        name = label + suffix
    else:
        name = _with_hash(label, digest(stem, 4), room) + suffix
    if dns_label(name) is None:  # This check returns an error, or None for a valid label.
        return name
    # The suffix itself is too long or invalid, so it is rewritten too.
    return _with_hash(_label(stem + suffix), digest(stem + suffix, 8), _DNS_LABEL_LENGTH)


def _with_hash(label: str, hash_: str, max_length: int) -> str:
    """Return ``label-hash``, with the label cut to fit. A label must not be empty or end in a dash."""
    start = label[: max_length - len(hash_) - 1].strip("-") or "x"
    return f"{start}-{hash_}"


def _label(text: str) -> str:
    return "".join(char if char.isascii() and char.isalnum() else "-" for char in text.lower()).strip("-")
