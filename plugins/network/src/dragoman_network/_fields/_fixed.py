"""A Network's items of ``fixed``. Besides the fields of a pool's item, they have ``failoverSeconds``."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from dragoman_kit.pools.fixed import MAX_FAILOVER_SECONDS, FixedSpec, merged_into

FAILOVER_RANGE: Final = f"must be between 1 and {MAX_FAILOVER_SECONDS}"
NO_FAILOVER: Final = "for no failover, set it neither in the item nor for the whole Network"


@dataclass(frozen=True, slots=True, kw_only=True)
class NetworkFixedSpec(FixedSpec):
    """Addresses that only certain pods get."""

    failover_seconds: int | None = None
    """Lets further pods stand by, if the addresses are for one pod. These move to a ready standby when their pod has
    been unready, or has not answered, for this many seconds (1 to 3600). The default is the Network's value."""


def failover_errors(items: Sequence[NetworkFixedSpec], default: int | None) -> Iterator[tuple[str, str]]:
    """Yield the path and the message of each invalid ``failoverSeconds``. ``default`` is the Network's."""
    if all(item.failover_seconds is None for item in items):
        return
    merged = merged_into(items)
    for index, item in enumerate(items):
        path, seconds, first = f"fixed[{index}].failoverSeconds", item.failover_seconds, merged.get(index, index)
        if seconds is not None and not 1 <= seconds <= MAX_FAILOVER_SECONDS:
            yield path, f"{FAILOVER_RANGE}, not {seconds}; {NO_FAILOVER}"
        elif (seconds or default) != (items[first].failover_seconds or default):
            yield path, f"differs from that of fixed[{first}], whose addresses the same pods get; give both one value"
