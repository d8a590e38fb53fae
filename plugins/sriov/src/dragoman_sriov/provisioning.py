"""Gives the listed PFs the MTU and the number of VFs (``sriov_numvfs``) that the settings ask for.

Changing a PF's count destroys its VFs, so an existing count changes only with ``reconcileVfs``, and only while none of
them is in use. A failed change is retried with a growing delay.

The settings name PFs in two lists: ``ifaces``, and ``groups``, which offer a part of the VFs under a name. *Holdings*
are the VFs that claims hold.
"""

import contextlib
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import NamedTuple

from dragoman_hookspecs import DeviceError, Problem
from dragoman_kit.causes import HOST_USES_LINK, not_offered
from dragoman_kit.host import configured_address
from dragoman_kit.netlink import Netlink, step
from dragoman_sriov import sysfs
from dragoman_sriov._groups import Group
from dragoman_sriov.holdings import Holdings
from dragoman_sriov.selection import PfResolver, Selection
from dragoman_sriov.settings import Iface, SriovSettings
from dragoman_sriov.sysfs import Pf

_FIRST_RETRY_SECONDS, _LONGEST_RETRY_SECONDS = 10.0, 300.0
"""The delays after a failure. A failed attempt causes device events itself, which must not trigger the next attempt."""
_IFF_UP = 1


class _Instance(NamedTuple):
    """A PF as one binding of its driver: ``serial`` changes when the card is plugged in again or rebound."""

    address: str
    serial: int | None


@dataclass(frozen=True, slots=True, kw_only=True)
class _Failure:
    """A failed change of one setting of a PF, and when to retry it."""

    message: str
    delay: float
    retry_at: float
    pf_was_down: bool


