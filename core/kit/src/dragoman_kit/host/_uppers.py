"""Finds the links that others have stacked on the host's links, here and in other network namespaces."""

from __future__ import annotations

import contextlib
import os
import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from dragoman_kit import netns
from dragoman_kit.host import identity, tags
from dragoman_kit.netlink import LinkInfo, Netlink, wire
from dragoman_kit.netlink._genl import messages
from dragoman_kit.netlink._rtnl import DumpInterrupted

_RTM_GETNSID = 90
_STACKED = frozenset({"vlan", "macvlan", "macvtap", "ipvlan", "ipvtap", "macsec", "ipoib", "vxlan"})
"""Kinds whose link in another namespace is surely a lower one. Others name their peer there, or repeat their index."""
_NETNS_MOUNT = re.compile(rb" net:\[(\d+)\] (\S+) ")
"""Root and mount point of a network namespace in mountinfo (proc(5))."""


class Upper(NamedTuple):
    """``link`` is stacked on the host's link with index ``lower``. ``namespace`` is a path, or "" for the host."""

    lower: int
    link: LinkInfo
    namespace: str = ""


def here(links: Sequence[LinkInfo]) -> Iterator[Upper]:
    """Yield the upper links among ``links``, except those that Dragoman created."""
    lower_of = {link.index: link.lower for link in links}
    for link in links:
        is_peer = lower_of.get(link.lower or 0) == link.index
        if link.lower and not is_peer and _is_foreign(link):
            yield Upper(link.lower, link)


def elsewhere(*, ours: bool = False) -> list[Upper]:
    """Return the upper links in the namespaces that are mounted, as runtimes and ``ip netns`` mount theirs.

    With ``ours`` they are those that Dragoman created, instead of the foreign ones.

    Each is entered. ``IFLA_TARGET_NETNSID`` would save that, but it gives the host an id in its own namespace, after
    which Open vSwitch and our own listener take the host's link events for those of another namespace.
    """
    found: list[Upper] = []
    with netns.opened(netns.own()) as host:
        for path in _mounted(os.fstat(host).st_ino):
            # A pod may have stopped, or keep changing its links. One that cannot be read must not block the node.
            with contextlib.suppress(OSError, DumpInterrupted):
                found += _inside(path, host, ours=ours)
    return found


def _mounted(own_inode: int) -> list[str]:
    mounts = _NETNS_MOUNT.findall(Path("/proc/thread-self/mountinfo").read_bytes())
    paths = {inode: path for inode, path in mounts if int(inode) != own_inode}
    return [os.fsdecode(re.sub(rb"\\([0-7]{3})", lambda m: bytes([int(m[1], 8)]), path)) for path in paths.values()]


def _inside(path: str, host: int, *, ours: bool) -> list[Upper]:
    with netns.opened(path) as handle, Netlink.inside(handle) as netlink:
        stacked = [
            (link.lower_elsewhere, link)
            for link in netlink.links(mentioning=tuple(_STACKED))
            if link.lower_elsewhere and link.kind in _STACKED and _is_foreign(link) != ours
        ]
        if not stacked:
            return []
        (reply,) = netlink.request(messages().NetnsId, _RTM_GETNSID, {"FD": host})
    host_id = wire.decode(messages().NetnsId, reply).get_attr("NSID")
    return [Upper(index, link, path) for (namespace, index), link in stacked if namespace == host_id]


def _is_foreign(link: LinkInfo) -> bool:
    return identity.tag_of(link) is None and not tags.is_staging_name(link.name)
