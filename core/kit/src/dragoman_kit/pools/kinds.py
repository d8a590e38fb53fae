"""Finds out whether an address of a pool is fixed, stable or ordinary, from the state that is stored with it."""

from collections.abc import Iterable, Mapping
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import list_at, text_at

__all__ = ["FIXED", "FIXED_KEY", "ORDINARY", "PROVIDER", "STABLE", "address_kind", "by_address", "described"]

PROVIDER: Final = "pool"
"""The key in ``addressFrom`` that names an AddressPool."""
FIXED: Final = "fixed"
STABLE: Final = "stable"
ORDINARY: Final = "ordinary"
FIXED_KEY: Final = "fixedAddresses"
"""The key under which the state lists the fixed ones among the assigned addresses, without prefix lengths."""


def address_kind(state: JsonObject, address: str) -> str:
    """Return how a pool has assigned an address, which may have a prefix length.

    A pod that has a fixed address of only one IP family keeps that of the other family as a stable one:

    >>> state = {"pool": "lan", "reservation": "hub", "fixedAddresses": ["192.0.2.50"]}
    >>> address_kind(state, "192.0.2.50/24"), address_kind(state, "2001:db8::7/64")
    ('fixed', 'stable')
    """
    if "reservation" not in state:
        return ORDINARY
    if FIXED_KEY in state:
        return FIXED if address.partition("/")[0] in list_at(state, FIXED_KEY) else STABLE
    # Agents up to 0.1.9 store no such list.
    return FIXED if text_at(state, "reservationSpec", "owner", "kind") == "FixedAddress" else STABLE


def by_address(assigned: Iterable[str], state: JsonObject) -> dict[str, str]:
    """Return the kind of each address in an address provider's answer, or nothing unless that is a pool's."""
    return {address: address_kind(state, address) for address in assigned} if "pool" in state else {}


def described(address: str, kinds: Mapping[str, str]) -> str:
    """Return an address as messages show it, such as ``192.0.2.50/24 (fixed)``. ``kinds`` is from ``by_address``."""
    return f"{address} ({kinds[address]})" if address in kinds else address
