"""Adds to ``dragoman status`` the standbys that wait in vain: in a stalled update, or ready behind an unready holder.

Without a standby, it reads no pods.
"""

import time
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence

from dragoman_addresses._lookups import down_nodes, pooled_by_address
from dragoman_addresses._missing_pools import pools_in_use
from dragoman_addresses.model import _stalled_updates
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._readiness import Readiness
from dragoman_addresses.model._stalled_updates import Standby
from dragoman_addresses.model.claims import Usage, usages
from dragoman_hookspecs import Cause, ExplainStatus, JsonObject, ObjectReader, Problem
from dragoman_kit.commands.kinds import PODS, RESOURCE_CLAIMS
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.pools import ipset


def problems(request: ExplainStatus) -> Iterator[Problem | Cause]:
    """Yield the problems and notes. Beside an agent, which may not list claims, it yields none."""
    pools = () if request.is_local else pools_in_use(request.objects) or ()
    if not any(object_at(pool, "spec").get("fixed") for pool in pools):
        return

    now, by_address = time.time(), _standbys(request)
    bodies = _pods(request.objects, by_address)
    for (namespace, address), standbys in sorted(by_address.items()):
        of_address = pooled_by_address(request.objects, "").get(address, ())
        holders = [usage for usage in of_address if usage.namespace == namespace and usage.live]
        if len(holders) == 1:  # Otherwise the address is moving.
            yield from _of_address(request.objects, holders[0], standbys, bodies, now)


def _standbys(request: ExplainStatus) -> dict[tuple[str, int], list[Usage]]:
    """Return the standbys that the request asks about, by namespace and by their link's lowest address."""
    by_address = defaultdict(list)
    for claim in request.objects.list(RESOURCE_CLAIMS) or ():
        # Most claims have no role, so look before decoding.
        if any(text_at(entry, "data", "addresses", "role") for entry in objects_at(claim, "status", "devices")):
            own = (usage for usage in usages(claim) if usage.pool and usage.standby)
            first = min(own, key=lambda usage: usage.address, default=None)
            if first and request.node in ("", first.node):
                by_address[first.namespace, first.address].append(first)
    return by_address


def _pods(objects: ObjectReader, places: Collection[tuple[str, int]]) -> dict[str, JsonObject]:
    """Return the pods that have these addresses, by UID. All pods of a large namespace would take much memory."""
    uids = {usage.pod_uid for _, address in places for usage in pooled_by_address(objects, "").get(address, ())}
    namespaces = sorted({namespace for namespace, _ in places})
    bodies = (body for namespace in namespaces for body in objects.list(PODS, namespace) or ())
    return {uid: body for body in bodies if (uid := text_at(body, "metadata", "uid")) in uids}


def _of_address(
    objects: ObjectReader, holder: Usage, standbys: Sequence[Usage], bodies: Mapping[str, JsonObject], now: float
) -> Iterator[Problem | Cause]:
    address, holder_body = f"the fixed address {ipset.ip(holder.address)}", bodies.get(holder.pod_uid, {})
    holder_pod, holder_readiness = Pod.of(holder_body), Readiness.of(holder_body)
    of_standbys = (bodies.get(usage.pod_uid, {}) for usage in standbys)
    pods = [Standby(Pod.of(body), Readiness.of(body), holder_pod) for body in of_standbys]

    ready = [standby for standby in pods if standby.readiness.is_ready and not standby.pod.is_terminating]
    # A holder that is ending, or whose node is down, is unready too, and has reports of its own.
    has_failed = holder_readiness.is_unready and not (holder_pod.is_terminating or down_nodes(objects)(holder.node))
    if not (ready and has_failed):
        yield from filter(None, (standby.problem(address, now) for standby in pods))
        return

    longest = max(ready, key=lambda standby: standby.readiness.age(now))
    text = (
        f"{holder_readiness.container_state}, but pod {holder.namespace}/{holder.pod} has {address}, "
        f"while pod {longest.pod.name} is ready and stands by"
    )
    if min(holder_readiness.age(now), longest.readiness.age(now)) < _stalled_updates.STALLED_SECONDS:
        yield Cause(text=text, advice="the controller moves the address unless that pod becomes ready")
    else:
        advice = f"see the events of pod {holder.pod}, and check that the controller runs and is up to date"
        yield Problem(reason="AddressHolderUnready", message=text, advice=advice, pod_uids=(holder.pod_uid,))
