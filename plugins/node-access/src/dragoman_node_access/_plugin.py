"""The hooks of the link plugin that lets a node and its own macvlan or ipvlan pods reach each other.

The kernel passes no packets between a parent and the macvlan or ipvlan links on it, but it does between two such links.
So the node gets a link of the same kind on the pod's parent: the "node link". The node sends to a pod through that
link, and the pod sends to that link's MAC. Both use permanent neighbour entries. The metric of each route is derived
from the pod's link, which is how a later hook recognises the route.

An ``Access`` is what one pod link needs: the node's routes to it, and the node's addresses that the pod must find.
A link whose plan is empty has node access turned off.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from ipaddress import ip_address, ip_interface

from dragoman_hookspecs import (
    AttachLink,
    Attachment,
    CheckLink,
    Context,
    DetachLink,
    DeviceError,
    InvalidConfig,
    SweepLinks,
    VerifyLinks,
    hookimpl,
)
from dragoman_kit import netns
from dragoman_kit.host import host_addresses, host_links, node_endpoints
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_kit.pod import open_link
from dragoman_node_access import _neighbours, _node_links, _return_paths, _routes
from dragoman_node_access._parent import Access, Parent
from dragoman_node_access._routes import Ip, NodeRoute

TYPE = "nodeAccess"

_MODES = {"macvlan": "bridge", "ipvlan": "l2"}
"""The mode that each manager's links must have."""
_METRICS = range(1 << 16, 1 << 31)
"""The metrics of the routes to pods. They are above the usual ones, so that an administrator's route wins."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeAccessParameters:
    """Parameters of the link plugin."""

    enabled: bool = field(metadata={"class_only": (True,)})
    """The node and the pod reach each other on the link's network."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Host:
    """The node's side of one parent, as read from the kernel."""

    parent: Parent
    routes: Sequence[NodeRoute]
    """The node's routes that cover the pods' addresses."""
    node_link: LinkInfo | None
    firewall_difference: str
    """What is wrong with the node link's nftables rules or its forwarding."""
    masquerade_address: str | None
    """The source of ordinary pods' IPv4 connections over the node link, if the node forwards their replies."""
    node_link_routes: Sequence[NodeRoute]
    """The routes that lead over the node link."""
    neighbours: Mapping[Ip, str]
    """The MAC of each permanent neighbour of the node link."""

    def access(self, link: Attachment) -> Access:
        """Return what a pod's link on this parent needs."""
        assigned = link.record.addresses
        if assigned and assigned.is_muted:
            return Access()  # A route to a standby would keep the node from the pod that answers for the address.
        over = self.node_link.index if self.node_link else None
        return self.parent.access(_addresses(link), self.routes, over=over, metric=_metric(link))

    def receivers(self, access: Access) -> set[Ip]:
        """Return the addresses whose packets go to the pod link that has this ``access``.

        If several pod links have the same address, the one whose route has the lowest metric gets the packets.
        """
        receivers = set()
        for route in access.routes:
            rivals = (other for other in self.node_link_routes if other.destination == route.destination)
            if not any(rival.metric < route.metric for rival in rivals):
                receivers.add(route.destination.network_address)
        return receivers


