"""Implements the parameter ``confineRoutes``, which limits the traffic that may use a link's routes.

The routes of such a *confined* link serve only packets from the link's own addresses, and connections that the pod
opens to destinations outside the cluster. The *workload* is whatever runs in the pod, and ``inside`` is a netlink
handle in the pod.

The routes move from the main table to the link's own, as with the CNI plugin sbr. Policy rules called *detours* lead to
that table, but only for packets that the main table would send over a *given* route, which is one from the container
runtime or from Dragoman (``detours``). So every route that the workload added wins, even a less specific one such as a
VPN's. Three kinds of packets are *exempt*: an earlier rule sends them to the main table, as if the link were not there.

- those from the address of another link, which are mostly replies;
- those to the cluster's networks, without the parts that belong to a confined link (``exempt_networks``);
- UDP from a port outside the ephemeral range. A server on the wildcard address replies without a source address.

Nothing is stored outside the kernel. A rule called the *mark* records that a link is confined, and ``update`` rebuilds
the other rules from the marks. These rules come after all others of their priority, so a packet from a link's own
address finds that link's table first.
"""

import ipaddress
import socket
from collections.abc import Collection, Iterable, Iterator, Sequence

from dragoman_kit.netlink import Entry, LinkInfo, Netlink, _configure
from dragoman_kit.pod._routing import cluster, detours, entries, exempt_networks, link_tables, numbers, subnets
from dragoman_kit.pod._routing.detours import Detour, Rival
from dragoman_kit.pod._routing.entries import Subnet, metric
from dragoman_kit.pod._routing.exempt_networks import LinkNetworks
from dragoman_kit.pod._routing.numbers import CONFINEMENT, FALLBACK_METRIC, FIRST_MARK_TABLE, MAIN_TABLE, table_of
from dragoman_kit.pod._routing.owners import Owners

_LAST_PORT = 65534  # the highest that a rule takes
_BYPASS_TABLE = 3_000_000
"""Release 0.1.4 left confined routes in the main table, and sent the exempt packets to this one."""


def enable(inside: Netlink, link: LinkInfo, cluster_networks: Iterable[str], ephemeral_ports: range) -> None:
    """Mark a link as confined, and add the exemptions. Call ``take_routes`` and ``update`` next. Raises ``OSError``.

    The mark is a rule that leads to an empty table, whose number encodes the link's index.
    """
    own = LinkNetworks.read(inside, link.index)
    # A guess that contains the link's own subnet is probably wrong.
    networks = [ipaddress.ip_network(network) for network in cluster_networks]
    networks += [guess for guess in cluster.guessed_networks(inside) if not own.parts_of(guess)]

    rules = []
    for family in numbers.FAMILIES:
        mark = FIRST_MARK_TABLE + link.index
        rules.append(entries.lookup(family, mark, protocol=numbers.CONFINED_MARK, oifname=link.name))
        below_ephemeral = (1, ephemeral_ports.start - 1)
        above_ephemeral = (ephemeral_ports.stop, _LAST_PORT)
        for first, last in (below_ephemeral, above_ephemeral):
            if first <= last:
                rules.append(_exemption(family, {"ip_proto": socket.IPPROTO_UDP, "sport_range": f"{first}:{last}"}))
    # These come after all present detours, so a running pod notices them only when ``update`` has cut them to size.
    for network in networks:
        if network.prefixlen:
            rules.append(_exemption(entries.family_of(network), entries.selector("dst", network)))

    with entries.LOCK:
        for rule in filter(_exempts_network, entries.rules_of(inside, CONFINEMENT)):
            if exempt_networks.is_superseded(entries.destination(rule), networks, own):
                inside.delete_rule(rule)
        for rule in rules:
            entries.add_rule_entry(inside, rule)


def is_confined(inside: Netlink, index: int) -> bool:
    """Return whether ``enable`` was called for a link."""
    return any(rule["table"] == FIRST_MARK_TABLE + index for rule in entries.rules_of(inside, numbers.CONFINED_MARK))


