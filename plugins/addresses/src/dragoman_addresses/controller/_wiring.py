"""Infers which of the nodes' links lead to which networks, for the search for duplicate addresses.

An address from a pool names its network, and so shows where its link leads. That evidence then tells whether a static
or DHCP address on some link can be on a pool's network.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable
from typing import TypeVar

from dragoman_addresses import ipset
from dragoman_addresses.controller.claims import Link, Usage

_K = TypeVar("_K", bound=Hashable)
_V = TypeVar("_V", bound=Hashable)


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
        """For each network, on how many links it meets each other one."""
        for usage in usages:
            self.count(usage, 1)

    def count(self, usage: Usage, step: int) -> bool:
        """Add (1) or remove (-1) an address. Returns whether that can change an answer about another node."""
        if not (usage.pool and usage.link):
            return False

        network, link = ipset.network_name(usage.address), (usage.node, usage.link)
        _count(self._on_node, usage.node, network, step)
        changed = _count(self._vlans, network, usage.link.vlan, step)
        if _count(self._on_link, link, network, step):
            for other in set(self._on_link.get(link, ())) - {network}:
                changed |= _count(self._partners, min(network, other), max(network, other), step)
        return changed

    def share_a_link(self, network: str, other: str) -> bool:
        """Return whether some node reaches both networks over one link."""
        return max(network, other) in self._partners.get(min(network, other), ())

    def may_be_on(self, usage: Usage, network: str) -> bool:
        """Return False if something shows that an address from no pool is on another network."""
        if usage.link is None:
            return False
        if known := self._on_link.get((usage.node, usage.link)):
            return network in known

        vlans = set(self._vlans.get(network) or {0})
        if usage.link.vlan and vlans.isdisjoint((0, usage.link.vlan)):
            return False
        # If this node reaches the network through another link, this link is taken to lead elsewhere. That does not
        # hold for the default network, whose empty name may stand for many wires.
        return not (network and network in self._on_node.get(usage.node, ()))


def _count(counters: dict[_K, Counter[_V]], key: _K, value: _V, step: int) -> bool:
    """Add ``step`` to the count of a value under a key. Return whether the value has appeared or disappeared."""
    counter = counters.setdefault(key, Counter())
    was_present = value in counter
    counter[value] += step
    if not counter[value]:
        del counter[value]
    if not counter:
        del counters[key]
    return was_present != (value in counter)
