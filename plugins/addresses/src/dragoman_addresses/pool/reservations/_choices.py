"""Chooses and stores the addresses of an AddressReservation that this node holds. Addresses are integers."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass

from dragoman_addresses.model import _first_use
from dragoman_addresses.model._first_use import FirstUse
from dragoman_addresses.model._reservations import FIXED, Reservation
from dragoman_addresses.model.blocks import NodeBlocks, State
from dragoman_addresses.model.spec import Pool
from dragoman_addresses.pool._taken import farthest_first
from dragoman_addresses.pool._waiting import AddressUnavailable, Exhausted
from dragoman_addresses.pool.blocks._requested import obtain
from dragoman_hookspecs import AssignAddresses, Cluster, DeviceError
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


def store_addresses(
    cluster: Cluster, reservation: Reservation, request: AssignAddresses, pool: Pool, choices: Choices
) -> Reservation:
    """Store an address of each family, in a block of the reservation. Only its sole holder changes its blocks."""
    # Two pods whose fixed addresses were swapped would each keep the one that the other waits for. A lease that
    # has its addresses already must keep them if this fails.
    if reservation.owner.kind == FIXED and request.lease.assigned is None:
        kept = tuple(own for own in reservation.addresses if choices.requested.get(ipset.family(own), own) == own)
        if kept != reservation.addresses:
            reservation = _write(cluster, reservation.with_addresses(kept))

    blocks = reservation.read_blocks(cluster)
    earlier = reservation.addresses
    stored = reservation

    # Each block of a reservation is a single address, ``network.start``. A block that the reservation does not list
    # is left from an interrupted attempt, and may overlap another node's block.
    for unlisted in [owned for owned in blocks.blocks.values() if owned.network.start not in earlier]:
        blocks.give_back(unlisted)

    addresses = tuple(_choose_address(reservation, blocks, pool, family, choices) for family in pool.usable)
    if addresses != earlier or reservation.is_restored:
        first_use = _first_use.read(reservation)
        changed_families = {ipset.family(address) for address in addresses if address not in earlier}
        if drawn := changed_families.difference(choices.requested):
            drawn.update(first_use.drawn_families if first_use else ())
            first_use = FirstUse(claim=request.allocation.claim_uid, drawn_families=tuple(sorted(drawn)))
        # ``taken_over`` removes the mark of a restored reservation.
        stored = _write(cluster, _first_use.recorded(reservation.with_addresses(addresses).taken_over(), first_use))

    # Only now that the reservation no longer lists them, delete the blocks of addresses that were replaced.
    for block in list(blocks.blocks.values()):
        if block.network.start not in addresses or block.state is State.RETURNING:
            blocks.give_back(block)
    return stored


def _write(cluster: Cluster, reservation: Reservation) -> Reservation:
    if (written := reservation.write(cluster)) is None:
        raise AddressUnavailable(f"AddressReservation {reservation.name} is being changed; the kubelet will retry")
    return written


def _choose_address(reservation: Reservation, blocks: NodeBlocks, pool: Pool, family: int, choices: Choices) -> int:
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
    except AddressUnavailable as error:
        if not reservation.is_restored or family in choices.requested:
            raise
        raise AddressUnavailable(
            f"the restored address {ipset.ip(address)} of {reservation.owner} is not free; 'dragoman addresses' shows "
            f"who has it; to get another address, delete AddressReservation {reservation.name}"
        ) from error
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
