"""Finds the AddressPools that do not exist although claims hold or await their addresses, for ``dragoman status``.

A class or template may name a pool that is yet to be created, so only allocated claims count.
"""

import contextlib
from collections import defaultdict
from collections.abc import Iterator, Sequence

from dragoman_addresses.model.claims import named_pools
from dragoman_hookspecs import ExplainStatus, JsonObject, ObjectReader, Problem
from dragoman_kit.claims import allocated_devices
from dragoman_kit.commands.kinds import ADDRESS_POOLS, RESOURCE_CLAIMS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import text_at
from dragoman_kit.wording import some


def explain_missing_pools(request: ExplainStatus) -> Iterator[Problem]:
    """Yield a problem for each such pool. Beside an agent, which may not list claims, it yields none."""
    if request.is_local or (pools := pools_in_use(request.objects)) is None:
        return
    existing = {pool["metadata"]["name"] for pool in pools}

    claims_by_pool: dict[str, list[str]] = defaultdict(list)
    for claim in request.objects.list(RESOURCE_CLAIMS) or ():
        if existing.issuperset(named_pools(claim)):  # Much cheaper than merging the parameters of each device.
            continue
        for name in set(_pools_in_effect(request, claim)) - existing:
            claims_by_pool[name].append(f"{claim['metadata']['namespace']}/{claim['metadata']['name']}")

    for name, claim_names in sorted(claims_by_pool.items()):
        names = some(sorted(claim_names))
        yield Problem(
            reason="AddressPoolMissing",
            message=f"AddressPool {name} does not exist, but claims hold or await its addresses: {names}",
            advice="create it, or correct addressFrom and recreate their pods; running pods keep their addresses",
        )


@once_per_reader
def pools_in_use(objects: ObjectReader) -> Sequence[JsonObject] | None:
    """Return all AddressPools, or None if no claim names any or the user may not list them."""
    # A user who may not list pools gets a note about that, so ask for them only if a claim names one.
    return objects.list(ADDRESS_POOLS) if any(map(named_pools, objects.list(RESOURCE_CLAIMS) or ())) else None


def _pools_in_effect(request: ExplainStatus, claim: JsonObject) -> Iterator[str]:
    """Yield the pool of each of the claim's devices that the request asks about. A claim may override its class's."""
    for device in allocated_devices(claim, request.driver):
        # An agent names the pool of its ResourceSlices after the node.
        if device.is_admin or request.node not in ("", device.pool):
            continue
        with contextlib.suppress(KeyError, TypeError, ValueError):  # The node reports parameters that it refuses.
            if name := text_at(device.parameters, "addressFrom", "pool"):
                yield name