class Provisioner:
    """Raises MTUs and sets VF counts. ``write`` writes a sysfs file.

    It removes no VF until ``holdings_complete`` is set: before that, any VF may be a claim's.
    ``bring_up`` is called once for a PF without VFs, before the first count is written to it.
    """

    def __init__(
        self,
        sys: Path,
        settings: SriovSettings,
        holdings: Holdings,
        write: Callable[[Path, str], object] = Path.write_text,
        clock: Callable[[], float] = time.monotonic,
        *,
        bring_up: Callable[[Pf], None] = lambda _pf: None,
    ) -> None:
        self.holdings_complete = False
        self.resolver = PfResolver(sys, settings)
        self._sys = sys
        self._settings = settings
        self._holdings = holdings
        self._write = write
        self._clock = clock
        self._bring_up = bring_up
        self._provisioned: set[_Instance] = set()
        """The PFs that have had VFs since their driver was bound, as far as this object has seen."""
        self._attempted: set[_Instance] = set()
        """The PFs to which a VF count was written, with or without success."""
        self._failures: dict[tuple[_Instance, str], _Failure] = {}
        """The last failure of each PF and setting, "mtu" or "vfCount"."""
        self._last_run = clock()

    def run(self) -> list[Problem]:
        """Do what is possible now, and return why PFs differ from their settings."""
        self._last_run = self._clock()
        try:
            selection = self.resolver.resolve()
        except DeviceError as error:
            return [Problem(reason="PfNotProvisioned", message=str(error))]

        problems = []
        # First the PFs that `ifaces` lists, then those that only groups select.
        for position, iface in enumerate(self._settings.ifaces):
            if position in selection.problems:
                problems.append(selection.problems[position])
            for address, owner in selection.ifaces.items():
                if owner is iface:
                    problems += self._provision(address, [iface, *selection.groups.get(address, ())])
        for address, groups in selection.groups.items():
            if address not in selection.ifaces:
                problems += self._provision(address, groups)
        return problems + self._groups_without_pf(selection)

    def _groups_without_pf(self, selection: Selection) -> list[Problem]:
        matched: set[str] = set()
        for groups in selection.groups.values():
            matched.update(group.name for group in groups)

        problems = []
        for group in self._settings.groups:
            if not group.optional and group.name not in matched:
                why = "it matches no card with SR-IOV"
                problems.append(not_offered("NoParent", f"group {group.name}", why, entries=[group.name]))
        return problems

    def is_due(self) -> bool:
        """Return whether the time to retry a failed change has come since the last ``run``."""
        return any(self._last_run < failure.retry_at <= self._clock() for failure in self._failures.values())

    def _provision(self, address: str, entries: Sequence[Iface | Group]) -> Iterator[Problem]:
        """Give the PF at ``address`` the highest MTU and VF count that its entries ask for, and yield what fails.

        A group without ``pfs`` matches every PF, and so changes none.
        """
        pf = Pf.at(self._sys, address)
        entries = [entry for entry in entries if isinstance(entry, Iface) or entry.pfs]
        spared = list(_spare_used_pf(pf, entries))
        yield from spared
        refused = {name for problem in spared for name in problem.entries}
        granted = [entry for entry in entries if isinstance(entry, Iface) or entry.name not in refused]
        mtu = max((entry.mtu for entry in granted if entry.mtu is not None), default=None)
        count = max((entry.vf_count for entry in entries if entry.vf_count is not None), default=None)

        # The MTU comes first, so that no claim gets a VF whose PF is still to be reset for it.
        for provide, wanted in ((self._raise_mtu, mtu), (self._provide_vfs, count)):
            try:
                if wanted is not None:
                    with step("read its state"):
                        provide(pf, wanted)
            except (DeviceError, ValueError) as error:
                yield not_offered("PfNotProvisioned", f"PF {pf.label}", str(error), link=pf.name or "")

    def _raise_mtu(self, pf: Pf, wanted: int) -> None:
        if pf.name is None:
            raise DeviceError(f"mtu is {wanted}, but it has no network interface")
        with Netlink() as netlink:
            link = netlink.link(pf.name)
            if link and link.mtu < wanted:
                with self._attempt(pf, "mtu"), step(f"raise its MTU from {link.mtu} to {wanted}"):
                    netlink.set_link(link.index, mtu=wanted)

    def _provide_vfs(self, pf: Pf, wanted: int) -> None:
        """Set the PF's VF count. Raises ``DeviceError`` with the reason if the count stays different."""
        instance, current = _instance(pf), len(pf.vf_indexes())
        if current:
            self._provisioned.add(instance)
        if current == wanted:
            self._failures.pop((instance, "vfCount"), None)
            return

        total = int((pf.path / "sriov_totalvfs").read_text())
        if wanted > total:
            raise DeviceError(f"vfCount is {wanted}, but it supports at most {total} VFs")
        # A PF that has had VFs is left alone even if it has none now: an administrator changes the count by way of 0.
        if instance in self._provisioned and not self._settings.reconcile_vfs:
            failure = self._failures.get((instance, "vfCount"))
            kept = f"it keeps its {current} VFs although vfCount is {wanted}; set reconcileVfs to change it"
            raise DeviceError(failure.message if failure else kept)

        with self._holdings.lock(pf.address):
            obstacle = next(self._obstacles(pf), None) if current else None
            if obstacle:
                raise DeviceError(f"the change from {current} to {wanted} VFs is postponed: {obstacle}")

            # Set the PF up only the first time, so that neither a resize nor a retry undoes an administrator's `down`.
            if instance not in self._provisioned and instance not in self._attempted:
                self._bring_up(pf)
            self._attempted.add(instance)

            # Each attempt destroys the existing VFs, so it is repeated rarely.
            with self._attempt(pf, "vfCount", _LONGEST_RETRY_SECONDS if current else _FIRST_RETRY_SECONDS):
                self._resize(pf, current, wanted)
        self._provisioned.add(instance)

    def _obstacles(self, pf: Pf) -> Iterator[str]:
        """Yield the reasons why the PF's VFs must not be destroyed now."""
        if not self.holdings_complete:
            yield "the node's claims are not recovered yet"
        for address, held in self._holdings.snapshot().items():
            if held.plan.pf == pf.address:
                yield f"claim {held.allocation.claim_namespace}/{held.allocation.claim_name} holds VF {address}"
        used = sysfs.host_use()
        for vf in map(pf.vf, pf.vf_indexes()):
            if vf.link and vf.link in used:
                yield f"VF {vf.function.address} is in use: {used[vf.link].reason}"
            if vf.unavailable or sysfs.is_up(self._sys, vf):
                yield f"VF {vf.function.address} is in use: {vf.unavailable or f'its interface {vf.link} is up'}"

    @contextlib.contextmanager
    def _attempt(self, pf: Pf, setting: str, first_delay: float = _FIRST_RETRY_SECONDS) -> Iterator[None]:
        """Guard a block that changes one setting of a PF, and delay the next attempt if the block fails.

        During the delay, the previous error is raised again and the block does not run. The delay ends early if the PF
        was down at the failure, and has come up.
        """
        key = (_instance(pf), setting)
        is_down = _is_down(pf)
        previous = self._failures.get(key)
        if previous and previous.pf_was_down and not is_down:
            previous = None
        if previous and self._clock() < previous.retry_at:
            raise DeviceError(previous.message)

        try:
            yield
        except DeviceError as error:
            delay = max(first_delay, previous.delay * 2) if previous else first_delay
            delay = min(delay, _LONGEST_RETRY_SECONDS)
            retry_at = self._clock() + delay
            self._failures[key] = _Failure(message=str(error), delay=delay, retry_at=retry_at, pf_was_down=is_down)
            raise
        self._failures.pop(key, None)

    def _resize(self, pf: Pf, current: int, wanted: int) -> None:
        """Change the VF count by way of 0. If that fails and leaves no VFs, restore the old count."""
        if current:
            self._set_count(pf, 0)
        try:
            self._set_count(pf, wanted)
        except DeviceError:
            if current and not _count(pf):
                self._set_count(pf, current)
            raise

    def _set_count(self, pf: Pf, count: int) -> None:
        with step(f"set its VF count to {count}"):
            self._write(pf.path / "sriov_numvfs", str(count))
            actual = _count(pf)
        # The write succeeds whatever number the driver settles on. bnxt does nothing while the PF is down or its
        # firmware resets, and creates fewer VFs when it runs out of rings.
        if actual != count:
            advice = "bring the PF up" if _is_down(pf) else "see the kernel's log"
            raise DeviceError(f"its driver accepted a count of {count} VFs, but it has {actual}; {advice}")


