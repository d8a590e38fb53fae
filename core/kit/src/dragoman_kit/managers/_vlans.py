"""VLAN links on the host that are created for their first macvlan or ipvlan link and deleted with the last.

Deleting a VLAN link deletes the links on it, and those inside pods cannot be seen from the host. So a VLAN is deleted
only when all its users are known: ``OnDemandVlans`` has created it since the agent started, or has been given all
records of its manager. Even then a pod's record may have been lost, so the pods are searched first. The kernel does not
mix macvlan and ipvlan on one link, so each VLAN belongs to one manager, which its tag names.

A *tag* is a text in a link's alias that says whose link it is. A new link has a temporary *staging name* until it has
its tag. A *record* is what the ledger has stored about one prepared device.
"""

import contextlib
import threading
from collections.abc import Collection, Iterable, Mapping
from pathlib import Path
from typing import NamedTuple

from dragoman_hookspecs import DeviceError
from dragoman_kit.host import _uppers, created_links, host_links, identity, parents, tags
from dragoman_kit.managers._parent_mtu import Lower
from dragoman_kit.netlink import LinkInfo, Netlink, step, sysctl


class VlanKey(NamedTuple):
    """A VLAN id on a parent. ``parent`` is the name by which ``parents.find`` finds that link."""

    parent: str
    id: int


def find_vlan(links: Iterable[LinkInfo], parent: LinkInfo, id_: int) -> LinkInfo | None:
    """Return the parent's link for that VLAN, if it is among ``links``."""
    return next((link for link in links if link.lower == parent.index and link.vlan_id == id_), None)


