"""Host links that share a network with pods, such as a bridge or a PF."""

from pathlib import Path

from dragoman_hookspecs import DeviceError
from dragoman_kit.netlink import LinkInfo, Netlink, sysctl


def bring_up_facing_pods(netlink: Netlink, proc: Path, link: LinkInfo) -> None:
    """Set a host link up so that pods can neither become the node's IPv6 router nor find its other addresses by ARP.

    A link that is up already is left alone. Raises ``DeviceError`` or ``OSError``, and the link then stays down.
    """
    if link.up:
        return

    sysctl.write_existing(proc, "ipv6", link.name, {"accept_ra": "0"})
    # A link may lack IPv6's sysctls, but not IPv4's. If those are missing, the write above has missed the link too.
    folder = proc / "sys/net/ipv4/conf" / link.name
    if not folder.is_dir():
        raise DeviceError(f"the sysctls of {link.name} cannot be set, because {folder} does not exist")
    sysctl.write(proc, "ipv4", link.name, {"arp_ignore": "1"})

    netlink.set_link(link.index, up=True)
