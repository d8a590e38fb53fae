"""``dragoman allocations --verify``: compares the ledger with the kernel, the kubelet and the claims' status.

It runs in the agent, which has the mounts and credentials for all four, and changes nothing. The result has one line
for each device of each claim.
"""

import asyncio
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import NamedTuple

from dragoman.kube.claims.decoding import to_model
from dragoman.kube.claims.reader import get_claim
from dragoman.kube.client.errors import ApiError
from dragoman.kube.clients import KubeClients
from dragoman.kubelet.podresources import PodResourcesClient
from dragoman.linux.links import HostLinks
from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.model.allocations.states import AllocationState
from dragoman.model.claims.claim import ClaimRef, StatusEntry
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.reconcile.shared.context import EngineContext
from dragoman.status.views import VerifiedRow, VerifyResult
from dragoman_hookspecs import Attached, DragomanError, Link, Verified

_SOURCE_TIMEOUT = 40.0
"""Seconds for reading each of the three other sources."""


class _Key(NamedTuple):
    """One device of one claim, by the names that all four sources know."""

    namespace: str
    claim: str
    device: str
    share: str
    """The ID of the claim's share of a shared device, or ""."""


@dataclass(slots=True)
class _Evidence:
    """What each source says about one device of one claim."""

    row: AllocationRow | None = None
    """The ledger's record of the prepared device."""
    attachment: AttachmentRow | None = None
    """The ledger's record that the device is attached to a pod."""
    in_kernel: bool | None = None
    """Whether its link is in the pod, or None where there is no link to look for."""
    link: Attached | None = None
    """The link as the kernel has it now."""
    taken_by_guest: bool = False
    """Whether a virtual machine in the pod has taken the link's MAC and addresses."""
    is_unmuted: bool = False
    """Whether its link should be muted, and lacks the rules for that."""
    verified: Verified | None = None
    """The result of its manager's own check: whether the device is lost, and what has changed on it (``drift``)."""
    pods: list[str] = field(default_factory=list)
    """The pods to which the kubelet has assigned it."""
    entry: StatusEntry | None = None
    """Its entry in the claim's status."""


