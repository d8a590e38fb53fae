"""Prometheus metrics for the traffic of VFs under vfio. They have no link, so only their PF counts their traffic."""

import functools
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, fields

from prometheus_client import generate_latest
from prometheus_client.metrics_core import CounterMetricFamily, Metric

from dragoman_hookspecs import DeviceError, HeldDevice
from dragoman_kit import titles
from dragoman_kit.hardware import SriovKernel, VfCounters
from dragoman_sriov.holdings import Holding
from dragoman_sriov.sysfs import Pf

_LABELS = ("namespace", "pod", "claim", "device", "network")


@dataclass(frozen=True, slots=True)
class Scrape:
    """One reading of the manager's devices. It asks each PF once, and takes none of the manager's locks."""

    kernel: SriovKernel
    devices: Sequence[HeldDevice]

    def text(self) -> str:
        """Return Prometheus text."""
        return generate_latest(self).decode()

    def collect(self) -> Iterable[Metric]:
        """Return the metrics, for Prometheus's client."""
        families = {counter.name: _family(counter.name) for counter in fields(VfCounters)}
        read = functools.cache(self._read)
        for device in self.devices:
            if not device.record.plan:  # No VF has been chosen for it yet.
                continue
            allocation, plan = device.record.allocation, Holding.of(device.record).plan
            counters = read(plan.pf).get(plan.index) if plan.vfio else None
            if counters is None or counters == VfCounters():  # zeros may mean that the driver does not count
                continue
            pod = device.pods[0] if len(device.pods) == 1 else ""
            labels = allocation.claim_namespace, pod, allocation.claim_name, plan.address
            for name, value in asdict(counters).items():
                families[name].add_metric((*labels, titles.network_label(allocation)), value)
        return [family for family in families.values() if family.samples]

    def _read(self, address: str) -> Mapping[int, VfCounters]:
        try:
            index = Pf.at(self.kernel.sys, address).link_number("ifindex")
            return {} if index is None else self.kernel.vf_counters(index)
        except OSError, DeviceError:
            return {}  # the verification reports a PF that is gone


def _family(name: str) -> CounterMetricFamily:
    return CounterMetricFamily(f"dragoman_vf_{name}", f"The PF's counter {name} of a VF under vfio.", labels=_LABELS)
