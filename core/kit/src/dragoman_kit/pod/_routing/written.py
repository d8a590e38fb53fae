"""Adds and removes the policy rules and the VRF that are written in a claim's parameters.

``inside`` is a netlink handle in the pod. The *workload* is whatever runs there.
"""

import contextlib
import ipaddress
import zlib
from collections.abc import Iterable, Iterator

from dragoman_hookspecs import DeviceError, Parameters, Rule, Vrf
from dragoman_kit.netlink import Entry, Netlink, step
from dragoman_kit.pod._routing import defaults
from dragoman_kit.pod._routing.entries import add_rule_entry, family_of, lookup, selector
from dragoman_kit.pod._routing.numbers import FAMILIES, MAIN_TABLE


def add_rule(inside: Netlink, rule: Rule) -> None:
    """Add a policy rule unless it exists. Raises ``DeviceError``."""
    with step(f"add the rule of priority {rule.priority} to table {rule.table}"):
        for entry in _rule_entries(rule):
            add_rule_entry(inside, entry)


def _rule_entries(rule: Rule) -> Iterator[Entry]:
    """Yield a rule's entry for each family that it applies to."""
    selectors: Entry = {}
    families: Iterable[int] = FAMILIES
    for key, text in (("src", rule.source), ("dst", rule.destination)):
        if text:
            network = ipaddress.ip_network(text)
            families = [family_of(network)]
            selectors |= selector(key, network)
    for family in families:
        yield lookup(family, rule.table, priority=rule.priority, **selectors)


def join_vrf(inside: Netlink, index: int, vrf: Vrf) -> int:
    """Put a link into a VRF, which is created if necessary, and return its table.

    Raises ``DeviceError`` or ``OSError``.
    """
    link = inside.link(vrf.name)
    if link is None:
        # Derived from the name, and in a range below Dragoman's other tables (``numbers``).
        table = vrf.table or 10_000 + zlib.crc32(vrf.name.encode()) % 1_000_000
        with contextlib.suppress(FileExistsError):  # Another link of the pod may be attached at the same time.
            inside.add_link(vrf.name, "vrf", vrf_table=table)
        link = inside.link(vrf.name)

    if link is None or link.vrf_table is None:
        raise DeviceError(f"the pod has a link {vrf.name} that is not a VRF; choose another vrf.name")
    if vrf.table not in (None, link.vrf_table):
        raise DeviceError(f"VRF {vrf.name} of the pod has table {link.vrf_table}, not {vrf.table}; change vrf.table")

    inside.set_link(link.index, up=True)
    inside.set_link(index, master=link.index)
    return link.vrf_table


def may_add_default(parameters: Parameters) -> bool:
    """Return whether a link with these parameters can get a default route that competes with others."""
    is_written = any(not route.network.prefixlen for route in parameters.routes)
    return bool(is_written or parameters.dhcp_default_route or "routes" in parameters.inherit)


def undo(inside: Netlink, parameters: Parameters) -> None:
    """Undo what ``parameters`` changed in a pod that their link has left. What other links still use stays.

    Errors are ignored: the workload may have changed any of it, and that must not keep a device from returning.
    """
    remove_rules(inside, (entry for rule in parameters.rules for entry in _rule_entries(rule)))
    with contextlib.suppress(OSError):
        vrf = inside.link(parameters.vrf.name) if parameters.vrf else None
        if vrf and vrf.kind == "vrf" and all(link.master != vrf.index for link in inside.links()):
            inside.delete_link(vrf.index)
    if may_add_default(parameters):
        # The default routes that made way for the link's get their metrics back.
        with contextlib.suppress(OSError):
            defaults.promote(inside)


def remove_rules(inside: Netlink, entries: Iterable[Entry]) -> None:
    """Remove the rules of a link that has left a pod, except those to a table that another link still uses."""
    for entry in entries:
        with contextlib.suppress(OSError):
            # A rule that names a link, or leads to the main table, is removed whatever its table holds.
            names_link = "iifname" in entry or "oifname" in entry
            if names_link or entry["table"] == MAIN_TABLE or not inside.table(entry["table"]):
                inside.delete_rule(entry)
