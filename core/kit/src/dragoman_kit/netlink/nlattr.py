"""Framing of netlink attributes (netlink(7)): length, type and value, padded to four bytes."""

import struct
from collections.abc import Collection
from typing import NamedTuple

__all__ = ["pack", "split"]

NESTED = 0x8000
"""Flag in the type of an attribute whose value consists of attributes."""

_HEADER = struct.Struct("=HH")
_TYPE_MASK = 0x3FFF
_MAX_SHAPES = 256


def pack(type_: int, *parts: bytes) -> bytes:
    """Return one attribute whose value is the concatenation of ``parts``."""
    value = b"".join(parts)
    return _HEADER.pack(len(value) + 4, type_) + value + bytes(-len(value) % 4)


def split(data: bytes, offset: int = 0) -> list[tuple[int, bytes]]:
    """Return the type, without flags, and the value of each attribute from ``offset`` on."""
    attributes = []
    unpack, last = _HEADER.unpack_from, len(data) - 4
    while offset <= last:
        length, type_ = unpack(data, offset)
        attributes.append((type_ & _TYPE_MASK, data[offset + 4 : offset + length]))
        offset += ((length + 3) & ~3) or 4  # Round up to four bytes, and advance even past a length of 0.
    return attributes


class _Shape(NamedTuple):
    """The compiled layout of messages that have their attributes at the same offsets."""

    headers: struct.Struct
    """Reads the header of every attribute."""
    expected: tuple[int, ...]
    """What ``headers`` reads from a message of this shape."""
    values: struct.Struct
    """Reads the wanted values."""
    types: tuple[int, ...]
    """The types of those values."""


class Selector:
    """Reads some types of attribute from many similar messages, much faster than ``split``. Thread-safe.

    Messages about links of one kind have their attributes at the same offsets. Such a shape is compiled once into two
    structs: one checks all headers, and the other reads the wanted values.
    """

    def __init__(self, types: Collection[int], offset: int = 0) -> None:
        self._types = types
        self._offset = offset
        self._by_length: dict[int, list[_Shape]] = {}
        self._count = 0

    def select(self, data: bytes) -> tuple[tuple[int, ...], tuple[bytes, ...]]:
        """Return the types and the values of the wanted attributes, in the message's order."""
        for shape in self._by_length.get(len(data), ()):
            if shape.headers.unpack_from(data) == shape.expected:
                break
        else:
            if self._count >= _MAX_SHAPES:
                self._by_length, self._count = {}, 0
            shape = self._compile(data)
            self._by_length.setdefault(len(data), []).append(shape)
            self._count += 1
        return shape.types, shape.values.unpack_from(data)

    def _compile(self, data: bytes) -> _Shape:
        """Build two ``struct`` formats that skip (``x``) to each header, and to each wanted value."""
        headers_format = "="
        values_format = "="
        types = []
        header_end = 0  # how far each format has got in the message
        value_end = 0
        offset = self._offset
        for type_, value in split(data, offset):
            headers_format += f"{offset - header_end}xI"
            header_end = offset + 4
            if type_ in self._types:
                values_format += f"{header_end - value_end}x{len(value)}s"
                value_end = header_end + len(value)
                types.append(type_)
            padding = -len(value) % 4
            offset = header_end + len(value) + padding

        headers = struct.Struct(headers_format)
        return _Shape(headers, headers.unpack_from(data), struct.Struct(values_format), tuple(types))
