"""Compute which devices the Kubernetes scheduler would allocate to claims on a node (KEP-4381).

``Allocator`` is the entry point. One call of its ``allocate`` is an *attempt*, which has four stages:

1. ``pools`` gathers the DRA pools that the node can reach, and ``view`` caches them for the node.
2. ``prepare`` turns each request or subrequest into a *target*: what it needs, and how many devices.
3. ``search`` chooses devices depth first, in the scheduler's order.
4. ``result`` turns the choices into each claim's ``status.allocation``.

*Stored* results are the allocations that claims already have, as opposed to the choices of the running attempt.
*Upstream* is Kubernetes' own allocator, which this one matches down to the error messages. Amounts are integers in
units of 1n, a billionth.
"""

from dragoman_allocator.allocation.allocator import Allocator, Outcome
from dragoman_allocator.allocation.checks import Check, DeviceId, Observer

__all__ = ["Allocator", "Check", "DeviceId", "Observer", "Outcome"]
