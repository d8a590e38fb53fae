"""Resets the TCP connections of addresses that a pod is about to hand over.

Once the link is muted, a client that only listens would hear nothing, and wait until its keepalive expires.
"""

import ipaddress
import socket
import time
from collections.abc import Sequence

from dragoman_hookspecs import Netns
from dragoman_kit import netns
from dragoman_kit.netlink import Netlink, _configure, _sock_diag, step
from dragoman_kit.pod import _muting
from dragoman_kit.pod._attached import require_link

_MAX_SECONDS = 0.5
"""Nobody serves the addresses meanwhile, so further connections are left to time out."""
_RESOLUTION_SECONDS = 0.05
"""How long a reset may wait for the MAC of its client."""
_POLL_SECONDS = 0.002


def reset_connections(target: Netns, interface: str, addresses: Sequence[str]) -> None:
    """Reset the TCP connections of a link's addresses. Call ``mute_link`` next, also if this raises ``DeviceError``.

    It first drops the packets that arrive on the link, since a client that reconnected at once would hang after all.
    Listeners and connections within the pod stay. The kernel needs ``CONFIG_INET_DIAG_DESTROY``.
    """
    with step(f"reset the connections of link {interface}"):
        _muting.drop_arriving(target, interface)
        with netns.opened(target) as handle, netns.entered(handle), Netlink() as inside, _sock_diag.connect() as diag:
            moving = {ipaddress.ip_interface(address).ip for address in addresses}
            own = {ipaddress.ip_address(_configure.own_ip(address)) for address in inside.addresses(0)}
            listed = _sock_diag.connections(diag, socket.IPPROTO_TCP)
            connections = [each for each in listed if each.local in moving and each.remote not in own]

            deadline = time.monotonic() + _MAX_SECONDS
            for connection in connections:
                _sock_diag.destroy(diag, connection)
                if time.monotonic() > deadline:
                    break
            if connections:
                _await_neighbours(inside, require_link(inside, interface).index)


def _await_neighbours(inside: Netlink, index: int) -> None:
    """Wait for the resets of clients that have been idle for so long that the kernel has to resolve them again."""
    deadline = time.monotonic() + _RESOLUTION_SECONDS
    while _muting.unresolved_neighbours(inside, index) and time.monotonic() < deadline:
        time.sleep(_POLL_SECONDS)
