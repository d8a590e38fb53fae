"""Keeps a pod that routes between its links from forwarding over ``eth0`` into the cluster's networks.

The kernel's switch for forwarding applies to the link on which a packet arrives, wherever the packet then leaves. So
each link gets two rules for each of those networks. The first lets the main table choose any link but ``eth0``, because
a link's subnet may lie within the network::

    iif left to 10.96.0.0/12 lookup main suppress_ifgroup 4000002
    iif left to 10.96.0.0/12 prohibit

The rules name the link, so they are added before it arrives, and also serve it when it returns after a loss.
"""

import contextlib
import errno
from collections.abc import Iterable, Iterator, Sequence
from ipaddress import ip_network

from dragoman_hookspecs import Parameters
from dragoman_kit.netlink import Entry, Netlink, _configure
from dragoman_kit.pod._routing import cluster, entries, exempt_networks, numbers, owners
from dragoman_kit.pod._routing.exempt_networks import LinkNetworks

_ACTION_PROHIBIT = 8


def close_cluster(inside: Netlink, interface: str, networks: Iterable[str], links: Sequence[Parameters]) -> None:
    """Refuse the packets that arrive on ``interface`` for ``networks``, and for those that no API reports.

    ``links`` are the parameters of all the pod's links. Raises ``OSError``.
    """
    owners.mark_runtime_links(inside)
    link_owners = owners.Owners(inside)
    if link_owners.cluster is None:
        return
    cluster_group = link_owners.group(link_owners.cluster)

    # The first rule does not see the routes that are outside the main table, so their destinations are left out.
    in_other_tables = [_networks_of(link) for link in links if link.confine_routes or link.rules]
    for network in dict.fromkeys([*map(ip_network, networks), *cluster.guessed_networks(inside)]):
        for part in exempt_networks.without_links(network, in_other_tables):
            for rule in _rules(interface, part, cluster_group):
                with _unless_unsupported():
                    _configure.add_rule(inside, rule)


def _networks_of(link: Parameters) -> LinkNetworks:
    return LinkNetworks(
        subnets={ip_network(address, strict=False) for address in link.addresses},
        destinations={route.network for route in link.routes},
    )


def _rules(interface: str, network: entries.Subnet, cluster_group: int) -> tuple[Entry, Entry]:
    common = entries.lookup(
        entries.family_of(network),
        numbers.MAIN_TABLE,
        priority=numbers.BEFORE_WRITTEN,
        protocol=numbers.FORWARDED,
        iifname=interface,
        **entries.selector("dst", network),
    )
    return common | {"suppress_ifgroup": cluster_group}, common | {"action": _ACTION_PROHIBIT, "table": 0}


@contextlib.contextmanager
def _unless_unsupported() -> Iterator[None]:
    """Let the pod start on a kernel that has no rules for an IP family, such as one without IPv6."""
    try:
        yield
    except OSError as error:
        if error.errno != errno.EAFNOSUPPORT:
            raise
