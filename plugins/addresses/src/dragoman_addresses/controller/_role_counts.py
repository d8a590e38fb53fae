"""Counts the pods that answer for each fixed address and those that stand by for it, as a metric."""

from collections import Counter
from collections.abc import Iterator

from prometheus_client import Metric
from prometheus_client.core import GaugeMetricFamily

from dragoman_addresses.controller._watches import ClaimRecord, Watches
from dragoman_addresses.model.claims import Usage, with_standings
from dragoman_hookspecs import AddressRole
from dragoman_kit.controllers import Index
from dragoman_kit.pools import ipset, kinds

_DISPLACED = "displaced"


class RoleCounts:
    """The part of the controller that counts links by role. Create it before the informers start."""

    def __init__(self, watches: Watches) -> None:
        self._find_reservation = watches.reservation_body
        self._claims = Index[tuple[str, int], ClaimRecord](
            lambda _, claim: ((usage.pool, usage.address) for usage in claim.usages if usage.role and _is_fixed(usage))
        )
        """The claims whose links have a role, by pool and address."""
        watches.subscribe(watches.claims, self._claims.update)

    def collect(self) -> Iterator[Metric]:
        """Yield the gauge. An address has a sample for each role, so that an alert can ask for 0."""
        text = "Pods that have a fixed address which can move between them, by the role of their link."
        gauge = GaugeMetricFamily("dragoman_fixed_address_pods", text, labels=["pool", "address", "role"])
        for pool, address in sorted(self._claims.snapshot()):
            usages = (usage for claim in self._claims.get((pool, address)) for usage in claim.usages)
            own = (usage for usage in usages if (usage.pool, usage.address) == (pool, address))
            placed = with_standings(own, self._find_reservation)
            counts = Counter(_DISPLACED if usage.is_displaced else usage.role for usage in placed)
            for role in (AddressRole.ACTIVE, AddressRole.STANDBY, AddressRole.UNCONFIRMED, _DISPLACED):
                gauge.add_metric([pool, str(ipset.ip(address)), role], counts[role])
        yield gauge


def _is_fixed(usage: Usage) -> bool:
    """Return False for the address of another IP family that a link has drawn beside its fixed one."""
    return bool(usage.pool) and kinds.address_kind(usage.state, str(ipset.ip(usage.address))) == kinds.FIXED
