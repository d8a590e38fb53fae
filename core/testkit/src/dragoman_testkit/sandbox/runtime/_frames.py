"""Makes the fake runtime reject NRI frames that are too large for a real runtime.

NRI's multiplexer carries several connections over one socket, in *frames*. Each connection carries ttrpc *messages*,
which have a header and data, and may span frames.

Go's ttrpc reads through a buffer of 4096 bytes (``SAFE_PAYLOAD``), and each read must take a whole frame. A larger
frame fits only while at least as many bytes of the current message's data are still to come, because ttrpc then reads
them directly. A frame that does not fit breaks the connection.
"""

import asyncio

from dragoman.nri.mux import SAFE_PAYLOAD, Chunk, MuxError

_MESSAGE_HEADER = 10
"""Bytes of a ttrpc header, of which the first four are the length of the data."""
_FRAME_HEADER = 8
"""Bytes of a frame's header: four for the connection's number, and four for the length of the data."""


class _Buffer:
    """Tracks how far the runtime has read into the current ttrpc message of one multiplexed connection."""

    def __init__(self) -> None:
        self._header = b""
        """The part of the next header that has arrived."""
        self._outstanding = 0
        """How many bytes of the current message's data are still to come."""

    def take(self, frame: bytes) -> None:
        """Consume a frame. Raises ``MuxError`` if it does not fit the buffer."""
        room = max(self._outstanding, SAFE_PAYLOAD)
        if len(frame) > room:
            raise MuxError(
                f"an NRI frame has {len(frame)} bytes where there is room for {room}: cannot allocate memory"
            )

        while frame:
            consumed = self._consume_data(frame) if self._outstanding else self._consume_header(frame)
            frame = frame[consumed:]

    def _consume_data(self, frame: bytes) -> int:
        size = min(len(frame), self._outstanding)
        self._outstanding -= size
        return size

    def _consume_header(self, frame: bytes) -> int:
        part = frame[: _MESSAGE_HEADER - len(self._header)]
        self._header += part
        if len(self._header) == _MESSAGE_HEADER:
            self._outstanding = int.from_bytes(self._header[:4], "big")
            self._header = b""
        return len(part)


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
        connection = int.from_bytes(self._bytes[:4], "big")
        length = int.from_bytes(self._bytes[4:_FRAME_HEADER], "big")
        end = _FRAME_HEADER + length
        if len(self._bytes) < end:
            return None
        frame, self._bytes = self._bytes[_FRAME_HEADER:end], self._bytes[end:]
        return Chunk(connection, frame)
