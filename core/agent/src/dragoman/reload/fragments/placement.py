"""Puts the devices from ConfigFragments into their pools, and leaves out those that lose a conflict.

They go into their fragment's pools, never into the node's own. The node's own devices have precedence, and then those
of older fragments. ``model.conflicts`` decides who loses.

The attribute ``entry`` tells the devices of fragments from the node's own.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final

from dragoman.model.allocations.plan import ClassRefusal
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.causes import devices_not_offered, facts_of, text_only_warnings
from dragoman.model.conflicts.contest import Contender, Contest, EntryKey
from dragoman.model.conflicts.refusals import Refusals
from dragoman.model.conflicts.reserved import Reserved
from dragoman.model.devices.host_links import Topology
from dragoman.model.devices.pools import PoolConfig, PoolFilter, PoolIndex, assign, matches
from dragoman.reload.fragments.composition import Composition, own_entries
from dragoman.reload.fragments.fragment import Fragment, entry_classes
from dragoman.settings import Settings
from dragoman.settings.installed import Installed
from dragoman.settings.kinds import FRAGMENTS_POOL
from dragoman.standard.plugins import MANAGER_TYPES
from dragoman_hookspecs import Allocation, Device, Inventory, Problem
from dragoman_kit.causes import ENTRY_CONFLICT, not_offered
from dragoman_kit.entries import ATTRIBUTE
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
        self._contenders = {
            (key, fragment): _contender(key, fragment)
            for fragment in composition.accepted
            for entry in fragment.entries
            if (key := (entry.manager.type, entry.name)) in self._added
        }
        """In the order of precedence."""
        managers = [manager for manager in installed.managers.values() if entry_classes(manager)]
        self._own = {manager.type: own_entries(settings, manager).keys() for manager in managers}
        """The names of the node's own entries, by manager."""
        self._owners: dict[EntryKey, DefinitionEntry | None] = {}
        """A cache, because each claim that waits for its fragment asks again and again."""
        self._contest = Contest((), {}, Reserved(Topology(), {}))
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
            refusal = self._network_refusal(key, allocation, of_class)
            return replace(refusal, is_of_network=True) if refusal else None

        if key not in self._owners:
            sources = ((each.object_name, each.annotations.definition) for each in added.fragments)
            self._owners[key] = DefinitionEntry.of(sources)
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
        self, key: EntryKey, allocation: Allocation, fragments: Sequence[Fragment]
    ) -> ClassRefusal | None:
        """Return why a Network with these fragments for the device cannot serve a new pod, if so."""
        device, vlan = allocation.device, allocation.parameters.vlan
        if not any(fragment.admits(allocation.claim_namespace) for fragment in fragments):
            return ClassRefusal(f"it no longer allows namespace {allocation.claim_namespace}")

        is_shared = shares_vlans(device)
        fragment = next((each for each in fragments if not is_shared or each.annotations.vlan == vlan), None)
        if fragment is None:
            reason = f"it does not have VLAN {vlan or 0} on this node; if that lasts, recreate the pod"
            return ClassRefusal(reason, may_be_early=True)
        lost = self._contest.refusal(self._contenders[key, fragment], device)
        return ClassRefusal(lost) if lost else None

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
        """Return why Networks have lost parents according to the last ``adjust``, by the fragment's name."""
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
        reserved = Reserved(topology or Topology(), self._origins(by_entry))
        for row in held:
            reserved.add_held(row, _shared_vlan(row))
        for manager, devices in kept.items():
            for device in devices:
                in_pool = not assign(device, manager, self._pools).refusal
                reserved.add_own(manager, device, in_pool=in_pool)

        self._contest = Contest(list(self._contenders.values()), by_entry, reserved)
        for (manager, _), devices in self._contest.offered({row.key.device for row in held}).items():
            kept[manager] += devices

        causes: dict[str, list[Problem]] = {manager: [] for manager in lists}
        for (manager, entry), evidence in self._contest.conflicts:
            headline = self._headline(manager, entry)
            causes[manager].append(not_offered(ENTRY_CONFLICT, headline, evidence, entries=[entry]))
        for manager, listing in lists.items():
            causes[manager] += self._missing_attribute(manager, listing, topology or Topology())
        self._refusals = Refusals(self._contest.refusals)
        for manager, cause in self._refusals.causes():
            causes[manager].append(cause)
        return {
            manager: self._listing(manager, listing, kept[manager], causes[manager])
            for manager, listing in lists.items()
        }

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

    def _missing_attribute(self, manager: str, listed: Inventory, topology: Topology) -> Iterator[Problem]:
        """Yield a cause for each Network of a manager that lists devices, none of which names its entry.

        A manager that is known to set the attribute may also list such devices, for the node's entries without a name.
        """
        if not listed.devices or any(ATTRIBUTE in device.attributes for device in listed.devices):
            return
        explained = {entry for cause in listed.causes for entry in cause.entries}
        for (type_, entry), added in self._added.items():
            if type_ != manager or not added.by_network or entry in explained:
                continue
            descriptor, parent = added.entry.manager, added.entry.raw.get("parentIfName")
            sets_attribute = descriptor.settings_key in MANAGER_TYPES or ATTRIBUTE in (descriptor.attributes or ())
            if not sets_attribute and (parent is None or str(parent) in topology.links):
                evidence = f"the devices of manager {descriptor.settings_key} lack the attribute {ATTRIBUTE}"
                cause = not_offered("NoEntryAttribute", self._headline(manager, entry), evidence, entries=[entry])
                yield replace(cause, advice="in the plugin, set it to the name of each device's entry in the settings")

    def _headline(self, manager: str, entry: str) -> str:
        added = self._added[manager, entry]
        return f"{manager} devices of {added.origin or added.fragments[0].title} are not offered"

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


def _contender(key: EntryKey, fragment: Fragment) -> Contender:
    return Contender(
        key=key,
        fragment=fragment.object_name,
        title=fragment.title,
        age=fragment.age,
        network=fragment.network,
        vlan=fragment.annotations.vlan,
        rivals=fragment.annotations.rivals,
    )


def _shared_vlan(row: AllocationRow) -> int:
    """Return the VLAN of a claim on the device that VLAN Networks share, or else 0."""
    vlan = row.parameters.get("vlan")
    return vlan if isinstance(vlan, int) and shares_vlans(row.device) else 0
