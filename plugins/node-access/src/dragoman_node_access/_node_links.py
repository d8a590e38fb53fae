"""Creates and removes node links. A node link is the node's own macvlan or ipvlan link on a parent.

The kernel passes no traffic between a parent and the links on it. So the node reaches all its pods on that parent
through the node link, which has no address but a route to each pod. The caller derives each route's metric from the id
of the pod link that needs the route. So all state is in the kernel, and none in the plugin. Methods raise ``OSError``
or ``DeviceError``.

An *exemption* is a set of nftables rules that keeps the node from masquerading its connections over a node link. It
also lets the node forward only replies from that link, such as a pod's answer to an ordinary pod of the same node. A
*tag* is the text that marks a link as this plugin's, and names its parent.
"""

from collections.abc import Callable
from contextlib import suppress

from dragoman_hookspecs import Context, DeviceError, Route
from dragoman_kit.host import created_links, host_links, identity, tags
from dragoman_kit.host.nat_exemptions import Exemption, NatExemptions, from_node
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, route_entry, sysctl
from dragoman_node_access import _neighbours, _return_paths, _routes
from dragoman_node_access._routes import NodeRoute

_PREFIX = "drgnode"
"""How the names of node links begin."""
_NOARP, _MULTICAST = 0x80, 0x1000  # the link flags IFF_NOARP and IFF_MULTICAST
_MTU_WITHOUT_IPV6 = 68
"""The MTU of a new node link, Ethernet's least. Below 1280 the kernel starts no IPv6, which must wait until
``ensure`` has turned multicast off."""
_IPVLAN_L2 = 0

# The node link's sysctls. It never answers ARP (arp_ignore 8), and gets no link-local address (addr_gen_mode 1).
# rp_filter 2 is the loose mode, but it acts as the strict one on a link without an address: a packet is accepted only
# if its source is routed over this link.
_IPV4 = {"arp_ignore": "8", "rp_filter": "2"}
_IPV6 = {"addr_gen_mode": "1", "accept_ra": "0", "disable_ipv6": "0"}


