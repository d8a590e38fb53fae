"""A released path. New code uses ``dragoman_kit.pod``."""

from dragoman_hookspecs import JsonObject, Link
from dragoman_kit.host import _snapshot
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_kit.netlink._link_snapshot import as_snapshot
from dragoman_kit.pod import snapshot

__all__ = ["find_unchanged", "remnant", "shown", "snapshot"]


def find_unchanged(netlink: Netlink, former: JsonObject) -> LinkInfo | None:
    """Return the snapshot's link if it has the same name, identity, kind and MAC."""
    return _snapshot.find_unchanged(netlink, as_snapshot(former))


def remnant(link: Link, found: LinkInfo) -> JsonObject:
    """Return the partial snapshot of a link that is already in a pod."""
    return dict(_snapshot.partial_snapshot(link, found))


def shown(link: Link, found: LinkInfo, master: LinkInfo | None) -> JsonObject:
    """Return a snapshot with only the link's attributes."""
    return dict(_snapshot.link_attributes(link, found, master))
