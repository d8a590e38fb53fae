"""An rtnetlink socket: requests with their acknowledgement, and dumps that are complete or fail.

A *dump* is a request for a whole list, such as all routes. The kernel sends it in parts, and marks it as interrupted if
the list changed between them. Requests are described by a message class (``kind``), a message type and an ``entry``
with the fields; the module ``wire`` encodes them.

pyroute2's own sockets are not used. In 0.9.7 they keep one unread acknowledgement for each lookup, run an event loop
for each handle, take sequence numbers from a pool that can run out, and fork to reach a namespace; a plain socket has
none of that, costs a tenth of the time, and lets an interrupted dump be seen.
"""

import errno
import itertools
import os
import select
import socket
import struct
import sys
from collections.abc import Callable, Iterator
from typing import Self

from dragoman_hookspecs import DeviceError
from dragoman_kit.netlink import wire
from dragoman_kit.netlink._kernel_options import missing_option

NLM_F_REQUEST, NLM_F_ACK, NLM_F_DUMP = 0x1, 0x4, 0x300
NLM_F_REPLACE, NLM_F_EXCL, NLM_F_CREATE = 0x100, 0x200, 0x400
NLM_F_DUMP_INTR = 0x10
NLMSG_ERROR, NLMSG_DONE = 2, 3

_SOL_NETLINK, _NETLINK_EXT_ACK, _NETLINK_GET_STRICT_CHK = 270, 11, 12
_NLM_F_CAPPED, _NLM_F_ACK_TLVS, _NLMSGERR_ATTR_MSG = 0x100, 0x200, 1
_HEADER = struct.Struct("=IHHII")
"""``struct nlmsghdr``: length, type, flags, sequence number and port ID."""
TRUNCATED = int(socket.MSG_TRUNC)
"""The flag of a datagram that did not fit. As a member of its enum, it would be slow to test."""
_RECEIVE_BYTES = 1 << 16
_TIMEOUT_SECONDS = 30
_DUMP_ATTEMPTS = 50


class DumpInterrupted(DeviceError):
    """A list changed during every attempt to read it, so no consistent result exists."""


class Rtnl:
    """One socket in the network namespace that the calling thread is in now. Not for use by two threads at once.

    A refused request raises ``OSError`` with the kernel's errno and, if there is one, its message. ``groups`` is a bit
    mask of the multicast groups to listen to. ``connection`` is a socket to use instead of a new one; ``close`` closes
    it too.
    """

    def __init__(self, groups: int = 0, *, connection: socket.socket | None = None) -> None:
        self._sequence = itertools.count(1)
        self._socket = connection or _open(groups)
        # Python's own timeout would add a poll(2) to every send and receive.
        self._socket.settimeout(None)
        self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("ll", _TIMEOUT_SECONDS, 0))

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc_info: object) -> None:
        self.close()

    def close(self) -> None:
        """Close the socket."""
        self._socket.close()

    def fileno(self) -> int:
        """Return the socket's file descriptor."""
        return self._socket.fileno()

    def readable(self, seconds: float) -> bool:
        """Wait for something to read."""
        waiting = select.poll()
        waiting.register(self._socket, select.POLLIN)
        return bool(waiting.poll(seconds * 1000))

    def drain(self, is_relevant: Callable[[bytes], bool] = bool) -> bool:
        """Discard waiting multicast messages. Return whether one was relevant, or some were lost (ENOBUFS)."""
        has_relevant = False
        while True:
            try:
                has_relevant |= is_relevant(self._socket.recv(_RECEIVE_BYTES, socket.MSG_DONTWAIT))
            except BlockingIOError:
                return has_relevant
            except OSError as error:
                if error.errno != errno.ENOBUFS:
                    raise
                has_relevant = True

    def request(self, kind: wire.MessageClass, type_: int, entry: wire.Entry, flags: int = 0) -> list[bytes]:
        """Send one request; return the replies, header included, that came before its acknowledgement.

        Raises an auditing event (PEP 578) ``dragoman_kit.request`` with the arguments type and entry.
        """
        sys.audit("dragoman_kit.request", type_, entry)
        sequence = next(self._sequence) & 0xFFFFFFFF
        self._socket.send(wire.encode(kind, entry, type_, NLM_F_REQUEST | NLM_F_ACK | flags, sequence))

        replies: list[bytes] = []
        while True:
            for reply_type, reply_flags, payload in self._receive(sequence):
                # The acknowledgement is an NLMSG_ERROR with the code 0, for which nothing is raised.
                if reply_type == NLMSG_ERROR:
                    _raise_error(payload, reply_flags, request=entry)
                    return replies
                replies.append(payload)

    def dump(self, kind: wire.MessageClass, type_: int, entry: wire.Entry) -> list[bytes]:
        """Return all messages of a dump, header included. The dump is repeated if the list changed meanwhile.

        Raises ``DumpInterrupted`` or ``OSError``.
        """
        for _ in range(_DUMP_ATTEMPTS):
            messages = self._dump_once(kind, type_, entry)
            if messages is not None:
                return messages
        raise DumpInterrupted(
            f"the kernel's list (rtnetlink message {type_}) changed during {_DUMP_ATTEMPTS} readings; try again"
        )

    def exchange(self, *requests: tuple[int, int, bytes]) -> list[bytes]:
        """Send packed requests in one datagram, and return their replies, header included.

        Each is a type, flags and a payload. Only those with ``NLM_F_ACK`` or ``NLM_F_DUMP`` are waited for, and a dump
        is not repeated. Raises ``OSError`` for the first request that is refused.
        """
        sequence = next(self._sequence) & 0xFFFFFFFF
        self._socket.send(
            b"".join(
                _HEADER.pack(_HEADER.size + len(payload), type_, NLM_F_REQUEST | flags, sequence, 0) + payload
                for type_, flags, payload in requests
            )
        )

        pending = sum(1 for _, flags, _ in requests if flags & NLM_F_ACK or flags == NLM_F_DUMP)
        replies: list[bytes] = []
        while pending > 0:
            for reply_type, flags, payload in self._receive(sequence):
                if reply_type in (NLMSG_ERROR, NLMSG_DONE):
                    _raise_error(payload, flags, done=reply_type == NLMSG_DONE)
                    pending -= 1
                else:
                    replies.append(payload)
        return replies

    def stream(self, type_: int, payload: bytes) -> Iterator[bytes]:
        """Yield the messages of a dump as they arrive, header included, for a list too long to keep in memory.

        Read it to its end before the next request. It is not repeated if the list changes. Raises ``OSError``.
        """
        sequence = next(self._sequence) & 0xFFFFFFFF
        header = _HEADER.pack(_HEADER.size + len(payload), type_, NLM_F_REQUEST | NLM_F_DUMP, sequence, 0)
        self._socket.send(header + payload)
        while True:
            for reply_type, flags, reply in self._receive(sequence):
                if reply_type in (NLMSG_ERROR, NLMSG_DONE):
                    _raise_error(reply, flags, done=reply_type == NLMSG_DONE)
                    return
                yield reply

    def _dump_once(self, kind: wire.MessageClass, type_: int, entry: wire.Entry) -> list[bytes] | None:
        """Read a dump. Return None if the list changed meanwhile."""
        sequence = next(self._sequence) & 0xFFFFFFFF
        self._socket.send(wire.encode(kind, entry, type_, NLM_F_REQUEST | NLM_F_DUMP, sequence))
        messages: list[bytes] = []
        interrupted = False
        while True:
            for reply_type, flags, payload in self._receive(sequence):
                interrupted |= bool(flags & NLM_F_DUMP_INTR)
                if reply_type in (NLMSG_ERROR, NLMSG_DONE):
                    _raise_error(payload, flags, done=reply_type == NLMSG_DONE)
                    return None if interrupted else messages
                messages.append(payload)

    def _receive(self, sequence: int) -> Iterator[tuple[int, int, bytes]]:
        """Read one datagram, and yield the type, the flags and the bytes of each message with this sequence number."""
        try:
            data, _, message_flags, _ = self._socket.recvmsg(_RECEIVE_BYTES)
        except BlockingIOError:
            raise TimeoutError(f"the kernel did not answer within {_TIMEOUT_SECONDS} s") from None
        if message_flags & TRUNCATED:
            raise OSError(errno.EMSGSIZE, f"an rtnetlink message is longer than {_RECEIVE_BYTES} bytes")

        offset = 0
        while offset + _HEADER.size <= len(data):
            length, type_, flags, number, _ = _HEADER.unpack_from(data, offset)
            if number == sequence:
                yield type_, flags, data[offset : offset + length]
            offset += max(_HEADER.size, _padded(length))


