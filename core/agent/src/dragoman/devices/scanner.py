"""Scans the node for devices: asks each manager for its list, and keeps the last complete one.

A manager is scanned on a timer, and soon after a *hint* that its devices may have changed. The lists are merged with
the ledger and the host's links into the inventory, from which devices are published and prepared.

The *topology* is the host's links and how they build on each other. A device *takes* a host link if nobody else can use
the link while the device is in use, as with a NIC that moves into a pod. A manager is *degraded* while its list may be
stale.
"""

import asyncio
from collections.abc import Callable, Collection, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, field
from typing import Protocol

from loguru import logger

from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock
from dragoman.aio.shared_reader import SharedReader
from dragoman.aio.tasks import cancel_and_wait
from dragoman.aio.wakeup import LogOnce, Wakeup
from dragoman.devices.inventory import MergedInventory, listing_error, merge, merge_one
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.causes import warnings_of
from dragoman.model.devices.host_links import Topology, taken
from dragoman.plugins.hooks import Hooks, PluginError
from dragoman_hookspecs import DragomanError, Inventory, LinkSource
from dragoman_kit.reports import ReportedProblem

type Adjust = Callable[[Mapping[str, Inventory], Sequence[AllocationRow], Topology | None], Mapping[str, Inventory]]
"""Changes the managers' lists before they are merged. It is called often."""

_RESCAN_TIMEOUT, _RESCAN_POLL = 10.0, 0.05
"""Seconds that a prepare waits for the scan after a device was freed, and between its checks."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ScanTimes:
    """The timing of scans, in seconds."""

    interval: float = 60.0
    """Between two scans of a manager."""
    settle: float = 0.5
    """From a hint to its scan."""
    first: float = 10.0
    """Until start-up stops waiting for the first scans."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Degraded:
    """Why a manager's list may be stale, and since when (seconds since the epoch)."""

    reason: str
    since: float


class ListStore(Protocol):
    """Persists each manager's list, so that a failed first scan after a restart withdraws nothing."""

    def load(self, manager: str) -> Inventory | None:
        """Return the saved list, if any."""

    def save(self, manager: str, listing: Inventory) -> None:
        """Save a list. Raises ``DragomanError``."""


class Latecomers(Protocol):
    """The managers that the agent's start has stopped waiting for."""

    def loading(self) -> Sequence[str]:
        """Return the types of those that have yet to be created. Their last list stays published."""

    def is_late(self, type_: str) -> bool:
        """Return whether the start does not wait for this manager's first scan."""


class TopologyReader(Protocol):
    """Reads the host's links.

    With ``other_namespaces`` it also finds the links in pods that are built on them, which is slow with many pods.
    """

    async def __call__(self, *, other_namespaces: bool) -> Topology:
        """Raises ``DragomanError`` or ``OSError``."""


@dataclass(slots=True)
class _Manager:
    """The state of one manager's scans."""

    type: str
    listing: Inventory | None
    """Its last complete list."""
    degraded: Degraded | None = None
    scanned: bool = False
    """A scan has succeeded in this run."""
    takes_links: bool = False
    """It has listed a device that takes a host link."""
    returned: dict[str, AllocationRow] = field(default_factory=dict)
    """The rows of its devices that were freed since the last scan began, by device name."""
    selected: set[str] = field(default_factory=set)
    """The devices that it has listed under the present settings, and still lists or has in use."""
    hint: Wakeup = field(default_factory=Wakeup)
    urgent: Wakeup = field(default_factory=Wakeup)
    """Skips the delay between a hint and its scan."""

    def unlisted(self) -> list[AllocationRow]:
        """Return the rows in ``returned`` whose device the last list lacks."""
        listed = {device.name for device in self.listing.devices} if self.returned and self.listing else ()
        return [row for name, row in self.returned.items() if name not in listed]


