"""Has a device's address provider assign its addresses, and perhaps a MAC, before the device is set up."""

from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from dataclasses import replace

from dragoman.model.allocations.records import AllocationRow, unleased_addresses
from dragoman.model.claims.claim import Claim
from dragoman.model.claims.parameters import class_entries
from dragoman.reconcile.addresses import role_steps
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import AddressRole, DragomanError

type SetUp = Callable[[EngineContext, AllocationRow], Awaitable[AllocationRow]]
"""The loop's ``allocation_steps.set_up``, which is repeated for a device that gets another MAC."""


async def assign(
    context: EngineContext, claim: Claim, row: AllocationRow, set_up: SetUp, taken: Mapping[str, str] | None = None
) -> AllocationRow:
    """Return the row with the addresses that its provider assigns, if its parameters ask for any.

    A prepared device must be in no pod, and keeps its addresses after an error. ``taken`` is as in ``AssignAddresses``.
    """
    if "addressFrom" not in row.parameters:
        return row

    pods = ((consumer.name, consumer.uid) for consumer in row.reserved_for if consumer.resource == "pods")
    pod_name, pod_uid = next(pods, ("", ""))
    allocation = context.record(replace(row, addresses=None)).allocation
    own_mac = context.hooks.manager(row.manager).own_mac
    takes_mac = own_mac is not None and own_mac(allocation)

    # Collect the addresses and gateways that the node's devices already use, which the provider may not know about.
    in_use: list[str] = []
    gateways = []
    for other in context.owning_rows():
        in_use += unleased_addresses(other, context.ledger.attachment(other.key))
        gateways += [route["gateway"] for route in other.parameters.get("routes", ()) if route.get("gateway")]

    host_addresses = context.links.host_addresses
    assigned = await context.hooks.addresses.assign(
        allocation,
        in_use,
        former=row.addresses,
        gateways=gateways,
        host_addresses=host_addresses,
        pod_name=pod_name,
        pod_uid=pod_uid,
        was_prepared=claim.was_prepared(context.driver),
        takes_mac=takes_mac,
        muting_obstacle=await role_steps.muting_obstacle(context, row),
        class_parameters=class_entries(claim.config, context.driver, row.key.request),
        taken=taken or {},
    )

    if not assigned:
        return replace(row, addresses=assigned)

    if assigned.role is AddressRole.ACTIVE:
        context.just_assigned.add(row.key)
    if assigned.role:  # With a role, core uses that field itself: see ``role_steps.with_role``.
        assigned = replace(assigned, shared=False)

    # A provider may also assign a MAC address. That applies only if the manager can give this device a MAC of its own.
    if not takes_mac:
        assigned = replace(assigned, mac=None)
    changed = replace(row, addresses=assigned)
    if assigned.mac == (row.addresses.mac if row.addresses else None):
        return changed
    if row.prepared:
        return await _set_up_again(context, row, changed, set_up)

    # Store the MAC before it is set. After a crash, free_device needs to know it, or a VF could keep that MAC.
    context.ledger.put_allocations([changed])
    await context.ledger.flush()
    return changed


async def after_setup(context: EngineContext, claim: Claim, row: AllocationRow, set_up: SetUp) -> AllocationRow:
    """Return the row with a new assignment, if only the setup has shown that the device cannot have its role."""
    if not (row.role and await role_steps.muting_obstacle(context, row)):
        return row
    await context.hooks.addresses.release(context.record(row))
    return await assign(context, claim, replace(row, addresses=None), set_up)


async def _set_up_again(
    context: EngineContext, former: AllocationRow, row: AllocationRow, set_up: SetUp
) -> AllocationRow:
    """Store the row of a device that has been assigned another MAC, which some managers apply only at the setup.

    The provider has released the former addresses, so a failure must not undo that. The attach restores a missing link.
    """
    with suppress(DragomanError):  # logged by the call
        await context.hooks.free_device(row.manager, context.record(former))
    context.ledger.put_allocations([row])
    await context.ledger.flush()
    with suppress(DragomanError):
        row = await set_up(context, row)
        context.ledger.put_allocations([row])
    return row
