"""The default routes in the *host view*, the cache of the host's network state that the kernel's events keep current.

They are worth caching, because the kernel cannot dump them without all other routes.

An IPv4 route disappears without an event when its link goes down, or its source address or nexthop object is deleted.
Its flags follow the carrier just as silently. So an event that may have such an effect causes a new dump.
"""

import ipaddress
import socket
from collections.abc import Callable, Sequence

from dragoman_kit.host._view.addresses import local_and_peer
from dragoman_kit.host._view.part import Part, link_index
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, parse_link
from dragoman_kit.netlink import _subscription as events
from dragoman_kit.netlink._nexthops import outgoing
from dragoman_kit.netlink._subscription import Event, Subscription

_TYPE_UNICAST = 1
_FAMILY = 16
"""The offset of the address family in a message."""
_LOOPBACK = 1
"""The index of the link ``lo``."""


class DefaultRoutes(Part):
    """The unicast default routes of all tables."""

    _routes: list[Entry]
    _sources: set[bytes]
    """The routes' packed source addresses."""
    _links: dict[int, object]
    """The state of each of the routes' links at the last dump, by index. A state is None while it is not known."""

    def read(self, netlink: Netlink, confirm: Callable[[Sequence[Entry]], bool]) -> Sequence[Entry]:
        """Return the routes, which the caller must not change. Cached ones are dumped again if ``confirm`` fails."""
        with self._current(netlink) as is_fresh:
            if not is_fresh and not confirm(self._routes):
                self._reload(netlink)
            return self._routes

    def _subscribe(self) -> Subscription:
        groups = events.LINKS | events.ADDRESSES | events.ROUTES | events.NEXTHOPS
        return Subscription(groups, accepts=events.NO_SPECIFIC_ROUTES)

    def _load(self, netlink: Netlink) -> None:
        # The kernel sends an event before it has removed the routes, and a dump of routes does not wait for that.
        # Reading a link does wait for the kernel's lock, so the removal is complete afterwards.
        netlink.link_at(_LOOPBACK)
        routes = netlink.default_routes(type_=_TYPE_UNICAST)  # the kernel then skips the local routes of every link
        self._routes = [route for route in routes if route["type"] == _TYPE_UNICAST]
        self._sources = {ipaddress.ip_address(route["prefsrc"]).packed for route in routes if "prefsrc" in route}
        self._links = dict.fromkeys(index for route in routes for index in outgoing(route))

    def _reload(self, netlink: Netlink) -> None:
        super()._reload(netlink)
        if self._valid:  # Events are being followed.
            states = {index: _state(link) for index in self._links if (link := netlink.link_at(index))}
            # These states may be newer than the routes. So the queued events are applied while no state is known, which
            # makes any event of these links cause another dump.
            self._apply_pending()
            self._links |= states

    def _apply(self, event: Event) -> bool:
        """Return whether the cached routes are surely still right after the event. False causes a new dump."""
        message = event.message
        match event.type:
            case events.NEWROUTE | events.DELROUTE:  # The subscription lets only those of default routes through.
                return False
            case events.NEWLINK | events.DELLINK:
                index = link_index(message)
                # A bridge sends messages of its own about its ports, which are no link states.
                if message[_FAMILY] == socket.AF_BRIDGE or index not in self._links:
                    return True
                # Many events change nothing: a parent has one for each macvlan link, and a bridge for each port.
                return event.type == events.NEWLINK and _state(parse_link(message)) == self._links[index]
            case events.NEWADDR:
                # A link's first IPv4 address revives its hops.
                may_revive_hops = message[_FAMILY] == socket.AF_INET and link_index(message) in self._links
                return not may_revive_hops
            case events.DELADDR:
                address, _ = local_and_peer(message)
                may_remove_route = link_index(message) in self._links or address in self._sources
                return not may_remove_route
        # The remaining events are about nexthop objects, and matter only if a route uses one.
        return all("nh_id" not in route for route in self._routes)


def _state(link: LinkInfo) -> object:
    return link.up, link.carrier, link.carrier_losses, link.mtu, link.master
