"""Leases an RX queue of a NIC to a pod's netkit interface, verifies that lease, and explains the kernel's refusals.

A *lease* is a feature of the kernel: it makes a receive queue of a NIC appear as a queue of a virtual interface.
"""

import errno

from dragoman_hookspecs import DeviceError, Netns
from dragoman_kit import netns
from dragoman_kit.hardware import queues
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_rxqueue.nic import Nic

_ADVICE = {
    errno.EBUSY: "another pod or program holds the queue and has to end first",
    errno.ERANGE: "the NIC has fewer queues than when the claim was prepared; add them again or recreate the claim",
    errno.EOPNOTSUPP: "the pod must have the peer end of the netkit pair, and all its queues must come from one NIC",
    errno.EINVAL: "the NIC's driver must support leasing, and the netkit interface needs a spare queue (numrxqueues)",
}


def pod_interface(pod: int, name: str) -> LinkInfo:
    """Return a netkit interface of the namespace behind the descriptor. Raises ``DeviceError`` or ``OSError``."""
    with Netlink.inside(pod) as netlink:
        link = netlink.link(name)
    if link is None:
        raise DeviceError(f"the pod has no interface {name}; set podIfName to its netkit interface")
    if link.kind != "netkit":
        raise DeviceError(
            f"the pod's interface {name} is a {link.kind or 'physical'} link, but an RX queue can only be leased to "
            "netkit; switch the CNI plugin to netkit"
        )
    return link


def lease_problem(nic: Nic, queue: int, virtual: int, pod: Netns | None) -> str:
    """Return why the NIC's ``queue`` is no longer leased to the pod, or "" if it still is. Raises ``OSError``.

    ``virtual`` is the number that the queue got on the pod's interface. The check follows the lease and not the
    interface's name, which the pod may change. The kernel ends a lease with the interface, so one that was recreated
    has none.
    """
    held = nic.lease_of(queue)
    subject = f"RX queue {queue} of {nic.link.name}"
    ended = f"{subject} is no longer leased: the pod's interface or the NIC was removed"
    if nic.link.up and held is None:
        return ended
    if pod is None:
        return ""

    try:
        with netns.opened(pod) as handle:
            if held is None:
                # A NIC that is down hides its leases, so look for the pod's interface. If the NIC was removed and
                # registered anew, the kernel has deleted that interface.
                with Netlink.inside(handle) as netlink:
                    return "" if any(link.kind == "netkit" for link in netlink.links()) else ended
            is_ours = (held.netns_id, held.queue) == (queues.netns_id(handle), virtual)
    except FileNotFoundError:  # The pod has ended, and the kernel is about to end its lease.
        return ""
    return "" if is_ours else f"{subject} is now leased to another interface"


def ensure_lease(nic: Nic, queue: int, pod: int, interface: LinkInfo) -> int:
    """Lease the queue to the pod's interface, unless that has it already, and return the queue's number there.

    ``pod`` is a descriptor of the pod's network namespace. Raises ``DeviceError`` or ``OSError``.
    """
    if problem := nic.problem(count=0):  # the NIC cannot lease at all, however few queues are reserved
        raise DeviceError(problem.message)
    held = nic.lease_of(queue)
    if held and (held.index, held.netns_id) == (interface.index, queues.netns_id(pod)):
        return held.queue

    with netns.opened(netns.own()) as host, netns.entered(pod):
        try:
            return queues.lease(interface.index, nic.link.index, queue, queues.netns_id(host))
        except OSError as error:
            if error.errno is None or error.errno not in _ADVICE:
                raise
            raise OSError(error.errno, f"{error.strerror}; {_ADVICE[error.errno]}") from error
