"""Finds the *upper* links in other network namespaces: those that are stacked on the host's links, as a macvlan is.

This is a part of the *host view*, the cache of the host's network state that the kernel's events keep current.

A namespace is entered when it is first seen, and again after one of its links has changed. ``IFLA_TARGET_NETNSID``
would save entering, but it gives the host an id in its own namespace, after which Open vSwitch and our own listener
take the host's link events for those of another namespace.
"""

import contextlib
import os
import re
import sys
from pathlib import Path
from typing import NamedTuple

from dragoman_kit import netns
from dragoman_kit.host._view.part import Part
from dragoman_kit.netlink import LinkInfo, Netlink, nlattr
from dragoman_kit.netlink._rtnl import DumpInterrupted
from dragoman_kit.netlink._subscription import DELNSID, LINKS, NAMESPACE_IDS, Event, Subscription
lazy from dragoman_kit.netlink._extra_messages import NetnsId

_RTM_GETNSID = 90
_NSID_ATTRIBUTES = 20
"""The offset of the attributes in a message about a namespace's id."""
_NETNSA_NSID = 1
_STACKED = frozenset({"vlan", "macvlan", "macvtap", "ipvlan", "ipvtap", "macsec", "ipoib", "vxlan"})
"""The kinds for which a link that they name in another namespace is surely the link below them.

Other kinds name their peer there, or repeat their own index.
"""
_NETNS_MOUNT = re.compile(rb" net:\[(\d+)\] (\S+) ")
"""Root and mount point of a network namespace in mountinfo (proc(5))."""

type _Mount = tuple[bytes, bytes]
"""A mounted namespace: its inode number and its mount point."""


class Upper(NamedTuple):
    """A link that is stacked on one of the host's."""

    lower: int
    """The index of the host's link."""
    link: LinkInfo
    namespace: str = ""
    """The path of the namespace that has ``link``, or "" for the host."""


class Namespaces(Part):
    """The namespaces that are mounted, as runtimes and ``ip netns`` mount theirs."""

    _uppers: dict[_Mount, list[Upper]]
    """The upper links of each namespace that has had no event since it was read."""
    _mounts: dict[int, _Mount]
    """The same namespaces by their id on the host, which is how events name them."""

    def uppers(self, netlink: Netlink) -> list[Upper]:
        """Return the upper links in all of them."""
        uppers: list[Upper] = []
        with self._current(netlink), netns.opened(netns.own()) as host:
            paths = dict(_NETNS_MOUNT.findall(Path("/proc/thread-self/mountinfo").read_bytes()))  # by inode number
            paths.pop(b"%d" % os.fstat(host).st_ino, None)  # The host's own namespace may be mounted too.
            for mount in paths.items():
                if mount in self._uppers:
                    uppers += self._uppers[mount]
                    continue
                # A pod may have stopped, or keep changing its links. One that cannot be read must not block the node.
                with contextlib.suppress(OSError, DumpInterrupted):
                    uppers += self._enter(netlink, host, mount)
        return uppers

    def _enter(self, netlink: Netlink, host: int, mount: _Mount) -> list[Upper]:
        """Read the upper links in one namespace, and remember them if events will report their changes."""
        _, mount_point = mount
        # mountinfo writes a space and some other characters as octal escapes.
        path = os.fsdecode(re.sub(rb"\\([0-7]{3})", lambda match: bytes([int(match[1], 8)]), mount_point))
        with netns.opened(path) as handle, Netlink.inside(handle) as inside:
            # Each namespace has its own ids for the others: ``own_id`` is the host's id for this namespace, and
            # ``host_id`` is this namespace's id for the host. ``lower_elsewhere`` is such an id and a link's index.
            own_id = _id_of(netlink, handle)
            stacked = [
                (link.lower_elsewhere, link)
                for link in inside.links(mentioning=tuple(_STACKED))
                if link.lower_elsewhere and link.kind in _STACKED
            ]
            host_id = _id_of(inside, host) if stacked else None
        uppers = [Upper(index, link, path) for (namespace, index), link in stacked if namespace == host_id]

        # A namespace without an id sends no events here. A link that is down, or whose parent is, changes without any.
        if own_id >= 0 and all(link.carrier for _, link in stacked):
            self._forget(own_id)
            self._mounts[own_id] = mount
            self._uppers[mount] = uppers
        return uppers

    def _forget(self, id_: int) -> None:
        if mount := self._mounts.pop(id_, None):
            self._uppers.pop(mount, None)

    def _subscribe(self) -> Subscription:
        return Subscription(LINKS | NAMESPACE_IDS, all_namespaces=True)

    def _load(self, netlink: Netlink) -> None:
        del netlink
        self._uppers, self._mounts = {}, {}

    def _apply(self, event: Event) -> bool:
        if event.type == DELNSID:
            self._forget(_id_in(event.message))
        elif event.namespace is not None:
            self._forget(event.namespace)
        return True


def _id_of(netlink: Netlink, handle: int) -> int:
    """Return the id that a namespace has in that of ``netlink``, or -1."""
    (reply,) = netlink.request(NetnsId, _RTM_GETNSID, {"FD": handle})
    return _id_in(reply)


def _id_in(message: bytes) -> int:
    return int.from_bytes(dict(nlattr.split(message, _NSID_ATTRIBUTES))[_NETNSA_NSID], sys.byteorder, signed=True)
