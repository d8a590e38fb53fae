"""Decides which devices from ConfigFragments are offered, and in which pools.

They go into their fragment's pools, never into the node's own. The node's own devices have precedence, and then those
of older fragments: a device that conflicts with an earlier one is not offered.

An *entry* is a named item of a list in a manager's settings. Each device has the name of its entry as an attribute,
which is how the devices of fragments are told from the node's own. The *composition* is the result of adding the
fragments' entries to the settings. A *cause* is a problem by which a manager says why it does not offer a device.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final

from dragoman.model.allocations.plan import ClassRefusal
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.causes import devices_not_offered, facts_of, text_only_warnings
from dragoman.model.devices.host_links import LinkUsage, Topology, host_conflict, moved_link
from dragoman.model.devices.pools import PoolConfig, PoolFilter, PoolIndex, assign, matches
from dragoman.reload.fragments.composition import Composition, EntryKey, own_entries
from dragoman.reload.fragments.fragment import Fragment, entry_classes
from dragoman.reload.fragments.refusals import Refusals
from dragoman.reload.fragments.rivals import Rivalry
from dragoman.reload.fragments.shared_vlans import LostVlans
from dragoman.settings import Settings
from dragoman.settings.installed import Installed
from dragoman.settings.kinds import FRAGMENTS_POOL
from dragoman_hookspecs import Allocation, Device, DeviceManager, Inventory, Problem
from dragoman_kit.causes import not_offered
from dragoman_kit.entries import ATTRIBUTE
from dragoman_kit.managers._occupancy import Occupancy
from dragoman_kit.networks import DefinitionEntry, may_serve_several, shares_vlans
from dragoman_kit.reports import ReportedProblem
from dragoman_kit.wording import some

DEFAULT_POOL: Final = PoolConfig(name=FRAGMENTS_POOL, filter=PoolFilter())
"""The pool of a fragment's device that matches none of that fragment's pools. No other pool can have this name."""

type Lists = Mapping[str, Inventory]
"""What each manager's last scan has listed, by the manager's type."""


class Placement:
    """Answers the core's questions about the fragments' devices: ``pools``, ``class_refusal`` and ``adjust``.

    ``settings`` are the node's own, without the fragments.
    """

    def __init__(self, settings: Settings, composition: Composition, installed: Installed) -> None:
        self._pools = PoolIndex(settings.pools)
        self._added = composition.added
        """What the fragments have added, by manager and entry name, in the order of precedence."""
        self._fragments = composition.accepted
        managers = (
            plugin for plugin in installed.descriptors if isinstance(plugin, DeviceManager) and entry_classes(plugin)
        )
        self._own = {manager.type: own_entries(settings, manager).keys() for manager in managers}
        """The names of the node's own entries, by manager."""
        self._owners: dict[EntryKey, DefinitionEntry | None] = {}
        """A cache, because each claim that waits for its fragment asks again and again."""
        self._lost_vlans = LostVlans()
        self._rivalry = Rivalry({}, {}, self._lost_vlans)
        self._refusals = Refusals()
        self._last_inputs: object = None
        self._last_result: Lists = {}
        """The result of the last ``adjust``, which is valid while its inputs are unchanged."""

    def pools(self, device: Device, manager: str) -> Sequence[PoolConfig]:
        """Return the only pool that a device of a fragment can be in, or nothing for any other device."""
        key = self._key(device, manager)
        if key is None:
            return ()
        pools = self._added[key].pools if key in self._added else []
        for pool in pools:
            if matches(pool.filter, device, manager):
                return (pool,)
        return (DEFAULT_POOL,)

    def class_refusal(self, manager: str, allocation: Allocation) -> ClassRefusal | None:
        """Return why a device of a Multus definition or a Network does not serve the allocation's class, if so."""
        key = self._key(allocation.device, manager)
        if key is None or (added := self._added.get(key)) is None:
            return None
        if of_class := added.by_network.get(allocation.device_class):
            refusal = self._network_refusal(manager, allocation, of_class)
            return replace(refusal, is_of_network=True) if refusal else None

        if key not in self._owners:
            self._owners[key] = DefinitionEntry.of((each.object_name, each.definition) for each in added.fragments)
        entry, report_as = self._owners[key], allocation.parameters.report_as
        if entry is None or entry.serves(allocation.device_class, report_as.name if report_as else ""):
            return None
        owner = "it belongs to a Multus definition; use that definition's class"
        if not entry.definitions:
            networks = some(sorted(entry.networks))
            owner = f"it belongs to Network {networks}; use the class {networks}"
            if len(entry.networks) > 1:
                owner = f"it belongs to the Networks {networks}; use the class of the one that the pod needs"
        reason = f"{owner}, or let this class select its own devices by pool or entry, and recreate the pod"
        if not may_serve_several(allocation.device):
            return ClassRefusal(reason)
        unless = f"if {allocation.device_class} is a new Network, its pods start once this node has received it"
        return ClassRefusal(f"{reason}; {unless}", may_be_early=True)

    def _network_refusal(
        self, manager: str, allocation: Allocation, fragments: Sequence[Fragment]
    ) -> ClassRefusal | None:
        """Return why a Network with these fragments for the device cannot serve a new pod, if so."""
        device, vlan = allocation.device, allocation.parameters.vlan
        if not any(fragment.admits(allocation.claim_namespace) for fragment in fragments):
            return ClassRefusal(f"it no longer allows namespace {allocation.claim_namespace}")

        is_shared = shares_vlans(device)
        fragment = next((each for each in fragments if not is_shared or each.vlan == vlan), None)
        if fragment is None:
            reason = f"it does not have VLAN {vlan or 0} on this node; if that lasts, recreate the pod"
            return ClassRefusal(reason, may_be_early=True)
        if conflict := self._lost_vlans.conflict(fragment, device):
            return ClassRefusal(f"{conflict}; change the VLAN or the type of one of the two, and recreate the pod")
        if rivalry := self._rivalry.refusal(fragment, manager, device):
            return ClassRefusal(f"{rivalry}; for another parent or VLAN, recreate the pod")
        return None

    def adjust(self, lists: Lists, rows: Sequence[AllocationRow], topology: Topology | None) -> Lists:
        """Return the lists without those devices of fragments that conflict with a device that has precedence.

        A warning in the manager's list explains each conflict. ``rows`` are the ledger's prepared devices.
        """
        held = {(row.key.device, _shared_vlan(row)): row for row in rows if not row.admin_access}
        inputs = lists, set(held), topology
        if inputs != self._last_inputs:
            self._last_result = self._adjust(lists, list(held.values()), topology)
            self._last_inputs = inputs
        return self._last_result

    def refused_fragments(self) -> dict[str, ReportedProblem]:
        """Return why Networks have no usable parent according to the last ``adjust``, by the fragment's name."""
        refused: dict[str, ReportedProblem] = {}
        for cause, names in self._refusals.withheld():
            refused |= dict.fromkeys(names, devices_not_offered(cause.evidence, facts_of(cause)))
        return refused

    def _key(self, device: Device, manager: str) -> EntryKey | None:
        """Return the key of the added entry that the device comes from, or None for one of the node's own.

        An entry that is not the node's own counts as added even if no fragment has it now, because the devices of a
        deleted fragment stay in the manager's list until the next scan.
        """
        name = device.attributes.get(ATTRIBUTE)
        if not isinstance(name, str) or manager not in self._own:
            return None  # the device comes from no entry, or its manager takes no entries from fragments
        return None if name in self._own[manager] else (manager, name)

    def _adjust(self, lists: Lists, held: Sequence[AllocationRow], topology: Topology | None) -> Lists:
        kept, by_entry = self._split(lists)

        # Devices in use and the node's own devices come first.
        earlier = _Earlier(topology or Topology(), self._origins(by_entry))
        for row in held:
            earlier.add_held(row)
        for manager, devices in kept.items():
            for device in devices:
                in_pool = not assign(device, manager, self._pools).refusal
                earlier.add_own(manager, device, in_pool=in_pool)

        # Then admit the fragments' devices.
        causes: dict[str, list[Problem]] = {manager: [] for manager in lists}
        self._lost_vlans = LostVlans()
        admitted: dict[EntryKey, list[Device]] = {}
        for key, fragment in self._in_turn(by_entry):
            manager, _ = key
            if key not in admitted:
                admitted[key], conflicts = earlier.admit(manager, by_entry[key])
                causes[manager] += (self._conflict(key, why) for why in conflicts if fragment)
            if fragment and fragment.vlan:
                shared = filter(shares_vlans, admitted[key])
                outcomes = {device.name: earlier.reserve_vlan(manager, device, fragment) for device in shared}
                self._lost_vlans.add(manager, fragment, outcomes)

        added = {key: self._added[key] for key in admitted if key in self._added}
        self._rivalry = Rivalry(added, admitted, self._lost_vlans)
        held_names = {row.key.device for row in held}
        for key, devices in admitted.items():
            kept[key[0]] += self._rivalry.offered(key, devices, held_names)
        self._refusals = Refusals((*self._lost_vlans.refusals(), *self._rivalry.refusals()))
        for manager, cause in self._refusals.causes():
            causes[manager].append(cause)
        return {
            manager: self._listing(manager, listing, kept[manager], causes[manager])
            for manager, listing in lists.items()
        }

    def _in_turn(self, keys: Collection[EntryKey]) -> Iterator[tuple[EntryKey, Fragment | None]]:
        """Yield these entries with each of their fragments, in the order of precedence.

        Those that are not in force come last: their fragment was deleted, or their manager was disabled.
        """
        for fragment in self._fragments:
            for entry in fragment.entries:
                if (key := (entry.manager.type, entry.name)) in keys and key in self._added:
                    yield key, fragment
        yield from ((key, None) for key in keys if key not in self._added)

    def _split(self, lists: Lists) -> tuple[dict[str, list[Device]], dict[EntryKey, list[Device]]]:
        """Return the node's own devices by manager, and the others by entry in the order of precedence."""
        own: dict[str, list[Device]] = {manager: [] for manager in lists}
        by_entry: dict[EntryKey, list[Device]] = {key: [] for key in self._added if key[0] in lists}
        for manager, listing in lists.items():
            for device in listing.devices:
                if key := self._key(device, manager):
                    # A link that the host has routes on is offered only if it is selected by name. That is the right
                    # of the node's administrator, so a name in a fragment does not count.
                    by_entry.setdefault(key, []).append(replace(device, selected_by_name=False))
                else:
                    own[manager].append(device)
        return own, by_entry

    def _origins(self, by_entry: Mapping[EntryKey, Sequence[Device]]) -> dict[str, str]:
        """Return the object that each device's fragment was generated from, if any, by the device's name."""
        origins: dict[str, str] = {}
        for key, added in self._added.items():
            if origin := added.origin:
                origins |= {device.name: origin for device in by_entry.get(key, ())}
        return origins

    def _conflict(self, key: EntryKey, evidence: str) -> Problem:
        """Return the cause for an entry's devices that are left out. ``evidence`` says with what they conflict."""
        manager, entry = key
        added = self._added[key]
        headline = f"{manager} devices of {added.origin or added.fragments[0].title} are not offered"
        return not_offered("EntryConflict", headline, evidence, entries=[entry])

    def _listing(
        self, manager: str, listed: Inventory, kept: Sequence[Device], conflicts: Sequence[Problem]
    ) -> Inventory:
        """Return a manager's list with only the ``kept`` devices, and with the conflicts added to its causes."""
        causes = [self._with_origin(manager, cause) for cause in listed.causes]
        # Each cause also has a text among the warnings. Those texts are removed here, and added again with the causes.
        rest = replace(listed, devices=tuple(kept), warnings=text_only_warnings(listed), causes=())
        return rest.with_causes([*causes, *conflicts])

    def _with_origin(self, manager: str, cause: Problem) -> Problem:
        """Reword a cause to name what its device was generated from. The user has never seen the device's name."""
        if cause.device and cause.evidence:
            for entry in cause.entries:
                added = self._added.get((manager, entry))
                if added and added.origin:
                    message = f"{manager} device of {added.origin} is not offered: {cause.evidence}"
                    return replace(cause, message=message)
        return cause


