"""Move a link into a pod's network namespace, and report the name, MAC and addresses that it has there.

These functions run in the calling thread's namespace, the host's. ``snapshot`` records the link's state on the host,
``PodLink`` configures it in the pod, and ``move_back`` brings it back.

``outside`` is a netlink handle on the host, and ``inside`` one in the pod. A link's *identity*, such as its PCI
address, finds the link under any name.
"""

import contextlib
import ipaddress
import logging
import socket
import time
from collections.abc import Iterator, Sequence
from dataclasses import replace

from dragoman_hookspecs import (
    Attached,
    AttachPending,
    DeviceError,
    HostPaths,
    JsonObject,
    Link,
    Netns,
    Parameters,
    Record,
    Safeguards,
    rules,
)
from dragoman_kit import netns
from dragoman_kit.host import _host_routes, _lifetimes, identity
from dragoman_kit.host._snapshot import find_unchanged, partial_snapshot, take_snapshot
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, step
from dragoman_kit.netlink._link_snapshot import LinkSnapshot, as_snapshot
from dragoman_kit.parameter_rules import MAX_ADDRESSES
from dragoman_kit.pod import _conflicts
from dragoman_kit.pod._dhcp.leases import Leases
from dragoman_kit.pod._pod_link import PodLink
from dragoman_kit.pod._restore import move_back
from dragoman_kit.wording import some

_log = logging.getLogger(__name__)
_SCOPE_LINK = 253
_IFA_F_PERMANENT = 0x80


def snapshot(link: Link, *, host: HostPaths | None = None) -> JsonObject:
    """Read the state of a link in the calling thread's namespace, as a JSON object with the keys of ``LinkSnapshot``.

    Raises ``LinkMissing``, ``ForeignLink``, or ``DeviceError`` when the kernel could not be asked.
    """
    return dict(take_snapshot(link, host or HostPaths()))


def move_in(
    former: LinkSnapshot | JsonObject,
    parameters: Parameters,
    target: Netns,
    *,
    host: HostPaths | None = None,
    leases: Leases | None = None,
    gateways: Sequence[str] = (),
    pod_name: str = "",
    safeguards: Safeguards | None = None,
) -> Attached:
    """Move a link into a namespace under its final name and apply the parameters.

    ``former`` is the result of ``snapshot``. The parameter ``dhcp`` needs ``leases``. Only that parameter and
    probes for conflicts wait for the network. ``gateways`` are those of ``AssignedAddresses``, and ``safeguards`` those
    of the ``Record``. The parameter ``dhcp_send_hostname`` needs ``pod_name``, which is that of ``AttachDevice``.

    Raises ``LinkMissing``, ``ForeignLink``, or ``DeviceError`` with the step that failed. After a failure the link is
    restored on the host; if that fails too, the error has a note.

    After ``AttachPending`` the link stays up in the pod and waits for its lease, because a switch port with spanning
    tree starts over whenever the link goes down. Call again with the same arguments, or give up with ``move_back``.
    """
    snapshot = as_snapshot(former)
    name = parameters.pod_if_name or snapshot["name"]
    if name_error := rules.interface_name(name):
        raise DeviceError(f"link {snapshot['name']} cannot go into the pod: {name_error}")
    _lifetimes.check_inherit(snapshot, parameters)

    host = host or HostPaths()
    with step(f"attach link {snapshot['name']}"), contextlib.ExitStack() as stack:
        with step(f"open the network namespace of the pod for link {snapshot['name']}"):
            handle = stack.enter_context(netns.opened(target))
        inside = stack.enter_context(Netlink.inside(handle))

        def in_pod(probe_on: int | None) -> PodLink:
            """Return the configurer of the moved link. ``probe_on`` is a host link that sends its conflict probes."""
            pod_link = PodLink(inside, _in_pod(inside, name), snapshot, parameters, target, handle, host.proc, probe_on)
            return replace(pod_link, gateways=gateways, pod_name=pod_name, safeguards=safeguards or Safeguards())

        # After AttachPending, the link is in the pod already.
        waiting = leases.pending(snapshot["identity"], target) if parameters.dhcp and leases else None
        if waiting:
            with _undone_on_error(snapshot, parameters, target, host, leases):
                pod_link = in_pod(waiting.probe_on)
                return describe(inside, pod_link.finish(leases, waiting.table), given=pod_link.ipv6_addresses())

        outside = stack.enter_context(Netlink())
        link = _check_on_host(outside, snapshot, parameters)
        bridge = _conflicts.blocking_bridge(outside, link) if safeguards and safeguards.probe else None
        with _undone_on_error(snapshot, parameters, target, host, leases):
            with step(f"move link {link.name} into the pod as {name}"):
                _host_routes.withdraw(outside, link, snapshot)
                # The kernel refuses to rename a link to one of its own alternative names.
                if name in link.altnames:
                    outside.delete_altname(link.index, name)
                outside.set_link(link.index, net_ns_fd=handle, ifname=name)
            # The answer to an ARP probe has no destination address, so only an ipvlan link's parent receives it.
            pod_link = in_pod(link.lower if link.kind == "ipvlan" else bridge)
            return describe(inside, pod_link.configure(leases), given=pod_link.ipv6_addresses())


