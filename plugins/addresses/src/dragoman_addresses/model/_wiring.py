"""Infers which of the nodes' links lead to which networks, for the search for duplicate addresses.

An address from a pool names its layer 2 network, and so shows where its link leads. That evidence then tells whether a
static or DHCP address on some link can be on a pool's network.

A ``Usage`` is one address of one device, with its node and its ``Link``: the host link and the VLAN, 0 if untagged.
"""

from collections import Counter
from collections.abc import Hashable, Iterable

from dragoman_addresses.model.claims import Link, Usage
from dragoman_kit.pools import ipset


class Wiring:
    """What is known of links and networks. Not thread-safe.

    It counts the addresses that show each fact, so that an address can be removed again.
    """

    def __init__(self, usages: Iterable[Usage] = ()) -> None:
        self._on_link: dict[tuple[str, Link], Counter[str]] = {}
        """The networks that a node reaches over a link."""
        self._on_node: dict[str, Counter[str]] = {}
        """The networks that a node reaches."""
        self._vlans: dict[str, Counter[int]] = {}
        """The VLANs on which a network has been seen."""
        self._partners: dict[str, Counter[str]] = {}
        """On how many links two networks meet. A pair is stored once, under the name that sorts first."""
        for usage in usages:
            self.count(usage, step=1)

    def count(self, usage: Usage, step: int) -> bool:
        """Add an address (``step`` 1) or remove it (-1). Returns whether that can change an answer about another node.

        That is so if a network has gained or lost a VLAN, or two networks have begun or ceased to share a link.
        """
        if not (usage.pool and usage.link):
            return False

        network = ipset.network_name(usage.address)
        link = (usage.node, usage.link)
        _count(self._on_node, usage.node, network, step)
        changed = _count(self._vlans, network, usage.link.vlan, step)

        link_has_changed = _count(self._on_link, link, network, step)
        if link_has_changed:
            for other in set(self._on_link.get(link, ())) - {network}:
                first, second = sorted((network, other))
                changed |= _count(self._partners, first, second, step)
        return changed

    def share_a_link(self, network: str, other: str) -> bool:
        """Return whether some node reaches both networks over one link."""
        first, second = sorted((network, other))
        return second in self._partners.get(first, ())

    def may_be_on(self, usage: Usage, network: str) -> bool:
        """Return False if something shows that an address is on another network than this one."""
        if usage.link is None:
            return False
        known = self._on_link.get((usage.node, usage.link), ())
        if network in known:
            return True
        # A pooled address is itself what shows a network on its link, and that network may have been renamed.
        if known and not usage.pool:
            return False

        # A tagged link leads elsewhere if the network has been seen only with other tags. An untagged link shows
        # nothing, because its switch port may be in any VLAN.
        vlans = set(self._vlans.get(network) or {0})
        is_always_tagged = 0 not in vlans
        if usage.link.vlan and is_always_tagged and usage.link.vlan not in vlans:
            return False

        # The default network has the empty name, which may stand for many physical networks.
        if not network:
            return True
        # If this node reaches the network through another link, this link is taken to lead elsewhere.
        return network not in self._on_node.get(usage.node, ())


def _count[K: Hashable, V: Hashable](counters: dict[K, Counter[V]], key: K, value: V, step: int) -> bool:
    """Add ``step`` to the count of a value under a key. Return whether the value has appeared or disappeared."""
    counter = counters.setdefault(key, Counter())
    was_present = value in counter
    counter[value] += step
    if not counter[value]:
        del counter[value]
    if not counter:
        del counters[key]
    return was_present != (value in counter)
