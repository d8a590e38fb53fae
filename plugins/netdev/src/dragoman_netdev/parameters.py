"""What a claim can ask of a NIC besides the common parameters, and which parameters suit which device."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Literal

from dragoman_hookspecs import Allocation, Fault, InvalidConfig, Parameters
from dragoman_kit.hardware import vfio
from dragoman_netdev import functions

_UNDER_VFIO = frozenset({"pod_if_name", "addresses", "address_from", "requested_addresses"})
"""The common parameters that work under vfio. The application reads them in the device metadata, and applies them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NetdevParameters:
    """The parameters beside the common ones."""

    # `class_only` lists the values that only a class may set, and no claim.
    # Under vfio an unprivileged pod controls the whole card, which a class written for links never meant to grant.
    driver: Literal["kernel", "vfio-pci"] | None = field(default=None, metadata={"class_only": ("vfio-pci",)})
    """Whether the pod gets a network interface or vfio device nodes. By default the NIC keeps its driver."""
    resource_name: str | None = None
    """Names the ``PCIDEVICE_…`` variables, like a resource of the SR-IOV device plugin: ``example.com/dpdk``."""
    need_vhost_net: bool | None = field(default=None, metadata={"class_only": (True,)})
    """Also give containers ``/dev/vhost-net`` and ``/dev/net/tun``."""

    def __post_init__(self) -> None:
        if faults := tuple(vfio.resource_name_faults(self.resource_name)):
            raise InvalidConfig(faults)


def own(common: Parameters) -> NetdevParameters:
    """Return this manager's parameters among a device's."""
    return common.own or NetdevParameters()


def uses_vfio(allocation: Allocation) -> bool:
    """Return whether the pod gets the device through vfio."""
    driver = own(allocation.parameters).driver
    return driver == "vfio-pci" if driver else functions.rests_on_vfio(allocation.device)


def check(common: Parameters) -> Iterator[Fault]:
    """Yield the parameters that contradict each other, whatever the device."""
    if own(common).driver == "vfio-pci":
        yield from _vfio_faults(common)


def check_for_device(allocation: Allocation) -> Iterator[Fault]:
    """Yield the parameters that cannot be applied to the allocated device."""
    device, common = allocation.device, allocation.parameters
    if functions.is_rdma_only(device):
        message = f"needs a network interface, which RDMA device {device.name} lacks"
        yield from vfio.parameter_faults(common, usable=(), message=message)
        if uses_vfio(allocation):
            yield Fault("driver", f"RDMA device {device.name} works only with its kernel driver")
    elif uses_vfio(allocation):
        yield from _vfio_faults(common)
        if not functions.is_whole_function(device):
            yield Fault("driver", f"vfio-pci takes a whole PCI function, and device {device.name} is not one")


def _vfio_faults(common: Parameters) -> Iterator[Fault]:
    # A class that leaves the driver to the node serves NICs with an interface too, so it may have routes.
    routing = {"routes", "keep_cluster_routes", "cluster_networks", "remove_default_route"}
    usable = _UNDER_VFIO if own(common).driver else _UNDER_VFIO | routing
    return vfio.parameter_faults(common, usable, "needs a network interface, which vfio-pci lacks; set driver: kernel")
