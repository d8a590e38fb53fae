"""The interfaces through which the reconcile loop reaches the other parts of its agent.

``app.components`` passes the real parts, which outlive each engine. ``claims`` lists when a prepare waits for which.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Protocol

from dragoman.model.allocations.plan import Known
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.claims.claim import Claim
from dragoman.model.claims.closed_vlans import ClosedVlans
from dragoman.model.claims.sandboxes import Sandbox
from dragoman_hookspecs import JsonObject
from dragoman_kit.namespace_access import NamespaceAccess


class Advertised(Protocol):
    """The devices that the node offers."""

    def find(self, name: str) -> Known | None:
        """Look up a device by its name."""


class Inventory(Protocol):
    """What the managers have found in their scans."""

    def returned(self, rows: Sequence[AllocationRow]) -> None:
        """Take the rows of freed devices, just before they are deleted."""

    async def wait_for_rescan(self, names: Collection[str]) -> None:
        """Wait until it is known whether these devices are advertised, which it may not be just after a free."""


class Continuity(Protocol):
    """Notices a restore of etcd."""

    async def wait_settled(self) -> None:
        """Wait until other nodes have had time to correct what a restore may have undone."""


class LedgerCheck(Protocol):
    """Compares the ledger of a starting agent with the node's claims and pods."""

    def is_done(self) -> bool:
        """Return false while a device may be in a pod that its row does not know."""

    async def before_prepare(self, claim: Claim) -> None:
        """Wait for the check, if it can change what is to be done for the claim. Raises ``Unavailable``."""


class ClusterNetworks(Protocol):
    """Finds the address ranges of the cluster's pods, Services and nodes."""

    async def complete(self, parameters: JsonObject) -> JsonObject:
        """Return a device's parameters with those ranges, if its routes need them. Raises ``DragomanError``."""

    async def discover(self) -> list[str]:
        """Return those of the ranges that the agent may read. Raises ``DragomanError``."""


class Networks(Protocol):
    """What the node knows of closed Networks: those with ``namespaces`` or ``namespaceSelector``."""

    async def access(self, network: str) -> NamespaceAccess | None:
        """Return the namespaces that a Network admits now, or None for all. Waits for as long as that is unknown."""

    def closed_vlans(self) -> ClosedVlans:
        """Return their VLANs on this node."""


class Runtime(Protocol):
    """The connection to the container runtime."""

    def resync(self) -> None:
        """Have the runtime list its sandboxes again."""


class PodReports(Protocol):
    """Passes each pod's devices to the writers."""

    async def container_blockers(self, sandbox: Sandbox, seconds: float) -> Sequence[str]:
        """Wait up to ``seconds``, and return what besides its devices a sandbox's containers still wait for."""

    def repeat(self, uid: str) -> None:
        """Report the pods of a claim again, because a restore of etcd may have undone their reports."""


class Listener(Protocol):
    """Learns what the reconcile loop has done. The loop never waits for it."""

    def rows_changed(self) -> None:
        """Note that allocation rows were added or removed, or that their devices have changed."""

    def attached_late(self, devices: Iterable[str]) -> None:
        """Note the devices whose containers may have been refused and can start now."""

    def lost_changed(self, lost: Mapping[str, str]) -> None:
        """Note all lost devices, each with the reason."""

    def claim_reconciled(self, uid: str) -> None:
        """Note that a pass of this claim has ended."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AgentParts:
    """The parts of the agent that the reconcile loop calls."""

    advertised: Advertised
    inventory: Inventory
    continuity: Continuity
    ledger_check: LedgerCheck
    cluster_networks: ClusterNetworks
    networks: Networks
    runtime: Runtime
    pod_reports: PodReports
    listener: Listener
    wants_single_spec: Callable[[], bool]
    """Returns whether the settings in force give a new claim's devices one CDI spec each, instead of two."""
