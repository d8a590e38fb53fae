"""What differs between the drivers that ``SimulatedCard`` can stand in for."""

from __future__ import annotations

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
    """The settings of a new VF. It refuses those that are None."""
    refusal: Callable[[VfSettings], int] = lambda _: 0
    """The errno with which it refuses a change, or 0."""
    shows_own_mac: bool = True
    """The PF shows the MAC that a VF chose, and an admin MAC forbids an untrusted VF to choose."""
    keeps_own_mac: bool = False
    """The MAC that a VF chose survives its reset."""
    reset_requests: int = 0
    """For this many requests after a change, a VF is missing from the PF's list and refuses changes."""
    needs_pf_up: bool = False
    """While the PF is down, it accepts a VF count and creates none."""
    rdma: bool = False
    traffic_classes: bool = False
    """An RDMA device has ``tc/1/traffic_class`` of NVIDIA's own driver, and a folder in rdma_cm's configfs."""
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
