"""RDMA devices that come with a NIC or VF: discovery in sysfs, character devices, and moves between namespaces.

In shared mode (``rdma system``) every network namespace sees every RDMA device, and a pod needs only the character
devices. In exclusive mode the device has to move too: into the pod after its netdev, and back before it.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

from dragoman_hookspecs import DeviceError, DeviceNode, Netns
from dragoman_kit import netns as namespaces
from dragoman_kit import pci, wire
from dragoman_kit.configure import step
from dragoman_kit.genl import messages, open_socket
from dragoman_kit.linkinfo import LinkInfo
from dragoman_kit.rtnl import Rtnl

# rdma_netlink.h: a message type is the client (RDMA_NL_NLDEV) in the upper bits and the command in the lower ten.
_NETLINK_RDMA = 20
_GET, _SET, _SYS_GET = (5 << 10 | command for command in (1, 2, 6))


@dataclass(frozen=True, slots=True, kw_only=True)
class RdmaDevice:
    """An RDMA device on the host, such as ``mlx5_0``.

    ``parent`` is the sysfs name of its hardware (a PCI address). ``links`` names the
    Ethernet interfaces of its ports and is empty on InfiniBand.
    """

    name: str
    parent: str
    links: frozenset[str]
    ports: int


def devices(sys: Path) -> list[RdmaDevice]:
    """List the hardware RDMA devices in the sysfs mounted at ``sys``.

    Software devices (rxe, siw) are left out: the kernel deletes them when their link changes namespace.
    """
    found = []
    for folder in sorted(sys.glob("class/infiniband/*")):
        hardware, ports = folder / "device", list(folder.glob("ports/*"))
        # Old kernels give rxe the hardware of its link, but only rxe has "parent".
        if hardware.exists() and not (folder / "parent").exists():
            links = frozenset(filter(None, (_read(port / "gid_attrs/ndevs/0") for port in ports)))
            found.append(RdmaDevice(name=folder.name, parent=hardware.resolve().name, links=links, ports=len(ports)))
    return found


def of_link(known: Iterable[RdmaDevice], name: str, pci_address: str | None) -> list[str]:
    """Return the names of the RDMA devices that serve only this link.

    A device with several ports (mlx4) or on a bond is left out: it would expose the other links too.
    """
    return [
        device.name
        for device in known
        if (device.links == {name} if device.links else device.parent == pci_address) and device.ports <= 1
    ]


def character_devices(sys: Path, name: str) -> list[str]:
    """Return the paths that a program needs to use one RDMA device: its ``uverbs`` and ``umad`` nodes and ``rdma_cm``.

    The kernel may renumber them at a reboot or when the device moves. ``issm`` is left out: it is
    for subnet managers.
    """
    candidates = (*sys.glob("class/infiniband_verbs/uverbs*"), *sys.glob("class/infiniband_mad/umad*"))
    nodes = [folder.name for folder in candidates if _read(folder / "ibdev") == name]
    if (sys / "class/misc/rdma_cm").exists():
        nodes.append("rdma_cm")
    return [f"/dev/infiniband/{node}" for node in sorted(nodes)]


class RdmaMover:
    """The ``Mover`` that brings a link's RDMA devices along: ``NetdevManager(..., movers=[RdmaMover(sys)])``."""

    kind = "rdma"

    def __init__(self, sys: Path) -> None:
        self._sys = sys

    def find(self, link: LinkInfo) -> list[str]:
        """Return the names of a host link's RDMA devices."""
        known = devices(self._sys)
        return of_link(known, link.name, pci.address_of_link(self._sys, link.name)) if known else []

    def device_nodes(self, names: Iterable[str]) -> tuple[DeviceNode, ...]:
        """Return the character devices of these RDMA devices, each once, for ``ContainerEdits``."""
        paths = {path for name in names for path in character_devices(self._sys, name)}
        return tuple(DeviceNode(path=path, permissions="rw") for path in sorted(paths))

    def move_in(self, name: str, netns: Netns) -> None:
        """Move a device into a pod. Does nothing in shared mode or if it is there. Raises ``DeviceError``."""
        with step(f"move RDMA device {name} into the pod"), _open() as host, namespaces.opened(netns) as handle:
            if not _is_shared(host) and _move(host, name, handle):
                return
            with namespaces.entered(handle), _open() as pod:
                if _index(pod, name) is None:
                    raise DeviceError(f"RDMA device {name} is not on the host; check `rdma dev` on the node")

    def move_back(self, name: str, netns: Netns | None) -> None:
        """Return a device to the calling thread's namespace. Raises ``DeviceError``.

        Does nothing in shared mode, if the device is not in the pod, or if the pod's namespace is gone: the kernel
        then returns the device itself.
        """
        if netns is None:
            return
        with step(f"move RDMA device {name} back to the host"), contextlib.ExitStack() as stack:
            try:
                handle = stack.enter_context(namespaces.opened(netns))
            except FileNotFoundError:
                return
            with namespaces.opened(namespaces.own()) as home, namespaces.entered(handle), _open() as pod:
                if not _is_shared(pod):
                    _move(pod, name, home)


def _open() -> Rtnl:
    return Rtnl(connection=open_socket(_NETLINK_RDMA))


def _is_shared(socket: Rtnl) -> bool:
    kind = messages().RdmaDevice
    return bool(wire.decode(kind, socket.request(kind, _SYS_GET, {})[0]).get_attr("RDMA_SHARED"))


def _index(socket: Rtnl, name: str) -> int | None:
    kind = messages().RdmaDevice
    listed = (wire.decode(kind, reply) for reply in socket.dump(kind, _GET, {}))
    return next((device.get_attr("RDMA_INDEX") for device in listed if device.get_attr("RDMA_NAME") == name), None)


def _move(socket: Rtnl, name: str, destination: int) -> bool:
    """Return False if the socket's namespace has no such device."""
    index = _index(socket, name)
    if index is not None:
        socket.request(messages().RdmaDevice, _SET, {"RDMA_INDEX": index, "RDMA_NET_NS_FD": destination})
    return index is not None


def _read(path: Path) -> str:
    try:
        return path.read_text(errors="surrogateescape").strip()
    except OSError:
        return ""
