"""*Pins* a link: makes packets from its addresses, which are mostly replies, leave over that link and not another.

A pinned link has a routing table of its own with *copies* of its routes. Nobody has asked for source routing on it, so
the routes of the *workload* (whatever runs in the pod) must still win. Only the other, *given* routes are overridden.
For each given route over another link, there is a *detour*: policy rules that lead to the pinned link's table only if
the main table would choose that route, the detour's *rival*. ``inside`` is a netlink handle in the pod.

These links are pinned:

- a link with ``keepClusterRoutes``, and ``eth0`` beside it;
- a link with ``dhcpDefaultRoute``, and the links whose default route it displaces;
- a link that joins a subnet in which the pod already has a link.
"""

from collections.abc import Iterator

from dragoman_kit.netlink import Entry, Netlink
from dragoman_kit.pod._routing import detours, entries, link_tables, numbers, subnets
from dragoman_kit.pod._routing.detours import Detour, Rival
from dragoman_kit.pod._routing.entries import Subnet
from dragoman_kit.pod._routing.owners import Owners


def pin(inside: Netlink, index: int) -> None:
    """Pin a link by filling its table with copies, unless it has some. Call ``update`` next. Raises ``OSError``."""
    if index not in link_tables.with_copies(inside):
        copies = link_tables.copies(link_tables.given_routes(inside, index), index)
        link_tables.set_copies(inside, index, present=(), wanted=copies)


def update(inside: Netlink) -> None:
    """Rebuild the detours of all pinned links from the pod's present addresses and routes. Raises ``OSError``."""
    present: dict[str, list[Entry]] = {}
    for rule in entries.rules_of(inside, numbers.PIN):
        present.setdefault(rule.get("src", ""), []).append(rule)

    for source, wanted in _wanted_rules(inside).items():
        old = present.pop(source, [])
        if not detours.are_same(old, wanted):
            detours.replace(inside, old, wanted)
    # What is left is for addresses that are no longer pinned.
    for old in present.values():
        detours.replace(inside, old, wanted=[])


def _wanted_rules(inside: Netlink) -> dict[str, list[Entry]]:
    """Return the rules of each pinned address."""
    pinned = link_tables.with_copies(inside)
    if not pinned:
        return {}
    # A link with source routing has copies too, but a rule before the main table's already leads to them.
    for rule in entries.rules_of(inside, numbers.DERIVED):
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
            common: Entry = entries.selector("src", host) | {"protocol": numbers.PIN}
            of_family = [detour for detour in of_link if detour.destination.version == host.version]
            rules_by_source[common["src"]] = detours.rules(of_family, common)
    return rules_by_source


def _winners(owners: Owners) -> dict[Subnet, Entry]:
    """Return the best given route to each destination."""
    winners: dict[Subnet, Entry] = {}
    for route in owners.main_table():
        destination = entries.destination(route)
        # On the runtime's links, a specific route with the protocol of ``ip route`` could be anybody's.
        may_be_of_workload = route["proto"] == numbers.BOOT and destination.prefixlen > 0
        is_ipv6_link_local = destination.version == 6 and destination.is_link_local
        if not may_be_of_workload and not is_ipv6_link_local:
            winners.setdefault(destination, route)
    return winners


def _detours(inside: Netlink, owners: Owners, index: int, winners: dict[Subnet, Entry]) -> Iterator[Detour]:
    """Yield a pinned link's detours: one for each of the ``winners`` over another link that its table can replace."""
    table = numbers.table_of(index)
    routes = inside.table(table)
    # The destinations that the link's table reaches. A default route with exactly ``FALLBACK_METRIC`` is only parked
    # there because the workload has its own (``withholding``), and does not count.
    reached = [entries.destination(route) for route in routes if entries.metric(route) != numbers.FALLBACK_METRIC]
    has_dhcp_default = any(route["proto"] == numbers.LEASED_DEFAULT for route in entries.routes_of(inside, index))

    for destination, winner in winners.items():
        other = entries.link_of(winner)
        if other == index:
            continue
        covering = (network for network in reached if entries.contains(network, destination))
        is_subnet_of_extra_link = winner["proto"] == numbers.KERNEL and other != owners.cluster
        if has_dhcp_default and is_subnet_of_extra_link:
            # The DHCP router need not know the subnet of another link, so its default route does not count here.
            covering = (network for network in covering if network.prefixlen)
        if any(covering):
            yield Detour(destination, table, Rival(length=destination.prefixlen, group=owners.group(other)))

    # If the main table has no given default route, the link's own may serve the packets that find no route there.
    for network in reached:
        is_default = network.prefixlen == 0
        if is_default and network not in winners and _is_kept_aside(inside, owners, index, network):
            yield Detour(network, table, rival=None)


def _is_kept_aside(inside: Netlink, owners: Owners, index: int, default: Subnet) -> bool:
    """Return whether Dragoman keeps a link's default route out of the main table. If not, the workload deleted it."""
    if index == owners.cluster:
        return bool(inside.table(numbers.REMOVED_TABLE))  # the parameter ``removeDefaultRoute``
    # The rule for sockets that are bound to the link accepts the table's default route only if that route was never in
    # the main table (``link_tables.enable_after_main``).
    of_family = [rule for rule in link_tables.rules(inside, index) if rule["family"] == entries.family_of(default)]
    return any("oifname" in rule and detours.is_plain(rule) for rule in of_family)
