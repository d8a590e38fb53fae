"""Add the routes, rules and permanent neighbours of a link that ``PodLink`` has brought up and given its addresses.

``_routing.choices`` decides what the routing parameters mean together. The cluster link is the pod's ``eth0``.
"""

import socket
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from dragoman_hookspecs import Parameters
from dragoman_kit import netns
from dragoman_kit.host import _lifetimes
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, _configure, step
from dragoman_kit.netlink._link_snapshot import LinkSnapshot
from dragoman_kit.pod import _inherited
from dragoman_kit.pod._routing import changes, choices, cluster, confinement, link_tables, numbers, owners, remote
from dragoman_kit.pod._routing.choices import ClusterLink, OwnTable
from dragoman_kit.pod._routing.routes import add_route, multicast_copies
from dragoman_kit.pod._routing.written import add_rule

_NUD_PERMANENT = 0x80


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkRouting:
    """The routing steps of ``PodLink``, whose fields these are. Each step raises ``DeviceError``."""

    netlink: Netlink
    link: LinkInfo
    snapshot: LinkSnapshot
    parameters: Parameters
    handle: int
    proc: Path
    gateways: Sequence[str]
    routes_ipv6_multicast: bool

    def restore_ipv6(self, ips: Sequence[str]) -> None:
        """Add the IPv6 routes and neighbours again. ``ips`` are the link's given addresses, in CIDR form."""
        with step(f"restore the IPv6 routing of link {self.link.name}"):
            vrf = self.netlink.link_at(self.link.master) if self.link.master else None
            table = (vrf and vrf.vrf_table) or numbers.MAIN_TABLE
            self._add_routes(of_ipv6(self.routes(table)))
            self._add_neighbours(of_ipv6(self._permanent_neighbours()))
            hosts = [ip.partition("/")[0] for ip in ips]
            changes.follow_ipv6(self.netlink, self.link.index, self._written_routes(), self._routers(), hosts)

    def _routers(self) -> list[str]:
        """Return the provider's gateways, except for those that the pod is itself."""
        own = {address.partition("/")[0] for address in self.parameters.addresses}
        return [gateway for gateway in self.gateways if gateway not in own]

    def _written_routes(self) -> list[Entry]:
        entries = []
        for route in self.parameters.routes:
            entry = _configure.route_entry(route)
            if choices.belongs_in_own_table(route, self.parameters):
                entry["table"] = numbers.table_of(self.link.index)
            entries.append(entry)
        return entries

    def routes(self, table: int) -> list[Entry]:
        """Return the written and the inherited routes, in the order in which they can be added."""
        routes = self._written_routes()
        if inherited := _lifetimes.inherited(self.snapshot, self.parameters, "routes"):
            local = {_configure.own_ip(entry) for entry in self.netlink.addresses(self.link.index)}
            routes = remote.without_covered(routes, inherited)
            routes += [_inherited.route(entry, self.snapshot["ifindex"], local) for entry in inherited]
        if self.parameters.vrf:
            routes = [entry | {"table": table} for entry in routes]
        if self.routes_ipv6_multicast:
            routes += list(multicast_copies(routes))
        return _configure.in_order(routes)

    def prepare_cluster_link(self, routes: Sequence[Entry]) -> None:
        """Prepare ``eth0`` for this link's routes, before the default route changes: the pod may be running already."""
        need = choices.cluster_link(self.parameters, routes)
        if need is not ClusterLink.UNCHANGED:
            with step(f"set the group of {numbers.CLUSTER_LINK}"):
                owners.mark_runtime_links(self.netlink)
        if self.parameters.remove_default_route:
            with step(f"remove the default route of {numbers.CLUSTER_LINK}"):
                cluster.remove_defaults(self.netlink, self.link.index)
        if need is ClusterLink.KEEPS_CLUSTER:
            with step(f"keep the cluster's routes on {numbers.CLUSTER_LINK}"):
                cluster.keep(self.netlink, self.link.index, self.parameters.cluster_networks)

    def add(self, routes: Sequence[Entry]) -> None:
        """Add the routes, then the written and inherited rules and neighbours."""
        self._add_routes(routes)
        for rule in self.parameters.rules:
            add_rule(self.netlink, rule)
        for entry in _inherited.rules(self.snapshot, self.parameters):
            with step(f"add the inherited rule of priority {entry.get('priority', 0)} to table {entry['table']}"):
                _configure.add_rule(self.netlink, entry)
        self._add_neighbours(self._permanent_neighbours())

    def _add_routes(self, routes: Sequence[Entry]) -> None:
        for entry in routes:
            with step(f"add route {_configure.describe_route(entry)} over link {self.link.name}"):
                add_route(self.netlink, self.link.index, entry, self.snapshot["ifindex"])

    def _permanent_neighbours(self) -> list[Entry]:
        written = [
            {"family": socket.AF_INET6 if ":" in neighbour.address else socket.AF_INET, "state": _NUD_PERMANENT}
            | {"dst": neighbour.address, "lladdr": neighbour.mac}
            for neighbour in self.parameters.neighbours
        ]
        return [*_lifetimes.inherited(self.snapshot, self.parameters, "neighbours"), *written]

    def _add_neighbours(self, neighbours: Sequence[Entry]) -> None:
        for entry in neighbours:
            with step(f"add neighbour {entry['dst']} on link {self.link.name}"):
                _configure.add_neighbour(self.netlink, self.link.index, entry)

    def route_by_source(self) -> None:
        """Set up source routing, and the routing that ``keepClusterRoutes`` and ``confineRoutes`` ask for.

        The written rules have been added before, so they win over rules of the same priority that are added here.
        """
        with step(f"set up source routing for link {self.link.name}"):
            match choices.own_table(self.parameters):
                case OwnTable.BEFORE_MAIN:
                    link_tables.enable(self.netlink, self.link)
                case OwnTable.AFTER_MAIN:
                    link_tables.enable_after_main(self.netlink, self.link)
            if self.parameters.confine_routes:
                confinement.enable(self.netlink, self.link, self.parameters.cluster_networks, self._ephemeral_ports())
            changes.update(self.netlink, self.link.index, gateways=self._routers(), routes=self._written_routes())

    def _ephemeral_ports(self) -> range:
        with netns.entered(self.handle):
            first, last = (self.proc / "sys/net/ipv4/ip_local_port_range").read_text().split()
        return range(int(first), int(last) + 1)


def of_ipv6(entries: Sequence[Entry]) -> list[Entry]:
    """Return the IPv6 ones of some addresses, routes or neighbours."""
    return [entry for entry in entries if entry["family"] == socket.AF_INET6]
