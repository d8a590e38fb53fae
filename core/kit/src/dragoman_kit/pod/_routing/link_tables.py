"""Maintains a link's own routing table in its pod, and the rules of ``sourceRouting`` that lead there.

With source routing, packets from a link's addresses must leave through that link. The kernel cannot restrict a lookup
to one link by the source address, so rules send such packets to a table that has only *copies* of the link's routes.
Copied are the *given* routes: those that the *workload*, which is whatever runs in the pod, did not add (``owners``).
Copies and their rules are marked with the routing protocol ``DERIVED``.

A link that has such copies and no source routing is *pinned*: only *detours*, which are rules for single destinations,
lead to its table (``pins``). ``inside`` is a netlink handle in the pod, and ``index`` is the link's index there.
"""

import contextlib
from collections.abc import Iterable, Iterator, Sequence

from dragoman_hookspecs import Route
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, _configure, _prefilters
from dragoman_kit.pod._routing import entries, numbers, owners, subnets
from dragoman_kit.pod._routing.numbers import DERIVED, MAIN_TABLE, table_of
from dragoman_kit.pod._routing.routes import add_route


def enable(inside: Netlink, link: LinkInfo) -> None:
    """Turn source routing on, also for sockets that are bound to the link. Raises ``OSError``.

    This adds only the rules for bound sockets. Call ``changes.update`` next for the copies and the addresses' rules.
    """
    for family in numbers.FAMILIES:
        entries.add_rule_entry(inside, _rule(link.index, family, oifname=link.name))


def enable_after_main(inside: Netlink, link: LinkInfo) -> None:
    """Send the sockets that are bound to a link to its table, but only if the main table has no route for them.

    This is for ``keepClusterRoutes`` without source routing. Call ``changes.update`` next. Raises ``OSError``.
    """
    with_default = _families_with_default(entries.routes_of(inside, link.index), link.index)
    for family in numbers.FAMILIES:
        rule = _rule(link.index, family, oifname=link.name, priority=numbers.AFTER_MAIN)
        if family in with_default:
            # The link's default route is copied to its table. Once the workload has replaced the original, that copy
            # must not keep serving bound sockets. So the rule ignores the table's default route.
            rule["suppress_prefixlen"] = 0
        entries.add_rule_entry(inside, rule)


def rules(inside: Netlink, index: int) -> list[Entry]:
    """List the rules that lead to a link's table, except detours."""
    return [rule for rule in entries.rules_of(inside, DERIVED) if rule["table"] == table_of(index)]


def is_source_routed(link_rules: Iterable[Entry]) -> bool:
    """Return whether ``enable`` was called for the link that has these rules."""
    return any("oifname" in rule and rule["priority"] == numbers.BEFORE_MAIN for rule in link_rules)


def with_copies(inside: Netlink) -> set[int]:
    """Return the indexes of the links that have copies in their table."""
    indexes = set()
    for route in inside.routes(0, where=_prefilters.is_route_of(DERIVED)):  # index 0: of all links
        index = entries.link_of(route)
        if route["table"] == table_of(index):
            indexes.add(index)
    return indexes


def given_routes(inside: Netlink, index: int) -> list[Entry]:
    """List the routes over one of Dragoman's links, without those that the workload has added to the main table."""
    routes = entries.routes_of(inside, index)
    copied = {_key(route | {"table": MAIN_TABLE}) for route in routes if route["proto"] == DERIVED}

    def is_given(route: Entry) -> bool:
        if route["table"] != MAIN_TABLE or route["proto"] in owners.PROTOCOLS:
            return True
        # Whatever its protocol, a route that has a copy was given when the copy was made.
        return _key(route) in copied

    return [route for route in routes if is_given(route)]


def add_defaults(inside: Netlink, index: int, gateways: Sequence[str]) -> None:
    """Add default routes to a link's table where it lacks them. They are not marked as copies, so updates keep them."""
    for gateway in gateways:
        entry = _configure.route_entry(Route(destination="default", gateway=gateway, table=table_of(index)))
        if entry["family"] not in _families_with_default(entries.routes_of(inside, index), index):
            _configure.add_route(inside, index, entry)


