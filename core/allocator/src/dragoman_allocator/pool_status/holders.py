"""List the claims, and the pods behind them, that hold the devices of each pool."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from dragoman_allocator.objects import RawQuantity, ResourceClaim
from dragoman_allocator.pool_status.gather import PoolKey


@dataclass(frozen=True, slots=True, kw_only=True)
class Holder:
    """A claim's hold on a device or on a share of it: one allocation result."""

    device: str
    claim: str
    """The claim, as ``namespace/name``."""
    request: str
    share_id: str | None
    admin_access: bool
    consumed_capacity: Mapping[str, RawQuantity]
    reserved_for: tuple[str, ...]
    """The consumers for which the claim is reserved, such as ``pods/web-0``."""


def holders(claims: Iterable[ResourceClaim]) -> dict[PoolKey, list[Holder]]:
    """Return the holders by pool, sorted by device and claim. Admin access and vanished devices are included."""
    holders_by_pool: defaultdict[PoolKey, list[Holder]] = defaultdict(list)
    for claim in claims:
        allocation = claim.status.allocation
        if allocation is None:
            continue
        for result in allocation.devices.results or ():
            holders_by_pool[result.driver, result.pool].append(
                Holder(
                    device=result.device,
                    claim=f"{claim.metadata.namespace}/{claim.metadata.name}",
                    request=result.request,
                    share_id=result.share_id,
                    admin_access=bool(result.admin_access),
                    consumed_capacity=result.consumed_capacity or {},
                    reserved_for=tuple(
                        f"{consumer.resource}/{consumer.name}" for consumer in claim.status.reserved_for or ()
                    ),
                )
            )

    for pool_holders in holders_by_pool.values():
        pool_holders.sort(key=lambda holder: (holder.device, holder.claim, holder.request))
    return dict(holders_by_pool)