class NodeLinks:
    """The node links of one driver. Each is known by the index of its parent."""

    def __init__(self, context: Context, plugin: str) -> None:
        self._context = context
        self._owner = tags.owner(context.driver_name, plugin)
        self._exemptions = NatExemptions(self._owner, context.host.proc, context.logger)

    def find(self, netlink: Netlink, parent: int) -> LinkInfo | None:
        """Return the parent's node link, if it has one."""
        tag = self._tag(parent)
        link = netlink.link(_name(tag))
        if link and identity.tag_of(link) == tag:
            return link
        # The link is missing or was renamed, so search all links for the tag.
        return identity.find(host_links(netlink), identity.of_tag(tag))

    def mac(self, parent: LinkInfo, kind: str) -> str | None:
        """Return the MAC that the node link has or will have.

        An ipvlan link shares its parent's. A macvlan link's is derived from node and parent, because udev would replace
        a random one, and a recreated link must have the same. "02" makes it a locally administered address.
        """
        if kind == "ipvlan":
            return parent.mac
        return bytes.fromhex("02" + tags.digest(f"{self._context.node_name}/{self._tag(parent.index)}", 10)).hex(":")

    def ensure(self, netlink: Netlink, parent: LinkInfo, kind: str) -> LinkInfo:
        """Create and configure the parent's node link. It sends nothing by itself, so other machines never see it."""
        tag, proc = self._tag(parent.index), self._context.host.proc
        mac = self.mac(parent, kind)
        options = {"macvlan_mode": "bridge", "address": mac} if kind == "macvlan" else {"ipvlan_mode": _IPVLAN_L2}

        def create(host: Netlink, name: str) -> None:
            host.add_link(name, kind, link=parent.index, mtu=_MTU_WITHOUT_IPV6, **options)

        created_links.ensure(_name(tag), tag, create)
        link = identity.require(netlink, identity.of_tag(tag), _name(tag))
        self._ensure_firewall(link)

        # Turn multicast off before raising the MTU, which starts IPv6. Otherwise a node that forwards would join the
        # routers' multicast group, and report that on the wire.
        netlink.set_link(link.index, flags=0, change=_MULTICAST)
        netlink.set_link(link.index, mtu=parent.mtu)
        if link.mac != mac:
            netlink.set_link(link.index, address=mac)
        sysctl.write(proc, "ipv4", link.name, _IPV4)
        if (proc / "sys/net/ipv6/conf" / link.name).exists():
            sysctl.write(proc, "ipv6", link.name, _IPV6)

        netlink.set_link(link.index, up=True)
        # Turn ARP off, because a request would announce the node's address with this link's MAC. Do so only now,
        # because ipvlan clears the flag when the link comes up.
        netlink.set_link(link.index, flags=_NOARP, change=_NOARP)
        return link

    def firewall_difference(self, link: LinkInfo) -> str:
        """Return what is wrong with a node link's rules or its forwarding, as the end of a sentence, or ""."""
        if self._exemptions.needs_repair(_exemption(link)):
            return "lacks its nftables rules"
        # A change of net.ipv4.ip_forward overwrites the sysctl of every link.
        forwarding = self._context.host.proc / "sys/net/ipv4/conf" / link.name / "forwarding"
        is_on = forwarding.read_text().strip() != "0"
        if is_on != self._exemptions.is_installed(_exemption(link)):
            return "forwards without its nftables rules" if is_on else "does not forward replies"
        return ""

    def require_firewall(self, link: LinkInfo) -> None:
        """Raise ``DeviceError`` if the node needs the link's rules, and the kernel has refused them."""
        if refusal := self._exemptions.refusal(_exemption(link)):
            raise DeviceError(
                f"the kernel refuses the nftables table of node access: {refusal}; use such a kernel, or turn node "
                "access off"
            )

    def masquerade_address(self, netlink: Netlink, link: LinkInfo) -> str | None:
        """Return the source of the IPv4 connections that the node masquerades, if a node link forwards the replies."""
        forwards = self._exemptions.is_installed(_exemption(link))
        return _return_paths.masquerade_address(netlink, link) if forwards else None

    def _ensure_firewall(self, link: LinkInfo) -> None:
        """Add the link's rules, and have it forward only if they are there. Without them it would be a pod's router."""
        self._exemptions.ensure(_exemption(link))
        # IPv6 has no such switch. There the node forwards for all links or for none.
        forwarding = "1" if self._exemptions.is_installed(_exemption(link)) else "0"
        sysctl.write(self._context.host.proc, "ipv4", link.name, {"forwarding": forwarding})

    def remove_unused_exemptions(self, netlink: Netlink) -> None:
        """Delete the nftables tables of node links that are gone."""
        self._exemptions.keep_only(map(_exemption, self._all(netlink)))

    def update_firewalls(self, netlink: Netlink) -> None:
        """Give all node links their rules."""
        for link in self._all(netlink):
            self._ensure_firewall(link)

    def prune(self, netlink: Netlink, parent: int, is_needed: Callable[[NodeRoute], bool]) -> None:
        """Remove the routes that are not needed with their neighbours, and the node link with its last route."""
        link = self.find(netlink, parent)
        routes = _routes.over(netlink, link.index) if link else []
        kept = {route.destination.network_address for route in routes if is_needed(route)}  # each route is to one pod
        if link is None or not kept:
            created_links.remove(self._tag(parent))
            self.remove_unused_exemptions(netlink)
            return

        for route in routes:
            if not is_needed(route):
                with suppress(ProcessLookupError):  # ESRCH: the kernel has deleted the route with its source address
                    netlink.delete_route(_entry(route))
        for address in _neighbours.read(netlink, link.index).keys() - kept:
            _neighbours.remove(netlink, link.index, address)

    def parents(self, netlink: Netlink) -> set[int]:
        """Return the parents that have a node link, also one whose creation was interrupted before it got its tag."""
        return {
            link.lower
            for link in host_links(netlink)
            if link.lower
            and (created_links.is_of(self._owner, link) or link.name == tags.staging_name(self._tag(link.lower)))
        }

    def _all(self, netlink: Netlink) -> list[LinkInfo]:
        return [link for link in host_links(netlink) if created_links.is_of(self._owner, link)]

    def _tag(self, parent: int) -> str:
        return f"{self._owner}/{parent}"


def is_ready(link: LinkInfo, parent: LinkInfo, mac: str | None) -> bool:
    """Return whether a node link is as ``ensure`` leaves it."""
    return link.up and bool(link.flags & _NOARP) and (link.mtu, link.mac) == (parent.mtu, mac)


def add_route(netlink: Netlink, index: int, route: NodeRoute) -> None:
    """Add a route over a node link, or change its source."""
    # ``index`` replaces ``route.link``, which is None if the route was planned before the node link existed.
    netlink.add_route(_entry(route) | {"oif": index, "prefsrc": str(route.source)}, replace=True)


def _exemption(link: LinkInfo) -> Exemption:
    # All rules are in one table. Running nodes have it under this name, which is how an agent finds it.
    return from_node(link.name, forward_only_replies=True)


def _entry(route: NodeRoute) -> Entry:
    entry = route_entry(Route(destination=str(route.destination), table=route.table, metric=route.metric))
    return entry | {"oif": route.link}


def _name(tag: str) -> str:
    return _PREFIX + tags.digest(tag, 8)