def _padded(length: int) -> int:
    """Round up to a multiple of four bytes, to which netlink pads messages and attributes."""
    return (length + 3) & ~3


def _open(groups: int) -> socket.socket:
    opened = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE)
    try:
        # Ask for the kernel's explanations of errors, and let the kernel apply the filters of a dump request.
        for option in (_NETLINK_EXT_ACK, _NETLINK_GET_STRICT_CHK):
            opened.setsockopt(_SOL_NETLINK, option, 1)
        opened.bind((0, groups))
    except BaseException:
        opened.close()
        raise
    return opened


def _raise_error(payload: bytes, flags: int, *, done: bool = False, request: wire.Entry | None = None) -> None:
    """Raise the ``OSError`` in an ``NLMSG_ERROR`` or ``NLMSG_DONE`` message, unless it reports success."""
    if len(payload) < _HEADER.size + 4:
        return
    code = -struct.unpack_from("=i", payload, _HEADER.size)[0]
    if code <= 0:
        return

    text = os.strerror(code)
    explanation = _explanation(payload, flags, done=done)
    if request and (missing := missing_option(request, explanation)):
        raise OSError(code, missing)
    raise OSError(code, f"{text} ({explanation})" if explanation else text)


def _explanation(payload: bytes, flags: int, *, done: bool) -> str:
    """Find the kernel's own explanation (extended acknowledgement, ``NLMSGERR_ATTR_MSG``)."""
    if not flags & _NLM_F_ACK_TLVS:
        return ""
    # The attributes follow the error code and, in NLMSG_ERROR, a copy of the request: only its header if "capped".
    offset = _HEADER.size + 4
    if not done:
        request_length = _HEADER.unpack_from(payload, offset)[0]
        offset += _HEADER.size if flags & _NLM_F_CAPPED else _padded(request_length)
    while offset + 4 <= len(payload):
        length, type_ = struct.unpack_from("=HH", payload, offset)
        if type_ == _NLMSGERR_ATTR_MSG:
            return payload[offset + 4 : offset + length].rstrip(b"\0").decode(errors="replace")
        offset += max(4, _padded(length))
    return ""
