"""Warns if the node's firewall drops or masquerades the packets between the ports of a bridge. It changes nothing.

That can happen while the kernel module br_netfilter passes bridged packets to the node's rules.
"""

import contextlib
import functools
import time
from collections.abc import Collection, Iterator, Mapping, Sequence
from ipaddress import IPv4Interface, IPv6Interface
from pathlib import Path
from typing import NamedTuple

from dragoman_bridge import _conntrack, _forward_chains, _gateways
from dragoman_bridge._br_netfilter import filtered_versions
from dragoman_hookspecs import Problem
from dragoman_kit.host.nat_exemptions import NatExemptions, between_ports
from dragoman_kit.netlink import Netlink, Rtnl, nfnetlink

_CPU_SHARE = 0.005
"""The share of a CPU that reading may take. A busy node has many connections and rules, so it is read less often."""
_FORGET_SECONDS = 60
"""How long a link stays in the readings after the last question about it."""
_FAMILIES = {4: ("inet", "ip"), 6: ("inet", "ip6")}
"""The nftables families whose chains see the packets of each IP version."""


class PodLink(NamedTuple):
    """A pod's link to a bridge."""

    bridge: str
    addresses: tuple[IPv4Interface | IPv6Interface, ...]


class NodeFirewall:
    """Checks the node's firewall, and caches the findings, because a *reading* of its rules and connections is costly.

    A kernel without nftables or connection tracking causes no findings.
    """

    def __init__(self, proc: Path, exemptions: NatExemptions) -> None:
        self._proc = proc
        self._exemptions = exemptions
        self._found: Mapping[PodLink, tuple[Problem, ...]] = {}
        """The result of the last reading."""
        self._asked: Mapping[PodLink, float] = {}
        """When each link was last asked about."""
        self._next_reading = 0.0

    def problems(self, links: Sequence[PodLink]) -> list[tuple[Problem, ...]]:
        """Return the problems of each link."""
        now = time.monotonic()
        # Readings are rare, and this call may be about only one link. So read for all links that were recently asked
        # about, or the next call about all links would find no result for them.
        recent = {link: asked for link, asked in self._asked.items() if now - asked < _FORGET_SECONDS}
        self._asked = recent | dict.fromkeys(links, now)

        if now >= self._next_reading:
            started = time.thread_time()
            self._found = self._read(self._asked)
            self._next_reading = now + (time.thread_time() - started) / _CPU_SHARE
        return [self._found.get(link, ()) for link in links]

    def _read(self, links: Collection[PodLink]) -> dict[PodLink, tuple[Problem, ...]]:
        """Check the firewall for the IP versions whose bridged packets br_netfilter passes to the node's rules."""
        problems: dict[PodLink, tuple[Problem, ...]] = dict.fromkeys(links, ())
        if versions := filtered_versions(self._proc):
            for check in (self._masqueraded, _filtered):
                with contextlib.suppress(OSError), nfnetlink.connect() as netfilter:
                    for link, problem in check(netfilter, links, versions):
                        problems[link] += (problem,)
        return problems

    def _masqueraded(
        self, netfilter: Rtnl, links: Collection[PodLink], versions: Collection[int]
    ) -> Iterator[tuple[PodLink, Problem]]:
        """Yield the links whose connections to neighbours are masqueraded.

        Every node has masquerade rules, so only its connections show whether one applies to a bridge.
        """
        with Netlink() as netlink:
            # A bridge is exposed unless it has Dragoman's rules that exempt it from the node's masquerade.
            bridges = filter(None, map(netlink.link, {link.bridge for link in links}))
            exposed = {
                bridge.name: bridge
                for bridge in bridges
                if not self._exemptions.is_in_force(between_ports(bridge.name))
            }
            node_ips: set[_conntrack.Address] = set()
            for bridge in exposed.values():
                node_ips.update(address.ip for address in _gateways.of_the_node(netlink, bridge))

        links = [link for link in links if link.bridge in exposed]
        pod_ips: list[_conntrack.Address] = []
        for link in links:
            pod_ips += [address.ip for address in link.addresses if address.version in versions]
        if not pod_ips:
            return

        # A connection that the node itself has opened is not bridged, so it does not count.
        flows = {flow for flow in _conntrack.masqueraded(netfilter, pod_ips) if flow.source not in node_ips}
        for link in links:
            for address in link.addresses:
                if any(_is_with_neighbour(flow, address) for flow in flows):
                    yield link, _masquerade_problem(link.bridge, str(address.network))


def _is_with_neighbour(flow: _conntrack.Flow, address: IPv4Interface | IPv6Interface) -> bool:
    """Return whether a connection, a pair of addresses, is between this address and another in its subnet."""
    return address.ip in flow and all(end in address.network for end in flow)


def _filtered(
    netfilter: Rtnl, links: Collection[PodLink], versions: Collection[int]
) -> Iterator[tuple[PodLink, Problem]]:
    """Yield the links whose bridge is probably filtered. A dropped packet leaves no trace, so this reads the rules."""

    @functools.cache
    def closed_chains(family: str, bridge: str) -> list[_forward_chains.Chain]:
        return list(_forward_chains.closed_to(netfilter, family, bridge))

    for link in links:
        # Assume IPv4 for a link without known addresses, such as that of a virtual machine, which sets its own.
        used = {address.version for address in link.addresses} or {4}
        families = {family for version in used.intersection(versions) for family in _FAMILIES[version]}
        for family in sorted(families):
            for chain in closed_chains(family, link.bridge):
                yield link, _filter_problem(link.bridge, chain)


def _masquerade_problem(bridge: str, subnet: str) -> Problem:
    return Problem(
        reason="BridgeMasqueraded",
        message=f"the node masquerades connections within {subnet} on bridge {bridge}, because br_netfilter passes "
        "bridged packets to its NAT rules; they fail, or network policies see the node as their source",
        advice=f"exempt the packets that {bridge} bridges from the node's masquerade rule",
    )


def _filter_problem(bridge: str, chain: _forward_chains.Chain) -> Problem:
    return Problem(
        reason="BridgeFiltered",
        message=f"the node probably drops the traffic on bridge {bridge}: br_netfilter passes it to the chain "
        f"{' '.join(chain)!r}, whose policy is drop, and none of its rules accepts the bridge by name",
        advice=f"in that chain, accept the packets that both enter and leave by {bridge}",
    )
