"""Observes a claim: collects the state that ``decide`` needs from the ledger, the runtime's sandboxes and the kernel.

Each claim's worker has an ``Observer`` and asks it before every step. The observer also chooses the pod sandbox that
should have the claim's devices.

A network namespace is *hidden* if the agent cannot open it although nothing shows that it has ended. The claim's
*files* are its CDI specs and its metadata.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from dragoman.model.allocations import reallocation
from dragoman.model.allocations.placement import Candidate, choose_sandbox
from dragoman.model.allocations.plan import allocated_keys
from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentRow
from dragoman.model.allocations.states import AttachmentState
from dragoman.model.claims.claim import Claim
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.reconcile.decide import ClaimState, DeviceState, Goal, Presence
from dragoman.reconcile.describe import Files
from dragoman.reconcile.links import link_steps
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import ContainerEdits, DeviceError, Netns


@dataclass(slots=True)
class _DeviceCache:
    """What earlier steps found out about one device. None means unknown."""

    link: Presence | None = None
    """Whether the link was found in its pod."""
    guard_open: bool | None = None
    guard_edits: ContainerEdits | None = None
    """The container edits, such as mounts, that go into the guard, or None if the device has a separate spec."""
    writer_edits: ContainerEdits = field(default_factory=ContainerEdits)
    """The writers' part of the edits. Empty until this agent has written the claim's files."""
    missing: bool = False
    """The device has to be restored."""
    pending: bool = False
    """Its attach has asked to be called again."""
    suspect: bool = False
    """It has to be verified."""
    drift: tuple[str, ...] = ()
    """The host-side settings that differ from the parameters."""
    link_drift: Mapping[str, str] = field(default_factory=dict)
    """What link plugins have to repair, by plugin."""


class Observer:
    """Observes one claim, and caches what is slow to read. After a restart all of that is unknown.

    Only the claim's worker calls ``record_*``, with the result of a step. Events call ``invalidate_*`` or ``mark_*``,
    which has the next pass look again.
    """

    def __init__(self, context: EngineContext, uid: str) -> None:
        self._context = context
        self._uid = uid
        self._namespaces: dict[str, Netns] = {}
        """The network namespace that each sandbox was first seen with, by sandbox id."""
        self._sandbox: Sandbox | None = None
        self._stopped: set[str] = set()
        """The ids of the sandboxes that the runtime has stopped and that still have devices of the claim."""
        self._devices: defaultdict[AllocationKey, _DeviceCache] = defaultdict(_DeviceCache)
        self._files: Files | None = None

    @property
    def sandbox(self) -> Sandbox | None:
        """The sandbox that should have the claim's devices."""
        return self._sandbox

    @property
    def files(self) -> Files | None:
        """The result of writing the files; None while they may be out of date."""
        return self._files

    @property
    def drift(self) -> Mapping[AllocationKey, tuple[str, ...]]:
        """The host-side settings that differ from the parameters, for the devices that have any."""
        return {key: device.drift for key, device in self._devices.items() if device.drift}

    def guard_edits(self, key: AllocationKey) -> ContainerEdits | None:
        """Return what a device's guard has to carry, or None if the device has a spec of its own."""
        return self._devices[key].guard_edits

    def writer_edits(self, key: AllocationKey) -> ContainerEdits:
        """Return what writers have added to a device's edits."""
        return self._devices[key].writer_edits

    def link_drift(self, key: AllocationKey) -> Mapping[str, str]:
        """Return what link plugins have to repair on a device's link, by plugin."""
        return self._devices[key].link_drift

    @property
    def drifted(self) -> Mapping[AllocationKey, tuple[str, ...]]:
        """The devices that need a repair, each with the link plugins that have work to do on it."""
        return {
            key: tuple(device.link_drift) for key, device in self._devices.items() if device.drift or device.link_drift
        }

    def mark_stopped(self, sandbox_id: str) -> None:
        """Note that the runtime has stopped a sandbox."""
        self._stopped.add(sandbox_id)

    def mark_suspect(self, key: AllocationKey) -> None:
        """Have the device's manager and link plugins verify it."""
        self._devices[key].suspect = True

    def invalidate_files(self) -> None:
        """Have the metadata and the CDI specs written again."""
        self._files = None

    def invalidate_guards(self, key: AllocationKey | None = None) -> None:
        """Have the guard of one device, or of all, opened or closed again."""
        for device in self._select(key):
            device.guard_open = None

    def invalidate_links(self, key: AllocationKey | None = None) -> None:
        """Have the link of one device, or of all, looked for in its pod."""
        for device in self._select(key):
            device.link = None

    def record_files(self, files: Files) -> None:
        """Store the result of writing the files. An open guard whose edits have changed is written again."""
        self._files = files
        for key in self._devices.keys() | files.writer_edits.keys():
            device, edits = self._devices[key], files.guard_edits.get(key)
            if device.guard_open and edits != device.guard_edits:
                device.guard_open = None
            device.guard_edits = edits
            device.writer_edits = files.writer_edits.get(key, ContainerEdits())

    def record_guard(self, key: AllocationKey, *, is_open: bool) -> None:
        """Store whether containers can start with the device."""
        self._devices[key].guard_open = is_open

    def record_link(self, key: AllocationKey, presence: Presence) -> None:
        """Store whether the link is in its pod."""
        self._devices[key].link = presence

    def record_missing(self, key: AllocationKey, *, missing: bool) -> None:
        """Store whether the device has to be restored."""
        self._devices[key].missing = missing

    def record_pending(self, key: AllocationKey, *, pending: bool) -> None:
        """Store whether the device's attach has asked to be called again."""
        self._devices[key].pending = pending

    def record_check_started(self, key: AllocationKey) -> None:
        """Clear the suspicion before the check, so that a report during it causes another one."""
        self._devices[key].suspect = False

    def record_drift(self, key: AllocationKey, drift: tuple[str, ...]) -> None:
        """Store the host-side settings that differ from the parameters."""
        self._devices[key].drift = drift

    def record_link_drift(self, key: AllocationKey, drift: Mapping[str, str]) -> None:
        """Store what link plugins have to repair."""
        self._devices[key].link_drift = drift

    def _select(self, key: AllocationKey | None) -> Iterable[_DeviceCache]:
        return self._devices.values() if key is None else [self._devices[key]]

    def observe(self, goal: Goal, claim: Claim | None) -> ClaimState:
        """Return the claim's state. Never yields to the event loop, so the result is consistent.

        ``goal`` is what the caller wants, such as to prepare or free the claim. ``claim`` is given if it was just read.
        """
        ledger = self._context.ledger
        table = self._context.sandboxes  # the running sandboxes, as the runtime has reported them
        # A link that is created in the pod may build on the others, so it comes last and leaves first.
        rows = sorted(ledger.of_claim(self._uid), key=lambda row: row.created_in_pod)
        attachments = {row.key: attachment for row in rows if (attachment := ledger.attachment(row.key))}

        # Collect the sandboxes that could have the devices: those that have some, those whose pod uses the claim, and
        # the previous choice. An attachment's sandbox counts even if the runtime has not listed it, because the sandbox
        # may be newer than the list.
        sandboxes = {attachment.key.sandbox_id: attachment.sandbox for attachment in attachments.values()}
        self._stopped &= sandboxes.keys()
        users = table.users(rows)
        sandboxes |= {user.sandbox.id: user.sandbox for user in users}
        previous = table.running.get(self._sandbox.id) if self._sandbox else None
        if self._sandbox and previous and self._uid not in previous.named_claims - previous.claims:
            sandboxes.setdefault(self._sandbox.id, self._sandbox)

        # Look at the network namespace of each, and choose among those that have not ended.
        self._namespaces = {id_: netns for id_, netns in self._namespaces.items() if id_ in sandboxes}
        namespaces, candidates = {}, []
        for id_, sandbox in sandboxes.items():
            inside = [attachment for attachment in attachments.values() if attachment.key.sandbox_id == id_]
            namespaces[id_] = self._namespace(sandbox, inside)
            if candidate := self._candidate(sandbox, rows, inside, namespaces[id_]):
                candidates.append(candidate)
        self._sandbox = choose_sandbox(candidates)

        state = ClaimState(
            goal=goal,
            has_sandbox=self._sandbox is not None and self._sandbox.id in table.running,
            devices=tuple(self._device(row, attachments.get(row.key), namespaces, used=bool(users)) for row in rows),
            files_written=self._files is not None,
        )
        if claim is not None:
            self._compare(state, claim, rows)
        return state

    def _compare(self, state: ClaimState, claim: Claim, rows: list[AllocationRow]) -> None:
        """Add to the state how the claim in the API differs from its rows."""
        state.shares_changed = reallocation.with_present_shares(claim, rows) != rows
        if state.goal is not Goal.PREPARE:
            return
        state.allocation_changed = bool(reallocation.difference(claim, rows))
        state.consumers_changed = any(row.reserved_for != claim.reserved_for for row in rows)
        if rows and not state.allocation_changed:
            state.allocated = frozenset(row.key for row in rows)
        else:
            state.allocated = allocated_keys(claim, self._context.driver)

    def _namespace(self, sandbox: Sandbox, inside: Sequence[AttachmentRow]) -> Presence:
        """Return whether a sandbox's network namespace is present, gone or hidden. ``inside`` are its attachments."""
        table = self._context.sandboxes
        path = inside[0].netns_path if inside else sandbox.netns_path
        try:
            netns = self._context.links.find_netns(path) if path else None
            if netns is not None and self._context.links.is_host(netns):
                # A pod with hostNetwork must get no device, so it counts as one without a usable namespace. If an
                # earlier version of Dragoman has attached devices to the pod, "gone" has them detached first.
                return Presence.NAMESPACE_GONE if inside else Presence.NAMESPACE_HIDDEN
        except DeviceError:
            return Presence.NAMESPACE_HIDDEN

        if netns is not None:
            # If the path now leads to another namespace than at first, the sandbox's own one has ended.
            first_known = inside[0].netns if inside else netns
            expected = self._namespaces.setdefault(sandbox.id, first_known)
            return Presence.PRESENT if netns == expected else Presence.NAMESPACE_GONE

        # A missing path alone proves nothing: the agent's container may lack the mount. The namespace has ended only if
        # the runtime's full list lacks the sandbox, or if this observer has seen the namespace before.
        unlisted = table.complete and sandbox.id not in table.running
        return Presence.NAMESPACE_GONE if unlisted or sandbox.id in self._namespaces else Presence.NAMESPACE_HIDDEN

    def _candidate(
        self, sandbox: Sandbox, rows: Sequence[AllocationRow], inside: Sequence[AttachmentRow], namespace: Presence
    ) -> Candidate | None:
        """Return the sandbox as a candidate for the claim's devices, or None if it has ended."""
        running = self._context.sandboxes.running.get(sandbox.id)
        if namespace is Presence.NAMESPACE_GONE or (running is None and sandbox.id in self._stopped):
            return None
        states = {attachment.state for attachment in inside}
        return Candidate(
            sandbox=sandbox,
            visible=namespace is Presence.PRESENT,
            started=running.started if running else 0,
            has_devices=AttachmentState.ATTACHED in states,
            is_admitted=any(
                row.has_access_rules and row.admitted.include(sandbox.pod_uid, sandbox.labels) for row in rows
            ),
            chosen=self._sandbox is not None and self._sandbox.id == sandbox.id,
            leaving=AttachmentState.DETACHING in states,
        )

    def _device(
        self, row: AllocationRow, attachment: AttachmentRow | None, namespaces: Mapping[str, Presence], *, used: bool
    ) -> DeviceState:
        """Return the state of one device.

        ``namespaces`` has the state of each sandbox's network namespace, by sandbox id. ``used`` says whether a running
        sandbox uses the claim.
        """
        cached = self._devices[row.key]
        device = DeviceState(
            key=row.key,
            allocation=row.state,
            attachable=row.target is not None,
            missing=bool(row.failure) or cached.missing,
            suspect=cached.suspect,
            drifted=bool(cached.drift or cached.link_drift),
            unprotected=link_steps.is_unprotected(self._context, cached.link_drift),
            opened=row.device_nodes_only and used,
            redundant=self._context.ledger.attached(row.key) is None and self._context.redundant_link(row) is not None,
            guard_open=cached.guard_open,
        )

        if attachment is not None:
            device.attachment = attachment.state
            device.pending = attachment.state is AttachmentState.ATTACHING and cached.pending
            device.misplaced = self._sandbox is None or self._sandbox.id != attachment.key.sandbox_id
            device.presence = namespaces[attachment.key.sandbox_id]
            if device.presence is Presence.PRESENT:
                # The namespace exists, so the link decides. What a step found out counts only for a finished attach.
                checked = cached.link if attachment.state is AttachmentState.ATTACHED else None
                device.presence = checked or Presence.UNCHECKED
        return device
