"""The hardware behind a link, in sysfs. It stays visible there while the link is in another network namespace."""

from pathlib import Path

from dragoman_hookspecs import JsonObject
from dragoman_kit.netlink import LinkInfo
from dragoman_kit.netlink._link_snapshot import as_snapshot


def read_attribute(path: Path) -> str:
    """Return the stripped text of a file in sysfs, or "" if it is missing or its driver fails the read."""
    try:
        return path.read_bytes().decode(errors="surrogateescape").strip()
    except OSError:
        return ""


def list_folder(folder: Path) -> list[Path]:
    """Return the sorted entries of a folder in sysfs; none if it is missing."""
    try:
        return sorted(folder.iterdir())
    except FileNotFoundError:
        return []


def device_of(sys: Path, link: LinkInfo) -> str | None:
    """Return the folder of a host link's device relative to ``sys``, such as ``devices/pci0000:00/0000:00:03.0``.

    None for a virtual link.
    """
    is_virtual = link.kind is not None and link.parent_device is None and link.permanent_mac is None
    if is_virtual:
        return None
    if link.parent_bus and link.parent_device:
        path = sys / "bus" / link.parent_bus / "devices" / link.parent_device
    else:  # Netlink reports the parent since Linux 5.14.
        path = sys / "class" / "net" / link.name / "device"
    return str(path.resolve().relative_to(sys.resolve())) if path.exists() else None


def link_count(sys: Path, device: str) -> int:
    """Return how many links a device from ``device_of`` has in all network namespaces together.

    sysfs lists only the host's links in the device's ``net`` folder, but the folder's hard link count includes all of
    them. The folder disappears when the device is unplugged or loses its network driver.
    """
    folder = sys / device / "net"
    try:
        # A folder has two hard links of its own, and one more for each subfolder.
        return max(folder.stat().st_nlink - 2, len(list(folder.iterdir())))
    except FileNotFoundError:
        return 0


def has_link_elsewhere(sys: Path, device: str) -> bool:
    """Return whether a device from ``device_of`` has a link outside the host's network namespace."""
    return link_count(sys, device) > len(list((sys / device).glob("net/*")))


def name_of(identity: str, snapshot: JsonObject | None) -> str | None:
    """Return the sysfs name of a link's hardware, such as its PCI address, without looking at the link.

    ``identity`` is the text by which the link is recognized, such as ``pci:0000:03:00.1``, and ``snapshot`` is its
    recorded state. The result is None if neither shows the hardware, and for a netvsc link, whose VF is another device.
    """
    identity_type, _, value = identity.partition(":")
    if identity_type == "pci":
        return value
    device = as_snapshot(snapshot).get("device") if snapshot else None
    folder = Path(device or "")
    if not any(part.startswith("pci") for part in folder.parts):
        return None
    # A virtio device is a child of its PCI device.
    return folder.parent.name if folder.name.startswith("virtio") else folder.name


def is_netvsc(link: LinkInfo) -> bool:
    """Return whether this is a synthetic link of Hyper-V or Azure. It may have a VF as its port, with the same MAC."""
    return link.parent_bus == "vmbus"


def with_lower_links(sys: Path, name: str) -> set[str]:
    """Return the name of a host link, and those of all links that it is stacked on or has as ports."""
    lower = (link.name.removeprefix("lower_") for link in (sys / "class/net" / name).glob("lower_*"))
    return {name}.union(*(with_lower_links(sys, lower_name) for lower_name in lower))
