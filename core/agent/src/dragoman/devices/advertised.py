"""Computes which devices this node advertises, from the managers' scans, the ledger, the settings and health taints.

The publisher asks for all of them, and prepare asks for one by its name. The rules are in ``model.devices``.
"""

import asyncio
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial

from dragoman.devices.publication import Decision, DecisionCache, Publication, Publishing, publication
from dragoman.devices.scanner import NodeInventory
from dragoman.model.allocations.plan import ClassRefusal, Known
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.devices.pools import pins
from dragoman.model.slices.attributes import without_core_attributes
from dragoman.plugins.hooks import Hooks, PluginMissing
from dragoman_hookspecs import Allocation, AmendDevices, Amendment, DragomanError, Taint


class Advertised:
    """The advertised devices, computed from memory on each call.

    ``rules`` returns the current settings for publishing, and ``rows`` the ledger's prepared devices. A prepared
    device is *pinned* to the device pool that it was allocated from. ``class_refusal`` returns why a manager's device
    does not serve an allocation's class, or None.
    """

    def __init__(
        self,
        *,
        hooks: Hooks,
        inventory: NodeInventory,
        taints: Callable[[], Mapping[str, Taint]],
        rows: Callable[[], Sequence[AllocationRow]],
        rules: Callable[[], Publishing],
        class_refusal: Callable[[str, Allocation], ClassRefusal | None] = lambda *_: None,
    ) -> None:
        self._hooks = hooks
        self._inventory = inventory
        self._taints = taints
        self._rows = rows
        self._rules = rules
        self._amendments = _Amendments(hooks)
        self._class_refusal = class_refusal
        self._decisions: DecisionCache = {}

    def publication(self) -> Publication:
        """Decide for every device whether and how it is published, with the managers' last amendments."""
        return self._with_present_inputs()(amendments=self._amendments.by_manager)

    async def amended_publication(self) -> Publication:
        """Like ``publication``, but ask the managers for their amendments first."""
        # The devices and their amendments are published together, so both come from the same inputs.
        decide = self._with_present_inputs()
        plain = decide()
        is_complete = await self._amendments.refresh(plain.decisions, self._rows())
        amended = decide(amendments=self._amendments.by_manager) if self._amendments.by_manager else plain
        return replace(amended, is_complete=is_complete)

    def _with_present_inputs(self) -> partial[Publication]:
        merged, taints, pinned = self._inventory.merged(), self._taints(), pins(self._rows())
        return partial(publication, self._rules(), merged, pinned=pinned, taints=taints, cache=self._decisions)

    def find(self, name: str) -> Known | None:
        """Find a device to prepare, without the attributes that the agent adds.

        A device that no longer matches a pool is found too: it was allocated while published, and a pod waits for it.
        """
        inventory = self._inventory.lookup(name)
        rules = self._rules()
        pinned = pins(row for row in self._rows() if row.key.device == name)
        # The second attempt pins the device to "no pool", which finds it even if no pool's filter matches it.
        pinned_to_no_pool = {name: frozenset({None})}
        for pools in (pinned, pinned_to_no_pool):
            # A copy, because a publication evicts all other devices from its cache.
            cache = {name: self._decisions[name]} if name in self._decisions else None
            for decision in publication(rules, inventory, pinned=pools, cache=cache).decisions:
                if not decision.refusal:
                    return self._known(decision, rules.driver)
        return None

    def _known(self, decision: Decision, driver: str) -> Known | None:
        """Return the device with what prepare needs to know about its manager, or None if that is not loaded."""
        try:
            info = self._hooks.manager(decision.manager)
        except PluginMissing:
            return None
        attributes = without_core_attributes(decision.device.attributes, driver=driver)
        return Known(
            device=replace(decision.device, attributes=attributes),
            kind=info.kind,
            distribution=info.distribution,
            version=info.version,
            logical_pool=decision.pool,
            class_refusal=partial(self._class_refusal, decision.manager),
        )


class _Amendments:
    """The managers' last answers to ``amend_devices``. A manager whose hook fails keeps its previous answer."""

    def __init__(self, hooks: Hooks) -> None:
        self._hooks = hooks
        self.by_manager: dict[str, Mapping[str, Amendment]] = {}
        """By manager type, and then by device name."""

    async def refresh(self, decisions: Sequence[Decision], rows: Sequence[AllocationRow]) -> bool:
        """Call the managers that have the hook and a device to publish. Return whether all have answered.

        ``decisions`` are those without amendments, and ``rows`` the ledger's prepared devices.
        """
        published = [decision for decision in decisions if not decision.refusal]
        managers = self._hooks.amending_managers() & {decision.manager for decision in published}
        self.by_manager = {manager: last for manager, last in self.by_manager.items() if manager in managers}
        return all(await asyncio.gather(*(self._ask(manager, published, rows) for manager in managers)))

    async def _ask(self, manager: str, published: Sequence[Decision], rows: Sequence[AllocationRow]) -> bool:
        in_use: dict[str, list[Mapping[str, str]]] = {}
        for row in rows:
            if not row.admin_access:
                in_use.setdefault(row.key.device, []).append(dict(row.consumed_capacity))

        request = AmendDevices(
            devices={each.device.name: each.device for each in published if each.manager == manager},
            others={each.device.name: each.device for each in published if each.manager != manager},
            in_use=in_use,
        )
        try:
            self.by_manager[manager] = await self._hooks.amend_devices(manager, request)
        except DragomanError:  # logged by the call
            return False
        return True
