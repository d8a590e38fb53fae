"""Gives a stacked link its MTU back after its parent has changed it.

When a parent goes from 9000 to 1500 and back, the kernel lowers the links on it to 1500, and leaves them there. An
ipvlan link instead takes every new MTU of its parent, even one above its parameter ``mtu``.

A workload may change its own MTU, and that must stay. So a change counts as the parent's only if the link's new MTU is
one that the parent has had since the link was last seen. The MTU to return to, here 9000, is then stored in
``Attached.state``. A dip that begins and ends while no agent runs leaves no such evidence, and is only reported. The
exception is a link that uses IPv6 and is found below 1280, which no workload would choose.
"""

import contextlib
import logging
import socket
import threading
import time
import weakref
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from dragoman_hookspecs import Allocation, Attached, DeviceError, Problem, Record, Verified
from dragoman_hookspecs.rules import MTU_MIN_IPV6
from dragoman_kit import titles
from dragoman_kit.managers._lost_ipv6 import uses_ipv6
from dragoman_kit.netlink import LinkInfo, Netlink, parse_link, step
from dragoman_kit.netlink._subscription import DELLINK, LINKS, Subscription
from dragoman_kit.pod import _mtu

_DUE = "mtuToRestore"
"""The key in ``Attached.state``."""
_FAMILY_OFFSET = 16


class Lower(NamedTuple):
    """What a stacked link sits on."""

    link: LinkInfo
    """The parent, or the VLAN link on it."""
    limit: LinkInfo
    """The link whose MTU is the most that it can get: the parent if Dragoman has created ``link``, else ``link``."""
    on_raised: Callable[[], None] = lambda: None
    """Called after ``link`` was raised."""

    def make_room(self, netlink: Netlink, mtu: int) -> None:
        """Raise a VLAN link that Dragoman has created, if ``mtu`` needs that. Raises ``OSError``."""
        if self.link.mtu < min(mtu, self.limit.mtu):
            netlink.set_link(self.link.index, mtu=self.limit.mtu)
            self.on_raised()


@dataclass(slots=True)
class _LinkHistory:
    latest: int
    changes: dict[int, int] = field(default_factory=dict)
    """For each MTU, the number of the last event that shows that the link had it."""


class _History:
    """The MTUs that the host's links have had, from the kernel's events. A dip may be over between two looks."""

    def __init__(self) -> None:
        self._events = Subscription(LINKS)
        self.close = weakref.finalize(self, self._events.close)
        self._links: dict[int, _LinkHistory] = {}
        self._count = 0
        self.last_dip = time.monotonic()

    def catch_up(self) -> int:
        """Read the queued events, and return the number of the last."""
        for event in self._events.pending():
            if event is None:  # Deletions may have been lost too.
                self._links.clear()
                self.last_dip = time.monotonic()
            elif event.message[_FAMILY_OFFSET] == socket.AF_UNSPEC:  # Others are a bridge's messages about its ports.
                link = parse_link(event.message)
                self._count += 1
                history = self._links.setdefault(link.index, _LinkHistory(link.mtu))
                if min(history.latest, link.mtu) < MTU_MIN_IPV6:
                    self.last_dip = time.monotonic()
                history.changes |= dict.fromkeys((history.latest, link.mtu), self._count)
                history.latest = link.mtu
                if event.type == DELLINK:
                    del self._links[link.index]
        return self._count

    def since(self, event: int, link: LinkInfo) -> set[int]:
        """Return the MTUs that a link has had after that event, including its present one."""
        self.catch_up()
        history = self._links.setdefault(link.index, _LinkHistory(link.mtu))
        return {link.mtu, *(mtu for mtu, number in history.changes.items() if number > event)}


