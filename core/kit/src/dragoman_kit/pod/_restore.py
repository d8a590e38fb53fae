"""Return a link from a pod to the host and restore its *snapshot*: the record of its state before it left the host.

The pod may have renamed the link, so it is found by its *identity*, such as its PCI address. A link that Dragoman
created has the identity ``tag:…``, after the tag in its alias. ``outside`` is a netlink handle on the host, and
``inside`` one in the pod.
"""

import contextlib
import errno
import logging
import time
from collections.abc import Iterable
from dataclasses import replace
from typing import Any, Final

from dragoman_hookspecs import DeviceError, ForeignLink, HostPaths, JsonObject, Netns, Parameters
from dragoman_kit import hardware, netns
from dragoman_kit.hardware import _driver_settings
from dragoman_kit.host import _host_routes, _lifetimes, _network_daemons, identity
from dragoman_kit.host._snapshot import find_unchanged
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, _configure, _ebpf, step, sysctl
from dragoman_kit.netlink._configure import noting
from dragoman_kit.netlink._link_snapshot import LinkSnapshot, as_snapshot
from dragoman_kit.netlink._linkinfo import SETTABLE_FLAGS
from dragoman_kit.pod import _inherited, _shaping
from dragoman_kit.pod._dhcp.leases import Leases
from dragoman_kit.pod._routing import changes

SPARE_NAME = "dragoman%d"
"""The name of a returning link whose own name is taken. The kernel fills in a free number."""

_HARDWARE_SECONDS = 2.0
"""How long one call waits for hardware to reappear on the host."""
_POLL_SECONDS = 0.05
_ATTRIBUTES: Final = (
    "mtu", "mac", "broadcast", "alias", "flags", "group", "queue_length", "linkmode", "proto_down", "gso_max_segs",
)  # fmt: skip
"""The keys of a snapshot that are plain attributes of the link, in the order in which they are restored."""
_STACKED_KINDS = frozenset({"vlan", "macvlan", "macvtap", "ipvlan", "ipvtap", "macsec"})

_log = logging.getLogger(__name__)


def move_back(
    former: LinkSnapshot | JsonObject,
    target: Netns | None,
    *,
    host: HostPaths | None = None,
    parameters: Parameters | None = None,
    leases: Leases | None = None,
) -> bool:
    """Move a link to the host and restore everything in its snapshot, ``former``. Return False if the link is gone.

    The link is found by its identity in ``target``, or on the host, where the kernel puts hardware when a namespace is
    destroyed. If the ``parameters`` and ``leases`` that ``move_in`` got are passed, the link's rules, VRF and DHCP
    lease are removed too. If NetworkManager or systemd-networkd had configured the link, that daemon first gets the
    chance to configure it again, which can take some seconds.
    A link that Dragoman created replaces a host link with the same name and tag.

    Raises ``DeviceError`` if hardware has not reappeared yet, or if a setting could not be restored (all others are).
    Raises ``ForeignLink`` if another link has taken the name; ours is then restored under a spare name. Both can be
    retried.
    """
    snapshot = as_snapshot(former)
    with step(f"bring link {snapshot['name']} back to the host"), Netlink() as outside:
        if leases and parameters and parameters.dhcp:
            leases.release(snapshot["identity"], target)
        if target is not None:
            _fetch(outside, snapshot, target, parameters)
        link = _on_host(outside, snapshot, host or HostPaths())
        if link is not None:
            _restore(outside, link, snapshot, host or HostPaths(), parameters)
    return link is not None


def _fetch(outside: Netlink, snapshot: LinkSnapshot, target: Netns, parameters: Parameters | None) -> None:
    """Move the link from the pod to the host, if both are still there, and undo its other changes in the pod."""
    with contextlib.ExitStack() as stack:
        try:
            handle = stack.enter_context(netns.opened(target))
        except FileNotFoundError:
            return
        home = stack.enter_context(netns.opened(netns.own()))
        # Equal cookies (the kernel's IDs of namespaces) mean that the target is the host itself.
        if netns.cookie(home) == netns.cookie(handle):
            return

        inside = stack.enter_context(Netlink.inside(handle))
        links = inside.links()
        if link := _among(links, snapshot):
            with step(f"move link {link.name} back to the host as {snapshot['name']}"):
                _delete_stacked(inside, link, links)
                _driver_settings.restore_link_modes(inside, link, snapshot)
                _delete_copy(outside, snapshot)
                _move_to_host(outside, inside, link, home, snapshot)
        if parameters:
            undo_shared(inside, snapshot["identity"], parameters, _inherited.rules(snapshot, parameters))


