"""The rest of an agent, for an engine that runs alone."""

import asyncio
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence

from dragoman.model.allocations.plan import Known
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.claims.claim import Claim
from dragoman.model.claims.closed_vlans import ClosedVlans
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.reconcile.shared.agent_parts import AgentParts
from dragoman_hookspecs import JsonObject
from dragoman_kit.namespace_access import NamespaceAccess


class IdleAgent:
    """Plays all parts of an agent that the engine calls. By default it makes nothing wait, and closes nothing."""

    def __init__(self, find: Callable[[str], Known | None]) -> None:
        self._find = find
        self.closed_networks: dict[str, NamespaceAccess] = {}
        self.closed: ClosedVlans = {}
        self.has_records = asyncio.Event()
        self.has_records.set()

    def parts(self, wants_single_spec: Callable[[], bool] = lambda: False) -> AgentParts:
        return AgentParts(
            advertised=self,
            inventory=self,
            continuity=self,
            ledger_check=self,
            cluster_networks=self,
            networks=self,
            runtime=self,
            pod_reports=self,
            listener=self,
            wants_single_spec=wants_single_spec,
        )

    def find(self, name: str) -> Known | None:
        return self._find(name)

    def is_done(self) -> bool:
        return True

    async def complete(self, parameters: JsonObject) -> JsonObject:
        return parameters

    async def access(self, network: str) -> NamespaceAccess | None:
        await self.has_records.wait()
        return self.closed_networks.get(network)

    def closed_vlans(self) -> ClosedVlans:
        return self.closed

    async def discover(self) -> list[str]:
        return []

    async def container_blockers(self, sandbox: Sandbox, seconds: float) -> Sequence[str]:
        return ()

    async def wait_for_rescan(self, names: Collection[str]) -> None: ...
    async def wait_settled(self) -> None: ...
    async def before_prepare(self, claim: Claim) -> None: ...
    def returned(self, rows: Sequence[AllocationRow]) -> None: ...
    def resync(self) -> None: ...
    def repeat(self, uid: str) -> None: ...
    def rows_changed(self) -> None: ...
    def attached_late(self, devices: Iterable[str]) -> None: ...
    def lost_changed(self, lost: Mapping[str, str]) -> None: ...
    def claim_reconciled(self, uid: str) -> None: ...
