"""RDMA devices that come with a NIC or VF: discovery in sysfs, character devices, and moves between namespaces.

In shared mode (``rdma system``) every network namespace sees every RDMA device, and a pod needs only the character
devices. In exclusive mode the device has to move too.

Only its hardware identifies a device. The kernel reuses names such as ``mlx5_4``, udev replaces them shortly after a
driver is bound, and the character devices are renumbered at every move.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path

from dragoman_hookspecs import DeviceError, DeviceNode, JsonObject, Link, Netns, Record
from dragoman_kit import hardware, pci, wire
from dragoman_kit import netns as namespaces
from dragoman_kit.configure import step
from dragoman_kit.genl import messages, open_socket
from dragoman_kit.linkinfo import LinkInfo
from dragoman_kit.rtnl import Rtnl

# rdma_netlink.h: a message type is the client (RDMA_NL_NLDEV) in the upper bits and the command in the lower ten.
_NETLINK_RDMA = 20
_GET, _SET = (5 << 10 | command for command in (1, 2))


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
    while True:
        folders, found = _folders(sys), []
        for folder in folders:
            # Old kernels give rxe the hardware of its link, but only rxe has "parent".
            if (parent := _parent(folder)) and not (folder / "parent").exists():
                ports = _children(folder / "ports")
                found.append(RdmaDevice(name=folder.name, parent=parent, links=_links(folder), ports=len(ports)))
        if folders == _folders(sys):  # Otherwise one was renamed while it was read.
            return found


def names_of(sys: Path, parent: str) -> list[str]:
    """Return the current names of the RDMA devices of some hardware, in whichever namespace they are.

    ``parent`` is as in ``RdmaDevice``. sysfs hides a device that is in a pod, but not its ``uverbs`` node.
    """
    nodes = [node for node in _children(sys / "class/infiniband_verbs") if _parent(node) == parent]
    names = {_read(node / "ibdev") for node in nodes} - {""}
    return sorted(names or (device.name for device in devices(sys) if device.parent == parent))


def is_exclusive(sys: Path) -> bool:
    """Return whether an RDMA device is visible only in the network namespace that it was moved to."""
    return _read(sys / "module/ib_core/parameters/netns_mode") == "N"


def of_parent(sys: Path, name: str) -> list[str]:
    """Return the current names of the RDMA devices through which links on top of a host link can do RDMA.

    Unlike ``of_link`` it includes shared devices: those with several ports, those under a bond or VLAN, software ones.
    They stay on the host, so a pod can use them only in shared mode.
    """
    below = hardware.with_lower_links(sys, name)
    functions = {pci.address_of_link(sys, link) for link in below} - {None}
    return [
        folder.name
        for folder in _folders(sys)
        if (links & below if (links := _links(folder)) else _parent(folder) in functions)
    ]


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


def device_nodes(sys: Path, names: Iterable[str]) -> tuple[DeviceNode, ...]:
    """Return the character devices of these RDMA devices, each once, for ``ContainerEdits``."""
    paths = {path for name in names for path in character_devices(sys, name)}
    return tuple(DeviceNode(path=path, permissions="rw") for path in sorted(paths))


class RdmaMover:
    """The ``Mover`` that brings a link's RDMA devices along: ``NetdevManager(..., movers=[RdmaMover(sys)])``."""

    kind = "rdma"

    def __init__(self, sys: Path) -> None:
        self._sys = sys

    def find(self, link: LinkInfo) -> list[str]:
        """Return the names of a host link's RDMA devices. Those of a netvsc link include its VF's."""
        known = devices(self._sys)
        if not known:
            return []
        links = hardware.with_lower_links(self._sys, link.name) if hardware.is_netvsc(link) else {link.name}
        return sorted({name for each in links for name in of_link(known, each, pci.address_of_link(self._sys, each))})

    def current(self, record: Record) -> list[str]:
        """Return the names that the RDMA devices of a prepared link have now, on the host or in the pod."""
        target = record.prepared and record.prepared.target
        if not isinstance(target, Link):
            return []
        if record.attached and (state := record.attached.state.get(self.kind)):
            return self._renamed([each["name"] for each in state], {each["parent"] for each in state})
        names = [each.name for each in target.companions if each.kind == self.kind]
        parent = hardware.name_of(target.identity, record.snapshot)
        return self._renamed(names, {parent}) if names and parent else names

    def state(self, names: Iterable[str]) -> list[JsonObject]:
        """Return the name, hardware and character devices of each device, to be kept in ``Attached.state``."""
        parents = {_read(node / "ibdev"): _parent(node) for node in _children(self._sys / "class/infiniband_verbs")}
        parents |= {device.name: device.parent for device in devices(self._sys)}
        return [
            {"name": name, "parent": parents.get(name), "nodes": character_devices(self._sys, name)} for name in names
        ]

    def device_nodes(self, names: Iterable[str]) -> tuple[DeviceNode, ...]:
        """Return the character devices of these RDMA devices, each once, for ``ContainerEdits``."""
        return device_nodes(self._sys, names)

    def recreates_link(self, snapshot: JsonObject) -> bool:
        """Return whether moving its RDMA device deletes the link and creates it again, as it does for IPoIB."""
        return snapshot["kind"] == "ipoib" and is_exclusive(self._sys)

    def is_on_host(self, name: str) -> bool:
        """Return whether the host sees the device. In shared mode it always does."""
        return (self._sys / "class/infiniband" / name).exists()

    def move_in(self, name: str, netns: Netns) -> None:
        """Move a device into a pod. Does nothing in shared mode or if it is there. Raises ``DeviceError``."""
        missing = DeviceError(f"RDMA device {name} is not on the host; check `rdma dev` on the node")
        if not is_exclusive(self._sys):
            if not self.is_on_host(name):
                raise missing
            return
        with step(f"move RDMA device {name} into the pod"), _open() as host, namespaces.opened(netns) as handle:
            if _move(host, name, handle):
                return
            with namespaces.entered(handle), _open() as pod:
                if _index(pod, name) is None:
                    raise missing

    def move_back(self, name: str, netns: Netns | None) -> None:
        """Return a device to the calling thread's namespace. Raises ``DeviceError``.

        Does nothing in shared mode, if the device is not in the pod, or if the pod's namespace is gone: the kernel
        then returns the device itself.
        """
        if netns is None or not is_exclusive(self._sys):
            return
        with step(f"move RDMA device {name} back to the host"), contextlib.ExitStack() as stack:
            try:
                handle = stack.enter_context(namespaces.opened(netns))
            except FileNotFoundError:
                return
            with namespaces.opened(namespaces.own()) as home, namespaces.entered(handle), _open() as pod:
                _move(pod, name, home)

    def _renamed(self, names: Sequence[str], parents: Iterable[str | None]) -> list[str]:
        found = sorted(name for parent in parents if parent for name in names_of(self._sys, parent))
        # Some hardware has a device for each of its links, and the others are not this claim's.
        return found if len(found) <= len(names) else [name for name in found if name in names]


def _open() -> Rtnl:
    return Rtnl(connection=open_socket(_NETLINK_RDMA))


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


def _folders(sys: Path) -> list[Path]:
    return _children(sys / "class/infiniband")


def _children(folder: Path) -> list[Path]:
    try:
        return sorted(folder.iterdir())
    except FileNotFoundError:
        return []


def _parent(folder: Path) -> str | None:
    try:
        return (folder / "device").resolve(strict=True).name
    except OSError:
        return None


def _links(folder: Path) -> frozenset[str]:
    names = [_read(folder / "parent"), *(_read(port / "gid_attrs/ndevs/0") for port in _children(folder / "ports"))]
    return frozenset(filter(None, names))


def _read(path: Path) -> str:
    try:
        return path.read_text(errors="surrogateescape").strip()
    except OSError:
        return ""
