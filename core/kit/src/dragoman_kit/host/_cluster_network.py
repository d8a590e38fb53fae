"""Recognizes the links on which the cluster's network carries other pods' traffic. Functions raise ``OSError``."""

import re
from collections.abc import Callable, Collection, Iterator, Mapping

from dragoman_kit.host import _view
from dragoman_kit.netlink import Entry, LinkInfo, Netlink
from dragoman_kit.netlink._nexthops import gateway_of, outgoing

# Known by name, because a route through a gateway shows nothing: RoCE rails have those too, and a tunnel may have none.
_TUNNELS = {
    "Flannel": re.compile(r"flannel(-v6)?\.\d+|flannel\d+|flannel\.ipip|flannel-wg(-v6)?"),
    "Calico": re.compile(r"vxlan(-v6)?\.calico|tunl0|wireguard\.cali|wg-v6\.cali"),
    "Cilium": re.compile(r"cilium_(vxlan|geneve|wg0|ipip4|ipip6|tunl|ip6tnl)"),
    "Antrea": re.compile(r"antrea-wg0"),
}
_POD_LINK_KINDS = ("veth", "netkit")
# Constants of <linux/rtnetlink.h> and <linux/fib_rules.h>.
_TYPE_UNICAST = 1
_SHARED_TABLES = (254, 255)
"""The tables ``main`` and ``local``, which belong to no link."""
_ACTION_LOOKUP = 1
_INVERTED = 0x2


def tunnels(links: Collection[LinkInfo]) -> Iterator[tuple[int, str]]:
    """Yield the index of each tunnel of a cluster network, with words that complete "link NAME ..."."""
    for network, pattern in _TUNNELS.items():
        for link in links:
            if pattern.fullmatch(link.name):
                yield link.index, f"is the tunnel of a cluster network ({network})"


def pod_exits(
    netlink: Netlink, links: Mapping[int, LinkInfo], uplinks: Collection[int], route_to: Callable[[str], Entry | None]
) -> Iterator[tuple[int, str]]:
    """Yield the index of each link over which a rule sends a pod's traffic, with words as in ``tunnels``.

    AWS's VPC plugin does so: with ``from 10.0.6.50 lookup 6`` and a route for 10.0.6.50 to a pod's veth, the links in
    table 6 carry that pod. ``uplinks`` have a default route. They lead to no pod, even as the veths of a kind node.
    """
    pod_links = {
        index
        for index, link in links.items()
        if link.kind in _POD_LINK_KINDS and link.lower_elsewhere and index not in uplinks
    }

    seen: set[tuple[int, int]] = set()
    for rule in _view.of(netlink).source_rules.read(netlink):
        family, table = rule["family"], rule["table"]
        if rule["action"] != _ACTION_LOOKUP or rule["flags"] & _INVERTED or table in _SHARED_TABLES:
            continue
        if (family, table) not in seen and _leads_to(route_to(rule["src"]), pod_links):
            seen.add((family, table))
            exits = {index for route in netlink.table(table, family=family) for index in outgoing(route)}
            what = f"carries the traffic of the cluster network's pods (a rule sends a pod's address to table {table})"
            yield from ((index, what) for index in exits)


def _leads_to(route: Entry | None, links: Collection[int]) -> bool:
    """Return whether a route delivers directly on one of the links. That to the node's own address is not unicast."""
    return route is not None and route["type"] == _TYPE_UNICAST and route.get("oif") in links and not gateway_of(route)
