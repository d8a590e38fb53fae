"""Keeps the source check's nftables rules for one link in line with the link's MAC and addresses.

A link has up to three tables. One in the pod checks the frames that the link sends. One on the node checks them again,
if the link has a veth peer or a VLAN parent there. A third, in the pod, drops the pod's own router advertisements
before they loop back to it.

The *source check* lets a pod send only with its own MAC and addresses. The link's ``Plan`` says where the check runs:
``outside`` is the index of the node's link, and ``outside_only`` means that the pod controls its own network namespace,
so that neither rules nor addresses in there can be trusted. A *hook* attaches a table to a link, by the link's name.
"""

import contextlib
import threading
from collections import Counter
from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import NamedTuple

import msgspec

from dragoman_hookspecs import Attachment, DeviceError
from dragoman_kit.netlink import Netlink
from dragoman_kit.pod import announce
from dragoman_policy._nftables import Nftables
from dragoman_policy._source_check import links
from dragoman_policy._source_check.links import ObservedLink
from dragoman_policy._source_check.plan import Plan
from dragoman_policy._source_check.rules import Forwarded, SourceAddresses, frame_rules, loopback_rules
from dragoman_policy._source_check.table import EGRESS, INGRESS, POSTROUTING, Hook, Table, Wanted

_frame_rules = lru_cache(maxsize=8)(frame_rules)
"""The steps of one attach ask for the same rules several times."""


class _State(NamedTuple):
    """The facts about a link from which its rules are built."""

    own: SourceAddresses
    """The MACs and addresses with which the pod may send."""
    present: Mapping[str, int]
    """The indexes of the hooked links that are in the pod, by name."""
    link_index: int | None
    """The link's index in the pod. None if it is not there, or is checked only on the node."""


