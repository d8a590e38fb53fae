"""Stable link identities: Dragoman's own tag, a PCI address or a permanent MAC.

An identity is a prefixed string: ``tag:…``, ``pci:0000:03:00.1``, ``mac:02:00:00:00:00:01``, or ``vmbus:<GUID>`` for a
netvsc link whose VF has the same MAC. It survives a rename, a new interface index and a move to another namespace.
"""

from collections.abc import Iterable

from dragoman_hookspecs import ForeignLink, LinkMissing
from dragoman_kit import hardware
from dragoman_kit.host import _view
from dragoman_kit.netlink import LinkInfo, Netlink

__all__ = ["ALIAS_PREFIX", "alias_of", "find", "identify", "matches", "of_tag", "require", "tag_of"]

ALIAS_PREFIX = "dragoman:"
"""A created link has its tag in its alias (``IFLA_IFALIAS``), which survives a move between namespaces."""


def of_tag(tag: str) -> str:
    """Return the identity of a link with that tag."""
    return f"tag:{tag}"


def alias_of(tag: str) -> str:
    """Return the alias of a link with that tag."""
    return ALIAS_PREFIX + tag


def tag_of(link: LinkInfo) -> str | None:
    """Return the tag of a link that Dragoman created, or None."""
    return link.alias.removeprefix(ALIAS_PREFIX) if link.alias.startswith(ALIAS_PREFIX) else None


def identify(link: LinkInfo) -> str:
    """Return a link's tag, PCI address, permanent MAC or current MAC, in that order of preference."""
    if (tag := tag_of(link)) is not None:
        return of_tag(tag)
    if link.parent_bus == "pci":
        return f"pci:{link.parent_device}"
    return f"mac:{link.permanent_mac or link.mac}"


def matches(identity: str, link: LinkInfo) -> bool:
    """Whether the link has that identity. The current MAC counts only if there is no permanent one."""
    identity_type, _, value = identity.partition(":")
    if identity_type == "tag":
        return tag_of(link) == value
    if identity_type in ("pci", "vmbus"):
        return link.parent_bus == identity_type and link.parent_device == value
    return identity_type == "mac" and (link.permanent_mac or link.mac or "").lower() == value.lower()


def is_surely(identity: str, link: LinkInfo) -> bool:
    """Whether the link has that identity unambiguously. Several links can share a current MAC."""
    return matches(identity, link) and not hangs_on_mac(identity, link)


def hangs_on_mac(identity: str, link: LinkInfo) -> bool:
    """Whether changing the link's MAC would change its identity."""
    return identity.startswith("mac:") and not link.permanent_mac


def find(links: Iterable[LinkInfo], identity: str, mac: str | None = None) -> LinkInfo | None:
    """Find the link with that identity; among several, the one with that MAC.

    Raises ``ForeignLink`` when several claim it.
    """
    matching = [link for link in links if matches(identity, link)]

    # Each step below narrows the choice, unless that would leave no link.
    # Stacked links inherit the hardware's MAC, but only the hardware has it as its permanent MAC. A pod with NET_ADMIN
    # can also copy our tag to another link.
    matching = [link for link in matching if link.permanent_mac] or matching
    # A bridge or bond that Dragoman created has the MAC of one of its ports. The port is meant, which has no tag.
    matching = [link for link in matching if tag_of(link) is None] or matching
    # A VF with the same MAC can join a netvsc link at any time. The netvsc link is meant.
    matching = [link for link in matching if hardware.is_netvsc(link)] or matching
    matching = [link for link in matching if link.mac == mac] or matching

    if len(matching) > 1:
        names = ", ".join(link.name for link in matching)
        raise ForeignLink(f"identity {identity} belongs to several links ({names}); none of them is touched")
    return matching[0] if matching else None


def candidates(netlink: Netlink, identity: str) -> list[LinkInfo]:
    """List the links that may have an identity, without parsing all the others."""
    identity_type, _, value = identity.partition(":")
    try:
        needle = bytes.fromhex(value.replace(":", "")) if identity_type == "mac" else value
    except ValueError:
        return []
    return netlink.links(mentioning=(needle,))


def require(netlink: Netlink, identity: str, name: str) -> LinkInfo:
    """Find the link with that identity, trying the given name first.

    Raises ``LinkMissing`` if there is none, and ``ForeignLink`` if another link has taken its name.
    """
    other = netlink.link(name)
    if other and (is_surely(identity, other) or _is_preferred(netlink, identity, other)):
        return other
    if link := find(candidates(netlink, identity), identity):
        return link
    if other:
        raise ForeignLink(f"link {name} is {identify(other)}, not {identity}; it is left as it is")
    raise LinkMissing(f"link {name} ({identity}) does not exist on the host")


def _is_preferred(netlink: Netlink, identity: str, link: LinkInfo) -> bool:
    """Return whether ``find`` chooses this link among those with its MAC. Raises ``ForeignLink``."""
    return find([link, *_view.of(netlink).links.twins(netlink, link)], identity) is link