def _spare_used_pf(pf: Pf, entries: Sequence[Iface | Group]) -> Iterator[Problem]:
    """Yield a cause for the Networks' groups that would raise a PF which the node itself uses.

    Raising a PF interrupts its link, and the node would then send frames that its peers may drop. Other entries are
    written by those who run the node, and do raise it.
    """
    of_networks = [entry for entry in entries if isinstance(entry, Group) and entry.is_of_network and entry.mtu]
    if not of_networks or not pf.name:
        return
    mtu = max([pf.link_number("mtu") or 0, *(entry.mtu or 0 for entry in entries if entry not in of_networks)])
    if not (raising := [group for group in of_networks if (group.mtu or 0) > mtu]):
        return

    try:
        with step("find out whether the node uses it"):
            use = _use_by_host(pf, pf.name)
    except (DeviceError, ValueError) as error:
        use = str(error)
    for wanted in sorted({group.mtu or 0 for group in raising}) if use else ():
        evidence = f"the MTU of PF {pf.name} is not raised from {mtu} to {wanted}, because the node uses it: {use}"
        names = [group.name for group in raising if group.mtu == wanted]
        cause = not_offered(HOST_USES_LINK, "a Network's mtu is too large", evidence, link=pf.name, entries=names)
        advice = f"set the MTU of {pf.name} in the node's own network configuration, or lower the Network's mtu"
        yield replace(cause, advice=advice)


def _use_by_host(pf: Pf, name: str) -> str:
    """Return how the node uses a PF, or "". A change of the PF's MTU also interrupts its VFs, so they count too."""
    uses = sysfs.host_use()
    with Netlink() as netlink:
        for link_name in (name, *(vf.link for vf in pf.vfs(warn=lambda _: None) if vf.link)):
            if link_name in uses:
                return uses[link_name].reason
            link = netlink.link(link_name)
            if link and (address := configured_address(netlink, link.index)):
                return f"link {link_name} has the address {address}"
    return ""


def _instance(pf: Pf) -> _Instance:
    # A PF's link gets a new index with each binding. Without a link, the inode number of the symlink to the driver
    # serves, because sysfs does not reuse it.
    return _Instance(pf.address, pf.link_number("ifindex") if pf.name else (pf.path / "driver").lstat().st_ino)


def _count(pf: Pf) -> int:
    return int((pf.path / "sriov_numvfs").read_text())


def _is_down(pf: Pf) -> bool:
    if pf.name is None:
        return False
    try:
        flags = int((pf.path / "net" / pf.name / "flags").read_text(), 16)
    except OSError:  # It has just been renamed, and its link event follows.
        return True
    return not flags & _IFF_UP