class NodeAccess:
    """The link plugin. It keeps no state. A link's plan has the index of the parent, which a pod cannot change."""

    def __init__(self, context: Context) -> None:
        self._proc = context.host.proc
        self._node_links = _node_links.NodeLinks(context, TYPE)

    @hookimpl
    def start(self) -> None:
        """Update the node links' rules before the first verification, which would warn of an earlier release's."""
        with suppress(OSError, DeviceError), Netlink() as netlink:  # That verification reports what fails here.
            self._node_links.update_firewalls(netlink)

    @hookimpl
    def check_link(self, request: CheckLink) -> InvalidConfig | None:
        """Refuse a link that a node link cannot reach."""
        if not request.parameters.enabled:
            return None

        mode = request.allocation.device.attributes.get("mode")
        common = request.allocation.parameters
        if request.manager not in _MODES:
            problem = f"serves macvlan and ipvlan links, not those of manager {request.manager}"
        elif mode != _MODES[request.manager]:
            problem = f"needs {request.manager} mode {_MODES[request.manager]}, not {mode}"
        elif not (common.addresses or common.address_from or common.dhcp):
            problem = "needs the pod's address; set addresses, addressFrom or dhcp"
        else:
            return None
        return InvalidConfig.at(f"linkPlugins.{TYPE}", problem)

    @hookimpl
    def plan_link(self, request: AttachLink) -> dict[str, int]:
        """Find the link's parent, and refuse it if the node is not on its network.

        The check is made here so that it comes before the link asks for a DHCP lease.
        """
        link = request.link
        if not link.parameters.enabled:
            return {}

        with step(f"find the parent of link {link.interface}"), Netlink() as netlink, open_link(link) as (_, pod_link):
            index = _parent_index(pod_link) if pod_link else None
            lower = netlink.link_at(index) if index else None
            if not index or lower is None:
                raise DeviceError(f"link {link.interface} or its parent is missing")

            # A parent needs no address if the node has routes over another link on it.
            parent = Parent(netlink, self._proc, lower, link.manager)
            if not parent.addresses and not any(
                parent.carries(host_link) and _routes.over(netlink, host_link.index)
                for host_link in host_links(netlink)
            ):
                raise DeviceError(parent.no_address())
        return {"parent": index}

    @hookimpl
    def after_attach(self, request: AttachLink) -> None:
        """Add what the link's addresses need, and remove what earlier addresses of pod or parent needed."""
        link = request.link
        if not link.plan:
            return

        with (
            step(f"connect the node to link {link.interface}"),
            Netlink() as netlink,
            open_link(link) as (pod, pod_link),
        ):
            host = None if pod_link is None else self._read(netlink, [link]).get(link.plan["parent"])
            if pod_link is None or host is None:
                return  # Its manager reports a lost link.

            access = _guarded(host.access(link))
            masqueraded = None
            if access.routes:
                # The node's neighbour entries for the pod, the pod's for the node, and last the routes that use them.
                node_link = self._node_links.ensure(netlink, host.parent.link, link.manager)
                if request.is_new:
                    self._node_links.require_firewall(node_link)
                for address in host.receivers(access):
                    _neighbours.add(netlink, node_link.index, address, pod_link.mac)
                for address in access.node_addresses:
                    _neighbours.add(pod, pod_link.index, address, self._node_links.mac(host.parent.link, link.manager))
                for route in access.routes:
                    _node_links.add_route(netlink, node_link.index, route)
                masqueraded = self._node_links.masquerade_address(netlink, node_link)

            return_path = _return_paths.needed(pod, pod_link, access, masqueraded)
            _return_paths.write(pod, _metric(link), pod_link.index, return_path)

            # Remove what earlier addresses needed.
            for address in self._outdated(link, host, access, _neighbours.read(pod, pod_link.index)):
                _neighbours.remove(pod, pod_link.index, address)
            self._release(netlink, link, keep=access)

        # Raised only now, so that old routes are removed even if the link can have no new ones.
        if access.problem:
            raise DeviceError(access.problem)

    @hookimpl
    def after_detach(self, request: DetachLink) -> None:
        """Remove the link's routes and rules. The pod's neighbour entries went when the link left."""
        if request.link.plan:
            with step(f"remove the node's routes to link {request.link.interface}"), Netlink() as netlink:
                self._release(netlink, request.link, keep=Access())
                if request.netns:
                    with netns.opened(request.netns) as handle, Netlink.inside(handle) as pod:
                        _return_paths.remove(pod, _metric(request.link))

    @hookimpl
    def verify_links(self, request: VerifyLinks) -> list[str]:
        """Compare node and pods with what their present addresses need."""
        with step("read the node's routes to its pods"), Netlink() as netlink:
            hosts = self._read(netlink, [link for link in request.links if link.plan])
            return [self._difference(link, hosts.get(link.plan.get("parent", 0))) for link in request.links]

    @hookimpl
    def sweep_links(self, request: SweepLinks) -> None:
        """Remove the routes and node links of links that have ended."""
        metrics = {_metric(link) for link in request.links}
        with step("remove the node's routes to former pods"), Netlink() as netlink:
            for parent in self._node_links.parents(netlink):
                self._node_links.prune(netlink, parent, lambda route: route.metric in metrics)
            self._node_links.remove_unused_exemptions(netlink)

    def _read(self, netlink: Netlink, links: Sequence[Attachment]) -> dict[int, _Host]:
        """Return the node's side of the links' parents, by index. Each is read once, and the routes once for all."""
        routes = _routes.covering(netlink, {ip for link in links for ip in _addresses(link)}) if links else []
        hosts = {}
        for index, kind in {link.plan["parent"]: link.manager for link in links}.items():
            if parent := netlink.link_at(index):
                node_link = self._node_links.find(netlink, index)
                hosts[index] = _Host(
                    parent=Parent(netlink, self._proc, parent, kind),
                    routes=routes,
                    node_link=node_link,
                    firewall_difference=self._node_links.firewall_difference(node_link) if node_link else "",
                    masquerade_address=self._node_links.masquerade_address(netlink, node_link) if node_link else None,
                    node_link_routes=_routes.over(netlink, node_link.index) if node_link else (),
                    neighbours=_neighbours.read(netlink, node_link.index) if node_link else {},
                )
        return hosts

    def _release(self, netlink: Netlink, link: Attachment, *, keep: Access) -> None:
        """Remove the node's routes to a link, except those in ``keep``."""
        metric = _metric(link)
        kept = {(route.destination, route.table) for route in keep.routes}
        # The function says which routes stay: those to other links, which have another metric, and the kept ones.
        self._node_links.prune(
            netlink,
            link.plan["parent"],
            lambda route: route.metric != metric or (route.destination, route.table) in kept,
        )

    def _outdated(self, link: Attachment, host: _Host, access: Access, neighbours: Mapping[Ip, str]) -> set[Ip]:
        """Return the addresses that the node no longer has, but for which the pod still has a neighbour entry.

        Entries that the user has set with the parameter ``neighbours`` are not included.
        """
        mac = self._node_links.mac(host.parent.link, link.manager)
        written = {ip_address(neighbour.address) for neighbour in link.record.allocation.parameters.neighbours}
        return {address for address in neighbours if neighbours[address] == mac} - access.node_addresses - written

    def _difference(self, link: Attachment, host: _Host | None) -> str:
        """Return the first thing that differs from what the link needs, or ""."""
        try:
            with open_link(link) as (pod, pod_link):
                if host is None or pod_link is None:
                    return ""
                return next(self._differences(link, host, pod, pod_link), "")
        except (OSError, DeviceError) as error:
            return f"the pod's link cannot be read: {error}"

    def _differences(self, link: Attachment, host: _Host, pod: Netlink, pod_link: LinkInfo) -> Iterator[str]:
        """Yield how the node and the pod differ from what the link needs."""
        access = host.access(link)
        parent = host.parent.link
        mac = self._node_links.mac(parent, link.manager)
        if access.problem:
            yield access.problem

        if access.routes and not (host.node_link and _node_links.is_ready(host.node_link, parent, mac)):
            yield f"the node's link to the pods on {parent.name} is missing or was changed"
        if access.routes and host.firewall_difference:
            yield f"the node's link to the pods on {parent.name} {host.firewall_difference}"
        metric = _metric(link)
        installed = {route for route in host.node_link_routes if route.metric == metric}
        for route in access.routes.symmetric_difference(installed):
            yield f"the node's route to {route.destination.network_address} is missing or outdated"
        for address in host.receivers(access):
            if host.neighbours.get(address) != pod_link.mac:
                yield f"the node's neighbour entry for {address} is missing or outdated"

        in_pod = _neighbours.read(pod, pod_link.index)
        missing = {address for address in access.node_addresses if in_pod.get(address) != mac}
        for address in missing | self._outdated(link, host, access, in_pod):
            yield f"the pod's neighbour entry for {address} is missing or outdated"
        if _return_paths.read(pod, metric) != _return_paths.needed(pod, pod_link, access, host.masquerade_address):
            yield "the pod's rule for its replies to the node's other pods is missing or outdated"


def _parent_index(link: LinkInfo) -> int | None:
    """Return the index of a link's parent, also if that is in another network namespace than the link."""
    if link.lower_elsewhere:
        _namespace, index = link.lower_elsewhere
        return index
    return link.lower


def _guarded(access: Access) -> Access:
    """Return ``access``, or one with a problem and no routes if a route to the pod would cut the node off."""
    vital = set(map(ip_address, host_addresses()))
    vital.update(ip_address(server) for server, _ in node_endpoints().api_servers)
    if taken := vital.intersection(route.destination.network_address for route in access.routes):
        return Access(problem=f"{taken.pop()} belongs to the node, its router or the API server; use another address")
    return access


def _addresses(link: Attachment) -> list[Ip]:
    """Return the link's addresses that the agent has assigned, without IPv6 link-local ones.

    An address that a pod adds by itself is not included, because it must not attract the node's traffic.
    """
    addresses = (ip_interface(cidr).ip for cidr in link.addresses)
    return [address for address in addresses if address.version == 4 or not address.is_link_local]


def _metric(link: Attachment) -> int:
    """Return the metric that marks the node's routes to this link. It also numbers the link's table in the pod."""
    return _METRICS[int(link.id, 16) % len(_METRICS)]
