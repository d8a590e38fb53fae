"""Waits until a link can send and receive, which is a moment after it reports carrier.

The kernel sets the carrier at once, and leaves the rest to its worker *linkwatch*: it starts the link's queues, and
lets a bridge's port forward. Until then frames are dropped without an error. ``IFF_RUNNING`` shows that it has run.
"""

import time

from dragoman_hookspecs import Netns
from dragoman_kit import netns
from dragoman_kit.netlink import LinkInfo, Netlink

CARRIER_SECONDS, _POLL_SECONDS = 8.0, 0.1
"""How long to wait for a link's carrier, and how often to look."""
_LINKWATCH_SECONDS, _LINKWATCH_POLL_SECONDS = 1.5, 0.005
"""The same for linkwatch, which may put an event off for a second."""
_DORMANT_MODE = 1


def wait_for_carrier(target: Netns, index: int, timeout: float = CARRIER_SECONDS) -> LinkInfo | None:
    """Return a link once it has carrier and forwards, or None if it is gone or has none after ``timeout`` seconds.

    The calling thread is in the host's namespace.
    """
    deadline = time.monotonic() + timeout
    linkwatch_deadline = None
    while True:
        # Opened for each check, because a socket would keep the namespace of a deleted pod alive.
        with netns.opened(target) as handle, Netlink.inside(handle) as netlink:
            link = netlink.link_at(index)
        if link is None:
            return None

        now = time.monotonic()
        if link.carrier:
            if not _awaits_linkwatch(target, link):
                return link
            linkwatch_deadline = linkwatch_deadline or now + _LINKWATCH_SECONDS
            if now < linkwatch_deadline:
                time.sleep(_LINKWATCH_POLL_SECONDS)
                continue
        if now >= deadline:
            return None
        time.sleep(_POLL_SECONDS)


def lower_on_host(host: Netlink, target: Netns, link: LinkInfo) -> LinkInfo | None:
    """Return the host's link on which a link in ``target`` is stacked, or its veth peer there. Raises ``OSError``."""
    if target.cookie == netns.own().cookie:
        return host.link_at(link.lower) if link.lower else None

    lower = host.link_at(link.lower_elsewhere[1]) if link.lower_elsewhere else None
    if lower is None or link.kind != "veth":
        return lower
    # The peer may be in a third namespace, where that index means another link.
    is_peer = lower.kind == "veth" and lower.lower_elsewhere and lower.lower_elsewhere[1] == link.index
    return lower if is_peer else None


def leads_to_bridge(target: Netns, link: LinkInfo) -> bool:
    """Return whether a link is a veth whose peer is a port of the host. Raises ``OSError``."""
    if link.kind != "veth":
        return False
    with Netlink() as host:
        peer = lower_on_host(host, target, link)
    return bool(peer and peer.master)


def _awaits_linkwatch(target: Netns, link: LinkInfo) -> bool:
    """Return whether linkwatch has yet to start the link or, for a veth link, its port or that port's bridge."""
    # In the dormant mode, only a supplicant would report the link as running.
    if not link.running and link.linkmode != _DORMANT_MODE:
        return True
    if link.kind != "veth":
        return False

    with Netlink() as host:
        port = lower_on_host(host, target, link)
        bridge = host.link_at(port.master) if port and port.master else None
    return any(each.carrier and not each.running for each in (port, bridge) if each)
