"""Adds a pod's fixed addresses to ``dragoman explain``. ``_waiting_pods`` says why it waits for one."""

from collections.abc import Iterator

from dragoman_addresses import _fixed_running
from dragoman_addresses.claims import named_pools, usages
from dragoman_addresses.spec import Pool, StoredPool
from dragoman_hookspecs import Cause, ExplainSubject, Fact, ObjectReader
from dragoman_kit.commands.kinds import ADDRESS_POOLS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import object_at


def explain(request: ExplainSubject) -> Iterator[Cause | Fact]:
    """Yield what the fixed addresses of its pools mean for a pod."""
    names = {name for claim in request.claims for name in named_pools(claim)}
    if request.subject["kind"] != "Pod" or not names:
        return

    own = [usage for claim in request.claims for usage in usages(claim)]
    pools = _pools_with_fixed(request.nearby)
    for pool in (pools[name] for name in sorted(names & pools.keys())):
        assigned = [usage for usage in own if usage.pool == pool.name]
        if why := _fixed_running.why_ranges(request, pool, assigned):
            yield Fact(text=f"it gets an ordinary address of {pool.origin or pool.title}, because {why}")
        elif assigned:
            yield from _fixed_running.explain(request, pool, assigned)


@once_per_reader
def _pools_with_fixed(objects: ObjectReader) -> dict[str, Pool]:
    bodies = (body for body in objects.list(ADDRESS_POOLS) or () if object_at(body, "spec").get("fixed"))
    return {stored.name: stored.pool for stored in map(StoredPool.of, bodies) if isinstance(stored.pool, Pool)}
