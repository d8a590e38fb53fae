"""Find an attached link again, after its pod has changed it or a virtual machine has taken it.

KubeVirt's bridge binding renames the link ``podX`` to ``X-nic`` and makes it a port of the bridge ``k6t-X``, with that
bridge's MAC. The guest gets the link's former MAC and addresses. KubeVirt also creates a *placeholder*: an unused link
that has the name ``podX`` and the same former MAC and addresses.

A *record* is what the ledger has stored about one prepared device. It has the link's *identity*, such as its PCI
address, its MAC, or the tag that Dragoman put into the alias of a created link.
"""

from collections.abc import Container, Sequence
from dataclasses import dataclass

from dragoman_hookspecs import DeviceError, ForeignLink, Link, Record
from dragoman_kit.host import identity
from dragoman_kit.netlink import LinkInfo, Netlink

_PLACEHOLDER_KINDS = ("dummy", "bridge")
"""An empty bridge stands in for a dummy link on a kernel that has none."""


@dataclass(frozen=True, slots=True, kw_only=True)
class FoundLink:
    """The result of the search for an attached link."""

    link: LinkInfo | None
    """None if the link has left the pod."""
    placeholder: LinkInfo | None = None
    """The link that has its name now, if a KubeVirt guest has taken it."""


def find_attached(links: Sequence[LinkInfo], interface: str, record: Record | None = None) -> FoundLink:
    """Find the link that was attached as ``interface`` among all links of its pod.

    The identity in its ``record`` comes first. Since a pod can change that, a link of the same name counts too.
    Raises ``ForeignLink`` if several links claim the identity and none has the name.
    """
    by_name = {name: link for link in links for name in (link.name, *link.altnames)}
    named = by_name.get(interface)
    placeholder = None
    port = guest_port(by_name, interface)
    # If a guest has taken the link, its name is free or belongs to the placeholder.
    if port and (named is None or _is_placeholder(named)):
        placeholder = named
        named = by_name.get(port)

    if record is None:
        return FoundLink(link=named, placeholder=placeholder)
    others = [link for link in links if link is not placeholder]
    return FoundLink(link=_of_record(others, named, record), placeholder=placeholder)


def require_link(inside: Netlink, interface: str) -> LinkInfo:
    """Return the pod's link of this name. Raises ``DeviceError`` if there is none."""
    if (link := inside.link(interface)) is None:
        raise DeviceError(f"the pod has no link {interface}")
    return link


def guest_port(names: Container[str], interface: str) -> str | None:
    """Return the name that a link has on its guest's bridge; None if the pod's link ``names`` lack such a bridge."""
    suffix = interface.removeprefix("pod")
    return f"{suffix}-nic" if f"k6t-{suffix}" in names else None


def guest_mac(links: Sequence[LinkInfo], port: LinkInfo) -> str | None:
    """Return the MAC that a link had before a guest took it; None if no guest has."""
    names = {link.name for link in links}
    for link in links:
        if _is_placeholder(link) and guest_port(names, link.name) == port.name:
            return link.mac
    return None


def _is_placeholder(link: LinkInfo) -> bool:
    return link.kind in _PLACEHOLDER_KINDS and not link.up and identity.tag_of(link) is None


def _of_record(links: Sequence[LinkInfo], named: LinkInfo | None, record: Record) -> LinkInfo | None:
    """Return the link with the record's identity, or else ``named``, the link with the expected name."""
    target = record.prepared.target if record.prepared else None
    if not isinstance(target, Link):
        return named
    if record.snapshot:  # A link on top of ours, such as a VLAN link, has the same MAC but another kind.
        links = [link for link in links if link.kind == record.snapshot.get("kind")]
    if named is None:
        return identity.find(links, target.identity)
    # If the identity is only a MAC, the name is more reliable, because a bond passes its members' MACs around.
    if named in links and identity.hangs_on_mac(target.identity, named):
        return named
    try:
        return identity.find(links, target.identity) or named
    except ForeignLink:
        return named