class NodeInventory:
    """The devices of all managers. A failed scan keeps the last list and marks the manager as degraded."""

    def __init__(
        self,
        *,
        hooks: Hooks,
        topology: TopologyReader,
        rows: Callable[[], Sequence[AllocationRow]],
        clock: Clock,
        times: ScanTimes | None = None,
        last: ListStore | None = None,
        adjust: Adjust = lambda lists, *_: lists,
        late: Latecomers | None = None,
    ) -> None:
        self._hooks = hooks
        self._read_topology = topology
        self._rows = rows
        self._clock = clock
        self._times = times or ScanTimes()
        self._store = last
        self._managers: dict[str, _Manager] = {}
        self._topology: Topology | None = None
        self._fresh_topology = SharedReader(self._try_read_topology)  # one link event makes all managers scan
        self._topology_errors = LogOnce(logger.warning)
        self._merge_inputs: object = None
        self._merged = MergedInventory()
        """The result of the last merge, which is valid while its inputs are unchanged."""
        self._reconfigured = Wakeup()
        self._first_scans_done = asyncio.Event()
        self._listeners: list[Callable[[], None]] = []
        self._adjust = adjust
        self._late = late
        hooks.on_change(self.hint)

    def on_change(self, callback: Callable[[], None]) -> None:
        """Call back on the event loop when a scan changes ``merged``, ``degraded`` or ``warnings``."""
        self._listeners.append(callback)

    async def run(self) -> None:
        """Scan until cancelled. Each manager has its own task, so a slow one delays no other."""
        timeout = asyncio.create_task(self._time_out_first_scans())
        tasks: dict[str, asyncio.Task[None]] = {}
        try:
            while True:
                enabled = [info.type for info in self._hooks.managers() if info.enabled]
                enabled += self._late.loading() if self._late else ()
                self._managers = {type_: self._managers.get(type_) or self._load(type_) for type_ in enabled}

                for type_ in tasks.keys() - enabled:
                    tasks.pop(type_).cancel()
                    self._notify()
                for type_ in sorted(enabled - tasks.keys()):
                    tasks[type_] = asyncio.create_task(self._scan_loop(self._managers[type_]), name=f"scan {type_}")

                self._check_first_scans()
                await self._reconfigured.wait(self._clock)
        finally:
            await cancel_and_wait(timeout, *tasks.values())

    async def wait_first(self) -> None:
        """Wait until every manager has been scanned once, or ``ScanTimes.first`` has passed."""
        await self._first_scans_done.wait()

    def hint(self, manager: str) -> None:
        """Request a scan."""
        if manager in self._managers:
            self._managers[manager].hint.set()

    def managers_changed(self) -> None:
        """After a settings change, drop the lists of disabled managers and rescan the others."""
        for manager in self._managers.values():
            manager.selected = set()
            manager.hint.set()
        self._reconfigured.set()

    async def host_changed(self) -> None:
        """Handle a change of the links that the node needs: merge with fresh links at once, and rescan all managers."""
        before = self.merged()
        self._topology = await self._fresh_topology.read() or self._topology
        if self.merged() != before:
            self._notify()
        for manager in self._managers:
            self.hint(manager)

    def returned(self, rows: Sequence[AllocationRow]) -> None:
        """Remember freed devices until the next scan, which is the first that can list a link that was in a pod."""
        for row in rows:
            manager = self._managers.get(row.manager)
            if manager is None or row.admin_access:
                continue
            manager.returned[row.key.device] = row
            if manager.listing and all(device.name != row.key.device for device in manager.listing.devices):
                manager.hint.set()
                # Most devices stay published meanwhile (see ``merged``), so many pods that end can share one scan.
                if not (row.key.device in manager.selected and _is_back_on_host(row)):
                    manager.urgent.set()

    async def wait_for_rescan(self, names: Collection[str]) -> None:
        """Wait while only the next scan can show whether the settings still select one of these freed devices."""
        deadline = self._clock.monotonic() + _RESCAN_TIMEOUT
        while self._clock.monotonic() < deadline and any(
            row.key.device in names and row.key.device not in manager.selected
            for manager in self._managers.values()
            for row in manager.unlisted()
        ):
            await self._clock.sleep(_RESCAN_POLL)

    def merged(self) -> MergedInventory:
        """Return the last lists, merged with the current ledger.

        A link that has come back from a pod counts as held until the next scan, so that it stays in its slice. It does
        not if the settings have changed since it was last listed, because they may no longer select it.
        """
        back = filter(_is_back_on_host, self._awaiting_scan())
        inputs = (self._lists(), (*self._rows(), *back), self._topology)
        if inputs != self._merge_inputs:
            self._merged = merge(*inputs)
            self._merge_inputs = inputs
        return self._merged

    def lookup(self, name: str) -> MergedInventory:
        """Return an inventory with only the device of that name, for prepare."""
        inventory = merge_one(name, self._lists(), self._rows())
        returned = (row for row in self._awaiting_scan() if row.key.device == name)
        # If no manager lists the device and no claim holds it, it may have just been freed (see ``returned``).
        return inventory if inventory.devices else merge_one(name, self._lists(), returned)

    def warnings(self) -> Sequence[ReportedProblem]:
        """Return the warnings of each manager's last scan."""
        return [warning for listing in self._lists().values() for warning in warnings_of(listing)]

    def warnings_by_manager(self) -> Mapping[str, Sequence[ReportedProblem]]:
        """Return the warnings of each manager's last scan, by the manager's type."""
        return {type_: warnings_of(listing) for type_, listing in self._lists().items()}

    def link_names(self) -> Collection[str]:
        """Return the host's links as last read. They are read only while some manager has devices."""
        return self._topology.links.keys() if self._topology else ()

    def degraded(self) -> Mapping[str, Degraded]:
        """Return the managers whose list may be stale."""
        return {type_: manager.degraded for type_, manager in self._managers.items() if manager.degraded}

    def _awaiting_scan(self) -> list[AllocationRow]:
        """Return the rows of the freed devices that the next scan should list again."""
        managers = self._managers.values()
        return [row for manager in managers for row in manager.unlisted() if row.key.device in manager.selected]

    def _lists(self) -> Mapping[str, Inventory]:
        lists = {type_: manager.listing for type_, manager in self._managers.items() if manager.listing}
        return self._adjust(lists, self._rows(), self._topology)

    def _load(self, type_: str) -> _Manager:
        """Return a manager's initial state, with the list that the previous run has saved, if there is one."""
        listing = self._store.load(type_) if self._store else None
        if listing is None:
            return _Manager(type_, listing=None)
        stale = Degraded(reason="not scanned yet since the start", since=self._clock.now())
        return _Manager(type_, listing, degraded=stale, takes_links=any(map(taken, listing.devices)))

    async def _scan_loop(self, manager: _Manager) -> None:
        backoff = Backoff(maximum=self._times.interval)
        while True:
            await self._scan(manager)
            if not manager.degraded:
                backoff.reset()
            # Wait for the timer or a hint. After a hint, wait a little longer, so that a burst causes only one scan.
            delay = backoff.next() if manager.degraded else self._times.interval
            was_hinted = await manager.hint.wait(self._clock, delay)
            if was_hinted:
                await manager.urgent.wait(self._clock, self._times.settle)
                manager.hint.clear()

    async def _scan(self, manager: _Manager) -> None:
        """Scan one manager, store the result, and call the listeners if anything has changed."""
        returned_before, selected_before = dict(manager.returned), manager.selected
        result = await self._discover(manager.type)

        # The host's links are read again, unless the manager has neither listed nor prepared devices.
        is_unused = False
        if isinstance(result, Inventory):
            is_unused = not result.devices and all(row.manager != manager.type for row in self._rows())
            manager.takes_links |= any(map(taken, result.devices))
        topology = None if is_unused else await self._fresh_topology.read()

        before = (self.merged(), manager.degraded, self.warnings())
        self._topology = topology or self._topology
        if isinstance(result, str):
            self._degrade(manager, result)
        else:
            self._accept(manager, result)
            # The new list covers the devices that were freed before the scan. Keep those that were freed during it.
            manager.returned = {
                name: row for name, row in manager.returned.items() if returned_before.get(name) is not row
            }
            if manager.selected is selected_before:  # Otherwise the settings have changed during the scan.
                in_use = {*manager.returned, *(row.key.device for row in self._rows())}
                manager.selected = (manager.selected & in_use) | {device.name for device in result.devices}

        if (self.merged(), manager.degraded, self.warnings()) != before:
            self._notify()
        self._check_first_scans()

    async def _discover(self, type_: str) -> Inventory | str:
        """Return the manager's list, or why there is none."""
        try:
            listing = await self._hooks.discover_devices(type_)
            if reason := listing_error(listing):
                raise PluginError(f"device manager {type_} returned an unusable list: {reason}")
            previous = self._managers[type_].listing
            # Keep a copy. Otherwise a manager that changes its list in place would never seem to have changed it.
            return previous if previous and previous == listing else deepcopy(listing)
        except DragomanError as error:
            return str(error)
        except Exception as error:  # noqa: BLE001 - without its task the manager would never be scanned again
            logger.bind(plugin=type_).opt(exception=error).error("internal error in the scan of manager {}", type_)
            return f"internal error of Dragoman ({error!r}); its log has the details"

    def _accept(self, manager: _Manager, listing: Inventory) -> None:
        bound = logger.bind(plugin=manager.type)
        # ``_discover`` returns the previous object for an unchanged list, which need not be saved again.
        if self._store and listing is not manager.listing:
            try:
                self._store.save(manager.type, listing)
            except DragomanError as error:
                bound.warning("cannot save the device list of manager {}: {}", manager.type, error)
        if manager.degraded:
            bound.info("manager {} was scanned: {} devices", manager.type, len(listing.devices))
        manager.listing = listing
        manager.degraded = None
        manager.scanned = True

    def _degrade(self, manager: _Manager, reason: str) -> None:
        previous = manager.degraded
        manager.degraded = Degraded(reason=reason, since=previous.since if previous else self._clock.now())
        if manager.degraded != previous:
            count = len(manager.listing.devices) if manager.listing else 0
            logger.bind(plugin=manager.type).warning(
                "manager {} could not be scanned, keeping its last {} devices: {}", manager.type, count, reason
            )

    async def _try_read_topology(self) -> Topology | None:
        # Links in pods matter only to a device that would take away the host link that they are built on.
        takes_links = any(manager.takes_links for manager in self._managers.values())
        try:
            topology = await self._read_topology(other_namespaces=takes_links)
        except (DragomanError, OSError) as error:
            self._topology_errors.update([f"cannot read the host's links, keeping the last known ones: {error}"])
            return None
        self._topology_errors.update([])
        return topology

    async def _time_out_first_scans(self) -> None:
        await self._clock.sleep(self._times.first)
        if not self._first_scans_done.is_set():
            missing = ", ".join(manager.type for manager in self._managers.values() if not manager.scanned)
            logger.warning("the first scan of {} has not succeeded in {} s", missing, self._times.first)
            self._first_scans_done.set()

    def _check_first_scans(self) -> None:
        if self._first_scans_done.is_set():
            return
        unscanned = (manager.type for manager in self._managers.values() if not manager.scanned)
        if all(self._late and self._late.is_late(type_) for type_ in unscanned):
            self._first_scans_done.set()

    def _notify(self) -> None:
        for callback in self._listeners:
            callback()


def _is_back_on_host(row: AllocationRow) -> bool:
    """Return whether a freed device was hidden from its manager by a pod, and has returned to the host."""
    # A pod hides no shared device, and none whose link is created for it. If a list lacks those, they are not offered.
    was_hidden = not row.key.share_id and row.device.effective_link_source is not LinkSource.CREATED
    # The kit's managers set "gone" when a detach finds the link destroyed.
    is_lost = bool(row.failure) or (row.prepared is not None and "gone" in row.prepared.state)
    return was_hidden and not is_lost
