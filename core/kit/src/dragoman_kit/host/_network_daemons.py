"""Let NetworkManager or systemd-networkd configure a returning link that it had configured before.

NetworkManager treats a new link that already has addresses as somebody else's ("connected (externally)"): it does not
activate the link's profile, and nobody renews its DHCP lease. systemd-networkd adopts an existing address, but drops
the metric of its subnet route. So such a link is left down and without addresses at first.

The agent's container cannot see the host's daemons. They are recognised by the addresses that they made, and by their
bringing the link up. If no daemon brings it up, the link is restored as usual from its *snapshot*, the record of its
state before it left the host.
"""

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
_WAIT_SECONDS = 7.0
"""How long one attempt waits for the daemon. This is within the default timeout of the hook ``detach_device``."""
_POLL_SECONDS = 0.05
_ACTIVATION_SECONDS = 60.0
"""How long all attempts together wait."""

_log = logging.getLogger(__name__)
_waiting_since: dict[str, float] = {}
"""By a link's identity: when the wait for its daemon began, if that wait spans several attempts."""


def has_configured(snapshot: LinkSnapshot) -> bool:
    """Return whether the snapshot shows that one of the daemons had configured the link."""
    return bool(snapshot["up"]) and any(map(_is_surely_of_daemon, snapshot["addresses"]))


def _may_be_of_daemon(address: Entry) -> bool:
    """Return whether an address has networkd's metric, or ``noprefixroute``, which NetworkManager always sets."""
    return bool(address["flags"] & _IFA_F_NOPREFIXROUTE) or "rt_priority" in address


def _is_surely_of_daemon(address: Entry) -> bool:
    if not _may_be_of_daemon(address):
        return False
    if "rt_priority" in address:  # networkd gives its DHCP addresses a metric.
        return True
    # Others set ``noprefixroute`` too. But NetworkManager also sets an IPv4 broadcast address, has leases, and creates
    # the IPv6 link-local address itself.
    if "broadcast" in address:
        return True
    return _lifetimes.expires(address) if address["family"] == socket.AF_INET else _is_local(address)


def hand_over(netlink: Netlink, index: int, snapshot: LinkSnapshot) -> LinkSnapshot | None:
    """Wait for the daemon to configure the link. Return None if no daemon even brings the link up.

    Otherwise return the *rest*: the part of the snapshot that the daemon does not restore, for the caller to add. The
    rest must not be added before the daemon has activated the link. Until then this raises ``DeviceError``, so that the
    caller tries again. After a minute it returns the rest anyway.
    """
    is_activated = _wait_for_activation(netlink, index, snapshot)
    link = netlink.link_at(index)
    if not (link and link.up):
        return None

    rest = _unknown_to_daemon(snapshot)
    since = _waiting_since.pop(snapshot["identity"], time.monotonic())
    if is_activated:
        return rest

    has_rest = rest["addresses"] or rest["routes"]
    if has_rest and time.monotonic() - since < _ACTIVATION_SECONDS:
        _waiting_since[snapshot["identity"]] = since
        raise DeviceError(
            f"link {snapshot['name']} is back on the host, whose network daemon has not activated it yet; "
            "the addresses and routes that are not in its configuration are added after that"
        )
    _log.warning("link %s is back, but not configured yet; see nmcli device or networkctl", snapshot["name"])
    return rest


def _wait_for_activation(netlink: Netlink, index: int, snapshot: LinkSnapshot) -> bool:
    """Wait until the link has each kind of address that the daemon had given it. Return False after a timeout."""
    wanted = _kinds([entry for entry in snapshot["addresses"] if _may_be_of_daemon(entry)])
    deadline = time.monotonic() + _WAIT_SECONDS
    while not wanted.issubset(_kinds(netlink.addresses(index))):
        if time.monotonic() >= deadline:
            return False
        time.sleep(_POLL_SECONDS)
    return True


def _unknown_to_daemon(snapshot: LinkSnapshot) -> LinkSnapshot:
    """Return the snapshot with only the addresses and routes that the daemon will not add itself."""
    addresses = [
        entry for entry in snapshot["addresses"] if not _may_be_of_daemon(entry) and not _lifetimes.expires(entry)
    ]
    routes = [
        route
        for route in snapshot["routes"]
        if route["proto"] == _PROTO_BOOT or route.keys() & {"multipath", "nexthop"}
    ]
    return snapshot | {"addresses": addresses, "routes": routes, "rules": []}


def _kinds(addresses: list[Entry]) -> set[tuple[int, bool]]:
    """Return the family of each address, and whether it is link-local.

    The addresses themselves can change with a new lease or an edited profile.
    """
    return {(entry["family"], _is_local(entry)) for entry in addresses}


def _is_local(entry: Entry) -> bool:
    return ipaddress.ip_address(entry["address"]).is_link_local