class _Earlier:
    """The devices that have precedence, with the three kinds of resource that they use.

    ``origins`` maps a device's name to the object that its fragment was generated from. Messages name that instead.
    """

    def __init__(self, topology: Topology, origins: Mapping[str, str]) -> None:
        self._occupancy = Occupancy()
        """The parents and VLANs that the devices use."""
        self._topology = topology
        self._origins = origins
        self._links = LinkUsage((), topology)
        """The host links that the devices take or need."""
        self._owners: dict[tuple[str, str], str] = {}
        """The device that has each link, name and hardware identity; the keys come from ``_hardware``."""

    def add_held(self, row: AllocationRow) -> None:
        """Add a device that a claim has."""
        vlan = _shared_vlan(row)
        title = f"network {row.device_class}" if vlan else self._title(row.device.name)
        self._occupancy.add(row.manager, row.device, title, vlan=vlan)

    def add_own(self, manager: str, device: Device, *, in_pool: bool) -> None:
        """Add one of the node's own devices.

        One that is never published, such as an uplink that a wildcard matches, reserves only its name and hardware.
        """
        self._reserve_hardware(device)
        if in_pool and not host_conflict(device, self._topology):
            self._occupancy.add(manager, device, self._title(device.name), also_untagged=True)
            self._links.add(device)

    def admit(self, manager: str, devices: Sequence[Device]) -> tuple[list[Device], list[str]]:
        """Add and return the devices of one entry that conflict with no earlier one, and the others' conflicts."""
        admitted, conflicts = [], []
        for device in devices:
            conflict = self._conflict(manager, device)
            if not conflict:
                admitted.append(device)
            elif conflict not in conflicts:
                conflicts.append(conflict)

        # Added after the loop above, so that the devices of one entry are not compared with each other.
        for device in admitted:
            self._reserve_hardware(device)
            self._occupancy.add(manager, device, self._title(device.name))
            self._links.add(device)
        return admitted, conflicts

    def reserve_vlan(self, manager: str, device: Device, fragment: Fragment) -> str:
        """Reserve a fragment's VLAN on a device with shared VLANs. Return why that is impossible, or ""."""
        conflict = self._occupancy.conflict(manager, device, vlan=fragment.vlan)
        if not conflict:
            self._occupancy.add(manager, device, fragment.title, vlan=fragment.vlan)
        return conflict

    def _conflict(self, manager: str, device: Device) -> str:
        """Return why the device conflicts with an earlier one or with the host, or ""."""
        for kind, value in _hardware(device):
            if owner := self._owners.get((kind, value)):
                return f"{kind} {value} belongs to {self._title(owner)}"
        if conflict := self._occupancy.conflict(manager, device) or host_conflict(device, self._topology):
            return conflict
        rival = self._links.rival(device)
        return rival.sentence(self._title(rival.device)) if rival else ""

    def _title(self, device: str) -> str:
        return self._origins.get(device, f"device {device}")

    def _reserve_hardware(self, device: Device) -> None:
        for key in _hardware(device):
            self._owners.setdefault(key, device.name)


def _shared_vlan(row: AllocationRow) -> int:
    """Return the VLAN of a claim on the device that VLAN Networks share, or else 0."""
    vlan = row.parameters.get("vlan")
    return vlan if isinstance(vlan, int) and shares_vlans(row.device) else 0


def _hardware(device: Device) -> list[tuple[str, str]]:
    """Return what only one device can have, as pairs of the word for messages and the value."""
    exclusive = []
    if link := moved_link(device):
        exclusive.append(("link", link))
    return [*exclusive, ("the name", device.name), ("hardware", device.identity)]