class LinkCheck:
    """The source check of one link.

    The caller holds ``lock``. Methods raise ``DeviceError``, or ``FileNotFoundError`` once the pod is gone.
    """

    def __init__(self, link: Attachment, nftables: Nftables, prefix: str) -> None:
        self.lock = threading.Lock()
        self.link = link
        self.plan = msgspec.convert(link.plan, Plan)
        self._nftables = nftables

        name = f"{prefix}{link.id[:16]}"
        self._inside = Table(link.netns, "netdev", name)
        self._loopback = Table(link.netns, "inet", name)
        self._outside = Table(pod=None, family="netdev", name=name)

        self._devices = {link.interface}
        """The names to hook. A bond's member stays here while it is lost, so that it is checked when it returns."""
        self._written: _State | None = None
        """What this agent has last written the rules for."""
        self._verified: object = None
        """The node link's name and the tables' generations when the rules were last found intact.

        While these stay the same, the rules are not read again, which would cost ten times as much.
        """

    @property
    def is_written(self) -> bool:
        """Whether this agent has brought the rules up to date."""
        return self._written is not None

    def write(self, *, follow: bool, repair: bool) -> None:
        """Bring the rules up to date.

        With ``follow``, the rules adopt the link's present MAC and addresses. Without it, they keep the ones they have.

        With ``repair``, the tables are always compared and rewritten. Without it, that happens only if the link has
        changed, so that damage to the rules is reported before it is undone.
        """
        observed = self._observe()
        before = self._written
        state = self._state(observed)
        if before and not follow:
            state = state._replace(own=before.own)

        if repair or state != before:
            self._verified = None
            for table, wanted in self._wanted(state, self._outside_name()):
                table.write(self._nftables, wanted)
            self._written = state

        if observed and before:
            self._announce(observed, state.own, before.own)

    def damage(self) -> str:
        """Return what somebody else has done to the rules, or ""."""
        outside = self._outside_name()
        tables = (self._inside, self._outside) if outside else (self._inside,)
        circumstances = (outside, [table.generation() for table in tables])
        if circumstances == self._verified:
            return ""

        state = self._written or self._state(self._observe())
        for table, wanted in self._wanted(state, outside):
            installed = table.read()
            place = "in the pod" if table.pod else "on the node"
            if not installed.comments:
                return f"its source check {place} was removed"
            # Rules are compared, by their comments, only if this agent has written them. The previous agent's rules
            # may be for other addresses, or of another release.
            lacks_hook = not wanted.hooks <= installed.hooks
            has_other_rules = self.is_written and installed.comments != wanted.comments
            if lacks_hook or has_other_rules:
                return f"its source check {place} was changed"
        self._verified = circumstances
        return ""

    def remove(self, *, has_pod: bool) -> None:
        """Remove the rules."""
        if self.plan.outside:
            self._outside.remove()
        if has_pod:
            self._inside.remove()
            self._loopback.remove()

    def dropped(self) -> Mapping[str, int]:
        """Return the dropped frames by reason. This needs no lock."""
        tables = [self._inside, self._loopback]
        if self.plan.outside:
            tables.append(self._outside)

        total = Counter[str]()
        for table in tables:
            total.update(table.counters())
        return total

    def _observe(self) -> ObservedLink | None:
        """Return what the kernel shows of the link, or None if it is not in the pod or is checked only on the node."""
        if self.plan.outside_only:
            return None
        with _as_device_error():
            return links.observe(self.link)

    def _state(self, observed: ObservedLink | None) -> _State:
        """Return the link's state, from what Dragoman has assigned to it and what the kernel shows."""
        # What Dragoman assigns counts before it is on the link, or the kernel's first announcements would be lost.
        # The MAC that the link had on the host counts only while the kernel does not show its present one.
        assigned = links.assigned(self.link, None if observed else self.plan.mac)
        if self.plan.outside_only:
            # The pod's addresses are not read, so derive its IPv6 link-local address from its MAC.
            addresses = assigned.addresses.union(map(links.link_local, assigned.macs))
            return _State(SourceAddresses(assigned.macs, addresses), present={}, link_index=None)
        if observed is None:
            return _State(assigned, present={}, link_index=None)

        self._devices |= {link.name for link in (observed.link, *observed.members)}
        present = {name: index for name, index in observed.indexes.items() if name in self._devices}
        # An IPv4 address that Dragoman has not assigned is taken for the one from DHCP.
        has_lease = any(":" not in address for address in observed.own.addresses - assigned.addresses)
        own = SourceAddresses(
            assigned.macs | observed.own.macs,
            assigned.addresses | observed.own.addresses,
            awaits_lease=assigned.awaits_lease and not has_lease,
        )
        return _State(own, present, observed.link.index)

    def _wanted(self, state: _State, outside: str) -> Iterator[tuple[Table, Wanted]]:
        """Yield each table that the link needs, with its content. ``outside`` is the name of the node's link, or ""."""
        allowed = self.link.parameters
        addresses = self.link.record.allocation.parameters.addresses
        forwarded = Forwarded(tuple(self.plan.routed), addresses) if self.plan.routed else None
        if not self.plan.outside_only:
            hooks = {Hook(EGRESS, name) for name in state.present}
            expected = {Hook(EGRESS, name) for name in self._devices}
            chains = _frame_rules(state.own, allowed, None, forwarded)
            yield self._inside, Wanted(chains=chains, hooks=hooks, expected=expected)
        if outside:
            # The pod's frames arrive at a veth peer, but leave through a VLAN's parent.
            hook = Hook(INGRESS if self.plan.vlan is None else EGRESS, outside)
            yield (
                self._outside,
                Wanted(chains=_frame_rules(state.own, allowed, self.plan.vlan, forwarded), hooks={hook}),
            )
        if state.link_index and not allowed.router:
            yield self._loopback, Wanted(chains=loopback_rules(state.link_index), hooks={Hook(POSTROUTING)})

    def _outside_name(self) -> str:
        """Return the present name of the node's link on which the pod's frames are checked, or ""."""
        if not self.plan.outside:
            return ""
        with _as_device_error(), Netlink() as netlink:
            link = netlink.link_at(self.plan.outside)
        return link.name if link else ""  # the pod's link has gone with it

    def _announce(self, observed: ObservedLink, own: SourceAddresses, before: SourceAddresses) -> None:
        """Repeat the announcements that were dropped because the rules learnt of an address or MAC after the link."""
        parameters = self.link.record.allocation.parameters
        is_ipv4_off = parameters.interface_sysctl_ipv4.get("arp_notify") == "0"
        is_ipv6_off = parameters.interface_sysctl_ipv6.get("ndisc_notify") == "0"

        # After a change of the MAC, all addresses are announced again.
        known = before.addresses if observed.link.mac in before.macs else frozenset()
        fresh = []
        for ip in sorted(observed.usable & (own.addresses - known)):
            is_turned_off = is_ipv6_off if ":" in ip else is_ipv4_off
            if not is_turned_off:
                fresh.append(ip)
        if fresh and observed.link.up:
            with contextlib.suppress(OSError):  # the link may go down or leave meanwhile
                announce(self.link.netns, observed.link, fresh, router=bool(parameters.forwarding))


@contextlib.contextmanager
def _as_device_error() -> Iterator[None]:
    try:
        yield
    except FileNotFoundError:
        raise
    except OSError as error:
        raise DeviceError(f"cannot read the link: {error.strerror}") from error
