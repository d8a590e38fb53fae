"""*Pins* a link: keeps the packets from its addresses, which are mostly replies, off the given routes of other links.

A *given* route is one that the workload did not add (``owners``). Nobody has asked for source routing on a pinned link,
so the workload's routes must still win. The link therefore gets *detours*: rules that lead to its own table only in
place of a given route (``detours``). These links are pinned:

- a link with ``keepClusterRoutes``, and ``eth0`` beside it;
- a link with ``dhcpDefaultRoute``, and the links whose default route it displaces;
- a link that joins a subnet in which the pod already has a link.
"""

from __future__ import annotations

from collections.abc import Iterator

from dragoman_kit.netlink import Entry, Netlink
from dragoman_kit.pod._routing import detours, entries, link_tables, numbers, subnets
from dragoman_kit.pod._routing.detours import Detour, Rival
from dragoman_kit.pod._routing.entries import Subnet
from dragoman_kit.pod._routing.owners import Owners


def pin(inside: Netlink, index: int) -> None:
    """Pin a link that has no table yet. Call ``update`` next. Raises ``OSError``."""
    if index not in link_tables.with_copies(inside):
        link_tables.set_copies(inside, index, (), link_tables.copies(link_tables.given_routes(inside, index), index))


def update(inside: Netlink) -> None:
    """Follow the pod's links, addresses and given routes. Raises ``OSError``."""
    present: dict[str, list[Entry]] = {}
    for rule in entries.rules_of(inside, numbers.PIN):
        present.setdefault(rule.get("src", ""), []).append(rule)

    for source, wanted in _wanted_rules(inside).items():
        old = present.pop(source, [])
        if not detours.are_same(old, wanted):
            detours.replace(inside, old, wanted)
    for old in present.values():
        detours.replace(inside, old, [])


def _wanted_rules(inside: Netlink) -> dict[str, list[Entry]]:
    """Return the rules of each pinned address."""
    pinned = link_tables.with_copies(inside)
    for rule in entries.rules_of(inside, numbers.DERIVED) if pinned else ():
        if rule["priority"] == numbers.BEFORE_MAIN:
            pinned.discard(rule["table"] - numbers.FIRST_LINK_TABLE)
    if not pinned:
        return {}

    owners = Owners(inside)
    winners = _winners(owners)
    rules_by_source = {}
    for index in sorted(pinned):
        of_link = list(_detours(inside, owners, index, winners))
        for host in map(subnets.host, filter(subnets.is_routable, inside.addresses(index))):
            common = entries.selector("src", host) | {"protocol": numbers.PIN}
            of_family = [detour for detour in of_link if detour.destination.version == host.version]
            rules_by_source[common["src"]] = detours.rules(of_family, common)
    return rules_by_source


def _winners(owners: Owners) -> dict[Subnet, Entry]:
    """Return the best given route to each destination."""
    winners: dict[Subnet, Entry] = {}
    for route in owners.main_table():
        destination = entries.destination(route)
        may_be_of_workload = route["proto"] == numbers.BOOT and route["dst_len"]
        if not may_be_of_workload and not (destination.version == 6 and destination.is_link_local):
            winners.setdefault(destination, route)
    return winners


def _detours(inside: Netlink, owners: Owners, index: int, winners: dict[Subnet, Entry]) -> Iterator[Detour]:
    """Yield a pinned link's detours round those ``winners`` over other links whose destination its table covers."""
    table = numbers.table_of(index)
    routes = inside.table(table)
    # A default route with exactly this metric is withheld in favour of one of the workload's (``withholding``).
    reached = [entries.destination(route) for route in routes if entries.metric(route) != numbers.FALLBACK_METRIC]
    is_leased = any(route["proto"] == numbers.LEASED_DEFAULT for route in entries.routes_of(inside, index))

    for destination, winner in winners.items():
        other = entries.link_of(winner)
        if other == index:
            continue
        covering = (network for network in reached if entries.contains(network, destination))
        if is_leased and winner["proto"] == numbers.KERNEL and other != owners.cluster:
            # The neighbours on another link are answered there. The lease's router need not know them.
            covering = (network for network in covering if network.prefixlen)
        if any(covering):
            yield Detour(destination, table, Rival(destination.prefixlen, owners.group(other)))

    for network in reached:
        if not network.prefixlen and network not in winners and _is_kept_aside(inside, owners, index, network):
            yield Detour(network, table, None)


def _is_kept_aside(inside: Netlink, owners: Owners, index: int, default: Subnet) -> bool:
    """Return whether Dragoman keeps a link's default route out of the main table. If not, the workload deleted it."""
    if index == owners.cluster:
        return bool(inside.table(numbers.REMOVED_TABLE))
    of_family = [rule for rule in link_tables.rules(inside, index) if rule["family"] == entries.family_of(default)]
    return any("oifname" in rule and detours.is_plain(rule) for rule in of_family)
