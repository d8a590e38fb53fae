"""Netlink sockets other than rtnetlink's in a pod's network namespace."""

from __future__ import annotations

import contextlib
import socket
import struct
from collections.abc import Iterator
from typing import Final

from dragoman_hookspecs import Netns
from dragoman_kit import netns
from dragoman_kit.netlink import Rtnl, nlattr

SOCK_DIAG, NETFILTER = 4, 12
MESSAGE_HEADER_BYTES: Final = 16
_NETFILTER_HEADER: Final = struct.Struct("!BxH")
_NESTED: Final = 0x8000


@contextlib.contextmanager
def connected(namespace: Netns, protocol: int) -> Iterator[Rtnl]:
    """Raises ``OSError``, which is ``FileNotFoundError`` once the namespace is gone."""
    with netns.opened(namespace) as handle, netns.entered(handle):
        connection = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, protocol)
    with Rtnl(connection=connection) as netlink:
        yield netlink


def netfilter_message(family: int, *attributes: bytes, subsystem: int = 0) -> bytes:
    """Return the payload of a request to netfilter."""
    return _NETFILTER_HEADER.pack(family, subsystem) + b"".join(attributes)


def netfilter_attributes(message: bytes) -> dict[int, bytes]:
    """Return the attributes of a reply from netfilter."""
    return dict(nlattr.split(message, MESSAGE_HEADER_BYTES + _NETFILTER_HEADER.size))


def nested(type_: int, *attributes: bytes) -> bytes:
    """Return an attribute that consists of attributes."""
    return nlattr.pack(type_ | _NESTED, *attributes)


def descend(attributes: dict[int, bytes], *path: int) -> dict[int, bytes]:
    """Return the attributes inside a nested one, or none if it is missing."""
    for type_ in path:
        attributes = dict(nlattr.split(attributes.get(type_, b"")))
    return attributes
