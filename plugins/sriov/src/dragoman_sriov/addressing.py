"""Helpers for the MAC and the InfiniBand GUIDs of a VF: generating them, and finding out who has set them.

A MAC that is set on the PF, the *admin MAC*, forbids an untrusted VF to choose another. Setting it to zero lifts that
ban. Most drivers show a MAC that the VF chose in the same field, so only the VF's interface tells the two apart.
"""

import hashlib
from dataclasses import replace
from pathlib import Path

from dragoman_hookspecs import Allocation, JsonObject
from dragoman_kit.hardware.vf_settings import NO_GUID, NO_MAC, VfSettings
from dragoman_sriov.access import VfAccess
from dragoman_sriov.sysfs import Pf, read_optional

MAC_ORIGIN = "mac_origin"
"""The key of ``addr_assign_type`` in the snapshot of a VF's interface. Older records lack it."""
RELEASED_GUID = "ff:ff:ff:ff:ff:ff:ff:ff"
"""Stands for no GUID if the firmware refuses zero, and on VFs that ib-sriov-cni has used."""

_FROM_PF, _SET_ON_LINK = "0", "3"
"""Values of ``addr_assign_type``: NET_ADDR_PERM, a MAC that the driver got from the PF, and NET_ADDR_SET."""
_LOCALLY_ADMINISTERED = 0x02


def live(settings: VfSettings) -> VfSettings:
    """Return the settings that take effect while the VF is in use. Its driver reads the others when it is bound."""
    return replace(settings, mac=None, node_guid=None, port_guid=None)


def generate(allocation: Allocation, address: str, length: int) -> str:
    """Return a locally administered unicast MAC or GUID of ``length`` bytes for the VF at a PCI ``address``.

    It stays the same for the life of a claim.
    """
    digest = hashlib.sha256(f"{allocation.claim_uid} {address}".encode()).digest()
    return bytes([_LOCALLY_ADMINISTERED, *digest[: length - 1]]).hex(":")


def is_set(address: str | None) -> bool:
    """Return whether a MAC or GUID is usable."""
    return address not in (None, NO_MAC, NO_GUID, RELEASED_GUID)


def grouped(guid: str | None) -> str | None:
    """Return a GUID as ``ibv_devinfo`` prints it; None if it is not set."""
    return bytes.fromhex(guid.replace(":", "")).hex(":", 2) if guid and is_set(guid) else None


def is_own_mac(pf: Pf, shown: str | None, link_mac: str | None, origin: str) -> bool:
    """Return whether the MAC that the PF shows was chosen by the VF.

    ``link_mac`` is the MAC of the VF's interface, and ``origin`` is that interface's ``addr_assign_type``.
    """
    if shown is None or shown != link_mac:
        return False
    if pf.is_mlx5 or origin == _FROM_PF:  # mlx5 shows only admin MACs.
        return False
    if origin == _SET_ON_LINK:
        return True
    # The driver may have made the MAC up, and random MACs are locally administered.
    first_byte = int(shown[:2], 16)
    return bool(first_byte & _LOCALLY_ADMINISTERED)


def admin_mac(pf: Pf, shown: str | None, snapshot: JsonObject | None) -> str | None:
    """Return a VF's admin MAC, or ``NO_MAC``, given the MAC that the PF shows and the snapshot of the VF's interface.

    Without an interface nothing tells the two kinds of MAC apart, so the shown one is taken for the admin MAC.
    """
    if snapshot and is_own_mac(pf, shown, snapshot["mac"], snapshot.get(MAC_ORIGIN, "")):
        return NO_MAC
    return shown


def with_hardware_guids(vf: VfAccess, shown: VfSettings) -> VfSettings:
    """Return the settings that the PF has ``shown``, with the VF's real GUIDs.

    The PF shows zero for GUIDs that come from the firmware. Those are read from the VF's RDMA device.
    """
    if shown.node_guid is None or is_set(shown.node_guid):
        return shown
    if not (devices := vf.rdma_devices()):
        return shown

    folder = vf.kernel.sys / "class/infiniband" / devices[0].name
    node, port = _guid(folder / "node_guid"), _guid(folder / "ports/1/gids/0")
    return replace(shown, node_guid=node, port_guid=port or node) if is_set(node) else shown


def _guid(file: Path) -> str | None:
    """Read a GUID from a sysfs file. The file may also hold a GID, a port's address, whose lower half is the GUID."""
    last_eight_bytes = read_optional(file).replace(":", "")[-16:]
    return bytes.fromhex(last_eight_bytes).hex(":") or None
