"""Report a link in a pod whose default route was not restored after an outage.

When a link or its DHCP lease returns, Dragoman *withholds* its default route if the pod has added one of its own, which
may belong to a VPN. That is a problem only if no working route replaces the withheld one.
"""

import socket

from dragoman_hookspecs import DeviceError, Problem, Record
from dragoman_kit import netns
from dragoman_kit.netlink import Netlink
from dragoman_kit.pod._routing import withholding, written

_FAMILY_NAMES: dict[int, str] = {socket.AF_INET: "IPv4", socket.AF_INET6: "IPv6"}
_ADVICE = (
    "recreate the pod to restore the link's route. If the link's router is the VPN, use removeDefaultRoute, or "
    "default-route in a Multus annotation, in place of an unreachable route"
)


def route_problems(record: Record) -> tuple[Problem, ...]:
    """Return the problem of a withheld default route, if the record's link has one.

    The text stays the same while the problem lasts, because each new text becomes an event.
    """
    interface = record.attached.interface if record.attached else None
    if not (interface and record.netns and written.may_add_default(record.allocation.parameters)):
        return ()

    try:
        with netns.opened(record.netns) as handle, Netlink.inside(handle) as inside:
            link = inside.link(interface)
            families = withholding.missed_families(inside, link.index) if link else []
    except OSError, DeviceError:  # What one pod does must not stop the verification of all others.
        return ()
    if not families:
        return ()

    versions = " and ".join(_FAMILY_NAMES[family] for family in families)
    message = (
        f"{interface} is not the pod's default route for {versions}: when the link or its lease returned, the pod had "
        "a default route of its own, such as an unreachable one, which may keep traffic from going round a VPN"
    )
    return (Problem(reason="DefaultRouteWithheld", message=message, advice=_ADVICE),)
