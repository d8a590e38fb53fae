"""Look up the published device that an allocation result names, to read what it takes of the node's resources.

A device can declare in ``nodeAllocatableResources`` that it takes some of the node's cpu or memory. ``Devices``
searches the slices as the scheduler does before Kubernetes 1.38, and ``ChargingDevices`` as 1.38 does.
"""

from collections.abc import Iterable

from dragoman_allocator.allocation.node_match import selector_matches
from dragoman_allocator.errors import AllocatorError, InvalidInput
from dragoman_allocator.objects import Device, DeviceResult, Node, NodeSelector, ResourceSlice


class DeviceGone(AllocatorError):
    """The device of an allocation result is in none of the node's slices. The message names the device."""


class Devices:
    """An index of the devices in the slices that a node sees, or in all slices if ``node`` is None."""

    def __init__(self, slices: Iterable[ResourceSlice], node: Node | None = None) -> None:
        self._node = node
        self._pools: dict[tuple[str, str], list[ResourceSlice]] = {}
        for resource_slice in slices:
            if node is None or _sees(node, resource_slice):
                pool_id = resource_slice.spec.driver, resource_slice.spec.pool.name
                self._pools.setdefault(pool_id, []).append(resource_slice)

    def find(self, result: DeviceResult) -> Device:
        """Return the first device of the result's name. Raises ``DeviceGone`` if it is missing or for other nodes."""
        for resource_slice in self._pools.get((result.driver, result.pool), ()):
            for device in resource_slice.spec.devices or ():
                if device.name == result.device:
                    self._check(resource_slice, device)
                    return device
        raise DeviceGone(f"device {result.device} not found in pool {result.pool} for driver {result.driver}")

    def _check(self, resource_slice: ResourceSlice, device: Device) -> None:
        """Raise ``DeviceGone`` if the device selects its own nodes, and this node is not among them."""
        if self._node is None or not resource_slice.spec.per_device_node_selection:
            return
        names_this_node = device.node_name is not None and device.node_name == self._node.metadata.name
        if names_this_node or device.all_nodes:
            return
        if not _matches(device.node_selector, self._node):
            raise DeviceGone(f"device {device.name} does not match node")


class ChargingDevices:
    """An index of the devices that have ``nodeAllocatableResources``, in the pools that ``results`` name.

    As in 1.38, it does not matter which nodes a device is for.
    """

    def __init__(self, slices: Iterable[ResourceSlice], results: Iterable[DeviceResult]) -> None:
        pools = {(result.driver, result.pool) for result in results}
        self._devices: dict[tuple[str, str, str], Device] = {}
        for resource_slice in slices:
            if (resource_slice.spec.driver, resource_slice.spec.pool.name) not in pools:
                continue
            for device in resource_slice.spec.devices or ():
                if device.node_allocatable_resources:
                    self._devices.setdefault(
                        (resource_slice.spec.driver, resource_slice.spec.pool.name, device.name), device
                    )

    def find(self, result: DeviceResult) -> Device | None:
        """Return the result's device, or None if it has no node resources. Admin access is free, so it gets None."""
        return None if result.admin_access else self._devices.get((result.driver, result.pool, result.device))


def _sees(node: Node, resource_slice: ResourceSlice) -> bool:
    spec = resource_slice.spec
    if spec.node_name is not None and spec.node_name == node.metadata.name:
        return True
    if spec.all_nodes:
        return True
    if spec.node_selector is not None:
        return _matches(spec.node_selector, node)
    return bool(spec.per_device_node_selection)


def _matches(selector: NodeSelector | None, node: Node) -> bool:
    try:
        return selector is not None and selector_matches(selector, node)
    except InvalidInput:
        return False
