"""The main loop of ``dragoman-allocator batch``: answer each input line, a JSON object, with one line of output.

The line's ``kind`` selects the function that answers it. An error in one line never ends the loop.
"""

from typing import BinaryIO

import msgspec

from dragoman_allocator.batch.kinds import KINDS
from dragoman_allocator.batch.line import Line
from dragoman_allocator.batch.lines import LONGEST_LINE, lines
from dragoman_allocator.decode import encode
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.objects.meta import JsonObject


def serve(source: int, sink: BinaryIO) -> None:
    """Answer every line of the file descriptor, and flush whenever no input waits. Ends with the input."""
    for line in lines(source, sink.flush):
        sink.write(answer(line))
    sink.flush()


def answer(text: bytes | None) -> bytes:
    """Return the response to a line: its ``id``, and the result or ``error``. None is an overlong line."""
    identity: msgspec.Raw | None = None
    try:
        if text is None:
            raise InvalidInput(f"the line is longer than {LONGEST_LINE} bytes")
        line = Line(text)
        identity = _identity(line)
        return encode({"id": identity, **_answered(line)}) + b"\n"
    except InvalidInput as error:
        return _refusal(identity, f"input: {error}")
    except Exception as error:  # noqa: BLE001  # a bug that one line triggers must not cost the other lines' answers
        return _refusal(identity, f"fault of dragoman-allocator: {type(error).__name__}: {error}")


def _identity(line: Line) -> msgspec.Raw | None:
    """Return the line's ``id`` as JSON text, so that the response repeats it exactly."""
    # ``get`` decodes the value, and so rejects an ID that is not valid.
    raw = line.raw("id") if line.get("id") is not None else None
    return None if raw is None else msgspec.Raw(bytes(raw))


def _answered(line: Line) -> JsonObject:
    kind = line.text("kind")
    if kind not in KINDS:
        raise InvalidInput(f"kind {kind[:100]!r} is not one of {', '.join(KINDS)}")
    return KINDS[kind](line)


def _refusal(identity: msgspec.Raw | None, error: str) -> bytes:
    return encode({"id": identity, "error": error}) + b"\n"
