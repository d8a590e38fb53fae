"""Reads, turns off and limits the IPv4 forwarding of a pod's link, and the IPv6 forwarding of a pod.

IPv4 uses netlink, which also works where /proc/sys is read-only. For IPv6 the kernel offers only the sysctl.
"""

import socket
import struct
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from dragoman_hookspecs import Netns, Parameters
from dragoman_kit import netns
from dragoman_kit.netlink import Netlink, nlattr, step
from dragoman_kit.pod._routing import forwarded

_IFLA_INET_CONF = 1
_IPV4_DEVCONF_FORWARDING = 1
_OFF = struct.pack("=I", 0)
_IPV6_SWITCH = "sys/net/ipv6/conf/all/forwarding"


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


def is_ipv6_on(namespace: Netns, proc: Path) -> bool:
    """Return whether the pod forwards IPv6 packets; False on a kernel without IPv6. Raises ``DeviceError``."""
    with step("read the pod's IPv6 forwarding"), netns.opened(namespace) as handle, netns.entered(handle):
        try:
            return (proc / _IPV6_SWITCH).read_bytes().strip() != b"0"
        except FileNotFoundError:
            return False


def turn_off_ipv6(namespace: Netns, proc: Path) -> None:
    """Turn off the pod's IPv6 forwarding, also for links that come later. Raises ``DeviceError``."""
    with (
        step(f"turn off the pod's IPv6 forwarding in {proc}/sys"),
        netns.opened(namespace) as handle,
        netns.entered(handle),
    ):
        (proc / _IPV6_SWITCH).write_bytes(b"0")


def close_cluster(namespace: Netns, interface: str, networks: Sequence[str], links: Sequence[Parameters]) -> None:
    """Keep the pod from forwarding from this link over ``eth0`` into the cluster's networks. Raises ``DeviceError``."""
    with _inside(namespace, f"keep the packets of link {interface} out of the cluster's networks") as inside:
        forwarded.close_cluster(inside, interface, networks, links)


@contextmanager
def _inside(namespace: Netns, what: str) -> Iterator[Netlink]:
    with step(what), netns.opened(namespace) as handle, Netlink.inside(handle) as inside:
        yield inside
