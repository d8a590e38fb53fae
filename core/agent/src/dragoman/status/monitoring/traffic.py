"""Reads the traffic counters of links inside pods."""

import functools
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from dragoman.ledger.ledger import Ledger
from dragoman.model.allocations.descriptions import network_name
from dragoman.status.views import LinkCounters
from dragoman_hookspecs import Netns
from dragoman_kit import netns
from dragoman_kit.pod._attached import guest_port

LABELS: Final = ("namespace", "pod", "claim", "interface", "network")
COUNTERS: Final[Mapping[str, int]] = {
    "receive_bytes": 0,
    "receive_packets": 1,
    "receive_errors": 2,
    "receive_drops": 3,
    "transmit_bytes": 8,
    "transmit_packets": 9,
    "transmit_errors": 10,
    "transmit_drops": 11,
}
"""The column of each counter in ``/proc/net/dev``; see proc_net(5)."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PodLink:
    """An attached link."""

    namespace: str
    pod: str
    claim: str
    interface: str
    netns: Netns
    network: str = ""


def pod_links(ledger: Ledger) -> Iterator[PodLink]:
    """Yield the links that are in pods."""
    for row in ledger.attachments():
        allocation = ledger.allocation(row.key.allocation)
        if allocation and row.attached and row.attached.interface:
            yield PodLink(
                namespace=row.pod_namespace,
                pod=row.pod_name,
                claim=allocation.claim.name,
                interface=row.attached.interface,
                netns=row.netns,
                network=network_name(allocation),
            )


def read(links: Iterable[PodLink]) -> list[LinkCounters]:
    """Return the counters of each link. Links that are gone or were renamed are left out. Blocks."""
    found = []
    table = functools.cache(_table)  # a pod's links share one reading
    for link in links:
        rows = table(link.netns)
        # In the pod of a virtual machine, the link has been renamed and put on a bridge to the guest.
        name = guest_port(rows, link.interface) or link.interface
        if row := rows.get(name):
            fields = {label: getattr(link, label) for label in LABELS}
            fields |= {counter: int(row[column]) for counter, column in COUNTERS.items()}
            found.append(LinkCounters(**fields))
    return found


def samples(links: Iterable[PodLink]) -> dict[str, dict[tuple[str, ...], int]]:
    """Return each counter by the values of ``LABELS``, for the metrics."""
    by_counter: dict[str, dict[tuple[str, ...], int]] = {}
    for link in read(links):
        labels = tuple(getattr(link, label) for label in LABELS)
        for counter in COUNTERS:
            by_counter.setdefault(counter, {})[labels] = getattr(link, counter)
    return by_counter


def _table(namespace: Netns) -> dict[str, list[str]]:
    """Return the columns of ``/proc/net/dev`` in a network namespace, by link name; nothing if it is gone."""
    try:
        with netns.opened(namespace) as handle, netns.entered(handle):
            lines = Path("/proc/thread-self/net/dev").read_text("utf-8", errors="replace").split("\n")[2:]
    except OSError:
        return {}

    columns = {}
    for line in lines:
        name, _, numbers = line.partition(":")
        columns[name.strip(" ")] = numbers.split()
    return columns
