"""The few netlink operations with which the fake runtime sets up a pod's ``eth0``, as a CNI plugin would."""

import errno
import ipaddress
import socket
from typing import Self

from dragoman_kit.netlink import Netlink

_MAIN_TABLE, _PROTO_BOOT, _UNICAST = 254, 3, 1


class Rtnetlink:
    """A handle on the network namespace of the thread that creates it. A refused request raises ``OSError``."""

    def __init__(self) -> None:
        self._netlink = Netlink()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._netlink.close()

    def add_veth(self, name: str, peer: str, peer_netns: int) -> None:
        """Create a pair: ``name`` here, ``peer`` in the namespace of that descriptor."""
        self._netlink.add_link(name, "veth", peer={"ifname": peer, "net_ns_fd": peer_netns})

    def set_up(self, name: str) -> None:
        """Set a link up."""
        self._netlink.set_link(self._index(name), up=True)

    def add_address(self, index: int, address: str) -> None:
        """Add an address in CIDR form to the link of that index."""
        interface = ipaddress.ip_interface(address)
        family = socket.AF_INET if interface.version == 4 else socket.AF_INET6
        ip = str(interface.ip)
        prefix = interface.network.prefixlen
        self._netlink.add_address({"family": family, "prefixlen": prefix, "index": index, "local": ip, "address": ip})

    def add_default_route(self, gateway: str) -> None:
        """Add a default route through an IPv4 gateway."""
        self._netlink.add_route(
            {"family": socket.AF_INET, "table": _MAIN_TABLE, "proto": _PROTO_BOOT, "type": _UNICAST, "gateway": gateway}
        )

    def delete(self, name: str) -> None:
        """Delete a link."""
        self._netlink.delete_link(self._index(name))

    def _index(self, name: str) -> int:
        link = self._netlink.link(name)
        if link is None:
            raise OSError(errno.ENODEV, f"there is no link {name}")
        return link.index