def take_routes(inside: Netlink, index: int, addresses: Iterable[Entry], written: Iterable[Entry] = ()) -> None:
    """Move a link's given routes to its own table. Raises ``OSError``.

    Two kinds stay in the main table: the pod's default route, and the route to a subnet of ``addresses`` that is also
    among the ``written`` routes of the claim's parameters.
    """
    routes = [route for route in link_tables.given_routes(inside, index) if not _is_autoconfigured(route)]
    own = set(map(subnets.subnet, addresses))
    shared = shared_subnets(own, written)

    moved = []
    for route in _configure.in_order(routes):
        destination = entries.destination(route)
        # The kernel's route to a subnet of any other address stays where it is, unless it is left over in the link's
        # table from an earlier DHCP lease.
        if route["proto"] == numbers.KERNEL and destination not in own:
            if route["table"] == table_of(index):
                entries.delete_route(inside, route)
            continue

        must_stay = destination in shared or _is_pod_default(route)
        if route["table"] == MAIN_TABLE and not must_stay:
            flags = route["flags"] & entries.ON_LINK
            inside.add_route(entries.changed(route, table=table_of(index), flags=flags), replace=True)
            moved.append(route)

    for route in reversed(moved):
        entries.delete_route(inside, route)


def shared_subnets(own: Collection[Subnet], written: Iterable[Entry]) -> set[Subnet]:
    """Return the subnets of a link that a written route keeps in the main table."""
    direct = (route for route in written if route["table"] == MAIN_TABLE and "gateway" not in route)
    return set(map(entries.destination, direct)).intersection(own)


def _is_pod_default(route: Entry) -> bool:
    """Return whether it is a regular default route: not a fallback from DHCP, and not from a router advertisement."""
    return not route["dst_len"] and metric(route) < FALLBACK_METRIC and route["proto"] != numbers.ADVERTISED


def _is_autoconfigured(route: Entry) -> bool:
    """Return whether the kernel maintains this IPv6 route itself: it is advertised, expires, or is link-local."""
    if route["family"] != socket.AF_INET6:
        return False
    expires = route.get("cacheinfo", {}).get("rta_expires")
    return bool(expires) or route["proto"] == numbers.ADVERTISED or entries.destination(route).is_link_local


def update(inside: Netlink) -> None:
    """Recompute the exemptions and detours from the pod's present links, addresses and routes. Raises ``OSError``."""
    listed = entries.rules_of(inside, numbers.CONFINED_MARK)
    if not listed:
        return
    owners = Owners(inside)
    marks = [rule for rule in listed if rule["table"] != _BYPASS_TABLE]
    confined = {mark["table"] - FIRST_MARK_TABLE for mark in marks} & owners.links.keys()
    if bypass_rules := [rule for rule in listed if rule["table"] == _BYPASS_TABLE]:
        _replace_bypass(inside, bypass_rules, confined)

    present = entries.rules_of(inside, CONFINEMENT)
    wanted = _wanted_rules(inside, owners, confined, present) if confined else []
    detours.replace(inside, present, wanted)

    # Remove the marks of links that have left the pod.
    for mark in marks:
        if mark["table"] - FIRST_MARK_TABLE not in confined:
            inside.delete_rule(mark)


def _replace_bypass(inside: Netlink, rules: Iterable[Entry], confined: Iterable[int]) -> None:
    """Convert the bypass table of release 0.1.4, and the rules that lead there, to today's layout."""
    for index in confined:
        take_routes(inside, index, inside.addresses(index))
    for route in inside.table(_BYPASS_TABLE):
        entries.delete_route(inside, route)
    for rule in rules:
        _configure.add_rule(inside, rule | {"table": MAIN_TABLE, "protocol": CONFINEMENT})
        inside.delete_rule(rule)


def _exemption(family: int, selectors: Entry) -> Entry:
    return entries.lookup(family, MAIN_TABLE, protocol=CONFINEMENT, **selectors)


def _wanted_rules(inside: Netlink, owners: Owners, confined: Collection[int], present: Sequence[Entry]) -> list[Entry]:
    """Return the rules of a pod with confined links: for each family the exemptions, and then the detours.

    ``confined`` are the indexes of those links, and ``present`` the rules that the pod has now.
    """
    # The given routes of the main table, in the order in which the kernel prefers them.
    main_table = sorted(owners.main_table(), key=lambda route: -route["dst_len"])
    links = [LinkNetworks.read(inside, index) for index in confined]
    wanted = []
    for family in numbers.FAMILIES:
        in_main = [route for route in main_table if route["family"] == family]

        # If a confined link has the pod's default route, the main table would send exempt packets over that link
        # anyway, and they are better off with its more specific routes. So the exemptions by port and by source then
        # ignore routes over that link (suppress_ifgroup), and the packets go on to the detours.
        default_route = next(filter(_is_pod_default, in_main), None)
        default_link = entries.link_of(default_route) if default_route else None
        unless_over_confined = {}
        if default_link is not None and default_link in confined:
            unless_over_confined = {"suppress_ifgroup": owners.group(default_link)}
        stored = _stored_selectors(present, family, links)
        for selectors in (*stored, *_other_sources(inside, owners, confined, family)):
            is_for_network = "dst" in selectors
            rule = _exemption(family, selectors if is_for_network else selectors | unless_over_confined)
            if rule not in wanted:
                wanted.append(rule)

        routes = []
        for index in sorted(confined):
            routes += inside.table(table_of(index), family=family)
        wanted += detours.rules(list(_detours(inside, owners, routes, in_main)), {"protocol": CONFINEMENT})
    return wanted


