"""Chooses the addresses of an AddressReservation, which ``_stable`` then stores. Addresses are integers."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass

from dragoman_addresses.pool import _first_use
from dragoman_addresses.pool._requested import obtain
from dragoman_addresses.pool._reservations import Reservation
from dragoman_addresses.pool._taken import farthest_first
from dragoman_addresses.pool._waiting import AddressUnavailable, Exhausted
from dragoman_addresses.pool.blocks import NodeBlocks
from dragoman_addresses.spec import Pool
from dragoman_hookspecs import DeviceError
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet


@dataclass(frozen=True, slots=True, kw_only=True)
class Choices:
    """What limits the choice of a reservation's addresses."""

    requested: Mapping[int, int]
    """The addresses that the claim asks for, by IP family."""
    held: IpSet
    """The addresses that a node or a device has from elsewhere. A reservation that has one of them is refused."""
    avoided: IpSet
    """Further addresses that are never chosen as a new one. A reservation that already has one keeps it."""
    taken: Callable[[], IpSet]
    """Returns the addresses of other machines, from which a new one keeps its distance if it can. A reservation gives
    one of them up only if the pool has drawn it for this claim, and no link has had it."""


def choose_address(reservation: Reservation, blocks: NodeBlocks, pool: Pool, family: int, choices: Choices) -> int:
    """Return the requested address of an IP family, else the earlier one, else a new one, in one of the blocks."""
    usable = pool.usable[family]
    taken = choices.taken()
    candidates = usable - choices.held - choices.avoided - taken
    first_use = _first_use.read(reservation)
    may_stay = usable - taken if first_use and family in first_use.drawn_families else usable
    earlier = next((kept for kept in reservation.addresses if kept in may_stay), None)
    address = choices.requested.get(family) or earlier
    if address is None:
        for part in farthest_first(candidates, taken):
            if block := blocks.take(part, 1, pool.other_networks):
                return block.network.start
        raise Exhausted(pool, family, candidates)

    if address in choices.held and address in pool.fixed_addresses:
        raise DeviceError(
            f"the fixed address {ipset.ip(address)} is in use by a node or as a static address; remove it there, or "
            f"fix another one in {pool.object_title}"
        )
    if address in choices.held:
        raise DeviceError(
            f"the stable address {ipset.ip(address)} of {reservation.owner} is in use by a node or as a static "
            f"address; remove it there, or exclude it from {pool.object_title} to get another"
        )
    if address not in usable:  # The caller has removed whereabouts' addresses from the pool.
        raise AddressUnavailable(f"whereabouts has assigned the requested address {ipset.ip(address)}; ask for another")

    try:
        obtain(blocks, address)  # creates the address's block unless the reservation has it
    except AddressUnavailable as taken:
        if not reservation.is_restored or family in choices.requested:
            raise
        raise AddressUnavailable(
            f"the restored address {ipset.ip(address)} of {reservation.owner} is not free; 'dragoman addresses' shows "
            f"who has it; to get another address, delete AddressReservation {reservation.name}"
        ) from taken
    return address


def addresses_in_use(reservation: Reservation, pool: Pool) -> tuple[int, ...]:
    """Return the addresses that the source of a migration has, even if the pool excludes them by now."""
    for address in reservation.addresses:
        if not (pool.assigns(address) or any(address in subnet.bounds for subnet in pool.subnets)):
            raise DeviceError(
                f"the address {ipset.ip(address)} of {reservation.owner} is no longer in "
                f"{pool.title}; restore the range, or restart the virtual machine to give it another address"
            )
    return reservation.addresses
