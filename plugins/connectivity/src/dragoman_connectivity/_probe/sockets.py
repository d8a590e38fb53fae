"""Opens a probe's ICMP, UDP and TCP sockets, which are bound to the link on the network under test."""

import socket
import struct
from typing import Final

from dragoman_connectivity._messages import ICMP, TCP, Link

MAX_PACKET: Final = 65535
_IP_MTU_DISCOVER, _IPV6_MTU_DISCOVER = 10, 23
_SO_MEMINFO, _MEMINFO_DROPS = 55, struct.Struct("=32xI")
"""The socket option for memory statistics, and the position in them of the count of dropped packets."""
_BUFFER_BYTES: Final = 1 << 20
_PMTUDISC_PROBE: Final = 3
"""Never fragment, and ignore what the kernel has learnt about the path."""


def open_socket(link: Link, address: str, protocol: str, port: int = 0) -> socket.socket:
    """Return a socket with the link's address in the family of ``address``.

    It is bound to the link, so that nothing passes over ``eth0``. For ICMP it raises ``PermissionError`` unless
    ``ping_group_range`` has the process's group.
    """
    is_v6 = ":" in address
    kind = socket.SOCK_STREAM if protocol == TCP else socket.SOCK_DGRAM
    number = 0  # the default protocol of the socket's kind
    if protocol == ICMP:
        number = socket.IPPROTO_ICMPV6 if is_v6 else socket.IPPROTO_ICMP
    sock = socket.socket(socket.AF_INET6 if is_v6 else socket.AF_INET, kind | socket.SOCK_NONBLOCK, number)
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, link.name.encode())

    if protocol != TCP:
        option = (socket.IPPROTO_IPV6, _IPV6_MTU_DISCOVER) if is_v6 else (socket.IPPROTO_IP, _IP_MTU_DISCOVER)
        sock.setsockopt(*option, _PMTUDISC_PROBE)
        for buffer in (socket.SO_RCVBUF, socket.SO_SNDBUF):
            sock.setsockopt(socket.SOL_SOCKET, buffer, _BUFFER_BYTES)

    source = next((cidr.partition("/")[0] for cidr in link.addresses if (":" in cidr) == is_v6), "")
    # A ping socket needs the scope of a link-local address, although it is bound to the link.
    sock.bind((source, port, 0, socket.if_nametoindex(link.name)) if is_v6 else (source, port))
    return sock


def overflows(receiver: socket.socket) -> int:
    """Return how many packets the kernel has dropped at a socket because its buffer was full."""
    return int(_MEMINFO_DROPS.unpack(receiver.getsockopt(socket.SOL_SOCKET, _SO_MEMINFO, _MEMINFO_DROPS.size))[0])
