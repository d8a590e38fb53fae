"""Follows the state of links in pods, through one netlink socket on the host.

A socket inside a pod would keep its namespace, and the hardware in it, alive. So a namespace is entered only to read a
link, and the kernel's events supply the rest. A *record* is what the ledger has stored about one prepared device.
"""

import contextlib
import itertools
import socket
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from dragoman_hookspecs import DeviceError, Link, Record
from dragoman_kit import netns
from dragoman_kit.hardware.queues import netns_id
from dragoman_kit.host._view.part import link_index
from dragoman_kit.netlink import LinkInfo, Netlink, parse_link, step
from dragoman_kit.netlink._subscription import DELLINK, LINKS, Subscription
from dragoman_kit.pod._attached import find_attached

_FAMILY_OFFSET = 16
"""The offset of the address family in a link message: the first byte after the 16-byte netlink header."""
_MAX_EVENTS = 4096
"""More than the socket's queue holds, so only a pod that changes its links without pause reaches it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkChanges:
    """What has happened to one link since the last poll."""

    states: tuple[LinkInfo, ...]
    """The states that the link has had, oldest first. Empty if it cannot be found."""
    complete: bool = True
    """False if the link may have had other states in between."""


class _Place(NamedTuple):
    """Where a link is, as the kernel's events name it."""

    namespace_id: int | None
    link_index: int


class LinkWatcher:
    """Reports the changes of attached links each time it is polled.

    It is for one thread in the host's namespace. Without the capability NET_BROADCAST, each poll reads all links.
    """

    def __init__(self) -> None:
        self._events: Subscription | None = None
        self._places: dict[str, _Place] = {}
        """The place of each link that is being followed, by the caller's key. A link without one is read again."""

    def poll(self, records: Mapping[str, Record], *, reread: Collection[str] = ()) -> dict[str, LinkChanges]:
        """Return what has happened to the links of these attached records, by the caller's keys. Does not wait.

        A link is left out if it had no event, unless its key is new or in ``reread``. Raises ``OSError``.
        """
        if not records:
            self.close()
            return {}
        was_subscribed = self._events is not None
        if was_subscribed:
            self._places = {key: place for key, place in self._places.items() if key in records}
        else:
            self._places = {}
            with contextlib.suppress(PermissionError):
                self._events = Subscription(LINKS, all_namespaces=True)

        to_read = [key for key in records if key not in self._places or key in reread]
        histories = self._drain()
        if histories is None:
            # Events were lost. Read all links now, and let the next poll subscribe again.
            self.close()
            return {key: LinkChanges(states=self._read(key, record), complete=False) for key, record in records.items()}

        # Links are read after the queue is drained, which drops the events from before a link was followed. Those
        # include its own attach, when it was still down.
        for key in to_read:
            former_place = self._places.pop(key, None)
            reading = self._read(key, records[key])
            is_same_link = bool(reading) and self._places[key] == former_place
            histories[key] = (*histories.get(key, ()), *reading) if is_same_link else reading
        return {key: LinkChanges(states=history, complete=was_subscribed) for key, history in histories.items()}

    def fileno(self) -> int | None:
        """Return a descriptor that is readable once a poll may have news, or None if only a poll can find out.

        It is valid until the next poll.
        """
        return self._events.fileno() if self._events else None

    def close(self) -> None:
        """Close the socket."""
        if self._events:
            self._events.close()
        self._events = None

    def _read(self, key: str, record: Record) -> tuple[LinkInfo, ...]:
        """Read a link's state in its pod, and remember its place, by which its events are recognised."""
        assert record.netns is not None
        with (
            # The pod has ended, or it has given the tag or MAC that identifies the link to several links.
            contextlib.suppress(DeviceError),
            step("read a link in its pod"),
            netns.opened(record.netns) as handle,
            Netlink.inside(handle) as pod,
        ):
            if link := _find(pod, record):
                self._places[key] = _Place(netns_id(handle), link.index)
                return (link,)
        return ()

    def _drain(self) -> dict[str, tuple[LinkInfo, ...]] | None:
        """Return the states in the queued events, or None if some were lost."""
        if not self._events:
            return {}
        keys = {place: key for key, place in self._places.items()}
        states: dict[str, tuple[LinkInfo, ...]] = {}
        for event in itertools.islice(self._events.pending(), _MAX_EVENTS):
            if event is None:
                return None
            key = keys.get(_Place(event.namespace, link_index(event.message)))
            # A bridge sends messages of its own about its ports, with another family. They are no link states.
            if key is None or event.message[_FAMILY_OFFSET] != socket.AF_UNSPEC:
                continue
            if event.type == DELLINK:
                states[key] = ()
                self._places.pop(key, None)
            else:
                states[key] = (*states.get(key, ()), parse_link(event.message))
        return states


def _find(pod: Netlink, record: Record) -> LinkInfo | None:
    target = record.prepared.target if record.prepared else None
    if not isinstance(target, Link) or record.attached is None:
        return None
    return find_attached(pod.links(), record.attached.interface, record).link
