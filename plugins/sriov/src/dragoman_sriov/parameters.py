"""What a claim can ask of a VF, and the checks that need no hardware."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Literal

from dragoman_hookspecs import Allocation, Fault, InvalidConfig, Parameters, json_key
from dragoman_hookspecs.values import GUID, Guid, Megabits
from dragoman_kit.hardware import vfio
from dragoman_kit.hardware.vf_settings import LinkState, VfSettings, VlanProtocol
from dragoman_sriov import bandwidth

_MAX_RATE = 2**31 - 1
_RESERVED_GUIDS = (":".join(["00"] * 8), ":".join(["ff"] * 8))


@dataclass(frozen=True, slots=True, kw_only=True)
class SriovParameters:
    """The parameters beside the common ones. What a claim leaves out stays as the VF has it."""

    vlan_qos: int | None = field(default=None, metadata={"binding": True})
    """802.1p priority of the VLAN tag, 0 to 7."""
    vlan_protocol: VlanProtocol | None = field(default=None, metadata={"binding": True})
    """Protocol of the VLAN tag."""
    trust: bool | None = field(default=None, metadata={"class_only": (True,)})
    """Let the VF change its MAC and enter promiscuous mode."""
    spoof_check: bool | None = field(default=None, metadata={"class_only": (False,), "binding": True})
    """Drop frames that the VF sends from another MAC."""
    min_tx_rate: Megabits | None = field(default=None, metadata={"binding": True})
    """Guaranteed transmit rate in Mbit/s."""
    max_tx_rate: Megabits | None = field(default=None, metadata={"binding": True})
    """Transmit limit in Mbit/s; 0 is no limit."""
    link_state: LinkState | None = None
    """Whether the VF's carrier follows the PF (``auto``) or is forced on or off."""
    driver: Literal["kernel", "vfio-pci"] | None = None
    """Whether the pod gets a network interface or vfio device nodes."""
    resource_name: str | None = None
    """Names the ``PCIDEVICE_…`` variables, like a resource of the SR-IOV device plugin: ``example.com/dpdk``."""
    need_vhost_net: bool | None = field(default=None, metadata={"class_only": (True,)})
    """Add ``/dev/vhost-net`` and ``/dev/net/tun``, which DPDK needs for a virtio-user port."""
    guid: Guid | None = field(default=None, metadata={"binding": True})
    """Node and port GUID of an InfiniBand VF, such as ``02:00:00:00:00:00:00:01``."""

    def __post_init__(self) -> None:
        if faults := tuple(self._faults()):
            raise InvalidConfig(faults)

    def _faults(self) -> Iterator[Fault]:
        for name, highest in (("vlan_qos", 7), ("min_tx_rate", _MAX_RATE), ("max_tx_rate", _MAX_RATE)):
            value = getattr(self, name) or 0
            if not 0 <= value <= highest:
                yield Fault(json_key(name), f"must be between 0 and {highest}, not {value}")
        min_rate, max_rate = self.min_tx_rate or 0, self.max_tx_rate or 0
        if max_rate > 0 and min_rate > max_rate:
            yield Fault("minTxRate", f"must not exceed maxTxRate ({self.max_tx_rate})")
        yield from vfio.resource_name_faults(self.resource_name)
        if self.guid is not None and (GUID.error(self.guid) or GUID.parse(self.guid) in _RESERVED_GUIDS):
            yield Fault("guid", f"must be eight bytes like 02:00:00:00:00:00:00:01, not all 00 or ff: {self.guid!r}")


def own(common: Parameters) -> SriovParameters:
    """Return the SR-IOV parameters among a device's."""
    return common.own or SriovParameters()


def vf_settings(allocation: Allocation) -> VfSettings:
    """Return what the PF must enforce for an allocation."""
    common, ours = allocation.parameters, own(allocation.parameters)
    tagged = common.vlan is not None
    # A share of a PF's bandwidth is limited to what the scheduler granted, unless the claim sets a limit.
    granted = bandwidth.granted(allocation)
    max_tx_rate = ours.max_tx_rate
    if granted is not None and not max_tx_rate:
        max_tx_rate = granted

    return VfSettings(
        mac=common.mac and common.mac.lower(),
        vlan=common.vlan,
        vlan_qos=(ours.vlan_qos or 0) if tagged else None,
        vlan_protocol=(ours.vlan_protocol or "802.1Q") if tagged else None,
        spoof_check=ours.spoof_check,
        trust=ours.trust,
        min_tx_rate=ours.min_tx_rate,
        max_tx_rate=max_tx_rate,
        link_state=ours.link_state,
        node_guid=ours.guid and GUID.parse(ours.guid),
        port_guid=ours.guid and GUID.parse(ours.guid),
    )


def check(common: Parameters) -> Iterator[Fault]:
    """Yield the parameters that contradict each other."""
    ours = own(common)
    if ours.vlan_qos and not common.vlan:
        yield Fault("vlanQos", "needs a vlan")
    if ours.vlan_protocol == "802.1ad" and not common.vlan:
        yield Fault("vlanProtocol", "needs a vlan")
    if ours.driver == "vfio-pci":
        yield from vfio_faults(common)


def vfio_faults(common: Parameters) -> Iterator[Fault]:
    """Yield the parameters that cannot be applied to a VF under vfio."""
    message = "needs a network interface, which vfio-pci lacks; set driver: kernel"
    allowed = set(vfio.VF_PARAMETERS)
    # A class that leaves the driver to the node serves VFs with an interface too, so it may have routes.
    if not own(common).driver:
        allowed |= {"routes", "keep_cluster_routes", "cluster_networks", "remove_default_route"}
    return vfio.parameter_faults(common, allowed, message)


def rdma_only_faults(common: Parameters) -> Iterator[Fault]:
    """Yield the parameters that cannot be applied to a VF that has only an RDMA device."""
    message = "needs a network interface, which this InfiniBand VF lacks; load the module ib_ipoib on the node"
    return vfio.parameter_faults(common, ("vlan", "mac"), message)


def link_layer_faults(allocation: Allocation, *, infiniband: bool, configurable: bool) -> Iterator[Fault]:
    """Yield the parameters that do not exist on the PF's link layer, Ethernet or InfiniBand.

    ``configurable`` says whether the PF has an interface, through which the settings of its VFs are written.
    """
    common, ours = allocation.parameters, own(allocation.parameters)
    if not infiniband:
        if ours.guid:
            yield Fault("guid", "applies only to InfiniBand, and this is an Ethernet VF")
        return

    ethernet_only = {
        "vlan": common.vlan,
        "mac": common.mac,
        "trust": ours.trust,
        "spoofCheck": ours.spoof_check,
        "minTxRate": ours.min_tx_rate,
        "maxTxRate": ours.max_tx_rate,
    }
    for key, value in ethernet_only.items():
        if value is not None:
            yield Fault(key, "applies only to Ethernet, and this is an InfiniBand VF")
    for key, value in (("guid", ours.guid), ("linkState", ours.link_state)):
        if value and not configurable:
            yield Fault(key, "is set through the PF's IPoIB interface; load the module ib_ipoib on the node")


def rate_faults(allocation: Allocation) -> Iterator[Fault]:
    """Yield the rates that exceed the bandwidth which the scheduler granted."""
    ours, granted = own(allocation.parameters), bandwidth.granted(allocation)
    for key, rate in (("minTxRate", ours.min_tx_rate), ("maxTxRate", ours.max_tx_rate)):
        if granted and rate and rate > granted:
            yield Fault(key, f"exceeds the claim's {granted} Mbit/s; raise capacity.requests.bandwidth")
