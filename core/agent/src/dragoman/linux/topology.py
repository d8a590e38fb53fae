"""Reads the host's links from the kernel: what each is built on, and which of them the host itself uses.

The agent needs this ``Topology`` to keep pods from taking the host's links. No pod may get a link whose use is
*essential*, such as that of the default route. Another used link may be taken only if the settings name it.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from pathlib import Path

from dragoman.model.devices.host_links import HostLink, Topology
from dragoman_kit.hardware import pci
from dragoman_kit.host import HostUse, host_links, host_use, identity
from dragoman_kit.netlink import LinkInfo, Netlink, step


def read_topology(sys: Path, *, other_namespaces: bool = True) -> Topology:
    """Return the links of the calling thread's namespace. Raises ``DeviceError``."""
    with step("list the links and routes of the host"), Netlink() as netlink:
        links = host_links(netlink)
        uses = _with_pfs(sys, links, host_use(netlink, links, other_namespaces=other_namespaces))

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
            carrier_losses=0 if link.kind == "bridge" else link.carrier_losses,
        )
        for link in links
        for name in (link.name, *link.altnames)
    }
    return Topology(
        links=by_name,
        uplinks=frozenset(name for name, use in uses.items() if use.essential),
        host_use={name: use.reason for name, use in uses.items()},
    )


def _with_pfs(sys: Path, links: Sequence[LinkInfo], uses: Mapping[str, HostUse]) -> Mapping[str, HostUse]:
    """Add the PF of each VF that the host uses: a VF loses its carrier when its PF goes down, as in a move."""
    all_uses = dict(uses)
    for link in links:
        use = uses.get(link.name)
        # A pod's veth needs no look at sysfs, and a bridge may have hundreds.
        if use is None or link.lower_elsewhere:
            continue
        for name in _pf_links(sys, link.name):
            is_stronger = name not in all_uses or (use.essential and not all_uses[name].essential)
            if is_stronger:
                all_uses[name] = HostUse(f"link {name} is the PF of {link.name}, and {use.reason}", use.essential)
    return all_uses


def _pf_links(sys: Path, name: str) -> Sequence[str]:
    try:
        address = pci.address_of_link(sys, name)
        pf = pci.read(sys, address).physical_function if address else None
        return pci.link_names(sys, pf) if pf else ()
    except FileNotFoundError:  # removed since the links were listed
        return ()
