"""Adds a pod's fixed addresses to ``dragoman explain``: which it has or lacks, and who has the one it waits for."""

from collections.abc import Iterator, Sequence

from dragoman_addresses._down_nodes import down_nodes
from dragoman_addresses.controller.claims import Usage, named_pools, usages
from dragoman_addresses.pool import _jobs
from dragoman_addresses.pool._fixed import slots_of
from dragoman_addresses.pool._reservations import ADDRESS_RESERVATIONS, Reservation
from dragoman_addresses.spec import Pool, StoredPool
from dragoman_hookspecs import Cause, ExplainSubject, Fact, ObjectReader
from dragoman_kit.commands.kinds import ADDRESS_POOLS, RESOURCE_CLAIMS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import object_at, objects_at
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import Slot
from dragoman_kit.wording import some


def explain(request: ExplainSubject) -> Iterator[Cause | Fact]:
    """Yield what the fixed addresses of its pools mean for a pod."""
    names = {name for claim in request.claims for name in named_pools(claim)}
    if request.subject["kind"] != "Pod" or not names:
        return

    own = [usage for claim in request.claims for usage in usages(claim)]
    pools = _pools_with_fixed(request.nearby)
    for pool in (pools[name] for name in sorted(names & pools.keys())):
        slots = slots_of(pool, request.subject)
        assigned = [usage for usage in own if usage.pool == pool.name]
        if why := _why_ranges(request, pool, assigned):
            yield Fact(text=f"it gets an ordinary address of {pool.origin or pool.title}, because {why}")
        elif assigned:
            yield from _of_running(pool, slots, assigned)
        elif slots and request.stuck:
            yield from _of_waiting(request, pool, slots)


@once_per_reader
def _pools_with_fixed(objects: ObjectReader) -> dict[str, Pool]:
    bodies = (body for body in objects.list(ADDRESS_POOLS) or () if object_at(body, "spec").get("fixed"))
    return {stored.name: stored.pool for stored in map(StoredPool.of, bodies) if isinstance(stored.pool, Pool)}


def _why_ranges(request: ExplainSubject, pool: Pool, assigned: Sequence[Usage]) -> str:
    """Return why a Job's or an ownerless pod is not to have the address of the item that matches it, or ""."""
    has_fixed = any(usage.address in pool.fixed_addresses for usage in assigned)
    if has_fixed or not _jobs.may_use_ranges(pool, request.subject):
        return ""
    if (bodies := request.objects.list(ADDRESS_RESERVATIONS)) is not None:
        return str(_jobs.kept_for(pool, request.subject, map(Reservation, bodies)) or "")
    # A tenant may not list the reservations.
    return "the fixed one is newer than this pod, or is kept for a workload that has had it last" if assigned else ""


def _of_running(pool: Pool, slots: Sequence[Slot], assigned: Sequence[Usage]) -> Iterator[Cause | Fact]:
    title = pool.origin or pool.title
    interfaces = {usage.address: usage.interface for usage in assigned}
    if slot := next((slot for slot in slots if interfaces.keys() >= set(slot.addresses)), None):
        yield Fact(text=f"{title} fixes {slot} for this pod", interface=interfaces[slot.addresses[0]])
    elif slots:
        had = " and ".join(str(ipset.ip(address)) for address in interfaces)
        text = f"{title} fixes {some([str(slot) for slot in slots])} for this pod, but it has {had}"
        yield Cause(text=text, advice="recreate the pod, without requestedAddresses if its claim has any")

    for item in pool.fixed:
        for other in (each for each in item.slots if each not in slots and interfaces.keys() & set(each.addresses)):
            text = f"{title} now fixes {other} for {item.user(other)}, which cannot start while this pod has it"
            yield Cause(text=text, advice="recreate this pod, which then gets another address")


def _of_waiting(request: ExplainSubject, pool: Pool, slots: Sequence[Slot]) -> Iterator[Cause]:
    """Yield who has the addresses, if all slots are taken and the user may list the holders' claims."""
    namespace = request.subject["metadata"]["namespace"]
    claims = request.objects.list(RESOURCE_CLAIMS) or request.objects.list(RESOURCE_CLAIMS, namespace) or ()
    users = {usage.address: usage for claim in claims for usage in usages(claim) if usage.pool}
    holders = [next((users[address] for address in slot.addresses if address in users), None) for slot in slots]
    taken = [holder for holder in holders if holder]
    # ``explain_holders`` names a node that is down.
    if len(taken) < len(slots) or any(down_nodes(request.objects)(holder.node) for holder in taken):
        return

    first = taken[0]
    user = f"pod {first.namespace}/{first.pod} on node {first.node}"
    text = f"its fixed address {ipset.ip(first.address)} is in use by {user}"
    if len(slots) > 1:
        text = f"all {len(slots)} of its fixed addresses are in use, by {some([holder.pod for holder in taken])}"
    advice = "it starts once that pod has ended" if len(slots) == 1 else "it starts once one of them has ended"
    kinds = {owner.get("kind") for owner in objects_at(request.subject, "metadata", "ownerReferences")}
    if "ReplicaSet" in kinds and first.namespace == namespace:
        advice += "; a Deployment needs an address for each replica, and the strategy Recreate or maxSurge: 0"
    yield Cause(text=text, advice=advice)
