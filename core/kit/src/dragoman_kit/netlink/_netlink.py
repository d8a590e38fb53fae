"""``Netlink``: links, addresses, routes, rules and neighbours of one network namespace.

All but links are passed as an ``Entry``: a dictionary with the fields and attributes of the netlink message.
"""

import contextlib
import errno
import socket
from collections.abc import Iterator, Sequence
from typing import Any, Self

from dragoman_hookspecs.rules import INTERFACE_NAME_BYTES
from dragoman_kit import netns
from dragoman_kit.netlink import _nexthops, _prefilters, _route_lookup, _rtnl, wire
from dragoman_kit.netlink._linkinfo import LinkInfo, ListingParser, parse_link, parse_sysctls
from dragoman_kit.netlink._prefilters import Prefilter
from dragoman_kit.netlink.wire import Entry

_IFF_UP = 0x1
_RTM_NEWLINK, _RTM_DELLINK, _RTM_GETLINK, _RTM_SETLINK = 16, 17, 18, 19
_RTM_NEWADDR, _RTM_DELADDR, _RTM_GETADDR = 20, 21, 22
_RTM_NEWROUTE, _RTM_DELROUTE, _RTM_GETROUTE = 24, 25, 26
_RTM_NEWNEIGH, _RTM_DELNEIGH, _RTM_GETNEIGH = 28, 29, 30
_RTM_NEWRULE, _RTM_DELRULE, _RTM_GETRULE = 32, 33, 34
_RTM_NEWLINKPROP, _RTM_DELLINKPROP = 108, 109
_RTEXT_FILTER_SKIP_STATS = 0x8
_NTF_PROXY = 0x08
_FAMILIES = (socket.AF_INET, socket.AF_INET6)
_CREATE = _rtnl.NLM_F_CREATE | _rtnl.NLM_F_EXCL
_REPLACE = _rtnl.NLM_F_CREATE | _rtnl.NLM_F_REPLACE
_APPEND = _rtnl.NLM_F_CREATE | 0x800  # NLM_F_APPEND
_LISTINGS = ListingParser()


