"""Predicts for ``dragoman config diff`` who gains or loses a fixed address, and who has to wait for one."""

from collections.abc import Iterator, Mapping
from typing import Final

from dragoman_addresses._fixed_commands import checks
from dragoman_addresses._pod_links import read_sources
from dragoman_addresses.model.claims import usages
from dragoman_addresses.model.spec import Pool
from dragoman_hookspecs import ObjectKind, ObjectReader
from dragoman_kit.commands import kinds
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import Slot
from dragoman_kit.pools.ipset import IpSet
from dragoman_kit.wording import some

_WORKLOADS: Final = (
    ObjectKind("apps/v1", "Deployment", "deployments", namespaced=True),
    ObjectKind("apps/v1", "StatefulSet", "statefulsets", namespaced=True),
    kinds.DAEMON_SETS,
)


def consequences(old: Pool | None, new: Pool, objects: ObjectReader) -> Iterator[str]:
    """Yield what follows from the change of a pool's fixed addresses. ``old`` is None for a new pool."""
    before, after = _users(old), _users(new)
    title = new.object_title
    if lost := [_text(slot, user) for slot, user in before.items() if after.get(slot) != user]:
        yield f"{title} no longer fixes {some(lost)}; a running pod keeps its address until it ends"
    gained = {slot: user for slot, user in after.items() if before.get(slot) != user}
    if gained:
        texts = [_text(slot, user) for slot, user in gained.items()]
        yield f"{title} fixes {some(texts)}; a pod that runs already gets it when it is recreated"
        yield from _holders(IpSet.of(address for slot in gained for address in slot.addresses), objects)
    if gained or lost:
        yield from _stalls(new, objects)


def _users(pool: Pool | None) -> Mapping[Slot, str]:
    return {slot: item.user(slot) for item in pool.fixed for slot in item.slots} if pool else {}


def _text(slot: Slot, user: str) -> str:
    extras = [f"the MAC {slot.mac}"] if slot.mac else []
    if slot.forwarding:
        extras.append("forwarding")
    return f"{slot} with {' and '.join(extras)} for {user}" if extras else f"{slot} for {user}"


def _holders(addresses: IpSet, objects: ObjectReader) -> Iterator[str]:
    uses = (use for claim in objects.list(kinds.RESOURCE_CLAIMS) or () for use in usages(claim))
    held = [use for use in uses if use.pool and not use.standby and use.address in addresses]
    if texts := sorted(f"{ipset.ip(use.address)} ({use.namespace}/{use.pod or use.claim})" for use in held):
        yield f"running pods keep {some(texts)}, and a new pod that needs such an address waits until that pod ends"


def _stalls(pool: Pool, objects: ObjectReader) -> Iterator[str]:
    for namespace in sorted({item.spec.namespace for item in pool.fixed if not item.spec.stateful_set}):
        sources = read_sources(objects, namespace)
        for kind in _WORKLOADS:
            for body in objects.list(kind, namespace) or ():
                workload = {"apiVersion": kind.api_version, "kind": kind.kind} | body
                for stall in checks.stalls(workload, sources, {pool.name: pool}):
                    yield f"{kind.kind} {namespace}/{body['metadata']['name']}: {stall.message}"
