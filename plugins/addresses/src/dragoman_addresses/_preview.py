"""Predicts for ``dragoman config diff`` which AddressPools a change would refuse, and which addresses it would take."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace

from dragoman_addresses._fixed_commands import preview as fixed_preview
from dragoman_addresses.model.spec import Pool, RefusedPool, StoredPool, compare_pools
from dragoman_hookspecs import Consequence, PreviewChange
from dragoman_kit.annotations import PoolAnnotations
from dragoman_kit.commands.kinds import ADDRESS_POOLS
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet


def preview(request: PreviewChange) -> Iterator[Consequence]:
    """Yield the consequences of the change for the pools. Nodes refuse a pool even if no controller runs."""
    bodies_before = request.objects_before.list(ADDRESS_POOLS) or ()
    bodies_after = request.objects_after.list(ADDRESS_POOLS) or ()
    stored_before = [StoredPool.of(body) for body in bodies_before]
    stored_after = [StoredPool.of(body) for body in bodies_after]

    # A generated pool is named by what the user wrote.
    origins = {body["metadata"]["name"]: PoolAnnotations(body).origin for body in bodies_after}

    # The controller of Networks stores no ranges that overlap those in force, so a changed Network counts as newest.
    before = {stored.name: stored.pool for stored in stored_before}
    edited = {stored.name for stored in stored_after if stored.of_network and stored.pool != before.get(stored.name)}
    ranked = [replace(stored, age=("~", True)) if stored.name in edited else stored for stored in stored_after]

    compared_before = compare_pools(stored_before)
    for name, pool in compare_pools(ranked).items():
        if isinstance(pool, RefusedPool) and pool != compared_before.get(name):
            title = origins[name] or f"AddressPool {name}"
            in_force = compared_before.get(name)
            if name in edited and isinstance(in_force, Pool) and not in_force.retired:
                yield Consequence(text=f"the edit of {title} would be refused: {pool.message}")
            else:
                yield Consequence(text=f"new pods of {title} could not start: {pool.message}")
        elif isinstance(pool, Pool):
            old = before.get(name)
            texts = fixed_preview.consequences(old if isinstance(old, Pool) else None, pool, request.objects_after)
            yield from (Consequence(text=text) for text in texts)

    after = {stored.name: stored.pool for stored in stored_after}
    for stored in stored_before:
        if not isinstance(old := stored.pool, Pool):
            continue
        if loss := _loss(old, after):
            yield Consequence(text=f"{old.title} {loss}")
        if isinstance(new := after.get(stored.name), Pool):
            yield from (Consequence(text=text) for text in _widenings(old, new))


def _widenings(old: Pool, new: Pool) -> Iterator[str]:
    """Yield the subnets that grow, if new pods may get an address outside the prefix that running pods keep."""
    kept = {subnet.network for subnet in new.subnets}
    for narrow in dict.fromkeys(subnet.network for subnet in old.subnets if subnet.network not in kept):
        for wide in new.subnets:
            is_around = wide.network.start <= narrow.start and narrow.stop <= wide.network.stop
            if is_around and wide.usable - IpSet([narrow]):
                yield (
                    f"{new.object_title} widens {ipset.cidr(narrow)} to {ipset.cidr(wide.network)}; running "
                    "pods keep the old prefix, which cuts them off from new pods in the added part; exclude that part "
                    "until you have recreated them"
                )
                break


def _have_common_addresses(one: Pool, other: Pool) -> bool:
    return any(usable & other.usable.get(family, IpSet()) for family, usable in one.usable.items())


def _deletion(old: Pool, others: Iterable[Pool | RefusedPool]) -> str:
    generated = (other for other in others if isinstance(other, Pool) and other.origin)
    heir = next((other for other in generated if _have_common_addresses(old, other)), None)
    if old.stable and old.of_network and heir:
        return (
            f"is deleted; its stable addresses belong to that name, so the pods of {heir.origin} get others, and the "
            "old ones stay reserved until you delete their AddressReservations"
        )
    if old.origin:  # its controller keeps it for the running pods, and says what becomes of new ones
        return "is deleted; its stable addresses are lost unless a network of this name returns" if old.stable else ""
    stable = "; their stable addresses are lost unless a pool of this name returns" if old.stable else ""
    return f"is deleted, so new pods that name it could not start{stable}"


def _loss(old: Pool, after: Mapping[str, Pool | RefusedPool]) -> str:
    """Return what the pods of a pool would lose, as the rest of a sentence about the pool, or ""."""
    new = after.get(old.name)
    if new is None:
        return _deletion(old, after.values())
    if isinstance(new, RefusedPool):
        return ""

    if old.stable and not new.stable:
        return "is no longer stable, so its pods lose their addresses when they end"
    if new.stable and not old.stable:
        return "becomes stable, but each running pod gets another address once more when it is recreated"
    if old.stable and any(usable - new.usable.get(family, IpSet()) for family, usable in old.usable.items()):
        return "loses addresses, and a pod whose stable address is among them gets another when it is recreated"
    return ""
