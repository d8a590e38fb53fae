"""Creates and deletes Dragoman's own links. No other link is ever deleted.

Each has a *tag* in its alias, which names the manager that owns it and its allocation (``tags``).

A link is created under a staging name derived from its tag, then tagged and renamed in one step. After a crash in
between, the next attempt recognises it by that name. No attempt follows if the ledger was lost too, so a starting agent
also deletes all such links.
"""

import os
from collections.abc import Callable, Collection, Iterable

from dragoman_hookspecs import DeviceError, ForeignLink
from dragoman_kit import netns
from dragoman_kit.host import _uplinks, identity, tags
from dragoman_kit.host._view import host_links
from dragoman_kit.netlink import LinkInfo, Netlink, step

__all__ = ["by_name", "ensure", "is_of", "probe_kind", "remove"]


def ensure(name: str, tag: str, make: Callable[[Netlink, str], None]) -> bool:
    """Create the link with ``make(netlink, name)`` unless one has that tag. Return whether it was created.

    Raises ``ForeignLink`` if another link has the name, or ``DeviceError`` if the kernel refuses.
    """
    with step(f"create link {name}"), Netlink() as netlink:
        links = host_links(netlink)
        link = find(links, tag)
        if link is None:
            _refuse_foreign(by_name(links).get(name), name)
            _make(netlink, name, tag, make, _staged(links, tag))
        elif link.name != name and name not in by_name(links):  # It may have returned from a pod under a spare name.
            netlink.set_link(link.index, ifname=name)
        return link is None


def remove(tag: str) -> None:
    """Delete every link with that tag, and its staging link."""
    with step(f"delete the link with tag {tag}"), Netlink() as netlink:
        links = host_links(netlink)
        staged = _staged(links, tag)
        for link in links:
            if link is staged or identity.tag_of(link) == tag:
                netlink.delete_link(link.index)


def probe_kind(kind: str) -> None:
    """Create a link of that kind in a throwaway namespace. Raises ``OSError``: EOPNOTSUPP if the kernel lacks it."""
    handle = netns.fresh()
    try:
        with Netlink.inside(handle) as netlink:
            netlink.add_link("probe", kind)
    finally:
        os.close(handle)


def find(links: Iterable[LinkInfo], tag: str) -> LinkInfo | None:
    """Find the link with that tag. Raises ``ForeignLink`` when several have it."""
    return identity.find(links, identity.of_tag(tag))


def by_name(links: Iterable[LinkInfo]) -> dict[str, LinkInfo]:
    """Return links by all of their names, alternative ones too."""
    return {name: link for link in links for name in (link.name, *link.altnames)}


def prune(owner: str, keep: Collection[str]) -> list[str]:
    """Delete the owner's host links whose tag is not in ``keep``, and return their names."""
    with step(f"delete unclaimed links of {owner}"), Netlink() as netlink:
        links = host_links(netlink)
        stale = [link for link in links if is_of(owner, link) and identity.tag_of(link) not in keep]
        for link in stale:
            netlink.delete_link(link.index)
    return [link.name for link in stale]


def is_of(owner: str, link: LinkInfo) -> bool:
    """Return whether the link carries a tag of that owner."""
    return (identity.tag_of(link) or "").startswith(f"{owner}/")


def _make(
    netlink: Netlink, name: str, tag: str, make: Callable[[Netlink, str], None], leftover: LinkInfo | None
) -> None:
    """Create the link under its staging name, then tag and rename it. ``leftover`` is an earlier attempt's link."""
    if leftover:
        netlink.delete_link(leftover.index)
    staging = tags.staging_name(tag)
    make(netlink, staging)
    link = netlink.link(staging)
    if link is None:
        raise DeviceError(f"link {name} was not created: make_link must create a link named {staging}")
    if link.passthru:
        _refuse_uplink(netlink, link, name)

    try:
        netlink.set_link(link.index, ifalias=identity.alias_of(tag), ifname=name)
    except OSError:
        netlink.delete_link(link.index)
        _refuse_foreign(netlink.link(name), name)
        raise


def _refuse_uplink(netlink: Netlink, link: LinkInfo, name: str) -> None:
    """Delete a new macvlan link in passthru mode and raise ``DeviceError``, if the node depends on its parent.

    Such a link gets all of the parent's traffic. The agent checks this earlier if the device declares ``takes_over``.
    """
    links = netlink.links()
    parent = next((candidate.name for candidate in links if candidate.index == link.lower), "")
    use = _uplinks.host_use(netlink, links, other_namespaces=False).get(parent)
    if use and use.essential:
        netlink.delete_link(link.index)
        raise DeviceError(f"passthru link {name} would take over {parent}, but {use.reason}")


def _staged(links: Iterable[LinkInfo], tag: str) -> LinkInfo | None:
    """Return the link that was created for this tag and has not got it yet, if any."""
    link = by_name(links).get(tags.staging_name(tag))
    return link if link is not None and not link.alias else None


def _refuse_foreign(other: LinkInfo | None, name: str) -> None:
    if other:
        raise ForeignLink(
            f"link {name} cannot be created: a link of that name ({identity.identify(other)}) exists and is not ours; "
            f"it is left as it is, rename it"
        )
