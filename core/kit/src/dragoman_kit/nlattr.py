"""Framing of netlink attributes (netlink(7)): length, type and value, padded to four bytes."""

from __future__ import annotations

import struct

NESTED = 0x8000
"""Flag in the type of an attribute whose value consists of attributes."""

_HEADER = struct.Struct("=HH")
_TYPE_MASK = 0x3FFF


def pack(type_: int, *parts: bytes) -> bytes:
    """Return one attribute whose value is the concatenation of ``parts``."""
    value = b"".join(parts)
    return _HEADER.pack(len(value) + 4, type_) + value + bytes(-len(value) % 4)


def split(data: bytes, offset: int = 0) -> list[tuple[int, bytes]]:
    """Return the type, without flags, and the value of each attribute from ``offset`` on."""
    found = []
    unpack, last = _HEADER.unpack_from, len(data) - 4
    while offset <= last:
        length, type_ = unpack(data, offset)
        found.append((type_ & _TYPE_MASK, data[offset + 4 : offset + length]))
        offset += (length + 3) & ~3 or 4
    return found
