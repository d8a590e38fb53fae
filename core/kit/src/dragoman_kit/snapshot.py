"""Record a link's state on the host as a JSON object, so that it can be restored when the link returns."""

from __future__ import annotations

from collections.abc import Iterable

from dragoman_hookspecs import HostPaths, JsonObject, Link
from dragoman_kit import ethtool, hardware, identity, netns, sysctl
from dragoman_kit.configure import step
from dragoman_kit.linkinfo import OFFLOAD_SIZES
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_kit.wire import Entry

_SNAPSHOT_VERSION = 1

# Route protocols and types from rtnetlink(7).
_PROTO_REDIRECT, _PROTO_KERNEL, _PROTO_RA = 1, 2, 9
_TYPE_UNICAST = 1
_FLAG_CLONED = 0x200
_TICKS_PER_SECOND = 100
_STANDING_TABLES = frozenset({253, 254, 255})

# if_addr.h: IFA_PROTO of addresses that the kernel makes itself (loopback, router advertisement, link-local).
_ADDRESS_OF_KERNEL = frozenset({1, 2, 3})
_IFA_F_TEMPORARY = 0x01
_NUD_PERMANENT = 0x80
_AF_INET6 = 10


def snapshot(link: Link, *, host: HostPaths | None = None) -> JsonObject:
    """Read the state of a link in the calling thread's namespace.

    The object has ``version``, ``name``, ``ifindex``, ``identity``, ``kind`` (None for hardware), ``alias``, ``up``,
    ``mtu``, ``mac``, ``master`` (a name or None), ``flags``, ``group``, ``queue_length``, ``altnames``, ``sysctls`` by
    family, and the lists ``addresses``, ``routes``, ``rules`` and ``neighbours``, whose items are entries of
    ``dragoman_kit.wire``. What the kernel creates by itself is left out. ``offload_sizes``, ``ethtool`` and ``device``
    (its folder in sysfs) are optional: older snapshots lack them.

    Raises ``LinkMissing``, ``ForeignLink``, or ``DeviceError`` when the kernel could not be asked.
    """
    with step(f"read link {link.name} on the host"), Netlink() as netlink:
        found = identity.require(netlink, link.identity, link.name)
        # A link that is down has no routes: the kernel deletes them and refuses new ones.
        routes = _routes(netlink, found) if found.up else []
        return shown(link, found, _master(netlink, found)) | {
            **_host_settings(netlink, found, routes, host or HostPaths()),
            "addresses": [entry for entry in netlink.addresses(found.index) if _is_own_address(entry)],
            "routes": routes,
            "neighbours": [entry for entry in netlink.neighbours(found.index) if entry["state"] & _NUD_PERMANENT],
        }


def find_unchanged(netlink: Netlink, former: JsonObject) -> LinkInfo | None:
    """Return the snapshot's link if it has the same name, identity, kind and MAC. This saves listing all links."""
    link = netlink.link(former["name"])
    same = link and (link.name, link.kind, link.mac) == (former["name"], former["kind"], former["mac"])
    return link if link and same and identity.matches(former["identity"], link) else None


def shown(link: Link, found: LinkInfo, master: LinkInfo | None) -> JsonObject:
    """Return the part of a snapshot that needs no further request to the kernel."""
    # A port of a bond or team has the master's MAC until it leaves.
    has_masters_mac = master is not None and master.kind in ("bond", "team")
    return remnant(link, found) | {
        "name": found.name,
        "up": found.up,
        "mac": (has_masters_mac and found.permanent_mac) or found.mac,
        "master": master.name if master else None,
        "flags": found.flags,
        "group": found.group,
        "queue_length": found.queue_length,
        "altnames": list(found.altnames),
        "offload_sizes": {key: size for key in OFFLOAD_SIZES if (size := getattr(found, key)) is not None},
    }


def remnant(link: Link, found: LinkInfo) -> JsonObject:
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


def _host_settings(netlink: Netlink, link: LinkInfo, routes: list[Entry], host: HostPaths) -> JsonObject:
    if identity.tag_of(link) is not None:
        # Nobody has tuned a link that Dragoman created, and it is deleted with its claim.
        return {"rules": _rules(netlink, link, routes) if link.up else []}
    return {
        "sysctls": sysctl.differing(host.proc, link.name, (netns.own().cookie, netlink.sysctl_fingerprint(link.index))),
        "rules": _rules(netlink, link, routes),
        "ethtool": ethtool.Driver(netlink, link.name).state(),
        "device": hardware.device_of(host.sys, link),
    }


def _routes(netlink: Netlink, link: LinkInfo) -> list[Entry]:
    kernel = {_PROTO_REDIRECT, _PROTO_KERNEL, _PROTO_RA}
    return [
        {key: value for key, value in entry.items() if key not in ("cacheinfo", "nh_id")} | _expiry(entry)
        for entry in netlink.routes(link.index)
        if entry["proto"] not in kernel and not entry["flags"] & _FLAG_CLONED
    ]


def _expiry(entry: Entry) -> Entry:
    ticks = entry["cacheinfo"]["rta_expires"] if "cacheinfo" in entry else 0
    return {"expires": max(1, ticks // _TICKS_PER_SECOND)} if ticks > 0 else {}


def _rules(netlink: Netlink, link: LinkInfo, routes: Iterable[Entry]) -> list[Entry]:
    """Rules that name the link, and those that lead to a table which only this link makes useful."""
    tables = {entry["table"] for entry in routes} - _STANDING_TABLES
    own = {number for number in tables if not any(_over_another(entry, link) for entry in netlink.table(number))}
    return [
        entry
        for entry in netlink.rules()
        if link.name in (entry.get("iifname"), entry.get("oifname")) or entry["table"] in own
    ]


def _over_another(entry: Entry, link: LinkInfo) -> bool:
    hops = entry.get("multipath") or [entry]
    return entry["type"] == _TYPE_UNICAST and any(hop.get("oif") != link.index for hop in hops)


def _is_own_address(entry: Entry) -> bool:
    if entry.get("proto") in _ADDRESS_OF_KERNEL:
        return False
    return not (entry["family"] == _AF_INET6 and entry["flags"] & _IFA_F_TEMPORARY)


def _master(netlink: Netlink, link: LinkInfo) -> LinkInfo | None:
    if link.master is None:
        return None
    return netlink.link_at(link.master)
