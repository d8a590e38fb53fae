"""Count the allocated, available and unavailable devices of DRA pools, and list who holds them.

``pool_status`` answers a ResourcePoolStatusRequest (KEP-5677) as Kubernetes 1.36 and later do. ``describe`` returns the
same counts without a request object, and ``holders`` returns the claims behind them.
"""

from dragoman_allocator.pool_status.holders import Holder, holders
from dragoman_allocator.pool_status.lean import LeanClaim, LeanSlice
from dragoman_allocator.pool_status.status import PoolIncomplete, Selection, describe, failed, pool_status

__all__ = [
    "Holder",
    "LeanClaim",
    "LeanSlice",
    "PoolIncomplete",
    "Selection",
    "describe",
    "failed",
    "holders",
    "pool_status",
]