@contextlib.contextmanager
def _undone_on_error(
    snapshot: LinkSnapshot, parameters: Parameters, target: Netns, host: HostPaths, leases: Leases | None
) -> Iterator[None]:
    """Move the link back to the host if the block fails. ``AttachPending`` is no failure: the link stays."""
    try:
        yield
    except AttachPending:
        raise
    except BaseException as error:
        try:
            move_back(snapshot, target, host=host, parameters=parameters, leases=leases)
        except (DeviceError, OSError) as undoing:
            error.add_note(f"and undoing it failed: {undoing}")
        raise


def current(record: Record, leases: Leases) -> Attached | None:
    """Return the record's attached state with the present DHCP address, or None if the addresses have not changed.

    While the link has no valid lease, the result has no address from DHCP. This does not ask the kernel, so what the
    pod itself did to its link is not reported.
    """
    parameters, attached = record.allocation.parameters, record.attached
    snapshot = as_snapshot(record.snapshot) if record.snapshot else None
    target = record.prepared.target if record.prepared else None
    if snapshot:
        link_identity: str | None = snapshot["identity"]
    else:
        link_identity = target.identity if isinstance(target, Link) else None
    if not (parameters.dhcp and link_identity and attached):
        return None
    lease = leases.lease(link_identity)
    if lease is None:
        return None

    # Keep the IPv6 addresses (with a colon) and the static ones. Any other address is that of the previous lease.
    inherited = _lifetimes.inherited(snapshot, parameters, "addresses") if snapshot else []
    static = {address.partition("/")[0] for address in parameters.addresses} | set(map(_lifetimes.ip_of, inherited))
    ips = [ip for ip in attached.ips if ":" in ip or ip.partition("/")[0] in static]
    if time.monotonic() < lease.expires_at:
        ips = [lease.address, *ips][:MAX_ADDRESSES]
    return None if set(ips) == set(attached.ips) else replace(attached, ips=tuple(ips))


def _check_on_host(outside: Netlink, snapshot: LinkSnapshot, parameters: Parameters) -> LinkInfo:
    """Find the link on the host. Refuse the parameter ``mac`` if the link can only be recognized by its MAC."""
    link = find_unchanged(outside, snapshot) or identity.require(outside, snapshot["identity"], snapshot["name"])
    if parameters.mac and identity.hangs_on_mac(snapshot["identity"], link):
        raise DeviceError(f"the MAC of link {link.name} cannot be changed: it has no other identity; leave out mac")
    return link


def find_inside(link: Link, target: Netns) -> tuple[JsonObject, Attached] | None:
    """Find a link inside a namespace by its identity; None where it, or the namespace, is not there.

    Returns a partial snapshot for ``move_back``, and what the pod sees.
    Raises ``ForeignLink`` where several links claim the identity, or ``DeviceError``.
    """
    with step(f"look for link {link.name} in {target.path}"), contextlib.ExitStack() as stack:
        try:
            handle = stack.enter_context(netns.opened(target))
        except FileNotFoundError:
            return None
        inside = stack.enter_context(Netlink.inside(handle))
        pod_link = identity.find(inside.links(), link.identity)
        if pod_link is None:
            return None
        return dict(partial_snapshot(link, pod_link)), describe(inside, pod_link)


def _in_pod(inside: Netlink, name: str) -> LinkInfo:
    link = inside.link(name)
    if link is None:
        raise DeviceError(f"link {name} vanished from the pod while it was configured")
    return link


def describe(inside: Netlink, link: LinkInfo, *, given: Sequence[Entry] | None = None) -> Attached:
    """Return what the pod sees of a link.

    A router may advertise itself while the link probes or waits for a lease. With the link's ``given`` IPv6 addresses,
    the result lacks those that the kernel has formed since. ``verify_devices`` reports them as autoconfigured.
    """
    with step(f"read link {link.name} in the pod"):
        addresses = inside.addresses(link.index)
    if given is not None:
        own = {entry["local"] for entry in given}
        addresses = [entry for entry in addresses if not _is_dynamic_ipv6(entry) or entry["address"] in own]
    ips = [
        str(ipaddress.ip_interface(f"{entry.get('local', entry['address'])}/{entry['prefixlen']}"))
        for entry in addresses
        if entry["scope"] != _SCOPE_LINK
    ]

    # Inherited and autoconfigured addresses can exceed what a claim's status holds.
    if unlisted := ips[MAX_ADDRESSES:]:
        _log.warning(
            "the claim's status has no room for %s of %s, so pools and policies miss that", some(unlisted), link.name
        )
    return Attached(interface=link.name, mac=link.mac, ips=tuple(ips[:MAX_ADDRESSES]), mtu=link.mtu)


def _is_dynamic_ipv6(address: Entry) -> bool:
    return address["family"] == socket.AF_INET6 and not address.get("flags", 0) & _IFA_F_PERMANENT