def undo_shared(inside: Netlink, identity_: str, parameters: Parameters, inherited_rules: Iterable[Entry] = ()) -> None:
    """Undo the changes that a link's parameters made elsewhere in its pod, such as rules. The link has already left."""
    if parameters.rate_limit:
        _shaping.undo(inside, identity_)
    changes.undo(inside, parameters, inherited_rules)


def _delete_stacked(inside: Netlink, link: LinkInfo, links: Iterable[LinkInfo]) -> None:
    """Delete the links that the pod created on top. They would stay connected while the next pod has the link."""
    for other in links:
        if other.lower == link.index and other.kind in _STACKED_KINDS and identity.tag_of(other) is None:
            with contextlib.suppress(OSError):
                inside.delete_link(other.index)


def _delete_copy(outside: Netlink, snapshot: LinkSnapshot) -> None:
    """Delete a second link with the same name and tag on the host.

    Such a copy exists if the ledger missed that the link is in a pod: the manager then finds no link on the host, and
    creates it again.
    """
    other = outside.link(snapshot["name"]) if snapshot["identity"].startswith("tag:") else None
    if other and identity.matches(snapshot["identity"], other):
        outside.delete_link(other.index)


def _move_to_host(outside: Netlink, inside: Netlink, link: LinkInfo, home: int, snapshot: LinkSnapshot) -> None:
    """Move the link to the host, under a spare name if its own is taken. ``home`` is the fd of the host's namespace."""
    name = SPARE_NAME if outside.link(snapshot["name"]) else snapshot["name"]
    for altname in link.altnames:
        # An alternative name that is in use on the host would block the move. The kernel drops such a name too when it
        # returns a link from a destroyed namespace.
        if altname == snapshot["name"] or outside.link(altname):
            inside.delete_altname(link.index, altname)
    try:
        inside.set_link(link.index, net_ns_fd=home, ifname=name)
    except FileExistsError:
        # The name was taken meanwhile. The kernel may still have moved the link, without renaming it.
        if _find(inside, snapshot):
            inside.set_link(link.index, net_ns_fd=home, ifname=SPARE_NAME)


def _on_host(outside: Netlink, snapshot: LinkSnapshot, host: HostPaths) -> LinkInfo | None:
    """Find the link on the host. Hardware reappears there some time after its namespace was deleted."""
    if link := find_unchanged(outside, snapshot):
        return link

    deadline = time.monotonic() + _HARDWARE_SECONDS
    while True:
        # Checked first, so that a link that arrives between the two calls is not taken for gone.
        away = _is_away(snapshot, host)
        link = _find(outside, snapshot)
        if link or away is False:  # Only a link that is away, or may be (None), is worth waiting for.
            return link
        if time.monotonic() >= deadline:
            break
        time.sleep(_POLL_SECONDS)

    if away:
        address = snapshot["identity"].partition(":")[2]
        raise DeviceError(f"link {snapshot['name']} ({address}) is not back on the host yet; will retry")
    return None


def _is_away(snapshot: LinkSnapshot, host: HostPaths) -> bool | None:
    """Return whether the link may still exist in another namespace; None if the snapshot gives no way to check."""
    if device := snapshot.get("device"):
        return hardware.has_link_elsewhere(host.sys, device)
    # A virtual link has a kind, and is destroyed with its namespace.
    if snapshot["kind"] is not None:
        return False
    identity_type, _, address = snapshot["identity"].partition(":")
    if identity_type != "pci":
        return None
    # PCI hardware has a link somewhere as long as a driver is bound to it.
    return (host.sys / "bus/pci/devices" / address / "driver").exists()


def _find(netlink: Netlink, snapshot: LinkSnapshot) -> LinkInfo | None:
    return _among(identity.candidates(netlink, snapshot["identity"]), snapshot)


def _among(links: Iterable[LinkInfo], snapshot: LinkSnapshot) -> LinkInfo | None:
    # A VLAN or ipvlan link has its parent's MAC, and must not be mistaken for the parent while that is away.
    return identity.find(
        (link for link in links if link.kind == snapshot["kind"]), snapshot["identity"], snapshot["mac"]
    )


