"""Probes for a link's addresses while the link is still on the host, before its pod has a sandbox.

The link itself asks, from the MAC that it would use in the pod. If it is down, it is brought up for that time, without
ARP and IPv6, so that the node neither answers nor configures itself on it. Meanwhile its *group* marks it, from which
``end_early_probes`` can undo all that after a crash.
"""

import contextlib
import errno
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from dragoman_hookspecs import EarlyProbe, HostPaths, Link, Parameters, ProbeAttempt
from dragoman_kit import netns
from dragoman_kit.host import host_links, identity
from dragoman_kit.netlink import LinkInfo, Netlink, step, sysctl
from dragoman_kit.pod import _arp_budget, _carrier, _conflicts
from dragoman_kit.pod._arp_schedule import Priority

_KINDS = frozenset({None, "macvlan", "ipvlan", "vlan", "veth"})
"""The kinds of link that reach the same wire from the host as from a pod. Hardware has no kind."""
_PROBING, _PROBING_WITH_IPV6_PAUSED = 0x64727000, 0x64727001
"""The groups of a link that is up only for its probe."""


def probe_early(
    target: Link,
    parameters: Parameters,
    attempt: ProbeAttempt,
    *,
    gateways: Sequence[str],
    host: HostPaths,
    gives_up: Callable[[], bool] = _arp_budget.never,
) -> EarlyProbe | None:
    """Probe as ``move_in`` would, and return the result, or None if the link can do that only in its pod.

    Raises ``AddressConflict``, or ``DeviceError`` if the probe has failed or ``gives_up`` waiting for the ARP budget.
    """
    with step(f"detect address conflicts on link {target.name}"), Netlink() as netlink, contextlib.ExitStack() as stack:
        link = netlink.link(target.name)
        if link is None or not identity.matches(target.identity, link) or not _reaches_wire(link, parameters, attempt):
            return None

        hides_mac = attempt.hides_mac and link.kind == "macvlan"
        mac = parameters.mac.lower() if parameters.mac and not hides_mac else link.mac
        host_link = link.lower if link.kind == "ipvlan" else _conflicts.blocking_bridge(netlink, link)
        if not host_link:
            if not _can_become_sender(netlink, link, mac):
                return None
            if not link.up:
                stack.enter_context(_temporarily_up(netlink, link, mac, host.proc))

        sender = host_link or link.index
        required = _conflicts.is_required(parameters, attempt, host_link)
        timeout = _conflicts.carrier_timeout(link, attempt, required=required)
        if not _carrier.wait_for_carrier(netns.own(), sender, timeout):
            return EarlyProbe.NO_CARRIER

        account = _arp_budget.Account(
            target=netns.own(),
            link=replace(link, mac=mac),
            identity=target.identity,
            priority=Priority.PREPARE,
            gives_up=gives_up,
        )
        _conflicts.probe(
            account,
            attempt.addresses or parameters.addresses,
            host_link=host_link,
            required=required,
            likely_routers=_conflicts.drawn_routers(parameters, attempt, gateways),
        )
        if not _carrier.wait_for_carrier(netns.own(), sender, 0):
            raise OSError(errno.ENOLINK, "it has lost its carrier")
        return EarlyProbe.SILENT


def is_up_for_probe(link: LinkInfo) -> bool:
    """Return whether a link of the host is up only for its probe. Hardware then lacks carrier for some seconds."""
    return link.group in (_PROBING, _PROBING_WITH_IPV6_PAUSED)


def end_early_probes(host: HostPaths) -> None:
    """Take down the links that a killed agent has left in the middle of a probe. Raises ``DeviceError``."""
    with step("end interrupted probes"), Netlink() as netlink:
        for link in host_links(netlink):
            if is_up_for_probe(link):
                _take_down(netlink, link, host.proc)


def _reaches_wire(link: LinkInfo, parameters: Parameters, attempt: ProbeAttempt) -> bool:
    """Return whether silence means the same now as it would in the pod."""
    if link.kind not in _KINDS or link.master or not _conflicts.can_probe(link):
        return False
    if link.kind == "veth" and attempt.hides_mac and parameters.mac:
        return False  # A bridge's spoof check passes the other MAC only during the attach.
    # The host's programs may drop the answers, and hardware may need its settings to get carrier.
    return not (parameters.detach_ebpf or (link.kind is None and parameters.ethtool))


def _can_become_sender(netlink: Netlink, link: LinkInfo, mac: str | None) -> bool:
    """Return whether the link can be up with this MAC without any loss for the host, also in a crash."""
    if link.up:
        return mac == link.mac
    is_disposable = identity.tag_of(link) is not None and not link.passthru
    return is_disposable or (mac == link.mac and not link.group and not netlink.addresses(link.index))


@contextlib.contextmanager
def _temporarily_up(netlink: Netlink, link: LinkInfo, mac: str | None, proc: Path) -> Iterator[None]:
    """Bring a link up with this MAC for the block, and take it down again."""
    switch = proc / "sys/net/ipv6/conf" / link.name / "disable_ipv6"
    pauses_ipv6 = switch.exists() and switch.read_text().strip() == "0"
    marked = replace(link, group=_PROBING_WITH_IPV6_PAUSED if pauses_ipv6 else _PROBING)

    netlink.set_link(link.index, group=marked.group)
    try:
        if pauses_ipv6:
            sysctl.write(proc, "ipv6", link.name, {"disable_ipv6": "1"})
        if mac != link.mac:
            netlink.set_link(link.index, address=mac)
        netlink.set_link(link.index, flags=_conflicts.IFF_NOARP, change=_conflicts.IFF_NOARP)
        netlink.set_link(link.index, up=True)
        yield
    finally:
        _take_down(netlink, marked, proc)
        if mac != link.mac:
            netlink.set_link(link.index, address=link.mac)


def _take_down(netlink: Netlink, link: LinkInfo, proc: Path) -> None:
    netlink.set_link(link.index, up=False)
    switch = proc / "sys/net/ipv6/conf" / link.name / "disable_ipv6"
    # With a read-only /proc/sys, IPv6 was never paused.
    if link.group == _PROBING_WITH_IPV6_PAUSED and switch.exists() and switch.read_text().strip() != "0":
        sysctl.write(proc, "ipv6", link.name, {"disable_ipv6": "0"})
    netlink.set_link(link.index, flags=0, change=_conflicts.IFF_NOARP, group=0)
