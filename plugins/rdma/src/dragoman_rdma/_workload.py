"""Describes a claim's RDMA devices to its containers: in variables such as ``NCCL_IB_HCA``, and in metadata."""

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from dragoman_hookspecs import ClaimDevice, DeviceDescription, Record
from dragoman_kit.hardware import rdma, read_attribute
from dragoman_rdma import _gids, _sysfs

_VARIABLES = {"nccl": ("NCCL_IB_HCA", "="), "ucx": ("UCX_NET_DEVICES", ""), "nvshmem": ("NVSHMEM_HCA_LIST", "")}
"""Each library's variable, and how its value starts. Without "=", NCCL takes mlx5_1 to mean mlx5_10 too."""
_GID_SECONDS = 0.5
"""How long a claim waits for the kernel to add its GIDs, the RDMA addresses that it derives from IP addresses."""


@dataclass(frozen=True, slots=True)
class _Facts:
    """What sysfs shows about the RDMA side of one allocated device."""

    ports: Sequence[str] = ()
    """The ports that it can use, in the form ``mlx5_0:1``."""
    gid_indexes: Mapping[str, int] = field(default_factory=dict)
    """The indexes of its GIDs, by the name of their metadata attribute."""


def describe(sys: Path, devices: Sequence[ClaimDevice]) -> list[DeviceDescription]:
    """Describe a claim's devices. Raises ``OSError``."""
    records = [device.record for device in devices]
    deadline = time.monotonic() + _GID_SECONDS
    accesses = rdma.access_of(sys, records)  # for each record, the names of the RDMA devices that it gives the pod
    all_facts = [_read(sys, record, access, deadline) for record, access in zip(records, accesses, strict=True)]

    ports_by_library: dict[str, list[str]] = {}
    for device, facts in zip(devices, all_facts, strict=True):
        for library in _libraries(device, facts):
            ports_by_library.setdefault(library, []).extend(facts.ports)

    # Each device's variable lists the ports of all devices, because a container gets only the last value.
    descriptions = []
    for device, facts in zip(devices, all_facts, strict=True):
        env = dict(_variable(library, ports_by_library[library]) for library in _libraries(device, facts))
        descriptions.append(DeviceDescription(attributes=facts.gid_indexes, env=env))
    return descriptions


def _libraries(device: ClaimDevice, facts: _Facts) -> Sequence[str]:
    return device.parameters.device_lists if device.parameters and facts.ports else ()


def _variable(library: str, ports: Sequence[str]) -> tuple[str, str]:
    name, prefix = _VARIABLES[library]
    return name, prefix + ",".join(dict.fromkeys(ports))


def _read(sys: Path, record: Record, access: rdma.Access, deadline: float) -> _Facts:
    if not access.names:
        return _Facts()

    try:
        with _sysfs.devices_folder(sys, record.netns) as folder:
            ports = {name: _ports(sys, folder / name, record) for name in access.names}
            first = ports[access.names[0]]  # the device that the attribute rdmaDevice names
            indexes = _gids.attributes(first, record.attached, deadline) if record.attached else {}
    except FileNotFoundError:
        return _Facts()  # the pod has ended
    return _Facts([f"{name}:{port.name}" for name in ports for port in ports[name]], indexes)


def _ports(sys: Path, device: Path, record: Record) -> list[Path]:
    """Return the ports of an RDMA device that the pod's link can use.

    A link on a parent, such as a macvlan, can use only the parent's port. For any other link, all ports are returned.
    """
    ports = _sysfs.ports(device)
    parent = record.allocation.device.attributes.get("parentIfName")
    # The first GID of a port is that of the port's own link.
    named = [port for port in ports if read_attribute(port / "gid_attrs/ndevs/0") == parent]

    # The parent's name may be ambiguous, because another port's link can have the same name in its pod. So also compare
    # the port's number. Links count their ports from 0, RDMA devices from 1.
    number = read_attribute(sys / f"class/net/{parent}/dev_port")
    numbered = [port for port in named if str(int(port.name) - 1) == number]
    return numbered or named or ports
