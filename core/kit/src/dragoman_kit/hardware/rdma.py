"""RDMA devices that come with a NIC or VF: discovery in sysfs, character devices, and moves between namespaces.

In shared mode (``rdma system``) every network namespace sees every RDMA device, and a pod needs only the character
devices. In exclusive mode the device has to move too.

Only its hardware identifies a device. The kernel reuses names such as ``mlx5_4``, udev replaces them shortly after a
driver is bound, and the character devices are renumbered at every move. Nor does the name of its link identify it: in
shared mode sysfs shows the name that the link has in its pod, and another link on the host may have the same.

In this module, a device's ``parent`` is its hardware, and its *nodes* are its character devices in ``/dev/infiniband``.
Programs do RDMA through the ``uverbs`` node. A *record* is what the ledger has stored about one prepared device.
"""

import contextlib
import functools
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from dragoman_hookspecs import Device, DeviceError, DeviceNode, JsonObject, Link, Netns, Record
from dragoman_kit import netns as namespaces
from dragoman_kit.hardware import _rdma_netlink, _sysfs, pci
from dragoman_kit.hardware._sysfs import list_folder, read_attribute
from dragoman_kit.netlink import LinkInfo, step
from dragoman_kit.netlink._link_snapshot import as_snapshot

__all__ = [
    "Access",
    "Instance",
    "RdmaDevice",
    "RdmaMover",
    "access_of",
    "devices",
    "from_state",
    "has_access",
    "instances",
    "is_exclusive",
    "is_withheld",
    "names_of",
    "of_link",
    "to_state",
    "withheld",
]

STATE_KEY = "rdmaDevices"
"""The key that ``to_state`` adds to a device's state."""
_WITHHELD_KEY = "withoutRdma"
"""The key that ``withheld`` adds to a device's private data."""
_SHARED_NODES_KEY = "rdmaNodes"
"""The key under which a link's state has the character devices of its parent."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RdmaDevice:
    """An RDMA device on the host, such as ``mlx5_0``."""

    name: str
    parent: str
    """The sysfs name of its hardware (a PCI address)."""
    links: frozenset[str]
    """The Ethernet interfaces of its ports, which may be in a pod. Empty on InfiniBand."""
    ports: int
    """The number of its ports."""
    host_links: frozenset[str] | None = None
    """Those of ``links`` that are on the host, or None if that is not known."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Instance:
    """An RDMA device in any network namespace, with the name and character devices that it has now."""

    name: str
    """Its name, such as ``mlx5_0``."""
    parent: str
    """The sysfs name of its hardware (a PCI address)."""
    nodes: tuple[str, ...]
    """The paths of its character devices."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Access:
    """The RDMA devices that a prepared device gives to a pod."""

    names: tuple[str, ...] = ()
    """Their current names."""
    shared: bool = False
    """Whether they are those of a link's parent, which the node and other claims use too."""


def devices(sys: Path) -> list[RdmaDevice]:
    """List the hardware RDMA devices in the sysfs mounted at ``sys``.

    Software devices (rxe, siw) are left out: the kernel deletes them when their link changes namespace.
    """
    while True:
        folders = _folders(sys)
        # Old kernels show the hardware of its link for an rxe device too. Only rxe has a file named "parent".
        listed = [_read(sys, folder) for folder in folders if _parent(folder) and not (folder / "parent").exists()]
        if folders == _folders(sys):  # Otherwise one was renamed while it was read.
            return listed


def instances(sys: Path) -> list[Instance]:
    """List the hardware RDMA devices of all namespaces. sysfs hides one that is in a pod, but not its ``uverbs``."""
    parents: dict[str, str] = {}  # by the device's name
    for node in list_folder(sys / "class/infiniband_verbs"):
        name = read_attribute(node / "ibdev")
        if name and (parent := _parent(node)):
            parents[name] = parent

    known = set(parents.values())
    # Add the devices of hardware that has no uverbs node.
    parents |= {device.name: device.parent for device in devices(sys) if device.parent not in known}
    nodes = _character_devices(sys, parents)
    return [Instance(name=name, parent=parent, nodes=tuple(nodes[name])) for name, parent in sorted(parents.items())]


def names_of(sys: Path, parent: str) -> list[str]:
    """Return the current names of the RDMA devices of some hardware, such as a PCI address, in any namespace."""
    return [instance.name for instance in instances(sys) if instance.parent == parent]


def is_exclusive(sys: Path) -> bool:
    """Return whether an RDMA device is visible only in the network namespace that it was moved to."""
    return read_attribute(sys / "module/ib_core/parameters/netns_mode") == "N"


