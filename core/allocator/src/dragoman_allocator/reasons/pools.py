"""Report the DRA pools that have slices for a node but offer it no devices.

Such a pool is *incomplete* (some of its slices are missing), *invalid* (its slices contradict each other) or *obsolete*
(the node's slices belong to an older generation than the pool's other slices). ``Facts`` is an index of all the
cluster's slices by pool.
"""

from collections.abc import Iterator, Sequence

from dragoman_allocator.allocation.node_match import node_matches
from dragoman_allocator.allocation.pools import Condition, Pool, PoolId
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.objects import Device, Node, ResourceSlice, SliceSpec
from dragoman_allocator.phrases import Phrase, path
from dragoman_allocator.reasons.facts import Facts
from dragoman_allocator.reasons.model import Fault, PoolFault


def faults(facts: Facts, node: Node, pools: Sequence[Pool]) -> list[PoolFault]:
    """Return the faults by driver and pool; ``pools`` are those that the allocator gathered for the node."""
    gathered = {pool.id: pool for pool in pools}
    return [
        fault
        for pool_id in facts.pools(node.metadata.name)
        for fault in _fault(facts, node, pool_id, gathered.get(pool_id))
    ]


def _fault(facts: Facts, node: Node, pool_id: PoolId, pool: Pool | None) -> Iterator[PoolFault]:
    """Yield what is wrong with one pool, if anything. ``pool`` is None if the allocator left it out."""
    driver, name = pool_id
    where = Phrase("pool ", path(driver, name))
    if pool is None:
        slices = facts.slices[pool_id]
        newest = max(resource_slice.spec.pool.generation for resource_slice in slices)
        generations_here = [
            resource_slice.spec.pool.generation for resource_slice in slices if _reaches(resource_slice, node)
        ]
        if generations_here and max(generations_here) < newest:
            why = f"this node's slices have generation {max(generations_here)}, the pool is at {newest}"
            text = Phrase(where, f" is obsolete here: {why}")
            yield PoolFault(driver=driver, pool=name, fault=Fault.OBSOLETE, text=text)
    elif pool.condition is Condition.INCOMPLETE:
        text = Phrase(where, f" is incomplete: {_counted(facts, node, pool_id)}")
        yield PoolFault(driver=driver, pool=name, fault=Fault.INCOMPLETE, text=text)
    elif pool.condition is Condition.INVALID:
        text = Phrase(where, f" is invalid: {pool.reason}")
        yield PoolFault(driver=driver, pool=name, fault=Fault.INVALID, text=text)


def _counted(facts: Facts, node: Node, pool_id: PoolId) -> str:
    """Say how many of an incomplete pool's slices exist."""
    slices = facts.slices[pool_id]
    # Perhaps no slice selects this node, because before 1.37 a slice with counters brings its pool to every node.
    slices_here = [resource_slice for resource_slice in slices if _reaches(resource_slice, node)] or slices
    newest = max((resource_slice.spec.pool for resource_slice in slices_here), key=lambda pool: pool.generation)

    current = [resource_slice for resource_slice in slices if resource_slice.spec.pool.generation == newest.generation]
    # The scheduler does not see slices with compatibility groups while that feature is off.
    ignored = 0 if facts.rules.groups else sum(map(_uses_groups, current))
    text = (
        f"there are {len(current) - ignored} of {newest.resource_slice_count} slices of generation {newest.generation}"
    )
    return f"{text}; {ignored} more use compatibility groups, which are off in this cluster" if ignored else text


def _reaches(resource_slice: ResourceSlice, node: Node) -> bool:
    spec = resource_slice.spec
    if spec.per_device_node_selection:
        return any(_holds(device, node) for device in spec.devices or ())
    return _holds(spec, node)


def _holds(scope: Device | SliceSpec, node: Node) -> bool:
    try:
        return node_matches(node, scope.node_name, scope.all_nodes, scope.node_selector)
    except InvalidInput:
        return False


def _uses_groups(resource_slice: ResourceSlice) -> bool:
    return any(
        consumption.compatibility_groups
        for device in resource_slice.spec.devices or ()
        for consumption in device.consumes_counters or ()
    )
