"""Counts the pods that answer for each fixed address and those that stand by for it, as a metric."""

from collections import Counter
from collections.abc import Iterator

from prometheus_client import Metric
from prometheus_client.core import GaugeMetricFamily

from dragoman_addresses.controller._watches import ClaimRecord, Watches
from dragoman_hookspecs import AddressRole
from dragoman_kit.controllers import Index
from dragoman_kit.pools import ipset


class RoleCounts:
    """The part of the controller that counts links by role. Create it before the informers start."""

    def __init__(self, watches: Watches) -> None:
        self._claims = Index[tuple[str, int], ClaimRecord](
            lambda _, claim: ((usage.pool, usage.address) for usage in claim.usages if usage.role and usage.pool)
        )
        """The claims whose links have a role, by pool and address."""
        watches.subscribe(watches.claims, self._claims.update)

    def collect(self) -> Iterator[Metric]:
        """Yield the gauge. An address has a sample for each role, so that an alert can ask for 0."""
        text = "Pods that have a fixed address which can move between them, by the role of their link."
        gauge = GaugeMetricFamily("dragoman_fixed_address_pods", text, labels=["pool", "address", "role"])
        for pool, address in sorted(self._claims.snapshot()):
            usages = (usage for claim in self._claims.get((pool, address)) for usage in claim.usages)
            counts = Counter(usage.role for usage in usages if (usage.pool, usage.address) == (pool, address))
            for role in (AddressRole.ACTIVE, AddressRole.STANDBY, AddressRole.UNCONFIRMED):
                gauge.add_metric([pool, str(ipset.ip(address)), role], counts[role])
        yield gauge