def of_parent(sys: Path, name: str) -> list[str]:
    """Return the current names of the RDMA devices through which links on top of a host link can do RDMA.

    Unlike ``of_link`` it includes shared devices: those with several ports, those under a bond or VLAN, software ones.
    They stay on the host, so a pod can use them only in shared mode.
    """
    below = _sysfs.with_lower_links(sys, name)
    functions = {pci.address_of_link(sys, link) for link in below} - {None}  # their PCI addresses
    return [folder.name for folder in _folders(sys) if _serves(_read(sys, folder), below, functions)]


def of_link(known: Iterable[RdmaDevice], name: str, pci_address: str | None) -> list[str]:
    """Return the names of the RDMA devices that serve only this link.

    A device with several ports (mlx4) or on a bond is left out: it would expose the other links too.
    """
    unshared = [device for device in known if device.ports <= 1 and len(device.links) <= 1]
    functions = set() if pci_address is None else {pci_address}
    return [device.name for device in unshared if _serves(device, {name}, functions)]


def character_devices(sys: Path, name: str) -> list[str]:
    """Return the paths that a program needs to use one RDMA device: its ``uverbs`` and ``umad`` nodes and ``rdma_cm``.

    The kernel may renumber them at a reboot or when the device moves. ``issm`` is left out: it is
    for subnet managers.
    """
    return _character_devices(sys, [name])[name]


def device_nodes(sys: Path, names: Iterable[str]) -> tuple[DeviceNode, ...]:
    """Return the character devices of these RDMA devices, each once, for ``ContainerEdits``."""
    paths = {path for nodes in _character_devices(sys, names).values() for path in nodes}
    return tuple(DeviceNode(path=path, permissions="rw") for path in sorted(paths))


def to_state(found: Iterable[Instance]) -> JsonObject:
    """Return the part of a device's state that records its RDMA devices; nothing if it has none."""
    stored = [{"name": instance.name, "parent": instance.parent, "nodes": list(instance.nodes)} for instance in found]
    return {STATE_KEY: stored} if stored else {}


def from_state(state: JsonObject) -> list[Instance]:
    """Return the RDMA devices as they were when ``to_state`` recorded them."""
    stored = state.get(STATE_KEY, ())
    return [Instance(name=entry["name"], parent=entry["parent"], nodes=tuple(entry["nodes"])) for entry in stored]


def prepared_names(record: Record) -> list[str]:
    """Return the names that a link's RDMA devices had when it was prepared or last recovered."""
    target = record.prepared.target if record.prepared else None
    if not isinstance(target, Link):
        return []
    return [companion.name for companion in target.companions if companion.kind == RdmaMover.kind]


def of_record(known: Sequence[Instance], record: Record) -> list[Instance]:
    """Return those RDMA devices that belong to a prepared link. ``known`` is the result of ``instances``."""
    if not record.prepared or not isinstance(record.prepared.target, Link):
        return []

    # Take the link's hardware from the stored RDMA devices. If none are stored, derive it from the link itself.
    if stored := from_state((record.attached or record.prepared).state):
        names = [instance.name for instance in stored]
        parents = {instance.parent for instance in stored}
    else:
        names = prepared_names(record)
        parent = _sysfs.name_of(record.prepared.target.identity, record.snapshot)
        if parent is None:  # The hardware is unknown, so only the names are left to go by.
            return [instance for instance in known if instance.name in names]
        parents = {parent}

    of_hardware = [instance for instance in known if instance.parent in parents]
    if len(of_hardware) > len(names):  # The hardware has further RDMA devices for its other links.
        return [instance for instance in of_hardware if instance.name in names]
    return of_hardware


def access_of(sys: Path, records: Iterable[Record]) -> list[Access]:
    """Return the RDMA devices of each record, with or without a link. Reads nothing for a record that has none."""
    known = functools.cache(lambda: instances(sys))
    name_of = functools.cache(lambda node: read_attribute(sys / "class/infiniband_verbs" / Path(node).name / "ibdev"))

    accesses = []
    for record in records:
        state = record.prepared.state if record.prepared else {}
        if nodes := state.get(_SHARED_NODES_KEY):
            # A link on top of a host link, such as a macvlan link, that shares the RDMA devices of that host link.
            accesses.append(Access(names=tuple(sorted(filter(None, map(name_of, nodes)))), shared=True))
        elif prepared_names(record):
            # A link that brings RDMA devices of its own.
            accesses.append(Access(names=tuple(instance.name for instance in of_record(known(), record))))
        elif parents := {instance.parent for instance in from_state(state)}:
            # RDMA devices that have no link.
            accesses.append(Access(names=tuple(instance.name for instance in known() if instance.parent in parents)))
        else:
            accesses.append(Access())
    return accesses


