"""Adds notes on fixed addresses to ``dragoman status``: pods that lack theirs, and items that seem to miss their pod.

It also notes a failover that depends on one controller. Without a pool that has items, it reads no pods and decodes no
claims.
"""

import itertools
from collections import defaultdict
from collections.abc import Container, Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from dragoman_addresses._lookups import node_states, pooled_by_address
from dragoman_addresses._missing_pools import pools_in_use
from dragoman_addresses.model._fixed import item_of, select
from dragoman_addresses.model._missed_addresses import missed_address
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._reservations import FIXED, Reservation
from dragoman_addresses.model._workloads import is_of_job
from dragoman_addresses.model.claims import Usage, named_pools, unreported_nodes, usages
from dragoman_addresses.model.spec import Pool, valid_pool
from dragoman_hookspecs import Cause, ExplainStatus, ObjectReader
from dragoman_kit.commands.kinds import PODS, RESOURCE_CLAIMS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.pools.fixed import EXEMPT_LABEL, FixedItem
from dragoman_kit.pools.holders import ADDRESS_RESERVATIONS
from dragoman_kit.wording import some

_MAX_NOTES: Final = 20
"""Of each of the two kinds."""
_CONTROLLERS: Final = "app.kubernetes.io/name=dragoman,app.kubernetes.io/component=controller"


class _PoolPod(NamedTuple):
    """A pod with addresses from a pool that has an item for its namespace."""

    pod: Pod
    usages: Sequence[Usage]


def notes(request: ExplainStatus) -> Iterator[Cause]:
    """Yield the notes. Beside an agent, which may not list claims, it yields none."""
    bodies = () if request.is_local else pools_in_use(request.objects) or ()
    with_fixed = (valid_pool(body) for body in bodies if object_at(body, "spec").get("fixed"))
    pools = {pool.name: pool for pool in with_fixed if pool and not pool.retired}
    if not pools:
        return

    members = _pods_by_pool(request, pools)
    missed = (note for name, own in members.items() for note in _missed(request.objects, pools[name], own))
    yield from _limited(missed, "more pods that lack their fixed address")
    unused = (note for name, own in members.items() for note in _unused(request, pools[name], own))
    yield from _limited(unused, "more items of fixed whose addresses no pod has")
    yield from _single_controller(request, pools)


def _single_controller(request: ExplainStatus, pools: Mapping[str, Pool]) -> Iterator[Cause]:
    """Yield a note if addresses fail over, and the loss of one of several nodes would stop the only controller."""
    names = sorted(name for name, pool in pools.items() if any(item.fails_over for item in pool.fixed))
    if request.node or not names or len(node_states(request.objects)) < 2:
        return
    if len(request.running_pods(_CONTROLLERS) or ()) == 1:
        yield Cause(
            text=f"network {some(names)} has failoverSeconds, but only one controller runs; "
            "if its node fails, no address fails over for about a minute",
            advice="set controller.replicas to 2 in the chart's values",
        )


def _limited(all_notes: Iterator[Cause], rest: str) -> Iterator[Cause]:
    yield from itertools.islice(all_notes, _MAX_NOTES)
    if count := sum(1 for _ in all_notes):
        yield Cause(text=f"{rest}: {count}", advice="dragoman explain network NAME lists the items")


def _pods_by_pool(request: ExplainStatus, pools: Mapping[str, Pool]) -> dict[str, list[_PoolPod]]:
    """Return the pods that the request asks about and that have their links, by pool."""
    places = {(pool.name, item.spec.namespace) for pool in pools.values() for item in pool.fixed}
    namespaces = {namespace for _, namespace in places}
    by_pod: defaultdict[str, list[Usage]] = defaultdict(list)
    unreported: set[str] = set()
    for claim in request.objects.list(RESOURCE_CLAIMS) or ():
        if claim["metadata"]["namespace"] not in namespaces or pools.keys().isdisjoint(named_pools(claim)):
            continue
        if unreported_nodes(claim):
            unreported.update(text_at(user, "uid") for user in objects_at(claim, "status", "reservedFor"))
        for usage in usages(claim):
            if (usage.pool, usage.namespace) in places and request.node in ("", usage.node):
                by_pod[usage.pod_uid].append(usage)

    members: defaultdict[str, list[_PoolPod]] = defaultdict(list)
    for namespace in sorted({own[0].namespace for own in by_pod.values()}):
        bodies = request.objects.list(PODS, namespace) or ()
        with_addresses = (body for body in bodies if text_at(body, "metadata", "uid") in by_pod)
        for pod in map(Pod.of, with_addresses):
            if pod.uid in unreported or pod.has_ended or pod.is_terminating:
                continue
            of_pod = by_pod[pod.uid]
            for name in sorted({usage.pool for usage in of_pod if usage.live}):
                members[name].append(_PoolPod(pod, of_pod))
    return members


def _missed(objects: ObjectReader, pool: Pool, members: Sequence[_PoolPod]) -> Iterator[Cause]:
    for pod, own in members:
        # The first call spares most clusters the list of reservations.
        if missed_address(pool, pod, own, ()) and (missed := missed_address(pool, pod, own, _reservations(objects))):
            yield Cause(text=missed.text(f"pod {own[0].namespace}/{own[0].pod}"), advice=missed.advice)


@once_per_reader
def _reservations(objects: ObjectReader) -> list[Reservation] | None:
    if (bodies := objects.list(ADDRESS_RESERVATIONS)) is None:
        return None
    return [each for each in map(Reservation, bodies) if each.owner.kind == FIXED]


def _unused(request: ExplainStatus, pool: Pool, members: Sequence[_PoolPod]) -> Iterator[Cause]:
    """Yield the items that no pod uses, while a pod of their namespace matches none, as after a label was renamed."""
    unmatched: defaultdict[str, list[str]] = defaultdict(list)
    for pod, own in members:
        if not (item_of(pool, pod) or is_of_job(pod) or EXEMPT_LABEL in pod.labels):
            unmatched[own[0].namespace].append(own[0].pod)

    held = {usage.address for member in members for usage in member.usages}
    for item in pool.fixed:
        pods = unmatched.get(item.spec.namespace)
        # Only then is it worth looking for holders elsewhere.
        if pods and not _is_held(item, held) and not _is_held_elsewhere(request.objects, pool, item):
            addresses = some([str(slot) for slot in item.slots])
            names = some([f"{item.spec.namespace}/{name}" for name in sorted(pods)])
            yield Cause(
                text=f"no pod has {addresses}, which {pool.object_title} fixes for {item.users}, "
                f"and no item matches pod {names}",
                advice="if such a pod is meant, correct the item or the pod's labels, and recreate the pod",
            )


def _is_held(item: FixedItem, held: Container[int]) -> bool:
    return any(address in held for slot in item.slots for address in slot.addresses)


def _is_held_elsewhere(objects: ObjectReader, pool: Pool, item: FixedItem) -> bool:
    if _is_held(item, pooled_by_address(objects, "")):
        return True
    # A node that is down stays the holder after its pod's claim is gone.
    stored = select(_reservations(objects) or (), pool, item.spec.namespace, item.slots)
    return any(reservation.holders for _, reservation in stored)