def _restore(
    outside: Netlink, link: LinkInfo, snapshot: LinkSnapshot, host: HostPaths, parameters: Parameters | None
) -> None:
    """Restore the snapshot on a link that is on the host. A step that fails does not stop the others."""
    failures: list[str] = []
    has_own_name = _rename(outside, link, snapshot)
    if not has_own_name and parameters and link.name == parameters.pod_if_name:
        # The kernel has returned the link under the name that it had in the pod. That may be the host name of another
        # link that is about to return, so free the name.
        outside.set_link(link.index, up=False)
        outside.set_link(link.index, ifname=SPARE_NAME)
    name = snapshot["name"] if has_own_name else _find_name(outside, snapshot)
    link = replace(link, name=name)

    # The eBPF programs come first, because an XDP program limits the MTU, the channels and the features.
    if "programs" in snapshot:
        with noting(failures, "detach the pod's eBPF programs"):
            programs = (_ebpf.Program(*program) for program in snapshot["programs"])
            # Programs that the parameter detachEbpf has removed stay removed.
            was_detached = parameters is not None and parameters.detach_ebpf
            _ebpf.restore_programs(outside, link, programs, reattach=not was_detached)

    _restore_attributes(outside, link, snapshot, failures)
    _restore_altnames(outside, link, snapshot, failures)
    with noting(failures, f"make it a port of {snapshot['master']}"):
        _enslave(outside, link, snapshot["master"])
    unfinished = _driver_settings.restore(outside, link, snapshot, last_attempt=False)
    for family, leaves in snapshot["sysctls"].items():
        for leaf, value in leaves.items():
            with noting(failures, f"set net.{family}.conf.{name}.{leaf}"):
                sysctl.write(host.proc, family, name, {leaf: value})

    # A network daemon that takes the link brings it up and adds most addresses and routes. Otherwise that is done here.
    left_by_daemon = _offer_to_daemon(outside, link, snapshot)
    if left_by_daemon is None:
        _restore_up_state(outside, link, snapshot, failures)

    # The driver's settings get a second pass: some depend on later ones or need the link up, and the driver igb
    # rebuilds its RSS (receive-side scaling) table when the link comes up.
    if unfinished or snapshot.get("driver"):
        failures += _driver_settings.restore(outside, link, snapshot, last_attempt=True)

    if left_by_daemon is None:
        _restore_network(outside, link, snapshot, failures)
    else:
        _add_the_rest(outside, link, left_by_daemon)

    if failures:
        raise DeviceError(f"link {snapshot['name']} is back on the host, but Dragoman cannot {'; '.join(failures)}")
    # A link that Dragoman created is found by its tag, so it may keep the spare name.
    if not has_own_name and not snapshot["identity"].startswith("tag:"):
        raise ForeignLink(
            f"link {snapshot['name']} is back on the host as {name}: a foreign link has taken its name; rename that one"
        )


def _restore_attributes(outside: Netlink, link: LinkInfo, snapshot: LinkSnapshot, failures: list[str]) -> None:
    """Restore the attributes that differ, and only those: a VF's driver may be forbidden to set a MAC.

    Older snapshots lack some keys.
    """
    for key in _ATTRIBUTES:
        value = snapshot.get(key)
        if value is None:
            continue
        wanted = str(value).lower() if key == "mac" else value
        if getattr(link, key) == wanted:
            continue
        with noting(failures, f"set {key} to {value}"):
            try:
                outside.set_link(link.index, **_change(key, value))
            except OSError as error:
                # Ignore a created link that does not support setting its MAC, because no pod can have changed that
                # MAC either. It differs because an ipvlan link follows its parent's MAC.
                has_fixed_mac = key == "mac" and error.errno == errno.EOPNOTSUPP
                # Its parent may also have a smaller MTU by now. The next attach sets what is possible then.
                exceeds_parent = key == "mtu" and error.errno in (errno.EINVAL, errno.ERANGE)
                if not ((has_fixed_mac or exceeds_parent) and snapshot["identity"].startswith("tag:")):
                    raise

    sizes: JsonObject = snapshot.get("offload_sizes", {})
    if any(size != getattr(link, key) for key, size in sizes.items()):
        with noting(failures, "restore its GSO and GRO sizes"):
            outside.set_link(link.index, **sizes)