def has_access(record: Record) -> bool:
    """Return whether a record was prepared with RDMA devices. Reads nothing."""
    state = record.prepared.state if record.prepared else {}
    return bool(state.get(_SHARED_NODES_KEY) or state.get(STATE_KEY) or prepared_names(record))


def withheld(device: Device) -> Device:
    """Return the device such that a pod gets its link without its RDMA devices, which are not published either."""
    attributes = {name: value for name, value in device.attributes.items() if name != "rdmaDevice"} | {"rdma": False}
    return replace(device, attributes=attributes, private={**device.private, _WITHHELD_KEY: True})


def is_withheld(device: Device) -> bool:
    """Return whether the device comes from ``withheld``. A prepared device stays as it was when it was prepared."""
    return bool(device.private.get(_WITHHELD_KEY))


class RdmaMover:
    """Finds a link's RDMA devices, and moves them into a pod and back together with the link.

    It implements the protocol ``Mover``: ``NetdevManager(..., movers=[RdmaMover(sys)])``.
    """

    kind = "rdma"

    def __init__(self, sys: Path) -> None:
        self._sys = sys

    def find(self, link: LinkInfo) -> list[str]:
        """Return the names of a host link's RDMA devices. Those of a netvsc (Hyper-V) link include its VF's."""
        known = devices(self._sys)
        if not known:
            return []
        links = _sysfs.with_lower_links(self._sys, link.name) if _sysfs.is_netvsc(link) else {link.name}
        rdma_names: set[str] = set()
        for name in links:
            rdma_names.update(of_link(known, name, pci.address_of_link(self._sys, name)))
        return sorted(rdma_names)

    def current(self, record: Record) -> list[str]:
        """Return the names that the RDMA devices of a prepared link have now, on the host or in the pod."""
        return [instance.name for instance in of_record(instances(self._sys), record)] if prepared_names(record) else []

    def device_nodes(self, names: Iterable[str]) -> tuple[DeviceNode, ...]:
        """Return the character devices of these RDMA devices, each once, for ``ContainerEdits``."""
        return device_nodes(self._sys, names)

    def recreates_link(self, snapshot: JsonObject) -> bool:
        """Return whether moving its RDMA device deletes the link and creates it again, as it does for IPoIB."""
        return as_snapshot(snapshot)["kind"] == "ipoib" and is_exclusive(self._sys)

    def is_on_host(self, name: str) -> bool:
        """Return whether the host sees the device. In shared mode it sees all. Raises ``DeviceError``."""
        if not is_exclusive(self._sys):
            return (self._sys / "class/infiniband" / name).exists()
        with step(f"look for RDMA device {name}"), _rdma_netlink.connect() as host:
            return _rdma_netlink.index_of(host, name) is not None

    def port_states(self, name: str, netns: Netns | None) -> list[str]:
        """Return a word such as ``ACTIVE`` for each port of a device that the pod with ``netns`` uses.

        The list is empty if the device is not there. Raises ``DeviceError``.
        """
        if netns is None or not is_exclusive(self._sys):
            ports = list_folder(self._sys / "class/infiniband" / name / "ports")
            # The file reads, for example, "4: ACTIVE".
            return [state for port in ports if (state := read_attribute(port / "state").rpartition(" ")[2])]
        with (
            step(f"read the ports of RDMA device {name}"),
            namespaces.opened(netns) as handle,
            namespaces.entered(handle),
            _rdma_netlink.connect() as pod,
        ):
            return _rdma_netlink.port_states(pod, name)

    def problem(self, before: Sequence[Instance], now: Sequence[Instance], *, attached: bool) -> str:
        """Return why a pod can no longer use the devices that it was given, or "". A new name does no harm."""
        if not now:
            return " ".join(["RDMA device", *(instance.name for instance in before), "no longer exists"])

        # Only the uverbs nodes are compared. The other nodes come and go with their kernel modules, which does not
        # disturb a running program.
        old, new = _verbs_nodes(before), _verbs_nodes(now)
        if old - new:
            return f"RDMA device {now[0].name} is now {', '.join(sorted(new)) or 'without a uverbs node'}"

        must_be_in_pod = attached and is_exclusive(self._sys)
        left = [instance.name for instance in now if self.is_on_host(instance.name)] if must_be_in_pod else []
        return f"RDMA device {left[0]} has left the pod" if left else ""

    def move_in(self, name: str, netns: Netns) -> None:
        """Move a device into a pod. Does nothing in shared mode or if it is there. Raises ``DeviceError``."""
        missing = DeviceError(f"RDMA device {name} is not on the host; check `rdma dev` on the node")
        if not is_exclusive(self._sys):
            if not self.is_on_host(name):
                raise missing
            return

        if not any("uverbs" in node for node in character_devices(self._sys, name)):
            raise DeviceError(f"RDMA device {name} has no uverbs node; run `modprobe ib_uverbs` on the node")
        with (
            step(f"move RDMA device {name} into the pod"),
            _rdma_netlink.connect() as host,
            namespaces.opened(netns) as handle,
        ):
            if _rdma_netlink.move(host, name, handle):
                return
            # The host does not have the device. That is fine if an earlier attempt has already moved it.
            with namespaces.entered(handle), _rdma_netlink.connect() as pod:
                if _rdma_netlink.index_of(pod, name) is None:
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
            with (
                namespaces.opened(namespaces.own()) as home,
                namespaces.entered(handle),
                _rdma_netlink.connect() as pod,
            ):
                _rdma_netlink.move(pod, name, home)