class Netlink(_rtnl.Rtnl):
    """A handle on the network namespace that the calling thread is in when it is created.

    A context manager, for one thread at a time. Requests that the kernel refuses raise ``OSError``
    (``FileExistsError`` for a name in use, and so on). ``where`` is a test on the undecoded message, which saves
    decoding those that the caller would drop. Its default, ``bool``, passes every message.
    """

    @classmethod
    @contextlib.contextmanager
    def inside(cls, handle: int) -> Iterator[Self]:
        """Open a handle on the namespace of a descriptor; the thread enters it only to create the socket."""
        with netns.entered(handle):
            netlink = cls()
        with netlink:
            yield netlink

    def links(self, *, mentioning: Sequence[str | bytes] = ("",)) -> list[LinkInfo]:
        """List all links. ``mentioning`` skips parsing those whose message has none of these values."""
        messages = self.dump(wire.LINK, _RTM_GETLINK, {"ext_mask": _RTEXT_FILTER_SKIP_STATS})
        # An empty value, which is the default, occurs in every message, so there is nothing to filter.
        if not all(mentioning):
            return _LISTINGS.parse(messages)
        return [parse_link(message) for message in filter(_prefilters.mentioning(*mentioning), messages)]

    def link(self, name: str) -> LinkInfo | None:
        """Find a link by its name or one of its alternative names."""
        # Either attribute finds names and alternative names alike, but ``ifname`` takes only short ones.
        fits = len(name.encode(errors="surrogateescape")) <= INTERFACE_NAME_BYTES
        return self._link({"ifname" if fits else "alt_ifname": name})

    def link_at(self, index: int) -> LinkInfo | None:
        """Find a link by its index."""
        return self._link({"index": index})

    def sysctl_fingerprint(self, index: int) -> bytes:
        """Return a link's IPv4 and then its IPv6 sysctls as the kernel's raw arrays, mainly to detect a change."""
        (message,) = self.request(wire.LINK, _RTM_GETLINK, {"index": index, "ext_mask": _RTEXT_FILTER_SKIP_STATS})
        return parse_sysctls(message)

    def _link(self, selector: Entry) -> LinkInfo | None:
        wanted = {"ext_mask": _RTEXT_FILTER_SKIP_STATS, **selector}
        try:
            return parse_link(self.request(wire.LINK, _RTM_GETLINK, wanted)[0])
        except OSError as error:
            # ERANGE: longer than any name can be. EINVAL: there are no alternative names before Linux 5.5.
            if error.errno == errno.ENODEV or ("alt_ifname" in wanted and error.errno in (errno.ERANGE, errno.EINVAL)):
                return None
            raise

    def add_link(self, name: str, kind: str, **options: Any) -> None:
        """Create a link. ``options`` are pyroute2's, such as ``link`` (the parent's index) or ``macvlan_mode``.

        An option that pyroute2 does not know is left out, with a warning in the log.
        """
        options = {"ifname": name, "kind": kind, **options}
        self.request(wire.LINK, _RTM_NEWLINK, wire.new_link(options), _CREATE)

    def set_link(self, index: int, *, up: bool | None = None, **changes: Any) -> None:
        """Change a link: ``up``, and attributes such as ``ifname``, ``mtu``, ``address``, ``ifalias``, ``master``,
        ``net_ns_fd`` (with ``ifname``: moved and renamed in one step, so that names in use there do not matter).

        The names are those of ``IFLA_`` in if_link.h, in lower case and without that prefix.
        """
        entry: Entry = {"index": index, **changes}
        if up is not None:
            entry |= {"flags": _IFF_UP if up else 0, "change": _IFF_UP}
        self.request(wire.LINK, _RTM_SETLINK, entry)

    def set_link_options(self, name: str, kind: str, **options: Any) -> None:
        """Change options of a link's kind, which are named as for ``add_link``."""
        self.request(wire.LINK, _RTM_NEWLINK, wire.new_link({"ifname": name, "kind": kind, **options}))

    def delete_link(self, index: int) -> None:
        """Delete a link."""
        self.request(wire.LINK, _RTM_DELLINK, {"index": index})

    def add_altname(self, index: int, name: str) -> None:
        """Give a link an alternative name."""
        self.request(wire.LINK, _RTM_NEWLINKPROP, _altname(index, name), _CREATE)

    def delete_altname(self, index: int, name: str) -> None:
        """Remove an alternative name from a link."""
        self.request(wire.LINK, _RTM_DELLINKPROP, _altname(index, name))

    def addresses(self, index: int, *, where: Prefilter = bool) -> list[Entry]:
        """List the addresses of a link; with index 0, those of all links."""
        return self._entries(wire.ADDRESS, _RTM_GETADDR, {"index": index}, where)

    def add_address(self, entry: Entry, *, replace: bool = False) -> None:
        """Add an address. With ``replace``, change it if it exists; otherwise that raises ``FileExistsError``."""
        self.request(wire.ADDRESS, _RTM_NEWADDR, entry, _REPLACE if replace else _CREATE)

    def delete_address(self, entry: Entry) -> None:
        """Delete an address."""
        self.request(wire.ADDRESS, _RTM_DELADDR, entry)

    def routes(self, index: int, *, where: Prefilter = bool) -> list[Entry]:
        """List the routes over a link, of all tables; multipath routes among them. With index 0, list all routes."""
        return self._routes({"oif": index} if index else {}, where)

    def table(self, number: int, *, family: int = socket.AF_UNSPEC, where: Prefilter = bool) -> list[Entry]:
        """List the routes of one table; none where the table does not exist."""
        routes = []
        for listed_family in (family,) if family else _FAMILIES:
            with contextlib.suppress(FileNotFoundError):
                routes += self._routes({"family": listed_family, "table": number}, where)
        return routes

    def look_up_route(self, destination: str, *, link: int = 0) -> Entry | None:
        """Return the route that a packet would take, as ``ip route get`` does, or None.

        With the index of a ``link``, the packet must leave by that link. The source address is in ``prefsrc``.
        """
        return _route_lookup.look_up(self, destination, {"oif": link} if link else {})

    def default_routes(self, *, type_: int = 0) -> list[Entry]:
        """List the default routes of all tables; with ``type_``, only those of that type (``RTN_*``)."""
        requests = ({"family": family, "type": type_} for family in _FAMILIES)
        return [route for request in requests for route in self._routes(request, _prefilters.is_default_route)]

    def add_route(self, entry: Entry, *, replace: bool = False, append: bool = False) -> None:
        """Add a route; ``FileExistsError`` when there is one with that destination, table and metric.

        ``replace`` replaces the first such route instead. ``append`` adds the route after them, unless one is equal.
        """
        if replace:
            flags = _REPLACE
        elif append:
            flags = _APPEND
        else:
            flags = _CREATE
        self.request(wire.ROUTE, _RTM_NEWROUTE, entry, flags)

    def delete_route(self, entry: Entry) -> None:
        """Delete a route."""
        self.request(wire.ROUTE, _RTM_DELROUTE, entry)

    def rules(self, *, where: Prefilter = bool) -> list[Entry]:
        """List the policy rules."""
        return self._entries(wire.RULE, _RTM_GETRULE, {}, where)

    def add_rule(self, entry: Entry, *, append: bool = False) -> None:
        """Add a policy rule, last in its priority; ``FileExistsError`` if it exists, unless ``append`` is set."""
        self.request(wire.RULE, _RTM_NEWRULE, entry, _APPEND if append else _CREATE)

    def delete_rule(self, entry: Entry) -> None:
        """Delete a policy rule."""
        self.request(wire.RULE, _RTM_DELRULE, entry)

    def neighbours(self, index: int, *, where: Prefilter = bool) -> list[Entry]:
        """List the neighbours of a link."""
        return self._entries(wire.NEIGHBOUR, _RTM_GETNEIGH, {"NDA_IFINDEX": index}, where)

    def proxy_neighbours(self, index: int) -> list[Entry]:
        """List the addresses for which a link answers ARP or NDP on behalf of others."""
        return self._entries(wire.NEIGHBOUR, _RTM_GETNEIGH, {"NDA_IFINDEX": index, "flags": _NTF_PROXY})

    def add_neighbour(self, entry: Entry) -> None:
        """Add a neighbour, or change the one that exists."""
        self.request(wire.NEIGHBOUR, _RTM_NEWNEIGH, entry, _REPLACE)

    def delete_neighbour(self, entry: Entry) -> None:
        """Delete a neighbour."""
        self.request(wire.NEIGHBOUR, _RTM_DELNEIGH, entry)

    def _routes(self, wanted: Entry, where: Prefilter) -> list[Entry]:
        return _nexthops.expanded(self, self._entries(wire.ROUTE, _RTM_GETROUTE, wanted, where))

    def _entries(self, kind: wire.MessageClass, type_: int, wanted: Entry, where: Prefilter = bool) -> list[Entry]:
        messages = self.dump(kind, type_, {"family": socket.AF_UNSPEC} | wanted)
        return [wire.entry_of(kind, message) for message in filter(_prefilters.is_ip, filter(where, messages))]


def _altname(index: int, name: str) -> Entry:
    return {"index": index, "IFLA_PROP_LIST": {"attrs": [["IFLA_ALT_IFNAME", name]]}}
