"""Move a link into a pod's network namespace.

These functions run in the calling thread's namespace, the host's. ``snapshot`` records the link's state on the host,
``pod_link`` configures it in the pod, and ``restore`` brings it back.
"""

from __future__ import annotations

import contextlib
import ipaddress

from dragoman_hookspecs import Attached, DeviceError, HostPaths, JsonObject, Link, Netns, Parameters, rules
from dragoman_hookspecs.parameter_rules import MAX_ADDRESSES
from dragoman_kit import identity, netns
from dragoman_kit.configure import step
from dragoman_kit.leases import Leases
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_kit.pod_link import PodLink
from dragoman_kit.restore import move_back
from dragoman_kit.snapshot import find_unchanged, remnant, snapshot

__all__ = ["find_inside", "move_back", "move_in", "snapshot"]

_SCOPE_LINK = 253


def move_in(
    former: JsonObject,
    parameters: Parameters,
    target: Netns,
    *,
    host: HostPaths | None = None,
    leases: Leases | None = None,
) -> Attached:
    """Move a link into a namespace under its final name and apply the parameters.

    ``former`` is the result of ``snapshot``. The parameter ``dhcp`` needs ``leases``. Only that parameter and
    ``detect_conflicts`` wait for the network.

    Raises ``LinkMissing``, ``ForeignLink``, or ``DeviceError`` with the step that failed. After a failure the link is
    restored on the host; if that fails too, the error has a note.
    """
    name = parameters.pod_if_name or former["name"]
    if fault := rules.interface_name(name):
        raise DeviceError(f"link {former['name']} cannot go into the pod: {fault}")
    host = host or HostPaths()
    with step(f"attach link {former['name']}"), contextlib.ExitStack() as stack:
        with step(f"open the network namespace of the pod for link {former['name']}"):
            handle = stack.enter_context(netns.opened(target))
        outside = stack.enter_context(Netlink())
        link = _check_on_host(outside, former, parameters)
        # The answer to an ARP probe has no destination address, so it reaches an ipvlan link's parent, not the link.
        probe_on = link.lower if link.kind == "ipvlan" else None
        try:
            with step(f"move link {link.name} into the pod as {name}"):
                if name in link.altnames:
                    outside.delete_altname(link.index, name)
                outside.set_link(link.index, net_ns_fd=handle, ifname=name)
            with Netlink.inside(handle) as inside:
                moved = PodLink(inside, _in_pod(inside, name), former, parameters, target, handle, host.proc, probe_on)
                return _describe(inside, moved.configure(leases))
        except BaseException as error:
            try:
                move_back(former, target, host=host, parameters=parameters, leases=leases)
            except (DeviceError, OSError) as undoing:
                error.add_note(f"and undoing it failed: {undoing}")
            raise


def _check_on_host(outside: Netlink, former: JsonObject, parameters: Parameters) -> LinkInfo:
    link = find_unchanged(outside, former) or identity.require(outside, former["identity"], former["name"])
    if parameters.mac and identity.hangs_on_mac(former["identity"], link):
        raise DeviceError(f"the MAC of link {link.name} cannot be changed: it is known by it alone; leave out mac")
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
        found = identity.find(inside.links(), link.identity)
        return (remnant(link, found), _describe(inside, found)) if found else None


def _in_pod(inside: Netlink, name: str) -> LinkInfo:
    link = inside.link(name)
    if link is None:
        raise DeviceError(f"link {name} vanished from the pod while it was configured")
    return link


def _describe(inside: Netlink, link: LinkInfo) -> Attached:
    with step(f"read link {link.name} in the pod"):
        addresses = inside.addresses(link.index)
    ips = [
        str(ipaddress.ip_interface(f"{entry.get('local', entry['address'])}/{entry['prefixlen']}"))
        for entry in addresses
        if entry["scope"] != _SCOPE_LINK
    ]
    # Inherited and autoconfigured addresses can exceed what a claim's status holds.
    return Attached(interface=link.name, mac=link.mac, ips=tuple(ips[:MAX_ADDRESSES]))
