"""Finds *upper* links: those that are stacked on the host's links, as a VLAN is, here and in other network namespaces.

A link is *foreign* if Dragoman did not create it. Dragoman's links have a tag in their alias, or a temporary staging
name until they get one. A link's ``lower`` is the index of the link that it is stacked on.
"""

from collections.abc import Iterator, Sequence

from dragoman_kit.host import _view, identity, tags
from dragoman_kit.host._view.namespaces import Upper
from dragoman_kit.netlink import LinkInfo, Netlink


def here(links: Sequence[LinkInfo]) -> Iterator[Upper]:
    """Yield the upper links among ``links``, except those that Dragoman created."""
    lower_of = {link.index: link.lower for link in links}
    for link in links:
        if not link.lower:
            continue
        is_peer = lower_of.get(link.lower) == link.index  # The ends of a veth pair name each other as ``lower``.
        if not is_peer and _is_foreign(link):
            yield Upper(link.lower, link)


def elsewhere(netlink: Netlink, *, ours: bool = False) -> list[Upper]:
    """Return the foreign upper links in other namespaces, or with ``ours`` those that Dragoman created."""
    uppers = _view.of(netlink).namespaces.uppers(netlink)
    if ours:
        return [upper for upper in uppers if not _is_foreign(upper.link)]
    return [upper for upper in uppers if _is_foreign(upper.link)]


def _is_foreign(link: LinkInfo) -> bool:
    return identity.tag_of(link) is None and not tags.is_staging_name(link.name)
