"""Runs one ledger check each time the agent becomes active, and holds the address providers back until it has ended."""

from __future__ import annotations

from dragoman.kube.claims.node_claims import NodeClaimReader
from dragoman.plugins.hooks.addresses import AddressHooks
from dragoman.reconcile.engine import CurrentEngine
from dragoman.reconcile.ledger_check.check import LedgerCheck
from dragoman.reconcile.ledger_check.copies import delete_copies
from dragoman.reconcile.ledger_check.pods import read_addresses
from dragoman_kit.reports import ReportedProblem


class LedgerCheckRunner:
    """Connects the ledger check to the agent's life cycle.

    The agent calls ``begin`` when it has recovered, ``run`` once it serves, and ``end`` when it turns passive.
    """

    def __init__(self, engine: CurrentEngine, addresses: AddressHooks, claims: NodeClaimReader) -> None:
        self._engine = engine
        self._addresses = addresses
        self._claims = claims
        self._check: LedgerCheck | None = None
        # While this is None, the providers' list of addresses in use counts as incomplete. The check sets it.
        addresses.unrecorded = None

    def begin(self) -> None:
        """Make prepares wait for a new check."""
        engine = self._engine()
        self._check = LedgerCheck(engine, self._claims.of_node, read_addresses)
        engine.claims.before_prepare = self._check.before_prepare
        engine.claims.holders.is_ledger_checked = self._check.is_done

    async def run(self) -> None:
        """Compare the ledger with claims and pods, delete stray copies of links, and read missing DeviceClasses."""
        if check := self._check:
            await check.run()
            await delete_copies(self._engine().context)
            await check.retry_device_classes()

    def end(self) -> None:
        """Forget the result, because another agent may change the node."""
        self._check = None
        self._addresses.unrecorded = None

    def problem(self) -> ReportedProblem | None:
        """Return the running pods whose devices could not be restored."""
        return self._check.problem() if self._check else None
