"""The option ``--scan`` of ``dragoman connectivity``: looks for outside hosts on the free addresses of a pool.

A *probe*, the test pod on a node, has its kernel ask for each address by ARP or neighbour discovery, and reports the
MACs that answer.
"""

import ipaddress
import itertools
import time
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Final

from dragoman_connectivity._api import Resource
from dragoman_connectivity._messages import LOOKUPS_PER_SECOND, Order
from dragoman_connectivity._model import FaultKind, NetworkFinding, Node, Report, family_of, in_order
from dragoman_connectivity._network import Network, Pool, Range
from dragoman_connectivity._probes import Probes
from dragoman_connectivity._words import counted, listed
from dragoman_hookspecs import Cluster, DragomanError
from dragoman_kit.commands.kinds import RESOURCE_CLAIMS

_LOOKUP_SECONDS: Final = 4
"""How long to wait for answers. The kernel gives up on a neighbour after 3 s."""


class Scan:
    """A scan of up to ``limit`` addresses. Raises ``DragomanError`` if the free addresses cannot be known."""

    def __init__(self, cluster: Cluster, network: Network, limit: int) -> None:
        if network.pool is None:
            raise DragomanError(f"--scan needs a range of addresses, and {network.name} has none")
        self._cluster, self._pool, self._limit = cluster, network.pool, limit
        self._held_before = self._held()
        self.seconds = limit // LOOKUPS_PER_SECOND + _LOOKUP_SECONDS
        """How long the scan takes at most."""

    def add_to(self, report: Report, probes: Probes, deadline: float) -> Report:
        """Scan, and return the report with the outcome."""
        if deadline - time.monotonic() < self.seconds:
            return replace(report, gaps=[*report.gaps, "the free addresses; raise --timeout"])

        addresses = free_addresses(self._pool, self._held_before | self._held(), self._limit)
        # Prefer the probes that have a working path, because a cut-off probe would hear no answer.
        working = {path.source for path in report.paths if path.works}
        nodes = sorted(report.nodes, key=lambda node: node.name not in working)
        macs: dict[str, tuple[str, ...]] = {}
        # Ask one probe at a time, so that all together stay within ``LOOKUPS_PER_SECOND``.
        for name, share in _shares(nodes, addresses):
            for reply in probes.ask({name: Order(look_up=share, linger=_LOOKUP_SECONDS)}, deadline).values():
                macs |= reply.macs

        # A pod may have got one of the addresses during the scan.
        held = self._held()
        outside = {address: answers for address, answers in macs.items() if answers and address not in held}
        gaps = list(report.gaps)
        if missed := len(addresses) - len(macs):
            gaps.append(f"{counted(missed, 'free address')}, for which no probe could ask")
        findings = [*report.findings, _finding(outside)] if outside else report.findings
        return replace(report, findings=findings, gaps=gaps, scanned=len(macs))

    def _held(self) -> set[str]:
        """Return the addresses that the cluster's claims have now."""
        held: set[str] = set()
        for claim in Resource(self._cluster, RESOURCE_CLAIMS).list():
            for device in (claim.get("status") or {}).get("devices") or ():
                held.update(cidr.partition("/")[0] for cidr in (device.get("networkData") or {}).get("ips") or ())
        return held


def free_addresses(pool: Pool, held: Collection[str], limit: int) -> list[str]:
    """Return the lowest free addresses, from each range in turn."""
    taken = {*held, *pool.reserved, *(span.gateway for span in pool.ranges)}
    # The first address of each range, then the second of each, and so on. A range that has run out gives None.
    in_turn = itertools.chain.from_iterable(itertools.zip_longest(*map(_addresses, pool.ranges)))
    free = (address for address in in_turn if address and address not in taken)
    return list(itertools.islice(free, limit))


def _addresses(span: Range) -> Iterator[str]:
    subnet = ipaddress.ip_network(span.cidr.strip(), strict=False)
    first, last = int(subnet[0]), int(subnet[-1])
    # A point-to-point subnet has no network or broadcast address (RFC 3021, RFC 6164).
    if subnet.num_addresses > 2:
        first += 1
        if subnet.version == 4:
            last -= 1
    if span.start:
        first = max(first, _bounds(span.start)[0])
    if span.end:
        last = min(last, _bounds(span.end)[1])

    for number in _without(range(first, last + 1), span.exclude):
        yield str(subnet[number - int(subnet[0])])


def _without(numbers: range, exclusions: Iterable[str]) -> Iterator[int]:
    """Yield the numbers that are not excluded. An exclusion can be huge, so it is skipped in one step."""
    start = numbers.start
    for low, high in sorted(map(_bounds, exclusions)):
        yield from range(start, min(low, numbers.stop))
        start = max(start, high + 1)
    yield from range(start, numbers.stop)


def _bounds(text: str) -> tuple[int, int]:
    """Return the lowest and the highest address, as numbers, of an address, a network or ``FIRST-LAST``."""
    ends = [ipaddress.ip_network(end.strip(), strict=False) for end in text.split("-")]
    return int(ends[0][0]), int(ends[-1][-1])


def _shares(nodes: Iterable[Node], addresses: Iterable[str]) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield each node with the addresses that it is to ask for. An address goes to the first node in its subnet."""
    remaining = list(map(ipaddress.ip_address, addresses))
    for node in nodes:
        subnets = [ipaddress.ip_interface(cidr).network for cidr in node.link.addresses] if node.link else []
        if share := [address for address in remaining if any(address in subnet for subnet in subnets)]:
            yield node.name, tuple(map(str, share))
            remaining = [address for address in remaining if address not in share]


def _finding(outside: Mapping[str, tuple[str, ...]]) -> NetworkFinding:
    hosts = listed((f"{address} ({listed(macs)})" for address, macs in outside.items()), limit=10)
    return NetworkFinding(
        cause=FaultKind.CONFLICT,
        message=f"other hosts answer for {counted(len(outside), 'free address')} of the network: {hosts}",
        advice="Exclude them from the network's range, unless they are pods that whereabouts serves. "
        "If one MAC answers for all, it may be a router with proxy ARP.",
        groups=(),
        families=in_order(map(family_of, outside)),
        macs=outside,
    )
