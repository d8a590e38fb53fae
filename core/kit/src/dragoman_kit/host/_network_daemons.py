"""Let NetworkManager or systemd-networkd configure a returning link that it had configured before.

NetworkManager treats a new link that already has addresses as somebody else's ("connected (externally)"): it does not
activate the link's profile, and nobody renews its DHCP lease. systemd-networkd adopts an existing address, but drops
the metric of its subnet route. So such a link is left down and without addresses at first.

The agent's container cannot see the host's daemons. They are recognised by the addresses that they made, and by their
bringing the link up. If no daemon brings it up, the link is restored as usual from its *snapshot*, the record of its
state before it left the host.
"""

from __future__ import annotations

import ipaddress
import logging
import socket
import time

from dragoman_hookspecs import DeviceError
from dragoman_kit.host import _lifetimes
from dragoman_kit.netlink import Entry, Netlink
from dragoman_kit.netlink._link_snapshot import LinkSnapshot

_IFA_F_NOPREFIXROUTE = 0x200
_PROTO_BOOT = 3
"""The protocol of ``ip route add``. The daemons' routes are ``kernel``, ``static``, ``dhcp`` or ``ra``."""
_WAIT_SECONDS, _POLL_SECONDS = 7.0, 0.05
"""Within the default timeout of ``detach_device``."""
_ACTIVATION_SECONDS = 60.0

_log = logging.getLogger(__name__)
_waiting_since: dict[str, float] = {}
"""By identity, the links whose activation is awaited over several attempts."""


def has_configured(snapshot: LinkSnapshot) -> bool:
    """Return whether a snapshot has an address that one of the daemons must add itself.

    networkd gives its DHCP addresses a metric. NetworkManager sets ``noprefixroute`` on all addresses. Unlike others
    who do, it also sets an IPv4 broadcast address, and creates the IPv6 link-local address itself.
    """
    return bool(snapshot["up"]) and any(
        "rt_priority" in entry
        or "broadcast" in entry
        or (_lifetimes.expires(entry) if entry["family"] == socket.AF_INET else _is_local(entry))
        for entry in _its_addresses(snapshot["addresses"])
    )


def hand_over(netlink: Netlink, index: int, snapshot: LinkSnapshot) -> LinkSnapshot | None:
    """Wait for the daemon, and return the part of the snapshot that it does not restore; None if no daemon acts.

    While that part has to wait until the daemon has activated the link, this raises ``DeviceError``, so that the caller
    tries again. After a minute it returns the part anyway.
    """
    wanted = _kinds(_its_addresses(snapshot["addresses"]))
    deadline = time.monotonic() + _WAIT_SECONDS
    while not (active := wanted <= _kinds(netlink.addresses(index))) and time.monotonic() < deadline:
        time.sleep(_POLL_SECONDS)
    link = netlink.link_at(index)
    if not (link and link.up):
        return None

    rest = _unknown_to_daemon(snapshot)
    since = _waiting_since.pop(snapshot["identity"], time.monotonic())
    if not active and (rest["addresses"] or rest["routes"]) and time.monotonic() - since < _ACTIVATION_SECONDS:
        _waiting_since[snapshot["identity"]] = since
        raise DeviceError(
            f"link {snapshot['name']} is back on the host, whose network daemon has not activated it yet; "
            "the addresses and routes that are not in its configuration are added after that"
        )
    if not active:
        _log.warning("link %s is back, but not configured yet; see nmcli device or networkctl", snapshot["name"])
    return rest


def _unknown_to_daemon(snapshot: LinkSnapshot) -> LinkSnapshot:
    """Return the snapshot with only the addresses and routes that the daemon will not add itself."""
    addresses = [
        entry for entry in snapshot["addresses"] if not _its_addresses([entry]) and not _lifetimes.expires(entry)
    ]
    routes = [
        route
        for route in snapshot["routes"]
        if route["proto"] == _PROTO_BOOT or route.keys() & {"multipath", "nexthop"}
    ]
    return snapshot | {"addresses": addresses, "routes": routes, "rules": []}


def _its_addresses(addresses: list[Entry]) -> list[Entry]:
    """Return the addresses that look like a daemon's."""
    return [entry for entry in addresses if entry["flags"] & _IFA_F_NOPREFIXROUTE or "rt_priority" in entry]


def _kinds(addresses: list[Entry]) -> set[tuple[int, bool]]:
    """Return the family of each address, and whether it is link-local.

    The addresses themselves can change with a new lease or an edited profile.
    """
    return {(entry["family"], _is_local(entry)) for entry in addresses}


def _is_local(entry: Entry) -> bool:
    return ipaddress.ip_address(entry["address"]).is_link_local
