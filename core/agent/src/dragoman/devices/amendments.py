"""Calls the managers' hook ``amend_devices`` before each publication, and keeps the answers for ``publication``."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping, Sequence

from dragoman.devices.publication import Decision
from dragoman.model.allocations.records import AllocationRow
from dragoman.plugins.hooks import Hooks
from dragoman_hookspecs import AmendDevices, Amendment, DragomanError


class Amendments:
    """The managers' last amendments. A manager whose hook fails keeps those of its last answer."""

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