def _character_devices(sys: Path, names: Iterable[str]) -> dict[str, list[str]]:
    """Return the paths of the character devices of each named RDMA device. All of them share ``rdma_cm``."""
    shared = ["rdma_cm"] if (sys / "class/misc/rdma_cm").exists() else []
    nodes = {name: list(shared) for name in names}
    if not nodes:
        return {}
    for folder in (*sys.glob("class/infiniband_verbs/uverbs*"), *sys.glob("class/infiniband_mad/umad*")):
        owner = read_attribute(folder / "ibdev")
        if owner in nodes:
            nodes[owner].append(folder.name)
    return {name: [f"/dev/infiniband/{node}" for node in sorted(own)] for name, own in nodes.items()}


def _verbs_nodes(found: Iterable[Instance]) -> set[str]:
    return {node for instance in found for node in instance.nodes if "uverbs" in node}


def _folders(sys: Path) -> list[Path]:
    return list_folder(sys / "class/infiniband")


def _parent(folder: Path) -> str | None:
    try:
        return (folder / "device").resolve(strict=True).name
    except OSError:
        return None


def _read(sys: Path, folder: Path) -> RdmaDevice:
    """Read an RDMA device from its sysfs folder."""
    ports = list_folder(folder / "ports")
    # These files name the device's links: "parent" for an rxe device, and the link of each port's first GID (address).
    files = [folder / "parent", *(port / "gid_attrs/ndevs/0" for port in ports)]
    links = frozenset(filter(None, map(read_attribute, files)))
    host_links = None
    own = _own_host_links(sys, folder) if links else None
    if own is not None:
        # A port can show a bond or a netvsc link in place of the link below that.
        host_links = frozenset(name for name in links if name in own or own & _sysfs.with_lower_links(sys, name))
    parent = _parent(folder) or ""
    return RdmaDevice(name=folder.name, parent=parent, links=links, ports=len(ports), host_links=host_links)


def _own_host_links(sys: Path, folder: Path) -> set[str] | None:
    """Return the host's links that can belong to a device; None if the kernel does not say."""
    hardware = folder / "device"
    if (hardware / "net").is_dir():
        links = {link.name for link in list_folder(hardware / "net")}
        if not links or not _sysfs.has_link_elsewhere(sys, str(hardware.relative_to(sys))):
            return links
    # The device uses the link of other hardware, as rxe and erdma do, or only some of its hardware's links are in pods.
    # Netlink is only the fallback, because it makes the driver query each port.
    with contextlib.suppress(OSError), _rdma_netlink.connect() as host:
        return _rdma_netlink.port_links(host, folder.name)
    return None


def _serves(device: RdmaDevice, links: Collection[str], functions: Collection[str | None]) -> bool:
    """Return whether a device belongs to one of these host links, whose PCI addresses are ``functions``."""
    # An InfiniBand device names no links, so only its hardware can decide.
    if not device.links:
        return device.parent in functions
    if device.host_links is not None:
        return not device.host_links.isdisjoint(links)
    # The device's link may be in a pod and only have the same name as a host link, so compare the hardware too.
    is_other_hardware = device.parent and functions and device.parent not in functions
    return not is_other_hardware and not device.links.isdisjoint(links)
