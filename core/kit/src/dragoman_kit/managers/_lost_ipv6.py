"""Gives a stacked link its IPv6 configuration back after its MTU has been below 1280.

Below that MTU the kernel removes IPv6 from a link. Above it, IPv6 starts again with the namespace's default sysctls,
and without addresses, routes or neighbours. An ipvlan link keeps its IPv6 unless its carrier changes during the dip.

While IPv6 is gone, ``Attached.ips`` lacks its addresses, and ``Attached.state`` keeps them. A dip may also be over
before anybody looks. It then shows in that the link has neither its addresses nor its sysctls, whereas a workload that
has only removed the addresses still has the sysctls. That is checked at the agent's start, and after any dip on the
host.
"""

import contextlib
import logging
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

from dragoman_hookspecs import Allocation, Attached, DeviceError, Problem, Record, Verified
from dragoman_hookspecs.rules import MTU_MIN_IPV6
from dragoman_kit import netns
from dragoman_kit.netlink import sysctl
from dragoman_kit.netlink._link_snapshot import as_snapshot
from dragoman_kit.pod import _links, _mtu
from dragoman_kit.pod._attached import find_attached
from dragoman_kit.pod._created import open_pod
from dragoman_kit.pod._pod_link import PodLink

_DUE = "ipv6ToRestore"
"""The key in ``Attached.state``. Its value is the IPv6 part of ``Attached.ips`` before the dip."""


def uses_ipv6(record: Record) -> bool:
    """Return whether a link's parameters give it IPv6 addresses, routes, neighbours or sysctls."""
    parameters = record.allocation.parameters
    routes = (f"{route.destination}{route.gateway}" for route in parameters.routes)
    texts = (*parameters.addresses, *routes, *(neighbour.address for neighbour in parameters.neighbours))
    own = tuple(f"net.ipv6.{part}.{name}." for part in ("conf", "neigh") for name in ("IFNAME", parameters.pod_if_name))
    has_sysctls = parameters.interface_sysctl_ipv6 or any(name.startswith(own) for name in parameters.pod_sysctls)
    return bool(has_sysctls) or any(":" in text for text in texts)


