"""Adds a pod's fixed addresses to ``dragoman explain``, and who holds them while it waits."""

from collections.abc import Iterator, Sequence

from dragoman_addresses import _fixed_running, _updates
from dragoman_addresses._down_nodes import down_nodes
from dragoman_addresses._pod_links import PodLink, read_sources, standby_obstacle
from dragoman_addresses.controller.claims import Usage, named_pools, usages
from dragoman_addresses.pool._fixed import item_of, slots_of
from dragoman_addresses.pool._standby_rules import is_of_deployment
from dragoman_addresses.spec import Pool, StoredPool
from dragoman_hookspecs import Cause, ExplainSubject, Fact, ObjectReader
from dragoman_kit.commands.kinds import ADDRESS_POOLS, RESOURCE_CLAIMS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import object_at, text_at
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
        if why := _fixed_running.why_ranges(request, pool, assigned):
            yield Fact(text=f"it gets an ordinary address of {pool.origin or pool.title}, because {why}")
        elif assigned:
            yield from _fixed_running.explain(request, pool, assigned)
        elif slots and request.stuck:
            yield from _of_waiting(request, pool, slots)


@once_per_reader
def _pools_with_fixed(objects: ObjectReader) -> dict[str, Pool]:
    bodies = (body for body in objects.list(ADDRESS_POOLS) or () if object_at(body, "spec").get("fixed"))
    return {stored.name: stored.pool for stored in map(StoredPool.of, bodies) if isinstance(stored.pool, Pool)}


def _of_waiting(request: ExplainSubject, pool: Pool, slots: Sequence[Slot]) -> Iterator[Cause]:
    """Yield who has the addresses, if all slots are taken and the user may list the holders' claims."""
    namespace = request.subject["metadata"]["namespace"]
    claims = request.objects.list(RESOURCE_CLAIMS) or request.objects.list(RESOURCE_CLAIMS, namespace) or ()
    users = {usage.address: usage for claim in claims for usage in usages(claim) if usage.pool and not usage.standby}
    holders = [next((users[address] for address in slot.addresses if address in users), None) for slot in slots]
    taken = [holder for holder in holders if holder]
    # ``explain_holders`` names a node that is down.
    if len(taken) < len(slots) or any(down_nodes(request.objects)(holder.node) for holder in taken):
        return

    first = taken[0]
    what = f"its fixed address {ipset.ip(first.address)}"
    obstacle = _obstacle(request, pool, first) if len(slots) == 1 else ""
    is_update = all(_updates.waits_for_subject(request, holder) for holder in taken)
    item = item_of(pool, request.subject)
    could_stand_by = item is not None and item.allows_standby and not obstacle
    if could_stand_by and (pool.failover_seconds or (is_update and is_of_deployment(request.subject))):
        return  # It waits for something else, or its node says why it cannot stand by.
    if is_update:
        yield _updates.stalled(request, first, what if len(slots) == 1 else f"like all others, {what}", obstacle)
        return

    if len(slots) > 1:
        text = f"all {len(slots)} of its fixed addresses are in use, by {some([holder.pod for holder in taken])}"
        yield Cause(text=text, advice="it starts once one of them has ended; list an address for each replica")
        return
    text = f"{what} is in use by pod {first.namespace}/{first.pod} on node {first.node}"
    advice = "it starts once that pod has ended"
    if obstacle and pool.failover_seconds:
        text += f"; it cannot stand by, because {obstacle}"
    elif could_stand_by and pool.of_network:
        advice += f"; with failoverSeconds in {pool.origin or pool.title}, it would stand by"
    yield Cause(text=text, advice=advice)


def _obstacle(request: ExplainSubject, pool: Pool, holder: Usage) -> str:
    """Return why the subject cannot stand by for the holder, as far as its manifests show, or ""."""
    pod, namespace = request.subject, request.subject["metadata"]["namespace"]
    links = read_sources(request.objects, namespace).links(pod, namespace)
    pools = _pools_with_fixed(request.nearby)
    names = {name for claim in request.claims for name in named_pools(claim)}
    items = {name: item for name in names & pools.keys() if (item := item_of(pools[name], pod))}

    link = links.get(pool.name, PodLink(pool.name, obstacle="", is_ipvlan=False))
    if link.is_ipvlan and holder.node == text_at(pod, "spec", "nodeName"):
        return "its ipvlan link would have the same parent as that pod's"
    return standby_obstacle(pod, link, items)
