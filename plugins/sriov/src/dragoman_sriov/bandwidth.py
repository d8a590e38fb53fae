"""Publishes a PF's bandwidth as a capacity that claims share, and reads the part that a claim was granted.

Kubernetes counts bits per second, and drivers take whole Mbit/s.
"""

from dragoman_hookspecs import Allocation, Capacity, RequestPolicy
from dragoman_hookspecs.values import bits_per_second

_NAME = "bandwidth"
_MEGA = 10**6


def fault(text: str) -> str | None:
    """Return why ``text`` is not a PF's bandwidth, or None."""
    valid = 2 * _MEGA <= bits_per_second(text) <= 100 * 10**12
    return None if valid else f"must be bits per second between 2M and 100T, such as 25G, not {text!r}"


def capacities(total: str, vfs: int) -> dict[str, Capacity]:
    """Return the capacities of a shared PF. A claim takes one VF and, by default, an equal part of the bandwidth."""
    megabits = _megabits(total)
    policy = RequestPolicy(default=f"{max(megabits // vfs, 1)}M", minimum="1M", step="1M")
    return {
        "vfs": Capacity(value=str(vfs), policy=RequestPolicy(default="1", valid_values=("1",))),
        _NAME: Capacity(value=f"{megabits}M", policy=policy),
    }


def granted(allocation: Allocation) -> int | None:
    """Return the Mbit/s that the scheduler granted; None for a dedicated VF."""
    for name, amount in allocation.consumed_capacity.items():
        if name.rpartition("/")[2] == _NAME:  # The name may have the driver's domain as a prefix.
            return max(_megabits(amount), 1)  # To a network driver, 0 would mean unlimited.
    return None


def _megabits(text: str) -> int:
    return bits_per_second(text) // _MEGA