def _offer_to_daemon(outside: Netlink, link: LinkInfo, snapshot: LinkSnapshot) -> LinkSnapshot | None:
    """Offer the link to the network daemon that had configured it.

    Return the part of the snapshot that is left to restore, or None if no daemon takes the link.
    """
    if not _network_daemons.has_configured(snapshot):
        return None
    # If the link was found up, the daemon has taken it already. Renaming took it down, and the daemon does not bring it
    # up a second time.
    if link.up:
        outside.set_link(link.index, up=True)
    return _network_daemons.hand_over(outside, link.index, snapshot)


def _restore_up_state(outside: Netlink, link: LinkInfo, snapshot: LinkSnapshot, failures: list[str]) -> None:
    """Bring the link up or down, as it was in the snapshot."""
    if dead_hops := snapshot.get("dead_hops"):
        # These are hops of multipath routes that were unusable in the snapshot. The kernel accepts a hop only over a
        # link that is up. They carried no traffic, so a failure is not worth a retry.
        with contextlib.suppress(OSError):
            outside.set_link(link.index, up=True)
            _restore_network(outside, link, snapshot | {"routes": dead_hops}, failures=[])
    with noting(failures, f"bring it {'up' if snapshot['up'] else 'down'}"):
        outside.set_link(link.index, up=snapshot["up"])


def _add_the_rest(outside: Netlink, link: LinkInfo, rest: LinkSnapshot) -> None:
    """Add the addresses, routes and neighbours that the network daemon does not configure.

    Failures are only logged: these may not fit the addresses that the daemon has set, and a retry would not help.
    """
    failures: list[str] = []
    _restore_network(outside, link, rest, failures)
    if failures:
        _log.warning("link %s is back with its network daemon, but Dragoman cannot %s", link.name, "; ".join(failures))


def _restore_network(outside: Netlink, link: LinkInfo, snapshot: LinkSnapshot, failures: list[str]) -> None:
    """Add the snapshot's addresses, routes and neighbours, with their lifetimes reduced by the time that has passed."""
    snapshot = _lifetimes.aged(snapshot)
    for entry in snapshot["addresses"]:
        with noting(failures, f"add address {entry['address']}/{entry['prefixlen']}"):
            _configure.add_address(outside, link.index, entry, detect_duplicates=True)
    _host_routes.restore(outside, link.index, snapshot, failures)
    for entry in (*snapshot["neighbours"], *snapshot.get("proxies", ())):
        with noting(failures, f"add neighbour {entry['dst']}"):
            _configure.add_neighbour(outside, link.index, entry)


def _rename(outside: Netlink, link: LinkInfo, snapshot: LinkSnapshot) -> bool:
    """Give the link its name on the host. Return False if another link has that name."""
    if link.name == snapshot["name"]:
        return True
    other = outside.link(snapshot["name"])
    if other and other.index != link.index:
        return False
    if link.up:
        # Before Linux 6.2 a link cannot be renamed while it is up.
        outside.set_link(link.index, up=False)
    for entry in snapshot["addresses"]:
        # An earlier attempt may have restored them already, and a rename would change their labels.
        with contextlib.suppress(OSError):
            outside.delete_address(entry | {"index": link.index})
    with contextlib.suppress(FileExistsError):
        outside.set_link(link.index, ifname=snapshot["name"])
        return True
    return False


def _restore_altnames(outside: Netlink, link: LinkInfo, snapshot: LinkSnapshot, failures: list[str]) -> None:
    wanted = snapshot.get("altnames", link.altnames)
    for name in set(link.altnames) - set(wanted):
        with noting(failures, f"remove alternative name {name}"):
            outside.delete_altname(link.index, name)
    for name in wanted:
        if outside.link(name) is None:
            with noting(failures, f"add alternative name {name}"), contextlib.suppress(FileExistsError):
                outside.add_altname(link.index, name)


def _change(key: str, value: Any) -> JsonObject:
    """Return the arguments of ``set_link`` that restore one attribute of a snapshot."""
    if key == "flags":
        return {"flags": value, "change": SETTABLE_FLAGS}
    netlink_keys = {"mac": "address", "alias": "ifalias", "queue_length": "txqlen"}
    return {netlink_keys.get(key, key): value}


def _enslave(outside: Netlink, link: LinkInfo, name: str | None) -> None:
    if name and (master := outside.link(name)) and master.index != link.master:
        outside.set_link(link.index, master=master.index)


def _find_name(outside: Netlink, snapshot: LinkSnapshot) -> str:
    link = _find(outside, snapshot)
    return link.name if link else snapshot["name"]
