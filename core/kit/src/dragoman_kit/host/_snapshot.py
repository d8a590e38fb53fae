"""Takes a link's *snapshot*: the record of its state on the host, which is restored when it returns from a pod.

A ``Link`` names a prepared link, and has its *identity*, such as its PCI address. A ``LinkInfo`` is a link as the
kernel lists it. A link that Dragoman created has a *tag* in its alias.
"""

from dragoman_hookspecs import HostPaths, Link
from dragoman_kit import hardware, netns
from dragoman_kit.hardware import _driver_settings, _ethtool
from dragoman_kit.host import _host_routes, _lifetimes, identity
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, _ebpf, _prefilters, step, sysctl
from dragoman_kit.netlink._link_snapshot import LinkSnapshot
from dragoman_kit.netlink._linkinfo import OFFLOAD_SIZES

_SNAPSHOT_VERSION = 1

# if_addr.h: IFA_PROTO of addresses that the kernel makes itself (loopback, router advertisement, link-local).
_ADDRESS_OF_KERNEL = frozenset({1, 2, 3})
_IFA_F_TEMPORARY = 0x01
_AF_INET6 = 10


def take_snapshot(link: Link, host: HostPaths) -> LinkSnapshot:
    """Read the state of a link in the calling thread's namespace. Raises ``DeviceError``, such as ``LinkMissing``."""
    with step(f"read link {link.name} on the host"), Netlink() as netlink:
        info = identity.require(netlink, link.identity, link.name)
        master, addresses = _master(netlink, info), netlink.addresses(info.index)

        snapshot = link_attributes(link, info, master)
        _record_settings(snapshot, netlink, info, host)
        _host_routes.record(snapshot, netlink, info, master, addresses)
        snapshot["addresses"] = [entry for entry in addresses if _is_own_address(entry)]
        snapshot["neighbours"] = netlink.neighbours(info.index, where=_prefilters.is_permanent_neighbour)
        if info.up and (proxies := netlink.proxy_neighbours(info.index)):
            snapshot["proxies"] = proxies
        return _lifetimes.stamped(snapshot)


def find_unchanged(netlink: Netlink, snapshot: LinkSnapshot) -> LinkInfo | None:
    """Return the snapshot's link if it has the same name, identity, kind and MAC. This saves listing all links."""
    link = netlink.link(snapshot["name"])
    if link is None:
        return None
    is_unchanged = (link.name, link.kind, link.mac) == (snapshot["name"], snapshot["kind"], snapshot["mac"])
    return link if is_unchanged and identity.matches(snapshot["identity"], link) else None


def link_attributes(link: Link, found: LinkInfo, master: LinkInfo | None) -> LinkSnapshot:
    """Return the part of a snapshot that needs no further request to the kernel."""
    # A port of a bond or team has the master's MAC until it leaves.
    has_masters_mac = master is not None and master.kind in ("bond", "team")
    return partial_snapshot(link, found) | {
        "name": found.name,
        "up": found.up,
        "mac": found.permanent_mac if has_masters_mac and found.permanent_mac else found.mac,
        "master": master.name if master else None,
        "flags": found.flags,
        "group": found.group,
        "queue_length": found.queue_length,
        "broadcast": found.broadcast,
        "linkmode": found.linkmode,
        "proto_down": found.proto_down,
        "gso_max_segs": found.gso_max_segs,
        "altnames": list(found.altnames),
        "offload_sizes": {key: size for key in OFFLOAD_SIZES if (size := getattr(found, key)) is not None},
    }


def partial_snapshot(link: Link, found: LinkInfo) -> LinkSnapshot:
    """Return the best possible snapshot of a link that is already in a pod.

    The link will be restored down and without addresses.
    """
    return {
        "version": _SNAPSHOT_VERSION,
        "name": link.name,
        "ifindex": found.index,
        "identity": link.identity,
        "kind": found.kind,
        "alias": found.alias,
        "up": False,
        "mtu": found.mtu,
        "mac": found.permanent_mac or found.mac,
        "master": None,
        "sysctls": {},
        "addresses": [],
        "routes": [],
        "rules": [],
        "neighbours": [],
    }


def _record_settings(snapshot: LinkSnapshot, netlink: Netlink, link: LinkInfo, host: HostPaths) -> None:
    driver = _ethtool.Driver(netlink, link.name)
    snapshot["programs"] = [list(program) for program in _ebpf.programs(link)]
    if identity.tag_of(link) is not None:
        # Nobody on the host has tuned a link that Dragoman created. Its features are still recorded, because the link
        # can serve a second pod sandbox, which must not get what the first one changed.
        snapshot["ethtool"] = driver.features()
        return

    device = hardware.device_of(host.sys, link)
    # Only sysctls that differ from the defaults are recorded. Links with an equal fingerprint share one reading.
    fingerprint = (netns.own().cookie, netlink.sysctl_fingerprint(link.index))
    snapshot["sysctls"] = sysctl.differing(host.proc, link.name, fingerprint)
    snapshot["ethtool"] = driver.state()
    # A virtual link has none of these settings, or shows those of its parent.
    snapshot["driver"] = _driver_settings.record(netlink, link) if device or link.kind is None else {}
    snapshot["device"] = device


def _is_own_address(entry: Entry) -> bool:
    """Return whether an address must be restored. The kernel forms its own and temporary addresses again by itself."""
    if entry.get("proto") in _ADDRESS_OF_KERNEL:
        return False
    return not (entry["family"] == _AF_INET6 and entry["flags"] & _IFA_F_TEMPORARY)


def _master(netlink: Netlink, link: LinkInfo) -> LinkInfo | None:
    if link.master is None:
        return None
    return netlink.link_at(link.master)
