"""The links in the *host view*, the cache of the host's network state that the kernel's events keep current.

Only the ends of the pods' veth pairs are remembered, because only they come by the hundred. The kernel reports a lost
carrier late, and many changes of a link that is down not at all. So for every other link the view only knows that it
exists, and each read asks the kernel about it. Setting a MAC causes an event even on a link that is down, so the links
with one MAC can be found without reading the others.
"""

from dragoman_kit.host._view.part import Part, link_index
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_kit.netlink._subscription import LINKS, Event, Subscription

_PAIRS = frozenset({"veth", "netkit"})
_LINKS_PER_REQUEST = 4
"""A request for one link costs about as much as this many links in a dump."""


class Links(Part):
    """All links of the namespace."""

    _remembered: dict[int, LinkInfo]
    """The links to pods that have had no event since they were read."""
    _to_ask: set[int]
    """The indexes of all other links."""
    _last: dict[int, LinkInfo]
    """All links as of the last read."""
    _changes: dict[int, bytes]
    """The newest event of each link that has had one since the last read."""

    def read(self, netlink: Netlink) -> list[LinkInfo]:
        """Return the links in the order of their indexes."""
        with self._current(netlink) as is_fresh:
            if not is_fresh:
                self._read_changeable(netlink)
            return [self._last[index] for index in sorted(self._last)]

    def twins(self, netlink: Netlink, link: LinkInfo) -> list[LinkInfo]:
        """Return the present state of the other links with this one's MAC, current or permanent, and of few more."""
        if not (mac := link.mac):
            return []
        packed = bytes.fromhex(mac.replace(":", ""))
        with self._current(netlink):
            indexes = {index for index, other in self._last.items() if mac in (other.mac, other.permanent_mac)}
            indexes |= {index for index, message in self._changes.items() if packed in message}
        return [twin for index in sorted(indexes - {link.index}) if (twin := netlink.link_at(index))]

    def _read_changeable(self, netlink: Netlink) -> None:
        """Read the links that are not remembered: one by one, or by a dump of all links if that is cheaper."""
        cost_of_requests = len(self._to_ask) * _LINKS_PER_REQUEST
        cost_of_dump = len(self._to_ask) + len(self._remembered)
        if cost_of_requests > cost_of_dump:
            self._reload(netlink)
        else:
            fresh = [link for index in self._to_ask if (link := netlink.link_at(index))]
            self._store(fresh, self._remembered)

    def _subscribe(self) -> Subscription:
        return Subscription(LINKS)

    def _load(self, netlink: Netlink) -> None:
        self._store(netlink.links(), remembered={})

    def _store(self, fresh: list[LinkInfo], remembered: dict[int, LinkInfo]) -> None:
        self._remembered = remembered | {link.index: link for link in fresh if _leads_to_a_pod(link)}
        self._to_ask = {link.index for link in fresh} - self._remembered.keys()
        self._last = remembered | {link.index: link for link in fresh}
        self._changes = {}

    def _apply(self, event: Event) -> bool:
        """Mark the event's link as one to ask about. Return False to have all links dumped at the next read."""
        index = link_index(event.message)
        self._remembered.pop(index, None)
        self._to_ask.add(index)
        self._changes[index] = event.message
        # Without reads, the indexes of deleted links would pile up.
        return len(self._to_ask) <= 2 * len(self._last)


def _leads_to_a_pod(link: LinkInfo) -> bool:
    is_pair_into_other_namespace = link.kind in _PAIRS and link.lower_elsewhere is not None
    return is_pair_into_other_namespace and link.up and link.carrier
