"""Exports the port counters of the RDMA devices that claims hold, as Prometheus metrics.

Each counter in sysfs is exported under its driver's name for it. A few totals are also derived from them, which have
the same name for all drivers.
"""

import contextlib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

from prometheus_client import generate_latest
from prometheus_client.metrics_core import CounterMetricFamily, Metric

from dragoman_hookspecs import HeldDevice, Netns
from dragoman_kit import titles
from dragoman_kit.hardware import list_folder, rdma, read_attribute
from dragoman_rdma import _sysfs

_LABELS = ("namespace", "pod", "device", "port", "network")
"""The labels of all metrics."""
_TOTALS = {
    "transmit_bytes": "Bytes that an RDMA port has sent.",
    "receive_bytes": "Bytes that an RDMA port has received.",
    "retransmissions": "Timeouts and sequence errors after which an RDMA port has sent packets again.",
}
"""The name and help text of each total."""
_BYTES = {
    "transmit_bytes": (["port_xmit_data"], ["tx_bytes"], ["sent_bytes"], ["ip4OutOctets", "ip6OutOctets"]),
    "receive_bytes": (["port_rcv_data"], ["rx_bytes"], ["rcvd_bytes"], ["ip4InOctets", "ip6InOctets"]),
}
"""The counters that add up to each total: InfiniBand's standard one, then EFA's, rxe's and irdma's.

A port can have several of these groups for the same traffic, so only the first counts.
"""
_UNIT_BYTES = {"port_xmit_data": 4, "port_rcv_data": 4}
"""The size of a unit, for the counters that do not count single bytes."""
_RETRANSMISSIONS = (
    *("local_ack_timeout_err", "packet_seq_err", "implied_nak_seq_err", "roce_adp_retrans"),  # mlx5
    *("to_retransmits", "seq_err_naks_rcvd"),  # bnxt_re
    "retrans_pkts",  # EFA
    *("RetransSegs", "tcpRetransSegs"),  # irdma has one of the two, depending on its version
    "completer_retry_err",  # rxe
)
"""The counters that add up to the total "retransmissions", each with the driver that has it."""


class _Owner(NamedTuple):
    """The only pod that has a device; empty for a shared one."""

    namespace: str = ""
    pod: str = ""
    netns: Netns | None = None
    network: str = ""


@dataclass(frozen=True, slots=True)
class Scrape:
    """One reading of the node's devices. It reads each counter once, and shares no lock with the hooks."""

    sys: Path
    devices: Sequence[HeldDevice]

    def text(self) -> str:
        """Return Prometheus text."""
        return generate_latest(self).decode()

    def collect(self) -> Iterable[Metric]:
        """Return the metrics, for Prometheus's client."""
        totals = {name: CounterMetricFamily(f"dragoman_rdma_{name}", _TOTALS[name], labels=_LABELS) for name in _TOTALS}
        raw = CounterMetricFamily(
            "dragoman_rdma_counter", "A counter of an RDMA port, as its driver names it.", labels=(*_LABELS, "counter")
        )

        for owner, names in self._by_owner().items():
            for (device, port), counters in self._read(names, owner.netns).items():
                labels = (owner.namespace, owner.pod, device, port, owner.network)
                for name, value in _totals(counters):
                    totals[name].add_metric(labels, value)
                for name, value in sorted(counters.items()):
                    raw.add_metric((*labels, name), value)
        return [metric for metric in (*totals.values(), raw) if metric.samples]

    def _by_owner(self) -> dict[_Owner, set[str]]:
        """Return the names of the RDMA devices by the pod that has them."""
        names_by_owner: dict[_Owner, set[str]] = {}
        accesses = rdma.access_of(self.sys, (device.record for device in self.devices))
        for device, access in zip(self.devices, accesses, strict=True):
            owner = _Owner()
            if len(device.pods) == 1 and not access.shared:
                allocation = device.record.allocation
                network = titles.network_label(allocation)
                owner = _Owner(allocation.claim_namespace, device.pods[0], device.record.netns, network)
            if access.names:
                names_by_owner.setdefault(owner, set()).update(access.names)
        return names_by_owner

    def _read(self, devices: Iterable[str], netns: Netns | None) -> dict[tuple[str, str], dict[str, int]]:
        """Return the counters by device and port; none if the pod has ended."""
        counters_by_port = {}
        with contextlib.suppress(FileNotFoundError), _sysfs.devices_folder(self.sys, netns) as folder:
            for device in sorted(devices):
                for port in _sysfs.ports(folder / device):
                    counters_by_port[device, port.name] = _counters(port)
        return counters_by_port


def _counters(port: Path) -> dict[str, int]:
    files = (*list_folder(port / "counters"), *list_folder(port / "hw_counters"))
    # The file lifespan is no counter: it says for how long the kernel caches the counters.
    texts = {file.name: read_attribute(file) for file in files if file.name != "lifespan"}
    return {name: int(text) for name, text in texts.items() if text.isdecimal()}


def _totals(counters: Mapping[str, int]) -> Iterator[tuple[str, int]]:
    """Yield the totals that the driver has counters for."""
    for total, groups in _BYTES.items():
        for group in groups:
            if present := counters.keys() & group:
                yield total, sum(counters[name] * _UNIT_BYTES.get(name, 1) for name in present)
                break
    if events := [counters[name] for name in _RETRANSMISSIONS if name in counters]:
        yield "retransmissions", sum(events)
