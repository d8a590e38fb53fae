"""Follows whether links in pods have carrier.

A veth keeps its carrier when its bridge's uplink fails. So it counts as dead too while a link in its device's
``depends_on`` is dead.
"""

import asyncio
from collections.abc import Collection, Mapping, Sequence

from dragoman_hookspecs import Netns, Record
from dragoman_kit import netns
from dragoman_kit.host import host_links
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_kit.pod import LinkWatcher

_POLL_INTERVAL = 0.2
"""Seconds between two polls without the kernel's events, which need the capability NET_BROADCAST."""


class Carriers:
    """The states of some attached links, by the caller's keys. Calls must not overlap."""

    def __init__(self) -> None:
        self._watcher = LinkWatcher()
        self._veths: dict[str, LinkInfo] = {}
        """The last state of each link that is a veth."""

    def poll(self, records: Mapping[str, Record], reread: Collection[str]) -> dict[str, Sequence[bool]]:
        """Return whether each link has worked since the last call, oldest state first. Raises ``DeviceError``.

        A link without a change may be left out, unless its key is new or in ``reread``.
        """
        with step("read the carrier of the pods' links"):
            changes = self._watcher.poll(records, reread=reread)
            states = {key: change.states for key, change in changes.items()}
            histories = {key: [_works(link) for link in links] or [False] for key, links in states.items()}

            unchanged = {key: link for key, link in self._veths.items() if key in records and key not in states}
            changed = {key: links[-1] for key, links in states.items() if links and links[-1].kind == "veth"}
            self._veths = unchanged | changed
            dead = _dead_host_links() if self._veths else set()

        for key, veth in self._veths.items():
            has_uplink = dead.isdisjoint(records[key].allocation.device.depends_on)
            histories[key] = [*histories.get(key, ()), _works(veth) and has_uplink]
        return dict(histories)

    async def wait(self) -> None:
        """Return once a poll may have news."""
        descriptor = self._watcher.fileno()
        if descriptor is None:
            await asyncio.sleep(_POLL_INTERVAL)
            return

        loop, readable = asyncio.get_running_loop(), asyncio.Event()
        loop.add_reader(descriptor, readable.set)
        try:
            await readable.wait()
        finally:
            loop.remove_reader(descriptor)

    def close(self) -> None:
        """Close the socket."""
        self._watcher.close()


def has_carrier(namespace: Netns, interface: str) -> bool:
    """Return whether a link has carrier; False if it is not there. Raises ``DeviceError``."""
    with (
        step(f"read the carrier of link {interface}"),
        netns.opened(namespace) as handle,
        Netlink.inside(handle) as netlink,
    ):
        link = netlink.link(interface)
    return link is not None and _works(link)


def _works(link: LinkInfo) -> bool:
    return link.up and link.carrier


def _dead_host_links() -> set[str]:
    with Netlink() as host:
        return {link.name for link in host_links(host) if not _works(link)}
