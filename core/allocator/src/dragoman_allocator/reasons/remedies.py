"""Find single changes that would make claims fit on a node: release a claim, tolerate a taint, or drop a constraint.

The candidates come from the *findings*, the checks that devices failed, and from the *conflict*, a minimal set of
requests and constraints that does not fit. Only the changes that a trial allocation confirms are reported.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from msgspec.structs import replace

from dragoman_allocator.allocation import Allocator, Check
from dragoman_allocator.decode import to_json
from dragoman_allocator.objects import (
    ClaimDevices,
    ClaimSpec,
    DeviceRequest,
    DeviceToleration,
    ExactRequest,
    ResourceClaim,
)
from dragoman_allocator.phrases import Phrase, claim_name_mention
from dragoman_allocator.reasons.model import Conflict, Finding, Remedy, RequestReasons
from dragoman_allocator.reasons.trials import Trials, Verdict

TRIALS: Final = 24
"""The maximum number of claims to release, and of taints to tolerate, that are tried."""


class Remedies:
    """Tries changes for claims that do not fit. ``holders`` are the allocated claims, by ``namespace/name``."""

    def __init__(
        self,
        allocator: Allocator,
        trials: Trials,
        claims: Sequence[ResourceClaim],
        holders: Mapping[str, ResourceClaim],
    ) -> None:
        self._allocator = allocator
        self._trials = trials
        self._claims = claims
        self._holders = holders

    def found(self, reasons: Sequence[RequestReasons], conflict: Conflict | None) -> list[Remedy]:
        """Return the changes that help: a claim released, a taint tolerated, a constraint left out."""
        # Each device contributes its first two findings.
        findings = [finding for request in reasons for device in request.devices for finding in device.findings[:2]]
        # A change that does not help is yielded as None.
        remedies = [*self._constraints(conflict), *self._releases(findings), *self._tolerations(findings)]
        return [remedy for remedy in remedies if remedy is not None]

    def _releases(self, findings: Iterable[Finding]) -> Iterator[Remedy | None]:
        names = [held["claim"] for finding in findings for held in finding.data.get("holders", ())]
        for name in list(dict.fromkeys(names))[:TRIALS]:
            holder = self._holders.get(name)
            allocation = holder.status.allocation if holder is not None else None
            if holder is None or allocation is None:
                continue

            # Release the claim for the trial, and count its allocation again afterwards.
            self._allocator.forget(holder, allocation)
            try:
                verdict = self._trials.verdict(self._claims)
            finally:
                self._allocator.assume(holder, allocation)
            yield _if_fits(verdict, Remedy(kind="release", text=f"release claim {name}", data={"claim": name}))

    def _tolerations(self, findings: Iterable[Finding]) -> Iterator[Remedy | None]:
        taints = [finding.data["taint"] for finding in findings if finding.check is Check.TAINT]
        distinct_taints = {tuple(sorted(taint.items())): taint for taint in taints}
        for taint in list(distinct_taints.values())[:TRIALS]:
            toleration = DeviceToleration(
                key=taint.get("key", ""), operator="Equal", value=taint.get("value", ""), effect=taint.get("effect", "")
            )
            verdict = self._trials.verdict([_tolerating(claim, toleration) for claim in self._claims])
            text = f"tolerate taint {toleration.key}={toleration.value}:{toleration.effect}"
            yield _if_fits(verdict, Remedy(kind="tolerate", text=text, data={"toleration": to_json(toleration)}))

    def _constraints(self, conflict: Conflict | None) -> Iterator[Remedy | None]:
        if conflict is None:
            return
        for constraint in conflict.constraints:
            changed = [
                _without_constraint(claim, constraint.index) if _name(claim) == constraint.claim else claim
                for claim in self._claims
            ]
            text = Phrase(f"leave out constraint #{constraint.index} of claim ", claim_name_mention(constraint.claim))
            data = {"claim": constraint.claim, "constraint": constraint.index}
            yield _if_fits(self._trials.verdict(changed), Remedy(kind="unbind", text=text, data=data))


def _if_fits(verdict: Verdict, remedy: Remedy) -> Remedy | None:
    return remedy if verdict is Verdict.FITS else None


def _name(claim: ResourceClaim) -> str:
    return "/".join(filter(None, (claim.metadata.namespace, claim.metadata.name)))


def _without_constraint(claim: ResourceClaim, index: int) -> ResourceClaim:
    devices = claim.spec.devices
    rest = [constraint for number, constraint in enumerate(devices.constraints or ()) if number != index]
    return replace(claim, spec=ClaimSpec(devices=ClaimDevices(requests=devices.requests, constraints=rest)))


def _tolerating(claim: ResourceClaim, toleration: DeviceToleration) -> ResourceClaim:
    devices = claim.spec.devices
    requests = [_tolerating_request(request, toleration) for request in devices.requests or ()]
    return replace(claim, spec=ClaimSpec(devices=ClaimDevices(requests=requests, constraints=devices.constraints)))


def _tolerating_request(request: DeviceRequest, toleration: DeviceToleration) -> DeviceRequest:
    if request.first_available:
        subs = [replace(sub, tolerations=[*(sub.tolerations or ()), toleration]) for sub in request.first_available]
        return replace(request, first_available=subs)
    exactly = request.exactly or ExactRequest()
    return replace(request, exactly=replace(exactly, tolerations=[*(exactly.tolerations or ()), toleration]))