def _stored_selectors(rules: Iterable[Entry], family: int, links: Collection[LinkNetworks]) -> Iterator[Entry]:
    """Yield the ports and the networks that ``enable`` has exempted, without the parts of the confined ``links``."""
    for rule in rules:
        if (rule["family"], rule["table"]) != (family, MAIN_TABLE):
            continue
        if "sport_range" in rule:
            yield {"ip_proto": socket.IPPROTO_UDP, "sport_range": rule["sport_range"]}
        elif _exempts_network(rule):
            for network in exempt_networks.without_links(entries.destination(rule), links):
                yield entries.selector("dst", network)


def _exempts_network(rule: Entry) -> bool:
    return rule["table"] == MAIN_TABLE and "dst" in rule and detours.is_plain(rule)


def _other_sources(inside: Netlink, owners: Owners, confined: Collection[int], family: int) -> Iterator[Entry]:
    """Yield a selector for each address of the given links that are not confined."""
    for address in filter(subnets.is_routable, inside.addresses(0)):  # index 0: of all links
        is_on_other_link = address["index"] in owners.links and address["index"] not in confined
        if address["family"] == family and is_on_other_link:
            yield entries.selector("src", subnets.host(address))


def _detours(inside: Netlink, owners: Owners, routes: Sequence[Entry], in_main: Sequence[Entry]) -> Iterator[Detour]:
    """Yield a detour for each of the confined ``routes``.

    A detour's *rival* is the route of the main table whose traffic it takes, named by its prefix length and its link's
    interface group. ``in_main`` are the given routes of the main table, best first.
    """
    for route in sorted(routes, key=metric):
        # Skip the copies that source routing has put into the table, and what the workload has added to it.
        if route["proto"] in (numbers.DERIVED, numbers.BOOT):
            continue
        # Routes of length 0 or 1 act as default routes. They get a detour only if they come from a DHCP lease.
        is_leased = metric(route) > FALLBACK_METRIC
        if route["dst_len"] <= 1 and not is_leased:
            continue

        destination, table = entries.destination(route), route["table"]
        outranked = next((other for other in in_main if _outranks(route, other)), None)
        if not destination.prefixlen:
            if _lacks_cluster_default(inside, owners, route["family"]):
                yield Detour(destination, table, rival=None)  # It applies only if the main table has no route.
        elif outranked is None:
            # The rival is a default route over the confined link itself, which a router there may yet advertise.
            own_group = owners.group(table - numbers.FIRST_LINK_TABLE)
            yield Detour(destination, table, Rival(length=0, group=own_group))
        else:
            rival_group = owners.group(entries.link_of(outranked))
            yield Detour(destination, table, Rival(length=outranked["dst_len"], group=rival_group))


def _outranks(route: Entry, other: Entry) -> bool:
    """Return whether ``route`` would take traffic from ``other`` if both were in the main table."""
    if not entries.contains(entries.destination(other), entries.destination(route)):
        return False
    if other["dst_len"] < route["dst_len"]:
        return True
    # The two routes have the same destination.
    return "gateway" in route and metric(route) <= metric(other)


def _lacks_cluster_default(inside: Netlink, owners: Owners, family: int) -> bool:
    """Return whether the pod never had, or was stripped of, the cluster's default route in this family.

    Only then is the router of a DHCP lease used as a last resort. If the workload itself has deleted the default route,
    that router is not used.
    """
    addresses = filter(subnets.is_routable, inside.addresses(owners.cluster)) if owners.cluster else ()
    has_family = any(address["family"] == family for address in addresses)
    return not has_family or bool(inside.table(numbers.REMOVED_TABLE, family=family))
