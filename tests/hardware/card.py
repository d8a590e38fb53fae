"""Finds the card that was named, and the reasons why it must not be touched. Nothing here changes anything."""

import contextlib
import json
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from dragoman_kit import hardware
from dragoman_kit.hardware import pci
from dragoman_kit.host import host_use
from dragoman_kit.netlink import LinkInfo, Netlink

_SCOPE_LINK, _PROTO_KERNEL = 253, 2


class Refused(Exception):
    """The message says why, and what to do."""


def run(*command: object) -> str:
    """Return the output of a command that must succeed."""
    done = subprocess.run(list(map(str, command)), capture_output=True, text=True, check=False)
    if done.returncode:
        raise OSError(f"`{' '.join(map(str, command))}` failed: {done.stderr.strip()}")
    return done.stdout


def read(path: Path) -> str:
    """Return the value in a sysfs file; "" if there is none."""
    try:
        return path.read_text().strip()
    except OSError:
        return ""


@dataclass(frozen=True, slots=True)
class Card:
    """``link`` is None for an RDMA device without one, ``address`` for a NIC that is not on the PCI bus."""

    sys: Path
    link: str | None
    address: str | None

    @classmethod
    def find(cls, sys: Path, name: str) -> Card:
        """Find a card by the name of its link or RDMA device, or by its PCI address. Raises ``Refused``."""
        with Netlink() as netlink:
            link = netlink.link(name)
        if link:
            if not (sys / "class/net" / link.name / "device").exists():
                raise Refused(f"link {name} is virtual; name the link of a card")
            return cls(sys, link.name, pci.address_of_link(sys, link.name))
        rdma_parent = (sys / "class/infiniband" / name / "device").resolve().name
        for address in filter(pci.is_address, (rdma_parent, name.lower(), f"0000:{name.lower()}")):
            links = pci.link_names(sys, address)
            if links or (pci.device_path(sys, address) / "infiniband").exists():
                return cls(sys, next(iter(links), None), address)
        raise Refused(f"{name} is not a link or RDMA device of this host, nor the PCI address of one; see `ip link`")

    def __str__(self) -> str:
        return f"{self.link} ({self.address})" if self.link and self.address else str(self.link or self.address)

    @property
    def path(self) -> Path:
        """Its folder in sysfs."""
        return pci.device_path(self.sys, self.address) if self.address else self.sys / f"class/net/{self.link}/device"

    def obstacles(self, manager: str, proc: Path = Path("/proc")) -> Iterator[str]:
        """Yield the reasons why the suite could harm the host, or cannot run."""
        if self.link:
            yield from _uses_of_link(self.link)
        if self.address and hardware.link_count(self.sys, str(self.path.relative_to(self.sys))) > 1:
            yield f"function {self.address} has several links, which the suite would reset together; use another card"
        if (count := read(self.path / "sriov_numvfs")) not in ("", "0"):
            yield f"it has {count} VFs; if nothing uses them, write 0 to {self.path}/sriov_numvfs"
        if pid := _user_of(rdma_nodes(self.path) - {"/dev/infiniband/rdma_cm"}, proc):
            yield f"process {pid} has its RDMA device open; stop that process"
        if manager == "sriov" and not (self.link and int(read(self.path / "sriov_totalvfs") or 0)):
            yield "it is not a PF with a link and room for VFs; enable SR-IOV in its firmware, or test it with netdev"

    def link_info(self) -> dict:
        """Return iproute2's view of the link."""
        return json.loads(run("ip", "-json", "-details", "address", "show", "dev", self.link))[0]


def rdma_nodes(function: Path) -> set[str]:
    """Return the character devices that a program needs for a function's RDMA device."""
    found = [*function.glob("infiniband_verbs/uverbs*"), *function.glob("infiniband_mad/umad*")]
    if found and Path("/dev/infiniband/rdma_cm").exists():
        found.append(Path("rdma_cm"))
    return {f"/dev/infiniband/{node.name}" for node in found}


def _uses_of_link(name: str) -> Iterator[str]:
    """Stricter than the agent's rule: an address or a route may carry the session of whoever runs the suite."""
    with Netlink() as netlink:
        links = netlink.links()
        link: LinkInfo = next(each for each in links if each.name == name)
        if use := host_use(netlink, links).get(name):
            yield f"{use.reason}; use another card"
        elif addresses := [each["address"] for each in netlink.addresses(link.index) if each["scope"] != _SCOPE_LINK]:
            yield f"link {name} has the address {', '.join(addresses)}; if the host does not need it, remove it"
        elif any(route["proto"] != _PROTO_KERNEL for route in netlink.routes(link.index)):
            yield f"link {name} has routes; if the host does not need them, remove them"


def _user_of(nodes: set[str], proc: Path) -> str | None:
    for process in proc.glob("[0-9]*") if nodes else ():
        with contextlib.suppress(OSError):
            for descriptor in (process / "fd").iterdir():
                with contextlib.suppress(OSError):
                    if str(descriptor.readlink()) in nodes:
                        return process.name
    return None
