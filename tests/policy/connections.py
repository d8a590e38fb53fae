"""Connections that stay open while policies change."""

import contextlib
import socket

from tests.policy import packets


@contextlib.contextmanager
def connection(site, flow):
    """Yield both ends of a TCP connection."""
    namespaces = site.namespaces
    with (
        packets.open_socket(namespaces[flow.destination], flow.destination, socket.SOCK_STREAM, flow.port) as server,
        packets.open_socket(namespaces[flow.source], flow.source, socket.SOCK_STREAM) as client,
    ):
        server.listen()
        for each in (client, server):
            each.settimeout(10)
        client.connect((flow.destination, flow.port))
        with server.accept()[0] as accepted:
            yield client, accepted


def delivered(ends, seconds):
    """Send a byte from each end, and return how many arrive."""
    count = 0
    for sender, receiver in (ends, ends[::-1]):
        sender.send(b"?")
        receiver.settimeout(seconds)
        with contextlib.suppress(TimeoutError):
            count += len(receiver.recv(1))
    return count