def copies(routes: Iterable[Entry], index: int) -> list[Entry]:
    """Return a link's routes of the main table as routes of its own table."""
    return [copy(route, table_of(index)) for route in _original(routes, MAIN_TABLE)]


def guessed_defaults(routes: Sequence[Entry], index: int) -> Iterator[Entry]:
    """Yield a default route for the link's table in each family that has none, through the first gateway in use."""
    served = _families_with_default(routes, index)
    for route in _original(routes, MAIN_TABLE, table_of(index)):
        if "gateway" in route and route["family"] not in served:
            served.add(route["family"])
            default = _configure.route_entry(Route(destination="default", gateway=route["gateway"]))
            yield copy(default, table_of(index)) | {"flags": route["flags"]}


def hidden_subnets(routes: Sequence[Entry], index: int, table: int) -> Iterator[Entry]:
    """Yield copies of the link's subnet routes for ``table``, where a wider route there covers the subnet.

    Without the copy, that wider route would send packets for the link's neighbours to its gateway.
    """
    written = [entries.destination(route) for route in _original(routes, table)]
    for route in _original(routes, MAIN_TABLE, table_of(index)):
        subnet = entries.destination(route)
        is_hidden = subnet not in written and any(entries.contains(wider, subnet) for wider in written)
        if route["proto"] == numbers.KERNEL and is_hidden:
            yield copy(route, table)


def copy(route: Entry, table: int) -> Entry:
    """Return a route's copy for another table."""
    return entries.changed(route, table=table, proto=DERIVED)


def set_copies(inside: Netlink, index: int, present: Iterable[Entry], wanted: Sequence[Entry]) -> None:
    """Replace the copies among a link's ``present`` routes. Raises ``OSError``."""
    derived = [route for route in present if route["proto"] == DERIVED and route["table"] != MAIN_TABLE]
    kept = set(map(_key, wanted))
    for route in derived:
        if _key(route) not in kept:
            entries.delete_route(inside, route)

    existing = set(map(_key, derived))
    for route in _configure.in_order(wanted):
        if _key(route) not in existing:
            with contextlib.suppress(FileExistsError):  # A route from the claim's parameters is there instead.
                add_route(inside, index, route)


def set_sources(inside: Netlink, index: int, addresses: Iterable[Entry]) -> None:
    """Send all packets from these addresses, and from no others, to a link's table. Raises ``OSError``."""
    hosts = map(subnets.host, filter(subnets.is_routable, addresses))
    wanted = {str(host.network_address): host for host in hosts}
    already_routed = set()
    for rule in rules(inside, index):
        if "src" not in rule:
            continue
        if rule["src"] in wanted and rule["src"] not in already_routed:
            already_routed.add(rule["src"])
        else:
            inside.delete_rule(rule)
    for address, host in wanted.items():
        if address not in already_routed:
            _configure.add_rule(inside, _rule(index, entries.family_of(host), **entries.selector("src", host)))


def clear(inside: Netlink, index: int) -> None:
    """Remove a link's copies, and the rules of its addresses. Raises ``OSError``."""
    set_sources(inside, index, ())
    set_copies(inside, index, present=entries.routes_of(inside, index), wanted=())


def prune(inside: Netlink) -> None:
    """Remove the rules of links that have left the pod; their routes went with them. Raises ``OSError``."""
    for rule in entries.rules_of(inside, DERIVED):
        if inside.link_at(rule["table"] - numbers.FIRST_LINK_TABLE) is None:
            inside.delete_rule(rule)


def _original(routes: Iterable[Entry], *tables: int) -> list[Entry]:
    """Return the routes in these tables that are not copies."""
    return [route for route in routes if route["table"] in tables and route["proto"] != DERIVED]


def _families_with_default(routes: Iterable[Entry], index: int) -> set[int]:
    return {route["family"] for route in _original(routes, MAIN_TABLE, table_of(index)) if not route["dst_len"]}


def _key(route: Entry) -> tuple[object, ...]:
    return tuple(route.get(key) for key in ("family", "table", "dst", "dst_len", "gateway", "prefsrc"))


def _rule(index: int, family: int, **more: object) -> Entry:
    return entries.lookup(family, table_of(index), protocol=DERIVED, **more)