class Verification:
    """One comparison. It starts from the ledger's rows, and adds what each other source says to their evidence."""

    def __init__(
        self,
        context: EngineContext,
        sandboxes: Sequence[Sandbox],
        kube: KubeClients,
        links: HostLinks,
        kubelet: PodResourcesClient,
    ) -> None:
        ledger = context.ledger
        self._context = context
        self._kube = kube
        self._links = links
        self._kubelet = kubelet
        self._sandboxes = sandboxes
        self._ours = context.driver, context.pool
        """The driver and the DRA pool of this agent's devices."""
        self._found: dict[_Key, _Evidence] = defaultdict(_Evidence)
        self._admin: set[_Key] = set()
        """The devices with admin access, which only looks at a device. They are left out of the result."""
        self._unread: dict[str, str] = {}
        """Why a source could not be read, by its name."""

        for row in ledger.allocations():
            key = _Key(row.claim.namespace, row.claim.name, row.key.device, row.share_id)
            if row.admin_access:
                self._admin.add(key)
            else:
                self._found[key] = _Evidence(row, ledger.attached(row.key))

    async def run(self) -> VerifyResult:
        """Read the sources and compare them. The lines with differences come first."""
        sources = {"kernel": self._read_kernel, "kubelet": self._read_kubelet, "claimStatus": self._read_claims}
        for name, read in sources.items():
            try:
                await asyncio.wait_for(read(), _SOURCE_TIMEOUT)
            except (DragomanError, OSError) as error:
                self._unread[name] = str(error) or "no answer"

        # The other sources also list the devices with admin access, whose ledger rows were left out.
        lines = [
            self._line(key, evidence)
            for key, evidence in sorted(self._found.items())
            if evidence.row or key not in self._admin
        ]
        return VerifyResult(rows=tuple(sorted(lines, key=lambda line: not line.differences)), unread=self._unread)

    async def _read_kernel(self) -> None:
        """Look for the links in the pods, then let each manager check its prepared devices that have not failed."""
        await self._read_links()
        await self._read_muting()
        for manager in self._context.hooks.managers():
            to_verify, records = [], []
            for evidence in self._found.values():
                row = evidence.row
                if not row or row.manager != manager.type:
                    continue
                if row.serves_pods and not row.failure:
                    to_verify.append(evidence)
                    # The manager's hook also gets the claim's other devices, the record's *siblings*.
                    records.append(self._context.with_siblings(row, self._context.record(row, evidence.attachment)))

            results = await self._context.hooks.verify_devices(manager.type, records)
            for evidence, result in zip(to_verify, results, strict=True):
                evidence.verified = result

    async def _read_links(self) -> None:
        """Look for each attached link in its pod's network namespace."""
        links = self._links
        for evidence in self._found.values():
            row, attachment = evidence.row, evidence.attachment
            if not row or not attachment:
                continue
            attached = attachment.attached
            if not attached or not attachment.interface:
                continue  # the attach is unfinished, or the device has no link

            netns = attachment.netns
            has_namespace = await links.same_netns(netns)  # whether its path still leads to the recorded namespace
            # If the device is a ``Link``, it is found even under a new name. For any other device, only the recorded
            # name can be looked for.
            if has_namespace and isinstance(row.target, Link):
                lookup = await links.find_attached(self._context.record(row, attachment))
                evidence.link = lookup.seen
                evidence.taken_by_guest = lookup.taken_by_guest
            elif has_namespace and attached.interface in await links.interfaces(netns):
                evidence.link = attached
            evidence.in_kernel = evidence.link is not None

    async def _read_muting(self) -> None:
        """Check the rules of the links that are muted for their role."""
        muted = {
            (evidence.attachment.netns, evidence.attachment.interface or evidence.row.interface): evidence
            for evidence in self._found.values()
            if evidence.row and evidence.row.is_muted and evidence.attachment and evidence.in_kernel
        }
        for link in await self._links.find_unmuted(list(muted)) if muted else ():
            row = muted[link].row
            muted[link].is_unmuted = row is not None and self._context.ledger.latest(row).is_muted

    async def _read_kubelet(self) -> None:
        """Record the pods to which the kubelet has assigned each device, including devices that the ledger lacks."""
        for namespace, pod in sorted({(sandbox.pod_namespace, sandbox.pod_name) for sandbox in self._sandboxes}):
            for device in await self._kubelet.devices_of(namespace, pod):
                if (device.driver, device.pool) == self._ours:
                    named = (device.claim_namespace, device.claim_name, device.device)
                    # Older kubelets do not report share IDs. Their entry then counts for all shares of that claim.
                    # If the claim was allocated anew, the kubelet may still have the ID from its prepare.
                    shares = [
                        key
                        for key, evidence in self._found.items()
                        if key[:3] == named
                        if device.share_id in {"", key.share, evidence.row.key.share_id if evidence.row else ""}
                    ]
                    for key in shares or [_Key(*named, device.share_id)]:
                        self._found[key].pods.append(pod)

    async def _read_claims(self) -> None:
        """Record the status entries of the claims that either the API server or another source has for this node."""
        kube = self._kube
        names = {(claim.namespace, claim.name) for claim in (await kube.node_claims.of_node()).claims if claim.entries}

        names |= {(key.namespace, key.claim) for key in self._found}
        for namespace, name in sorted(names):
            try:
                claim = to_model(await get_claim(kube.client, ClaimRef(uid="", namespace=namespace, name=name)))
            except ApiError as error:
                if error.status != HTTPStatus.NOT_FOUND:
                    raise
                continue
            for entry in claim.entries:
                if (entry.driver, entry.pool) == self._ours:
                    self._found[_Key(namespace, name, entry.device, entry.share_id or "")].entry = entry

    def _line(self, key: _Key, evidence: _Evidence) -> VerifiedRow:
        state = evidence.row.state.value.lower() if evidence.row else "absent"
        differences = list(_node_differences(evidence))
        if "claimStatus" not in self._unread:
            differences += _status_differences(evidence)

        return VerifiedRow(
            claim=f"{key.namespace}/{key.claim}",
            device=key.device,
            share=key.share or None,
            ledger=f"in {evidence.attachment.pod_name}" if evidence.attachment else state,
            kernel="unknown" if "kernel" in self._unread else _kernel_state(evidence),
            kubelet="unknown" if "kubelet" in self._unread else ", ".join(evidence.pods) or None,
            claim_status="unknown" if "claimStatus" in self._unread else _claim_state(evidence.entry),
            differences=tuple(differences),
        )


