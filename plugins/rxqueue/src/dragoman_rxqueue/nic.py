"""``Nic``: reads the state of a NIC's RX queues, builds the device that is published for it, and chooses a queue.

The settings *reserve* the NIC's ``count`` highest queues for pods, and at least one must remain for the host. The
kernel *leases* a queue to a pod's interface, which then receives that queue's packets. A *stable name* is a name for a
NIC that selectors chose, which does not change when its link is renamed.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from pathlib import Path

from dragoman_hookspecs import (
    AttributeValue,
    Capacity,
    Device,
    DeviceError,
    ForeignLink,
    LinkMissing,
    LinkSource,
    Problem,
    RequestPolicy,
)
from dragoman_kit.causes import link_outage
from dragoman_kit.hardware import pci, queues
from dragoman_kit.host import host_links, identity, parents, tags
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_kit.wording import as_utf8
from dragoman_rxqueue.settings import Iface

CAPACITY = "rxQueues"
"""The name of the device's capacity, of which each claim consumes 1."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Nic:
    """A link and its RX queues at one moment."""

    link: LinkInfo
    rx_queues: Mapping[int, queues.RxQueue]
    """The active queues by their id."""
    can_lease: bool = True
    """Whether the kernel has queue leasing."""

    @classmethod
    def read(cls, link: LinkInfo) -> Nic:
        """Read a link's queues from the kernel. Raises ``DeviceError``."""
        with step(f"read the RX queues of {link.name}"):
            can_lease = queues.can_lease()
            return cls(link=link, rx_queues=queues.rx_queues(link.index) if can_lease else {}, can_lease=can_lease)

    @classmethod
    def of(cls, device: Device, sys: Path) -> Nic:
        """Read the NIC behind a device, even if it was renamed or replaced. Raises ``LinkMissing``, ``DeviceError``."""
        with step(f"look for the NIC of device {device.name}"), Netlink() as netlink:
            return cls.read(_find(netlink, device, sys))

    @property
    def printable_name(self) -> str:
        """The link's name for messages. The kernel allows bytes in a name that are not UTF-8."""
        return as_utf8(self.link.name)

    def problem(self, count: int) -> Problem | None:
        """Return why ``count`` queues cannot be reserved, or None if they can."""
        name = self.printable_name
        active = len(self.rx_queues)
        if not self.can_lease:
            return Problem(
                reason="KernelUnsupported",
                message="this kernel cannot lease RX queues; Linux 7.1 or later is needed",
                advice="upgrade the node's kernel",
            )
        if self.link.parent_device is None:
            return Problem(
                reason="LinkUnusable",
                message=f"{name} is a virtual link; only a physical interface can lease RX queues",
                advice=f"choose a physical interface instead of {name} in the manager's ifaces",
                links=(name,),
            )
        if not self.link.up:
            return link_outage(f"{name} is down; bring it up", down=[name])
        if active <= count:
            return Problem(
                reason="TooFewQueues",
                message=f"{name} needs {count + 1} active RX queues to reserve {count} but has {active}; "
                "lower count or add queues with ethtool -L",
                advice=f"lower count for {name}, or give it more queues, which may interrupt its traffic",
                links=(name,),
            )
        return None

    def missing_queue(self, queue: int) -> str:
        """Return why a reserved queue no longer exists, or "". A link that is down lists no queues, but keeps them."""
        if not self.link.up or queue in self.rx_queues:
            return ""
        if problem := self.problem(count=0):
            return problem.message
        return f"{self.link.name} no longer has RX queue {queue}"

    def choose_queue(self, count: int, taken: Collection[int]) -> int:
        """Return the highest of the top ``count`` queues that is neither taken nor busy. Raises ``DeviceError``."""
        if problem := self.problem(count):
            raise DeviceError(problem.message)
        reserved = sorted(self.rx_queues, reverse=True)[:count]
        for queue in reserved:
            if queue not in taken and not self.rx_queues[queue].busy:
                return queue
        raise DeviceError(
            f"the reserved RX queues {reserved[-1]} to {reserved[0]} of {self.link.name} are all in use, by claims or "
            "by another program (a lease, AF_XDP, io_uring)"
        )

    def lease_of(self, queue: int) -> queues.Lease | None:
        """Return the lease that the kernel shows on a queue."""
        return self.rx_queues[queue].lease if queue in self.rx_queues else None

    def attributes(self, sys: Path) -> dict[str, AttributeValue]:
        """Return the attributes that the link determines. Raises ``OSError`` if its PCI function cannot be read."""
        link = self.link
        attributes: dict[str, AttributeValue] = {"kernelIfName": link.name}
        if link.mac:
            attributes["mac"] = link.mac
        if link.parent_device and (address := pci.address_of_link(sys, link.name)):
            attributes |= pci.read(sys, address).standard_attributes()
        return attributes

    def device(self, iface: Iface, sys: Path) -> Device:
        """Return the shareable device for the settings entry ``iface``, which chose this NIC by name or by selectors.

        Raises ``OSError`` if its PCI function cannot be read.
        """
        link = self.link
        name = iface.if_name or parents.stable_name(sys, link)
        private = {"name": link.name, "identity": identity.identify(link), "count": iface.count}
        if iface.selectors:
            private["stableName"] = name
            suffix = "-rx"  # without it, a VF would have the name that the SR-IOV manager gives it
            if_names = {link.name, *link.altnames}
        else:
            suffix = ""
            if_names = {link.name, name}

        one_per_claim = RequestPolicy(default="1", valid_values=("1",))
        return Device(
            name=tags.device_name(name, suffix),
            identity=f"rxqueue:{identity.identify(link)}",
            link_source=LinkSource.NONE,
            depends_on=(link.name,),
            allow_multiple_allocations=True,
            capacity={CAPACITY: Capacity(value=str(iface.count), policy=one_per_claim)},
            attributes={"ifName": iface.if_name or link.name, **self.attributes(sys)},
            filter_values={"ifNames": frozenset(if_names)},
            private=private,
        ).with_cause(self.problem(iface.count))


def _find(netlink: Netlink, device: Device, sys: Path) -> LinkInfo:
    """Return a device's link: by its stable name if selectors chose it, or else by its identity or its name."""
    name = device.private["name"]
    if stable_name := device.private.get("stableName"):
        link = netlink.link(name)
        if link is None or parents.stable_name(sys, link) != stable_name:
            link = parents.find(sys, host_links(netlink), stable_name)
        if link is None:
            raise LinkMissing(f"NIC {stable_name}, last seen as {name}, does not exist on the host")
        return link

    try:
        return identity.require(netlink, device.private["identity"], name)
    except ForeignLink:
        # A link with another identity has the name now. Since the settings chose the NIC by name, use that link.
        if replacement := netlink.link(name):
            return replacement
        raise
