"""Netlink sockets other than rtnetlink's in a pod's network namespace."""

from __future__ import annotations

import contextlib
import socket
from collections.abc import Iterator
from typing import Final

from dragoman_hookspecs import Netns
from dragoman_kit import netns
from dragoman_kit.netlink import Rtnl

SOCK_DIAG, NETFILTER = 4, 12
MESSAGE_HEADER_BYTES: Final = 16


@contextlib.contextmanager
def connected(namespace: Netns, protocol: int) -> Iterator[Rtnl]:
    """Raises ``OSError``, which is ``FileNotFoundError`` once the namespace is gone."""
    with netns.opened(namespace) as handle, netns.entered(handle):
        connection = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, protocol)
    with Rtnl(connection=connection) as netlink:
        yield netlink
