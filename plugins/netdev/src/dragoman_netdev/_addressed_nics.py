"""Keeps a Network's selectors from taking a NIC on which the node has an address, such as that of its storage.

The entry of a Network skips such a NIC, unless it names the NIC or has the companion ``addressed_nics_entry``. Networks
may share an entry, and not all of them may want the NIC. So it then has the attribute ``HOST_ADDRESS``, by which the
classes of the others avoid it. Hand-written entries and those of Multus definitions skip nothing.
"""

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from dragoman_hookspecs import Problem
from dragoman_kit.causes import HOST_USES_LINK, not_offered
from dragoman_kit.host import Selected, Selector, configured_address, select
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_kit.networks import addressed_nics_entry, is_hardware_entry
from dragoman_netdev.settings import by_entry


class AddressedNics:
    """The rule for the entries in one version of the settings."""

    def __init__(self, selectors: Sequence[Selector]) -> None:
        entries = by_entry(selectors)
        self._of_networks = {name: entries[name] for name in entries if is_hardware_entry(name, "netdev")}
        self._taking = {name for name in self._of_networks if addressed_nics_entry(name) in entries}
        self.applies = bool(self._of_networks)
        self.companions = frozenset(map(addressed_nics_entry, self._taking))
        """The entries that only mark another one, and get no devices."""

    def read(self, netlink: Netlink, links: Sequence[LinkInfo]) -> dict[str, str]:
        """Return the node's address on each link that a Network may select, by the link's name. Raises ``OSError``."""
        selectors = [selector for group in self._of_networks.values() for selector in group]
        addresses = {}
        for link in links:
            # Without this test, a selector of hardware would cost a request for the veth link of each pod.
            if any(each.matches_name(link) and (not link.kind or each.asks_for_virtual(link)) for each in selectors):
                try:
                    addresses[link.name] = configured_address(netlink, link.index)
                except OSError:
                    if netlink.link_at(link.index):  # Otherwise it has just moved into a pod.
                        raise
        return {name: address for name, address in addresses.items() if address}

    def is_of_network(self, entry: str) -> bool:
        """Return whether a Network has generated the entry."""
        return entry in self._of_networks

    def names(self, sys: Path, entry: str, link: LinkInfo) -> bool:
        """Return whether a Network's entry spells out the link's name, MAC or PCI address. Raises ``OSError``."""
        selected = select(sys, self._of_networks.get(entry, ()), link)
        return selected is not None and selected.by_name

    def skips(self, entry: str, selected: Selected) -> bool:
        """Return whether the entry leaves a link to the node, if that has an address on it."""
        return entry in self._of_networks and entry not in self._taking and not selected.by_name


def cause(link: str, address: str, entries: Sequence[str]) -> Problem:
    """Return why these entries do not offer a link."""
    evidence = f"link {link} is skipped, because the node has the address {address} on it"
    advice = (
        f"if the node needs {link}, narrow the Network's selectors; if not, remove the address, or name the link as "
        "parent or in the selectors"
    )
    problem = not_offered(
        HOST_USES_LINK, "a Network's selectors match a link in use", evidence, link=link, entries=entries
    )
    return replace(problem, advice=advice)
