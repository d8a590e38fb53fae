"""Report a link in a pod whose DHCP lease has ended."""

import time

from dragoman_hookspecs import DeviceError, Link, Problem, Record
from dragoman_kit import netns
from dragoman_kit.netlink import Netlink
from dragoman_kit.pod._attached import find_attached
from dragoman_kit.pod._dhcp.leases import Leases

_ADVICE = "the client keeps trying, and the agent logs why it fails; check the DHCP server and the path to it"
_GUEST_ADVICE = "If both work, restart the virtual machine"


def lease_problems(record: Record, leases: Leases) -> tuple[Problem, ...]:
    """Return the problem of an ended lease, if the record's link has one.

    The text stays the same while the problem lasts, because each new text becomes an event.
    """
    target = record.prepared.target if record.prepared else None
    if not (record.allocation.parameters.dhcp and isinstance(target, Link) and record.attached and record.netns):
        return ()
    lease = leases.lease(target.identity)
    if lease is None or time.monotonic() < lease.expires_at:
        return ()

    try:
        with netns.opened(record.netns) as handle, Netlink.inside(handle) as inside:
            search = find_attached(inside.links(), record.attached.interface, record)
    except OSError, DeviceError:  # What one pod does must not stop the verification of all others.
        return ()
    if search.link is None:  # The agent reports that itself.
        return ()

    message = f"the DHCP lease of {lease.ip} on {record.attached.interface} has ended"
    if search.placeholder:  # KubeVirt leaves a placeholder link when it hands the real link to a guest.
        message += ", so another host can get the address that the virtual machine still uses"
        return (Problem(reason="LeaseEnded", message=message, advice=f"{_ADVICE}. {_GUEST_ADVICE}"),)
    return (Problem(reason="LeaseEnded", message=f"{message}, so the link has lost that address", advice=_ADVICE),)
