"""Reads the IPv6 addresses that a pod's kernel forms from router advertisements, so that they can be reported.

The routing that depends on advertisements is updated on the way.
"""

import contextlib
import ipaddress
import os
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from dragoman_hookspecs import Attached, Record
from dragoman_kit import netns
from dragoman_kit.netlink import Netlink
from dragoman_kit.parameter_rules import MAX_ADDRESSES
from dragoman_kit.pod._routing import changes, remote

# This is read for every link every few seconds, and costs a fraction of a netlink dump.
_TABLE = Path("/proc/thread-self/net/if_inet6")
_MAX_BYTES = 1 << 16
_SCOPE_HOST, _SCOPE_LINK = 0x10, 0x20
_DAD_FAILED, _TENTATIVE, _PERMANENT = 0x08, 0x40, 0x80


def updated(record: Record, changed: Attached | None) -> Attached | None:
    """Return the record's attached state with the link's present autoconfigured addresses; None if nothing has changed.

    ``changed`` is a newer state than ``record.attached``, if the caller has one, such as after a new DHCP lease.
    """
    attached = changed or record.attached
    if attached is None or record.netns is None or not attached.interface:
        return changed
    try:
        with netns.opened(record.netns) as handle, netns.entered(handle), _TABLE.open("rb") as table:
            lines = table.readlines(_MAX_BYTES)
    except OSError:  # The pod has ended, or the kernel has no IPv6.
        return changed

    if record.addresses and any(":" in subnet for subnet in record.addresses.remote_subnets or ()):
        with contextlib.suppress(OSError), netns.opened(record.netns) as handle, Netlink.inside(handle) as inside:
            if link := inside.link(attached.interface):
                remote.follow_router(inside, link.index)

    present = set(_addresses(lines, attached.interface)).difference(attached.ips)  # ``ips`` are reported already.
    # A flood of advertisements must not displace an address that is in use.
    known = [address for address in attached.autoconfigured if address in present]
    addresses = (*known, *sorted(present.difference(known)))[:MAX_ADDRESSES]
    if addresses == attached.autoconfigured:
        return changed

    # The advertisement has also brought routes. Update the pod's policy rules, which keep the replies of other links
    # off those routes.
    with contextlib.suppress(OSError), netns.opened(record.netns) as handle, Netlink.inside(handle) as inside:
        changes.refresh(inside)
    return replace(attached, autoconfigured=addresses)


def _addresses(lines: list[bytes], interface: str) -> Iterator[str]:
    """Yield the interface's usable autoconfigured addresses from the lines of ``if_inet6``."""
    for address, _, length, scope, flags, name in map(bytes.split, lines):
        if name != os.fsencode(interface):
            continue
        # Until duplicate address detection has passed, the address may be another host's.
        is_unconfirmed = int(flags, 16) & (_DAD_FAILED | _TENTATIVE)
        is_static = int(flags, 16) & _PERMANENT
        is_local = int(scope, 16) & (_SCOPE_HOST | _SCOPE_LINK)
        if not (is_unconfirmed or is_static or is_local):
            yield str(ipaddress.IPv6Interface((int(address, 16), int(length, 16))))
