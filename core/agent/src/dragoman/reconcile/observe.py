"""Collects the state that ``decide`` needs from the ledger, the runtime's sandboxes and the kernel."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from dragoman.model.allocations.placement import Candidate, choose_sandbox
from dragoman.model.allocations.plan import allocated_keys
from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentRow
from dragoman.model.allocations.states import AttachmentState
from dragoman.model.claims.claim import Claim
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.reconcile.context import EngineContext
from dragoman.reconcile.decide import ClaimState, DeviceState, Goal, Presence
from dragoman_hookspecs import DeviceError, Netns


class Observer:
    """Observes one claim. Steps record here what is slow to read; after a restart all of that is unknown."""

    def __init__(self, context: EngineContext, uid: str) -> None:
        self._context = context
        self._uid = uid
        self._namespaces: dict[str, Netns] = {}
        self.sandbox: Sandbox | None = None
        """The sandbox that should have the claim's devices."""
        self.stopped: set[str] = set()
        self.links: dict[AllocationKey, Presence] = {}
        self.missing: set[AllocationKey] = set()
        self.pending: set[AllocationKey] = set()
        self.suspect: set[AllocationKey] = set()
        self.drift: dict[AllocationKey, tuple[str, ...]] = {}
        """The host-side settings that differ from the parameters."""
        self.guards: dict[AllocationKey, bool] = {}
        self.files: Mapping[str, tuple[str, ...]] | None = None
        """The metadata's CDI ids by request; None while the files may be out of date."""

    def forget_files(self) -> None:
        """Have the next pass write files and guards again."""
        self.files = None
        self.guards.clear()

    def observe(self, goal: Goal, claim: Claim | None) -> ClaimState:
        """Return the claim's state. Never yields to the event loop, so the result is consistent."""
        ledger, table = self._context.ledger, self._context.sandboxes
        rows = ledger.of_claim(self._uid)
        attachments = {row.key: each for row in rows if (each := ledger.attachment(row.key))}
        # An attachment's sandbox counts even if the runtime has not listed it: it may be newer than the list.
        sandboxes = {each.key.sandbox_id: each.sandbox for each in attachments.values()}
        self.stopped &= sandboxes.keys()
        users = table.users(rows)
        sandboxes |= {each.sandbox.id: each.sandbox for each in users}
        if self.sandbox is not None and self.sandbox.id in table.running:
            sandboxes.setdefault(self.sandbox.id, self.sandbox)
        self._namespaces = {id_: netns for id_, netns in self._namespaces.items() if id_ in sandboxes}
        namespaces, candidates = {}, []
        for id_, sandbox in sandboxes.items():
            inside = [each for each in attachments.values() if each.key.sandbox_id == id_]
            namespaces[id_] = self._namespace(sandbox, inside)
            if candidate := self._candidate(sandbox, inside, namespaces[id_]):
                candidates.append(candidate)
        self.sandbox = choose_sandbox(candidates)
        return ClaimState(
            goal=goal,
            allocated=allocated_keys(claim, self._context.driver) if claim else frozenset(),
            has_sandbox=self.sandbox is not None and self.sandbox.id in table.running,
            devices=tuple(self._device(row, attachments.get(row.key), namespaces, used=bool(users)) for row in rows),
            files_written=self.files is not None,
            consumers_changed=claim is not None and any(row.reserved_for != claim.reserved_for for row in rows),
        )

    def _namespace(self, sandbox: Sandbox, inside: Sequence[AttachmentRow]) -> Presence:
        table = self._context.sandboxes
        path = inside[0].netns_path if inside else sandbox.netns_path
        try:
            netns = self._context.links.find_netns(path) if path else None
            if netns is not None and self._context.links.is_host(netns):
                # As for a sandbox without a path. What a release has attached there is taken back first.
                return Presence.NAMESPACE_GONE if inside else Presence.NAMESPACE_HIDDEN
        except DeviceError:
            return Presence.NAMESPACE_HIDDEN
        if netns is not None:
            expected = self._namespaces.setdefault(sandbox.id, inside[0].netns if inside else netns)
            return Presence.PRESENT if netns == expected else Presence.NAMESPACE_GONE
        # A missing path alone proves nothing: the agent's container may lack the mount.
        unlisted = table.complete and sandbox.id not in table.running
        return Presence.NAMESPACE_GONE if unlisted or sandbox.id in self._namespaces else Presence.NAMESPACE_HIDDEN

    def _candidate(self, sandbox: Sandbox, inside: Sequence[AttachmentRow], namespace: Presence) -> Candidate | None:
        running = self._context.sandboxes.running.get(sandbox.id)
        if namespace is Presence.NAMESPACE_GONE or (running is None and sandbox.id in self.stopped):
            return None
        states = {each.state for each in inside}
        return Candidate(
            sandbox=sandbox,
            visible=namespace is Presence.PRESENT,
            started=running.started if running else 0,
            holds=AttachmentState.ATTACHED in states,
            chosen=self.sandbox is not None and self.sandbox.id == sandbox.id,
            leaving=AttachmentState.DETACHING in states,
        )

    def _device(
        self, row: AllocationRow, attachment: AttachmentRow | None, namespaces: Mapping[str, Presence], *, used: bool
    ) -> DeviceState:
        device = DeviceState(
            key=row.key,
            allocation=row.state,
            attachable=row.target is not None,
            missing=bool(row.failure) or row.key in self.missing,
            suspect=row.key in self.suspect,
            drifted=row.key in self.drift,
            opened=row.nodes_only and used,
            guard_open=self.guards.get(row.key),
        )
        if attachment is not None:
            device.attachment = attachment.state
            device.pending = attachment.state is AttachmentState.ATTACHING and row.key in self.pending
            device.misplaced = self.sandbox is None or self.sandbox.id != attachment.key.sandbox_id
            device.presence = namespaces[attachment.key.sandbox_id]
            if device.presence is Presence.PRESENT:
                checked = self.links.get(row.key) if attachment.state is AttachmentState.ATTACHED else None
                device.presence = checked or Presence.UNCHECKED
        return device