class ParentMtus:
    """Follows the MTUs of one manager's attached links. Thread-safe. Methods raise ``DeviceError``.

    ``find_lower`` returns what an allocation's link sits on, or None if that is missing. ``tag`` names the link.
    """

    def __init__(
        self,
        find_lower: Callable[[Netlink, Allocation], Lower | None],
        tag: Callable[[Allocation], str],
        logger: logging.Logger,
    ) -> None:
        self._find_lower = find_lower
        self._tag = tag
        self._logger = logger
        self._lock = threading.RLock()
        self._history: _History | None = None
        self._seen_at: dict[str, int] = {}
        """The last event before each link was seen with its recorded MTU."""
        self._records: dict[str, Record] = {}
        """The latest record of each link, for ``stop``."""
        self._refused: dict[str, int] = {}
        """The MTU that the kernel has refused for a link, as for one with an XDP program. It is not tried again."""

    def mark(self) -> int:
        """Return the present moment, for ``follow`` and ``verified``. Call it before reading the links."""
        with self._lock, step("follow the MTUs of parent links"):
            self._history = self._history or _History()
            return self._history.catch_up()

    @property
    def last_dip(self) -> float:
        """The last time, as of the last ``mark``, at which a host link may have had too small an MTU for IPv6."""
        with self._lock:
            return self._history.last_dip if self._history else time.monotonic()

    def follow(self, allocation: Allocation, moment: int) -> None:
        """Note that a link had its recorded MTU after that moment."""
        with self._lock:
            self._seen_at[self._tag(allocation)] = moment

    def forget(self, allocation: Allocation) -> None:
        """Stop following a link."""
        with self._lock:
            self._seen_at.pop(self._tag(allocation), None)
            self._records.pop(self._tag(allocation), None)
            self._refused.pop(self._tag(allocation), None)
            if not self._seen_at:
                self._close()

    def stop(self) -> None:
        """Stop following all links. Dips since the last verification are undone first: no successor knows of them."""
        with self._lock:
            for record in self._records.values():
                with contextlib.suppress(DeviceError):
                    self.restore(record)
            self._records.clear()
            self._close()

    def _remember(self, record: Record) -> None:
        with self._lock:
            self._records[self._tag(record.allocation)] = record

    def _close(self) -> None:
        with self._lock:
            if self._history:
                self._history.close()
            self._history = None
            self._seen_at.clear()

    def attach(self, record: Record, wanted: int, attach: Callable[[Record], Attached]) -> Attached:
        """Call ``attach``, and give the link as much of the ``wanted`` MTU as its parent allows now."""
        self.follow(record.allocation, self.mark())
        fits = max(wanted, MTU_MIN_IPV6 if uses_ipv6(record) else 0) <= (record.snapshot or {}).get("mtu", 0)
        attached = attach(record) if fits else self._attach_within_parent(record, wanted, attach)
        self._remember(replace(record, attached=attached))
        return attached

    def _attach_within_parent(self, record: Record, wanted: int, attach: Callable[[Record], Attached]) -> Attached:
        allocation, parameters = record.allocation, record.allocation.parameters
        with step(f"read the parent of {titles.of_allocation(allocation)}"), Netlink() as netlink:
            if lower := self._find_lower(netlink, allocation):
                if wanted < MTU_MIN_IPV6 and uses_ipv6(record):  # The device was prepared during a dip.
                    wanted = lower.limit.mtu
                lower.make_room(netlink, wanted)
        possible = min(wanted, lower.limit.mtu) if lower else wanted
        if lower and possible < MTU_MIN_IPV6 and uses_ipv6(record):
            parent = lower.limit
            raise DeviceError(
                f"IPv6 needs an MTU of {MTU_MIN_IPV6}, and parent {parent.name} has {parent.mtu}; raise that"
            )
        # IPv6 needs the MTU before the link gets its addresses.
        if parameters.mtu or (uses_ipv6(record) and (record.snapshot or {}).get("mtu", 0) < MTU_MIN_IPV6):
            record = replace(record, allocation=replace(allocation, parameters=replace(parameters, mtu=possible)))

        attached = attach(record)
        if attached.mtu and attached.mtu < possible:
            with contextlib.suppress(OSError):  # Some kinds of link need room for a header of their own.
                _mtu.write(replace(record, attached=attached), possible)
                attached = replace(attached, mtu=possible)
        return _with_due(attached, wanted if attached.mtu == possible < wanted else 0)

    def verified(self, record: Record, result: Verified, moment: int) -> Verified:
        """Add to a verification which MTU the link is to return to, and drift if its parent allows that now."""
        attached = result.attached or record.attached
        if attached is None or result.lost:
            return result
        self._remember(record)
        mtu = attached.mtu or _mtu.recorded(record)
        if mtu == _mtu.recorded(record):
            self.follow(record.allocation, moment)
            if _DUE not in attached.state and mtu >= (record.allocation.parameters.mtu or 0):
                return result

        with step(f"read the parent of {titles.of_allocation(record.allocation)}"), Netlink() as netlink:
            lower = self._find_lower(netlink, record.allocation)
        if lower is None:
            return result
        due = self._due(record, mtu, lower)
        attached = _with_due(attached, due)
        result = replace(result, attached=None if attached == record.attached else attached)

        if target := self._target(record, mtu, due, lower):
            drift = f"a change of parent {lower.limit.name} has left {attached.interface} with MTU {mtu}, not {target}"
            others = tuple(problem for problem in result.problems if problem.reason != _mtu.LOWERED)
            return replace(result, drift=(*result.drift, drift), problems=others)
        return replace(result, problems=tuple(_with_parent(problem, record, due, lower) for problem in result.problems))

    def restore(self, record: Record) -> None:
        """Set the MTU that a link is to return to, as far as its parent allows."""
        if record.attached is None:
            return
        self._remember(record)
        moment, allocation = self.mark(), record.allocation
        attached = _mtu.updated(record, None) or record.attached
        if attached is record.attached and _DUE not in attached.state:
            self.follow(allocation, moment)
            return

        mtu = attached.mtu or _mtu.recorded(record)
        with step(f"read the parent of {titles.of_allocation(allocation)}"), Netlink() as netlink:
            lower = self._find_lower(netlink, allocation)
            if lower is None or not (target := self._target(record, mtu, self._due(record, mtu, lower), lower)):
                return
            try:
                lower.make_room(netlink, target)
                _mtu.write(record, target)
            except (OSError, DeviceError) as error:
                self._logger.warning("device %s cannot get its MTU %s back: %s", allocation.device.name, target, error)
                self._refused[self._tag(allocation)] = target
            else:
                self.follow(allocation, moment)

    def _due(self, record: Record, mtu: int, lower: Lower) -> int:
        """Return the MTU that a link is to return to, or 0. ``mtu`` is its present one."""
        assert record.attached is not None
        before, due = _mtu.recorded(record), int(record.attached.state.get(_DUE, 0))
        if mtu == before:
            return due

        with self._lock, step("follow the MTUs of parent links"):
            seen_at = self._seen_at.get(self._tag(record.allocation), 0)
            of_parent = self._history.since(seen_at, lower.link) if self._history else {lower.link.mtu}
            is_first_look = self._tag(record.allocation) not in self._seen_at
        if is_first_look and mtu < MTU_MIN_IPV6 and uses_ipv6(record):
            of_parent.add(mtu)
        if mtu not in of_parent or mtu == due:
            return 0
        takes_every_mtu = (record.snapshot or {}).get("kind") in ("ipvlan", "ipvtap")
        was_raised_too_far = takes_every_mtu and mtu > (record.allocation.parameters.mtu or mtu)
        if was_raised_too_far or mtu < before:
            return due or before
        return due if mtu < due else 0

    def _target(self, record: Record, mtu: int, due: int, lower: Lower) -> int:
        """Return the MTU to set now, or 0."""
        target = min(due, lower.limit.mtu)
        return 0 if target in (mtu, self._refused.get(self._tag(record.allocation))) else target


def _with_due(attached: Attached, due: int) -> Attached:
    state = {key: value for key, value in attached.state.items() if key != _DUE}
    return replace(attached, state=state | {_DUE: due} if due else state)


def _with_parent(problem: Problem, record: Record, due: int, lower: Lower) -> Problem:
    """Name the parent in the problem of a lowered MTU, if the parent is too low as well."""
    written, parent = record.allocation.parameters.mtu or 0, lower.limit
    if problem.reason != _mtu.LOWERED or parent.mtu >= written:
        return problem
    then = "the link then gets its MTU back" if due >= written else f"then, {problem.advice}"
    return replace(
        problem,
        message=f"{problem.message}, and its parent {parent.name} has {parent.mtu}",
        advice=f"raise the MTU of {parent.name} to {written}; {then}",
    )
