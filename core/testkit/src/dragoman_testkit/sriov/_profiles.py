"""What differs between the drivers that ``SimulatedCard`` can stand in for."""

import errno
from collections.abc import Callable
from dataclasses import dataclass, replace

from dragoman_kit.hardware.vf_settings import NO_GUID, NO_MAC, VfSettings

_ETHERNET = VfSettings(
    mac=NO_MAC,
    vlan=0,
    vlan_qos=0,
    vlan_protocol="802.1Q",
    spoof_check=True,
    trust=False,
    min_tx_rate=0,
    max_tx_rate=0,
    link_state="auto",
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Profile:
    """A driver's behaviour. The fields' defaults are what most drivers do."""

    vendor: str
    pf_device: str
    vf_device: str
    pf_driver: str
    vf_driver: str
    defaults: VfSettings = _ETHERNET
    """The settings of a new VF. None marks a setting that the PF's driver does not support and refuses to change."""
    refusal: Callable[[VfSettings], int] = lambda _: 0
    """Returns the errno with which the PF's driver refuses a change, or 0 if the driver accepts the change."""
    shows_own_mac: bool = True
    """Whether the PF knows of the MAC that a VF chooses.

    Such a PF shows that MAC. It also refuses an untrusted VF's choice if an administrator has set a MAC on the PF.
    """
    keeps_own_mac: bool = False
    """The MAC that a VF chose survives its reset."""
    reset_requests: int = 0
    """How long a VF's reset after a change lasts, counted in requests to the PF.

    Meanwhile the VF is missing from the PF's list, and changes to it are refused.
    """
    needs_pf_up: bool = False
    """While the PF is down, its driver accepts a VF count but creates no VFs."""
    rdma: bool = False
    traffic_classes: bool = False
    """Whether an RDMA device has the files that set the QoS class of its packets.

    These are ``tc/1/traffic_class`` in sysfs, as with NVIDIA's own driver, and a folder in the configfs of the RDMA
    connection manager, rdma_cm.
    """
    links: bool = True
    """Whether the driver creates a link for each function."""

    @property
    def infiniband(self) -> bool:
        """Whether VFs have GUIDs instead of MACs."""
        return self.defaults.node_guid is not None


def _igb_refusal(change: VfSettings) -> int:
    if change.vlan_protocol == "802.1ad":
        return errno.EPROTONOSUPPORT
    if change.min_tx_rate:
        return errno.EINVAL
    return errno.EOPNOTSUPP if change.link_state else 0


IGB = Profile(
    vendor="0x8086", pf_device="0x10c9", vf_device="0x10ca", pf_driver="igb", vf_driver="igbvf", refusal=_igb_refusal
)
ICE = Profile(
    vendor="0x8086",
    pf_device="0x159b",
    vf_device="0x1889",
    pf_driver="ice",
    vf_driver="iavf",
    keeps_own_mac=True,
    reset_requests=1,
)
BNXT = Profile(
    vendor="0x14e4",
    pf_device="0x16d7",
    vf_device="0x16dc",
    pf_driver="bnxt_en",
    vf_driver="bnxt_en",
    defaults=replace(_ETHERNET, spoof_check=False),
    needs_pf_up=True,
)
MLX5 = Profile(
    vendor="0x15b3",
    pf_device="0x101b",
    vf_device="0x101c",
    pf_driver="mlx5_core",
    vf_driver="mlx5_core",
    defaults=replace(_ETHERNET, spoof_check=False),
    shows_own_mac=False,
    rdma=True,
)
INFINIBAND = replace(MLX5, defaults=VfSettings(link_state="auto", node_guid=NO_GUID, port_guid=NO_GUID))
INFINIBAND_WITHOUT_IPOIB = replace(INFINIBAND, links=False)
