"""Reads the NUMA nodes of devices from ResourceSlices, and the NUMA tokens (extended resources) that a pod asks for."""

from dataclasses import dataclass

from dragoman_hookspecs import JsonObject
from dragoman_kit.hardware.pci import NUMA_NODE
from dragoman_kit.networks import NUMA_TOKEN_PREFIX


@dataclass(frozen=True, slots=True, kw_only=True)
class PublishedDevice:
    """A device that belongs to a resource, such as ``intel.com/fast``."""

    prefix: str
    """The part before the slash. A device from a SriovNetworkNodePolicy has none, and matches any."""
    resource_name: str
    """The part after the slash."""
    numa_node: int | None

    def belongs_to(self, resource: str) -> bool:
        """Return whether the device is one of those that pods get by asking for this resource."""
        prefix, _, name = resource.partition("/")
        return self.resource_name == name and self.prefix in ("", prefix)


def devices_of(resource_slice: JsonObject) -> frozenset[PublishedDevice]:
    """Return the distinct devices that belong to a resource, whether they are free and healthy or not."""
    spec = resource_slice["spec"]
    devices = set()
    for device in spec.get("devices") or ():
        published = device.get("attributes") or {}
        attributes = {key.removeprefix(f"{spec['driver']}/"): value for key, value in published.items()}
        if name := attributes.get("resourceName", {}).get("string"):
            prefix = attributes.get("resourcePrefix", {}).get("string", "")
            numa_node = attributes.get(NUMA_NODE, {}).get("int")
            devices.add(PublishedDevice(prefix=prefix, resource_name=name, numa_node=numa_node))
    return frozenset(devices)


def tokens_of(pod: JsonObject) -> set[str]:
    """Return the tokens for which a pod has a limit, or none once it has terminated."""
    if (pod.get("status") or {}).get("phase") in {"Succeeded", "Failed"}:
        return set()

    spec = pod.get("spec") or {}
    tokens: set[str] = set()
    for container in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ())):
        limits = (container.get("resources") or {}).get("limits") or ()
        tokens.update(name for name in limits if name.startswith(NUMA_TOKEN_PREFIX))
    return tokens
