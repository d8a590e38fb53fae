"""Encodes and decodes the control socket's messages: one JSON object a line, one answer for each request, in order.

Request: ``{"version": 1, "method": "devices", "params": {}}``. Answer: ``{"version": 1, "result": …}`` or
``{"version": 1, "error": {"kind": "UnknownMethod", "message": "…"}}``. If a handler raised a ``DragomanError``,
``kind`` is the name of its class.

``version`` changes only with this outer format, the *envelope*. Methods and parameters are only ever added, because
agents of different releases talk to each other here during an update.
"""

import json
from typing import Any

import msgspec

from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_kit.wording import as_utf8

VERSION = 1
REQUEST_LIMIT = 1 << 20
"""Maximum request size in bytes. A batch of a thousand claims needs a tenth of it."""
ANSWER_LIMIT = 64 << 20
"""Maximum response size in bytes."""


class RemoteError(DragomanError):
    """The agent returned an error. ``kind`` is its class name."""

    def __init__(self, kind: str, message: str) -> None:
        self.kind = kind
        super().__init__(message)


class BadRequest(DragomanError):
    """The request is malformed or too long."""


class UnsupportedVersion(DragomanError):
    """The request has another version of the envelope."""


class UnknownMethod(DragomanError):
    """The agent has no such method."""


class Request(msgspec.Struct, frozen=True, kw_only=True):
    """One request."""

    method: str
    version: int = VERSION
    params: JsonObject = {}


class _ErrorBody(msgspec.Struct, frozen=True):
    kind: str
    message: str


class _Answer(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    version: int
    result: Any = msgspec.UNSET
    error: _ErrorBody | msgspec.UnsetType = msgspec.UNSET


def encode_request(method: str, params: JsonObject) -> bytes:
    """Encode a request as one line. Raises ``BadRequest`` if it is too long."""
    line = msgspec.json.encode(Request(method=method, params=params)) + b"\n"
    if len(line) > REQUEST_LIMIT:
        raise BadRequest(f"a request {method!r} of {len(line)} bytes is too long, {REQUEST_LIMIT} is the limit")
    return line


def parse_request(line: bytes) -> Request:
    """Decode a line. Raises ``BadRequest`` or ``UnsupportedVersion``."""
    try:
        raw = msgspec.json.decode(line, type=dict[str, Any])
        version = raw.get("version")
        if isinstance(version, int) and version != VERSION:
            raise UnsupportedVersion(
                f"control messages of version {version} are not understood, this agent speaks version {VERSION}: use "
                "the command of the same release as the agent"
            )
        if version is None:
            raise BadRequest("not a control request: it has no version")
        return msgspec.convert(raw, Request)
    except (msgspec.MsgspecError, ValueError, RecursionError) as error:
        raise BadRequest(f"not a control request: {error}") from error


def encode_result(value: object) -> bytes:
    """Encode a response as one line, with dataclasses as objects. Raises ``TypeError`` for non-JSON values."""
    answer = _Answer(version=VERSION, result=value)
    try:
        return msgspec.json.encode(answer) + b"\n"
    except UnicodeEncodeError:  # The kernel allows any bytes in the name of a link or file.
        return as_utf8(json.dumps(msgspec.to_builtins(answer), ensure_ascii=False)).encode() + b"\n"


def encode_error(kind: str, message: str) -> bytes:
    """Encode an error as one line."""
    return msgspec.json.encode(_Answer(version=VERSION, error=_ErrorBody(kind, as_utf8(message)))) + b"\n"


def parse_answer(line: bytes) -> Any:
    """Return the result in a response. Raises ``RemoteError`` for an error or a malformed line."""
    try:
        answer = msgspec.json.decode(line, type=_Answer)
    except (msgspec.MsgspecError, ValueError, RecursionError) as error:
        raise RemoteError("BadAnswer", f"the agent's answer cannot be read: {error}") from error
    if isinstance(answer.error, _ErrorBody):
        raise RemoteError(answer.error.kind, answer.error.message)
    return None if answer.result is msgspec.UNSET else answer.result
