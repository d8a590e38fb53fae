"""Find the link that a link plugin is asked to act on. It may be in the pod, or already back on the host.

The link's *identity*, such as its PCI address, finds it under any name. Its *snapshot* is the record of its state
before it left the host.
"""

import contextlib
from collections.abc import Iterator

from dragoman_hookspecs import Attachment, Link
from dragoman_kit import netns
from dragoman_kit.host import identity
from dragoman_kit.host._snapshot import find_unchanged
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_kit.netlink._link_snapshot import LinkSnapshot, as_snapshot


@contextlib.contextmanager
def open_link(attachment: Attachment) -> Iterator[tuple[Netlink, LinkInfo | None]]:
    """Yield a handle on the namespace that has the link now, the pod's or the host's, and the link.

    The link is found by its identity, so it may have any name. It is None if it was destroyed, or if its manager has
    yet to create it in the pod; the handle is then the host's. Raises ``ForeignLink`` if several links claim the
    identity.
    """
    record = attachment.record
    snapshot = as_snapshot(record.snapshot) if record.snapshot else None
    target = record.prepared.target if record.prepared else None
    with Netlink() as host, contextlib.ExitStack() as stack:
        if not isinstance(target, Link):
            yield host, None
        # The host comes first, because a pod can copy the identity to a link of its own.
        elif snapshot and (link := find_unchanged(host, snapshot)):
            yield host, link
        elif (pod := _pod_netlink(stack, attachment)) and (link := find_target(pod, target, snapshot)):
            yield pod, link
        else:
            yield host, find_target(host, target, snapshot)


def _pod_netlink(stack: contextlib.ExitStack, attachment: Attachment) -> Netlink | None:
    try:
        handle = stack.enter_context(netns.opened(attachment.netns))
    except FileNotFoundError:
        return None
    return stack.enter_context(Netlink.inside(handle))


def find_target(netlink: Netlink, target: Link, snapshot: LinkSnapshot | None) -> LinkInfo | None:
    """Find a prepared link by its identity. Raises ``ForeignLink``."""
    # A VLAN or ipvlan link has its parent's MAC, and must not be mistaken for the parent.
    links = [
        link for link in identity.candidates(netlink, target.identity) if not snapshot or link.kind == snapshot["kind"]
    ]
    return identity.find(links, target.identity, snapshot["mac"] if snapshot else None)
