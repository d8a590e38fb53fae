"""Checks a device's node-allocatable resources, its cost in CPU and memory, as Kubernetes 1.37's API server would.

The cost in one resource has two parts, of which at least one must be set. The *mapping* is an amount for each device,
or for each unit of one of its capacities. The *overhead* is an amount for each pod or container that uses the device.
"""

from collections.abc import Collection, Mapping

from dragoman.model.slices.attributes import Warn
from dragoman.model.slices.capacities import amount
from dragoman_allocator.quantity import InvalidQuantity
from dragoman_hookspecs import NodeAllocatable, NodeAllocatableMapping, NodeAllocatableOverhead


def fit_node_allocatable(
    resources: Mapping[str, NodeAllocatable], capacity: Collection[str], warn: Warn
) -> dict[str, NodeAllocatable]:
    """Return the entries that the API accepts, by resource name; ``capacity`` are the device's capacity names."""
    valid: dict[str, NodeAllocatable] = {}
    for resource, entry in sorted(resources.items()):
        if fault := node_allocatable_error(resource, entry, capacity):
            warn(f"node-allocatable resource {resource}", f"dropped: {fault}")
        else:
            valid[resource] = entry
    return valid


def node_allocatable_error(resource: str, entry: NodeAllocatable, capacity: Collection[str] | None) -> str:
    """Return why the API would reject the entry, or "". With ``capacity`` None, any capacity key is accepted."""
    if resource not in {"cpu", "memory"} and not resource.startswith("hugepages-"):
        return "only cpu, memory and hugepages-… are node-allocatable"
    if entry.mapping is None and entry.overhead is None:
        return "it needs a mapping or an overhead"
    try:
        if entry.mapping and (fault := _mapping_error(entry.mapping, capacity)):
            return fault
        return _overhead_error(entry.overhead) if entry.overhead else ""
    except InvalidQuantity as error:
        return str(error)


def _mapping_error(mapping: NodeAllocatableMapping, capacity: Collection[str] | None) -> str:
    is_per_capacity = mapping.capacity_key is not None
    is_per_device = mapping.device_multiplier is not None
    has_capacity_multiplier = mapping.capacity_multiplier is not None
    if is_per_capacity != has_capacity_multiplier:
        return "a capacity key and its multiplier need each other"
    if is_per_capacity == is_per_device:
        return "a mapping has either a capacity key with its multiplier or a device multiplier"
    if is_per_capacity and capacity is not None and mapping.capacity_key not in capacity:
        return f"the device has no capacity of the name {mapping.capacity_key}, spelt exactly so"
    if amount(mapping.capacity_multiplier or mapping.device_multiplier or "").sign <= 0:
        return "a multiplier must be larger than 0"
    return ""


def _overhead_error(overhead: NodeAllocatableOverhead) -> str:
    amounts = [text for text in (overhead.per_pod, overhead.per_container) if text is not None]
    if not amounts:
        return "an overhead is for each pod or for each container"
    return "an overhead cannot be negative" if any(amount(text).sign < 0 for text in amounts) else ""