def _kernel_state(evidence: _Evidence) -> str | None:
    """Return what the kernel's column shows: "absent", the link's name, "present", or None if nothing was checked."""
    if evidence.in_kernel is False or _loss(evidence):
        return "absent"
    if evidence.link:
        return evidence.link.interface
    # A device without a link is present if its manager has checked it, and it is attached or has nothing to attach.
    is_in_place = evidence.row and (evidence.attachment or evidence.row.device_nodes_only)
    if evidence.verified and is_in_place:
        return "present"
    return None


def _loss(evidence: _Evidence) -> str:
    """Return why the device is lost, or "". Without its manager's check, the failure in the ledger counts."""
    if evidence.verified:
        return evidence.verified.lost
    return evidence.row.failure if evidence.row and evidence.row.serves_pods else ""


def _node_differences(evidence: _Evidence) -> Iterator[str]:
    """Yield how the kernel and the kubelet differ from the ledger.

    It is not an error if the kubelet does not list a device, because it lists only claims that a container references.
    """
    if evidence.pods and not evidence.row:
        yield f"the kubelet assigned it to pod {evidence.pods[0]}, but the ledger does not have it"
    # Only a device with a ``target`` has something to attach.
    if evidence.pods and evidence.row and evidence.row.target and not evidence.attachment:
        yield f"the kubelet assigned it to pod {evidence.pods[0]}, but it is not attached"

    if evidence.in_kernel is False:
        yield "the ledger says attached, but the link is not in the pod"
    if evidence.is_unmuted:
        yield "the link should be muted, but its nftables rules in the pod were changed"
    if loss := _loss(evidence):
        yield f"it is lost: {loss}"
    if evidence.verified and evidence.in_kernel is not False:
        yield from evidence.verified.drift

    recorded = evidence.attachment.attached if evidence.attachment else None
    if evidence.link and not evidence.taken_by_guest and recorded:
        if evidence.link.interface != recorded.interface:
            yield f"the link was attached as {recorded.interface} and is now {evidence.link.interface}"
        if lost := sorted(set(recorded.ips) - set(evidence.link.ips)):
            yield f"the link no longer has {', '.join(lost)}"
    # Only the manager knows whether the link may have less than its parameter, as a bond's member may.
    problems = evidence.verified.problems if evidence.verified else ()
    yield from (problem.message for problem in problems if problem.reason == "MtuLowered")


def _status_differences(evidence: _Evidence) -> Iterator[str]:
    """Yield how the claim's status differs from the ledger."""
    reported = _claim_state(evidence.entry)
    if evidence.row is None:
        if reported in {"prepared", "attached"}:
            yield f"the claim status says {reported}, but the ledger does not have it"
    elif evidence.row.state is AllocationState.PREPARED:
        expected = "attached" if evidence.attachment else "prepared"
        if reported != expected and not evidence.row.failure:
            yield f"the ledger says {expected}, but the claim status says {reported}"


def _claim_state(entry: StatusEntry | None) -> str:
    if entry is None:
        return "nothing"
    if entry.is_attached:
        return "attached"
    is_ready = any((condition.type, condition.status) == ("Ready", "True") for condition in entry.conditions)
    return "prepared" if is_ready else "not ready"
