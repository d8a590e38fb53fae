"""Makes the fake runtime reject NRI frames that are too large for a real runtime.

Go's ttrpc reads through a buffer of 4096 bytes, which NRI's multiplexer fills one frame at a time. A read bypasses the
buffer only if at least that much of a message's data is outstanding. A frame that does not fit breaks the connection.
"""

from __future__ import annotations

import asyncio

from dragoman.nri.mux import SAFE_PAYLOAD, Chunk, MuxError

_HEADER = 10
"""Bytes of a ttrpc header, of which the first four are the length of the data."""


class _Buffer:
    """Tracks how far the runtime has read into the current ttrpc message of one multiplexed connection."""

    def __init__(self) -> None:
        self._header = b""
        """The part of the next header that has arrived."""
        self._data = 0
        """How many bytes of the current message's data are outstanding."""

    def take(self, frame: bytes) -> None:
        """Consume a frame. Raises ``MuxError`` if it does not fit the buffer."""
        room = max(self._data, SAFE_PAYLOAD)
        if len(frame) > room:
            raise MuxError(
                f"an NRI frame has {len(frame)} bytes where there is room for {room}: cannot allocate memory"
            )

        while frame:
            part = frame[: self._data] if self._data else frame[: _HEADER - len(self._header)]
            frame = frame[len(part) :]
            self._pass(part)

    def _pass(self, part: bytes) -> None:
        if self._data:
            self._data -= len(part)
            return
        self._header += part
        if len(self._header) == _HEADER:
            self._data = int.from_bytes(self._header[:4], "big")
            self._header = b""


class BufferLimitReader:
    """Reads a plugin's stream, and fails on the frames that a real runtime would fail on."""

    def __init__(self, reader: asyncio.StreamReader) -> None:
        self._reader = reader
        self._bytes = b""
        self._buffers: dict[int, _Buffer] = {}

    async def read(self, size: int) -> bytes:
        """Read like ``StreamReader.read``. Raises ``MuxError`` for a frame that is too large."""
        data = await self._reader.read(size)
        self._bytes += data
        while (frame := self._frame()) is not None:
            self._buffers.setdefault(frame.connection, _Buffer()).take(frame.data)
        return data

    def _frame(self) -> Chunk | None:
        """Remove and return the next frame, or None if it is not complete yet."""
        # A frame's header has eight bytes: the connection's number and the length of the data.
        connection, length = int.from_bytes(self._bytes[:4], "big"), int.from_bytes(self._bytes[4:8], "big")
        end = 8 + length
        if len(self._bytes) < max(end, 8):
            return None
        frame, self._bytes = self._bytes[8:end], self._bytes[end:]
        return Chunk(connection, frame)