class LostIpv6:
    """Follows the IPv6 of one manager's attached links. No method raises because of one pod.

    ``tag`` names a link. The argument ``dip`` is ``ParentMtus.last_dip``, taken before the link is read.
    """

    def __init__(self, proc: Path, tag: Callable[[Allocation], str], logger: logging.Logger) -> None:
        self._proc = proc
        self._tag = tag
        self._logger = logger
        self._intact_after: dict[str, float] = {}
        """For each link, the last dip after which it was found with its IPv6, or got it back."""

    def forget(self, allocation: Allocation) -> None:
        """Stop following a link."""
        self._intact_after.pop(self._tag(allocation), None)

    def verified(self, record: Record, result: Verified, dip: float) -> Verified:
        """Add to a verification that the link lacks its IPv6: as a problem during the dip, and as drift after it."""
        attached, tag = result.attached or record.attached, self._tag(record.allocation)
        has_sysctls = record.allocation.parameters.forwarding is not None or record.safeguards.no_advertised_default
        has_settings = has_sysctls or uses_ipv6(record)
        if attached is None or result.lost or not has_settings:
            return result
        mtu = attached.mtu or _mtu.recorded(record)
        is_low, is_due = mtu < MTU_MIN_IPV6, _DUE in attached.state
        if not (is_low or is_due) and self._intact_after.get(tag) == dip:
            return result

        with contextlib.suppress(OSError, DeviceError), self._opened(record) as pod_link:
            if pod_link is None:
                return result
            present = _links.describe(pod_link.netlink, pod_link.link).ips
            awaits_restore = is_due and tag not in self._intact_after
            is_lost = awaits_restore or (is_low and not pod_link.has_ipv6()) or _was_reset(pod_link, present)
            if is_due or is_lost:
                attached = _with_ips(attached, present, is_lost=is_lost)
                result = replace(result, attached=None if attached == record.attached else attached)

            if not (is_lost or is_low):
                self._intact_after[tag] = dip
                return result

            self.forget(record.allocation)
            if not is_low:
                drift = f"an MTU below {MTU_MIN_IPV6} has removed the IPv6 configuration of {attached.interface}"
                result = replace(result, drift=(*result.drift, drift))
            elif is_lost and uses_ipv6(record) and not result.drift:  # With drift, the MTU is about to rise.
                result = replace(result, problems=(*result.problems, _problem(record, attached.interface, mtu)))
        return result

    def restore(self, record: Record, dip: float) -> None:
        """Apply the IPv6 parameters again, if a verification has missed them and the link's MTU allows it."""
        attached = record.attached
        if attached is None or _DUE not in attached.state:
            return
        try:
            with self._opened(record) as pod_link:
                if pod_link and pod_link.link.mtu >= MTU_MIN_IPV6:
                    pod_link.restore_ipv6([*attached.ips, *attached.state[_DUE]])
                    self._intact_after[self._tag(record.allocation)] = dip
        except (OSError, DeviceError) as error:
            self._logger.warning("device %s cannot get its IPv6 back: %s", record.allocation.device.name, error)

    @contextlib.contextmanager
    def _opened(self, record: Record) -> Iterator[PodLink | None]:
        """Yield the link, or None if it is gone or is a port of a bond or of a virtual machine's bridge."""
        if not (record.netns and record.attached and record.snapshot):
            yield None
            return
        parameters, snapshot = record.allocation.parameters, as_snapshot(record.snapshot)
        gateways = record.addresses.gateways if record.addresses else ()
        with open_pod(record.netns) as pod:
            link = find_attached(pod.netlink.links(), record.attached.interface, record).link if pod else None
            if pod is None or link is None or (link.master and not parameters.vrf):
                yield None
            else:
                pod_link = PodLink(pod.netlink, link, snapshot, parameters, pod.target, pod.handle, self._proc, None)
                yield replace(pod_link, gateways=gateways, safeguards=record.safeguards)


def _was_reset(pod_link: PodLink, present: tuple[str, ...]) -> bool:
    """Return whether the link has none of its IPv6 addresses, and none of the sysctls that differ from the defaults."""
    addresses = {f"{entry['local']}/{entry['prefixlen']}" for entry in pod_link.ipv6_addresses()}
    if not addresses.isdisjoint(present):
        return False
    with netns.entered(pod_link.handle):
        of_pod = pod_link.ipv6_pod_sysctls().items()
        written = pod_link.ipv6_sysctls() | {
            name.rpartition(".")[2]: value for name, value in of_pod if ".conf." in name
        }
        # The kernel sets these two by the kind of link.
        leaves = {leaf: value for leaf, value in written.items() if leaf not in ("mtu", "accept_dad")}
        still_set = sysctl.still_set(pod_link.proc, "ipv6", pod_link.link.name, leaves)
    return bool(addresses or still_set) and not any(still_set.values())


def _with_ips(attached: Attached, present: tuple[str, ...], *, is_lost: bool) -> Attached:
    """Return the attached state with only those of its IPv6 addresses that are ``present``."""
    state = dict(attached.state)
    given = state.pop(_DUE, [ip for ip in attached.ips if ":" in ip])
    ips = (*(ip for ip in attached.ips if ":" not in ip), *(ip for ip in given if ip in present))
    return replace(attached, ips=ips, state=state | {_DUE: given} if is_lost else state)


def _problem(record: Record, interface: str, mtu: int) -> Problem:
    parent = record.allocation.device.attributes.get("parentIfName", "its parent")
    return Problem(
        reason=_mtu.LOWERED,
        message=f"{interface} has no IPv6, because its MTU {mtu} is below {MTU_MIN_IPV6}",
        advice=f"raise the MTU of {parent}, or of {interface} if the pod has lowered it; IPv6 then returns",
    )
