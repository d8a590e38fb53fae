"""Split the input of the command ``dragoman-allocator batch`` into lines, with a limit on their length.

A callback runs before each read that would block, so that the caller can flush its output while no input waits.
"""

import os
import select
from collections.abc import Callable, Iterator
from typing import Final

LONGEST_LINE: Final = 512 * 2**20
"""The maximum length of a line in bytes: several times the slices and claims of the largest cluster."""

_CHUNK: Final = 2**20


def lines(source: int, idle: Callable[[], object], longest: int = LONGEST_LINE) -> Iterator[bytes | None]:
    """Yield each line without its newline, or None for one longer than ``longest`` bytes.

    The last line needs no newline. ``idle`` is called before a read that would block.
    """
    line = _Line(longest)
    while chunk := _read(source, idle):
        first, *others = chunk.split(b"\n")
        line.add(first)
        for other in others:
            yield line.take()
            line.add(other)
    if line.size:
        yield line.take()


def _read(source: int, idle: Callable[[], object]) -> bytes:
    readable, _, _ = select.select([source], [], [], 0)
    if not readable:
        idle()
    return os.read(source, _CHUNK)


class _Line:
    """A buffer for the line being read. Once the line is too long, its bytes are only counted."""

    def __init__(self, longest: int) -> None:
        self.size = 0
        self._longest = longest
        self._chunks: list[bytes] = []

    def add(self, chunk: bytes) -> None:
        self.size += len(chunk)
        if self.size <= self._longest:
            self._chunks.append(chunk)
        else:
            self._chunks.clear()

    def take(self) -> bytes | None:
        line = b"".join(self._chunks) if self.size <= self._longest else None
        self._chunks.clear()
        self.size = 0
        return line