class OnDemandVlans:
    """The VLAN links of one manager. Thread-safe.

    A *user* of a VLAN is a link on top of it, and is known by its tag: the text in its alias that names its allocation.

    Methods raise ``DeviceError``, ``acquire`` also ``OSError``.
    """

    def __init__(self, owner: str, proc: Path, sys: Path = Path("/sys")) -> None:
        self._owner = f"{owner}-vlans"
        self._proc = proc
        self._sys = sys
        self._lock = threading.Lock()
        self._users: dict[str, VlanKey] = {}
        """The VLAN of each user, by the user's tag."""
        self._recorded: set[str] = set()
        """The users that ``recover`` got from records. The others may be too new to have a record."""
        self._created: set[str] = set()
        """The tags of the VLANs that this object has created."""
        self._all_known = False
        """Whether a complete recovery has named all users."""

    def acquire(self, netlink: Netlink, parent: LinkInfo, key: VlanKey, user: str, mtu: int) -> LinkInfo:
        """Return the VLAN's link, creating it or raising it to ``mtu``. An administrator's link is used as it is."""
        with self._lock:
            self._users[user] = key
            link = find_vlan(host_links(netlink), parent, key.id)
            # A link that still has its staging name was left unfinished by a crash.
            if link is None or link.name == tags.staging_name(self._tag(key)):
                link = self._create(netlink, parent, key)

            if created_links.is_of(self._owner, link):
                self._own_lower(link, parent).make_room(netlink, mtu)
                if not link.up:
                    self._bring_up(netlink, link)
            elif identity.tag_of(link) is not None or tags.is_staging_name(link.name):
                raise DeviceError(
                    f"VLAN {key.id} on {parent.name} is in use by another manager (link {link.name}); macvlan, ipvlan "
                    f"and vlan links cannot share a VLAN of one parent"
                )
            elif not link.up:
                raise DeviceError(f"the host's link {link.name} for VLAN {key.id} is down; bring it up or delete it")
            return link

    def lower(self, netlink: Netlink, parent: LinkInfo, key: VlanKey) -> Lower:
        """Return what the links in a VLAN sit on. That is the parent while the VLAN has no link."""
        link = find_vlan(host_links(netlink), parent, key.id) or parent
        return self._own_lower(link, parent) if created_links.is_of(self._owner, link) else Lower(link, limit=link)

    def _own_lower(self, link: LinkInfo, parent: LinkInfo) -> Lower:
        # A link that rises from an MTU below 1280 starts IPv6 with the node's defaults.
        return Lower(link, limit=parent, on_raised=lambda: self._disable_ipv6(link))

    def _disable_ipv6(self, link: LinkInfo) -> None:
        sysctl.write_existing(self._proc, "ipv6", link.name, {"disable_ipv6": "1"})

    def release(self, key: VlanKey, user: str) -> None:
        """Delete the VLAN's link if this was certainly its last user. Otherwise ``recover`` will decide."""
        with self._lock:
            self._users.pop(user, None)
            self._recorded.discard(user)
            if key not in self._users.values():
                # Two keys can mean one link, if they have different names for its parent. So compare tags.
                unused_tags = self._tags({key}) - self._tags(set(self._users.values()))
                for tag in unused_tags:
                    are_users_known = self._all_known or tag in self._created
                    if are_users_known and tag not in self._under_pods():
                        created_links.remove(tag)
                        self._created.discard(tag)
            self._remove_unfinished(key)

    def recover(self, users: Mapping[str, VlanKey], *, complete: bool) -> None:
        """Register the users of a previous run. If the list is ``complete``, delete the VLANs that have none."""
        with self._lock:
            self._users.update(users)
            self._recorded.update(users)
            if complete:
                # Forget the users that had a record earlier and have none now.
                for dropped in self._recorded - users.keys():
                    del self._users[dropped]
                self._recorded = set(users)
                self._all_known = True
                in_use = self._tags(set(self._users.values())) | self._under_pods()
                created_links.prune(self._owner, in_use)

    def _under_pods(self) -> set[str]:
        """Return the tags of the VLANs that carry one of our links in a pod."""
        with step("look for the links on VLANs in pods"), Netlink() as netlink:
            links = netlink.links(mentioning=(identity.alias_of(f"{self._owner}/"),))
            vlans = {
                link.index: identity.tag_of(link) or "" for link in links if created_links.is_of(self._owner, link)
            }
            # The tagged links in other namespaces that sit on a host link. ``lower`` is the index of that host link.
            uppers = _uppers.elsewhere(netlink, ours=True) if vlans else ()
        return {vlans[upper.lower] for upper in uppers if upper.lower in vlans}

    def _tag(self, key: VlanKey) -> str:
        return f"{self._owner}/{key.parent}/{key.id}"

    def _tags(self, keys: Collection[VlanKey]) -> set[str]:
        """Return the tags that the links of these VLANs may have.

        A link keeps the tag of its first user, who may have known the parent by another name: the settings can change
        between a name, an alternative name and selectors.
        """
        possible = {self._tag(key) for key in keys}
        if keys:
            with step("look for the VLAN links in use"), Netlink() as netlink:
                links = host_links(netlink)
                by_name = {name: parents.find(self._sys, links, name) for name in {key.parent for key in keys}}
            for key in keys:
                parent = by_name[key.parent]
                link = find_vlan(links, parent, key.id) if parent else None
                if link and created_links.is_of(self._owner, link):
                    possible.add(identity.tag_of(link) or "")
        return possible

    def _create(self, netlink: Netlink, parent: LinkInfo, key: VlanKey) -> LinkInfo:
        def add(netlink: Netlink, name: str) -> None:
            try:
                netlink.add_link(name, "vlan", link=parent.index, vlan_id=key.id)
            except FileExistsError:
                raise DeviceError(f"VLAN {key.id} on {parent.name} is in use by a vlan link in a pod") from None

        name = tags.fitting_name(parent.name, f".{key.id}")
        if created_links.ensure(name, self._tag(key), add):
            self._created.add(self._tag(key))
        return identity.require(netlink, identity.of_tag(self._tag(key)), name)

    def _remove_unfinished(self, key: VlanKey) -> None:
        # A crash before tagging leaves a link that pruning cannot recognise. Nothing is stacked on it yet.
        with contextlib.suppress(OSError), Netlink() as netlink:
            if link := netlink.link(tags.staging_name(self._tag(key))):
                netlink.delete_link(link.index)

    def _bring_up(self, netlink: Netlink, link: LinkInfo) -> None:
        # The node must not join the pods' VLAN: no ARP replies, no IPv4 input, no router advertisements.
        # arp_ignore=8 answers for no address. rp_filter=1 drops all input, because no route leads over this link.
        sysctl.write(self._proc, "ipv4", link.name, {"arp_ignore": "8", "rp_filter": "1", "forwarding": "0"})
        self._disable_ipv6(link)
        netlink.set_link(link.index, up=True)
