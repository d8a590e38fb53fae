"""Reads the host's links for the host-link rule."""

from __future__ import annotations

from collections import defaultdict

from dragoman.model.host_links import HostLink, Topology
from dragoman_kit import identity, uplinks
from dragoman_kit.configure import step
from dragoman_kit.netlink import Netlink


def read_topology(*, other_namespaces: bool = True) -> Topology:
    """Return the links of the calling thread's namespace. Raises ``DeviceError``."""
    with step("list the links and routes of the host"), Netlink() as netlink:
        links = netlink.links()
        uses = uplinks.host_use(netlink, links, other_namespaces=other_namespaces)
    by_index = {link.index: link for link in links}
    built_on: defaultdict[int, list[str]] = defaultdict(list)
    for link in links:
        if link.master is not None:
            built_on[link.master].append(link.name)
        lower = by_index.get(link.lower or 0)
        if lower is not None and lower.lower != link.index:  # the ends of a veth pair point at each other
            built_on[link.index].append(lower.name)
    by_name = {
        name: HostLink(
            name=link.name,
            identity=identity.identify(link),
            up=link.up,
            carrier=link.carrier or link.kind == "bridge",  # a bridge gets its carrier from the ports that pods add
            built_on=tuple(built_on[link.index]),
        )
        for link in links
        for name in (link.name, *link.altnames)
    }
    return Topology(
        links=by_name,
        uplinks=frozenset(name for name, use in uses.items() if use.essential),
        host_use={name: use.reason for name, use in uses.items()},
    )
