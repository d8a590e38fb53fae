"""RX queues and their leases, through the generic netlink family ``netdev`` (leases need Linux 7.1).

A lease makes a queue of a physical NIC appear as an extra queue of a netkit interface. It cannot be deleted: it ends
with that interface. All functions act in the calling thread's network namespace and raise ``OSError``.
"""

import contextlib
import functools
from dataclasses import dataclass
from typing import Any

from dragoman_kit.hardware import _steering
from dragoman_kit.hardware._ethtool_ioctl import Ioctl
from dragoman_kit.netlink import Rtnl, nested, wire
from dragoman_kit.netlink._genl import GenericNetlink
lazy from dragoman_kit.netlink._extra_messages import NetdevQueue, NetnsId

__all__ = ["Lease", "RxQueue", "can_lease", "lease", "netns_id", "rss_queues", "rx_queues"]

# Documentation/netlink/specs/netdev.yaml
_QUEUE_GET, _QUEUE_CREATE = 10, 16
_RX = 0
# rtnetlink.h, net_namespace.h
_RTM_NEWNSID, _RTM_GETNSID = 88, 90
_ANY_ID = -1


@dataclass(frozen=True, slots=True, kw_only=True)
class Lease:
    """The interface that holds a leased queue."""

    index: int
    queue: int
    """The queue's id on that interface."""
    netns_id: int | None
    """The id of the interface's namespace. None if it is the NIC's."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RxQueue:
    """A NIC's receive queue."""

    lease: Lease | None = None
    busy: bool = False
    """Whether it is leased, or bound to AF_XDP, io_uring or a dma-buf."""


@functools.cache
def can_lease() -> bool:
    """Return whether the kernel has queue leasing. The NIC's driver must support it too."""
    try:
        with GenericNetlink("netdev") as netdev:
            return _QUEUE_CREATE in netdev.commands
    except FileNotFoundError:
        return False


def rx_queues(index: int) -> dict[int, RxQueue]:
    """Return the active RX queues of a link by id. A link that is down has none."""
    with GenericNetlink("netdev") as netdev:
        replies = netdev.dump(NetdevQueue, _QUEUE_GET, {"IFINDEX": index})
    return {message.get_attr("ID"): _queue(message) for message in replies if message.get_attr("TYPE") == _RX}


def rss_queues(name: str) -> frozenset[int]:
    """Return the ids of the RX queues in a link's RSS indirection table, as ``ethtool -x`` shows it."""
    with Rtnl() as rtnl:
        return frozenset(_steering.read_rss(Ioctl(rtnl, name))["table"])


def lease(index: int, nic_index: int, queue: int, nic_netns_id: int) -> int:
    """Lease a queue of a NIC in another namespace to the netkit interface ``index``; return the queue's id there."""
    source = nested(IFINDEX=nic_index, QUEUE=nested(ID=queue, TYPE=_RX), NETNS_ID=nic_netns_id)
    with GenericNetlink("netdev") as netdev:
        (reply,) = netdev.request(NetdevQueue, _QUEUE_CREATE, {"IFINDEX": index, "TYPE": _RX, "LEASE": source})
    return int(reply.get_attr("ID"))


def netns_id(handle: int) -> int:
    """Return the id under which this namespace knows the one behind a file descriptor, assigning one if needed."""
    with Rtnl() as rtnl:
        with contextlib.suppress(FileExistsError):
            rtnl.request(NetnsId, _RTM_NEWNSID, {"NSID": _ANY_ID, "FD": handle})
        (reply,) = rtnl.request(NetnsId, _RTM_GETNSID, {"FD": handle})
    return int(wire.decode(NetnsId, reply).get_attr("NSID"))


def _queue(message: Any) -> RxQueue:
    holder = message.get_attr("LEASE")
    if holder is None:
        return RxQueue(busy=any(message.get_attr(name) for name in ("DMABUF", "IO_URING", "XSK")))
    queue = holder.get_nested("QUEUE", "ID")
    return RxQueue(
        lease=Lease(index=holder.get_attr("IFINDEX"), queue=queue, netns_id=holder.get_attr("NETNS_ID")), busy=True
    )
