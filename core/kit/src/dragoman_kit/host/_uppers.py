"""Finds *upper* links: those that are stacked on the host's links, as a VLAN is, here and in other network namespaces.

A link is *foreign* if Dragoman did not create it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from dragoman_kit.host import _view, identity, tags
from dragoman_kit.host._view.namespaces import Upper
from dragoman_kit.netlink import LinkInfo, Netlink


def here(links: Sequence[LinkInfo]) -> Iterator[Upper]:
    """Yield the upper links among ``links``, except those that Dragoman created."""
    lower_of = {link.index: link.lower for link in links}
    for link in links:
        is_peer = lower_of.get(link.lower or 0) == link.index
        if link.lower and not is_peer and _is_foreign(link):
            yield Upper(link.lower, link)


def elsewhere(netlink: Netlink, *, ours: bool = False) -> list[Upper]:
    """Return the foreign upper links in other namespaces, or with ``ours`` those that Dragoman created."""
    return [upper for upper in _view.of(netlink).namespaces.uppers(netlink) if _is_foreign(upper.link) != ours]


def _is_foreign(link: LinkInfo) -> bool:
    return identity.tag_of(link) is None and not tags.is_staging_name(link.name)
