"""Conversion between rtnetlink(7) messages and plain JSON objects.

An *entry* is one flattened message: its header fields, and its attributes by lower-case name without prefix
(``RTA_GATEWAY`` is ``gateway``). It can be stored as JSON and sent again without loss. Where a field and an attribute
share a name (``table``, ``flags``), the attribute is wider and wins.

A message class is a ``layouts.Layout`` or a class of pyroute2. ``LINK``, ``ADDRESS``, ``ROUTE``, ``NEXTHOP``, ``RULE``
and ``NEIGHBOUR`` in this module are pyroute2's; it is imported when one of them is first used.
"""

from __future__ import annotations

import importlib
import struct
from typing import Any

from dragoman_hookspecs import JsonObject
from dragoman_kit import layouts

Entry = JsonObject
MessageClass = Any

TABLE_COMPAT = layouts.TABLE_COMPAT
_HEADER = struct.Struct("=IHHII")


def __getattr__(name: str) -> MessageClass:
    if name not in ("LINK", "ADDRESS", "ROUTE", "NEXTHOP", "RULE", "NEIGHBOUR"):
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return getattr(_pyroute(), name)


def decode(kind: MessageClass, data: bytes) -> Any:
    """Decode one message into an instance of a pyroute2 class."""
    message = kind(data)
    message.decode()
    return message


def encode(kind: MessageClass, entry: Entry, type_: int, flags: int, sequence: int) -> bytes:
    """Encode an entry as a request. Keys that the class does not know are left out."""
    if isinstance(kind, layouts.Layout):
        if body := kind.encode(entry):
            return _HEADER.pack(_HEADER.size + len(body), type_, flags, sequence, 0) + body
        kind = getattr(_pyroute(), kind.fallback)
    return bytes(_pyroute().encode(kind, entry, type_, flags, sequence))


def entry_of(kind: MessageClass, data: bytes) -> Entry:
    """Flatten one message of that class."""
    if isinstance(kind, layouts.Layout):
        if entry := kind.decode(data):
            return entry
        kind = getattr(_pyroute(), kind.fallback)
    return dict(_pyroute().flatten(decode(kind, data)))


def new_link(options: JsonObject) -> Entry:
    """Return the entry that creates a link, from pyroute2's keywords: ``ifname``, ``kind``, ``link`` and so on."""
    return dict(_pyroute().new_link(options))


def _pyroute() -> Any:
    return importlib.import_module("dragoman_kit.pyroute_codec")
