"""Finds out whether a MAC is on this node, so that its answer says nothing about the node's cable."""

import socket
import struct
from collections.abc import Collection

from dragoman_kit.host import host_links
from dragoman_kit.netlink import Netlink, nlattr, step, wire
from dragoman_kit.pod._arp_budget import uplink_of

_RTM_GETNEIGH, _NDA_LLADDR, _NUD_PERMANENT = 30, 2, 0x80
_ENTRY, _ENTRY_OFFSET, _ATTRIBUTES_OFFSET = struct.Struct("=4xiH"), 16, 28
"""The link's index and the state in ``struct ndmsg``."""


def on_this_node(macs: Collection[str]) -> set[str]:
    """Return those of the MACs that belong to the host's links, or to its pods and guests. Raises ``DeviceError``.

    The forwarding database shows the latter, whoever has created them: a macvlan link's MAC is a permanent entry of its
    parent, and a bridge has learnt the others on its ports.
    """
    wanted = {bytes.fromhex(mac.replace(":", "")): mac for mac in macs}
    with step("read the node's MACs"), Netlink() as host:
        links = {link.index: link for link in host_links(host)}
        found = {link.mac for link in links.values() if link.mac in macs}
        for message in host.dump(wire.NEIGHBOUR, _RTM_GETNEIGH, {"family": socket.AF_BRIDGE}):
            if not any(packed in message for packed in wanted):
                continue
            mac = wanted.get(dict(nlattr.split(message, _ATTRIBUTES_OFFSET)).get(_NDA_LLADDR, b""))
            index, state = _ENTRY.unpack_from(message, _ENTRY_OFFSET)
            port = links.get(index)
            is_on_local_port = (
                port is not None
                and port.master is not None
                and port.kind in ("veth", "tun")
                and port != uplink_of(links.values(), port.master)
            )
            if state & _NUD_PERMANENT or is_on_local_port:
                found.add(mac)
    return {mac for mac in found if mac}
