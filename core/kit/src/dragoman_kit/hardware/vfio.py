"""What a container gets for a PCI function: vfio and RDMA device nodes, and environment variables.

The variables are those of the SR-IOV device plugin, so that applications that were written for it keep working:
``PCIDEVICE_<RESOURCE>`` lists PCI addresses, and ``PCIDEVICE_<RESOURCE>_INFO`` has details of each as JSON. This module
also checks that vfio can use a function, and that the claim's parameters make sense without a kernel link.
"""

import json
import re
from collections.abc import Container, Iterable, Iterator
from dataclasses import dataclass, fields
from pathlib import Path, PurePosixPath

from dragoman_hookspecs import Allocation, ContainerEdits, Context, DeviceNode, Fault, Parameters, json_key
from dragoman_kit.hardware import pci, pci_drivers, rdma
from dragoman_kit.netlink import step

__all__ = [
    "VF_PARAMETERS",
    "VHOST_NET",
    "Function",
    "container_edits",
    "group_node",
    "parameter_faults",
    "require_usable",
    "resource_name_faults",
    "vhost_nodes",
]

VHOST_NET = "/dev/vhost-net"
TUN = "/dev/net/tun"

_NO_IOMMU = "noiommu-"
VF_PARAMETERS = frozenset({"vlan", "mac", "pod_if_name", "addresses", "address_from", "requested_addresses"})
"""The common parameters of a VF under vfio. Name and addresses reach the application through the device metadata."""
_RESOURCE_NAME = re.compile(r"([A-Za-z0-9.-]{1,253}/)?[A-Za-z0-9_.-]{1,63}")


@dataclass(frozen=True, slots=True, kw_only=True)
class Function:
    """A PCI function as a claim holds it."""

    allocation: Allocation
    address: str
    resource_name: str | None = None
    """Names its variables. The default is ``<driver name>/<request>``."""
    group_node: str | None = None
    """The device node of its IOMMU group, under vfio."""
    rdma_devices: tuple[str, ...] = ()
    """The current names of its RDMA devices."""
    vhost_net: bool = False
    """Whether to add the nodes that DPDK needs for a virtio-user port."""


def container_edits(context: Context, function: Function, others: Iterable[Function] = ()) -> ContainerEdits:
    """Return the device nodes of a function and its ``PCIDEVICE_…`` variables.

    CDI does not merge variables of one name. So a variable also lists those of the ``others`` that are in the same
    claim and have that variable too.
    """
    claim = [member for member in (*others, function) if member.allocation.claim_uid == function.allocation.claim_uid]
    claim.sort(key=lambda member: (member.allocation.request, member.address))

    env: dict[str, str] = {}
    for name in _variables(context, function):
        info = {
            member.address: _info(context.host.sys, member) for member in claim if name in _variables(context, member)
        }
        env |= {name: ",".join(info), f"{name}_INFO": json.dumps(info, separators=(",", ":"))}

    nodes = list(rdma.device_nodes(context.host.sys, function.rdma_devices))
    if host_path := function.group_node:
        path = _in_container(host_path)
        nodes.append(DeviceNode(path=pci_drivers.VFIO_CONTAINER, permissions="rw"))
        nodes.append(DeviceNode(path=path, host_path=None if path == host_path else host_path, permissions="rw"))
    if function.vhost_net:
        nodes += vhost_nodes()
    return ContainerEdits(env=env, device_nodes=tuple(nodes))


def vhost_nodes() -> tuple[DeviceNode, ...]:
    """Return what the parameter ``needVhostNet`` adds."""
    return tuple(DeviceNode(path=path, permissions="rw") for path in (VHOST_NET, TUN))


def group_node(sysfs: Path, address: str) -> str:
    """Like ``pci_drivers.vfio_group_node``, but also for a function that vfio has taken in its no-IOMMU mode."""
    with step(f"read the IOMMU group of {address}"):
        node = f"{_NO_IOMMU}{pci.read(sysfs, address).iommu_group}"
    if (sysfs / "class/vfio" / node).exists():
        return f"/dev/vfio/{node}"
    return pci_drivers.vfio_group_node(sysfs, address)


def require_usable(sysfs: Path, address: str) -> None:
    """Raise ``DeviceError`` unless ``group_node`` will succeed once the function is bound to vfio-pci."""
    if not pci_drivers.is_vfio(pci.driver(sysfs, address)):
        pci_drivers.require_driver(sysfs, pci_drivers.VFIO_PCI)
    # Without an IOMMU the function has no group until vfio creates one for it.
    if (pci.device_path(sysfs, address) / "iommu_group").exists() or not _allows_no_iommu(sysfs):
        group_node(sysfs, address)


def parameter_faults(parameters: Parameters, usable: Container[str], message: str) -> Iterator[Fault]:
    """Yield an error for each common parameter that is set although its field name is not in ``usable``."""
    defaults = Parameters()
    for field in fields(parameters):
        if field.name in ("own", "report_as") or field.name in usable:
            continue
        if getattr(parameters, field.name) != getattr(defaults, field.name):
            yield Fault(json_key(field.name), message)


def resource_name_faults(resource_name: str | None) -> Iterator[Fault]:
    """Yield an error if the parameter ``resourceName`` is malformed."""
    if resource_name is not None and not _RESOURCE_NAME.fullmatch(resource_name):
        yield Fault("resourceName", f"must look like example.com/dpdk, not {resource_name!r}")


def _variables(context: Context, function: Function) -> set[str]:
    """Return the names of a function's ``PCIDEVICE_…`` variables.

    The device plugin keeps hyphens. A shell cannot read such a variable, so it is also set with underscores.
    """
    resource = function.resource_name or f"{context.driver_name}/{function.allocation.request.partition('/')[0]}"
    return {"PCIDEVICE_" + re.sub(other, "_", resource.upper()) for other in ("[^A-Z0-9]", "[^A-Z0-9-]")}


def _info(sysfs: Path, function: Function) -> dict[str, dict[str, str]]:
    """Return the function's entry in ``_INFO``, with the device plugin's keys."""
    info = {"generic": {"deviceID": function.address}}
    if function.group_node:
        info["vfio"] = {"mount": pci_drivers.VFIO_CONTAINER, "dev-mount": _in_container(function.group_node)}
    if function.rdma_devices:
        name = min(function.rdma_devices)
        paths = rdma.character_devices(sysfs, name)
        info["rdma"] = {PurePosixPath(path).name.rstrip("0123456789"): path for path in paths} | {"rdma_dev": name}
    if function.vhost_net:
        info["vhost"] = {"net-mount": VHOST_NET, "tun-mount": TUN}
    return info


def _in_container(host_path: str) -> str:
    """Return a group node's path in the container: under its number, where the device plugin puts it in either mode."""
    return host_path.replace(_NO_IOMMU, "")


def _allows_no_iommu(sysfs: Path) -> bool:
    switch = sysfs / "module/vfio/parameters/enable_unsafe_noiommu_mode"
    return switch.exists() and switch.read_text().strip() == "Y"
