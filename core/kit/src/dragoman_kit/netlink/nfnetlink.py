"""Messages to and from netfilter (nfnetlink.h), which serves nftables and connection tracking."""

import errno
import socket
import struct

from dragoman_kit.netlink import nlattr
from dragoman_kit.netlink._rtnl import NLM_F_ACK, Rtnl

__all__ = ["UNSUPPORTED", "attributes", "commit", "connect", "descend", "message", "nested", "number", "string", "text"]

UNSUPPORTED = (errno.EOPNOTSUPP, errno.EAFNOSUPPORT, errno.EPROTONOSUPPORT)
"""The errors of a kernel that lacks netfilter, a family or a hook."""

_NETLINK_NETFILTER = 12
_NETLINK_HEADER_BYTES = 16
_HEADER = struct.Struct("!BxH")
"""``struct nfgenmsg``: the family, and in a batch's first and last message the subsystem."""
_NFTABLES, _BATCH_BEGIN, _BATCH_END = 10, 16, 17


def connect() -> Rtnl:
    """Open a socket to netfilter in the calling thread's network namespace. Raises ``OSError``."""
    return Rtnl(connection=socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, _NETLINK_NETFILTER))


def commit(netlink: Rtnl, *requests: tuple[int, int, bytes]) -> None:
    """Send requests to nftables as one transaction. Each is a type, flags and a ``message``. Raises ``OSError``."""
    batch = _HEADER.pack(socket.AF_UNSPEC, _NFTABLES)
    acknowledged = ((type_, flags | NLM_F_ACK, payload) for type_, flags, payload in requests)
    netlink.exchange((_BATCH_BEGIN, 0, batch), *acknowledged, (_BATCH_END, 0, batch))


def message(family: int, *parts: bytes) -> bytes:
    """Return the payload of a request with these attributes."""
    return _HEADER.pack(family, 0) + b"".join(parts)


def nested(type_: int, *parts: bytes) -> bytes:
    """Return an attribute that consists of attributes."""
    return nlattr.pack(type_ | nlattr.NESTED, *parts)


def number(type_: int, value: int) -> bytes:
    """Return an attribute with a signed 32-bit number in network byte order."""
    return nlattr.pack(type_, struct.pack("!i", value))


def string(type_: int, value: str) -> bytes:
    """Return an attribute with a null-terminated string."""
    return nlattr.pack(type_, value.encode(errors="surrogateescape"), b"\0")


def attributes(reply: bytes) -> dict[int, bytes]:
    """Return the attributes of a reply, by type."""
    return dict(nlattr.split(reply, _NETLINK_HEADER_BYTES + _HEADER.size))


def descend(outer: dict[int, bytes], *path: int) -> dict[int, bytes]:
    """Return the attributes inside a nested one, or none if it is missing."""
    for type_ in path:
        outer = dict(nlattr.split(outer.get(type_, b"")))
    return outer


def text(value: bytes) -> str:
    """Decode the value of a string attribute."""
    return value.partition(b"\0")[0].decode(errors="surrogateescape")
