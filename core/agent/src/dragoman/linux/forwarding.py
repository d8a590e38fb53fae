"""Reads and turns off the IPv4 forwarding of a pod's link. Netlink also works where /proc/sys is read-only."""

import socket
import struct
from collections.abc import Iterator
from contextlib import contextmanager

from dragoman_hookspecs import Netns
from dragoman_kit import netns
from dragoman_kit.netlink import Netlink, nlattr, step

_IFLA_INET_CONF = 1
_IPV4_DEVCONF_FORWARDING = 1
_OFF = struct.pack("=I", 0)


def is_on(namespace: Netns, interface: str) -> bool:
    """Return whether the link forwards; False if it is not there. Raises ``DeviceError``."""
    with _inside(namespace, f"read the forwarding of link {interface}") as inside:
        link = inside.link(interface)
        # The fingerprint begins with the link's IPv4 settings, of which forwarding is the first.
        settings = inside.sysctl_fingerprint(link.index) if link else b""
    return bool(settings) and not settings.startswith(_OFF)


def turn_off(namespace: Netns, interface: str) -> None:
    """Turn the link's forwarding off, if it is there. Raises ``DeviceError``."""
    setting = nlattr.pack(_IFLA_INET_CONF, nlattr.pack(_IPV4_DEVCONF_FORWARDING, _OFF))
    with _inside(namespace, f"turn off forwarding on link {interface}") as inside:
        if link := inside.link(interface):
            inside.set_link(link.index, af_spec=nlattr.pack(socket.AF_INET, setting))


@contextmanager
def _inside(namespace: Netns, what: str) -> Iterator[Netlink]:
    with step(what), netns.opened(namespace) as handle, Netlink.inside(handle) as inside:
        yield inside
