"""Builds *detours*: policy rules that send packets to a link's own table instead of over one route of the main table.

A detour may override only a *given* route, which came from the container runtime or from Dragoman. Any route that the
*workload* (whatever runs in the pod) adds, such as a VPN's, must still win.

A rule can look into the main table, and ignore the result if it has a short prefix or its link is in a certain
interface group. In this example, link N has the group and the table 2000000 + N. The three rules send packets to the
table of link 2, but only if the main table would have used the route to 192.0.2.0/24 over link 3::

    to 192.0.2.0/24 lookup main suppress_ifgroup 2000003    a route over any other link wins, such as a tunnel's
    lookup main suppress_prefixlength 24                    so does any more specific route
    to 192.0.2.0/24 lookup 2000002                          what remains is that route

The kernel decides this for each packet, so nobody has to watch the workload. The rules cannot distinguish two cases
from the given route, so the detour applies to them too: the workload has replaced that route over the same link, or the
main table has no route to the destination at all.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from dragoman_kit.netlink import Entry, Netlink
from dragoman_kit.pod._routing import entries
from dragoman_kit.pod._routing.entries import Subnet
from dragoman_kit.pod._routing.numbers import MAIN_TABLE

_UNSET = 0xFFFFFFFF
"""The value of a rule's ``suppress_`` attribute that is not set: -1 as an unsigned number."""
_KEYS = ("table", "src", "dst", "sport_range", "suppress_prefixlen", "suppress_ifgroup")


@dataclass(frozen=True, slots=True)
class Rival:
    """The given route that the main table has for a destination: its prefix length, and its link's group."""

    length: int
    group: int


@dataclass(frozen=True, slots=True)
class Detour:
    """Sends a destination to a table in place of one given route."""

    destination: Subnet
    table: int
    rival: Rival | None
    """The route to go round. With None, any route of the main table wins."""


def rules(detours: Sequence[Detour], common: Entry) -> list[Entry]:
    """Return the rules for detours of one family, each with the keys of ``common``. The longest prefix comes first."""
    # If all rivals are over one link, and one of them is the default route, a single ``suppress_ifgroup`` rule without
    # a destination serves all detours.
    groups = {detour.rival.group if detour.rival else None for detour in detours}
    has_default_rival = any(detour.rival.length == 0 for detour in detours if detour.rival)
    shares_group_rule = len(groups) == 1 and has_default_rival

    unique_rules: dict[object, Entry] = {}
    for detour in sorted(detours, key=_rank):
        # Each step is what one rule has besides "lookup main". They are the three rules of the module's example.
        to = entries.selector("dst", detour.destination)
        steps = []
        if rival := detour.rival:
            over_other_links = {"suppress_ifgroup": rival.group}
            steps.append(over_other_links if shares_group_rule else over_other_links | to)
            if rival.length < detour.destination.max_prefixlen:  # Nothing is more specific than a host route.
                steps.append({"suppress_prefixlen": rival.length})
        else:
            steps.append(to)
        steps.append({"table": detour.table} | to)
        for step in steps:
            rule = entries.lookup(entries.family_of(detour.destination), MAIN_TABLE) | common | step
            unique_rules.setdefault(_key(rule), rule)
    return list(unique_rules.values())


def _rank(detour: Detour) -> tuple[int, int]:
    """Return the sort key: the longest rival first and no rival last, and then the longest destination first."""
    by_rival = -detour.rival.length if detour.rival else 1
    return by_rival, -detour.destination.prefixlen


def are_same(present: Sequence[Entry], wanted: Sequence[Entry]) -> bool:
    """Return whether listed rules are the wanted ones, in their order."""
    return list(map(_key, present)) == list(map(_key, wanted))


def replace(inside: Netlink, present: Sequence[Entry], wanted: Sequence[Entry]) -> None:
    """Replace rules by others, which come last in their priority. Raises ``OSError``."""
    for rule in wanted:
        inside.add_rule(rule, append=True)
    # An old rule may equal a new one. The kernel deletes the first match, which is the old rule. The rules that look
    # into the main table are deleted last, because they let the workload's routes win.
    for rule in sorted(present, key=lambda rule: rule["table"] == MAIN_TABLE):
        inside.delete_rule(rule)


def is_plain(rule: Entry) -> bool:
    """Return whether a rule accepts any route of its table."""
    return all(rule.get(key, _UNSET) == _UNSET for key in ("suppress_prefixlen", "suppress_ifgroup"))


def _key(rule: Entry) -> tuple[object, ...]:
    return rule.get("dst_len", 0), *(rule.get(key, _UNSET) for key in _KEYS)
